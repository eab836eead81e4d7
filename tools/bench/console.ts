// The console of a sharing community: its views, a month's work and the memory of its node. The
// node is the bundled program in a process of its own, whose CPU time and memory Linux reports.
// Run: npm run bench -- console [--members 50,500] [--years 5] [--json] [--keep]
// `--against DIR` only compares the idle memory with another built checkout's, at the first size.
// With `--overview [--rounds 3]`, it compares the first view after a restart or erasure instead.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { defineMeta } from '../../community/src/register/database.js';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import { COMMUNITY, YEAR } from '../../community/test/monthFiles.js';
import type { Route } from '../../community/src/console/route.js';
import { ROUTES } from '../../community/src/console/routeTable.js';
import { openBrowser } from '../../test/browser.js';
import { type ConsolePage, openConsolePage, type View } from './support/consoleViews.js';
import { compareIdleMemory, MS_PER_TICK, readCpuMs, readMiB } from './support/idleMemory.js';
import { addYears } from './support/ledgerYears.js';
import { formatMemberList, formatReport } from './support/consoleFiles.js';

const CLOSED = `${YEAR}-07`;
const OPEN = `${YEAR}-08`;
const PDFS = "the run's PDFs";
const { values } = parseArgs({
  options: {
    members: { type: 'string', default: '50,500' },
    years: { type: 'string', default: '5' },
    against: { type: 'string' },
    overview: { type: 'boolean', default: false },
    rounds: { type: 'string', default: '3' },
    json: { type: 'boolean', default: false },
    // Leaves the community's folder, for a profiler.
    keep: { type: 'boolean', default: false },
  },
});

interface Step {
  readonly name: string;
  readonly wallMs: number;
  readonly cpuMs: number;
  /** After the step. */
  readonly residentMb: number;
  readonly peakMb: number;
}

interface Result {
  readonly members: number;
  readonly steps: readonly Step[];
  readonly idleMb: number;
  readonly peakMb: number;
  /** While the run's PDFs were written and downloaded. */
  readonly pdfPeakMb: number;
  readonly ledgerEntries: number;
}

type Work = () => Promise<unknown>;

const FIRST_YEAR = Number(YEAR) - Number(values.years);

/** What a link or a choice within a view opens. */
const INNER_VIEWS: readonly View[] = [
  { name: 'Energy, all years', hash: `#/energy?from=${FIRST_YEAR}-01-01&to=${YEAR}-12-31` },
  { name: 'one member', hash: '#/members/5' },
  { name: 'import of members', hash: '#/members/import' },
  { name: 'Meter data, closed month', hash: `#/data?month=${CLOSED}` },
  { name: 'Invoices, open month', hash: '#/billing/open' },
  { name: 'Invoices, closed month', hash: '#/billing/1' },
  { name: 'one block', hash: '#/explorer/block/2' },
];
const OVERVIEW = '#/overview';

const IDLE_CHECK_MS = 2500;
/** A node that only makes empty blocks stays below this in that time. */
const IDLE_CPU_MS = 100;

/** A write is followed by a backup, whose time belongs to the step that wrote. */
async function waitUntilIdle(site: TestConsole): Promise<void> {
  for (let beforeMs = -Infinity; readCpuMs(site.pid) - beforeMs > IDLE_CPU_MS;) {
    beforeMs = readCpuMs(site.pid);
    await setTimeout(IDLE_CHECK_MS);
  }
}

const QUERY_PARAMS = [
  {},
  { member: 1 },
  { id: 1 },
  { run: 1 },
  { search: 'Member' },
  { kind: 'debit' },
];

/** Every query that takes one of those parameters, so that a new view is measured too. */
function listQueries(site: TestConsole): [string, Work][] {
  return Object.entries(ROUTES as Record<string, Route>).flatMap(
    ([name, route]): [string, Work][] => {
      const params = QUERY_PARAMS.find((one) => route.params.safeParse(one).success);
      if (route.access !== 'operator' || route.describe || route.isLong || !params) return [];
      return [[name, async () => (await site.post(name, params)).arrayBuffer()]];
    },
  );
}

/** Until everything is shown and the newest invoice's proof has arrived (web/src/member). */
async function visitPage(site: TestConsole, token: string): Promise<string> {
  const { invoices } = await site.call('member_home', {}, token);
  const number = invoices[0]?.number ?? '';
  const loadEnergy = async (month: string): Promise<void> => {
    const span = { from: `${month}-01`, to: `${month}-31` };
    if ((await site.call('member_energy', span, token)).isPending) await loadEnergy(month);
  };
  const loadProof = async (): Promise<void> => {
    await site.call('member_genesis', {}, token);
    await site.call('member_headers', {}, token);
    await site.call('member_proof', { number }, token);
  };
  const spare = site.call('member_spare', {}, token);
  await Promise.all([loadEnergy(OPEN), loadEnergy(CLOSED), loadProof(), spare]);
  return number;
}

class Stopwatch {
  readonly steps: Step[] = [];
  readonly #site: TestConsole;

