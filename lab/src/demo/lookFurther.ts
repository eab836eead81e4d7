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

type Linked = Pick<Summary, 'homes' | 'feeder' | 'paper'>;

/** A paper's story names its trade. Otherwise it is the largest of the home whose page opens. */
function findTrade({ homes, paper }: Linked, shown: string): string | undefined {
  const traders = homes.filter(({ bestPeriod }) => bestPeriod !== undefined);
  const { home = shown, period } = paper?.followed ?? {};
  const trader = traders.find(({ name }) => name === home) ?? traders[0];
  return trader && `explorer/trade/${MARKET_ID}/${period ?? trader.bestPeriod}/${trader.account}`;
}

export function printLinks(summary: Linked, { home, linkTo }: Desk): void {
  const { feeder, paper } = summary;
  const trade = findTrade(summary, home);
  if (trade !== undefined) printNamed('A trade', linkTo(trade));
  if (paper !== undefined)
    return printLine('The chain now stands still, and its pages stay open until you press Ctrl-C.');
  printNamed('Explorer', linkTo('explorer'));
  printNamed('Bill', linkTo('bill'));
  printNamed('All homes', linkTo('community'));
  if (feeder !== undefined) printNamed('Feeder', linkTo(mapOf(feeder)));
  printLine('The homes keep trading and the web UI stays available until you press Ctrl-C.');
}
