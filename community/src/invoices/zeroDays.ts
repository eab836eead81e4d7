// Finds the meters that read zero for days, in either kind of community. A register that may well
// stand still is not named, because false alarms teach people to ignore it (docs/spec/billing.md).
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { largest } from '../../../core/src/amount.js';
import { computeDate } from '../../../market/src/sharing/dates.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import { explain } from '../../../messages/src/explanation.js';
import type { BillingFinding } from './rehearsal.js';

/** Even an empty home has a fridge or a router. One day may be a power cut or a meter exchange. */
const CONSUMER_DAYS = 2;
/** A plant yields something under the thickest clouds, but may be off for a short repair. */
const PLANT_DAYS = 3;
/** A home with PV and a battery can take or give nothing for several days in a row. */
const PROSUMER_DAYS = 7;
/** With so many earlier days, a standstill that began before the run is seen at full length. */
export const ZERO_LOOKBACK_DAYS = PROSUMER_DAYS;
/** From October to March, snow can cover a roof for weeks, and a home uses all that is left. */
const SUMMER = { firstMonth: 4, lastMonth: 9 };
const SOUTHERN_ZONE = /^Australia\/|^Pacific\/Auckland$/;

export interface MeterDay {
  /** In one unit for all meters. Of consumption, it matters only whether there was any. */
  readonly energy: bigint;
  readonly intervals: number;
}

/** One direction of a member's meter. */
export interface MeterRegister {
  readonly member: number;
  readonly name: string;
  readonly point: string;
  readonly direction: Direction;
  /** In ascending order. A day with missing values is left out. */
  readonly days: ReadonlyMap<number, MeterDay>;
}

interface Rule {
  readonly minDays: number;
  /** Whether nothing explains a zero on that day. */
  isSuspect(day: number): boolean;
}

type DayEnergy = ReadonlyMap<number, bigint>;

function sumByDay(registers: readonly MeterRegister[], direction: Direction): DayEnergy {
  const sums = new Map<number, bigint>();
  for (const register of registers.filter((one) => one.direction === direction))
    for (const [day, { energy }] of register.days) sums.set(day, (sums.get(day) ?? 0n) + energy);
  return sums;
}

const hasCounted = ({ days }: MeterRegister): boolean =>
  [...days.values()].some(({ energy }) => energy > 0n);

function isSummer(zone: string, day: number): boolean {
  const { month } = computeDate(day);
  const isNorthernSummer = SUMMER.firstMonth <= month && month <= SUMMER.lastMonth;
  return isNorthernSummer !== SOUTHERN_ZONE.test(zone);
}

/** `own` are all registers of the member. Undefined for one that is not expected to count. */
function chooseConsumptionRule(
  register: MeterRegister,
  own: readonly MeterRegister[],
): Rule | undefined {
  const generated = sumByDay(own, 'generation');
  const hasFedIn = (day: number): boolean => (generated.get(day) ?? 0n) > 0n;
  const isSelfSufficient = [...register.days].some(
    ([day, { energy }]) => energy === 0n && hasFedIn(day),
  );
  // A plant's meter has a register for consumption that may never move.
  if (isSelfSufficient && !hasCounted(register)) return undefined;
  const minDays = isSelfSufficient ? PROSUMER_DAYS : CONSUMER_DAYS;
  return { minDays, isSuspect: (day) => !hasFedIn(day) };
}

function chooseGenerationRule(
  register: MeterRegister,
  own: readonly MeterRegister[],
  { zone, generated }: { readonly zone: string; readonly generated: DayEnergy },
): Rule | undefined {
  const consumption = own.filter(({ direction }) => direction === 'consumption');
  // The meter of a home without PV has a register for feed-in too.
  if (consumption.length > 0 && !hasCounted(register)) return undefined;
  if (consumption.some(hasCounted))
    return { minDays: PROSUMER_DAYS, isSuspect: (day) => isSummer(zone, day) };
  const sumOthers = (day: number): bigint =>
    (generated.get(day) ?? 0n) - (register.days.get(day)?.energy ?? 0n);
  const best = [...generated.keys()].map(sumOthers).reduce((a, b) => largest(a, b), 0n);
  // Where the other producers reach a third of their best day, there is light and little snow.
  const isBright = (day: number): boolean => best > 0n && 3n * sumOthers(day) >= best;
  return { minDays: PLANT_DAYS, isSuspect: (day) => isSummer(zone, day) || isBright(day) };
}

/** The suspect days of each standstill that has enough of them, and that reaches into the run. */
function listZeroDays({ days }: MeterRegister, rule: Rule, firstDay: number): number[] {
  const standstills: number[][] = [];
  for (const [day, { energy }] of days) {
    if (energy !== 0n) continue;
    if (standstills.at(-1)?.at(-1) === day - 1) standstills.at(-1)?.push(day);
    else standstills.push([day]);
  }
  return standstills
    .map((standstill) => standstill.filter(rule.isSuspect))
    .filter((suspect) => suspect.length >= rule.minDays && (suspect.at(-1) ?? 0) >= firstDay)
    .flat();
}

/** `firstDay` is that of the run. */
export function listZeroFindings(
  registers: readonly MeterRegister[],
  { zone, firstDay }: { readonly zone: string; readonly firstDay: number },
): BillingFinding[] {
  const byMember = Map.groupBy(registers, ({ member }) => member);
  const generated = sumByDay(registers, 'generation');
  return registers.flatMap((register): BillingFinding[] => {
    const { member, name, point, direction } = register;
    const own = byMember.get(member) ?? [];
    const rule =
      direction === 'consumption'
        ? chooseConsumptionRule(register, own)
        : chooseGenerationRule(register, own, { zone, generated });
    const days = rule ? listZeroDays(register, rule, firstDay) : [];
    if (days.length === 0) return [];
    const [from, to] = [formatDay(days[0] ?? 0), formatDay(days.at(-1) ?? 0)];
    const intervals = days.reduce((sum, day) => sum + (register.days.get(day)?.intervals ?? 0), 0);
    const values = { name, point, direction, count: days.length, from, to };
    const text = explain('errors.invoices.zeroDays', values);
    return [{ kind: 'zero', member, name, point, direction, from, to, intervals, text }];
  });
}
