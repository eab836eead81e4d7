// Starts the networks of a demo, and waits until their nodes are connected. With `--rate`, the
// moment at which the clock starts is in genesis, so a network that is late is made again.
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { hasParam } from '../../../core/src/markets.js';
import { QUICK_BLOCKS } from '../network/differences.js';
import { connectionKw, leadMsOf, mechanismOf, periodMsOf } from '../network/genesis.js';
import { type Network, type RunningNetwork, removeNetwork } from '../network/network.js';
import type { Stepper } from '../stepping/stepper.js';
import { fastestRate, measureFinality, measureLoad, untilConnected } from './measure.js';
import type { Profiles } from './profiles.js';

interface DemoClock {
  readonly rate: number;
  readonly wallStartMs: number;
}

export interface PrepareOptions {
  /** Processes of all networks. */
  readonly processes: number;
  /** Chain ms of the shortest phase of the market. */
  readonly phaseMs: number;
  /** Undefined: the clock is stepped. */
  readonly rate: number | undefined;
  readonly make: (clock: DemoClock) => Promise<Network>;
  /** `stepper`: that of the first network, which the others share. */
  readonly run: (network: Network, stepper: Stepper | undefined) => Promise<RunningNetwork>;
  readonly say: (text: string) => void;
  readonly stop: AbortSignal;
}

interface SeveralOptions extends Omit<PrepareOptions, 'make'> {
  /** One for each network. They share the clock. */
  readonly makers: readonly PrepareOptions['make'][];
  /** Does what has to be on the chains before the clock starts. */
  readonly setUp?: (all: readonly RunningNetwork[]) => Promise<void>;
}

const LEAST_LEAD_MS = 10_000;
/** A node does more at its start than load its code. */
const START_FACTOR = 4;
const SET_UP_MS = 2000;
/** Blocks of the lead that are timed. */
const TIMED_BLOCKS = 3;
/** Measuring ends so long before the clock starts. */
const MARGIN_MS = 300;
const ATTEMPTS = 3;

export interface Prepared {
  readonly running: RunningNetwork;
  /** Wall ms that an empty block took; undefined: not measured. */
  readonly finalityMs: number | undefined;
}

/** Running, connected, and with the start of its clock ahead. Throws NOT_READY. */
export async function prepareNetwork(options: PrepareOptions): Promise<Prepared> {
  const { all, finalityMs } = await prepareNetworks({ ...options, makers: [options.make] });
  return { running: present(all[0], 'the network was started'), finalityMs };
}

/** The same for several networks, which are returned in the order of `makers`. */
export async function prepareNetworks(
  options: SeveralOptions,
): Promise<Omit<Prepared, 'running'> & { readonly all: readonly RunningNetwork[] }> {
  const { rate, say, stop } = options;
  const all: RunningNetwork[] = [];
  const start = async (clock: DemoClock): Promise<Verdict> => {
    try {
      for (const make of options.makers)
        all.push(await options.run(await make(clock), all[0]?.stepper));
      return await judge(all, options, clock);
    } catch (error) {
      await stopNetworks(all);
      throw error;
    }
  };
  if (rate === undefined) {
    await start({ rate: 1, wallStartMs: 0 });
    return { all, finalityMs: undefined };
  }
  let startMs = START_FACTOR * (await measureLoad(options.processes));
  if (options.setUp !== undefined) startMs += SET_UP_MS;
  for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
    const began = Date.now();
    const leadMs = Math.max(LEAST_LEAD_MS, startMs + TIMED_BLOCKS * QUICK_BLOCKS.maxIdleMs);
    const isLast = attempt === ATTEMPTS;
    say(`Starting the nodes. The chain's clock starts in ${Math.ceil(leadMs / 1000)} s.`);
    const verdict = await start({ rate, wallStartMs: Math.ceil(began + leadMs) });
    if (verdict.ok) return { all, finalityMs: verdict.finalityMs };
    if (stop.aborted) return { all, finalityMs: undefined };
    say(isLast ? verdict.why : `${verdict.why} Starting again.`);
    if (isLast && verdict.usable) return { all, finalityMs: undefined };
    await stopNetworks(all);
    for (const { network } of all.splice(0)) removeNetwork(network);
    startMs = Math.max(startMs, verdict.startMs);
  }
  throw new ProtocolError(
    'NOT_READY',
    'the nodes did not connect before the clock started: try again when this machine is less ' +
      'busy',
  );
}

