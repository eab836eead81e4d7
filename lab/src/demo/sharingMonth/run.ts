// `busbar demo --market sharing`: starts a local network and runs an operator's commands for one
// month, from the DSO's files to verified invoices and a direct debit file. It prints each command
// before it runs it.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { present } from '../../../../core/src/assert.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import { DEFAULT_PERIOD_MS } from '../../../../core/src/markets.js';
import { listBatches, loadBankFile } from '../../../../community/src/bank/batches.js';
import { createDebitFile } from '../../../../community/src/bank/sepa.js';
import { isAtTerminal, showPage } from '../../../../operator/src/connection/showPage.js';
import { formatLink, issueLink } from '../../../../community/src/access/links.js';
import { createSignUpLink } from '../../../../community/src/access/operators.js';
import type { Office } from '../../../../community/src/register/office.js';
import { writeText } from '../../../../formats/src/files/write.js';
import { PROGRAM } from '../../../../operator/src/installation.js';
import { openOffice } from '../../../../community/src/office/open.js';
import { printJson, printLine } from '../../../../platform/src/print.js';
import { writeCommunity } from '../../../../community/src/register/community.js';
import { listMembers } from '../../../../community/src/register/members.js';
import { DEFAULT_HOMES, findNetwork, makeNetwork } from '../../network/local.js';
import { type Network, runNetwork } from '../../network/network.js';
import { reservePort } from '../../../../operator/src/connection/tcpPorts.js';
import { COMMUNITY, MONTH, writeMonthFiles, ZONE } from './files.js';
import { READY_MS } from '../prepare.js';

export interface SharingDemo {
  readonly dir: string;
  readonly homes?: number | undefined;
  readonly validators?: number | undefined;
  readonly seed: number;
  readonly restart: boolean;
  readonly open: boolean;
  readonly json?: boolean | undefined;
  readonly say: (text: string) => void;
  readonly stop: AbortSignal;
}

interface SharingSummary {
  readonly month: string;
  readonly members: number;
  /** The PDFs, and those of them that the demo gave to `busbar verify`. */
  readonly invoices: readonly string[];
  readonly verifiedInvoices: readonly string[];
  /** The direct debits, as pain.008. */
  readonly debitFile: string;
  /** These two links work while the demo runs. */
  readonly console: string;
  readonly memberPage: string;
  readonly seconds: number;
}

/** The options of `busbar demo` that apply to this market. */
export const SHARING_OPTIONS: readonly string[] = [
  ...['market', 'dir', 'homes', 'validators', 'seed', 'restart', 'open', 'json'],
];

/** Each takes a process of its own, and `audit` has recomputed all invoices. */
const VERIFIED_PDFS = 3;
const MAX_OUTPUT_BYTES = 16 << 20;

const OPERATOR_STEPS: readonly (readonly [explanation: string, command: string])[] = [
  ['Enter the members; the register stays off the chain.', 'members import input/members.csv'],
  ['Publish the tariff.', 'sharing tariff input/tariff.toml'],
  ["Import the grid operator's reports; the last days are estimates.", 'import input/first'],
  ['Import the measured values that replace the estimates.', 'import input/late'],
  ['Close the month; validators see only sums and commitments.', `sharing close --month ${MONTH}`],
  ['Write the invoices and credit notes.', 'sharing bills --out invoices --language en'],
  ['Recompute everything from the register.', 'audit'],
];

/** Runs `busbar` in the network's folder. Throws CHECK_FAILED if the command fails. */
function runCommand({ dir, stop }: SharingDemo, command: string): Promise<string> {
  // The user's own BUSBAR_ settings must not redirect the demo to a real node.
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('BUSBAR_'));
  const env = Object.fromEntries(inherited);
  const options = { cwd: dir, env, signal: stop, maxBuffer: MAX_OUTPUT_BYTES };
  return new Promise((resolve, reject) => {
    execFile(process.execPath, [PROGRAM, ...command.split(' ')], options, (error, out, err) => {
      if (error === null) resolve(out);
      else reject(new ProtocolError('CHECK_FAILED', `busbar ${command} failed: ${err || out}`));
    });
  });
}

async function showCommand(demo: SharingDemo, explanation: string, command: string): Promise<void> {
  for (const line of ['', `# ${explanation}`, `$ busbar ${command}`]) demo.say(line);
  for (const line of (await runCommand(demo, command)).trimEnd().split('\n')) demo.say(line);
}

