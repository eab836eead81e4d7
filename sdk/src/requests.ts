// Checks what a program passes in, before anything is sent. JavaScript callers have no compiler.
import { toHex, utf8ToBytes } from '../../core/src/bytes.js';
import { type AccountId, accountIn } from '../../core/src/ids.js';
import type { Units } from './amounts.js';
import { ProtocolError } from './errors.js';
import type { OrderRequest, Transfer, WriteOptions } from './types.js';

export function refuse(field: string, expected: string): never {
  throw new ProtocolError('USAGE', `${field}: expected ${expected}`, { field });
}

/** A misspelt `start` or `market` would otherwise trade in the default one. */
function checkFields(request: object, known: readonly string[]): void {
  const unknown = Object.keys(request).find((name) => !known.includes(name));
  if (unknown !== undefined) refuse(unknown, `only ${known.join(', ')}`);
}

export interface ParsedOrder {
  readonly market: string | undefined;
  readonly side: 'buy' | 'sell';
  readonly energyWh: bigint;
  readonly price: bigint;
  readonly startMs: number | undefined;
}

export function parseOrder(order: OrderRequest, units: Units): ParsedOrder {
  checkFields(order, ['side', 'kwh', 'price', 'start', 'market']);
  const { market, side, start } = order;
  if (side !== 'buy' && side !== 'sell') refuse('side', "'buy' or 'sell'");
  if (start !== undefined && !(start instanceof Date && start.getTime() >= 0))
    refuse('start', 'a Date');
  const energyWh = units.kwh.parse(order.kwh, 'kwh');
  const price = units.price.parse(order.price, 'price');
  return { market, side, energyWh, price, startMs: start?.getTime() };
}

const MAX_MEMO_BYTES = 64;

export interface TransferBody {
  readonly market: string;
  readonly to: AccountId;
  readonly amount: bigint;
  readonly memo: Uint8Array;
}

export function parseTransfer(transfer: Transfer, units: Units): TransferBody {
  checkFields(transfer, ['to', 'amount', 'memo']);
  const to = accountIn(String(transfer.to)) ?? refuse('to', 'an account id (bb1...)');
  const memo = utf8ToBytes(String(transfer.memo ?? ''));
  if (memo.length > MAX_MEMO_BYTES) refuse('memo', `at most ${MAX_MEMO_BYTES} bytes`);
  return { market: '', to, amount: units.money.parse(transfer.amount, 'amount'), memo };
}

/** Unlike `randomUUID`, this also works in a page that came over plain HTTP. */
export function createRandomHex(bytes: number): string {
  return toHex(crypto.getRandomValues(new Uint8Array(bytes)));
}

export function chooseKey({ key }: WriteOptions): string {
  if (key === undefined) return createRandomHex(16);
  return typeof key === 'string' && /^[!-~]{1,64}$/.test(key)
    ? key
    : refuse('key', '1 to 64 ASCII characters without spaces');
}

export function createUnknownOutcome(key: string, cause: ProtocolError): ProtocolError {
  const { id } = cause.data;
  const reason = cause.code === 'OUTCOME_UNKNOWN' ? (cause.data.cause ?? cause.code) : cause.code;
  return new ProtocolError(
    'OUTCOME_UNKNOWN',
    `the request may have taken effect (${reason}): repeat the call with { key: '${key}' }, ` +
      'which does nothing twice',
    { key, cause: reason, ...(id !== undefined && { id }) },
  );
}

const PLACE = /^([1-9][0-9]{0,17})(:(0|[1-9][0-9]{0,8})){2}$/;

/** Returns the height of an event's place. `field` names it in an error. */
export const parsePlace = (place: string, field: string): bigint =>
  BigInt(PLACE.exec(place)?.[1] ?? refuse(field, 'that of a trade or an event'));
