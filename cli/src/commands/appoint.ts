// `busbar appoint` (consensus 8.5j).
import type { Command } from 'commander';
import { proposeAppointment } from '../governance/appoint.js';
import { withSubmit } from '../options/signing.js';

const HELP = `
Once the validators approve, the new key signs for the role's account and the old key for none.

Example:
  $ busbar appoint regulator --key-of regulator.json --config node.toml`;

export function register(program: Command): void {
  withSubmit(program.command('appoint'))
    .argument('<role>', 'regulator or grid')
    .option('--public-key <hex>', 'the new public key, which no account has used')
    .option('--key-of <file>', 'key file to read the public key from, instead of --public-key')
    .addHelpText('after', HELP)
    .action(proposeAppointment);
}
