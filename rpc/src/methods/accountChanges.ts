// account_changes: where a household's audit has to look (light-clients 5.3). Nothing in it has a
// proof, because the audit reads the leaves that it names.
import { sumOf } from '../../../core/src/amount.js';
import { MAX_LISTED_CLAIMS } from '../../../core/src/limits.js';
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { decodeBlock, type Receipt } from '../../../core/src/block.js';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { readLine } from '../../../core/src/line.js';
import { readLineAccount } from '../../../core/src/receipt.js';
import { decodeTx } from '../../../core/src/tx.js';
import { PARKED } from '../../../state/src/parking/tables.js';
import { ACCOUNTS, ARREARS } from '../../../state/src/schema.js';
import { NOTED } from '../../../state/src/totals/tables.js';
import { account, accountText, flag, integer, list, signed, stated, text } from './forms.js';
import { refused } from './hide.js';
import { readReceipts } from './lines.js';
import { method } from './method.js';
import { atTip, blockBytesOf, keptFor, scanBlocks } from './read.js';
import type { NodeView } from './view.js';

const MAX_BLOCKS = 2000n;
/** A response ends with the block that passes one of these limits. */
const MAX_CHANGES = 200;
const MAX_RECEIPTS = 20_000;
/** All homes ask about the same recent blocks, so these many events and blocks stay indexed. */
const MAX_INDEXED = 100_000;

const MAX_PARKED = 1000;

const periodRef = z.object({ market: text('market id'), period: integer('delivery period') });
const change = z.object({
  height: integer('block height'),
  type: text('`settlement` for a new or corrected record, or else the type of a journal entry'),
  market: text('market id; empty if there is none'),
  period: integer('delivery period; 0 if there is none'),
  amount: signed('change of the available and locked money together'),
});
type Change = z.output<typeof change>;

interface IndexedBlock {
  readonly byAccount: ReadonlyMap<string, readonly Uint8Array[]>;
  /** The centres' corrections of readings. */
  readonly corrections: readonly { readonly meter: AccountId; readonly endMs: bigint }[];
  readonly receipts: number;
  readonly size: number;
}

function listCorrections(view: NodeView, height: bigint, receipts: readonly Receipt[]) {
  // A correction has no event unless it also corrects a gap, so only few blocks have to be decoded.
  const mayCorrect = ({ code, lines }: Receipt): boolean =>
    code === 'OK' &&
    (lines.length === 0 || lines.some((line) => readLineAccount(line, 'gapCorrection')));
  if (!receipts.some(mayCorrect)) return [];
  const { txs } = present(decodeBlock(blockBytesOf(view, height)), 'a stored block decodes');
  return txs.flatMap((bytes) => {
    const tx = decodeTx(view.chain.chainId, bytes);
    return tx?.kind === 'correct' ? [tx.body] : [];
  });
}

function indexBlock(view: NodeView, height: bigint): IndexedBlock {
  const receipts = readReceipts(view, height);
  const byAccount = new Map<string, Uint8Array[]>();
  let size = 1;
  for (const line of receipts.flatMap(({ lines }) => lines)) {
    const owner = readLineAccount(line, 'entry') ?? readLineAccount(line, 'settlement');
    if (owner === undefined) continue;
    const lines = byAccount.get(keyText(owner)) ?? [];
    byAccount.set(keyText(owner), lines);
    // The copy lets the block's other receipts be freed.
    lines.push(Uint8Array.from(line));
    size++;
  }
  const corrections = listCorrections(view, height, receipts);
  return { byAccount, corrections, receipts: receipts.length, size };
}

const findIndex = keptFor(() => ({ blocks: new Map<bigint, IndexedBlock>(), size: 0 }));

function readIndexed(view: NodeView, height: bigint): IndexedBlock {
  const index = findIndex(view);
  const block = index.blocks.get(height) ?? indexBlock(view, height);
  if (index.blocks.has(height)) return block;
  index.blocks.set(height, block);
  index.size += block.size;
  for (const [old, { size }] of index.blocks) {
    if (index.size <= MAX_INDEXED && index.blocks.size <= MAX_BLOCKS) break;
    index.blocks.delete(old);
    index.size -= size;
  }
  return block;
}

