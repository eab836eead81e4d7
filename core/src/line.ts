// A line of a receipt by the names of its fields (light-clients 4.2). Lines come from this node's
// own receipts or from event proofs; who believes those: light/src/event.ts.
import { readWire } from './codec/read.js';
import { ACCOUNT_ID_BYTES, type AccountId } from './ids.js';
import { MAX_LINE_BYTES } from './limits.js';
import { type BalancePair, LINE_KINDS, type LineKind } from './receipt.js';

export type LineValue = bigint | number | string | Uint8Array;

export interface NamedLine {
  readonly kind: LineKind;
  readonly account: AccountId;
  /** Lines of one kind and account are numbered in their receipt. */
  readonly n: number;
  readonly fields: Readonly<Record<string, LineValue>>;
  readonly before: BalancePair;
  readonly after: BalancePair;
  /** null: an account of the chain itself. */
  readonly creditAfter: number | null;
}

const KIND_NAMES = new Map<unknown, LineKind>(
  Object.entries(LINE_KINDS).map(([name, { kind }]) => [kind, name as LineKind]),
);

/** undefined: no line, or one of a kind that this program does not know. */
export function readLine(bytes: Uint8Array): NamedLine | undefined {
  const values = bytes.length <= MAX_LINE_BYTES && readWire(bytes, MAX_LINE_BYTES);
  if (!Array.isArray(values)) return undefined;
  const [number, account, n] = values as readonly unknown[];
  const kind = KIND_NAMES.get(number);
  if (kind === undefined || typeof n !== 'number') return undefined;
  if (!(account instanceof Uint8Array) || account.length !== ACCOUNT_ID_BYTES) return undefined;
  const names: readonly string[] = LINE_KINDS[kind].fields;
  const rest = values.slice(3 + names.length) as [bigint, bigint, bigint, bigint, number | null];
  if (rest.length !== 5) return undefined;
  const fields: Record<string, LineValue> = {};
  for (let i = 0; i < names.length; i++) fields[names[i] as string] = values[3 + i] as LineValue;
  return {
    kind,
    account: account as AccountId,
    n,
    fields,
    before: { available: rest[0], locked: rest[1] },
    after: { available: rest[2], locked: rest[3] },
    creditAfter: rest[4],
  };
}
