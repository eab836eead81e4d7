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
import { decodeTx, type Tx } from '../../../core/src/tx.js';
import { PARKED } from '../../../state/src/parking/tables.js';
import { ACCOUNTS, ARREARS } from '../../../state/src/schema.js';
import { NOTED } from '../../../state/src/totals/tables.js';
import { account, accountText, bytes, flag, integer, list, signed, stated, text } from './forms.js';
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

const lock = change.omit({ type: true }).extend({ amount: signed('change of the locked money') });
const signedTx = z.object({
  bytes: bytes('the transaction'),
  key: bytes("the sender's public key, if the sender is an aggregator").optional(),
});

interface IndexedBlock {
  readonly byAccount: ReadonlyMap<string, readonly Uint8Array[]>;
  /** The transactions that can cost each household money. */
  readonly bySigner: ReadonlyMap<string, readonly IndexedTx[]>;
  /** The centres' corrections of readings. */
  readonly corrections: readonly { readonly meter: AccountId; readonly endMs: bigint }[];
  readonly receipts: number;
  readonly size: number;
}

interface IndexedTx {
  readonly bytes: Uint8Array;
  readonly aggregator: AccountId | undefined;
}

/** The households whose signature or mandate a transaction carries. */
function listSigners(tx: Tx): readonly AccountId[] {
  const { kind, body, sender } = tx;
  if (kind === 'list' || kind === 'listWithSource') return [body.seller, body.buyer];
  if (kind === 'orderFor' || kind === 'sealFor' || kind === 'revealFor') return [body.account];
  return 'period' in body || ['transfer', 'offerPoints', 'mandate'].includes(kind) ? [sender] : [];
}

function indexTxs(view: NodeView, height: bigint, receipts: readonly Receipt[]) {
  const bySigner = new Map<string, IndexedTx[]>();
  const corrections: IndexedBlock['corrections'][number][] = [];
  const applied = new Set(receipts.flatMap(({ id, code }) => (code === 'OK' ? keyText(id) : [])));
  if (applied.size === 0) return { bySigner, corrections };
  const { txs } = present(decodeBlock(blockBytesOf(view, height)), 'a stored block decodes');
  for (const tx of txs.map((one) => decodeTx(view.chain.chainId, one))) {
    if (tx === undefined || !applied.has(keyText(tx.id))) continue;
    if (tx.kind === 'correct') corrections.push(tx.body);
    for (const signer of listSigners(tx)) {
      const own = bySigner.get(keyText(signer)) ?? [];
      bySigner.set(keyText(signer), own);
      // The copy lets the rest of the block be freed.
      const aggregator = tx.kind.endsWith('For') ? tx.sender : undefined;
      own.push({ bytes: Uint8Array.from(tx.bytes), aggregator });
    }
  }
  return { bySigner, corrections };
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
  const { bySigner, corrections } = indexTxs(view, height, receipts);
  return {
    byAccount,
    bySigner,
    corrections,
    receipts: receipts.length,
    size: size + bySigner.size,
  };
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

function describeLine(line: Uint8Array, height: bigint): Change & { locked: bigint } {
  const { kind, fields } = present(readLine(line), 'a stored event is of a known kind');
  const { type = kind, market, period, available = 0n, locked = 0n } = fields;
  const amount = (available as bigint) + (locked as bigint);
  const where = { height, market: String(market), period: period as bigint };
  return { ...where, type: String(type), amount, locked: locked as bigint };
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
  const locks: z.output<typeof lock>[] = [];
  const txs: z.output<typeof signedTx>[] = [];
  const correctedMs: bigint[] = [];
  let [reached, receipts] = [after, 0];
  return scanBlocks(view, () => {
    const most = Math.max(changes.length, locks.length, txs.length);
    const isFull = most >= MAX_CHANGES || receipts >= MAX_RECEIPTS;
    if (isFull || reached >= at.height || reached >= after + MAX_BLOCKS)
      return { changes, locks, signed: txs, correctedMs, ...claims, parked, notes, reached, at };
    const block = readIndexed(view, reached + 1n);
    reached++;
    receipts += block.receipts;
    for (const line of block.byAccount.get(keyText(of)) ?? []) {
      const { locked, type, ...one } = describeLine(line, reached);
      if (one.amount !== 0n || type === 'settlement') changes.push({ ...one, type });
      if (locked !== 0n) locks.push({ ...one, amount: locked });
    }
    for (const { bytes: tx, aggregator } of block.bySigner.get(keyText(of)) ?? []) {
      const key = aggregator && view.world().get(ACCOUNTS, aggregator)?.publicKey;
      txs.push({ bytes: tx, ...(key && { key }) });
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
      locks: list(lock),
      signed: list(signedTx).describe("the household's orders, listings, mandates and payments"),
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
