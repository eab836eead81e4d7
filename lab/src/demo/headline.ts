// The five lines with which the demo's reports open, on the terminal and in HTML.
import { sumOf } from '../../../core/src/amount.js';
import { sumSplits } from './energySplit.js';
import { describeForesight } from './foresight.js';
import { kWh, moneyWords } from './show.js';
import { areBillsKnown, type Summary } from './summary.js';

const BILLS_UNKNOWN = 'the saving is not known: a check below failed, so the bills are incomplete';

export function describeForecast({ foresightError, historyDays }: Summary): string {
  if (foresightError !== undefined) return describeForesight(foresightError);
  const history =
    historyDays === 0
      ? 'They have no earlier day to learn from; with --data, try a later --day.'
      : `They have ${historyDays} earlier day${historyDays === 1 ? '' : 's'} to learn from.`;
  return `The homes forecast from their own meter readings, as real homes do. ${history}`;
}

function describeSaving(summary: Summary): string {
  const { homes } = summary;
  const { currency } = moneyWords(summary.priceDecimals);
  const sum = (field: 'bill' | 'gridOnly' | 'reward' | 'forfeited'): bigint =>
    sumOf(homes.map((home) => home[field]));
  const [bill, gridOnly] = [sum('bill'), sum('gridOnly')];
  const parts = [
    `${currency(gridOnly - bill)}: the bills come to ${currency(bill)} instead of ` +
      `${currency(gridOnly)} with the grid alone`,
    sum('reward') !== 0n && `${currency(sum('reward'))} of the saving is rewards`,
    sum('forfeited') !== 0n &&
      `bonds of ${currency(sum('forfeited'))} were forfeited because this machine was too busy ` +
        'to reveal bids in time',
  ];
  return parts.filter((part) => part !== false).join('; ');
}

function describeGain({ gain, priceDecimals }: Summary): string {
  if (gain.percent === undefined)
    return 'none was possible: no home exported while another imported';
  const possible = moneyWords(priceDecimals).currency(gain.possible);
  const share = gain.percent.toFixed(1);
  return `${share} % of the possible ${possible}, which the metered market would save`;
}

function describeEnergy({ periods }: Summary): string {
  const { byContract, shared, grid } = sumSplits(periods.map(({ split }) => split));
  const possibleWh = sumOf(periods.map(({ boundWh }) => boundWh));
  const isResold = byContract.boughtWh + shared.boughtWh > possibleWh;
  return (
    `bought ${kWh(byContract.boughtWh)} kWh by contract, ${kWh(shared.boughtWh)} shared and ` +
    `${kWh(grid.boughtWh)} from the grid; neighbours could supply ${kWh(possibleWh)}` +
    (isResold ? ', and some energy changed hands twice after a wrong forecast' : '')
  );
}

export function listHeadline(summary: Summary): readonly (readonly [name: string, text: string])[] {
  const { homes, gain, suspended } = summary;
  const isKnown = areBillsKnown(summary);
  const worseOff = isKnown ? gain.worseOff : '?';
  return [
    ['Saved', isKnown ? describeSaving(summary) : BILLS_UNKNOWN],
    ['Gain', isKnown ? describeGain(summary) : 'not known'],
    [
      'Homes',
      `${worseOff} of ${homes.length} worse off than with the grid alone, ${suspended} suspended`,
    ],
    ['Energy', describeEnergy(summary)],
    ['Forecast', describeForecast(summary)],
  ];
}
