// The sentences that Busbar writes into documents, in each language.
import { printFixed } from '../../../core/src/decimal.js';
import type { TieSum } from '../../../core/src/tieTotals.js';
import { written } from '../../../bills/src/statement/numbers.js';
import { type Parts, SIDES, STAGES } from '../../../bills/src/statement/parts.js';
import type { Language } from '../../../bills/src/statement/words.js';

const en = {
  days: (count: number): string => (count === 1 ? '1 day' : `${count} days`),
  point: (id: string): string => `Metering point ${id}`,
  meter: (number: string): string => `Meter ${number}`,
  tariffFrom: (day: string): string => `prices from ${day}`,
  gap: 'Some of your meter values were missing and count as 0. Later values lead to a correction.',
  provisional: 'Some of your meter values were provisional. Final values lead to a correction.',
  corrects: (number: string, days: string): string =>
    `Corrects ${number} (${days}), because meter values or a meter's holder changed afterwards.`,
  addsDays: (days: string): string =>
    `Bills energy and days that were assigned to you after the close of ${days}.`,
  estimated: (periods: number): string =>
    `Periods estimated because the meter was silent: ${periods}. A later invoice corrects them.`,
  unpaidPoints: (amount: string): string =>
    `Your prepaid account is ${amount} short. Please top it up.`,
  tieBought: (tie: string, kwh: string, amount: string, fee: string): string =>
    `The amounts include ${kwh} kWh bought from another region over the tie ${tie}, for ` +
    `${amount} plus a fee of ${fee}.`,
  tieSold: (tie: string, kwh: string, amount: string): string =>
    `The amounts include ${kwh} kWh sold to another region over the tie ${tie}, for ${amount}.`,
  parts: {
    bought: (contract: string, shared: string, grid: string): string =>
      `Bought by contract: ${contract}; shared: ${shared}; from the grid: ${grid}.`,
    sold: (contract: string, shared: string, grid: string): string =>
      `Sold by contract: ${contract}; shared: ${shared}; to the grid: ${grid}.`,
  },
  registers: { import: 'Meter reading, import', export: 'Meter reading, export' },
  readings: (start: string, end: string): string => `${start} to ${end} kWh`,
  lastReading: (end: string): string => `${end} kWh at the end`,
  settled: {
    boughtMoney: 'Electricity from neighbours',
    gridCharge: 'Electricity from the grid',
    soldMoney: 'Sold to neighbours',
    gridCredit: 'Fed into the grid',
    fees: 'Grid and market fees',
    penalties: 'Penalties',
    rewards: 'Rewards',
  },
  monthlyFee: 'Membership fee',
};

const de: typeof en = {
  days: (count) => (count === 1 ? '1 Tag' : `${count} Tage`),
  point: (id) => `Zählpunkt ${id}`,
  meter: (number) => `Zähler ${number}`,
  tariffFrom: (day) => `Preise ab ${day}`,
  gap: 'Einige Ihrer Messwerte fehlten und zählen als 0. Spätere Werte führen zur Korrektur.',
  provisional:
    'Einige Ihrer Messwerte waren vorläufig. Endgültige Werte führen zu einer Korrektur.',
  corrects: (number, days) =>
    `Korrigiert ${number} (${days}), weil sich Messwerte oder die Zuordnung eines Zählers ` +
    'nachträglich geändert haben.',
  addsDays: (days) =>
    `Nachverrechnung für ${days}: Ihnen wurde nachträglich ein Zähler zugeordnet.`,
  estimated: (periods) =>
    `Mangels Messwerten geschätzte Perioden: ${periods}. Eine spätere Rechnung korrigiert sie.`,
  unpaidPoints: (amount) => `Auf Ihrem Guthabenkonto fehlen ${amount}. Bitte laden Sie es auf.`,
  tieBought: (tie, kwh, amount, fee) =>
    `In den Beträgen enthalten: ${kwh} kWh über die Kuppelleitung ${tie} aus einer anderen ` +
    `Region gekauft, für ${amount} zuzüglich ${fee} Gebühr.`,
  tieSold: (tie, kwh, amount) =>
    `In den Beträgen enthalten: ${kwh} kWh über die Kuppelleitung ${tie} in eine andere ` +
    `Region verkauft, für ${amount}.`,
  parts: {
    bought: (contract, shared, grid) =>
      `Gekauft per Vertrag: ${contract}; geteilt: ${shared}; aus dem Netz: ${grid}.`,
    sold: (contract, shared, grid) =>
      `Verkauft per Vertrag: ${contract}; geteilt: ${shared}; ins Netz: ${grid}.`,
  },
  registers: { import: 'Zählerstand Bezug', export: 'Zählerstand Einspeisung' },
  readings: (start, end) => `${start} bis ${end} kWh`,
  lastReading: (end) => `zuletzt ${end} kWh`,
  settled: {
    boughtMoney: 'Strom von Nachbarn',
    gridCharge: 'Strom aus dem Netz',
    soldMoney: 'Lieferung an Nachbarn',
    gridCredit: 'Einspeisung ins Netz',
    fees: 'Netz- und Marktentgelte',
    penalties: 'Vertragsstrafen',
    rewards: 'Prämien',
  },
  monthlyFee: 'Mitgliedsbeitrag',
};

