// `busbar audit`: checks a community's books against its register, and signs the result.
import type { Command } from 'commander';
import { runAudit } from '../sharing/commands.js';
import { withNode } from '../options/node.js';
import { withKey } from '../options/signing.js';

const HELP = `
It recomputes the runs of energy sharing from the imported files, compares each
document with its bill or statement and with its seal, and checks the ledger.

It needs the register (DIR/register) and trusts the node that it asks, so an
auditor names a node of their own. With --sign, a second person records the
result on the chain, where "busbar verify" shows it to members. The centre's key
is refused.

Examples:
  $ busbar audit --dir ./net
  $ busbar audit --dir ./copy --config my-node/node.toml --sign`;

export function register(program: Command): void {
  withKey(withNode(program.command('audit')))
    .option('--sign', "sign the result on the chain, with --key or with the named node's key")
    .option('--copy <dir>', "only write the auditor's copy of the register, without passwords")
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(runAudit);
}
