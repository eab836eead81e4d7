// Brings up the network of a demo, new or found in its directory, and runs the day on it.
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { accountIdOf, printAccount } from '../../../core/src/ids.js';
import { formatCount } from '../../../core/src/plural.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';
import { leadMsOf, mechanismOf, periodMsOf } from '../network/genesis.js';
import {
  checkNetwork,
  DEFAULT_VALIDATORS,
  findNetwork,
  type LocalOptions,
  makeNetwork,
  type NewGenesis,
} from '../network/local.js';
import { type Network, type RunningNetwork, runNetwork } from '../network/network.js';
import type { Community } from './community.js';
import { checkDevicePrices } from './equip.js';
import { withReversed } from './feederMeter.js';
import { layoutOf } from './feederOption.js';
import { shortestPhaseMs } from './measure.js';
import { describePaperGenesis } from './papers/genesis.js';
import type { Paper } from './papers/paper.js';
import { stagePaper } from './papers/stage.js';
import { genesisFor, type Prepared, prepareNetwork, READY_MS } from './prepare.js';
import type { Profiles } from './profiles.js';
import type { Progress } from './progress.js';
import { runDemo } from './run.js';
import type { Summary } from './summary.js';

/** As the options of `busbar demo`. */
export interface DayOptions {
  readonly market?: string | undefined;
  readonly rate?: number | undefined;
  readonly feeder?: string | undefined;
  readonly reversedMeter?: string | undefined;
  readonly validators?: number | undefined;
  readonly seed: number;
  readonly forecastError?: number | undefined;
  readonly unreliable?: number | undefined;
  readonly retail: string;
  readonly feedIn: string;
  readonly oneProcess?: boolean | undefined;
  readonly restart: boolean;
}

export interface Day {
  readonly options: DayOptions;
  readonly profiles: Profiles;
  readonly paper?: Paper | undefined;
}

export interface Launch extends Day {
  readonly dir: string;
  readonly progress: Pick<Progress, 'show' | 'say' | 'end'>;
  readonly stop: AbortSignal;
  /** The home that the centre cheats. */
  readonly victim?: string | undefined;
  /** Whether the network stays up after the summary, until `stop` is aborted. */
  readonly goesOn: boolean;
  readonly onHomes?: (network: Network, community: Community) => void;
  readonly onSummary: (summary: Summary) => void;
}

export const describeNetwork = ({ options, profiles, paper }: Day): LocalOptions => ({
  kind: 'demo',
  isOneProcess: options.oneProcess,
  paysVerifiers: true,
  countersigns: true,
  market: options.market,
  rate: options.rate,
  validators: options.validators,
  // Lines are built for what homes do, not for what a reversed meter says.
  layout: paper?.layout ?? layoutOf(options, withReversed(profiles, options.reversedMeter)),
  // A small community has no machines to spare.
  centresValidate: true,
  homes: profiles.homes.length,
});

const describeGenesis = (day: Day): Omit<NewGenesis, 'rate' | 'wallStartMs'> =>
  day.paper === undefined
    ? genesisFor(day.options, day.profiles)
    : describePaperGenesis(day.paper, day.options.seed);

/** Throws what the genesis of the day would be refused for, and writes nothing. */
export async function checkDay(day: Day): Promise<void> {
  const clock = { rate: day.options.rate ?? 1, wallStartMs: Date.now() };
  const genesis = await checkNetwork(describeNetwork(day), { ...describeGenesis(day), ...clock });
  checkDevicePrices(day.profiles, genesis.priceDecimals);
}

/** Returns the nodes' environment, with which the centre cheats in the middle period. */
function planCheat({ genesis }: Network, launch: Launch): Record<string, string> | undefined {
  const { profiles, options, progress, victim } = launch;
  if (victim === undefined) return undefined;
  const index = profiles.homes.findIndex(({ name }) => name === victim);
  const periodMs = periodMsOf(options.market);
  const startMs = profiles.startMs + Math.floor(profiles.periods / 2) * periodMs;
  const { publicKey } = present(genesis.accounts[index], 'a demo has homes');
  progress.say(
    `The centre will cheat in the period from ${timeOfDay(startMs)}: it overcharges ` +
      `${victim}, and misstates the sum of the pool by 1 Wh.`,
  );
  const account = printAccount(accountIdOf(genesis.chainId, publicKey));
  return { BUSBAR_DEMO_CHEAT: `${account}/${startMs / periodMs}` };
}

