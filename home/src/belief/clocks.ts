// Says whose clock is wrong when a node's newest block is too old or lies in the future. Asking
// also gives the node this home's time, which may confirm its date (consensus 5.4a).
import { uptime } from 'node:os';
import { CLOCK_BEHIND_MS } from '../../../core/src/limits.js';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import { timeText } from '../../../client/src/events.js';
import type { Link } from '../../../client/src/nodes.js';

/** `ifAgreed`: what is wrong if both clocks show the same time. */
export async function explainClocks(
  link: Link,
  clock: ChainClock,
  ifAgreed: string,
): Promise<string> {
  const ownMs = Math.max(0, Math.floor(clock.now()));
  const told = { time: `${ownMs}`, uptimeMs: `${Math.round(uptime() * 1000)}` };
  const response = await link.call('node_compareClock', told).catch(() => null);
  const [own, other] = [clock.wallAt(ownMs), clock.wallAt(Number(response?.time))];
  // A node of an earlier release does not have the method.
  if (Number.isNaN(new Date(other).getTime()))
    return `check the clock of this computer, which shows ${timeText(own)}`;
  if (Math.abs(own - other) <= CLOCK_BEHIND_MS)
    return `its clock agrees with this computer's, so ${ifAgreed}: tell your operator`;
  return (
    `its clock shows ${timeText(other)}, and this computer's ${timeText(own)}. If this ` +
    "computer is right, tell your operator; otherwise correct this computer's clock"
  );
}
