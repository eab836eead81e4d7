// The result of a demo in words: one sentence with one figure, and a few facts. The terminal and
// the report both open with them.
import { dirname } from 'node:path';
import { divHalfAway, largest, magnitude, sumOf } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { Writing } from '../../../client/src/agent/sentences.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';
import { type Costs, computeSaving, countWorseOff, type HomeCosts, sumCosts } from './costs.js';
import { CHANNELS } from './energySplit.js';
import { congestionOf } from './feederSummary.js';
import { describeForesight } from './foresight.js';
import { describeMeters } from './gridWords.js';
import { createMoneyFormat, formatEnergy, moneyWords } from './show.js';
import { areBillsKnown, type Check, type Summary } from './summary.js';
import { totalsOf } from './summaryDocument.js';
import { formatCount } from '../../../core/src/plural.js';

export type Fact = readonly [name: string, text: string];

/** `figure` and `text` together are one sentence. */
export interface Lead {
  readonly figure: string;
  readonly text: string;
  readonly isLoss: boolean;
}

export const UNKNOWN_SAVING: Lead = {
  figure: 'The saving',
  text: 'is not known: a check failed, so the bills are incomplete',
  isLoss: false,
};

/** Words a loss as one, without a minus sign. `than` follows "better off". */
export function describeSaving(saved: bigint, writing: Writing, than: string): Lead {
  const isLoss = saved < 0n && Number(moneyWords(writing.priceDecimals).currency(-saved)) > 0;
  return {
    figure: createMoneyFormat(writing).amount(magnitude(saved)),
    text: `${isLoss ? 'worse' : 'better'} off ${than}`,
    isLoss,
  };
}

export function describeLead(summary: Summary): Lead {
  const alarms = summary.confirmation?.alarms.length ?? 0;
  if (!areBillsKnown(summary)) return UNKNOWN_SAVING;
  if (alarms > 0)
    return {
      figure: formatCount(alarms, 'home'),
      text: 'caught the centre cheating',
      isLoss: true,
    };
  const homeCount = formatCount(summary.homes.length, 'home');
  const than = `than with the grid alone, for ${homeCount} together`;
  const saved = computeSaving(sumPrintedCosts(summary));
  return describeSaving(
    saved,
    summary,
    `${than}, after ${summary.devices.length > 0 ? 'fuel, wear and ' : ''}fees`,
  );
}

/** In whole cents, so that the printed costs add up to the printed saving. */
export function sumPrintedCosts({ costs, priceDecimals }: Summary): HomeCosts {
  const cent = 10n ** BigInt(priceDecimals + 1);
  return sumCosts(costs, (sum) => cent * divHalfAway(sum, cent));
}

export const hasAlarms = ({ confirmation }: Summary): boolean =>
  confirmation?.alarms[0] !== undefined;

export const ALARMS_FOUND =
  "the homes' checks FAILED, so do not rely on these bills, although the centre's figures add up";

export const describeFailure = ({ name, detail }: Check): string =>
  `Expected: ${name}. Found: ${detail}.`;

export function describeForecast({ foresightError, historyDays }: Summary): string {
  if (foresightError !== undefined) return describeForesight(foresightError);
  const history =
    historyDays === 0
      ? 'with no earlier day to learn from; with --data, try a later --day'
      : `with ${formatCount(historyDays, 'earlier day')} to learn from`;
  return `from each home's own readings, ${history}`;
}

