// Proposals that exclude each other: the first to be approved calls off the others. Of two for the
// terms of one market (consensus 8.5g), the second would take back what the first has changed. A
// second one for the layout could never be approved (8.5l), nor a second handover (8.5o).
import { equalBytes } from '../../../core/src/bytes.js';
import { decode } from '../../../core/src/codec/codec.js';
import type { Hash } from '../../../core/src/hash.js';
import { MAX_TX_BYTES } from '../../../core/src/limits.js';
import { BODIES } from '../../../core/src/tx.js';
import type { World } from '../world.js';
import { heightIn } from './height.js';
import { type Change, type ChangeKey, CHANGES } from './tables.js';

type Kept = { readonly key: ChangeKey; readonly value: Change };

/** A market, by its id, the chain's layout, or the centre's role. */
type Subject = string | typeof LAYOUT_SUBJECT | typeof CENTRE_SUBJECT;
export const CENTRE_SUBJECT: unique symbol = Symbol('centre');
export const LAYOUT_SUBJECT: unique symbol = Symbol('layout');

/** undefined: a proposal of this kind has no rivals. */
function findSubject({ kind, body }: Pick<Change, 'kind' | 'body'>): Subject | undefined {
  if (kind === 'layout') return LAYOUT_SUBJECT;
  if (kind === 'handOver') return CENTRE_SUBJECT;
  if (kind !== 'terms' && kind !== 'closeMarket' && kind !== 'withdrawTerms') return undefined;
  return decode(BODIES[kind], body, { maxBytes: MAX_TX_BYTES }).market;
}

const listOpen = (world: Pick<World, 'entries'>, subject: Subject): readonly Kept[] =>
  world
    .entries(CHANGES)
    .filter(({ value }) => value.status === 'open' && value.kind !== 'closeMarket')
    .filter(({ value }) => findSubject(value) === subject);

/** What it calls off once it is approved. */
export function rivalsOf(world: Pick<World, 'entries'>, { key, value }: Kept): readonly Hash[] {
  const subject = findSubject(value);
  if (subject === undefined || value.status !== 'open') return [];
  return listOpen(world, subject)
    .map((one) => one.key.id)
    .filter((id) => !equalBytes(id, key.id));
}

/** Call it when a proposal about the subject is carried out. */
export function callOff(world: World, subject: Subject): void {
  const height = heightIn(world);
  for (const { key, value } of listOpen(world, subject))
    world.set(CHANGES, key, { ...value, status: 'called off', height });
}
