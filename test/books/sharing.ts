// A community that shares its DSO's values, and the facts that are entered late or wrongly.
import assert from 'node:assert/strict';
import { createLocalDay } from '../../bills/src/sharing/calendar.js';
import { listDocuments } from '../../community/src/invoices/documents.js';
import { HOUR_MS } from '../../core/src/time.js';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { catchUp } from './bank.js';
import { Books, formatCents, type Payer, type Step } from './books.js';
import { checkCharges } from './checks.js';
import {
  covers,
  findOn,
  formatDay,
  type Hold,
  isGeneration,
  listDays,
  type SharingModel,
  STEP_WH,
  type Tariff,
} from './model.js';
import { verifyDocument } from './officeSteps.js';
import { findToday, setClock } from './site.js';

export const HOURS = [12, 13];
/** With fractions of at most 15 %, these never add up to more than the whole. */
const MAX_CONSUMPTION_POINTS = 6;

const drawSettings = (point: string, random: Random) => ({
  factor: random.pick([100, 100, 80, 33]),
  fraction: isGeneration(point) ? 0 : random.pick([5, 10, 15]),
  rank: isGeneration(point) ? 0 : 1 + random.below(3),
});

const toForm = ({ point, from, to, factor, fraction, rank }: Hold) => ({
  id: point,
  direction: isGeneration(point) ? ('generation' as const) : ('consumption' as const),
  from: formatDay(from),
  to: to === Infinity ? '' : formatDay(to),
  factor: `${factor}`,
  fraction: `${fraction}`,
  rank: `${rank}`,
});

function formatGroup([name, { buy, sell, monthlyFee }]: [string, Tariff['groups']['']]): string {
  const [noon, other] = buy.map((cents) => `price = "${formatCents(cents)}"`);
  const fee = `{ name = "Base", per = "month", amount = "${formatCents(monthlyFee)}" }`;
  return `[[group]]
name = "${name}"
buy = [{ hours = "12:00 to 13:00", ${noon} }, { ${other} }]
sell = "${formatCents(sell)}"
fees = [${monthlyFee ? fee : ''}]`;
}

const formatTariff = ({ from, vat, creditVat, groups }: Tariff): string =>
  `from = ${formatDay(from)}
vat = "${vat}"
creditVat = "${creditVat}"
${Object.entries(groups).map(formatGroup).join('\n')}`;

/** An import that has not been withdrawn, with its values as the model holds them. */
export interface Delivery {
  readonly id: number;
  readonly values: ReadonlyMap<string, readonly number[]>;
}

export class SharingBooks extends Books<SharingModel> {
  /** Oldest first. */
  readonly deliveries: Delivery[] = [];
  /** The last closed day when a point joined late. Only the next close bills its earlier days. */
  readonly joinedAfter = new Map<string, number>();
  /** The last day for which the DSO has delivered values. */
  delivered = this.model.lastDay;
  /** Imports the next file in place of an upload, and returns the number of the import. */
  importNext: ((text: string) => Promise<number | undefined>) | undefined;
  #random = createRandom(0);

  get points(): string[] {
    return [...new Set([...this.model.holds, ...this.model.erasedHolds].map(({ point }) => point))];
  }

  async begin(random: Random): Promise<void> {
    this.#random = createRandom(random.next());
    await this.publishTariff(this.model.firstDay - 100, random);
    for (const [i, ends] of ['G', 'GC', 'C', 'C'].entries()) {
      const payer = await this.addMember(i !== 3);
      for (const end of ends) await this.addPoint(payer, end, this.model.firstDay, random);
    }
  }

  protected async live(day: number): Promise<void> {
    await this.site.goToDay(day);
  }

  waitUntil(ms: number): void {
    setClock(Math.max(Date.now(), ms));
  }

  async prepareClose(lastDay: number): Promise<void> {
    await this.passDays(Math.max(0, lastDay + 1 - findToday()));
    await this.deliver(this.points, listDays(this.delivered + 1, lastDay));
    this.delivered = lastDay;
  }

