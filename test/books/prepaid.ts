// A private grid whose households prepay. Its meters report every hour, and count at night.
import assert from 'node:assert/strict';
import { referenceOf } from '../../bills/src/payment/reference.js';
import type { PrepaidSite, TestHome } from '../../community/test/prepaidSite.js';
import { toHex, utf8ToBytes } from '../../core/src/bytes.js';
import { parseAccount } from '../../core/src/ids.js';
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';
import { submitTx } from '../../operator/src/signing/submit.js';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { bookPayment, catchUp, assignAll } from './bank.js';
import { Books, formatCents, type Payer, type Step } from './books.js';
import { addUp } from './fraction.js';
import { formatDay, listDays, type PrepaidModel } from './model.js';
import { findToday, Site } from './site.js';
import { keepUp } from '../../community/src/billing/runs.js';

interface Home {
  readonly payer: Payer;
  readonly registers: TestHome;
  /** Top-ups less payouts. */
  pointsCents: bigint;
}

export const POINTS_PER_CENT = 100_000;

const formatKwh = (wh: bigint): string => (Number(wh) / 1000).toFixed(3);
const drawReference = (random: Random): string => toHex(random.bytes(16));

export class PrepaidBooks extends Books<PrepaidModel> {
  readonly homes: Home[] = [];
  readonly grid: PrepaidSite;
  #random = createRandom(0);

  constructor(grid: PrepaidSite, model: PrepaidModel) {
    super(new Site(grid), model);
    this.grid = grid;
    grid.call = (name, params) => this.site.call(name, params);
  }

  async begin(random: Random): Promise<void> {
    this.#random = createRandom(random.next());
    this.model.creditVat = random.pick([13, 20]);
    const terms = {
      vatPercent: `${random.pick([0, 20]) * this.model.vatFactor}`,
      creditVatPercent: `${this.model.creditVat}`,
    };
    await this.site.call('billing_setTerms', terms);
    for (let i = 0; i < 3; i++) {
      const name = `Member ${++this.serial}x`;
      await this.enrolHome(await this.grid.addHome(name), name, random);
    }
  }

  async enrolHome(id: number, name: string, random: Random): Promise<void> {
    const { site, model, grid } = this;
    const payer = await this.enrol(id, name, this.homes.length < 2);
    payer.since = Math.max(model.firstDay, findToday());
    await site.call('fees_setMembership', { member: id, since: formatDay(payer.since) });
    const home = { payer, registers: grid.homes.get(id) ?? assert.fail(), pointsCents: 0n };
    this.homes.push(home);
    // Further homes may run into arrears.
    await this.topUp(home, this.homes.length < 3 ? 90_000n : 3000n, random);
  }

  async topUp(home: Home, cents: bigint, random: Random): Promise<void> {
    await this.site.call('members_topUp', {
      id: home.payer.id,
      amount: formatCents(cents),
      reference: drawReference(random),
    });
    home.pointsCents += cents;
  }

  protected async live(lastDay: number): Promise<void> {
    for (const day of listDays(findToday() + 1, lastDay)) {
      const flows = new Map<number, { wh: number; fundsCents: number }>();
      const { accounts } = await this.site.office.client.call('account_list', {});
      for (const [i, { payer, registers }] of this.homes.entries()) {
        const { available } = accounts.find(({ account }) => account === registers.account) ?? {};
        const wh = this.#random.below(15_000) * (i === 0 ? -1 : 1);
        flows.set(payer.id, { wh, fundsCents: Number(available) / POINTS_PER_CENT });
      }
      this.model.flows.set(day, flows);
      const endMs = day * DAY_MS + 3 * HOUR_MS;
      this.grid.passPeriods(Math.ceil((endMs - Date.now()) / HOUR_MS), (id, atMs) => {
        const wh = BigInt(atMs === endMs - 2 * HOUR_MS ? (flows.get(id)?.wh ?? 0) : 0);
        return wh < 0n ? { exportWh: -wh } : { importWh: wh };
      });
    }
  }

  /** The clock of this community is that of its chain. */
  waitUntil(ms: number): void {
    while (Date.now() < ms) this.grid.passPeriods(1, () => ({ importWh: 0n }));
  }

  prepareClose(lastDay: number): Promise<void> {
    return this.passDays(Math.max(0, lastDay + 1 - findToday()));
  }

  /** Every payment has become points, and the ledger's points account equals the chain's. */
  async checkPoints(random: Random): Promise<void> {
    const { site, model } = this;
    await catchUp(this, random);
    await site.call('bank_topups_issue', {});
    // The treasurer has to confirm payments that are as old as expired blocks.
    await assignAll(this, random);
    await site.call('bank_topups_issue', {});
    await keepUp(site.office);
    await site.call('points_reconcile', {});
    const { isAgreed, differences, pending } = await site.call('points_compare', {});
    assert.ok(isAgreed, differences.map(({ kind, cents }) => `${kind} ${cents}`).join());
    assert.deepEqual(pending, []);
    const roster = await site.call('points_balances', {});
    const days = listDays(model.firstDay, findToday());
    const held = addUp(
      this.homes.flatMap(({ payer, pointsCents }) => [
        pointsCents,
        ...days.map((day) => model.settle(payer.id, day).times(-1)),
      ]),
    );
    const shown = roster.heldCents - roster.arrearsCents;
    assert.ok(
      held.minus(shown).isWithin(2 * this.homes.length),
      `homes hold ${held}, not ${shown}`,
    );
  }
}

