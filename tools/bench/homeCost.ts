// What the program of a home takes of its computer: memory after an hour's worth of trading, and
// CPU while the chain's clock is that of life. Linux alone: it reads /proc.
// npm run bench -- homeCost [--seconds 60] [--drawn 2000]
// `--drawn` measures instead the peak memory of a home in a `call` market from `busbar setup`
// with so many homes, all on the roster, until it has verified two whole tallies.
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { PeriodIndex } from '../../core/src/amount.js';
import { MAX_ACCOUNTS_AT_GENESIS } from '../../core/src/limits.js';
import { decodeTx } from '../../core/src/tx.js';
import { createSetupMarket } from '../../operator/src/genesis/setupMarket.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { HOUR_MS } from '../../core/src/time.js';
import { Community, type CommunityOptions } from '../../home/test/community.js';
import { TALLIES, type Tally } from '../../state/src/confirmation/tables.js';
import { VERIFIERS } from '../../state/src/verification/dutyTables.js';
import { PERIOD, person } from '../../state/test/harness.js';
import { Filler } from './support/filler.js';
import { parseCount } from './support/options.js';
import { Traders } from './support/traders.js';

const { values } = parseArgs({
  options: { seconds: { type: 'string', default: '60' }, drawn: { type: 'string' } },
});
const MS = 1000 * Number(values.seconds);
const MOST_MB = 96;
const MOST_DRAWN_MB = 105;
const MOST_PERCENT = 1;
/** Of /proc/PID/stat: ticks of user and system. */
const TICKS_PER_S = 100;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

function cpuMs({ pid }: ChildProcess): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  return ((Number(fields[11]) + Number(fields[12])) * 1000) / TICKS_PER_S;
}

const memoryMb = ({ pid }: ChildProcess, field = 'VmRSS'): number =>
  Number(
    new RegExp(`${field}:\\s+([0-9]+)`).exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1],
  ) / 1024;

/** Runs a home beside a chain of that rate for MS, and then asks what it took. */
async function during<T>(
  rate: number,
  ask: (home: ChildProcess, community: Community) => Promise<T>,
  more: Partial<CommunityOptions> = {},
): Promise<T> {
  const community = await Community.open({
    homes: ['ann'],
    rate,
    nodes: { v1: undefined },
    ...more,
  });
  const dir = community.folder('ann', { uses: 0.1, makes: 0.6 });
  const home = spawn(process.execPath, [PROGRAM, 'home', 'start', '--dir', dir], {
    stdio: 'ignore',
  });
  try {
    return await ask(home, community);
  } finally {
    home.kill('SIGTERM');
    await new Promise((resolve) => home.once('exit', resolve));
    await community.close();
  }
}

/** A roster of three or more stands for the day, so the others wait until Ann has volunteered. */
async function fillRoster(community: Community, others: readonly string[]): Promise<void> {
  const { view } = community;
  while (view.world().entries(VERIFIERS).length === 0) await sleep(20);
  const body = { market: '', isWilling: true };
  const txs = others.map((name) => view.test.tx(person(name), 'volunteer', body));
  view.block(community.nowMs, txs);
}

/** The other homes bid and read their meters. Only Ann countersigns. */
async function tradeUntilSigned(community: Community): Promise<void> {
  const { view } = community;
  const others = { ...view.genesis, accounts: view.genesis.accounts.slice(1) };
  const consensus = { ...others.consensus, checkpointMinutes: 0 };
  const traders = new Traders({ ...others, consensus }, new Filler());
  const isFull = ({ value }: { readonly value: Tally }): boolean =>
    value.signed.length > 0 && value.parts.some(({ part, count }) => part === 'book' && count > 1);
  for (let period = community.nowMs / PERIOD + 1n; ; period++) {
    const signed = view.world().entries(TALLIES).filter(isFull);
    const sizes = signed.map(
      ({ value: { parts, verifiers } }) =>
        `${parts.map(({ count }) => count).join('+')} items, as one of ${verifiers.length}`,
    );
    console.error(`tallies that the home has verified: ${sizes.join('; ') || 'none yet'}`);
    if (signed.length >= 2) return;
    for (const { timeMs, createTxs } of traders.listActivities(period as PeriodIndex)) {
      while (community.nowMs < timeMs) await sleep(20);
      const txs = (createTxs?.() ?? []).flatMap((one) => decodeTx(view.chain.chainId, one) ?? []);
      view.block(community.nowMs, txs);
    }
  }
}

if (values.drawn !== undefined) {
  const count = parseCount('drawn', values.drawn, [2, MAX_ACCOUNTS_AT_GENESIS]);
  const market = createSetupMarket({ mechanism: 'call', feedIn: '0.08', retail: '0.30' });
  const markets = [{ ...market, params: { ...market.params, maxOrders: count } }];
  const others = Array.from({ length: count - 1 }, (_, i) => `home ${i}`);
  const peak = await during(
    60,
    async (home, community) => {
      await fillRoster(community, others);
      await tradeUntilSigned(community);
      return memoryMb(home, 'VmHWM');
    },
    {
      homes: ['ann', ...others],
      change: { markets, layout: 'sheets', consensus: { checkpointMinutes: 60 } },
      isUnsigned: true,
    },
  );
  console.log(`peak memory of a drawn home: ${peak.toFixed(0)} MiB, at most ${MOST_DRAWN_MB}`);
  process.exit(peak <= MOST_DRAWN_MB ? 0 : 1);
}

const memory = await during(HOUR_MS / MS, async (home) => {
  await sleep(MS);
  return memoryMb(home);
});
console.log(`memory after an hour of trading: ${memory.toFixed(0)} MiB, at most ${MOST_MB}`);
const share = await during(1, async (home) => {
  await sleep(MS / 4);
  const before = cpuMs(home);
  await sleep(MS);
  return (100 * (cpuMs(home) - before)) / MS;
});
console.log(`CPU when idle: ${share.toFixed(2)} % of a core, at most ${MOST_PERCENT}`);
process.exitCode = memory <= MOST_MB && share <= MOST_PERCENT ? 0 : 1;