  /** Imports a file with the energy of the two hours, by point and day. Returns its number. */
  async importFile(quantity: string, energy: Delivery['values']): Promise<number | undefined> {
    const version = new Date(Date.UTC(2020, 0) + ++this.serial * 1000).toISOString();
    const rows = [...energy].flatMap(([key, values]) => {
      const [point = '', day] = key.split(' ');
      const { startMs, clockMinutes } = createLocalDay('Europe/Vienna', Number(day), HOUR_MS);
      const direction = isGeneration(point) ? 'generation' : 'consumption';
      return clockMinutes.map((minute, i) => {
        const kwh = ((values[HOURS.indexOf(minute / 60)] ?? 0) / 1000).toFixed(3);
        const time = new Date(startMs + i * HOUR_MS).toISOString();
        return [time, point, direction, quantity, kwh, version, 60];
      });
    });
    if (rows.length === 0) return undefined;
    const text = `ts,point,direction,quantity,kwh,version,minutes\n${rows.join('\n')}\n`;
    const { importNext } = this;
    this.importNext = undefined;
    if (importNext !== undefined) return importNext(text);
    const uploads = [this.site.upload('values.csv', text)];
    const [file] = await this.site.call('data_import', { uploads, reading: { accept: ['jump'] } });
    assert.deepEqual(file?.questions, []);
    return file?.source;
  }

