// Four validators under `busbar run` and two homes go through one fault after another. At each step
// every page, command and Prometheus must say what the test has done, and nothing else.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Page } from 'playwright-core';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../core/src/time.js';
import { readNodes } from '../../home/src/link/knownNodes.js';
import { addressIn, connectTo } from '../../operator/src/connection/client.js';
import { linkTo } from '../../operator/src/connection/showPage.js';
import { noBrowser, openBrowser } from '../browser.js';
import { Disk } from '../drill/disk.js';
import { readClock } from '../support/followClock.js';
import { SharedClock, writeClock } from '../support/sharedClock.js';
import { until } from '../support/until.js';
import { FourMachines } from './fourMachines.js';
import { createStepper, tradeOnce } from './fourMachinesTrade.js';
import { HomeViews } from './homeViews.js';
import { noNamespaces } from './namespaces.js';
import { noPrometheus, openPage, ValidatorViews } from './stateViews.js';

const NAMES = ['centre', 'machine-2', 'machine-3', 'machine-4'] as const;
type Name = (typeof NAMES)[number];

/** What one machine must report. `down`: its node has stopped, but its Prometheus runs. */
type Truth =
  | { readonly state: 'well' | 'cut off' | 'down' | 'wrong clock' }
  | { readonly state: 'goes on' | 'halted'; readonly missing: readonly Name[] };

const WELL: Truth = { state: 'well' };
/** The line of `why` that says what consensus waits for. */
const WAITING = /^ {2}\w+: (idle:|height \d+, round)/;
const WEBHOOK = `require('node:http').createServer((request, response) =>
  request.on('data', (text) => console.log('WEBHOOK ' + text)).on('end', () => response.end()),
).listen(8000, '127.0.0.1');`;

process.env.TZ = 'UTC';
// All periods of the test fall on one day, from about 06:00 UTC. That day is yesterday, because
// the browser keeps the real time and refuses blocks from its future.
const clock = new SharedClock((Date.now() % DAY_MS) + 18 * HOUR_MS);
const community = new FourMachines({ hasUsualPorts: true });
const views = new Map<Name, ValidatorViews>();
const homes: HomeViews[] = [];
let [browser, operate, disk] = [] as unknown as [Browser, Page, Disk | undefined];

after(async () => {
  await browser?.close();
  for (const { machine } of community.hosts) await machine.killPrograms();
  disk?.remove();
  await community.close();
});

const find = (name: Name): ValidatorViews => views.get(name) ?? assert.fail(name);
const listHosts = (...names: readonly Name[]) => names.map((name) => find(name).host);
const ownClock = (): string => join(community.folder, 'machine-4.clock');

function describeExpected(name: Name, truth: Truth) {
  const missing = 'missing' in truth ? truth.missing : [];
  const names = missing.join(' ');
  return {
    well: { title: 'Blocks are being made', why: 'blocks are being made', alerts: [] },
    'goes on': {
      title: 'Trading and billing go on, but a validator is missing',
      why: 'blocks are being made, but one more failure would halt the chain',
      alerts: [
        `BusbarOneFailureFromHalt: ${names} is missing, and one more failure would halt the chain`,
      ],
    },
    halted: {
      title: 'Trading and billing have stopped',
      why: 'no block is being made',
      alerts: [
        `BusbarNoBlock: ${name} reports that the chain has halted. Missing validators: ${names}`,
      ],
    },
    'cut off': {
      title: 'This machine is cut off from the others',
      why: 'no block arrives: this node is cut off from the others',
      alerts: [`BusbarNodeCutOff: ${name} is not connected to any other node`],
    },
    'wrong clock': {
      title: 'Busbar is running, but has a fault',
      why: 'blocks are being made, but one more failure would halt the chain',
      alerts: [`BusbarClockOff: The clock of ${name} differs from the others`],
    },
    down: {
      title: 'This machine does not respond',
      why: undefined,
      alerts: ['BusbarNodeDown: 127.0.0.1:9400 does not respond'],
    },
  }[truth.state];
}

const listNamed = (text: string): string[] => NAMES.filter((name) => text.includes(name));

/** Waits until `read` gives what is expected. */
async function expectSoon<T>(what: string, read: () => Promise<T>, expected: T): Promise<void> {
  const endMs = performance.now() + 2 * MINUTE_MS;
  for (; ; await sleep(1500)) {
    const found = await read();
    if (JSON.stringify(found) === JSON.stringify(expected)) return;
    if (performance.now() > endMs) assert.deepEqual({ [what]: found }, { [what]: expected });
  }
}

