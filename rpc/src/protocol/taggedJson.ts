// JSON that keeps `bigint`, written as {"$n": "12"}. The console's private API, the register's
// documents and a home's audit use it; JSON-RPC does not.

export const writeTaggedJson = (value: unknown): string =>
  JSON.stringify(value ?? null, (_, one) => (typeof one === 'bigint' ? { $n: String(one) } : one));

const INTEGER = /^-?\d{1,40}$/;

/** Throws SyntaxError. */
export const readTaggedJson = (text: string): unknown =>
  JSON.parse(text, (_, one) =>
    typeof one?.$n === 'string' && INTEGER.test(one.$n) ? BigInt(one.$n) : one,
  );
