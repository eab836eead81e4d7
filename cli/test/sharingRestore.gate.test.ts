// A register that is older or newer than its chain: repeating, adopting and abandoning runs.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { auditCommunity } from '../../community/src/billing/audit.js';
import { reissueDocuments } from '../../community/src/billing/reissue.js';
import { settleLostSeals } from '../../community/src/billing/restoreGaps.js';
import { sealDocuments } from '../../community/src/billing/seals.js';
import { addFreeLine, withdrawFreeLine } from '../../community/src/fees/freeLines.js';
import { findAdoption, findFirstCorrectableRun } from '../../community/src/invoices/adoptions.js';
import { listDocuments } from '../../community/src/invoices/documents.js';
import { recordRestore } from '../../community/src/invoices/runTable.js';
import { readBalance } from '../../community/src/ledger/balances.js';
import { openRegister } from '../../community/src/office/openRegister.js';
import { addMember } from '../../community/src/register/members.js';
import { listHolders, savePoint } from '../../community/src/register/points.js';
import { abandonRun } from '../../community/src/sharing/abandon.js';
import { adoptRuns } from '../../community/src/sharing/adopt.js';
import { openBooks } from '../../community/src/sharing/books.js';
import { findRunsOnChain } from '../../community/src/sharing/chainRuns.js';
import { closeRun } from '../../community/src/sharing/close.js';
import { findUnfinishedRun, listRuns } from '../../community/src/sharing/frozen.js';
import { listInvoices } from '../../community/src/sharing/invoices.js';
import { ProtocolError } from '../../core/src/errors.js';
import type { Actor } from '../../operator/src/signing/submit.js';
import { listRuns as listSeeds } from '../../test/seed.js';
import { copyFolder } from '../../test/support/copyFolder.js';
import { type DayRows, listAmounts, SharingCommunity } from './sharingCommunity.js';

const FIRST_DAY = parseDay('2025-05-01');
const nameDay = (index: number): string => formatDay(FIRST_DAY + index);

async function useCommunity(work: (community: SharingCommunity) => Promise<void>): Promise<void> {
  const community = await SharingCommunity.start({ members: [['1G'], ['2'], ['3']] });
  try {
    await work(community);
  } finally {
    await community.stop();
  }
}

function copyRegister({ node }: SharingCommunity, dir: string): string {
  const copy = mkdtempSync(node.file('copy-'));
  copyFolder(join(dir, 'register'), join(copy, 'register'));
  return copy;
}

const backUp = (community: SharingCommunity): string =>
  copyRegister(community, community.register.dir);

function restore(community: SharingCommunity, backup: string): void {
  const { now } = community.register;
  community.register.close();
  const register = openRegister(copyRegister(community, backup), { now });
  recordRestore(register);
  Object.assign(community, { register });
}

/** A new member gets a new secret each time, as after a restore. */
function enterMember({ register }: SharingCommunity, id: string, firstDay?: number): void {
  if (listHolders(register, id).length > 0) return;
  const member = addMember(register, { name: `Member ${id}` }).id;
  savePoint(register, { id, direction: 'consumption', member, firstDay });
}

/** The generator covers everybody, so a consumer buys exactly what they use. */
function createRows(index: number, kwh: Readonly<Record<string, number>>, version = 0): DayRows[] {
  return Object.entries({ '1G': 900, ...kwh }).map(([point, value]) => ({
    day: nameDay(index),
    point,
    kwh: { 12: String(value) },
    version: new Date(Date.UTC(2025, 6, 1, version)).toISOString(),
  }));
}

const CRASH = new ProtocolError('CHECK_FAILED', 'the process died');

/** An actor whose process dies once it has sent so many transactions. */
function interruptAfter(actor: Actor, transactions: number): Actor {
  let sent = 0;
  const call: Actor['client']['call'] = async (method, params) => {
    if (sent >= transactions) throw CRASH;
    if (method === 'tx_submit') sent++;
    return actor.client.call(method, params);
  };
  return { ...actor, client: { ...actor.client, call } };
}

const USE = { 2: 2, 3: 2, 4: 2 };