/** The title, and for each message the machines that it names. */
async function readPage(page: Page) {
  const notes = await page.locator('.diagnosis .note').allInnerTexts();
  return { title: await page.locator('h1').innerText(), notes: notes.map(listNamed) };
}

let overview: Page | undefined;

/** The overview's entries about the chain. It stays open for as long as its session lasts. */
async function readConsole() {
  const { site } = community;
  if (!(await overview?.locator('.opening').isVisible())) {
    await Promise.all([overview?.close(), site.signIn()]);
    overview = await openPage(browser, `${site.url}console/`, site.signInScript);
  }
  const list = (overview ?? assert.fail()).locator('.section:has(.attention)');
  const [text = ''] = await list.allInnerTexts();
  if (!/needs? you/.test(text)) return undefined;
  const entries = await list.locator('#halted, #degraded, #offline').allInnerTexts();
  return entries.map((entry) => ({ title: entry.split('\n')[0], named: listNamed(entry) }));
}

async function checkValidator(name: Name, truth: Truth): Promise<void> {
  const own = find(name);
  const { title, why, alerts } = describeExpected(name, truth);
  // A machine that is cut off knows of nobody, but suggests asking about the centre.
  const hinted = truth.state === 'cut off' ? ['centre'] : [];
  const missing: string[] = 'missing' in truth ? [...truth.missing] : hinted;
  await expectSoon(`Prometheus on ${name}`, () => own.listAlerts(), alerts);
  const hasNote = truth.state !== 'well' && truth.state !== 'down';
  const notes = hasNote ? [missing] : [];
  if (name === 'centre')
    await expectSoon('the console', readConsole, hasNote ? [{ title, named: missing }] : []);
  else if (truth.state === 'wrong clock')
    await own.page.getByText('This machine’s clock is wrong').waitFor();
  else await expectSoon(`the page of ${name}`, () => readPage(own.page), { title, notes });
  if (name === 'machine-2') {
    const shown = { title: truth.state === 'well' ? 'All well' : title, notes };
    await expectSoon('Operate', () => readPage(operate), shown);
  }
  if (why === undefined) return assert.match(await own.run('why'), /RPC_UNREACHABLE/);
  const readWhy = async () => {
    const [summary, ...causes] = (await own.run('why'))
      .trim()
      .split('\n')
      .filter((line) => !WAITING.test(line) && !line.startsWith('busbar: CHECK_FAILED'));
    return {
      summary,
      notes: truth.state === 'wrong clock' ? causes.map(() => []) : causes.map(listNamed),
    };
  };
  await expectSoon(`why on ${name}`, readWhy, { summary: why, notes });
}

/** Machines that are switched off have no entry. */
async function check(truths: Partial<Record<Name, Truth>>, isPaused = false): Promise<void> {
  for (const [name, truth] of Object.entries(truths)) await checkValidator(name as Name, truth);
  const outage = isPaused
    ? { page: ['noBlocks'], status: ['trading has paused: a node responds'] }
    : { page: [], status: [] };
  for (const home of homes) await expectSoon(`the ${home.name}`, () => home.readOutage(), outage);
}

const tellAll = (truth: Truth, ...except: readonly Name[]) =>
  Object.fromEntries(NAMES.flatMap((name) => (except.includes(name) ? [] : [[name, truth]])));

/** One period after a recovery, nothing reports a fault, and each home's figures agree. */
async function checkRecovery(): Promise<void> {
  await community.waitForMesh();
  const { advanceTo, nowMs, market } = createStepper(community, clock, community.hosts);
  await advanceTo(nowMs + market.periodMs);
  await check(tellAll(WELL));
  for (const home of homes) await checkAmounts(home);
}

/** Each home's total at its last check. */
const totals = new Map<string, number>();

