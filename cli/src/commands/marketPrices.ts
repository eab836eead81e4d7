// `busbar market prices`: what energy costs in each market of a chain.
import type { Command } from 'commander';
import type { MarketView } from '../../../client/src/marketConfig.js';
import { printMinimal } from '../../../core/src/decimal.js';
import {
  holdsAlways,
  type PriceBand,
  SHARING_PRICE_DECIMALS,
  type SharingTariff,
} from '../../../core/src/sharingTariff.js';
import { isInvoiced } from '../../../home/src/money/invoiced.js';
import { wholeOption } from '../../../operator/src/arguments.js';
import { timeOf } from '../../../operator/src/chainTime.js';
import {
  ENERGY_DECIMALS,
  type NodeOptions,
  openClient,
  type Parameters,
  scaleOf,
} from '../../../operator/src/connection/client.js';
import { marketOf } from '../../../operator/src/participant/marketNow.js';
import {
  type JsonOption,
  printFound,
  printJson,
  printDiagnostic,
} from '../../../platform/src/print.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import { withNode } from '../options/node.js';
import { formatDay } from '../../../market/src/sharing/dates.js';

interface Options extends NodeOptions, JsonOption {
  readonly market?: string;
  readonly periods: number;
}

const PERIODS = { min: 1, max: 3000 };
const PPM_DECIMALS = 6;

const HELP = `
A prepaid market shows the grid's prices and the mean price of each recent period; "busbar market
propose" changes its terms. A sharing community shows its published tariffs, before VAT and fees;
"busbar sharing tariff" publishes another.

Examples:
  $ busbar market prices
  $ busbar market prices --periods 96 --json`;

export function registerPrices(market: Command): void {
  withNode(market.command('prices'))
    .description('show the prices of the grid and between neighbours')
    .option('--market <id>', 'only this market')
    .option('--periods <n>', 'number of recent periods', wholeOption('--periods', PERIODS), 8)
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(showPrices);
}

function printPeriods(
  page: ResultOf<'market_prices'>,
  market: MarketView,
  parameters: Parameters,
): void {
  const { price: decimals, currency } = scaleOf(parameters);
  const format = (price: string | null | undefined): string =>
    price ? printMinimal(BigInt(price), decimals) : '-';
  const rows = page.prices.map((traded, index) => {
    const period = BigInt(page.from) + BigInt(index);
    const holds = ({ from }: { readonly from: string }): boolean => BigInt(from) <= period;
    return {
      start: timeOf({ parameters }, period * BigInt(market.periodMs)),
      grid: page.gridPrices.findLast(holds),
      local: traded ?? page.sharingPrices.findLast(holds)?.price,
      energy: printMinimal(BigInt(page.energies[index] ?? 0), ENERGY_DECIMALS),
    };
  });
  printFound(`Prices of market ${market.id}, in ${currency} per kWh`, rows, [
    { title: 'period from', of: ({ start }) => start },
    { title: 'neighbours', of: ({ local }) => format(local), right: true },
    { title: 'grid charges', of: ({ grid }) => format(grid?.retail), right: true },
    { title: 'grid pays', of: ({ grid }) => format(grid?.feedIn), right: true },
    { title: 'kWh traded', of: ({ energy }) => energy, right: true },
  ]);
}

function describeBand(band: PriceBand): string {
  const { base, index, factorPpm, floor, cap } = band;
  const format = (price: bigint): string => printMinimal(price, SHARING_PRICE_DECIMALS);
  return [
    index === undefined ? '' : `${printMinimal(factorPpm, PPM_DECIMALS)} x ${index} + `,
    format(base),
    floor === undefined ? '' : `, at least ${format(floor)}`,
    cap === undefined ? '' : `, at most ${format(cap)}`,
    holdsAlways(band) ? '' : ' at certain times',
  ].join('');
}

function printTariffs(tariffs: readonly SharingTariff[], market: string, currency: string): void {
  // A later version replaces one with the same first day.
  const rows = [...new Map(tariffs.map(({ fromDay, groups }) => [fromDay, groups]))]
    .sort(([a], [b]) => a - b)
    .flatMap(([day, groups]) => groups.map((group) => ({ ...group, day })));
  printFound(`Tariffs of market ${market}, in ${currency} per shared kWh before VAT`, rows, [
    { title: 'from', of: ({ day }) => formatDay(day) },
    { title: 'group', of: ({ name }) => name },
    { title: 'members pay', of: ({ buy }) => buy.map(describeBand).join('; else ') },
    { title: 'members get', of: ({ sell }) => sell.map(describeBand).join('; else ') },
  ]);
}

async function showPrices(options: Options): Promise<void> {
  const client = openClient(options);
  const parameters = await client.call('chain_parameters', {});
  const { currency, priceDecimals } = parameters.money;
  const chosen =
    options.market === undefined ? parameters.markets : [marketOf({ parameters }, options.market)];
  const markets: object[] = [];
  for (const one of chosen) {
    const market = one.id;
    if (isInvoiced(one)) {
      const { fetchTariffs } = await import('../../../community/src/sharing/books.js');
      const tariffs = await fetchTariffs({ client, market });
      markets.push({ market, tariffs, priceDecimals: SHARING_PRICE_DECIMALS });
      if (options.json !== true) printTariffs(tariffs, market, currency);
    } else {
      const page = await client.call('market_prices', { market, periods: String(options.periods) });
      if (page.cursor !== undefined && page.prices.length < options.periods)
        printDiagnostic('The node read only the newest periods; repeat the command to get more.');
      markets.push({ ...page, periodMs: one.periodMs, priceDecimals });
      if (options.json !== true) printPeriods(page, one, parameters);
    }
  }
  if (options.json === true) printJson(toJson({ currency, markets }));
}
