// What one run without mistakes would charge each member, from the final facts. It follows the
// manual and the specification, and imports nothing of the product. Its units are Wh and cents.
import { addUp, addVat, exact, type Fraction } from './fraction.js';

const DAY_MS = 86_400_000;
/** All values are multiples of this, so it is the resolution to which a close rounds. */
export const STEP_WH = 10;

export const formatDay = (day: number): string => new Date(day * DAY_MS).toISOString().slice(0, 10);
export const parseDay = (text: string): number => Date.parse(text) / DAY_MS;
export const listDays = (first: number, last: number): number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);

export function findCalendar(day: number) {
  const date = new Date(day * DAY_MS);
  const [year, month] = [date.getUTCFullYear(), date.getUTCMonth()];
  const at = (months: number, dayOfMonth: number) => Date.UTC(year, months, dayOfMonth) / DAY_MS;
  return { month: listDays(at(month, 1), at(month + 1, 0)), year: listDays(at(0, 1), at(12, 0)) };
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** A fact with a first day. The last entry that has begun holds. */
export type Dated<Value> = { readonly from: number; readonly value: Value }[];
export const findOn = <Value>(entries: Dated<Value>, day: number): Value =>
  (entries.findLast(({ from }) => from <= day) as Dated<Value>[number]).value;
export const always = <Value>(value: Value): Dated<Value> => [{ from: -Infinity, value }];

export interface Person {
  readonly id: number;
  readonly name: string;
  readonly group: Dated<string>;
  readonly isLiable: Dated<boolean>;
  readonly creditVat: Dated<number | undefined>;
  /** The days of the membership, where they were entered. */
  since?: number | undefined;
  until?: number | undefined;
}

export interface Hold {
  readonly member: number;
  /** The id of a generation point ends in G. */
  readonly point: string;
  readonly from: number;
  to: number;
  /** In per cent. */
  readonly factor: number;
  readonly fraction: number;
  readonly rank: number;
}

export interface Tariff {
  readonly from: number;
  readonly vat: number;
  readonly creditVat: number;
  /** `buy` has a price for each of the day's two hours with energy. */
  readonly groups: Record<string, { buy: readonly number[]; sell: number; monthlyFee: number }>;
}

export interface Fee {
  readonly id: number;
  readonly name: string;
  readonly cents: number;
  readonly per: 'month' | 'year' | 'once';
  readonly each: 'member' | 'point';
  readonly members: 'all' | 'withMeter' | 'withoutMeter';
  readonly vat: number;
  readonly from: number;
  readonly until: number;
}

export const isGeneration = (point: string): boolean => point.endsWith('G');
export const covers = ({ from, to }: Hold, day: number): boolean => from <= day && day <= to;

/** What both kinds of community have: members, fees and free lines. */
export abstract class Model {
  readonly people: Person[] = [];
  holds: Hold[] = [];
  fees: Fee[] = [];
  /** 0 in a community that charges no VAT. Each drawn rate on charges is multiplied by it. */
  vatFactor = 1;
  readonly lines = new Map<number, { member: number; cents: number; vat: number }>();
  readonly firstDay: number;
  /** The last billed day. */
  lastDay: number;

  constructor(firstDay: number) {
    [this.firstDay, this.lastDay] = [firstDay, firstDay - 1];
  }

  /** With VAT. */
  protected abstract chargeEnergy(person: Person, day: number): Fraction;

  charge(person: Person): Fraction {
    const lines = [...this.lines.values()].filter(({ member }) => member === person.id);
    return addUp([
      ...listDays(this.firstDay, this.lastDay).map((day) => this.chargeEnergy(person, day)),
      ...this.fees.map((fee) => addVat(this.#chargeFee(person, fee), fee.vat)),
      ...lines.map(({ cents, vat }) => addVat(cents, vat)),
    ]);
  }

  #chargeFee(person: Person, fee: Fee): Fraction {
    const holds = this.holds.filter(({ member }) => member === person.id);
    const first = person.since ?? Math.min(...holds.map(({ from }) => from));
    const last = person.until ?? Math.max(...holds.map(({ to }) => to), holds[0] ? 0 : Infinity);
    const listPayers = (day: number): string[] => {
      const points = holds.filter((hold) => covers(hold, day)).map(({ point }) => point);
      const isInside = day >= Math.max(first, fee.from, this.firstDay);
      if (!isInside || day > Math.min(last, fee.until)) return [];
      if (fee.members === (points.length > 0 ? 'withoutMeter' : 'withMeter')) return [];
      return fee.each === 'point' ? points : [''];
    };
    const billed = listDays(this.firstDay, this.lastDay);
    if (fee.per === 'once')
      return exact(fee.cents * (first <= this.lastDay ? listPayers(first).length : 0));
    const share = (day: number): Fraction =>
      exact(fee.cents).over(findCalendar(day)[fee.per as 'month'].length);
    if (fee.per === 'month')
      return addUp(billed.map((day) => share(day).times(listPayers(day).length)));
    // A yearly fee is due in advance, once a billed day of that year counts.
    const years = [...new Set(billed.map((day) => findCalendar(day).year[0] ?? 0))];
    return addUp(
      years.map((start) => {
        const { year } = findCalendar(start);
        const due = new Set(year.filter((day) => day <= this.lastDay).flatMap(listPayers));
        return share(start).times(year.flatMap(listPayers).filter((one) => due.has(one)).length);
      }),
    );
  }
}

export type Key = 'dynamic' | 'static' | 'priority' | 'as-delivered';

export function measure(wh: number, factor: number): number {
  const [scaled, unit] = [wh * factor, 100 * STEP_WH];
  return Math.ceil((scaled - unit / 2) / unit) * STEP_WH;
}

export class SharingModel extends Model {
  readonly tariffs: Tariff[] = [];
  readonly key: Dated<Key> = always('dynamic');
  /** By point and day: the energy of two hours. */
  readonly values = new Map<string, readonly number[]>();
  /** Likewise: the shares that the DSO has booked. */
  readonly shares = new Map<string, readonly number[]>();
  /** What stood billed to a member when they were erased. */
  readonly erasedHolds: Hold[] = [];

  listHolds(day: number): Hold[] {
    const kept = this.erasedHolds.filter((hold) => covers(hold, day));
    const isFree = ({ point }: Hold): boolean => kept.every((hold) => hold.point !== point);
    return [...kept, ...this.holds.filter((hold) => covers(hold, day) && isFree(hold))];
  }

  #share(day: number, hour: number, wanted: Hold): Fraction {
    const read = ({ point, factor }: Hold): number =>
      measure(this.values.get(`${point} ${day}`)?.[hour] ?? NaN, factor);
    const holds = this.listHolds(day);
    const users = holds.filter(({ point }) => !isGeneration(point));
    const generated = sum(holds.filter(({ point }) => isGeneration(point)).map(read));
    const key = findOn(this.key, day);
    if (key === 'as-delivered')
      return exact(this.shares.get(`${wanted.point} ${day}`)?.[hour] ?? NaN);
    const shareOf = (hold: Hold): Fraction => {
      if (key === 'static') {
        const steps = Math.floor((generated * hold.fraction) / (100 * STEP_WH));
        return exact(Math.min(steps * STEP_WH, read(hold)));
      }
      const order = ({ rank }: Hold): number => (key === 'priority' ? rank - hold.rank : 0);
      const left = Math.max(0, generated - sum(users.filter((one) => order(one) < 0).map(read)));
      const asked = sum(users.filter((one) => order(one) === 0).map(read));
      return exact(Math.min(left, asked)).times(read(hold)).over(asked);
    };
    if (!isGeneration(wanted.point)) return shareOf(wanted);
    return addUp(users.map(shareOf)).times(read(wanted)).over(generated);
  }

  protected chargeEnergy(person: Person, day: number): Fraction {
    const own = this.listHolds(day).filter(({ member }) => member === person.id);
    if (own.length === 0) return exact(0);
    const begun = this.tariffs.filter(({ from }) => from <= day);
    const latest = Math.max(...begun.map(({ from }) => from));
    const tariff = begun.findLast(({ from }) => from === latest) as Tariff;
    const { buy, sell, monthlyFee } = tariff.groups[
      findOn(person.group, day)
    ] as Tariff['groups'][''];
    const rate = findOn(person.creditVat, day) ?? tariff.creditVat;
    const creditVat = findOn(person.isLiable, day) ? rate : 0;
    const energy = own.flatMap((hold) =>
      buy.map((price, hour) => {
        const kwh = this.#share(day, hour, hold).over(1000);
        return isGeneration(hold.point)
          ? addVat(kwh.times(-sell), creditVat)
          : addVat(kwh.times(price), tariff.vat);
      }),
    );
    const fee = exact(monthlyFee).over(findCalendar(day).month.length);
    return addUp([...energy, addVat(fee, tariff.vat)]);
  }
}

export interface Prices {
  readonly price: number;
  readonly retail: number;
  readonly feedIn: number;
}

/** A market `metered` with energy in one period of each day. */
export class PrepaidModel extends Model {
  readonly prices: Dated<Prices> = always({ price: 18, retail: 30, feedIn: 7 });
  creditVat = 0;
  /** By day and member: the energy, negative for an export, and the money that could buy it. */
  readonly flows = new Map<number, Map<number, { wh: number; fundsCents: number }>>();

  /** In points, which know no VAT. */
  settle(member: number, day: number): Fraction {
    const flow = this.flows.get(day)?.get(member);
    if (flow === undefined) return exact(0);
    const { price, retail, feedIn } = findOn(this.prices, day);
    const ask = ({ wh, fundsCents }: typeof flow): number =>
      Math.min(wh, Math.floor((1000 * fundsCents) / price));
    const asked = [...(this.flows.get(day)?.values() ?? [])].map(ask);
    const [used = 0, fed = 0] = [1, -1].map((sign) =>
      sum(asked.map((wh) => Math.max(0, sign * wh))),
    );
    const shared = exact(ask(flow))
      .times(Math.min(used, fed))
      .over(flow.wh > 0 ? used : fed);
    const rest = exact(flow.wh).minus(shared);
    return shared
      .times(price)
      .plus(rest.times(flow.wh > 0 ? retail : feedIn))
      .over(1000);
  }

  protected chargeEnergy(person: Person, day: number): Fraction {
    const net = this.settle(person.id, day);
    // What a member buys includes its VAT.
    if (net.top >= 0n) return net;
    const rate = findOn(person.creditVat, day) ?? this.creditVat;
    return addVat(net, findOn(person.isLiable, day) ? rate : 0);
  }
}
