// Says whose clock is wrong when a node's newest block is too old or lies in the future. Asking
// also gives the node this home's time, which may confirm its date (consensus 5.4a).
import { uptime } from 'node:os';
import { CLOCK_BEHIND_MS } from '../../../core/src/limits.js';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import { timeText } from '../../../client/src/events.js';
import type { Link } from '../../../client/src/nodes.js';

/** Returns a node's clock in chain ms, or NaN if it does not tell it. */
export async function readNodeClock(link: Link, clock: ChainClock): Promise<number> {
  const time = `${Math.max(0, Math.floor(clock.now()))}`;
  const own = { time, uptimeMs: `${Math.round(uptime() * 1000)}` };
  return Number((await link.call('node_compareClock', own).catch(() => null))?.time);
}

/** `ifAgreed`: what is wrong if both clocks show the same time. */
export async function explainClocks(
  link: Link,
  clock: ChainClock,
  ifAgreed: string,
): Promise<string> {
  const own = clock.wallAt(Math.max(0, Math.floor(clock.now())));
  const other = clock.wallAt(await readNodeClock(link, clock));
  if (Number.isNaN(new Date(other).getTime()))
    return `check the clock of this computer, which shows ${timeText(own)}`;
  if (Math.abs(own - other) <= CLOCK_BEHIND_MS)
    return `its clock agrees with this computer's, so ${ifAgreed}: tell your operator`;
  return (
    `its clock shows ${timeText(other)}, and this computer's ${timeText(own)}. If this ` +
    "computer is right, tell your operator; otherwise correct this computer's clock"
  );
}