/** Verifies the first few PDFs, and shows the output for the first. */
async function verifyInvoices(
  demo: SharingDemo,
): Promise<Pick<SharingSummary, 'invoices' | 'verifiedInvoices'>> {
  const folder = join(demo.dir, 'invoices');
  const names = readdirSync(folder).filter((name) => name.endsWith('.pdf'));
  for (const [index, name] of names.slice(0, VERIFIED_PDFS).entries()) {
    const command = `verify invoices/${name} --genesis genesis.json`;
    if (index === 0) await showCommand(demo, 'Each member verifies their PDF, offline.', command);
    else await runCommand(demo, command);
  }
  const invoices = names.map((name) => join(folder, name));
  return { invoices, verifiedInvoices: invoices.slice(0, VERIFIED_PDFS) };
}

/** A repeated demo writes the same file again, because nothing is collected twice. */
function writeDebitFile({ register }: Office, dir: string): string {
  const made = listBatches(register).find(
    ({ kind, state }) => kind === 'debit' && state !== 'cancelled',
  );
  const { name, xml } =
    made === undefined ? createDebitFile(register) : loadBankFile(register, made.id);
  writeText(join(dir, name), xml, { mode: 0o600 });
  return join(dir, name);
}

async function createLinks({ register, client, publicUrl }: Office) {
  const { chainId } = await client.call('node_status', {});
  const member = present(listMembers(register)[0], 'the demo has imported its members');
  return {
    console: createSignUpLink(register, publicUrl),
    memberPage: formatLink(publicUrl, issueLink(register, member.id), chainId),
  };
}

async function billMonth(demo: SharingDemo): Promise<Omit<SharingSummary, 'members' | 'seconds'>> {
  const { dir } = demo;
  await showCommand(demo, 'Set up the community.', `sharing init --zone ${ZONE} --dir .`);
  await openOffice({ dir }, ({ register }) => writeCommunity(register, COMMUNITY));
  for (const [explanation, command] of OPERATOR_STEPS)
    await showCommand(demo, explanation, `${command} --dir .`);
  const written = await verifyInvoices(demo);
  return openOffice({ dir }, async (office) => ({
    month: MONTH,
    ...written,
    debitFile: writeDebitFile(office, dir),
    ...(await createLinks(office)),
  }));
}

async function showSummary(demo: SharingDemo, summary: SharingSummary): Promise<void> {
  if (demo.json === true) return printJson(summary);
  const { invoices, verifiedInvoices, seconds } = summary;
  printLine();
  printLine(
    `${invoices.length} invoices and credit notes written in ${seconds} s; ` +
      `${verifiedInvoices.length} of them verified as a member would.`,
  );
  printLine(`  PDFs             ${join(demo.dir, 'invoices')}`);
  printLine(`  direct debits    ${summary.debitFile}`);
  printLine(`  console          ${summary.console}`);
  printLine(`  a member's page  ${summary.memberPage}`);
  if (!isAtTerminal()) return printLine('The links work only while the demo runs at a terminal.');
  printLine('The community keeps running until you press Ctrl-C.');
  await showPage(summary.console, { open: demo.open, file: join(demo.dir, 'console.html') });
  if (!demo.stop.aborted) await once(demo.stop, 'abort');
}

async function openOrMakeNetwork({ dir, homes, validators }: SharingDemo): Promise<Network> {
  const wanted = { kind: 'demo', market: 'sharing', rate: 1, validators, homes } as const;
  const names = Array.from({ length: homes ?? DEFAULT_HOMES }, (_, i) => `home-${i + 1}`);
  const [nowMs, periodMs] = [Date.now(), DEFAULT_PERIOD_MS.sharing];
  const clock = { rate: 1, wallStartMs: nowMs, chainStartMs: nowMs - (nowMs % periodMs) };
  // A sharing market has no grid prices, so the genesis file omits these.
  const fresh = { names, green: () => false, retail: '0', feedIn: '0', currency: 'EUR', ...clock };
  return findNetwork(dir, wanted) ?? makeNetwork(dir, { ...wanted, centresValidate: true }, fresh);
}

/** Every step can be repeated with `--dir`. */
export async function runSharingDemo(demo: SharingDemo): Promise<void> {
  const { dir, seed, restart, say, stop } = demo;
  const startMs = performance.now();
  const network = await openOrMakeNetwork(demo);
  const members = network.plan.homes;
  say(`${members} members, ${MONTH}, ${network.plan.nodes.length} nodes; commands run in ${dir}`);
  const consolePort = await reservePort();
  const running = await runNetwork(network, {
    restart,
    logLevel: 'info',
    note: say,
    readyMs: READY_MS,
    consolePort,
  });
  try {
    writeMonthFiles(join(dir, 'input'), members, seed);
    await running.ready;
    const billed = await billMonth(demo);
    const seconds = Math.round((performance.now() - startMs) / 1000);
    await showSummary(demo, { ...billed, members, seconds });
  } catch (error) {
    if (!stop.aborted) throw error;
  } finally {
    await running.stop();
  }
}
