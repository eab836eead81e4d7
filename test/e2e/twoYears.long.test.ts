// Two years of a prepaid community from `busbar setup`, with default retention and a neighbour's
// machine. Two households move out and are erased, and a third one's home program is off for all
// that time. TEST_MARKET=metered runs it with hourly periods.
import assert from 'node:assert/strict';
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { unzipSync } from 'fflate';
import {
  findNeighbourPorts,
  joinCommunity,
  readInvitation,
} from '../../launcher/src/setup/join.js';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import { COMMUNITY } from '../../community/test/monthFiles.js';
import { toHex, u64be } from '../../core/src/bytes.js';
import { accountIdOf, parseAccount, printAccount } from '../../core/src/ids.js';
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';
import { buildTx } from '../../core/src/tx.js';
import { openClient } from '../../operator/src/connection/client.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { fastestBackend } from '../../platform/src/crypto/backend.js';
import { type Genesis, readGenesis } from '../../state/src/genesis/genesis.js';
import { searchFiles, nameBillRecord } from '../support/searchFiles.js';
import { SharedClock } from '../support/sharedClock.js';
import { until } from '../support/until.js';
import { retryWhenBusy } from '../../operator/src/connection/retryWhenBusy.js';
import { verifyPdf } from '../../community/src/invoicePdf/redraw.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { JoinedHome } from './joinedHome.js';

const market = (process.env.TEST_MARKET ?? 'call') as 'call';
const PERIOD_MS = market === 'call' ? DAY_MS : HOUR_MS;
const FIRST_DAY = Date.parse('2031-01-01') / DAY_MS;
/** The invoices and books that the law keeps. */
const KEPT_BY_LAW = / table (documents|document_statements)$/;
const FORMER_METER = '731904482659';
const clock = new SharedClock(Date.now() - FIRST_DAY * DAY_MS - 20 * HOUR_MS);

const formatKwh = (wh: bigint) => (Number(wh) / 1000).toFixed(3);
const createReference = () => randomBytes(16).toString('hex');
const connect = (dir: string) => retryWhenBusy(openClient({ dir }));

async function addHome(site: TestConsole, n: number) {
  const details = { name: `Member ${n}`, address: 'Side Road 2\n1010 Town' };
  const { id } = await site.call('members_save', { details });
  const [key, number] = [fastestBackend().keyPair(randomBytes(32)), `73190448265${n}`];
  const wh = BigInt(n * 171_234_567);
  const display = { import: formatKwh(wh), export: formatKwh(wh) };
  const limits = { maxImport: '17', maxExport: '17' };
  await site.call('meters_bind', {
    id,
    publicKey: toHex(key.publicKey),
    number,
    ...display,
    ...limits,
  });
  await site.call('members_topUp', { id, amount: '3000', reference: createReference() });
  const { account } = (await site.call('members_get', { id })).details;
  return { id, key, number, account, importWh: wh, exportWh: wh, readings: [wh], hasRoof: n === 1 };
}
type Home = Awaited<ReturnType<typeof addHome>>;

class Street {
  readonly site: TestConsole;
  readonly root: string;
  readonly genesis: Genesis;
  readonly centre: ReturnType<typeof connect>;
  homes: Home[] = [];
  #day = 0;
  #machine: ChildProcess | undefined;

  constructor(site: TestConsole) {
    [this.site, this.root, this.centre] = [site, dirname(site.dir), connect(site.dir)];
    this.genesis = readGenesis(JSON.parse(readFileSync(join(site.dir, 'genesis.json'), 'utf8')));
  }

  get neighbour() {
    return connect(join(this.root, 'neighbour'));
  }

  async addNeighbour() {
    const { address } = await this.site.call('neighbours_list', {});
    const { text } = await this.site.call('neighbours_invite', { name: 'next door', ...address });
    const { rpcPort } = await findNeighbourPorts(0);
    await joinCommunity(readInvitation(text), { dir: join(this.root, 'neighbour'), rpcPort });
    this.startNeighbour();
  }