test('after a restore from before a newcomer, billing goes on and corrects the adopted day', () =>
  useCommunity(async (community) => {
    const backup = backUp(community);
    const enter = (): void => {
      enterMember(community, '4');
      community.import(...createRows(0, USE), ...createRows(1, USE));
    };
    enter();
    await community.close(nameDay(0));
    restore(community, backup);
    const { client } = community.actor;
    const [early] = await adoptRuns(community.register, client);
    assert.deepEqual([early?.kind, early?.bills, early?.isCorrectable], ['lost', 4, false]);
    restore(community, backup);
    enter();
    for (const day of [0, 1])
      await assert.rejects(community.close(nameDay(day)), {
        code: 'CONFLICT',
        message: /busbar sharing adopt/,
      });
    await assert.rejects(abandonRun(community.register, community.actor), /sharing adopt/);
    const next = await community.close(nameDay(1), { from: nameDay(1) });
    assert.deepEqual([next.run, next.adopted?.[0]?.isCorrectable], [2, true]);
    assert.match(next.invoices[0]?.number ?? '', /^[A-Z]{6}-2-0001$/);
    await assert.rejects(community.verifyBills(1), /without documents/);

    community.import(...createRows(0, { 4: 7 }, 1), ...createRows(2, USE));
    const corrections = listAmounts(await community.close(nameDay(2))).slice(4);
    assert.deepEqual(corrections, ['M1 correction -50', 'M4 correction 100']);
    const { document } = listDocuments(community.register).at(-1) ?? assert.fail();
    assert.match(document.remarks.join(), /^Corrects the billing of/);
    await community.verifyBills();
    const { faults, unchecked } = await community.audit();
    assert.deepEqual(faults, []);
    assert.match(unchecked.join(), /run 1: its commitments stay closed/);
  }));

test('market-sharing 3.9: an abandoned run keeps its days, which are billed later', () =>
  useCommunity(async (community) => {
    const { node, register, actor } = community;
    const key = ['--key', node.file('centre.json')];
    assert.equal(await node.refused('sharing', 'abandon', ...key), 'NOT_FOUND');
    assert.equal(await node.refused('sharing', 'adopt'), 'NOT_FOUND');
    community.import(...[0, 1, 2].flatMap((day) => createRows(day, { 2: 1, 3: 2 })));
    // Four parts of days, the invoices, the sources, the references, and the first day's sums.
    await assert.rejects(
      closeRun(register, interruptAfter(actor, 8), { to: nameDay(1), allowNoAddress: true }),
    );
    const readDay = (index: number) =>
      actor.client.call('sharing_day', { market: 'share', day: String(FIRST_DAY + index) });
    const published = (await readDay(0)).accepted;
    assert.equal(published?.consumption.count, '2');
    await node.json('sharing', 'abandon', ...key);
    assert.deepEqual((await readDay(0)).accepted, published);
    assert.equal((await readDay(1)).accepted?.consumption.count, '0');
    assert.deepEqual(listDocuments(register, { includesHeld: true }), []);

    enterMember(community, '4');
    community.import(...createRows(2, { 4: 0 }, 1));
    await assert.rejects(community.close(nameDay(2)), { code: 'CHECK_FAILED' });
    community.import(...createRows(0, { 4: 5 }, 1), ...createRows(1, { 4: 0 }, 1));
    assert.deepEqual(listAmounts(await community.close(nameDay(2))).slice(4), [
      'M1 correction -110',
      'M2 correction 40',
      'M3 correction 80',
      'M4 correction 100',
    ]);
    const { document } = listDocuments(register).at(-1) ?? assert.fail();
    assert.match(document.remarks.join(), /for which no invoice was sent/);
    await community.verifyBills();
    assert.deepEqual((await community.audit()).faults, []);
  }));

test('a lost correction that the register cannot reproduce is not billed again', () =>
  useCommunity(async (community) => {
    community.import(...[0, 1, 2].flatMap((day) => createRows(day, { 2: 1, 3: 2 })));
    await community.close(nameDay(0));
    const backup = backUp(community);
    community.import(...createRows(0, { 2: 4 }, 1));
    await community.close(nameDay(1));
    restore(community, backup);
    const [adoption] = await adoptRuns(community.register, community.actor.client);
    assert.deepEqual([adoption?.isCorrectable, adoption?.hasUnknownCorrections], [true, true]);
    community.import(...createRows(0, { 2: 4 }, 1));
    assert.equal((await community.close(nameDay(2))).correctionCents, 0n);
    assert.deepEqual((await community.audit()).faults, []);
  }));