  constructor(site: TestConsole) {
    this.#site = site;
  }

  async time<Value>(name: string, work: () => Promise<Value>, writes = false): Promise<Value> {
    const site = this.#site;
    // This resets the peak that Linux reports (proc(5)).
    writeFileSync(`/proc/${site.pid}/clear_refs`, '5');
    const [startMs, startCpuMs] = [performance.now(), readCpuMs(site.pid)];
    const value = await work();
    const wallMs = Math.round(performance.now() - startMs);
    if (writes) await waitUntilIdle(site);
    const cpuMs = readCpuMs(site.pid) - startCpuMs;
    const [residentMb, peakMb] = [readMiB(site.pid, 'VmRSS'), readMiB(site.pid, 'VmHWM')];
    this.steps.push({ name, wallMs, cpuMs, residentMb, peakMb });
    console.error(`${name}: ${cpuMs} ms of CPU, up to ${peakMb} MiB`);
    return value;
  }

  /** Counts the backup that follows too. */
  timeAction<Value>(name: string, work: () => Promise<Value>): Promise<Value> {
    return this.time(name, work, true);
  }
}

interface Bench {
  readonly site: TestConsole;
  readonly members: number;
  readonly watch: Stopwatch;
}

async function importMonth({ site, members, watch }: Bench, name: string, month: string, seed = 0) {
  const uploads = [await site.upload(`${month}.csv`, formatReport(members, month, seed))];
  const [file] = await watch.timeAction(name, () => site.call('data_import', { uploads }));
  assert.equal(file?.days, 31, file?.notes.join());
}

/** Returns the number of ledger entries. */
async function measureMonth(bench: Bench, bookYears = addYears): Promise<number> {
  const { site, members, watch } = bench;
  await site.call('settings_save', COMMUNITY);
  const upload = await site.upload('members.csv', formatMemberList(members, `${CLOSED}-01`));
  await watch.timeAction('import the members', () =>
    site.call('members_importList', { upload, mayChangePayment: true }),
  );
  await importMonth(bench, 'import a month', CLOSED);
  await watch.time('preview', () => site.call('billing_preview', { month: CLOSED }));
  const close = () => site.call('billing_close', { month: CLOSED });
  assert.ok((await watch.timeAction('close', close)).documents >= members);
  const ledgerEntries = bookYears(site.dir, Number(values.years), CLOSED);
  await site.signIn();
  // The first action after an upgrade does the same.
  await watch.timeAction("seal and back up the years' documents", () =>
    site.call('backups_create', {}),
  );
  if (!values.overview)
    await watch.timeAction(PDFS, () => site.download('billing_zip', { run: 1 }));
  await importMonth(bench, 'import the next month', OPEN);
  return ledgerEntries;
}

/** Nothing that the server has computed is in its memory afterwards. */
async function restart({ site }: Bench): Promise<void> {
  await site.halt();
  await site.start();
  await waitUntilIdle(site);
}

async function measurePersonalPage(bench: Bench): Promise<void> {
  const { site, watch } = bench;
  const tokens: string[] = [];
  for (const id of [1, 2]) {
    const issue = () => site.call('members_issueLink', { id });
    const { url } = await watch.timeAction(`issue link ${id}`, issue);
    tokens.push(new URLSearchParams(new URL(url).hash.slice(1)).get('link') ?? '');
  }
  const [first = '', second = ''] = tokens;
  await restart(bench);
  const visit = () => visitPage(site, first);
  const number = await watch.time('personal page, after a restart', visit);
  await watch.time('personal page, next visitor', () => visitPage(site, second));
  await watch.time("a member's PDF", () => site.download('member_invoice', { number }, first));
}

/** A write has that effect. The backup that follows it would count for the next view. */
async function forgetSums({ site }: Bench): Promise<void> {
  await site.useOffice(({ register }) =>
    register.writeMeta(defineMeta('benchmark', z.number()), performance.now()),
  );
  await waitUntilIdle(site);
}

async function measureViews(bench: Bench, page: ConsolePage): Promise<void> {
  const { site, watch } = bench;
  await restart(bench);
  await watch.time('view Overview, after a restart', () => page.open(OVERVIEW));
  for (const { name, hash } of [...(await page.listViews()), ...INNER_VIEWS]) {
    // The server keeps some sums until the next write, so no view may profit from the one before.
    await forgetSums(bench);
    await watch.time(`view ${name}`, () => page.open(hash));
  }
  for (const [name, ask] of listQueries(site)) await watch.time(`query ${name}`, ask);
  await importMonth(bench, 'import the closed month again', CLOSED, 1);
  await restart(bench);
  await watch.time('view Overview, corrections, restart', () => page.open(OVERVIEW));
  await watch.time('preview, with corrections', () =>
    site.call('billing_preview', { month: OPEN }),
  );
}

