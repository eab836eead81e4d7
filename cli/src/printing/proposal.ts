// Prints a governance proposal with its votes.
import {
  type ChangeView,
  SHOWN_DIGITS,
  timeText,
} from '../../../operator/src/governance/changeList.js';
import { printLine } from '../../../platform/src/print.js';

const nameOf = ({ name, account }: ChangeView['proposer']): string => name ?? account;
const namesOf = (all: readonly ChangeView['proposer'][]): string => all.map(nameOf).join(', ');

/** What still has to happen, or what has. */
function stateText({ status, missing, silent, until, height }: ChangeView): string {
  if (status !== 'open') return `${status} in block ${height}`;
  const approvals = missing === '1' ? '1 more approval' : `${missing} more approvals`;
  const from = silent.length === 0 ? '' : `; not voted yet: ${namesOf(silent)}`;
  return `needs ${approvals} before ${timeText(until)}${from}`;
}

export function printChange(change: ChangeView): void {
  const { id, about, proposer, proposed, votes, rivals } = change;
  const short = (of: string): string => of.slice(0, SHOWN_DIGITS);
  printLine(`${short(id)}  ${about}`);
  printLine(`  proposed by ${nameOf(proposer)}, ${timeText(proposed)}`);
  const [yes, no] = [true, false].map((is) => votes.filter((vote) => vote.yes === is));
  if (yes && yes.length > 0) printLine(`  for: ${namesOf(yes)}`);
  if (no && no.length > 0) printLine(`  against: ${namesOf(no)}`);
  printLine(`  ${stateText(change)}`);
  if (rivals.length > 0)
    printLine(
      `  competing proposals${change.kind === 'handOver' ? '' : ' for the same market'}: ` +
        `${rivals.map(short).join(', ')}. Only the ` +
        'first to be approved takes effect',
    );
}