export const PREPAID_STEPS: Record<string, Step<PrepaidBooks>> = {
  topUpInCash: (books, random) =>
    books.topUp(random.pick(books.homes), random.amount(100n, 9000n), random),
  async topUpByTransfer(books, random) {
    const home = random.pick(books.homes);
    const { id: member, name, iban } = home.payer;
    const cents = random.pick([2000n, 5000n]);
    const text = random.chance(0.7)
      ? referenceOf(parseAccount(home.registers.account))
      : 'For my balance';
    bookPayment(books, { cents, name, iban, text }, { kind: 'topup', member });
    home.pointsCents += cents;
  },
  async payOut(books, random) {
    const [home = assert.fail()] = books.homes;
    const [cents, way] = [
      random.amount(100n, 900n),
      random.pick(['cash', 'bank', 'request'] as const),
    ];
    home.pointsCents -= cents;
    // Redeemed points are owed to the member until a file pays them.
    if (way !== 'cash') home.payer.openingCents -= cents;
    if (way !== 'request')
      return books.site.call('points_payOut', {
        id: home.payer.id,
        amount: formatCents(cents),
        means: way,
        reference: drawReference(random),
      });
    books.grid.requestPayout(home.payer.id, cents);
    // The request outlasts the retention.
    if (random.chance(0.3)) {
      await books.close(findToday() + 2, random);
      await books.passDays(2);
    }
    return books.site.call('bank_requests_accept', {});
  },
  async issueBehindTheBooks(books, random) {
    const { site } = books;
    const [home, centre] = [random.pick(books.homes), await site.office.openCentre()];
    const amount = 1500n * 10n ** BigInt(centre.scale.money - 2);
    const body = {
      market: '',
      account: parseAccount(home.registers.account),
      amount,
      reference: utf8ToBytes(`by hand ${++books.serial}`),
    };
    await submitTx(centre, { kind: 'issue', body: body as never }, { wait: true });
    home.pointsCents += 1500n;
    await site.call('points_reconcile', {});
    const settle = () =>
      site.call('points_settle', { member: home.payer.id, cents: 1500n, against: 'cash' });
    await books.site.call('bank_topups_issue', {});
    await settle();
    for (const { source } of (await site.call('points_compare', {})).settled.slice(0, 1))
      await site.call('points_unsettle', { source });
    await settle();
  },
  checkPoints: (books, random) => books.checkPoints(random),
  async changePrices({ site, model }, random) {
    const from = findToday() + 3;
    const value = {
      price: 15 + random.below(8),
      retail: 25 + random.below(9),
      feedIn: 5 + random.below(4),
    };
    const prices = Object.fromEntries(
      Object.entries(value).map(([name, cents]) => [name, formatCents(cents)]),
    );
    const proposal = { market: 'spot', from: formatDay(from), prices };
    if (!(await site.attempt('tariffs_previewProposal', proposal, ['USAGE', 'CONFLICT']))) return;
    if (!(await site.attempt('tariffs_propose', proposal, ['OUT_OF_ORDER', 'CONFLICT']))) return;
    await site.call('tariffs_withdraw', { market: 'spot' });
    // Where the withdrawal stands, the bills must show the earlier prices.
    if (value.price % 4 === 0) return;
    await site.call('tariffs_propose', proposal);
    model.prices.push({ from, value });
  },
  async correctStatus({ site, homes, model }, random) {
    const [{ payer } = assert.fail()] = homes;
    const [isLiable, rate, from] = [
      random.chance(0.7),
      random.pick([undefined, 10]),
      model.firstDay,
    ];
    const details = { vat: isLiable ? 'liable' : 'private', creditVat: `${rate ?? ''}` };
    await site.call('members_save', { id: payer.id, details, since: formatDay(from) });
    payer.isLiable.push({ from, value: isLiable });
    payer.creditVat.push({ from, value: rate });
    // A prepaid close corrects nothing by itself.
    for (const { run } of (await site.call('billing_runs', {})).runs)
      await site.call('billing_reissue', { run, reason: 'Wrong VAT status' });
  },
  async replaceMeter(books, random) {
    const { payer, registers } = random.pick(books.homes);
    if (findToday() <= books.model.firstDay) return;
    const old = {
      oldImport: formatKwh(registers.importWh),
      oldExport: formatKwh(registers.exportWh),
    };
    await books.site.call('meters_replace', {
      id: payer.id,
      number: `2000${++books.serial}`,
      ...old,
      import: '0',
      export: '0',
    });
    Object.assign(registers, { importWh: 0n, exportWh: 0n });
    await books.passDays(1);
  },
};

export const RARE_PREPAID_STEPS: Record<string, Step<PrepaidBooks>> = {
  async runTheGrid(books) {
    const { site, model } = books;
    await books.passDays(2);
    const {
      payer: { id },
      registers,
    } = books.homes[1] ?? assert.fail();
    await site.call('meters_readings', { id });
    // A wrong correction, and its own correction.
    for (const error of [10n, 0n]) {
      const reading = {
        import: formatKwh(registers.importWh - error),
        export: formatKwh(registers.exportWh),
      };
      await site.call('meters_correct', { id, endMs: findToday() * DAY_MS + HOUR_MS, ...reading });
    }
    const { firstDay = formatDay(model.firstDay) } = await site.call('retention_get', {});
    await site.call('supplier_compare', {
      from: firstDay,
      to: formatDay(findToday() - 2),
      import: '100',
    });
    await site.call('reports_market', { days: 7 });
    for (const isSuspended of [true, false])
      await site.call('members_suspend', { id, isSuspended });
    const periods = { centreDays: 4, nodeDays: 3 };
    await site.call('retention_preview', periods);
    await site.call('retention_propose', periods);
  },
};
