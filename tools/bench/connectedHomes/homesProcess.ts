// The process that runs all home programs of a build. It observes their sockets, timeouts and
// deadlines, and changes nothing but their clock and their implementation of SHA-256.
//   node --expose-gc homesProcess.js BUILD SOCKET OFFSET_MS
import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { Trading } from '../../../client/src/trading/trading.js';
import { HOME_ANSWER_MS } from '../../../core/src/limits.js';
import type { DiaryLine } from '../../../home/src/folder/diary.js';
import type { Clock } from '../../../rpc/src/client/clock.js';
import { serveControl } from './control.js';
import { type HomePlan, importFrom, writeHomeFolder } from './homeFolder.js';
import { installSkippingClock, type LongTimeout, trackLongTimeouts } from './skippingClock.js';

/** Counters are totals since the start. */
export interface HomesState {
  readonly downBytes: number;
  readonly upBytes: number;
  readonly open: number;
  readonly dropped: number;
  /** Connections that ended before the centre sent a byte. */
  readonly unanswered: number;
  /** Pending timeouts of requests and retries. */
  readonly awaited: number;
  /** Chain ms at which the first home has something to do. */
  readonly dueMs: number;
}

const [build = '', socketPath = '', offsetMs] = process.argv.slice(2);
const skipClock = installSkippingClock(Number(offsetMs));
const timeouts = trackLongTimeouts();

/** Only these timers count skipped time. The others are timeouts of the network. */
const deadlines = new WeakSet<LongTimeout>();
const clock: Clock = {
  wallMs: () => Date.now(),
  monotonicMs: () => performance.now(),
  after(ms, action) {
    const handle = setTimeout(action, ms);
    const timeout = timeouts.get(handle);
    if (timeout !== undefined) deadlines.add(timeout);
    return () => clearTimeout(handle);
  },
};

const sockets: Socket[] = [];
subscribe('net.client.socket', (message) => {
  const { socket } = message as { socket: Socket };
  socket.once('connect', () => sockets.push(socket));
});

const { startHome } = await importFrom<typeof import('../../../home/src/run/program.js')>(
  build,
  'home/src/run/program.js',
);

// A home on its own machine hashes in JavaScript. Thousands in one process would fall behind.
type Backend = typeof import('../../../platform/src/crypto/backend.js');
(await importFrom<Backend>(build, 'platform/src/crypto/backend.js')).openCrypto(console.error);

/** A program does not expose its deadlines, so this collects the objects that know them. */
async function collectTraders(): Promise<ReadonlySet<Trading>> {
  const file = 'client/src/trading/trading.js';
  const { prototype } = (await importFrom<{ Trading: typeof Trading }>(build, file)).Trading;
  const [found, { turn }] = [new Set<Trading>(), prototype];
  prototype.turn = function (this: Trading) {
    found.add(this);
    return turn.call(this);
  };
  return found;
}
const traders = await collectTraders();

const warnings: Record<string, number> = {};
function countWarning({ weight, text }: DiaryLine): void {
  if (weight !== 'warning') return;
  const pattern = text.replaceAll(/\d+/g, 'N');
  warnings[pattern] = (warnings[pattern] ?? 0) + 1;
}

const delays = monitorEventLoopDelay({ resolution: 20 });
delays.enable();

/** Shorter and longer timeouts of a home repeat forever. */
const MIN_AWAITED_MS = 10_000;
const isAwaited = (one: LongTimeout): boolean =>
  one.ms >= MIN_AWAITED_MS && one.ms <= HOME_ANSWER_MS && !deadlines.has(one);

const commands = {
  async start(plan: HomePlan): Promise<void> {
    await writeHomeFolder(build, plan);
    const { failed } = await startHome({ dir: plan.dir, clock, echo: countWarning });
    // The program handles this rejection, but the copy ends the process.
    void failed.then();
  },
  skip(ms: number): void {
    skipClock(ms);
    for (const timeout of timeouts.values()) if (deadlines.has(timeout)) timeout.reschedule();
  },
  readState(): HomesState {
    const closed = sockets.filter(({ destroyed }) => destroyed);
    const unanswered = closed.filter(({ bytesRead }) => bytesRead === 0).length;
    return {
      downBytes: sockets.reduce((sum, { bytesRead }) => sum + bytesRead, 0),
      upBytes: sockets.reduce((sum, { bytesWritten }) => sum + (bytesWritten ?? 0), 0),
      open: sockets.length - closed.length,
      dropped: closed.length - unanswered,
      unanswered,
      awaited: [...timeouts.values()].filter(isAwaited).length,
      dueMs: Math.min(Number.MAX_SAFE_INTEGER, ...[...traders].map((one) => one.findDueMs())),
    };
  },
  /** Since the last call. Long stalls mean that this process, not the centre, was the limit. */
  takeLongestStallMs(): number {
    const ms = delays.max / 1e6;
    delays.reset();
    return ms;
  },
  measureLiveBytes(): number {
    globalThis.gc?.();
    const { heapUsed, external } = process.memoryUsage();
    return heapUsed + external;
  },
  listWarnings: (): readonly (readonly [string, number])[] => Object.entries(warnings),
};
export type HomesCommands = typeof commands;

await serveControl(socketPath, commands);
process.stdin.on('end', () => process.exit()).resume();
console.log('ready');
