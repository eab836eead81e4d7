// Asks on every view whether periods are parked. The notice and its translations are loaded only
// when one is.
import { useTold } from '../source/live.js';
import { defer } from './deferred.js';

const ParkedNotice = defer(async () => (await import('./parkedNotice.js')).ParkedNotice);

const POLL_MS = 10_000;

/** The page's frame reports a node that does not respond, or is outdated. */
export function Parked() {
  const parked = useTold('market_parked', {}, POLL_MS).value?.value;
  return <div role="status">{parked?.periods[0] && <ParkedNotice of={parked} />}</div>;
}