  startNeighbour() {
    this.#machine = spawn(process.execPath, [
      PROGRAM,
      'start',
      '--dir',
      join(this.root, 'neighbour'),
    ]);
    for (const stream of [this.#machine.stdout, this.#machine.stderr])
      stream?.on('data', (text) => {
        this.site.log += text;
      });
  }

  async halt() {
    if (this.#machine?.kill()) await once(this.#machine, 'exit');
    await this.site.halt();
    writeFileSync(join(this.root, 'log.txt'), this.site.log);
  }

  async #report(home: Home, endMs: number) {
    home[home.hasRoof ? 'exportWh' : 'importWh'] += BigInt(9001 + this.#day);
    const [{ chainId }, { importWh, exportWh, key }] = [this.genesis, home];
    const sequence = BigInt(home.readings.push(importWh));
    const draft = {
      kind: 'reading',
      sender: accountIdOf(chainId, key.publicKey),
      validFrom: BigInt(Date.now() - 60_000),
      validUntil: BigInt(Date.now() + HOUR_MS / 2),
      salt: new Uint8Array(8),
      body: { market: '', endMs: BigInt(endMs), importWh, exportWh, sequence },
    };
    const { bytes, id } = buildTx(chainId, draft as never, (signed) => key.sign(signed));
    await this.centre.call('tx_submit', { bytes: toHex(bytes) });
    await until('a final reading', async () => {
      const found = await this.centre.call('tx_get', { id: toHex(id) });
      assert.notEqual(found.status, 'rejected', JSON.stringify(found));
      return found.status === 'final';
    });
  }

  /** Steps by just under two days, because a longer gap does not count as age. */
  async liveUntil(day: number) {
    while (this.#day < day) {
      this.#day += 2;
      const nowMs = (FIRST_DAY + this.#day) * DAY_MS + 20 * HOUR_MS - this.#day * 90_000;
      clock.jumpTo(nowMs);
      await until(
        'a block',
        async () => Number((await this.centre.call('node_status', {})).time) >= nowMs,
      );
      const date = new Date(nowMs);
      // From May on, the meters report twice a month, and each run bills a quarter.
      const isEarly = this.#day < 110;
      if (isEarly || [3, 4, 19, 20].includes(date.getUTCDate()))
        await Promise.all(
          this.homes.map((home) => this.#report(home, nowMs - (nowMs % PERIOD_MS))),
        );
      if (!isEarly && date.getUTCMonth() % 3 !== 0) continue;
      if (this.#day < 30 || ![9, 10].includes(date.getUTCDate())) continue;
      await this.site.signIn();
      const to = new Date(nowMs - date.getUTCDate() * DAY_MS).toISOString().slice(0, 10);
      await this.site.call('billing_close', { to });
      await this.waitForNeighbour();
    }
    await this.site.signIn();
  }

  async waitForNeighbour() {
    const { height } = await this.centre.call('node_status', {});
    await until(
      'the neighbour',
      async () =>
        Number((await this.neighbour.call('node_status', {})).height.final) >= Number(height.final),
    );
  }
}

function listNeedles(
  { chainId }: Genesis,
  [home, former]: [Home, JoinedHome],
  blocks: number,
): Record<string, Buffer[]> {
  const spell = (bytes: Uint8Array) => [Buffer.from(bytes), Buffer.from(toHex(bytes))];
  const meter = accountIdOf(chainId, home.key.publicKey);
  return {
    account: [Buffer.from(home.account), ...spell(parseAccount(home.account))],
    meter: [Buffer.from(printAccount(meter)), ...spell(meter), ...spell(home.key.publicKey)],
    home: [Buffer.from(former.account), ...spell(parseAccount(former.account))],
    number: [Buffer.from(home.number), Buffer.from(FORMER_METER)],
    bills: Array.from({ length: blocks }, (_, i) => nameBillRecord(BigInt(i + 1))),
    readings: home.readings.flatMap((wh) => [
      Buffer.from(u64be(wh)),
      Buffer.from(`${wh}`),
      Buffer.from(formatKwh(wh)),
    ]),
  };
}

/** Downloads every invoice again, now that the blocks of the first months are gone. */
async function verifyInvoices({ site, genesis }: Street): Promise<string[]> {
  const trust = knownGenesis(genesis, BigInt(Date.now()));
  const files: string[] = [];
  for (const { run } of (await site.call('billing_runs', {})).runs)
    for (const [name, bytes] of Object.entries(
      unzipSync(await site.download('billing_zip', { run })),
    )) {
      const checked = await verifyPdf(bytes, trust);
      if (typeof checked === 'string') assert.fail(`${name}: ${checked}`);
      const { faults, unchecked, statement } = checked;
      assert.deepEqual([faults, unchecked, statement !== undefined], [[], [], true], name);
      files.push(name);
    }
  return files;
}

async function erase({ site, centre, genesis }: Street, { id, account }: Home | JoinedHome) {
  const { available } = await centre.call('account_get', { account });
  const cents = BigInt(available) / 10n ** BigInt(genesis.priceDecimals + 1);
  const amount = (Number(cents) / 100).toFixed(2);
  const { name } = (await site.call('members_get', { id })).details;
  const preview = [PROGRAM, 'members', 'erase', name, '--dir', site.dir];
  assert.match(
    String(spawnSync(process.execPath, preview).stdout),
    RegExp(`balance is ${amount} EUR`),
  );
  await site.call('points_payOut', { id, amount, means: 'cash', reference: createReference() });
  await site.call('members_erase', { id, force: true });
}

/** The home has lost no money, says that records have expired, and checks its bills again. */
async function checkReturn(home: JoinedHome) {
  await home.start();
  await home.waitForStatus(/"notChecked":\[[^\]]*whose record has expired/);
  const { attention } = await home.waitForAudit();
  for (const text of attention)
    assert.match(text, /the meter has sent no value|Meters that have left your market .*: 2\./);
  const show = (month: string) => home.run('statement', '--dir', 'home', '--month', month);
  await assert.rejects(show('2031-02'), /history within reach begins on 2031-12/);
  assert.match(await show('2032-12'), /proved +block/);
  await home.stop();
}

function assertKnown(street: Street, needles: Record<string, Buffer[]>) {
  const before = searchFiles(street.root, needles);
  for (const place of ['community/data/store', 'community/backups', 'neighbour/data/store'])
    for (const name of ['account', 'meter', 'readings', 'bills', 'home'])
      assert.ok(
        before.some((find) => find.startsWith(`${name} in ${place}`)),
        `${name} in ${place}`,
      );
  assert.ok(
    before.some((find) => find.startsWith('number in community/') && !KEPT_BY_LAW.test(find)),
  );
  assert.deepEqual(
    before.filter((find) => /^number in .*store/.test(find)),
    [],
  );
}

test('retention 4: no file of either machine knows an erased household', async (t) => {
  const intervalMinutes = PERIOD_MS / 60_000;
  const site = await startTestConsole({
    market,
    intervalMinutes,
    zone: 'UTC',
    price: '0.19',
    consensus: { minBlockMs: 50 },
  });
  const street = new Street(site);
  t.after(() => street.halt().then(() => site.stop()));
  await site.call('settings_save', COMMUNITY);
  await street.addNeighbour();
  for (const n of [1, 2, 3]) street.homes.push(await addHome(site, n));
  const [absent, former] = [new JoinedHome(site), new JoinedHome(site)];
  t.after(() => Promise.all([absent.stop(), former.stop()]));
  await absent.join('Absent member', '10004');
  await former.join('Former member', FORMER_METER);
  await Promise.all([absent.start(), former.start()]);
  await street.liveUntil(2);
  for (const home of [absent, former]) await home.waitForAudit().then(() => home.stop());
  await street.liveUntil(50);

  const leaver = street.homes.pop() ?? assert.fail();
  const { id } = leaver;
  await site.call('members_endMeter', { id: former.id, import: '1000', export: '0' });
  await site.call('members_endMeter', {
    id,
    import: formatKwh(leaver.importWh),
    export: formatKwh(leaver.exportWh),
  });
  const { height } = await street.centre.call('node_status', {});
  await street.halt();
  const needles = listNeedles(street.genesis, [leaver, former], Number(height.final));
  assertKnown(street, needles);
  await site.start();
  street.startNeighbour();

  await street.liveUntil(102);
  for (const member of [leaver, former]) await erase(street, member);
  await street.liveUntil(700);
  // Only a start renews LevelDB's manifest, which can name a deleted key (retention 4).
  await street.halt();
  await site.start();
  street.startNeighbour();
  await street.liveUntil(740);

  for (const [client, days] of [
    [street.centre, 400],
    [street.neighbour, 45],
  ] as const)
    await until(`a history of ${days} days`, async () => {
      const keptDays =
        (Date.now() - Number((await client.call('chain_retention', {})).firstTime)) / DAY_MS;
      assert.ok(keptDays > days - 2);
      return keptDays < days + 3;
    });
  assert.ok((await verifyInvoices(street)).length >= 2 * 10 + 2);
  const { isAgreed, differences } = await site.call('points_compare', {});
  assert.deepEqual([isAgreed, differences.filter(({ kind }) => kind !== 'rounding')], [true, []]);
  execFileSync(process.execPath, [PROGRAM, 'points', 'audit', '--dir', site.dir], {
    encoding: 'utf8',
  });
  await checkReturn(absent);
  await street.halt();
  assert.deepEqual(
    searchFiles(street.root, needles).filter((find) => !KEPT_BY_LAW.test(find)),
    [],
  );
});