async function measure(site: TestConsole, members: number): Promise<Result> {
  const bench = { site, members, watch: new Stopwatch(site) };
  const idleMb = readMiB(site.pid, 'VmRSS');
  const ledgerEntries = await measureMonth(bench);
  await measurePersonalPage(bench);
  const browser = await openBrowser();
  try {
    await measureViews(bench, await openConsolePage(browser, site));
  } finally {
    await browser.close();
  }
  const { steps } = bench.watch;
  const peakMb = Math.max(...steps.map((step) => step.peakMb));
  const pdfPeakMb = steps.find(({ name }) => name === PDFS)?.peakMb ?? 0;
  return { members, steps, idleMb, peakMb, pdfPeakMb, ledgerEntries };
}

/** Starts and stops the node, so that two builds can take turns. */
async function measureOverview(bench: Bench, page: ConsolePage, erased: number): Promise<void> {
  const { site, watch } = bench;
  const view = (when: string) => watch.time(`Overview, ${when}`, () => page.open(OVERVIEW));
  await restart(bench);
  await view('after a restart');
  await view('again');
  await forgetSums(bench);
  await view('after a write');
  const erase = () => site.call('members_erase', { id: erased, force: true });
  await watch.timeAction('erase a member', erase);
  await view('after an erasure');
  await site.halt();
}

/** Each build keeps its own books, in which a closed month has corrections. Reports medians. */
async function compareOverview(against: string, members: number): Promise<object[]> {
  const load = (path: string) => import(`${pathToFileURL(resolve(against, 'dist', path))}.js`);
  const own = { startTestConsole, addYears };
  const other: typeof own = {
    ...(await load('community/test/console')),
    ...(await load('tools/bench/support/ledgerYears')),
  };
  const benches: Bench[] = [];
  const browser = await openBrowser();
  try {
    for (const build of [own, other]) {
      const site = await build.startTestConsole();
      const bench = { site, members, watch: new Stopwatch(site) };
      benches.push({ ...bench, watch: new Stopwatch(site) });
      await measureMonth(bench, build.addYears);
      await importMonth(bench, 'import the closed month again', CLOSED, 1);
      await site.halt();
    }
    for (let round = 1; round <= Number(values.rounds); round++)
      for (const bench of benches)
        await measureOverview(bench, await openConsolePage(browser, bench.site), round);
  } finally {
    await browser.close();
    for (const { site } of benches) await site.stop();
  }
  return [...new Set(benches[0]?.watch.steps.map(({ name }) => name))].map((name) => {
    const [cpuMs = 0, otherMs = 0] = benches.map(({ watch }) => {
      const times = watch.steps.flatMap((step) => (step.name === name ? step.cpuMs : []));
      return times.sort((a, b) => a - b)[times.length >> 1];
    });
    return { name, members, cpuMs, otherMs, ratio: Number((cpuMs / otherMs).toFixed(2)) };
  });
}

/** CPU time of the last size over that of the first. */
function computeRatio(results: readonly Result[], place: number): number {
  const [small = 0, large = 0] = [0, -1].map((at) => results.at(at)?.steps[place]?.cpuMs);
  return Number((large / Math.max(small, MS_PER_TICK)).toFixed(1));
}

assert.ok(!values.overview || values.against !== undefined, '--overview needs --against');
if (values.against !== undefined) {
  const compare = values.overview ? compareOverview : compareIdleMemory;
  const rows = await compare(values.against, Number.parseInt(values.members, 10));
  if (values.json) console.log(JSON.stringify(rows));
  else console.table(rows);
  process.exit();
}

const results: Result[] = [];
for (const members of values.members.split(',').map(Number)) {
  assert.ok(Number.isInteger(members) && members >= 5, '--members takes numbers from 5');
  const site = await startTestConsole();
  try {
    results.push(await measure(site, members));
  } finally {
    await (values.keep ? site.halt() : site.stop());
    if (values.keep) console.error(`kept ${site.dir}`);
  }
}
const names = results[0]?.steps.map(({ name }) => name) ?? [];
const cpuRatios = Object.fromEntries(names.map((name, i) => [name, computeRatio(results, i)]));
if (values.json) console.log(JSON.stringify({ results, cpuRatios }));
else {
  const printRow = (name: string, format: (result: Result) => string, ratio = ''): void =>
    console.log(
      name.padEnd(40) +
        results.map((one) => format(one).padStart(30)).join('') +
        ratio.padStart(11),
    );
  printRow('members', ({ members }) => `${members}`, 'CPU ratio');
  printRow('', () => 'elapsed, CPU, resident after');
  for (const [i, name] of names.entries()) {
    const format = ({ steps }: Result): string =>
      `${steps[i]?.wallMs} ms, ${steps[i]?.cpuMs} ms, ${steps[i]?.residentMb} MB`;
    printRow(name, format, String(cpuRatios[name]));
  }
  printRow('ledger entries', ({ ledgerEntries }) => String(ledgerEntries));
  printRow("memory, peak for the run's PDFs", ({ pdfPeakMb }) => `${pdfPeakMb} MB`);
  printRow('memory, idle', ({ idleMb }) => `${idleMb} MB`);
  printRow('memory, peak', ({ peakMb }) => `${peakMb} MB`);
}
