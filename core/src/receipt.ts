// Receipts and their lines (light-clients 4.2): what happened, with the balances before and after,
// sorted so that neighbours prove absence. One table of line kinds; a number keeps its meaning.
import { encodeShared, type Wire } from './codec/codec.js';
import type { Receipt } from './block.js';
import { compareBytes } from './bytes.js';
import { HASH_BYTES, type Hash } from './hash.js';
import type { AccountId } from './ids.js';
import { listRoot } from './merkle.js';
import { EXCESS_NAMES } from './excess.js';
import { GAP_CORRECTION_NAMES } from './gapCorrection.js';
import { SHARED_TOTAL_NAMES } from './shared.js';
import { rankBytes, sortByRank } from './sort.js';
import { TIE_TOTAL_NAMES } from './tieTotals.js';
import { backOf, TOTAL_NAMES } from './totals.js';
import { computeEventRoots, saltEvents } from './eventSalts.js';

/** Kinds of lines with the names of the fields between `n` and the balances. */
export const LINE_KINDS = {
  trade: {
    kind: 1,
    fields: ['market', 'period', 'side', 'counterparty', 'energyWh', 'price', 'biddingRound'],
  },
  reading: { kind: 2, fields: ['market', 'endMs', 'importWh', 'exportWh', 'sequence'] },
  settlement: {
    kind: 3,
    fields: [
      'market',
      'period',
      'side',
      'declaredWh',
      'tradedWh',
      'importWh',
      'exportWh',
      'quality',
      'gridCharge',
      'gridCredit',
      // Before scaling to the pool (settlement 3.3); negative: a fine, and then equal to it.
      'rewardDue',
      'reward',
      'arrears',
      // Payment "delivered" (settlement 5): signed with income positive, then not negative.
      'energyMoney',
      'shortfallWh',
      'penalty',
      'penaltyShare',
      'fees',
      'credit',
      // 1, and one more with each correction (settlement 3.5).
      'version',
    ],
  },
  refused: { kind: 4, fields: ['market', 'period', 'code', 'amount'] },
  // event: made, sent, received, retired; origin: SHA-256 of the leaf that lists its labels.
  certificate: { kind: 5, fields: ['serial', 'event', 'counterparty', 'origin'] },
  entry: {
    kind: 6,
    fields: ['type', 'market', 'period', 'counterparty', 'available', 'locked', 'cause'],
  },
  // A contract of reputation enters a state; priceSum is the sum of bid and ask per kWh.
  deal: {
    kind: 8,
    fields: [
      'market',
      'period',
      'contract',
      'state',
      'side',
      'counterparty',
      'energyWh',
      'deliveredWh',
      'priceSum',
      'wheeling',
      'congestion',
      'biddingRound',
    ],
  },
  // Reputation (ppm) and activity of a period that entered the window.
  standing: { kind: 9, fields: ['market', 'period', 'reputation', 'activity', 'attitude'] },
  // A reading that a `readings` transaction carried in vain; row: its place there, from 0.
  refusedReading: { kind: 10, fields: ['endMs', 'row', 'code'] },
  // Labels of one meter and period (market-reputation 1.12); event: made, sold, bought.
  label: {
    kind: 20,
    fields: ['event', 'counterparty', 'meter', 'market', 'period', 'from', 'to'],
  },
  // A grant that was due, and what the pool paid of it (market-reputation 1.11).
  grant: { kind: 21, fields: ['cause', 'market', 'period', 'due', 'paid'] },
  // The running totals of a home after a settlement (settlement 9); period: the newest one in them,
  // number: of the line, periods: how many are in them, late: how many of those were settled
  // after a newer one.
  total: {
    kind: 22,
    fields: [
      ...['market', 'period', 'number', 'periods', 'late'],
      ...[...TOTAL_NAMES, ...TOTAL_NAMES.map(backOf)],
    ],
  },
  // A contract over a tie (ties 5); event: locked, bought, refunded, writtenOff, sold. The buyer
  // pays the fee on top of the amount.
  tie: {
    kind: 23,
    fields: ['market', 'period', 'tie', 'contract', 'event', 'energyWh', 'amount', 'fee'],
  },
  // The part of the `total` event `number` that went over a tie (settlement 9.8); since: the first
  // `total` event that had such an event beside it.
  tieTotal: { kind: 24, fields: ['market', 'tie', 'number', 'since', ...TIE_TOTAL_NAMES] },
  // The part of the `settlement` event `version` that went through residual sharing
  // (settlement 12.7). That event's `energyMoney` and `fees` include it.
  shared: {
    kind: 25,
    fields: ['market', 'period', 'soldWh', 'boughtWh', 'price', 'wheeling', 'version'],
  },
  // The part of the `total` event `number` that went through residual sharing, and the excess over
  // the meter (settlement 12.8); since: the first `total` event that had such an event beside it.
  sharedTotal: {
    kind: 26,
    fields: ['market', 'number', 'since', ...SHARED_TOTAL_NAMES, ...EXCESS_NAMES],
  },
  // The old part of a gap, billed at grid prices in the `total` event `number` (meters-and-grid
  // "Long gaps").
  gapCorrection: { kind: 27, fields: ['market', 'number', ...GAP_CORRECTION_NAMES] },
} as const;
export type LineKind = keyof typeof LINE_KINDS;

