// Which version of the rules a chain may move to, and by which way: from version 5 on validators
// vote by transactions (consensus 8.5), before that they sign files (8.6a).
import { ProtocolError } from '../../../core/src/errors.js';
import { NEWEST_VERSION, supports } from '../../../core/src/rules.js';
import { wholeNumber } from '../../../operator/src/arguments.js';

const WAYS = { files: 'busbar upgrade prepare', votes: 'busbar upgrade propose' } as const;
export type Way = keyof typeof WAYS;

const wayOf = (version: number): Way => (!supports(version, 'upgrade') ? 'files' : 'votes');

/** Throws USAGE for a way that the chain does not take, or a version that it cannot move to. */
export function targetOf(from: number, way: Way, to: string | undefined): number {
  const own = wayOf(from);
  const now = `this chain follows rules version ${from}`;
  // What is planned is called off by the version that holds.
  if (way === 'votes' && own === way && to === String(from)) return from;
  if (from >= NEWEST_VERSION)
    throw new ProtocolError('USAGE', `${now}, the newest that this program supports`);
  if (own !== way) throw new ProtocolError('USAGE', `${now}: use ${WAYS[own]}`);
  const version = to === undefined ? NEWEST_VERSION : Number(wholeNumber('--to', to));
  if (version > from && version <= NEWEST_VERSION) return version;
  const known = `--to: expected a version from ${from + 1} to ${NEWEST_VERSION}`;
  throw new ProtocolError('USAGE', known);
}
