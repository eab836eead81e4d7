// The balance of a statement (light-clients 4.7): opening balance, top-ups, payouts, transfers,
// bills and closing balance. Every event carries its account's money before and after it, so the
// statement's earliest and latest events give the two balances. Nothing proves that the journal
// entries between them are complete; `other` is whatever they and the bills do not explain.
import { sumOf } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { decodeEventProof } from '../../../core/src/eventProof.js';
import { decodeHeader, type Header } from '../../../core/src/header.js';
import { ACCOUNT_ID_BYTES, type AccountId, printAccount } from '../../../core/src/ids.js';
import { type NamedLine, readLine } from '../../../core/src/line.js';
import { isMovement } from '../../../core/src/movements.js';
import type { BalancePair } from '../../../core/src/receipt.js';
import { verifyEventProof } from '../../../light/src/event.js';
import { edgesOf } from './compose.js';
import { type BalancePart, bytesOf, type Movement, type Statement } from './form.js';
import { digitsOf } from './numbers.js';
import { localText, rowsOf } from './span.js';

/** Where an event stands in the chain. */
export interface Position {
  readonly height: bigint;
  readonly receiptIndex: number;
  readonly lineIndex: number;
  /** Of its block, chain ms. */
  readonly timeMs: bigint;
}

interface AccountEvent extends Position {
  readonly line: NamedLine;
}

const comparePositions = (a: Position, b: Position): number =>
  Number(a.height - b.height) || a.receiptIndex - b.receiptIndex || a.lineIndex - b.lineIndex;

const refuse = (why: string): never => {
  throw new ProtocolError('BAD_PROOF', `proof.entries: ${why}`, { field: 'balance' });
};

/** Does not verify the proof. */
function decodeEvent(hex: string): AccountEvent {
  const proof = decodeEventProof(bytesOf(hex, 'proof.entries'));
  const [header, line] = [proof && decodeHeader(proof.header), proof && readLine(proof.line)];
  if (!proof || !header || !line) return refuse('an event has an unknown format');
  const { receiptIndex, lineIndex } = proof;
  return { height: header.height, receiptIndex, lineIndex, timeMs: header.time, line };
}

const decodeEvents = (proofs: readonly string[]): AccountEvent[] =>
  proofs
    .filter((hex) => hex !== '')
    .map(decodeEvent)
    .sort(comparePositions);

/** The part of the journal that belongs to a statement. Its times are in chain ms. */
export interface JournalRange {
  readonly fromMs: bigint;
  /** Exclusive. */
  readonly toMs: bigint;
  /** Whether it begins and ends with a mark, which then shows the balance. */
  readonly hasFirstMark: boolean;
  readonly hasLastMark: boolean;
  readonly includes: (entry: Position) => boolean;
  /** The statement's `total` events in the range, oldest first. */
  readonly marks: readonly AccountEvent[];
}

/**
 * A period is billed after it has ended, so the range runs from the first mark to the last. Where a
 * mark is missing or older than its end of the span, as in a pause, that end counts instead. Either
 * way, a statement's range begins where that of the previous one ended.
 */
export function findJournalRange({ span, community, proof }: Statement): JournalRange {
  const edges = edgesOf(rowsOf(span), community);
  const [startMs = 0n, endMs = 0n] = [edges[0], edges.at(-1)];
  const findNewest = (index: number, leastMs: bigint): AccountEvent | undefined =>
    decodeEvents(proof.marks.map(({ lines }) => lines.at(index) ?? ''))
      .filter(({ timeMs }) => timeMs >= leastMs)
      .at(-1);
  const [first, last] = [findNewest(0, startMs), findNewest(-1, endMs)];
  const includes = (entry: Position): boolean =>
    (first ? comparePositions(entry, first) >= 0 : entry.timeMs >= startMs) &&
    (last ? comparePositions(entry, last) <= 0 : entry.timeMs < endMs);
  return {
    fromMs: first?.timeMs ?? startMs,
    toMs: last ? last.timeMs + 1n : endMs,
    hasFirstMark: first !== undefined,
    hasLastMark: last !== undefined,
    includes,
    marks: decodeEvents(proof.marks.flatMap(({ lines }) => lines)).filter(includes),
  };
}