function listCostFacts(summary: Summary): readonly Fact[] {
  const { market, gridOnly } = sumPrintedCosts(summary);
  const { reward, forfeited } = totalsOf(summary);
  const { amount } = createMoneyFormat(summary);
  const compare = (name: keyof Costs): string =>
    `${amount(market[name])} instead of ${amount(gridOnly[name])}`;
  const bills = [
    compare('bills'),
    amount(magnitude(reward)) !== amount(0n) &&
      (reward > 0n
        ? `after ${amount(reward)} of rewards`
        : `including ${amount(-reward)} of fines`),
    forfeited !== 0n && `including ${amount(forfeited)} of forfeited bonds`,
  ];
  const sign = market.bills < 0n || gridOnly.bills < 0n ? '; below zero, the homes are paid' : '';
  const sumGiven = (device: 'generator' | 'battery'): string =>
    formatEnergy(sumOf(summary.devices.map((line) => line[device]?.givenWh ?? 0n)));
  const has = (device: 'generator' | 'battery'): boolean =>
    summary.devices.some((line) => line[device]);
  const fuel: Fact = ['Fuel', `${compare('fuel')}; generators gave ${sumGiven('generator')}`];
  const wear: Fact = ['Wear', `${compare('wear')}; batteries gave ${sumGiven('battery')}`];
  const left = `worth ${amount(-market.charge)} instead of ${amount(-gridOnly.charge)}`;
  const charge: Fact = ['Stored', `the batteries' remaining charge is ${left}`];
  return [
    ['Bills', `${bills.filter((part) => part !== false).join(', ')}${sign}`],
    ...(has('generator') ? [fuel] : []),
    ...(has('battery') ? [wear, charge] : []),
  ];
}

function describeGain({ gain: { percent } }: Summary): string {
  if (percent === undefined) return 'none was possible: no home exported while another imported';
  const share = percent > 0 ? `${percent.toFixed(1)} %` : 'none';
  return `${share} of what trading the metered energy could save`;
}

/** The parts are rounded first, so that they add up to the printed sum. */
function describeEnergy(summary: Summary): string {
  const { split } = totalsOf(summary);
  const partsWh = CHANNELS.map((channel) => split[channel].boughtWh);
  const extraWh = sumOf(partsWh) - sumOf(summary.homes.map(({ importWh }) => importWh));
  const [contract = 0n, shared = 0n, grid = 0n, unused = 0n] = [
    ...partsWh,
    largest(0n, extraWh),
  ].map((wh) => (sumOf(partsWh) < 1000n ? wh : 100n * divHalfAway(wh, 100n)));
  const format = (wh: bigint): string => `${printMinimal(wh, 3)} kWh`;
  return (
    `${format(contract + shared + grid - unused)} imported: ${format(contract)} by contract, ` +
    `${format(shared)} shared and ${format(grid)} from the grid` +
    (unused > 0n ? `, less ${format(unused)} bought but not needed` : '')
  );
}

/** The markets of the papers 000 to 004. */
const PAPER_MARKETS = ['call', 'two-round', 'reputation', 'neighbourhood', 'bilateral'];

/** A command whose homes make contracts in a market. */
export function findTradingExample(mechanism: string): string {
  const paper = PAPER_MARKETS.indexOf(mechanism);
  return paper < 0
    ? `busbar demo --market ${mechanism} --from 45 --periods 2 --forecast-error 0`
    : `busbar demo --paper 00${paper}`;
}

function listContractFacts({ mechanism, periods }: Summary): readonly Fact[] {
  if (hasTrait(mechanism, 'sharesByMeter') || periods.some(({ trades }) => trades > 0)) return [];
  return [
    [
      'Contracts',
      `none were made in these hours; to see some, run: ${findTradingExample(mechanism)}`,
    ],
  ];
}

function listFeederFacts(summary: Summary): readonly Fact[] {
  const { feeder } = summary;
  if (feeder === undefined) return [];
  const { limitedWh, curtailedWh, fees } = congestionOf(feeder.periods);
  const charged = createMoneyFormat(summary).amount(fees);
  const limited = `full lines blocked ${formatEnergy(limitedWh)}`;
  const cut = `; ${formatEnergy(curtailedWh)} curtailed; fees of ${charged}`;
  return [
    ['Feeder', `${limited}${feeder.isReputation ? cut : ''}`],
    ['Meters', describeMeters(feeder)],
  ];
}

function listAuctionFacts({ auctioneers = [] }: Summary): readonly Fact[] {
  if (auctioneers.length === 0) return [];
  const count = (field: 'agreed' | 'differed'): number =>
    auctioneers.reduce((sum, one) => sum + one[field], 0);
  const results =
    `${formatCount(count('agreed'), 'result')} agreed with the chain, ` +
    `${count('differed')} differed`;
  return [['Auctions', `${formatCount(auctioneers.length, 'auctioneer')}; ${results}`]];
}

