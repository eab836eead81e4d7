// How parts of the chain look in an answer: account ids printed, transaction bodies and receipt
// lines by their field names. Reads bytes that this node stored itself.
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import type { Receipt } from '../../../core/src/block.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { receiptLine } from './leaves/schemas.js';
import { marketConfig, marketView } from './marketConfig.js';
import { internText } from '../../../core/src/codec/read.js';
import { CHANGE_KINDS } from '../../../core/src/changes.js';
import { tryDecode } from '../../../core/src/codec/codec.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import { LINE_KINDS } from '../../../core/src/receipt.js';
import { systemTxField } from '../../../core/src/systemTx.js';
import { decodeTx } from '../../../core/src/tx.js';
import { stepOf } from '../../../state/src/boundary/step.js';
import { own, withoutOwn } from './hide.js';
import { shownField, showLine } from './leaves/line.js';
import type { Sight } from './sight.js';
import { accountText, hash, list, named, text } from './forms.js';

export const receipt = z.object({
  id: hash('id of the transaction or boundary step'),
  code: text('OK, or the code that says why it had no effect'),
  lines: list(receiptLine),
});

export { showLine };

export type ShownValue =
  | bigint
  | number
  | string
  | boolean
  | Uint8Array
  | null
  /** Of a change of a market. */
  | z.output<typeof marketConfig>;

export const transaction = z.object({
  id: hash('transaction id'),
  kind: text('transaction kind, or `system` for a boundary step'),
  sender: own(accountText('null: a boundary step').nullable()),
  body: named<ShownValue>(
    'fields by kind: see transactions.md; a step that was not executed has `parked`',
  ),
});

export type ReceiptView = z.output<typeof receipt>;
export type TransactionView = z.output<typeof transaction>;

/**
 * Type of a journal entry, undefined for other lines: without decoding, [6, account, n, type, ...]
 * begins every one of them, with n and the text in their shortest form.
 */
export function entryType(bytes: Uint8Array): string | undefined {
  const at = bytes[0] === 0xdc ? 3 : 1;
  if (bytes[at] !== LINE_KINDS.entry.kind) return undefined;
  const n = bytes[at + 23] as number;
  const text = at + 24 + (n === 0xcc ? 1 : n === 0xcd ? 2 : n === 0xce ? 4 : 0);
  return internText(bytes, text + 1, text + 1 + ((bytes[text] as number) & 0x1f));
}

export const showReceipt = ({ id, code, lines }: Receipt): ReceiptView => ({
  id,
  code,
  lines: lines.map(showLine),
});

const STEP_LIMITS = { maxBytes: 1024 };

export function showSystemTx(bytes: Uint8Array): TransactionView {
  const tx = present(tryDecode(systemTxField, bytes, STEP_LIMITS), 'a stored step decodes');
  const { market, period, step, part } = tx;
  const body = { market, period, step: stepOf(step)?.step ?? String(step), part };
  const mark = tx.tag === 'parked' && { parked: true };
  return { id: sha256(bytes), kind: 'system', sender: null, body: { ...body, ...mark } };
}

const shownValue = (name: string, value: ShownValue): ShownValue =>
  typeof value === 'object' && value !== null && 'mechanism' in value
    ? marketView(value as unknown as MarketConfig)
    : shownField(name, value as never);

/** A body by its field names. */
export function showBody(of: object): Record<string, ShownValue> {
  const body: Record<string, ShownValue> = {};
  for (const [name, value] of Object.entries(of) as [string, ShownValue | undefined][])
    body[name] = value === undefined ? null : shownValue(name, value);
  return body;
}

export function showTx(chainId: Hash, bytes: Uint8Array): TransactionView {
  const tx = present(decodeTx(chainId, bytes), 'a stored transaction decodes');
  const body = { validFrom: tx.validFrom, validUntil: tx.validUntil, ...showBody(tx.body) };
  return { id: tx.id, kind: tx.kind, sender: printAccount(tx.sender), body };
}

export const receiptFor = (one: ReceiptView, sight: Sight): ReceiptView => ({
  ...one,
  lines: one.lines.filter(({ kind, account }) => sight.line(kind, account)),
});

/** What says nothing of a home: when it holds, and for which market. */
const PLAIN_FIELDS = ['validFrom', 'validUntil', 'market', 'period'];

export function transactionFor(tx: TransactionView, sight: Sight): TransactionView {
  const { kind, sender, body } = tx;
  const named = [sender, body.participant, body.account, body.to, body.meter];
  const accounts = named.filter((one) => typeof one === 'string');
  const isAnonymous =
    !sight.sender(kind, sender ?? '') ||
    hasAnonymousSender(tx, (market) => sight.trader(market, ...accounts));
  if (!isAnonymous && sight.body(kind, accounts)) return tx;
  const plain = Object.entries(body).filter(([name]) => PLAIN_FIELDS.includes(name));
  return { ...(isAnonymous ? withoutOwn(tx, transaction) : tx), body: Object.fromEntries(plain) };
}

/** Kinds that name a market and that no household sends; every other kind counts as trading. */
const OF_THE_MARKET: ReadonlySet<string> = new Set(['system', 'gridData', ...CHANGE_KINDS]);

const hasAnonymousSender = (
  { kind, body: { market } }: TransactionView,
  seesSender: (market: string) => boolean,
): boolean => typeof market === 'string' && !OF_THE_MARKET.has(kind) && !seesSender(market);