test('market-sharing 3.10: no older register brings back invoices that a later run replaced', () =>
  useCommunity(async (community) => {
    const { actor } = community;
    const { client } = actor;
    const adopt = (unsentFrom?: number) => adoptRuns(community.register, client, { unsentFrom });
    community.import(...[0, 1, 2].flatMap((day) => createRows(day, { 2: 1, 3: 2 })));
    const before = backUp(community);
    await assert.rejects(
      closeRun(community.register, interruptAfter(actor, 1), {
        to: nameDay(0),
        allowNoAddress: true,
      }),
    );
    const frozen = backUp(community);
    await community.close(nameDay(0));
    await sealDocuments({ register: community.register, client, openCentre: async () => actor });
    const closed = backUp(community);
    restore(community, before);
    await adopt(1);
    assert.equal((await community.close(nameDay(1))).correctionCents, 30n);
    assert.deepEqual((await community.audit()).faults, []);
    for (const backup of [before, frozen, closed]) {
      restore(community, backup);
      const { register } = community;
      await assert.rejects(community.close(nameDay(backup === closed ? 2 : 0)), {
        code: 'CONFLICT',
        message: backup === closed ? /sharing adopt/ : /then go on without its documents/,
      });
      await assert.rejects(adopt(1), { code: 'USAGE' });
      assert.deepEqual(
        (await adopt()).map(({ kind, hasUnknownCorrections }) => [kind, hasUnknownCorrections]),
        [
          ['unsent', false],
          ['lost', false],
        ],
      );
      assert.deepEqual(listDocuments(register, { includesHeld: true }), []);
      assert.equal((await community.close(nameDay(2), { dryRun: true })).correctionCents, 0n);
      assert.deepEqual((await auditCommunity({ register, client })).faults, []);
    }
  }));

test('a free line that waited in the backup counts as billed by the lost run', () =>
  useCommunity(async (community) => {
    const addLine = (cents: bigint) =>
      addFreeLine(community.register, { member: 2, text: 'Key', cents, vatPpm: 0n });
    const adoptAndPreview = async (unsentFrom: number | 'none') => {
      await adoptRuns(community.register, community.actor.client, { unsentFrom });
      const { fees = [] } = await community.close(nameDay(1), { dryRun: true });
      return fees.map(({ totalCents }) => totalCents);
    };
    community.import(...[0, 1].flatMap((day) => createRows(day, { 2: 1, 3: 2 })));
    const id = addLine(500n);
    const backup = backUp(community);
    await community.close(nameDay(0));
    restore(community, backup);
    addLine(7n);
    assert.deepEqual(await adoptAndPreview('none'), [7n]);
    assert.throws(() => withdrawFreeLine(community.register, id), { code: 'CONFLICT' });
    assert.deepEqual(await adoptAndPreview(1), [507n]);
  }));

test('a chain that has lost a run gets it again from the newer register', () =>
  useCommunity((lost) =>
    useCommunity(async (older) => {
      lost.import(...[0, 1].flatMap((day) => createRows(day, { 2: 1, 3: 2 })));
      await lost.close(nameDay(0));
      restore(older, backUp(lost));
      assert.equal((await older.close(nameDay(1))).run, 2);
      await older.verifyBills(1);
      assert.deepEqual((await older.audit()).faults, []);
    }),
  ));

for (const [own, published] of [
  [0, 1],
  [1, 0],
] as const)
  test(`a run to day ${own} in the register and ${published} on the chain is adopted`, () =>
    useCommunity((lost) =>
      useCommunity(async (older) => {
        for (const one of [lost, older])
          one.import(...[0, 1, 2].flatMap((day) => createRows(day, { 2: 1, 3: 2 })));
        await lost.close(nameDay(own));
        await older.close(nameDay(published));
        restore(older, backUp(lost));
        await assert.rejects(older.close(nameDay(2)), /another last day.*sharing adopt/);
        await assert.rejects(adoptRuns(older.register, older.actor.client), /--replace/);
        await adoptRuns(older.register, older.actor.client, { replace: true });
        await older.close(nameDay(2));
        assert.equal(readBalance(older.register, 'member:3'), 120n, '6 kWh at 0.20');
        assert.deepEqual((await older.audit()).faults, []);
      }),
    ));

