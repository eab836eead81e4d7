// Random histories of registrations, factors, moves and revocations. The register must agree with
// the grid operator, whether its answers come in order, shuffled and twice, or for lost requests.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatDay } from '../../bills/src/sharing/calendar.js';
import { MINUTE_MS } from '../../core/src/time.js';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { listRuns } from '../../test/seed.js';
import { queueRequests, type RequestForm } from '../src/eda/ask.js';
import { listPointRows } from '../src/eda/overview.js';
import { queueListRequests } from '../src/eda/plan.js';
import { readHour } from '../src/eda/requestTable.js';
import { readEdaSettings } from '../src/eda/survey.js';
import { listWaiting } from '../src/inbox/waiting.js';
import { moveOut } from '../src/office/memberForm.js';
import { changeHold, coversDay, listHolders } from '../src/register/points.js';
import { saveDelivery } from '../src/register/values.js';
import { EdaRegister, START } from './edaRegister.js';
import { namePoint } from './mockGrid.js';

/** The second one has a prefix that is no grid operator's id, and no direction in the lists. */
const POINTS = [namePoint(1), namePoint(2).replace('9999', '9990')] as const;
const DAYS = 30;
const TABLES = ['points', 'eda_pending', 'eda_requests', 'eda_replays'];
type Mode = 'ordered' | 'shuffled' | 'lost';

const seen = new Set<string>();

/** Its choices depend only on the seed and the grid operator, so all modes have one history. */
class History {
  readonly site = new EdaRegister();
  /** Who has asked last for each point, and whose each consent is. */
  readonly applicants = new Map<string, number>();
  readonly owners = new Map<string, number | undefined>();
  /** Until this day, a request about the point is under way. */
  readonly busy = new Map<string, number>();
  readonly #random: Random;
  readonly #order: Random;
  readonly #mode: Mode;