const zh: typeof en = {
  days: (count) => `${count} 天`,
  point: (id) => `计量点 ${id}`,
  meter: (number) => `电表 ${number}`,
  tariffFrom: (day) => `${day}起的电价`,
  gap: '您的部分电量数据缺失，按 0 计算。数据补齐后将予以更正。',
  provisional: '您的部分电量数据为暂定值。最终数据到达后将予以更正。',
  corrects: (number, days) => `因电量数据或电表归属事后变更，现更正 ${number}（${days}）。`,
  addsDays: (days) => `补计${days}结算后划归您名下的电量和天数。`,
  estimated: (periods) => `因电表未上报，${periods} 个时段按估算计费，将在以后的账单中更正。`,
  unpaidPoints: (amount) => `您的预付费账户欠费 ${amount}，请充值。`,
  tieBought: (tie, kwh, amount, fee) =>
    `其中经联络线 ${tie} 从其他区域购电 ${kwh} kWh，电费 ${amount}，另付费用 ${fee}。`,
  tieSold: (tie, kwh, amount) => `其中经联络线 ${tie} 向其他区域售电 ${kwh} kWh，电费 ${amount}。`,
  parts: {
    bought: (contract, shared, grid) => `按合同购电 ${contract}；共享 ${shared}；电网 ${grid}。`,
    sold: (contract, shared, grid) => `按合同售电 ${contract}；共享 ${shared}；电网 ${grid}。`,
  },
  registers: { import: '用电示数', export: '上网示数' },
  readings: (start, end) => `${start} 至 ${end} kWh`,
  lastReading: (end) => `期末 ${end} kWh`,
  settled: {
    boughtMoney: '从邻居购电',
    gridCharge: '从电网购电',
    soldMoney: '向邻居售电',
    gridCredit: '余电上网',
    fees: '电网和市场费用',
    penalties: '违约金',
    rewards: '奖励',
  },
  monthlyFee: '会员费',
};

export const WORDS: Readonly<Record<Language, typeof en>> = { en, de, zh };

export const formatMoney = (language: Language, cents: bigint, currency: string): string =>
  `${written(printFixed(cents, 2), 2, language)} ${currency}`;

/** What a meter showed at the start and the end of a member's days. */
export interface RegisterSpan {
  readonly direction: 'import' | 'export';
  readonly startWh: bigint | undefined;
  readonly endWh: bigint;
}

export function describeRegisters(language: Language, all: readonly RegisterSpan[]): string[] {
  const words = WORDS[language];
  const format = (wh: bigint): string => written(printFixed(wh, 3), 3, language);
  return all.map(({ direction, startWh, endWh }) => {
    const end = format(endWh);
    const values =
      startWh === undefined ? words.lastReading(end) : words.readings(format(startWh), end);
    return `${words.registers[direction]}${language === 'zh' ? '：' : ': '}${values}`;
  });
}

/** One sentence for purchases and one for sales, with the amounts that the chain settled. */
export function describeParts(
  language: Language,
  parts: Parts | undefined,
  currency: string,
): string[] {
  if (parts === undefined) return [];
  const sides = SIDES.filter((side) =>
    STAGES.some((stage) => /[1-9]/.test(parts[side][stage].kwh)),
  );
  return sides.map((side) => {
    const describe = (stage: (typeof STAGES)[number]): string => {
      const { kwh, money } = parts[side][stage];
      return `${written(kwh, 3, language)} kWh (${written(money, 2, language)} ${currency})`;
    };
    return WORDS[language].parts[side](describe('contract'), describe('shared'), describe('grid'));
  });
}

export function describeTies(
  language: Language,
  ties: readonly TieSum[],
  { currency, moneyDecimals }: { readonly currency: string; readonly moneyDecimals: number },
): string[] {
  const { tieBought, tieSold } = WORDS[language];
  const kwh = (wh: bigint): string => written(printFixed(wh, 3), 3, language);
  const money = (units: bigint): string =>
    `${written(printFixed(units, moneyDecimals), 2, language)} ${currency}`;
  return ties.flatMap(({ tie, boughtWh, boughtMoney, fees, soldWh, soldMoney }) => [
    ...(boughtWh > 0n ? [tieBought(tie, kwh(boughtWh), money(boughtMoney), money(fees))] : []),
    ...(soldWh > 0n ? [tieSold(tie, kwh(soldWh), money(soldMoney))] : []),
  ]);
}
