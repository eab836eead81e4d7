// The body of a transaction from its JSON form: integers as decimal strings, bytes as hex, accounts
// as bb1...; which of them a field wants, the field itself says (core/src/tx.ts).
import { fromHex } from '../../../core/src/bytes.js';
import { type Field, MISFIT } from '../../../core/src/codec/codec.js';
import { textWire } from '../../../core/src/codec/text.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { accountIn } from '../../../core/src/ids.js';
import { BODIES, type BodyOf, type TxKind } from '../../../core/src/tx.js';
import { EXPECTED_INTEGER } from '../../../rpc/src/methods/forms.js';

type Json = Readonly<Record<string, unknown>>;
type AnyField = Field<unknown>;

const BIDS = 'is sent only by the home program: use my_wish to place a manual order';
const RELAYED = ['tieHeader', 'tieLock', 'tieAccept', 'tieCommit', 'tieRefund', 'tieReceipt'];
/** The agent could not open a bid that it did not make, and meters sign for themselves. */
const NOT_BY_HAND: ReadonlyMap<string, string> = new Map([
  ...['sealBid', 'revealBid', 'reading'].map((kind) => [kind, BIDS] as const),
  ['terms', 'is sent only by validators: use busbar market propose'],
  ['feeder', 'is sent only by validators: use busbar grid feeder'],
  ['tie', 'is sent only by validators: use busbar tie propose'],
  ['tieOffer', 'is sent only by the home program, which signs it with a one-time key'],
  ...RELAYED.map((kind) => [kind, 'is sent only by a relay: use busbar tie relay'] as const),
  ['evidence', 'is sent only by nodes, when they detect misbehaviour'],
]);

const isKind = (kind: string): kind is TxKind => Object.hasOwn(BODIES, kind);

/** Throws USAGE, UNKNOWN_FIELD, NOT_ALLOWED. */
export function bodyIn(kind: string, json: Json): { kind: TxKind; body: BodyOf<TxKind> } {
  if (!isKind(kind)) throw new ProtocolError('USAGE', 'kind: unknown transaction kind');
  const why = NOT_BY_HAND.get(kind);
  if (why !== undefined) throw new ProtocolError('NOT_ALLOWED', `${kind} ${why}`);
  const fields = (BODIES[kind] as AnyField).parts ?? {};
  const unknown = Object.keys(json).find((name) => !Object.hasOwn(fields, name));
  if (unknown !== undefined)
    throw new ProtocolError(
      'UNKNOWN_FIELD',
      `body: ${kind} has no field ${unknown.slice(0, 64)}; its fields are ` +
        `${Object.keys(fields).join(', ')}`,
    );
  const body = Object.entries(fields).map(([name, field]) => {
    const value = valueIn(field, json[name]);
    if (value !== MISFIT) return [name, value];
    const isWide = field.fromWire(1n) === 1n;
    const expected = isWide ? EXPECTED_INTEGER : `expected ${field.name}`;
    throw new ProtocolError('USAGE', `body.${name}: ${expected}`, { field: name });
  });
  return { kind, body: Object.fromEntries(body) as BodyOf<TxKind> };
}

function valueIn(field: AnyField, json: unknown): unknown {
  const { inner } = field;
  if (json === undefined || json === null) return field.fromWire(null);
  if (Array.isArray(json)) {
    const values = inner === undefined ? [MISFIT] : json.map((item) => valueIn(inner, item));
    return values.includes(MISFIT) ? MISFIT : lengthChecked(field, values);
  }
  const wires = typeof json === 'string' ? wiresOf(json.normalize('NFC')) : [json];
  return wires.map((wire) => field.fromWire(wire)).find((value) => value !== MISFIT) ?? MISFIT;
}

/** A list is as long as its field lets it be. */
function lengthChecked(field: AnyField, values: readonly unknown[]): unknown {
  try {
    field.toWire(values);
    return values;
  } catch {
    return MISFIT;
  }
}

const INTEGER = /^(0|-?[1-9][0-9]{0,19})$/;

/** All that a text can stand for; a field takes one of them. */
function wiresOf(text: string): readonly unknown[] {
  const bytes = accountIn(text) ?? fromHex(text);
  return [
    textWire(text),
    ...(INTEGER.test(text) ? [BigInt(text), Number(text)] : []),
    ...(bytes === undefined ? [] : [bytes]),
  ];
}