test('a close defers corrections while a lost seal is unexplained, and loses none', () =>
  useCommunity(async (community) => {
    const { actor } = community;
    const openOffice = () => ({
      register: community.register,
      client: actor.client,
      openCentre: async () => actor,
    });
    community.import(...[0, 1, 2].flatMap((day) => createRows(day, { 2: 1, 3: 2 })));
    await community.close(nameDay(0));
    await sealDocuments(openOffice());
    const backup = backUp(community);
    await reissueDocuments(openOffice(), {
      run: 1,
      reason: 'New address',
      includesUnchanged: true,
    });
    await sealDocuments(openOffice());
    restore(community, backup);
    community.import(...createRows(0, { 2: 5, 3: 2 }, 1));
    for (const [day, cents] of [
      [1, 40n],
      [2, 140n],
    ] as const) {
      if (day === 2) await settleLostSeals(openOffice());
      await community.close(nameDay(day));
      assert.equal(readBalance(community.register, 'member:2'), cents);
      assert.deepEqual((await community.audit()).faults, []);
    }
  }));

/** What an operator has on paper, and what the members have received. */
class Drill {
  readonly outcomes = new Set<string>();
  readonly #community: SharingCommunity;
  readonly #draw: (below: number) => number;
  readonly #files: DayRows[][] = [];
  readonly #newcomers = new Map<string, number>();
  /** kWh by day and consumer: the newest values, and those that must have been billed. */
  readonly #values: Record<string, number>[] = [];
  readonly #due: Record<string, number>[] = [];
  readonly #received = new Map<string, ReturnType<typeof listInvoices>[number]['data']>();
  readonly #releasedRuns = new Set<number>();
  readonly #backups: string[] = [];

  constructor(community: SharingCommunity, draw: (below: number) => number) {
    this.#community = community;
    this.#draw = draw;
  }

