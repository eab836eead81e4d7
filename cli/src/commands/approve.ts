// `busbar approve`: the vote of a validator on a change of the chain (consensus 8.5). It shows the
// change before it signs.
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { createVote } from '../../../community/src/console/votes.js';
import { confirmed } from '../../../platform/src/askLine.js';
import { openNode } from '../governance/proposal.js';
import { checkRunning, type SwapOptions } from '../neighbours/replace.js';
import { withSubmit } from '../options/signing.js';
import { printChange } from '../printing/proposal.js';
import { submitAndPrint } from '../printing/submit.js';

interface ApproveOptions extends SwapOptions {
  readonly against?: boolean;
}

const HELP = `
The vote is signed with the validator's key, which --config or --dir finds on the node's machine.
The proposal is carried out as soon as it has enough approvals. Until then you can change your vote.

Examples:
  $ busbar changes --config node.toml
  $ busbar approve 3f2a9c01 --config node.toml
  $ busbar approve 3f2a9c01 --against --yes --config node.toml`;

export function register(program: Command): void {
  withSubmit(program.command('approve'))
    .argument('<id>', 'id of the proposal; its first digits are enough')
    .option('--against', 'vote against the proposal')
    .option('--yes', 'do not ask for confirmation')
    .option('--unchecked', 'do not check that a second or third validator is running')
    .addHelpText('after', HELP)
    .action(approve);
}

async function approve(id: string, options: ApproveOptions): Promise<void> {
  const actor = await openNode(options);
  const isFor = options.against !== true;
  const { change, tx } = await createVote(actor, id, isFor);
  // With fewer than three others, no block is final without the new validator.
  const isNeeded = change.kind === 'join' && change.votes.length + change.silent.length < 3;
  if (isFor && isNeeded && options.unchecked !== true)
    await checkRunning(actor, { account: change.proposer.account, name: 'the applicant' });
  if (options.yes !== true) {
    printChange(change);
    const word = isFor ? 'approve this proposal' : 'vote against this proposal';
    if ((await confirmed(`Type yes to ${word}: `)) !== true)
      throw new ProtocolError('USAGE', 'no vote was sent: type yes to confirm, or use --yes');
  }
  await submitAndPrint(actor, tx, options);
}
