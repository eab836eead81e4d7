// `busbar correct`: the centre replaces the registers of a meter at the end of a period; the chain
// settles the periods on both sides again (settlement 3.5).
import type { Command } from 'commander';
import { sends } from '../sends.js';
import { openCentre } from '../../../operator/src/signing/submit.js';
import { withSubmit } from '../options/signing.js';
import { printAccount } from '../../../core/src/ids.js';

const HELP = `
Give register values as "busbar meter show" lists them: they keep counting across rollovers and
meter replacements. The earlier settlement remains available from "busbar rpc market_settlement"
with the parameter "version".

Example:
  $ busbar correct bb1... --market spot --end 1782021600000 --import 12.3 --export 0.4 \\
      --reason "misread" --key centre.json --dir ./net`;

export function register(program: Command): void {
  withSubmit(program.command('correct'))
    .argument('<meter>', "account of the meter (bb1...), or its member's name or number")
    .requiredOption('--market <id>', 'market that settled the period')
    .requiredOption('--end <ms>', 'end of the period, in ms of chain time')
    .requiredOption('--import <kWh>', 'import register at that time')
    .requiredOption('--export <kWh>', 'export register at that time')
    .requiredOption('--reason <text>', 'public reason, at most 64 characters')
    .addHelpText('after', HELP)
    .action(
      sends('correct', {
        open: openCentre,
        about: (_, { meter }) => ({ meter: printAccount(meter) }),
      }),
    );
}
