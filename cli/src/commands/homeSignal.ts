// `busbar home signal`: serves the community's prices to evcc, and prints how to enter them there.
import type { Command } from 'commander';
import type { SignalSetup } from '../../../home/src/run/signal.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { answerOf, type HomeOptions } from './homeRun.js';

const formatAdvice = ({ grid, feedin }: SignalSetup['evccForms']): string => `\
In evcc, open Configuration, Tariffs & Forecasts, Add tariff. For each of the two tariffs, choose
the provider "User defined tariff", and replace all of its text with one line.

Grid import tariff:
${grid}

Grid export tariff:
${feedin}

Use the following lines instead only if evcc.yaml already has "tariffs:", and replace its grid and
feedin. If any tariff or forecast was added in evcc's UI, these lines stop evcc from charging.
`;

export function registerSignal(home: Command, withHome: (command: Command) => Command): void {
  withHome(home.command('signal'))
    .description('serve the expected prices of the next 48 hours, and print the tariffs for evcc')
    .option('--network', 'also serve other computers and containers in your home network')
    .option('--no-network', 'serve only this computer, as at first')
    .option('--new-token', 'replace the token, so that earlier tariffs stop working')
    .addHelpText('after', '\nExample:\n  $ busbar home signal --network')
    .action(async ({ dir, json, ...change }: HomeOptions) => {
      const setup = await answerOf<SignalSetup>(dir, `/signal?${new URLSearchParams(change)}`);
      if (json === true) return printJson(setup);
      // Scripts read only the lines from stdout.
      for (const line of formatAdvice(setup.evccForms).split('\n')) printDiagnostic(line);
      for (const line of setup.evcc) printLine(line);
      for (const note of setup.notes) printDiagnostic(note);
    });
}