  constructor(seed: number, mode: Mode) {
    [this.#random, this.#order, this.#mode] = [createRandom(seed), createRandom(seed + 1), mode];
  }

  /** Reads the mailbox, and stores values for the days that are held and past. */
  catchUp(): void {
    const { register, mails, grid } = this.site;
    const copies = mails.map(({ xml }) => ({ xml: xml.replace('"false"', '"true"') }));
    const shuffled = [...mails, ...copies].map((mail) => ({ mail, place: this.#order.next() }));
    shuffled.sort((a, b) => a.place - b.place);
    this.site.read(this.#mode === 'shuffled' ? shuffled.map(({ mail }) => mail) : mails);
    mails.length = 0;
    const [id = '', day] = [POINTS[0], grid.today - 1];
    const series = { id, day, direction: 'consumption', quantity: 'metered' } as const;
    if (grid.find(id, day))
      saveDelivery(register, series, { source: 1, versionMs: 1, data: new Uint8Array(9) });
  }

  async ask(form: RequestForm, mayBeLost = true): Promise<void> {
    const { register, grid } = this.site;
    const before = TABLES.map((table) => register.all<object>(`SELECT * FROM ${table}`));
    const gridOperator = this.site.findRow(form.point).question?.gridOperators[0];
    if (gridOperator) seen.add('question');
    queueRequests(register, [{ ...form, gridOperator }]);
    const isSent = (await this.site.send()) > 0;
    this.busy.set(form.point, isSent ? grid.today : grid.today + 1);
    seen.add(`${form.kind} ${isSent ? 'at once' : 'later'}`);
    if (this.#mode !== 'lost' || !isSent || !mayBeLost) return;
    for (const [i, table] of TABLES.entries()) {
      register.run(`DELETE FROM ${table}`);
      for (const values of before[i]?.map(Object.values) ?? [])
        register.run(`INSERT INTO ${table} VALUES (${values.map(() => '?')})`, ...values);
    }
  }

  async register(point: string): Promise<void> {
    const [{ grid }, random] = [this.site, this.#random];
    this.catchUp();
    if (!this.applicants.has(point))
      this.applicants.set(
        point,
        this.site.addPoint(point, random.pick([undefined, grid.today + 3])),
      );
    if (random.chance(0.15)) grid.refusals.set(point, 185);
    // After an end, the request itself says who is to hold the point.
    const isEntered = this.site.findRow(point).offers[0]?.isDue;
    seen.add(isEntered ? 'entered' : 'again');
    await this.ask({ point, kind: 'register', percent: random.pick([100, 80]) }, isEntered);
  }

  async changeFactor(point: string): Promise<void> {
    const [{ grid, register }, random] = [this.site, this.#random];
    const day = grid.today + (readHour(this.site.nowMs) > 17 ? 2 : 1);
    const percent = random.pick(
      [25, 50, 100].filter((one) => one !== grid.findPercent(point, day)),
    );
    this.catchUp();
    const hold = listHolders(register, point).find((one) => coversDay(one, day)) ?? assert.fail();
    if (random.chance(0.5)) {
      changeHold(register, hold, { ...hold, factorPpm: BigInt(percent * 10_000) }, day);
      return this.ask({ point, kind: 'factor' });
    }
    if (random.chance(0.3)) grid.refusals.set(point, 188);
    return this.ask({ point, kind: 'factor', percent });
  }

  async end(point: string): Promise<void> {
    const [{ grid, register }, random] = [this.site, this.#random];
    const day = formatDay(grid.today + 1 + random.below(3));
    this.catchUp();
    if (random.chance(0.3)) return this.ask({ point, kind: 'end', day });
    const successor = random.chance(0.6) ? 'Successor' : undefined;
    const next = moveOut(register, { id: this.applicants.get(point) ?? 0, day, successor });
    if (next) this.applicants.set(point, next.id);
    if (next) seen.add('successor');
    assert.equal(this.site.findRow(point).offers[0]?.isDue, true);
    return this.ask({ point, kind: 'end' });
  }

  async step(point: string): Promise<void> {
    const [{ grid }, random] = [this.site, this.#random];
    const last = grid.participations.findLast((one) => one.point === point);
    if ((this.busy.get(point) ?? 0) >= grid.today) return;
    if (grid.applications.has(point)) {
      const name = grid.today % 2 === 0 ? 'ZUSTIMMUNG_ECON' : 'ABLEHNUNG_ECON';
      if (random.chance(0.2)) return grid.decline(point, 172, name);
      grid.consent(point);
      this.owners.set(grid.participations.at(-1)?.consent ?? '', this.applicants.get(point));
    } else if (last === undefined || last.last < grid.today) await this.register(point);
    else if (last.last > START + 1000 && last.first <= grid.today) {
      const choice = random.below(5);
      if (choice === 0) grid.revoke(point, grid.today + random.below(3), 'AUFHEBUNG_CCMI');
      else await (choice === 1 ? this.end(point) : this.changeFactor(point));
    }
  }

  async play(): Promise<unknown> {
    const [{ site }, random] = [this, this.#random];
    site.grid.prefixes.push('AT009990');
    site.grid.withoutDirection.add(POINTS[1]);
    await site.requestList();
    for (let day = START; day < START + DAYS + 2; day++) {
      site.goTo(day);
      if (random.chance(0.15)) queueListRequests(site.register, readEdaSettings(site.register));
      await site.send();
      site.goTo(day, random.pick([11, 11, 20]));
      for (const point of day < START + DAYS ? random.some(POINTS, 0.6) : []) {
        site.nowMs += MINUTE_MS;
        await this.step(point);
      }
      if (this.#mode !== 'shuffled') this.catchUp();
    }
    this.catchUp();
    this.check();
    return [
      site.listHolds(),
      listPointRows(site.register).map(({ state, member }) => [state, member]),
    ];
  }

  check(): void {
    const { grid, register } = this.site;
    for (const point of POINTS)
      for (let day = START - 1; day < START + DAYS + 9; day++) {
        const hold = listHolders(register, point).find((one) => coversDay(one, day));
        assert.deepEqual(
          [hold?.member, hold && Number(hold.factorPpm) / 10_000],
          [this.owners.get(grid.find(point, day)?.consent ?? ''), grid.findPercent(point, day)],
          `${point} on day ${day - START}`,
        );
      }
    for (const { point, state, difference, isPending } of listPointRows(register)) {
      assert.equal(difference, undefined);
      assert.equal(state === 'waiting', grid.applications.has(point));
      if (grid.find(point, grid.today) && !isPending) assert.equal(state, 'active');
    }
    assert.deepEqual(listWaiting(register), []);
  }
}

for (const { seed: first, count, isFixed } of listRuns(4))
  test(`the register is right in ${count} histories from seed ${first}`, async () => {
    for (let seed = first; seed < first + count; seed++) {
      const results = [];
      for (const mode of ['ordered', 'shuffled', 'lost'] as const) {
        const history = new History(seed, mode);
        using _ = history.site;
        results.push(
          await history.play().catch((cause) => assert.fail(`${seed}, ${mode}: ${cause.stack}`)),
        );
      }
      assert.deepEqual(results.slice(1), [results[0], results[0]], `seed ${seed}`);
    }
    if (isFixed)
      assert.equal(
        [...seen].sort().join(),
        'again,end at once,entered,factor at once,factor later,question,register at once,successor',
      );
  });