async function checkAmounts(home: HomeViews): Promise<void> {
  let amounts = await home.readAmounts();
  const before = totals.get(home.name) ?? 0;
  // Until the home has fetched the newest settlement, its views agree on the total before it.
  const agrees = () =>
    Number(amounts.total[0]) > before &&
    Object.values(amounts).every((texts) => new Set(texts).size === 1);
  await until(
    () =>
      `the amounts of the ${home.name} agree on more than ${before}: ${JSON.stringify(amounts)}`,
    async () => {
      if (!agrees()) amounts = await home.readAmounts();
      return agrees();
    },
  );
  assert.ok(Number(amounts.saved[0]) > 0, 'the homes have traded');
  totals.set(home.name, Number(amounts.total[0]));
}

/** Lets periods pass without a block, slowly enough for the homes to read their meters. */
async function passPeriods(count: number): Promise<void> {
  for (let step = 0; step < 3 * count; step++) {
    clock.jumpTo(Date.now() + 5 * MINUTE_MS);
    await sleep(1500);
  }
}

async function startBusbar(name: Name): Promise<void> {
  const shared = process.env.TEST_CLOCK;
  if (name === 'machine-4') process.env.TEST_CLOCK = ownClock();
  const started = find(name).startBusbar(browser);
  process.env.TEST_CLOCK = shared;
  await started;
}

async function switchOn(name: Name): Promise<void> {
  find(name).host.machine.plugIn();
  find(name).startPrometheus();
  await startBusbar(name);
}

/** machine-4 follows the shared clock through a link, which a file of its own can replace. */
function setClockAhead(aheadMs: number): void {
  const shared = clock.env.TEST_CLOCK ?? assert.fail();
  const next = `${ownClock()}.new`;
  if (aheadMs === 0) symlinkSync(shared, next);
  else writeClock(next, { aheadMs: readClock(shared).aheadMs + aheadMs });
  renameSync(next, ownClock());
}

function moveToOwnDisk(dir: string): Disk {
  const own = new Disk(join(community.folder, 'disk'));
  mkdirSync(join(own.path, 'data'));
  cpSync(join(dir, 'data'), join(own.path, 'data'), { recursive: true });
  rmSync(join(dir, 'data'), { recursive: true });
  symlinkSync(join(own.path, 'data'), join(dir, 'data'));
  return own;
}

async function setUp(): Promise<void> {
  await community.setUp();
  const listNodes = async () =>
    community.homes.flatMap(({ dir }) => readNodes(dir).map(({ name }) => name));
  await expectSoon('the nodes of the homes', listNodes, Array(2).fill(NAMES.slice(0, 2)).flat());
  browser = await openBrowser();
  setClockAhead(0);
  for (const [index, name] of NAMES.entries()) {
    const host = community.hosts[index] ?? assert.fail();
    views.set(name, new ValidatorViews(host, community.folder));
    const token = await find(name).prepare();
    const monitor = connectTo({ url: host.rpcUrl, token });
    await assert.rejects(monitor.call('session_get', {}), /lacks the scope read/);
    await host.machine.killPrograms();
    if (name === 'machine-3') disk = moveToOwnDisk(host.dir);
    await switchOn(name);
  }
  const { dir, rpcUrl, client } = find('machine-2').host;
  const { chainId: chain } = await client.call('node_status', {});
  const { token } = addressIn(dir, undefined);
  operate = await openPage(browser, linkTo({ url: rpcUrl, token, chain, view: 'operate' }));
  for (const home of community.homes) homes.push(await HomeViews.open(community, home, browser));
  await community.waitForMesh();
}

