// `busbar reinstate`: a centre that was shown to have signed twice gets its office back, once the
// validators approve (consensus 6.2b).
import type { Command } from 'commander';
import { printAccount } from '../../../core/src/ids.js';
import { openNode, propose } from '../governance/proposal.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { resolveAccount } from '../accounts/resolve.js';

export function register(program: Command): void {
  withSubmit(program.command('reinstate'))
    .argument('<account>', 'name or account id (bb1...) of the centre, or its key file')
    .addHelpText('after', HELP)
    .action(reinstate);
}

const HELP = `
A trading centre is removed from office if its key signs two conflicting blocks; "busbar why" names
it. First stop the second process that uses its key. The removed centre, another centre or a
validator can then make the proposal.

Example:
  $ busbar reinstate bb1... --config /etc/busbar/node.toml`;

async function reinstate(text: string, options: SubmitOptions): Promise<void> {
  const actor = await openNode(options);
  const centre = await resolveAccount(text, options, 'machine');
  const about = { account: printAccount(centre) };
  await propose(actor, { kind: 'reinstate', body: { market: '', centre }, about }, options);
}
