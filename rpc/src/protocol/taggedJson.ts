// JSON that keeps `bigint` and bytes, written as {"$n": "12"} and {"$b": "0c"}. The console's
// private API, the register's documents and a home's audit use it; JSON-RPC does not.
import { fromHex, toHex } from '../../../core/src/bytes.js';

/** `held` is the value before its `toJSON`, which a Buffer has. */
function tag(one: unknown, held: unknown): unknown {
  if (held instanceof Uint8Array) return { $b: toHex(held) };
  return typeof one === 'bigint' ? { $n: String(one) } : one;
}

export const writeTaggedJson = (value: unknown): string =>
  JSON.stringify(value ?? null, function (this: Record<string, unknown>, name, one) {
    return tag(one, this[name]);
  });

const INTEGER = /^-?\d{1,40}$/;

/** Throws SyntaxError. */
export const readTaggedJson = (text: string): unknown =>
  JSON.parse(text, (_, one) => {
    if (typeof one?.$b === 'string') return fromHex(one.$b) ?? one;
    return typeof one?.$n === 'string' && INTEGER.test(one.$n) ? BigInt(one.$n) : one;
  });