function describeLine(bytes: Uint8Array, height: bigint): Change {
  const { kind, fields } = present(readLine(bytes), 'a stored event is of a known kind');
  const { type = kind, market, period, available = 0n, locked = 0n } = fields;
  const amount = (available as bigint) + (locked as bigint);
  return { height, type: String(type), market: String(market), period: period as bigint, amount };
}

function listClaims(view: NodeView, creditor: AccountId) {
  const debts = view.world().entries(ARREARS);
  const all = debts.filter(({ value }) => equalBytes(value.creditor, creditor));
  return {
    claims: all
      .slice(0, MAX_LISTED_CLAIMS)
      .map(({ key }) => ({ debtor: printAccount(key.debtor), number: key.number })),
    moreOwed: sumOf(all.slice(MAX_LISTED_CLAIMS).map(({ value }) => value.amount)),
  };
}

const listNotes = (view: NodeView, owner: AccountId) =>
  view
    .world()
    .entries(NOTED)
    .filter(({ key }) => equalBytes(key.account, owner))
    .map(({ key: { market, period } }) => ({ market, period }));

function scanChanges(view: NodeView, of: AccountId, after: bigint, withNotes: boolean) {
  const at = atTip(view);
  const meter = view.world().get(ACCOUNTS, of)?.partner;
  const claims = listClaims(view, of);
  const parked = view
    .world()
    .entries(PARKED)
    .flatMap(({ key }) => (key.market === '' ? [] : [key]))
    .slice(-MAX_PARKED);
  const notes = withNotes ? listNotes(view, of) : [];
  const changes: Change[] = [];
  const correctedMs: bigint[] = [];
  let [reached, receipts] = [after, 0];
  return scanBlocks(view, () => {
    const isFull = changes.length >= MAX_CHANGES || receipts >= MAX_RECEIPTS;
    if (isFull || reached >= at.height || reached >= after + MAX_BLOCKS)
      return { changes, correctedMs, ...claims, parked, notes, reached, at };
    const block = readIndexed(view, reached + 1n);
    reached++;
    receipts += block.receipts;
    for (const line of block.byAccount.get(keyText(of)) ?? []) {
      const one = describeLine(line, reached);
      if (one.amount !== 0n || one.type === 'settlement') changes.push(one);
    }
    for (const { meter: other, endMs } of block.corrections)
      if (meter !== undefined && equalBytes(meter, other)) correctedMs.push(endMs);
    return undefined;
  });
}

export const accountChangeMethods = {
  account_changes: method({
    scope: 'read',
    household: true,
    summary:
      "Lists what has changed an account's bills and balance after a height, oldest first. If " +
      '`reached` is below `at`, call again from there.',
    params: z.strictObject({
      account: account("the household's account"),
      after: integer('the last height that the caller has seen'),
      withNotes: flag('also list `notes`').optional(),
    }),
    result: stated({
      changes: list(change),
      correctedMs: list(integer('chain ms')).describe(
        "the times of the meter's readings that a centre has sent a correction for",
      ),
      claims: list(
        z.object({ debtor: accountText('debtor'), number: integer('number of the debt') }),
      ).describe(`the first ${MAX_LISTED_CLAIMS} debts that others owe to the account at \`at\``),
      moreOwed: integer('the sum of the further debts'),
      parked: list(periodRef).describe(
        'parked periods, whose steps can leave debts without an event',
      ),
      notes: list(periodRef).describe(
        'periods with payments that the running totals do not include yet',
      ),
      reached: integer('the last height that the lists cover'),
    }),
    run: (view, { account: of, after, withNotes = false }) =>
      scanChanges(view, of, after, withNotes),
    forHomes(answer, sight, { account: of }) {
      if (sight.meter(printAccount(of))) return answer;
      throw refused('the changes of this account');
    },
    hidden: 'Without `operate`, a token can query only its own accounts.',
  }),
};
