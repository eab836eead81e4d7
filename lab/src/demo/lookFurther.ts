// Where the page of the demo tells more of what the summary sums up.
import { MARKET_ID } from '../network/genesis.js';
import { printLine, printTable } from '../../../operator/src/print.js';
import type { Desk } from './desk.js';
import type { Summary } from './summary.js';

/** The day goes on, and soon no line is full any more: the link shows where most was lost. */
function mapOf({ periods }: NonNullable<Summary['feeder']>): string {
  const lostWh = ({ rounds, cuts }: (typeof periods)[number]): number =>
    rounds.reduce((sum, { limitedWh }) => sum + Number(limitedWh), Number(cuts.curtailedWh));
  const [worst] = periods.filter((one) => lostWh(one) > 0).sort((a, b) => lostWh(b) - lostWh(a));
  return worst === undefined ? 'map' : `map?period=${worst.period}`;
}

export function printLinks(
  { homes, feeder }: Pick<Summary, 'homes' | 'feeder'>,
  { home, linkTo }: Desk,
): void {
  const period = homes.find(({ name }) => name === home)?.bestPeriod;
  const trade = { what: 'a trade, step by step', view: `trade/${MARKET_ID}/${period}` };
  const links = [
    { what: `bill of ${home}`, view: 'bill' },
    ...(period === undefined ? [] : [trade]),
    { what: 'all homes together', view: 'community' },
    ...(feeder === undefined ? [] : [{ what: 'the map of the feeder', view: mapOf(feeder) }]),
  ];
  printTable('More in your browser', links, [
    { title: 'what', of: ({ what }) => what },
    { title: 'address', of: ({ view }) => linkTo(view) },
  ]);
  printLine('The homes keep trading and the web UI stays available until you press Ctrl-C.');
}
