// What `why` says about validators that cannot vote: the reason, and what brings each one back.
import type { WhyView } from '../../../rpc/src/methods/view.js';
import type { Absentee } from './standing.js';

const REMEDIES: Readonly<Record<string, string>> = {
  offline: 'not connected. Start the node there, and check its network',
  silent: 'connected, but not voting. Run busbar why there',
  starting: 'starting, and waiting to hear from the other validators',
  behind: 'catching up, and voting again automatically afterwards',
  SIGN_STATE: 'not voting after the loss of the sign-state; voting resumes within a few blocks',
  CLOCK_OFF: 'the clock is wrong. Correct it there',
  UNKNOWN_VERSION: "unable to follow the chain's new rules. Run busbar why there",
};

/** Without blocks, a validator never reaches the height at which it would vote again. */
const STUCK =
  'not voting after the loss of the sign-state. Start any validator that is off; otherwise run ' +
  'busbar why there, which gives the busbar keys assert-unused command';

const nameWithTime = ({ name, sinceMs }: Absentee): string =>
  sinceMs === undefined
    ? name
    : `${name} (since ${new Date(Number(sinceMs)).toISOString().slice(0, 19)}Z)`;

/** This node's own reason has a cause of its own, except while it is starting. */
export function explainAbsentees(
  absent: readonly Absentee[],
  isQuorumGone: boolean,
): WhyView['causes'] {
  const shown = absent.filter(({ isOwn, reason }) => !isOwn || reason === 'starting');
  return [...new Set(shown.map(({ reason }) => reason))].map((reason) => {
    const names = shown
      .filter((one) => one.reason === reason)
      .map(nameWithTime)
      .join(', ');
    const known = Object.hasOwn(REMEDIES, reason) ? REMEDIES[reason] : undefined;
    const remedy = reason === 'SIGN_STATE' && isQuorumGone ? STUCK : known;
    const detail = `${names}: ${remedy ?? `not voting (${reason}). Run busbar why there`}`;
    return { code: 'validator', detail };
  });
}
