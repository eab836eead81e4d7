// The result of a demo in words: one sentence with one figure, and a few facts. The terminal and
// the report both open with them.
import { dirname } from 'node:path';
import { describeConfirmation } from '../../../client/src/audit/sentences.js';
import { magnitude, sumOf } from '../../../core/src/amount.js';
import type { Writing } from '../../../client/src/agent/sentences.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';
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
  // Without neighbours, a generator would not have burnt the fuel for its exports.
  const hasFuel = summary.devices.some(({ generator }) => generator !== undefined);
  return describeSaving(summary.gain.saved, summary, hasFuel ? `${than}, before fuel` : than);
}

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

function describeBills(summary: Summary): string {
  const { bill, gridOnly, reward, forfeited } = totalsOf(summary);
  const { amount } = createMoneyFormat(summary);
  const parts = [
    `${amount(bill)} instead of ${amount(gridOnly)}`,
    reward !== 0n && `after ${amount(reward)} of rewards`,
    forfeited !== 0n && `including ${amount(forfeited)} of forfeited bonds`,
  ];
  const sign = bill < 0n || gridOnly < 0n ? '; below zero, the homes are paid' : '';
  return `${parts.filter((part) => part !== false).join(', ')}${sign}`;
}

function describeGain(summary: Summary): string {
  const { percent, possible } = summary.gain;
  if (percent === undefined) return 'none was possible: no home exported while another imported';
  const share = percent > 0 ? `${percent.toFixed(1)} %` : 'none';
  const most = createMoneyFormat(summary).amount(possible);
  return `${share} of the ${most} that neighbours could save at most, rewards not counted`;
}

function describeEnergy(summary: Summary): string {
  const { split, boundWh } = totalsOf(summary);
  const { byContract, shared, grid } = split;
  const isResold = byContract.boughtWh + shared.boughtWh > boundWh;
  return (
    `${formatEnergy(byContract.boughtWh)} bought by contract, ${formatEnergy(shared.boughtWh)} ` +
    `shared and ${formatEnergy(grid.boughtWh)} from the grid; neighbours could supply ` +
    formatEnergy(boundWh) +
    (isResold ? ', and some energy changed hands twice after a wrong forecast' : '')
  );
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
  const results = `${count('agreed')} results agreed with the chain, ${count('differed')} differed`;
  return [['Auctions', `${formatCount(auctioneers.length, 'auctioneer')}; ${results}`]];
}

function listDeviceFacts({ devices }: Summary): readonly Fact[] {
  const describe = (what: string, energies: readonly (bigint | undefined)[]): readonly string[] => {
    const known = energies.flatMap((wh) => wh ?? []);
    return known.length === 0 ? [] : [`${what} ${formatEnergy(sumOf(known))}`];
  };
  const parts = [
    ...describe(
      'batteries gave',
      devices.map(({ battery }) => battery?.givenWh),
    ),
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
    ...describe(
      'generators gave',
      devices.map(({ generator }) => generator?.givenWh),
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

function listConfirmationFacts({ confirmation }: Summary): readonly Fact[] {
  if (confirmation === undefined) return [];
  const { alarms, failure } = confirmation;
  const signed: Fact = [
    'Signed',
    failure === undefined
      ? `bills recomputed; ${describeConfirmation(confirmation)}`
      : `the homes could not finish their checks: ${failure}`,
  ];
  if (alarms[0] === undefined) return [signed];
  const homes = alarms.map(({ home }) => home).join(', ');
  const repeat = `busbar verify ${alarms[0].file} --dir ${dirname(alarms[0].file)}`;
  return [
    signed,
    [
      'Alarms',
      `${homes}. The demo's own checks only add up the centre's figures, and miss this. ` +
        `To repeat a finding: ${repeat}`,
    ],
  ];
}

export function listHeadline(summary: Summary): readonly Fact[] {
  const { homes, gain, suspended } = summary;
  const refused = summary.lostBids.filter(({ cause }) => cause === 'refused').length;
  const refusals = refused === 0 ? '' : `; ${formatCount(refused, 'bid')} refused`;
  const money: readonly Fact[] = [
    ...listMarketFacts(summary),
    ['Bills', describeBills(summary)],
    ['Gain', describeGain(summary)],
    ['Homes', `${gain.worseOff} of ${homes.length} worse off, ${suspended} suspended${refusals}`],
  ];
  return [
    ...(areBillsKnown(summary) ? money : []),
    ['Energy', describeEnergy(summary)],
    ...listDeviceFacts(summary),
    ...listPeakFacts(summary),
    ...listFeederFacts(summary),
    ...listAuctionFacts(summary),
    ['Forecast', describeForecast(summary)],
    ['Chain', describeChain(summary)],
    ...listConfirmationFacts(summary),
  ];
}
