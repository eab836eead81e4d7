// Salts of events (light-clients 4.2a). Without them, whoever holds a proof or a header could test
// guesses about a neighbour's event against its hashes. All salts of a block come from one secret.
import { HASH_BYTES, type Hash, type Prefixes, sha256Pairs } from './hash.js';
import { addPrefixes, computeListRoots } from './merkle.js';

export const EVENT_SALT_BYTES = 16;
const INPUT_BYTES = 2 * HASH_BYTES;

type Items = readonly Uint8Array[];

/** A receipt without events gets one salt, which hides its id and code. */
const NO_EVENTS: Items = [new Uint8Array(0)];
const fillEmpty = (lines: Items): Items => (lines.length === 0 ? NO_EVENTS : lines);

/** The position of an event in its block. */
interface Position {
  readonly receiptIndex: number;
  readonly lineIndex: number;
}

const BLOCK_START: Position = { receiptIndex: 0, lineIndex: 0 };

/** One hash for each event, computed in one call. A salt is the beginning of its hash. */
function deriveSalts(lists: readonly Items[], secret: Hash, first: Position): Prefixes {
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
  return { hashes: sha256Pairs(inputs), length: EVENT_SALT_BYTES };
}

/**
 * The items under each receipt's `linesRoot`: its events, each after its salt if there is a secret.
 * `events` are those of all receipts of a block, or one list that begins at `first`.
 */
export function saltEvents(
  events: readonly Items[],
  secret: Hash | undefined,
  first: Position = BLOCK_START,
): readonly Items[] {
  if (secret === undefined) return events;
  const lists = events.map(fillEmpty);
  return addPrefixes(lists, deriveSalts(lists, secret, first));
}

/** The roots of the lists that `saltEvents` gives for a block, without creating their items. */
export function computeEventRoots(events: readonly Items[], secret: Hash | undefined): Uint8Array {
  if (secret === undefined) return computeListRoots(events);
  const lists = events.map(fillEmpty);
  return computeListRoots(lists, deriveSalts(lists, secret, BLOCK_START));
}