/** Returns the network of the same day that the directory holds, if any. Throws CONFIG. */
function findDay({ dir, profiles }: Launch, wanted: LocalOptions): Network | undefined {
  const found = findNetwork(dir, wanted);
  const chainStartMs = profiles.startMs - leadMsOf(wanted.market);
  if (found !== undefined && Number(found.genesis.chainStartMs) !== chainStartMs)
    throw new ProtocolError(
      'CONFIG',
      `the network in ${dir} was created for a different day: use another --dir`,
    );
  return found;
}

const waitForAbort = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener('abort', () => resolve(), { once: true });
  });

/** A network that is found goes on with the clock that it has. */
async function bringUp(launch: Launch): Promise<Prepared> {
  const { dir, options, progress, stop } = launch;
  const { market, rate, validators, restart } = options;
  const wanted = describeNetwork(launch);
  const say = (text: string): void => progress.say(text);
  const run = (network: Network): Promise<RunningNetwork> =>
    runNetwork(network, {
      restart,
      logLevel: 'info',
      note: say,
      readyMs: READY_MS,
      env: planCheat(network, launch),
    });
  const found = findDay(launch, wanted);
  if (found !== undefined) {
    const running = await run(found);
    try {
      await Promise.race([running.ready, waitForAbort(stop)]);
      return { running, finalityMs: undefined };
    } catch (error) {
      await running.stop();
      throw error;
    }
  }
  const stepped = { ...wanted, isStepped: rate === undefined };
  return prepareNetwork({
    // One of the two centres is there even where nobody else is.
    processes: Math.max(2, validators ?? DEFAULT_VALIDATORS),
    phaseMs: shortestPhaseMs(mechanismOf(market)),
    rate,
    make: (clock) => makeNetwork(dir, stepped, { ...describeGenesis(launch), ...clock }),
    run,
    say,
    stop,
  });
}

async function runDay({ running, finalityMs }: Prepared, launch: Launch): Promise<void> {
  const { options, profiles, paper, progress, stop, goesOn } = launch;
  const { network, endpoints, stepper } = running;
  const staged = paper && stagePaper(paper, network);
  await runDemo({
    network,
    endpoints,
    stepper,
    profiles,
    seed: options.seed,
    forecastError: options.forecastError,
    unreliable: options.unreliable,
    reversed: options.reversedMeter,
    isWatchful: launch.victim !== undefined,
    cast: paper?.cast,
    finalityMs,
    progress,
    stop,
    goesOn: goesOn && paper === undefined,
    onHomes(community) {
      staged?.begin(community);
      launch.onHomes?.(network, community);
    },
    onPeriod: staged?.see,
    onSummary: async (summary) => launch.onSummary((await staged?.tell(summary)) ?? summary),
  });
  // The chain of a paper stands still, so that its pages go on showing what the story tells.
  if (goesOn) await waitForAbort(stop);
}

export async function launchDemo(launch: Launch): Promise<void> {
  const { dir, options, profiles, progress, stop } = launch;
  const { homes, source, startMs, periods } = profiles;
  const endMs = startMs + periods * periodMsOf(options.market);
  const span = `from ${timeOfDay(startMs)} to ${timeOfDay(endMs)} (all times UTC)`;
  progress.say(`${formatCount(homes.length, 'home')}, ${source}, ${span}; files in ${dir}`);
  const prepared = await bringUp(launch);
  // Not before: a network that starts too late is made again, as another chain.
  if (prepared.running.stepper === undefined)
    progress.say(`to let your own home join, run: busbar invite NAME --dir ${dir}`);
  try {
    if (!stop.aborted) await runDay(prepared, launch);
  } finally {
    await prepared.running.stop();
  }
}