export async function stopNetworks(all: readonly RunningNetwork[]): Promise<void> {
  await Promise.all(all.map((running) => running.stop()));
}

type Verdict =
  | { readonly ok: true; readonly finalityMs?: number }
  | {
      readonly ok: false;
      readonly why: string;
      /** Connected: better than nothing. */
      readonly usable: boolean;
      /** Wall ms that coming up took or would take. */
      readonly startMs: number;
    };

async function judge(
  all: readonly RunningNetwork[],
  options: SeveralOptions,
  { rate, wallStartMs }: DemoClock,
): Promise<Verdict> {
  const { stop } = options;
  const isStepped = options.rate === undefined;
  const began = Date.now();
  const untilMs = isStepped ? began + READY_MS : wallStartMs - MARGIN_MS;
  const stopped = new Promise<'stopped'>((resolve) => {
    stop.addEventListener('abort', () => resolve('stopped'), { once: true });
  });
  const ready = Promise.all(all.map((running) => running.ready));
  if ((await Promise.race([ready, stopped])) === 'stopped') return { ok: true };
  const linked = await Promise.all(
    all.map(({ endpoints }) => untilConnected(endpoints, untilMs, stop)),
  );
  // A stepped clock waits for a link that is still missing.
  if (linked.includes(false) && !isStepped) {
    const startMs = 2 * (Date.now() - began);
    const why = "The nodes were not ready when the chain's clock started.";
    return { ok: false, usable: false, startMs, why };
  }
  await options.setUp?.(all);
  const first = all[0]?.endpoints[0];
  if (first === undefined || isStepped) return { ok: true };
  const finalityMs = await measureFinality(first, untilMs);
  if (finalityMs === undefined) {
    const startMs = Math.max(wallStartMs, Date.now()) - began;
    const why = "Too few blocks were made before the chain's clock started to measure their speed.";
    return { ok: false, usable: true, startMs, why };
  }
  if (fastestRate(finalityMs, options.phaseMs) < rate)
    options.say(
      `This machine is too slow for rate ${rate}: a block takes ${finalityMs.toFixed(0)} ms. ` +
        'Expect periods without trade, or leave --rate out.',
    );
  return { ok: true, finalityMs };
}

/** Wall ms. Only a fault reaches this limit, even on a busy machine. */
export const READY_MS = 180_000;
/** What a meter can count; so that what homes have over is never too little to be offered. */
const MIN_ORDER_KWH = '0.001';

interface Trading {
  readonly market?: string | undefined;
  readonly retail: string;
  readonly feedIn: string;
  readonly unreliable?: number | undefined;
}

/** What the genesis of a demo takes from its homes. */
export const genesisFor = (
  { retail, feedIn, market, unreliable = 0 }: Trading,
  { homes, startMs }: Profiles,
) => ({
  names: homes.map(({ name }) => name),
  // One meter cannot tell a generator's exports from the roof's.
  green: (i: number) =>
    homes[i]?.devices?.generator === undefined && (homes[i]?.hasPv === true || i % 2 === 0),
  connectionKw: (i: number) =>
    connectionKw(periodMsOf(market), [
      ...(homes[i]?.importWh ?? []),
      ...(homes[i]?.exportWh ?? []),
    ]),
  retail,
  feedIn,
  currency: 'EUR',
  minOrder: MIN_ORDER_KWH,
  // A credit window lasts as long as the demo, so its defaults would cost nothing until the end.
  ...(unreliable > 0 &&
    hasParam(mechanismOf(market), 'creditWindowMs') && { params: { creditWindowMs: 0 } }),
  // Orders for the first delivery are taken before it.
  chainStartMs: startMs - leadMsOf(market),
});