async function setUpWebhook(): Promise<void> {
  const { page, host } = find('machine-2');
  host.machine.spawn([process.execPath, '-e', WEBHOOK]);
  await page.getByRole('link', { name: 'Alerts' }).click();
  await page.getByRole('button', { name: 'Set up' }).last().click();
  await page.locator('input[name=secret]').fill('no address');
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  await page
    .getByRole('dialog')
    .getByText(/https:\/\//)
    .waitFor();
  await page.locator('input[name=secret]').fill('http://127.0.0.1:8000/');
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  await community.waitUntil('the test alert', () => listSentAlerts().length === 1);
  await page.getByRole('link', { name: 'Status' }).click();
}

const listSentAlerts = (): string[] =>
  [...find('machine-2').host.machine.log.matchAll(/^WEBHOOK (.*)$/gm)].map(
    ([, json = '']) => JSON.parse(json).text,
  );

/** The page's newest blocks have the signers of their certificates, and so never the centre. */
async function checkSigners(page: Page): Promise<void> {
  const read = async () => {
    const rows = await page.locator('.signed-blocks li').allInnerTexts();
    return rows.map(listNamed);
  };
  await expectSoon('the signers', read, Array(5).fill(NAMES.slice(1)));
}

function partition(side: readonly Name[], verb: 'add' | 'del'): void {
  for (const name of NAMES)
    for (const other of NAMES.filter((one) => side.includes(one) !== side.includes(name)))
      find(name).host.machine.configure(
        `ip route ${verb} blackhole ${find(other).host.machine.ip}`,
      );
}

const STEPS: Readonly<Record<string, () => Promise<void>>> = {
  async 'all is well'() {
    await tradeOnce(community, clock, community.hosts);
    await check(tellAll(WELL));
    const role = await find('machine-3').page.locator('.machine-role').innerText();
    assert.match(role, /is the validator machine-3.* signature is in \d+ of the last \d+ blocks/);
    await setUpWebhook();
  },
  async 'the centre is off'() {
    await find('centre').host.machine.powerOff();
    await tradeOnce(community, clock, listHosts('machine-2', 'machine-3', 'machine-4'));
    await check(tellAll({ state: 'goes on', missing: ['centre'] }, 'centre'));
    for (const page of [find('machine-3').page, operate]) await checkSigners(page);
    const doctor = await find('machine-2').run('doctor');
    assert.match(doctor, /machine-2/);
    assert.equal(doctor.match(/centre \(since \d{4}-.*not connected/g)?.length, 1, doctor);
    assert.doesNotMatch(doctor, /A second machine|neighbour-|has been offline/);
  },
  async 'a second validator is off, so the chain halts'() {
    await find('machine-4').host.machine.powerOff();
    await passPeriods(3);
    const missing = ['centre', 'machine-4'] as const;
    await check(tellAll({ state: 'halted', missing }, ...missing), true);
    await community.waitUntil('an alert of the halt', () => listSentAlerts().length > 1);
    const [, ...sent] = listSentAlerts();
    assert.equal(sent.length, 1);
    assert.match(sent.join(), /^Busbar machine-2: No blocks arrive.*centre \(since.*machine-4 \(/);
    for (const name of missing) await switchOn(name);
    await checkRecovery();
  },
  async 'the network splits into two halves'() {
    const [left, right] = [
      ['centre', 'machine-3'],
      ['machine-2', 'machine-4'],
    ] as const;
    partition(left, 'add');
    await passPeriods(2);
    const truths = {
      ...tellAll({ state: 'halted', missing: right }, ...right),
      ...tellAll({ state: 'halted', missing: left }, ...left),
    };
    await check(truths, true);
    partition(left, 'del');
    await checkRecovery();
  },
  async 'one machine is cut off'() {
    partition(['machine-4'], 'add');
    const others = tellAll({ state: 'goes on', missing: ['machine-4'] }, 'machine-4');
    await check({ ...others, 'machine-4': { state: 'cut off' } });
    partition(['machine-4'], 'del');
    await checkRecovery();
  },
  async 'a disk is full'() {
    const { host } = find('machine-3');
    disk?.fill();
    const { step } = createStepper(community, clock, listHosts('centre', 'machine-2', 'machine-4'));
    await community.waitUntil('the node stops', async () =>
      /STORE_WRITE/.test(host.machine.log) ? true : step().then(() => false),
    );
    const others = tellAll({ state: 'goes on', missing: ['machine-3'] }, 'machine-3');
    await check({ ...others, 'machine-3': { state: 'down' } });
    disk?.free();
    await startBusbar('machine-3');
    await checkRecovery();
  },
  async 'a clock is wrong'() {
    setClockAhead(5 * MINUTE_MS);
    const others = tellAll({ state: 'goes on', missing: ['machine-4'] }, 'machine-4');
    await check({ ...others, 'machine-4': { state: 'wrong clock' } });
    await find('machine-2').page.getByText('machine-4 has a wrong clock').waitFor();
    setClockAhead(0);
    await checkRecovery();
  },
};

const skip = noNamespaces || noBrowser || noPrometheus;
test('every view says what is true, through faults and recoveries', { skip }, async (t) => {
  await setUp();
  for (const [name, work] of Object.entries(STEPS)) {
    let hasPassed = false;
    await t.test(name, async () => {
      await work();
      hasPassed = true;
    });
    // Each step builds on the one before.
    if (!hasPassed) break;
  }
});