const sumMoney = ({ available, locked }: BalancePair): bigint => available + locked;

/** Whether the account is a centre to which households send their requests for a payout. */
export type IsCentre = (account: string) => boolean;

function describeMovement({ fields, before, after }: NamedLine, isCentre: IsCentre) {
  const amount = sumMoney(after) - sumMoney(before);
  const other = fields.counterparty as AccountId;
  const counterparty = other.length === ACCOUNT_ID_BYTES ? printAccount(other) : '';
  const isPayout = fields.type === 'redeem' || (amount < 0n && isCentre(counterparty));
  const kind = fields.type === 'issue' ? 'topUp' : isPayout ? 'payout' : 'transfer';
  return { kind, counterparty, amount };
}

/** Computes the balance from `proof.marks`, `proof.entries` and `sum`, and verifies no proof. */
export function composeBalance(statement: Statement, isCentre: IsCentre): BalancePart {
  const { community, span, sum, proof } = statement;
  const printMoney = (amount: bigint): string =>
    printFixed(amount, Number(community.moneyDecimals));
  const printTime = ({ timeMs }: Position): string =>
    localText(span.zone, Number(timeMs + BigInt(community.aheadMs)));
  const entries = decodeEvents(proof.entries ?? []);
  const events = [...findJournalRange(statement).marks, ...entries].sort(comparePositions);
  const first = events[0] ?? refuse('no event shows the balance');
  const last = present(events.at(-1), 'there is a first event');
  const movements = entries
    .filter(({ line }) => isMovement(line.fields.type, line.fields.period))
    .map((event) => ({ time: printTime(event), ...describeMovement(event.line, isCentre) }));
  const sumKind = (kind: string): string =>
    printMoney(sumOf(movements.filter((one) => one.kind === kind).map((one) => one.amount)));
  const [opening, closing] = [sumMoney(first.line.before), sumMoney(last.line.after)];
  const explained = sumOf(movements.map(({ amount }) => amount)) + digitsOf(sum.total);
  return {
    openingTime: printTime(first),
    opening: printMoney(opening),
    topUps: sumKind('topUp'),
    payouts: sumKind('payout'),
    transfers: sumKind('transfer'),
    bills: sum.total,
    other: printMoney(closing - opening - explained),
    closing: printMoney(closing),
    closingTime: printTime(last),
    movements: movements.map((one): Movement => ({ ...one, amount: printMoney(one.amount) })),
  };
}

/**
 * Returns the balance that the proofs give. The statement's marks, account and sum must be verified
 * already. Without `centres`, its own word on which transfers are payouts counts. Throws BAD_PROOF.
 */
export function verifyBalance(
  statement: Statement,
  header: Header,
  centres: readonly string[] | undefined,
): BalancePart | undefined {
  const { balance, proof, account } = statement;
  if (balance === undefined && proof.entries === undefined) return undefined;
  if (balance === undefined || proof.entries === undefined)
    return refuse('expected together with the balance');
  const { includes } = findJournalRange(statement);
  let previous: Position | undefined;
  for (const [index, hex] of proof.entries.entries()) {
    if (verifyEventProof(header, bytesOf(hex, 'proof.entries')).code !== 'ok')
      refuse(`entry ${index} does not match a signed header`);
    const event = decodeEvent(hex);
    if (event.line.kind !== 'entry' || printAccount(event.line.account) !== account)
      refuse(`entry ${index} is no journal entry of this account`);
    if (!includes(event)) refuse(`entry ${index} belongs to another statement`);
    if (previous && comparePositions(previous, event) >= 0)
      refuse(`entry ${index} is repeated or out of order`);
    previous = event;
  }
  const paid = balance.movements.filter(({ kind }) => kind === 'payout');
  const known = centres ?? paid.map(({ counterparty }) => counterparty);
  const proved = composeBalance(statement, (other) => known.includes(other));
  if (proved.movements.length === balance.movements.length) return proved;
  return refuse('expected one for each top-up, payout and transfer');
}
