// Whether an answer of a node is what the state says: the question is asked again over leaves with
// proofs, at the height that the answer speaks of, and both are compared (light-clients 4.3).
import { type Asked, askLeaves } from '../../../rpc/src/client/given.js';
import { leafQuestion, type LeafQuestion, proven } from '../../../client/src/verify/proven.js';
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { accountIn } from '../../../core/src/ids.js';
import { type Json, toJson } from '../../../rpc/src/protocol/encode.js';
import type { Chain } from '../../../state/src/chain.js';
import type { Believed } from './headers.js';
import type { Answer } from './messages.js';

/** Parameters that are no text in code; their schemas are in rpc/src/methods, and large. */
const READ: Readonly<Record<string, (text: string) => unknown>> = {
  account: accountIn,
  id: (text) => fromHex(text, 32),
  period: BigInt,
  version: BigInt,
  from: BigInt,
  to: BigInt,
};

/** undefined: only a node can tell. */
export function questionOf(
  chain: Chain,
  method: string,
  params: Readonly<Record<string, unknown>>,
): LeafQuestion | undefined {
  const read = Object.entries(params)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => [name, READ[name]?.(String(value)) ?? value]);
  return leafQuestion(chain, method, Object.fromEntries(read));
}

/** What the state says; undefined: that there is none. */
export async function provenAt(
  question: LeafQuestion,
  { header }: Believed,
  { chain, node }: { readonly chain: Chain; readonly node: Asked },
): Promise<Answer | undefined> {
  // What the question throws is as proven as an answer, and no fault of the node.
  const tried: LeafQuestion = (leaves) => {
    try {
      return { found: question(leaves) };
    } catch (error) {
      return { error };
    }
  };
  const outcome = (await proven(tried, { chain, header }, (keys, height) =>
    askLeaves(node, height, keys),
  )) as { readonly found?: object; readonly error?: unknown };
  if (outcome.found !== undefined) return toJson(outcome.found) as Answer;
  if ((outcome.error as ProtocolError).code === 'NOT_FOUND') return undefined;
  throw outcome.error;
}

/** Whether nothing else was told; what the reader's token may not see may be missing. */
function agrees(told: Json | undefined, known: Json | undefined): boolean {
  if (told === undefined || told === known) return true;
  if (typeof told !== 'object' || typeof known !== 'object' || !told || !known) return false;
  if (Array.isArray(told) || Array.isArray(known))
    return (
      Array.isArray(told) &&
      Array.isArray(known) &&
      told.length === known.length &&
      told.every((one, i) => agrees(one, known[i]))
    );
  const [a, b] = [told as Answer, known as Answer];
  return Object.keys(b).every((name) => agrees(a[name], b[name]));
}

type Order = { readonly period: string };

/** Orders from the oldest period on that both pages have looked into. */
function shared(told: Answer, known: Answer): readonly [Answer, Answer, boolean] {
  const oldest = [told, known].map(({ cursor }) => BigInt(String(cursor ?? -1)));
  const from = oldest.reduce((a, b) => (a > b ? a : b));
  const among = ({ orders }: Answer): readonly Order[] =>
    (orders as unknown as readonly Order[]).filter(({ period }) => BigInt(period) >= from);
  const isAll = among(told).length === (told.orders as readonly Json[]).length;
  return [{ orders: among(told) }, { orders: among(known) }, isAll];
}

export interface Comparison {
  readonly agrees: boolean;
  /** The proof says all that the node told. */
  readonly isWhole: boolean;
}

export function compare(method: string, told: Answer, known: Answer): Comparison {
  if (method === 'account_orders') {
    const [a, b, isWhole] = shared(told, known);
    return { agrees: agrees(a, b), isWhole };
  }
  // The newest version of a period may be that of a correction of somebody else's line.
  const own = method === 'market_settlement' ? { lines: known.lines } : known;
  return { agrees: agrees(told, own), isWhole: true };
}