/** The kinds of lines that a statement proves. */
export const BILL_KINDS = ['total', 'tieTotal', 'sharedTotal', 'gapCorrection'] as const;

export interface Line {
  readonly kind: number;
  readonly account: AccountId;
  readonly n: number;
  readonly bytes: Uint8Array;
}

export interface BalancePair {
  readonly available: bigint;
  readonly locked: bigint;
}

export interface LineParts {
  readonly kind: LineKind;
  readonly account: AccountId;
  readonly n: number;
  readonly fields: readonly Wire[];
  readonly before: BalancePair;
  readonly after: BalancePair;
  readonly creditAfter?: number | undefined;
}

export function encodeLine(parts: LineParts): Line {
  const kind = LINE_KINDS[parts.kind].kind;
  const { before, after, fields } = parts;
  // Filled by index: a spread in the middle of an array runs an iterator and grows it in steps.
  const wire = new Array<Wire>(fields.length + 8);
  let at = 0;
  wire[at++] = kind;
  wire[at++] = parts.account;
  wire[at++] = parts.n;
  for (let i = 0; i < fields.length; i++) wire[at++] = fields[i] as Wire;
  wire[at++] = before.available;
  wire[at++] = before.locked;
  wire[at++] = after.available;
  wire[at++] = after.locked;
  wire[at] = parts.creditAfter ?? null;
  const bytes = encodeShared(wire);
  return { kind, account: parts.account, n: parts.n, bytes };
}

/** Ascending (kind, account, n). */
export function sortLines(lines: readonly Line[]): readonly Line[] {
  let sorted = true;
  for (let i = 1; i < lines.length && sorted; i++)
    sorted = compareLines(lines[i - 1] as Line, lines[i] as Line) <= 0;
  return sorted ? lines : sortByRank(lines, rankLine, compareLines);
}

const rankLine = ({ kind, account }: Line): number => kind * 2 ** 24 + rankBytes(account);

const compareLines = (a: Line, b: Line): number =>
  a.kind - b.kind || compareBytes(a.account, b.account) || a.n - b.n;

export interface ReceiptLeafParts {
  readonly id: Hash;
  readonly code: string;
  readonly lineCount: number;
  readonly linesRoot: Hash;
  readonly isSalted: boolean;
}

/** Leaf of receiptRoot. It marks salted events, so that no salt can pass as part of an event. */
export function receiptLeafOf(parts: ReceiptLeafParts): Uint8Array {
  const { id, code, lineCount, linesRoot, isSalted } = parts;
  return encodeShared(
    isSalted ? [id, code, lineCount, linesRoot, true] : [id, code, lineCount, linesRoot],
  );
}

/** The items under the `linesRoot` of one receipt. `receipts` are all those of its block. */
export function listReceiptItems(
  receipts: readonly Receipt[],
  receiptIndex: number,
): readonly Uint8Array[] {
  const lines = receipts[receiptIndex]?.lines ?? [];
  return saltEvents([lines], receipts[0]?.secret, { receiptIndex, lineIndex: 0 })[0] ?? [];
}

/**
 * The items under `receiptRoot`. `receipts` are all those of a block. A caller that has the roots
 * of their events passes them, one after the other.
 */
export function listReceiptLeaves(
  receipts: readonly Receipt[],
  knownRoots?: Uint8Array,
): readonly Uint8Array[] {
  const secret = receipts[0]?.secret;
  const isSalted = secret !== undefined;
  const events = receipts.map(({ lines }) => lines);
  const roots = knownRoots ?? computeEventRoots(events, secret);
  // One array for every root in turn: a view of each would cost more than the copy.
  const linesRoot = new Uint8Array(HASH_BYTES) as Hash;
  return receipts.map(({ id, code, lines }, index) => {
    for (let i = 0; i < HASH_BYTES; i++) linesRoot[i] = roots[index * HASH_BYTES + i] as number;
    return receiptLeafOf({ id, code, lineCount: lines.length, linesRoot, isSalted });
  });
}

export const receiptRootOf = (receipts: readonly Receipt[]): Hash =>
  listRoot(listReceiptLeaves(receipts));

/** Whether a line is of an account: without decoding, [kind, account, ...] begins every line. */
export function isLineOf(bytes: Uint8Array, kind: LineKind, account: Uint8Array): boolean {
  // Array header of 1 or 3 bytes, kind below 128, bin header c4 14.
  const at = bytes[0] === 0xdc ? 3 : 1;
  if (bytes[at] !== LINE_KINDS[kind].kind) return false;
  for (let i = 0; i < account.length; i++) if (bytes[at + 3 + i] !== account[i]) return false;
  return true;
}

/** The account of an encoded event of that kind; undefined for any other kind. */
export function readLineAccount(bytes: Uint8Array, kind: LineKind): Uint8Array | undefined {
  const at = bytes[0] === 0xdc ? 3 : 1;
  return bytes[at] === LINE_KINDS[kind].kind ? bytes.subarray(at + 3, at + 23) : undefined;
}
