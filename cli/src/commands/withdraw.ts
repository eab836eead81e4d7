// `busbar withdraw`: the proposer takes back a governance proposal that is still open
// (consensus 8.5h).
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { idOf } from '../../../operator/src/arguments.js';
import { changesOf, changeThatIs } from '../../../operator/src/governance/changeList.js';
import { openNode } from '../governance/proposal.js';
import { needKind } from '../../../operator/src/connection/rulesOfChain.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { submitAndPrint } from '../printing/submit.js';

const HELP = `
Sign with the key that made the proposal; on the node's machine, --config or --dir finds it. The
votes cast so far are discarded. A proposal that has already been approved cannot be withdrawn.

Examples:
  $ busbar changes --config node.toml
  $ busbar withdraw 3f2a9c01 --config node.toml`;

export function register(program: Command): void {
  withSubmit(program.command('withdraw'))
    .argument('<id>', 'id of the proposal; its first digits are enough')
    .addHelpText('after', HELP)
    .action(withdraw);
}

async function withdraw(id: string, options: SubmitOptions): Promise<void> {
  if (/^(\d{1,3}|\d+[.,]\d+)$/.test(id))
    throw new ProtocolError(
      'USAGE',
      `expected the id of a proposal. To have money paid out, run: busbar home payout ${id}`,
    );
  const actor = await openNode(options);
  needKind(actor, 'withdrawProposal');
  const proposal = changeThatIs(await changesOf(actor.client, { open: true }), id);
  const { account, name } = proposal.proposer;
  if (account !== printAccount(actor.account))
    throw new ProtocolError(
      'NOT_ALLOWED',
      `only its proposer, ${name ?? account}, can withdraw this proposal; a validator can vote ` +
        `against it: busbar approve ${id} --against`,
    );
  const body = { market: '', change: idOf(proposal.id) };
  const about = { change: proposal.id, about: proposal.about };
  await submitAndPrint(actor, { kind: 'withdrawProposal', body, about }, options);
}
