// `busbar demo --market sharing`: starts a local network and runs an operator's commands for one
// month, from the DSO's files to bills that each member verifies. It prints each command before it
// runs it.
import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../../core/src/errors.js';
import { PROGRAM } from '../../../../operator/src/installation.js';
import { DEFAULT_HOMES, findNetwork, makeNetwork } from '../../network/local.js';
import { type Network, runNetwork } from '../../network/network.js';
import { MONTH, writeMonthFiles, ZONE } from './files.js';
import { DEFAULT_PERIOD_MS } from '../../../../core/src/markets.js';

export interface SharingDemo {
  readonly dir: string;
  readonly homes?: number | undefined;
  readonly validators?: number | undefined;
  readonly seed: number;
  readonly restart: boolean;
  readonly say: (text: string) => void;
  readonly stop: AbortSignal;
}

export interface SharingSummary {
  readonly month: string;
  readonly members: number;
  /** The HTML bills, each of which passed `busbar verify`. */
  readonly verifiedBills: readonly string[];
  readonly seconds: number;
}

/** The options of `busbar demo` that apply to this market. */
export const SHARING_OPTIONS: readonly string[] = [
  ...['market', 'dir', 'homes', 'validators', 'seed', 'restart', 'open', 'json'],
];

const READY_MS = 60_000;
const MAX_OUTPUT_BYTES = 16 << 20;

const OPERATOR_STEPS: readonly (readonly [explanation: string, command: string])[] = [
  ['Set up the community.', `sharing init --zone ${ZONE}`],
  ['Enter the members; the register stays off the chain.', 'members import input/members.csv'],
  ['Publish the tariff.', 'sharing tariff input/tariff.toml'],
  ["Import the grid operator's reports; the last days are estimates.", 'import input/first'],
  ['Import the measured values that replace the estimates.', 'import input/late'],
  ['Close the month; validators see only sums and commitments.', `sharing close --month ${MONTH}`],
  ['Write a bill for each member.', 'sharing bills --out bills --language en'],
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

/** Verifies each bill in a process of its own, and shows the output for the first. */
async function verifyBills(demo: SharingDemo): Promise<readonly string[]> {
  const folder = join(demo.dir, 'bills');
  const names = readdirSync(folder).filter((name) => name.endsWith('.html'));
  for (const [index, name] of names.entries()) {
    const command = `verify bills/${name} --genesis genesis.json`;
    if (index === 0) await showCommand(demo, 'Each member verifies their bill, offline.', command);
    else await runCommand(demo, command);
    if ((index + 1) % 5 === 0) demo.say(`${index + 1} of ${names.length} bills verified`);
  }
  return names.map((name) => join(folder, name));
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

/** Returns undefined if the user stopped the demo. Every step can be repeated with `--dir`. */
export async function runSharingDemo(demo: SharingDemo): Promise<SharingSummary | undefined> {
  const { dir, seed, restart, say, stop } = demo;
  const startMs = performance.now();
  const network = await openOrMakeNetwork(demo);
  const members = network.plan.homes;
  say(`${members} members, ${MONTH}, ${network.plan.nodes.length} nodes; commands run in ${dir}`);
  const running = await runNetwork(network, {
    restart,
    logLevel: 'info',
    note: say,
    readyMs: READY_MS,
  });
  try {
    writeMonthFiles(join(dir, 'input'), members, seed);
    await running.ready;
    for (const [explanation, command] of OPERATOR_STEPS)
      await showCommand(demo, explanation, `${command} --dir .`);
    const verifiedBills = await verifyBills(demo);
    const seconds = Math.round((performance.now() - startMs) / 1000);
    return { month: MONTH, members, verifiedBills, seconds };
  } catch (error) {
    if (stop.aborted) return undefined;
    throw error;
  } finally {
    await running.stop();
  }
}