  /** Draws new values, which replace any earlier ones. */
  async deliver(points: readonly string[], days: readonly number[]): Promise<void> {
    const drawn = new Map<string, readonly number[]>();
    for (const day of days)
      for (const point of points) {
        const most = isGeneration(point) ? 9000 : 5000;
        const values = HOURS.map(() => STEP_WH * this.#random.below(most));
        this.model.values.set(`${point} ${day}`, values);
        drawn.set(`${point} ${day}`, values);
      }
    const id = await this.importFile('metered', drawn);
    if (id !== undefined) this.deliveries.push({ id, values: drawn });
  }

  async addPoint({ id }: Payer, end: string, from: number, random: Random): Promise<string> {
    const point = `POINT${++this.serial}${end}`;
    const hold = { member: id, point, from, to: Infinity, ...drawSettings(point, random) };
    await this.site.call('members_save', { id, points: [toForm(hold)] });
    this.model.holds.push(hold);
    return point;
  }

  async publishTariff(from: number, random: Random, leastCents = 8): Promise<void> {
    const drawGroup = () => ({
      buy: [leastCents + random.below(15), leastCents + random.below(15)],
      sell: 5 + random.below(8),
      monthlyFee: random.pick([0, 0, 250]),
    });
    const tariff = {
      from,
      vat: random.pick([0, 10, 20]) * this.model.vatFactor,
      creditVat: random.pick([13, 20]),
      groups: { standard: drawGroup(), reduced: drawGroup() },
    };
    const upload = this.site.upload('tariff.toml', formatTariff(tariff));
    if (this.delivered >= from && random.chance(0.3))
      await this.site.call('tariffs_preview', { upload });
    await this.site.call('tariffs_publish', { upload });
    this.model.tariffs.push(tariff);
  }

  /** Members who still have all their meters. */
  listResidents(): Payer[] {
    return this.members.filter(({ id }) => {
      const own = this.model.holds.filter(({ member }) => member === id);
      return own.some(({ to }) => to === Infinity);
    });
  }

  async move(payer: Payer, hasSuccessor: boolean, random: Random): Promise<void> {
    const own = this.model.holds.filter(({ member }) => member === payer.id);
    const day = this.pickDay(random, Math.max(...own.map(({ from }) => from)));
    const name = hasSuccessor ? `Member ${++this.serial}x` : undefined;
    const { successor } = await this.site.call('members_moveOut', {
      id: payer.id,
      day: formatDay(day),
      successorName: name,
    });
    if (successor !== undefined) await this.enrol(successor, name ?? '', random.chance(0.7));
    for (const hold of own.filter(({ to }) => to > day)) {
      if (successor !== undefined)
        this.model.holds.push({ ...hold, member: successor, from: day + 1 });
      hold.to = day;
    }
  }
}

export async function erase(books: SharingBooks, random: Random): Promise<void> {
  const { site, model } = books;
  const isConsumer = ({ id }: Payer) =>
    model.holds.every(({ member, point }) => member !== id || !isGeneration(point));
  const [payer] = random.one(books.listResidents().filter(isConsumer));
  // The others' shares are exact only while a day has lost at most one member.
  if (payer === undefined || model.erasedHolds.length > 0) return;
  await books.close(model.lastDay + 1, random);
  await catchUp(books, random);
  await checkCharges(books);
  const billed = model.holds
    .filter(({ member, from }) => member === payer.id && from <= model.lastDay)
    .map((hold) => ({ ...hold, to: Math.min(hold.to, model.lastDay) }));
  await books.move(payer, true, random);
  const { obstacles } = await site.call('members_previewErasure', { id: payer.id });
  const isPending = model.holds.every(
    ({ member, to }) => member !== payer.id || to < model.lastDay,
  );
  if (isPending) assert.notDeepEqual(obstacles, [], 'an erasure waits for a pending correction');
  // The others' shares follow a change of the member's values that no close has seen.
  for (const { point, to } of random.chance(0.5) ? billed : []) await books.deliver([point], [to]);
  await site.call('members_export', { id: payer.id });
  await site.call('members_erase', { id: payer.id, force: true });
  payer.isErased = true;
  model.holds = model.holds.filter(({ member }) => member !== payer.id);
  model.erasedHolds.push(...billed);
}

/** Bills a past day at prices above all others that a year draws. */
async function raisePrices(books: SharingBooks, random: Random): Promise<void> {
  const day = books.model.lastDay + 1;
  await books.prepareClose(day);
  await books.publishTariff(day, random, 100);
  await books.close(day, random);
  await checkCharges(books);
  const { run = 0 } = (await books.site.call('billing_runs', {})).runs[0] ?? {};
  const invoices = listDocuments(books.site.register, { run }).filter(({ document }) =>
    document.lines.some(({ unit, unitPrice }) => unit === 'kWh' && Number(unitPrice) >= 1),
  );
  const { number } = random.one(invoices)[0]?.document ?? assert.fail('nobody bought energy');
  const reasons = await verifyDocument(books, number);
  assert.ok(reasons.includes('errors.verify.raisedPrice'), `${number} hides a raised price`);
}

export const LAST_TOUR_STEPS: Record<string, Step<SharingBooks>> = { raisePrices };

export const SHARING_STEPS: Record<string, Step<SharingBooks>> = {
  erase,
  changePrices: (books, random) => books.publishTariff(books.pickDay(random), random),
  async changeKey(books, random) {
    const [from, key] = [
      books.pickDay(random),
      random.pick(['dynamic', 'static', 'priority'] as const),
    ];
    if (books.delivered >= from && random.chance(0.3))
      await books.site.call('tariffs_previewKey', { key });
    await books.site.call('tariffs_setKey', { key, from: formatDay(from) });
    books.model.key.push({ from, value: key });
  },
  async changeStatus(books, random) {
    const [payer, from] = [random.pick(books.members), books.pickDay(random)];
    const save = (details: object) =>
      books.site.call('members_save', { id: payer.id, details, since: formatDay(from) });
    if (random.chance(0.4)) {
      const group = random.pick(['standard', 'reduced']);
      payer.group.push({ from, value: group });
      return save({ group });
    }
    const [isLiable, rate] = [random.chance(0.7), random.pick([undefined, 13, 10])];
    payer.isLiable.push({ from, value: isLiable });
    payer.creditVat.push({ from, value: rate });
    return save({ vat: isLiable ? 'liable' : 'private', creditVat: `${rate ?? ''}` });
  },
  /** From a day within the next run, so that the run needs both statuses. */
  async passVatThreshold(books, random) {
    const { site, model } = books;
    const { member } = random.pick(model.holds.filter(({ point }) => isGeneration(point)));
    const payer = books.members.find(({ id }) => id === member) ?? assert.fail();
    const from = model.lastDay + 3;
    const value = !findOn(payer.isLiable, from - 1);
    const details = { vat: value ? 'liable' : 'private' };
    await site.call('members_save', { id: member, details, since: formatDay(from) });
    payer.isLiable.push({ from, value });
    await books.close(from, random);
    await checkCharges(books);
  },
  async changePoint(books, random) {
    const { site, model } = books;
    const hold = random.pick(model.holds);
    const from = Math.min(hold.to, books.pickDay(random, hold.from));
    const changed = { ...hold, ...drawSettings(hold.point, random) };
    const { points } = await site.call('members_get', { id: hold.member });
    const row = points.find(
      ({ id, from: first }) => id === hold.point && first === formatDay(hold.from),
    )?.row;
    if (row === undefined || JSON.stringify(changed) === JSON.stringify(hold)) return;
    await site.call('members_save', {
      id: hold.member,
      since: formatDay(from),
      points: [{ row, ...toForm(changed) }],
    });
    model.holds.push({ ...changed, from });
    hold.to = from - 1;
    model.holds = model.holds.filter((one) => one.from <= one.to);
  },
  async move(books, random) {
    const [payer] = random.one(books.listResidents());
    if (payer !== undefined)
      await books.move(payer, books.listResidents().length < 4 || random.chance(0.8), random);
  },
  async joinLate(books, random) {
    const { model } = books;
    const end =
      books.points.filter((one) => !isGeneration(one)).length < MAX_CONSUMPTION_POINTS ? 'C' : 'G';
    const from = books.pickDay(random);
    const point = await books.addPoint(await books.addMember(true), end, from, random);
    if (from <= model.lastDay && random.chance(0.5)) {
      await books.prepareClose(model.lastDay + 1);
      const early = books.site.call('billing_close', { to: formatDay(model.lastDay + 1) });
      await assert.rejects(early, { code: 'CHECK_FAILED' }, 'closed days are checked for gaps');
    }
    await books.deliver([point], listDays(from, books.delivered));
    books.joinedAfter.set(point, model.lastDay);
  },
  async replaceValues(books, random) {
    const [day, point] = [
      Math.min(books.pickDay(random), books.delivered),
      random.pick(books.points),
    ];
    const isLost = books.model.erasedHolds.some(
      (hold) => hold.point === point && covers(hold, day),
    );
    if (day >= books.model.firstDay && !isLost) await books.deliver([point], [day]);
  },
};

export const RARE_SHARING_STEPS: Record<string, Step<SharingBooks>> = {
  async enterOtherPrices({ site, members, model, serial }) {
    const prices = { buy: '0.30', sell: '0.05' };
    await site.call('members_setSupplier', { id: members[0]?.id ?? 0, prices });
    await site.call('reports_setSupplier', prices);
    const rows = [0, 1, 2].map((hour) => `2025-06-01T0${hour}:00:00Z,0.1${hour}`);
    const index = {
      name: `index${serial}`,
      upload: site.upload('prices.csv', `time,EUR/kWh\n${rows.join('\n')}\n`),
    };
    await site.call('tariffs_previewIndex', index);
    await site.call('tariffs_publishIndex', index);
    const createPrices = (price: string) => {
      const text = `time,EUR/kWh\n2099-01-01T00:00Z,${price}\n2099-01-01T01:00Z,0.1\n`;
      return { name: index.name, upload: site.upload('prices.csv', text) };
    };
    await site.call('tariffs_publishIndex', createPrices('0.2'));
    const { known, corrected } = await site.call('tariffs_correctIndex', createPrices('0.3'));
    assert.deepEqual([known, corrected], [1, 1]);
    await site.call('tariffs_previewKey', { key: 'static' });
    await site.call('tariffs_preview', {
      upload: site.upload('tariff.toml', formatTariff(model.tariffs[0] as Tariff)),
    });
    await site.call('data_day', { day: formatDay(model.firstDay) });
  },
};
