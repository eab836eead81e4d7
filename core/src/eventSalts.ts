// Salts of events (light-clients 4.2a). Without them, whoever holds a proof or a header could test
// guesses about a neighbour's event against its hashes. All salts of a block come from one secret.
import { HASH_BYTES, type Hash, sha256Pairs } from './hash.js';

export const EVENT_SALT_BYTES = 16;
const INPUT_BYTES = 2 * HASH_BYTES;

type Items = readonly Uint8Array[];

/** A receipt without events gets one salt, which hides its id and code. */
const NO_EVENTS: Items = [new Uint8Array(0)];

/** The position of an event in its block. */
interface Position {
  readonly receiptIndex: number;
  readonly lineIndex: number;
}

/** One hash for each event, computed in one call. A salt is the beginning of its hash. */
function deriveSalts(lists: readonly Items[], secret: Hash, first: Position): Uint8Array {
  const inputs = new Uint8Array(lists.reduce((sum, { length }) => sum + length, 0) * INPUT_BYTES);
  const view = new DataView(inputs.buffer);
  inputs.set(secret);
  for (let filled = INPUT_BYTES; filled < inputs.length; filled *= 2)
    inputs.copyWithin(filled, 0, filled);
  let at = HASH_BYTES;
  lists.forEach(({ length }, receipt) => {
    for (let line = 0; line < length; line++, at += INPUT_BYTES) {
      view.setUint32(at, first.receiptIndex + receipt);
      view.setUint32(at + 4, first.lineIndex + line);
    }
  });
  return sha256Pairs(inputs);
}

/**
 * The items under each receipt's `linesRoot`: its events, each after its salt if there is a secret.
 * `events` are those of all receipts of a block, or one list that begins at `first`.
 */
export function saltEvents(
  events: readonly Items[],
  secret: Hash | undefined,
  first: Position = { receiptIndex: 0, lineIndex: 0 },
): readonly Items[] {
  if (secret === undefined) return events;
  const lists = events.map((lines) => (lines.length === 0 ? NO_EVENTS : lines));
  const salts = deriveSalts(lists, secret, first);
  let size = 0;
  for (const lines of lists) for (const line of lines) size += EVENT_SALT_BYTES + line.length;
  const memory = new ArrayBuffer(size);
  let [at, saltAt] = [0, 0];
  const addSalt = (line: Uint8Array): Uint8Array => {
    const item = new Uint8Array(memory, at, EVENT_SALT_BYTES + line.length);
    for (let i = 0; i < EVENT_SALT_BYTES; i++) item[i] = salts[saltAt + i] as number;
    item.set(line, EVENT_SALT_BYTES);
    at += item.length;
    saltAt += HASH_BYTES;
    return item;
  };
  return lists.map((lines) => lines.map(addSalt));
}
