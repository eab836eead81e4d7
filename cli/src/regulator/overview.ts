// `busbar regulator`: prints the regulator's overview (settlement 11).
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { OVERVIEW_PERIODS } from '../../../core/src/limits.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { countIn } from '../../../operator/src/arguments.js';
import {
  ENERGY_DECIMALS,
  moneyOf,
  type NodeOptions,
  openClient,
  type Scale,
  scaleOf,
} from '../../../operator/src/connection/client.js';
import {
  type JsonOption,
  printFound,
  printJson,
  printLine,
  printTable,
} from '../../../platform/src/print.js';
import { addGivenName } from '../../../operator/src/givenNames.js';

type Overview = ResultOf<'regulator_overview'>;
type Market = Overview['markets'][number];
type Dispute = Overview['disputes'][number];

export interface OverviewOptions extends NodeOptions, JsonOption {
  readonly market?: string;
  readonly periods: string;
}

/** Rows of the price table; `--json` has every period. */
const PRINTED_PERIODS = 12;
const PPM_DECIMALS_OF_PERCENT = 4;

const formatKwh = (wh: string): string => printMinimal(BigInt(wh), ENERGY_DECIMALS);
const formatPercent = (ppm: string): string =>
  `${Number(printFixed(BigInt(ppm), PPM_DECIMALS_OF_PERCENT)).toFixed(1)} %`;
const formatTime = (ms: bigint | string): string =>
  new Date(Number(ms)).toISOString().slice(0, 16).replace('T', ' ');

function printShares(title: string, { accounts, hhi, largest }: Market['sellers']): void {
  printTable(`${title}: ${accounts} in all, concentration (HHI) ${hhi} of 10000`, largest, [
    { title: 'account', of: ({ account }) => addGivenName(account) },
    { title: 'kWh', of: ({ energyWh }) => formatKwh(energyWh), right: true },
    { title: 'share', of: ({ sharePpm }) => formatPercent(sharePpm), right: true },
  ]);
}

function printMarket(market: Market, scale: Scale): void {
  const formatPrice = (price: string | null): string =>
    price === null ? '-' : printMinimal(BigInt(price), scale.price);
  const start = {
    title: 'start (UTC)',
    of: ({ period }: { readonly period: string }) =>
      formatTime(BigInt(period) * BigInt(market.periodMs)),
  };
  const traded = market.periods.filter(({ price }) => price !== null);
  printLine(
    `Market ${market.market} (${market.mechanism}): trades in ${traded.length} of ` +
      `${market.periods.length} settled periods`,
  );
  printLine();
  printTable('Newest prices per kWh', traded.slice(-PRINTED_PERIODS), [
    start,
    { title: 'kWh', of: ({ energyWh }) => formatKwh(energyWh), right: true },
    { title: 'price', of: ({ price }) => formatPrice(price), right: true },
    { title: 'CEP', of: ({ cep }) => formatPrice(cep), right: true },
  ]);
  printFound(`Alarms (CEP moved by over ${formatPercent(market.alarmPpm)})`, market.alarms, [
    start,
    { title: 'before', of: ({ before }) => formatPrice(before), right: true },
    { title: 'after', of: ({ cep }) => formatPrice(cep), right: true },
  ]);
  if (market.alarms.length === 0) printLine();
  printShares('Sellers', market.sellers);
  printShares('Buyers', market.buyers);
}

function printDispute(dispute: Dispute): void {
  const { id, market, period, end, by, seller, buyer, deliveredWh, verifiers } = dispute;
  const printParty = (side: string, party: Dispute['seller']): void => {
    const { account, meter, meteredWh, isSubstitute } = party;
    const counted = `${formatKwh(meteredWh)} kWh${isSubstitute ? ' (substitute value)' : ''}`;
    const name = `${addGivenName(account)}${account === by ? ' (disputes)' : ''}`;
    const text = party.isPool ? 'the pool' : `${name}: ${counted} on meter ${meter ?? '-'}`;
    printLine(`  ${side} ${text}`);
  };
  const delivered = deliveredWh === null ? '' : `, ${formatKwh(deliveredWh)} kWh delivered`;
  printLine();
  printLine(id);
  printLine(`  market ${market}, period ${period}, which ends at ${end} ms`);
  printLine(`  ${formatKwh(dispute.energyWh)} kWh traded${delivered}`);
  if (verifiers !== null)
    printLine(`  its verifiers voted: ${verifiers.fulfilled} fulfilled, ${verifiers.short} short`);
  printParty('seller', seller);
  printParty('buyer ', buyer);
  const remedy = dispute.holdsPayment ? 'add --refund' : 'run busbar correct';
  printLine(`  to uphold it, run busbar contract resolve with this id; otherwise ${remedy}`);
  printLine(`  without a decision it stands from ${formatTime(dispute.deadline)} UTC`);
}

export async function printOverview(options: OverviewOptions): Promise<void> {
  const periods = countIn(options.periods, 'periods');
  if (periods < 1 || periods > OVERVIEW_PERIODS)
    throw new ProtocolError('USAGE', `--periods: expected 1 to ${OVERVIEW_PERIODS}`);
  const client = openClient(options);
  const { market } = options;
  const [overview, parameters] = await Promise.all([
    client.call('regulator_overview', {
      periods: String(periods),
      ...(market !== undefined && { market }),
    }),
    client.call('chain_parameters', {}),
  ]);
  const scale = scaleOf(parameters);
  if (options.json === true)
    return printJson({ ...moneyOf(parameters), priceDecimals: String(scale.price), ...overview });
  printLine(`Regulator: ${overview.regulator ?? 'none; a trading centre decides disputes'}`);
  printLine();
  for (const one of overview.markets) printMarket(one, scale);
  printLine(`Open disputes: ${overview.openDisputes}`);
  overview.disputes.forEach(printDispute);
}
