// The homes of a co-simulation on a network of processes, as `busbar demo` runs one.
import { resolve } from 'node:path';
import { present } from '../../../core/src/assert.js';
import { OFFSETS } from '../../../core/src/markets.js';
import type { Homes } from '../demo/homes.js';
import { shortestPhaseMs } from '../demo/measure.js';
import { genesisFor, prepareNetwork, READY_MS } from '../demo/prepare.js';
import type { Profiles } from '../demo/profiles.js';
import { Progress } from '../demo/progress.js';
import { runDemo } from '../demo/run.js';
import type { Summary } from '../demo/summary.js';
import type { MarketSetting } from '../experiments/founding.js';
import { removeFormer } from '../network/former.js';
import { mechanismOf } from '../network/genesis.js';
import { checkNetwork, DEFAULT_VALIDATORS, makeNetwork } from '../network/local.js';
import { runNetwork } from '../network/network.js';

export interface NetworkOptions {
  readonly market: MarketSetting;
  readonly seed: number;
  /** Undefined: the clock is stepped. */
  readonly rate: number | undefined;
  /** An earlier network in it is removed. */
  readonly dir: string;
}

/** With one internal price nothing is opened: the shortest phase lasts until `clear`. */
const phaseMsOf = ({ mechanism, params = {} }: MarketSetting): number =>
  'pricing' in params
    ? present(OFFSETS.neighbourhood.at(-1), 'the offset clear').demo
    : shortestPhaseMs(mechanismOf(mechanism));

/** Throws what making and starting a network do. */
export async function tradeOnNetwork(profiles: Profiles, options: NetworkOptions) {
  const { market: setting, seed, rate } = options;
  const [dir, progress] = [resolve(options.dir), new Progress(process.stderr)];
  const say = (text: string): void => progress.say(text);
  const wanted = {
    ...({
      kind: 'demo',
      market: setting.mechanism,
      validators: undefined,
      rate: undefined,
    } as const),
    ...{ centresValidate: true, homes: profiles.homes.length },
    isStepped: rate === undefined,
  };
  const phaseMs = phaseMsOf(setting);
  const fresh = {
    ...genesisFor({ ...setting, market: setting.mechanism }, profiles),
    params: setting.params,
  };
  await checkNetwork(wanted, { ...fresh, rate: rate ?? 1, wallStartMs: Date.now() });
  await removeFormer(dir, 'demo', say);
  return untilStopped(async (stop) => {
    const { running, finalityMs } = await prepareNetwork({
      ...{ processes: DEFAULT_VALIDATORS, phaseMs, rate, say, stop },
      make: (clock) => makeNetwork(dir, wanted, { ...fresh, ...clock }),
      run: (network) =>
        runNetwork(network, { restart: true, logLevel: 'info', note: say, readyMs: READY_MS }),
    });
    const { network, endpoints, stepper } = running;
    say(`A network is running in ${dir}`);
    const came: { homes?: Homes; summary?: Summary } = {};
    try {
      await runDemo({
        ...{ network, endpoints, stepper, profiles, seed, finalityMs, progress, stop },
        ...{ forecastError: 0, goesOn: false },
        onHomes: ({ homes }) => Object.assign(came, { homes }),
        onSummary: (summary) => Object.assign(came, { summary }),
      });
    } finally {
      await running.stop();
    }
    const { homes, summary } = came;
    return homes && summary && { ...summary, homes, notes: notesOf(summary) };
  });
}

function notesOf({ rate, periods, checks, lost }: Summary): readonly string[] {
  const missed = periods.filter((one) => one.isVoid || one.isWithoutBids).length;
  const late = `${lost} transactions arrived too late, and ${missed} periods had no market`;
  return [
    `Each home ran its own home program, on a network of ${DEFAULT_VALIDATORS} processes with ` +
      `chain time ${rate} times as fast as real time.`,
    ...(missed + lost > 0 ? [`${late}: leave --rate out, or lower it.`] : []),
    ...checks
      .filter(({ ok }) => !ok)
      .map(({ name, detail }) => `Check failed: ${name} (${detail}).`),
  ];
}

/** On SIGINT or SIGTERM the work ends its processes, and then the signal ends this one. */
async function untilStopped<T>(work: (stop: AbortSignal) => Promise<T | undefined>): Promise<T> {
  const stop = new AbortController();
  const abort = (signal: NodeJS.Signals): void => stop.abort(signal);
  const signals = ['SIGINT', 'SIGTERM'] as const;
  for (const signal of signals) process.on(signal, abort);
  const done = await work(stop.signal).finally(() => {
    for (const signal of signals) process.off(signal, abort);
  });
  if (!stop.signal.aborted) return present(done, 'a run that was not stopped has its summary');
  process.kill(process.pid, stop.signal.reason as NodeJS.Signals);
  return new Promise<never>(() => undefined);
}
