// The gaps of a meter for its owner: when, why, what they cost, and what came back.
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { Caller } from '../../../bills/src/statement/build.js';
import { magnitude } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import type { AccountAt } from '../../../operator/src/participant/accountPage.js';
import { timeOf } from '../../../operator/src/chainTime.js';
import { ENERGY_DECIMALS } from '../../../operator/src/connection/client.js';
import { formatCount } from '../../../core/src/plural.js';

export type Gaps = Pick<
  ResultOf<'meter_gaps'>,
  'since' | 'measured' | 'gaps' | 'estimated' | 'corrections'
> & {
  readonly stalls: readonly Stall[];
};
export type Stall = NonNullable<ResultOf<'meter_gaps'>['stalls']>[number];
type Gap = Gaps['gaps'][number];

/** Of all pages; chain ms. */
export async function gapsOf(
  {
    client,
    page: { account },
  }: { readonly client: Caller; readonly page: { readonly account: string } },
  span: { readonly from?: string; readonly to?: string },
): Promise<Gaps> {
  let page = await client.call('meter_gaps', { account, ...span });
  const { since, estimated, corrections } = page;
  const gaps = [...page.gaps];
  const stalls = [...(page.stalls ?? [])];
  let measured = Number(page.measured);
  while (page.cursor !== undefined) {
    page = await client.call('meter_gaps', { account, ...span, cursor: page.cursor });
    gaps.push(...page.gaps);
    stalls.push(...(page.stalls ?? []));
    measured += Number(page.measured);
  }
  const old = { ...(estimated && { estimated }), ...(corrections && { corrections }) };
  return { since, measured: String(measured), gaps, stalls, ...old };
}

export const QUALITIES = ['measured', 'substituted', 'corrected', 'stalled'] as const;
export type Quality = Readonly<Record<(typeof QUALITIES)[number], number>>;

/** How many periods have which quality. */
export function qualityOf({ measured, gaps, stalls }: Gaps): Quality {
  const count = (waits: boolean): number =>
    gaps.reduce((sum, gap) => sum + (gap.waits === waits ? Number(gap.periods) : 0), 0);
  const stalled = stalls.reduce((sum, { periods }) => sum + Number(periods), 0);
  return { measured: Number(measured), substituted: count(true), corrected: count(false), stalled };
}

export function qualityText(gaps: Gaps): string {
  const { measured, substituted, corrected, stalled } = qualityOf(gaps);
  const more = stalled > 0 ? `, ${stalled} stalled` : '';
  return (
    `${formatCount(measured, 'period')} measured, ${substituted} ` +
    `substituted, ${corrected} corrected${more}`
  );
}

export const STALL_ADVICE =
  'check the meter adapter; the operator can enter the true register values with busbar correct';

export function describeStall(at: Pick<AccountAt, 'parameters'>, stall: Stall): readonly string[] {
  const leap = printMinimal(BigInt(stall.leapWh), ENERGY_DECIMALS);
  return [
    `${timeOf(at, stall.startMs)} to ${timeOf(at, stall.endMs)}: the meter's registers stood ` +
      `still, and then jumped by ${leap} kWh`,
    '  the total energy is right, but it may be billed in the wrong periods',
    `  ${STALL_ADVICE}`,
  ];
}

const WHY = {
  silent: 'no readings reached the chain in time, so an estimate was billed',
  spread: 'readings were missing, so the total was spread over these periods',
  corrected: 'the operator corrected the meter readings',
} as const;

export function gapLines({ parameters, scale }: AccountAt, gap: Gap): readonly string[] {
  const { first, now } = gap;
  const money = (amount: bigint): string =>
    `${printMinimal(amount < 0n ? -amount : amount, scale.money)} ${parameters.money.currency}`;
  const kWh = (wh: string): string => `${printMinimal(BigInt(wh), ENERGY_DECIMALS)} kWh`;
  const bill = (of: Gap['now']): string => {
    const costs = (['fine', 'penalty'] as const).filter((name) => of[name] !== '0');
    const among = costs.map((name) => `a ${name} of ${money(BigInt(of[name]))}`).join(' and ');
    const verb = BigInt(of.money) > 0n ? 'get' : 'pay';
    return (
      `${kWh(of.importWh)} imported, ${kWh(of.exportWh)} exported: you ${verb} ` +
      `${money(BigInt(of.money))}${among && `, including ${among}`}`
    );
  };
  const back = BigInt(now.money) - BigInt(first.money);
  const [from, to] = [gap.startMs, gap.endMs].map((ms) => timeOf({ parameters }, ms));
  const isSettledAgain = !gap.waits && gap.why !== 'spread';
  const again = [
    `  now        ${bill(now)}`,
    `  ${back < 0n ? 'paid later' : 'refunded  '} ${money(back)}`,
  ];
  return [
    `${from} to ${to}: ${WHY[gap.why]}`,
    ...(isSettledAgain ? [`  at first   ${bill(first)}`, ...again] : [`  billed     ${bill(now)}`]),
    ...(gap.waits ? ['  these periods will be settled again when the next reading arrives'] : []),
    ...(gap.creditLost === '0'
      ? []
      : [`  credit     fell by ${gap.creditLost}; a correction does not restore it`]),
  ];
}

/** The parts of gaps that are older than the stored periods and overlap the span, oldest first. */
export function describeLongGaps(
  { parameters, scale }: AccountAt,
  { corrections = [], estimated }: Gaps,
  span: { readonly from?: string; readonly to?: string },
): readonly string[] {
  type Times = { readonly fromMs: string; readonly toMs: string };
  const overlaps = ({ fromMs, toMs }: Times): boolean =>
    BigInt(toMs) > BigInt(span.from ?? 0) && BigInt(fromMs) < BigInt(span.to ?? toMs);
  const printTimes = ({ fromMs, toMs }: Times): string =>
    `${timeOf({ parameters }, fromMs)} to ${timeOf({ parameters }, toMs)}`;
  const printKwh = (wh: string): string => `${printMinimal(BigInt(wh), ENERGY_DECIMALS)} kWh`;
  const printMoney = (income: bigint): string =>
    `you ${income > 0n ? 'get' : 'pay'} ${printMinimal(magnitude(income), scale.money)} ` +
    parameters.money.currency;
  const corrected = corrections.filter(overlaps).flatMap((one) => {
    const [before, now] = [BigInt(one.estimatedMoney), BigInt(one.meteredMoney)];
    return [
      `${printTimes(one)}: too old to be settled again, so it was corrected at grid prices`,
      `  estimated  ${printKwh(one.estimatedWh)} imported: ${printMoney(before)}`,
      `  metered    ${printKwh(one.importWh)} imported, ${printKwh(one.exportWh)} exported: ` +
        printMoney(now),
      `  correction ${printMoney(now - before)}`,
    ];
  });
  if (estimated === undefined || !overlaps(estimated)) return corrected;
  return [
    ...corrected,
    `${printTimes(estimated)}: ${WHY.silent}`,
    `  billed     ${printKwh(estimated.importWh)} imported: ${printMoney(BigInt(estimated.money))}`,
    '  the next reading or a meter exchange corrects this at grid prices',
  ];
}
