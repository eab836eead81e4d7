// Homes as real processes that are killed with -9 at any moment and started again: what it costs
// them. A short form is in programKilled.long.test.ts, the long one in tools/bench/homeKills.ts.
import { type ChildProcess, spawn } from 'node:child_process';
import { PROGRAM } from '../../operator/src/installation.js';
import { equalBytes } from '../../core/src/bytes.js';
import { printAccount } from '../../core/src/ids.js';
import { type OrderKey, ORDERS, POSITIONS } from '../../state/src/schema.js';
import { PERIOD, person } from '../../state/test/harness.js';
import type { SharedClock } from '../../test/support/sharedClock.js';
import { until } from '../../test/support/until.js';
import { chainClock } from '../../client/src/agent/clock.js';
import { chance } from '../../client/src/agent/draw.js';
import { homePaths } from '../src/folder/paths.js';
import type { HomeStatus } from '../src/run/status.js';
import { askRunning } from '../src/serve/door.js';
import { Community } from './community.js';

export interface KillsOptions {
  readonly rate: number;
  readonly kills: number;
  readonly seed: number;
  /** Parts of a delivery period that each life lasts; absent: until a bid of the home is sealed. */
  readonly lives?: readonly [least: number, most: number];
  /** With it, no deadline passes while a home starts. Without `lives` only. */
  readonly clock?: SharedClock;
  readonly say?: (text: string) => void;
}

export interface Cost {
  readonly bids: number;
  readonly traded: number;
  /** Bids that were sealed and not opened in time. */
  readonly bondsLost: number;
  /** Periods in which a home sold or bought more than its meter can count. */
  readonly twice: number;
}

const HOMES = {
  ann: { uses: 0.1, makes: 0.6 },
  bob: { uses: 0.4, makes: 0 },
} as const;
/** Where the clock is fast, a program needs more of it to start. */
const LONG_REVEAL = { close: 200_000, clear: 780_000, pay: 840_000 };
/** Wh that a home may trade in a period: a guess may be off by one. */
const MOST = { ann: 501n, bob: 401n } as const;
type Name = keyof typeof HOMES;
const NAMES = Object.keys(HOMES) as readonly Name[];

function start(dir: string): ChildProcess {
  const args = [PROGRAM, 'home', 'start', '--dir', dir];
  return spawn(process.execPath, args, { stdio: 'ignore' });
}

/** Wall ms: the machine may have others to serve. */
const SEALED_MS = 120_000;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

const ended = (child: ChildProcess, signal: NodeJS.Signals): Promise<void> =>
  new Promise((resolve) => {
    child.once('exit', () => resolve());
    child.kill(signal);
  });

export async function killHomes(options: KillsOptions): Promise<Cost> {
  const { rate, kills, seed, lives, clock, say = () => undefined } = options;
  const nodes = { v1: undefined, v2: undefined };
  const offsets = lives === undefined ? { offsets: LONG_REVEAL } : {};
  const community = await Community.open({ homes: NAMES, rate, nodes, ...offsets });
  const dirs = new Map(NAMES.map((name) => [name, community.folder(name, HOMES[name])]));
  const running = new Map(NAMES.map((name) => [name, start(dirs.get(name) ?? '')]));
  try {
    for (let i = 0; i < kills; i++) {
      const name = NAMES[i % NAMES.length] as Name;
      if (lives === undefined) {
        await untilSealed(community, name);
        clock?.holdAt(Date.now());
      } else {
        const [least, most] = lives;
        await sleep((least + (most - least) * chance(seed, 'life', i)) * community.periodMs);
      }
      await ended(running.get(name) as ChildProcess, 'SIGKILL');
      running.set(name, start(dirs.get(name) ?? ''));
      say(`kill ${i + 1} of ${kills}: ${name}`);
      if (clock !== undefined) await passAuction(community, clock, dirs.get(name) ?? '');
    }
    // What is under way ends.
    const isCleared = (): true | undefined => costOf(community).bids >= NAMES.length || undefined;
    if (lives === undefined) await until('the auction', isCleared, SEALED_MS);
    else await sleep(1.5 * community.periodMs);
    return costOf(community);
  } finally {
    await Promise.all([...running.values()].map((child) => ended(child, 'SIGTERM')));
    await community.close();
  }
}

/** Jumps to each step of the auction once the homes are ready for it, and lets the clock go on. */
async function passAuction(community: Community, clock: SharedClock, dir: string): Promise<void> {
  const { view } = community;
  const jumpTo = (offsetMs: number): void => {
    const chainMs = (community.nowMs / PERIOD) * PERIOD + BigInt(offsetMs + 1000);
    clock.jumpTo(Math.ceil(chainClock(view.genesis).wallAt(Number(chainMs))));
  };
  await until('the restarted home knows its account', async () => {
    const status = await askRunning(homePaths(dir), '/status', {}).catch(() => undefined);
    return (status as HomeStatus | undefined)?.money ?? undefined;
  });
  jumpTo(LONG_REVEAL.close);
  const isRevealed = ({ value }: { value: { revealed: boolean } }): boolean => value.revealed;
  await until('all bids are revealed', () => view.world().entries(ORDERS).every(isRevealed));
  jumpTo(LONG_REVEAL.clear);
  clock.release();
}

/** Now there is a bond to lose. */
function untilSealed({ view }: Community, name: Name): Promise<true> {
  const own = view.test.id(person(name));
  const isOwn = ({ key, value }: { key: OrderKey; value: { revealed: boolean } }): boolean =>
    !value.revealed && equalBytes(key.account, own);
  return until(
    `a sealed bid of ${name}`,
    () => view.world().entries(ORDERS).some(isOwn) || undefined,
    SEALED_MS,
  );
}

function costOf({ view }: Community): Cost {
  const cost = { bids: 0, traded: 0, bondsLost: 0, twice: 0 };
  const most = new Map(NAMES.map((name) => [printAccount(view.test.id(person(name))), MOST[name]]));
  for (const { key, value } of view.world().entries(POSITIONS)) {
    cost.bids += 1;
    if (value.tradedWh > 0n) cost.traded += 1;
    if (value.outcome === 'NOT_REVEALED') cost.bondsLost += 1;
    if (value.tradedWh > (most.get(printAccount(key.account)) ?? 0n)) cost.twice += 1;
  }
  return cost;
}