  #deliver(day: number, kwh: Record<string, number>): void {
    this.#values[day] = { ...this.#values[day], ...kwh };
    this.#files.push(createRows(day, kwh, this.#files.length));
    this.#community.import(...(this.#files.at(-1) ?? []));
  }

  #backUp(): void {
    this.#backups.push(backUp(this.#community));
  }

  /** A close, and what the members receive of it. */
  async #close(to: string): Promise<void> {
    const { register } = this.#community;
    const { run, outcome } = await this.#community.close(to);
    const isKnown = this.#releasedRuns.has(run);
    this.outcomes.add(isKnown && outcome === 'closed' ? 'repeated' : outcome);
    this.#release(run);
    const first = findFirstCorrectableRun(register);
    for (const one of listRuns(register)) {
      const isFinal = one.run < first || findAdoption(register, one.run)?.isCorrectable === false;
      for (let day = one.firstDay - FIRST_DAY; day <= one.lastDay - FIRST_DAY; day++)
        if (!isFinal && !isKnown && outcome !== 'unchanged')
          this.#due[day] = { ...this.#values[day] };
    }
  }

  #release(run: number): void {
    for (const { data } of listInvoices(this.#community.register, { run })) {
      assert.deepEqual(this.#received.get(data.number) ?? data, data, 'a number was used twice');
      this.#received.set(data.number, data);
      this.#releasedRuns.add(run);
    }
  }

  async #adopt(): Promise<void> {
    const { register, actor } = this.#community;
    const { closed } = await findRunsOnChain(await openBooks(register, actor.client));
    const unsent = closed.find((one) => one.mayBeSent && !this.#releasedRuns.has(one.run));
    const adopted = await adoptRuns(register, actor.client, { unsentFrom: unsent?.run });
    for (const { kind, isCorrectable, hasUnknownCorrections } of adopted)
      this.outcomes.add(`${kind}${isCorrectable && !hasUnknownCorrections ? '' : ' and final'}`);
  }

  /** Closes up to `to` with the remedies that the refusals name, chosen at random. */
  async #recover(to: string): Promise<void> {
    for (let attempt = 0, next = to; attempt < 20; attempt++) {
      const refusal = await this.#close(next).catch((error: ProtocolError) => error);
      if (refusal === undefined && next === to) return;
      next = to;
      if (refusal === undefined) continue;
      const { register, actor } = this.#community;
      const named = /close --to (\S+),|to (\S+), was interrupted/.exec(refusal.message);
      if (named !== null && this.#draw(3) > 0) next = named[1] ?? named[2] ?? '';
      else if (/sharing adopt/.test(refusal.message)) await this.#adopt();
      else if (!/sharing abandon/.test(refusal.message)) throw refusal;
      else
        await abandonRun(register, interruptAfter(actor, 1 + this.#draw(12))).then(
          () => this.outcomes.add('gave up'),
          (error: Error) => (/sharing adopt/.test(error.message) ? this.#adopt() : undefined),
        );
    }
    assert.fail('no remedy led on');
  }

  async runMonth(): Promise<void> {
    const community = this.#community;
    const draw = this.#draw;
    const first = this.#values.length;
    this.#backUp();
    if (draw(2) === 0) this.#newcomers.set(String(4 + this.#newcomers.size), FIRST_DAY + first);
    for (const [id, day] of this.#newcomers) enterMember(community, id, day);
    const consumers = ['2', '3', ...this.#newcomers.keys()];
    for (let day = first, last = first + draw(3); day <= last; day++)
      this.#deliver(day, Object.fromEntries(consumers.map((id) => [id, 1 + draw(9)])));
    const late = draw(3 * first + 1);
    if (late < first) this.#deliver(late, { 2: (this.#values[late]?.[2] ?? 0) + 1 + draw(5) });
    if (draw(2) === 0) this.#backUp();
    const to = nameDay(this.#values.length - 1);
    const transactions = 3 * (this.#values.length - first) + 3;
    if (draw(4) === 0) await this.#close(to);
    else {
      const dying = interruptAfter(community.actor, 1 + draw(transactions));
      await assert.rejects(closeRun(community.register, dying, { to, allowNoAddress: true }));
      if (draw(2) === 0) this.#backUp();
    }
    if (draw(5) > 0) {
      restore(community, this.#backups[draw(this.#backups.length)] ?? '');
      for (const [id, day] of this.#newcomers) enterMember(community, id, day);
      for (const rows of this.#files) community.import(...rows);
    } else if (findUnfinishedRun(community.register) && draw(2) === 0)
      await abandonRun(community.register, community.actor).catch(() => this.#adopt());
    await this.#recover(to);
    for (const { run } of listRuns(community.register)) this.#release(run);
    // A repeated close bills what it billed before, so only a new one settles what is due.
    this.#deliver(this.#values.length, Object.fromEntries(consumers.map((id) => [id, 1])));
    await this.#close(nameDay(this.#values.length - 1));
    await this.#check();
  }

  async #check(): Promise<void> {
    const billed: Record<string, number> = {};
    for (const { member, boughtMicroKwh } of this.#received.values()) {
      const id = member.name.replace('Member ', '');
      if (id !== '1') billed[id] = (billed[id] ?? 0) + Number(boughtMicroKwh) / 1e6;
    }
    const due: Record<string, number> = {};
    for (const [day] of this.#values.entries())
      for (const [id, kwh] of Object.entries(
        this.#due[day] ?? assert.fail(`day ${day} is unbilled`),
      ))
        due[id] = (due[id] ?? 0) + kwh;
    assert.deepEqual(billed, due);
    await this.#community.verifyBills();
    assert.deepEqual((await this.#community.audit()).faults, []);
  }
}

for (const { seed, count, isFixed } of listSeeds(Number(process.env.BUSBAR_CASES ?? 4), 2))
  test(`any interruption and any older register bill every Wh once (seed ${seed})`, async () => {
    const outcomes = new Set<string>();
    for (let i = 0; i < count; i++)
      await useCommunity(async (community) => {
        const { view } = community.node;
        const submit = view.submitTx.bind(view);
        const refused: unknown[] = [];
        // The chain refuses a second version of a day, but by then the nodes have seen it.
        view.submitTx = async (bytes) => {
          const result = await submit(bytes);
          if (result.status === 'rejected') refused.push(result);
          return result;
        };
        const drill = new Drill(community, createDraw(`${seed} ${i}`));
        for (let month = 0; month < 3; month++)
          await drill.runMonth().catch((cause: unknown) => {
            throw new assert.AssertionError({
              message: `case ${i}, month ${month}: ${(cause as Error).stack}`,
            });
          });
        assert.deepEqual(refused, []);
        for (const outcome of drill.outcomes) outcomes.add(outcome);
      });
    const expected = ['abandoned', 'gave up', 'lost', 'repeated', 'resumed'];
    if (isFixed)
      assert.deepEqual(
        expected.filter((one) => !outcomes.has(one)),
        [],
      );
  });

function createDraw(seed: string): (below: number) => number {
  let count = 0;
  return (below) =>
    createHash('sha256').update(`${seed} ${count++}`).digest().readUInt32BE() % below;
}
