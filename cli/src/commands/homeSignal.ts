// `busbar home signal`: serves the community's prices to evcc, and prints the lines for evcc.yaml.
import type { Command } from 'commander';
import type { SignalSetup } from '../../../home/src/run/signal.js';
import { printDiagnostic, printJson, printLine } from '../../../operator/src/print.js';
import { answerOf, type HomeOptions } from './homeRun.js';

export function registerSignal(home: Command, withHome: (command: Command) => Command): void {
  withHome(home.command('signal'))
    .description('serve the expected prices of the next 48 hours, and print the lines for evcc')
    .option('--network', 'also serve other computers and containers in your home network')
    .option('--no-network', 'serve only this computer, as at first')
    .option('--new-token', 'replace the token, so that earlier lines stop working')
    .addHelpText('after', '\nExample:\n  $ busbar home signal --network')
    .action(async ({ dir, json, ...change }: HomeOptions) => {
      const setup = await answerOf<SignalSetup>(dir, `/signal?${new URLSearchParams(change)}`);
      if (json === true) return printJson(setup);
      for (const line of setup.evcc) printLine(line);
      for (const note of setup.notes) printDiagnostic(note);
    });
}