function listDeviceFacts({ devices }: Summary): readonly Fact[] {
  const describe = (what: string, energies: readonly (bigint | undefined)[]): readonly string[] => {
    const known = energies.flatMap((wh) => wh ?? []);
    return known.length === 0 ? [] : [`${what} ${formatEnergy(sumOf(known))}`];
  };
  const parts = [
    ...describe(
      'cars took',
      devices.map(({ carWh }) => carWh),
    ),
    ...describe(
      'heat pumps took',
      devices.map(({ heatPumpWh }) => heatPumpWh),
    ),
    ...describe(
      'appliances took',
      devices.map(({ applianceWh }) => applianceWh),
    ),
  ];
  return parts.length === 0 ? [] : [['Devices', parts.join(', ')]];
}

function listMarketFacts(summary: Summary): readonly Fact[] {
  if (summary.beyondSharing === undefined) return [];
  const than = 'than with sharing alone, after fuel and wear';
  const { figure, text } = describeSaving(summary.beyondSharing, summary, than);
  return [['Bidding', `${figure} ${text}`]];
}

/** Only devices can move a peak. */
function listPeakFacts({ peaks, devices }: Summary): readonly Fact[] {
  if (peaks === undefined || devices.length === 0) return [];
  const format = (powerW: bigint): string => (Number(powerW) / 1000).toFixed(1);
  const { withMarket: now, withoutMarket: alone } = peaks;
  const without = `without a market ${format(alone.importW)} and ${format(alone.exportW)}`;
  return [
    ['Peaks', `import ${format(now.importW)} kW, export ${format(now.exportW)} kW; ${without}`],
  ];
}

export function describeChain({ roots, blocks, txs, wallSeconds, duties }: Summary): string {
  const lost = duties.flatMap(({ lostMs }) => lostMs ?? []);
  const describeLoss = (): string =>
    `; ${formatCount(lost.length, 'validator')} became ineligible ` +
    `from ${timeOfDay(Math.min(...lost))} UTC`;
  return (
    `${formatCount(roots.length, 'node')}, ${formatCount(blocks, 'block')} and ` +
    `${formatCount(txs, 'transaction')} in ${wallSeconds.toFixed(0)} s` +
    (lost.length === 0 ? '' : describeLoss())
  );
}

function listConfirmationFacts({ confirmation, homes, periods }: Summary): readonly Fact[] {
  if (confirmation === undefined) return [];
  const { alarms, failure, homesSigned = 0, periodsConfirmed = 0 } = confirmation;
  const signed: Fact = [
    'Signed',
    failure === undefined
      ? `by ${homesSigned} of ${formatCount(homes.length, 'home')} after their own checks; ` +
        `${periodsConfirmed} of ${formatCount(periods.length, 'period')} confirmed`
      : `the homes could not finish their checks: ${failure}`,
  ];
  if (alarms[0] === undefined) return [signed];
  const names = alarms.map(({ home }) => home).join(', ');
  const repeat = `busbar verify ${alarms[0].file} --dir ${dirname(alarms[0].file)}`;
  return [signed, ['Alarms', `${names}. To repeat a finding: ${repeat}`]];
}

export function listHeadline(summary: Summary): readonly Fact[] {
  const { homes, costs, suspended } = summary;
  const refused = summary.lostBids.filter(({ cause }) => cause === 'refused').length;
  const refusals = refused === 0 ? '' : `; ${formatCount(refused, 'bid')} refused`;
  const money: readonly Fact[] = [
    ...listCostFacts(summary),
    ...listMarketFacts(summary),
    ['Gain', describeGain(summary)],
    [
      'Homes',
      `${countWorseOff(costs)} of ${homes.length} worse off, ${suspended} suspended${refusals}`,
    ],
  ];
  return [
    ...(areBillsKnown(summary) ? money : []),
    ['Energy', describeEnergy(summary)],
    ...listContractFacts(summary),
    ...listDeviceFacts(summary),
    ...listPeakFacts(summary),
    ...listFeederFacts(summary),
    ...listAuctionFacts(summary),
    ['Forecast', describeForecast(summary)],
    ['Chain', describeChain(summary)],
    ...listConfirmationFacts(summary),
  ];
}
