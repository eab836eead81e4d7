// Where the page of the demo tells more of what the summary sums up.
import { MARKET_ID } from '../network/genesis.js';
import { printLine } from '../../../platform/src/print.js';
import type { Desk } from './desk.js';
import { printNamed } from './printResult.js';
import type { Summary } from './summary.js';

/** The day goes on, and soon no line is full any more: the link shows where most was lost. */
function mapOf({ periods }: NonNullable<Summary['feeder']>): string {
  const lostWh = ({ rounds, cuts }: (typeof periods)[number]): number =>
    rounds.reduce((sum, { limitedWh }) => sum + Number(limitedWh), Number(cuts.curtailedWh));
  const [worst] = periods.filter((one) => lostWh(one) > 0).sort((a, b) => lostWh(b) - lostWh(a));
  return worst === undefined ? 'map' : `map?period=${worst.period}`;
}

export function printLinks(
  { homes, feeder, paper }: Pick<Summary, 'homes' | 'feeder' | 'paper'>,
  { home, linkTo }: Desk,
): void {
  const traders = homes.filter(({ bestPeriod }) => bestPeriod !== undefined);
  const trader = traders.find(({ name }) => name === home) ?? traders[0];
  if (paper === undefined) printNamed('Bill', linkTo('bill'));
  if (trader !== undefined)
    printNamed(
      'A trade',
      linkTo(`explorer/trade/${MARKET_ID}/${trader.bestPeriod}/${trader.account}`),
    );
  printNamed('Explorer', linkTo('explorer'));
  if (paper === undefined) printNamed('All homes', linkTo('community'));
  if (feeder !== undefined) printNamed('Feeder', linkTo(mapOf(feeder)));
  const going = paper === undefined ? 'The homes keep trading' : 'The chain now stands still,';
  printLine(`${going} and the web UI stays available until you press Ctrl-C.`);
}
