// `busbar demo --regions 2`: a village and a town, each a network of its own as in the demo of one
// region, trade for a day on one clock. A relay carries their contracts over a tie.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { present } from '../../../../core/src/assert.js';
import { toHex } from '../../../../core/src/bytes.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import { timeOfDay } from '../../../../operator/src/chainTime.js';
import { networkPaths } from '../../../../operator/src/connection/networkPaths.js';
import { printJson, ReportedFailure } from '../../../../platform/src/print.js';
import { periodMsOf } from '../../network/genesis.js';
import { newSecret } from '../../network/keys.js';
import {
  checkNetwork,
  DEFAULT_VALIDATORS,
  type LocalOptions,
  makeNetwork,
} from '../../network/local.js';
import { type RunningNetwork, runNetwork } from '../../network/network.js';
import { genesisFor, prepareNetworks, READY_MS, stopNetworks } from '../prepare.js';
import type { Progress, ProgressState } from '../progress.js';
import { renderReport } from '../report.js';
import { runDemo } from '../run.js';
import { kWh } from '../show.js';
import type { Summary } from '../summary.js';
import { fetchBooks, fetchFlows } from './flows.js';
import { createDocument, printRegions } from './print.js';
import { renderRegions } from './report.js';
import {
  createScenario,
  mapPair,
  type Pair,
  type Region,
  type Scenario,
  type ScenarioOptions,
} from './scenario.js';
import { type RegionRun, type RegionsSummary, summariseRegions } from './summary.js';
import { connectTo, openTie, runRelay, type TieOptions } from './tie.js';

export interface RegionsOptions extends ScenarioOptions {
  readonly rate?: number | undefined;
  /** Of each region. */
  readonly validators?: number | undefined;
  readonly oneProcess?: boolean | undefined;
  readonly restart: boolean;
  readonly tables?: boolean | undefined;
  readonly json?: boolean | undefined;
}

/** The options of `busbar demo` that apply to two regions. */
export const REGIONS_OPTIONS: readonly string[] = [
  ...['regions', 'market', 'dir', 'homes', 'validators', 'from', 'periods', 'rate', 'seed'],
  ...['forecastError', 'ownForecasts', 'oneProcess', 'restart', 'open', 'tables', 'json'],
];

interface Surroundings {
  /** May remove the last demo, so it is called only when the options are known to be good. */
  readonly findDir: () => Promise<string>;
  readonly progress: Progress;
  readonly stop: AbortSignal;
}

interface Setting extends Omit<Surroundings, 'findDir'> {
  readonly options: RegionsOptions;
  readonly scenario: Scenario;
  readonly dir: string;
  readonly tie: TieOptions;
}

interface Started {
  readonly networks: Pair<RunningNetwork>;
  readonly finalityMs: number | undefined;
}

const toPair = <T>([village, town]: readonly T[]): Pair<T> => [
  present(village, 'the village is there'),
  present(town, 'the town is there'),
];

/** Throws CHECK_FAILED after the summary if one of its checks failed. */
export async function runRegions(options: RegionsOptions, around: Surroundings): Promise<void> {
  const { progress, stop } = around;
  const scenario = createScenario(options);
  const clock = { rate: options.rate ?? 1, wallStartMs: Date.now() };
  for (const region of scenario.regions) {
    const { wanted, genesis } = planNetwork({ options, scenario }, region);
    await checkNetwork(wanted, { ...genesis, ...clock });
  }
  const dir = await around.findDir();
  refuseUsed(dir, scenario);
  const say = (text: string): void => progress.say(text);
  const tie = { terms: scenario.tie, relay: newSecret(), say, stop };
  const setting = { options, scenario, dir, tie, progress, stop };
  const { homes, source, startMs, periods } = scenario.regions[0].profiles;
  const endMs = startMs + periods * periodMsOf(options.market);
  progress.say(
    `A village and a town of ${homes.length} homes each, ${source}, from ${timeOfDay(startMs)} ` +
      `to ${timeOfDay(endMs)} (all times UTC); files in ${dir}`,
  );
  const started = await startNetworks(setting);
  try {
    const summary = stop.aborted ? undefined : await runDay(setting, started);
    if (summary !== undefined) showSummary(setting, summary);
  } finally {
    await stopNetworks(started.networks);
  }
}

function refuseUsed(dir: string, { regions }: Scenario): void {
  const folders = [dir, ...regions.map(({ name }) => join(dir, name))];
  const used = folders.find((folder) => existsSync(networkPaths(folder).plan));
  if (used !== undefined)
    throw new ProtocolError(
      'CONFIG',
      `${used} holds a network, and --regions 2 cannot continue one: use another --dir`,
    );
}

function planNetwork({ options, scenario }: Pick<Setting, 'options' | 'scenario'>, region: Region) {
  const { market, rate, validators } = options;
  const { name, profiles } = region;
  const wanted: LocalOptions = {
    kind: 'demo',
    market,
    rate,
    isStepped: rate === undefined,
    isOneProcess: options.oneProcess,
    validators,
    homes: profiles.homes.length,
    paysVerifiers: true,
    centresValidate: true,
  };
  const genesis = {
    name,
    offsets: scenario.offsets,
    ...genesisFor({ market, ...region }, profiles),
  };
  return { wanted, genesis };
}

async function startNetworks(setting: Setting): Promise<Started> {
  const { options, scenario, dir, stop } = setting;
  const { rate, restart, validators = DEFAULT_VALIDATORS } = options;
  const { say } = setting.tie;
  const { all, finalityMs } = await prepareNetworks({
    processes: 2 * Math.max(2, validators),
    phaseMs: scenario.phaseMs,
    rate,
    makers: scenario.regions.map((region) => (clock) => {
      const { wanted, genesis } = planNetwork(setting, region);
      return makeNetwork(join(dir, region.name), wanted, { ...genesis, ...clock });
    }),
    run(network, stepper) {
      const note = (text: string): void => say(`${network.genesis.name}: ${text}`);
      return runNetwork(network, { restart, logLevel: 'info', note, readyMs: READY_MS, stepper });
    },
    setUp: (running) => openTie(toPair(running), setting.tie),
    say,
    stop,
  });
  return { networks: toPair(all), finalityMs };
}

/** Returns undefined if it was told to stop. */
async function runDay(setting: Setting, started: Started): Promise<RegionsSummary | undefined> {
  const { options, scenario, dir, stop } = setting;
  const { tie } = scenario;
  const relay = runRelay(started.networks, setting.tie, join(dir, 'relay.log'));
  // `stop` throws the same error, and then the networks are stopped.
  relay.done.catch(() => undefined);
  // The networks must outlive both regions, even if one of them fails.
  const results = await Promise.allSettled(
    mapPair(scenario.regions, (_, side) => runRegion(setting, started, side)),
  );
  await relay.stop();
  const runs = results.flatMap((result) => {
    if (result.status === 'rejected') throw result.reason;
    return result.value ?? [];
  });
  const taste = { seed: options.seed, error: options.forecastError ?? 0 };
  return stop.aborted ? undefined : summariseRegions(toPair(runs), { tie, taste });
}

async function runRegion(
  setting: Setting,
  { networks, finalityMs }: Started,
  side: 0 | 1,
): Promise<RegionRun | undefined> {
  const { options, scenario, progress, stop } = setting;
  const [region, running] = [scenario.regions[side], networks[side]];
  const { network, endpoints, stepper } = running;
  const { profiles } = region;
  let summary: Summary | undefined;
  await runDemo({
    network,
    endpoints,
    stepper,
    profiles,
    finalityMs,
    stop,
    goesOn: false,
    hasTies: true,
    seed: options.seed,
    forecastError: options.forecastError,
    progress: {
      say: (text) => progress.say(`${region.name}: ${text}`),
      show: (state) => void (side === 0 && showFlow(setting, running, state)),
      end: () => progress.end(),
    },
    onSummary(found) {
      summary = found;
    },
  });
  if (summary === undefined) return undefined;
  const fromPeriod = BigInt(profiles.startMs / periodMsOf(options.market));
  const asked = { tie: scenario.tie.name, fromPeriod, periods: profiles.periods };
  const end = await fetchBooks(connectTo(running), asked);
  return { ...region, chainId: toHex(network.genesis.chainId), summary, end };
}

/** When a period has cleared, the contracts of the one before it are decided. */
async function showFlow(setting: Setting, running: RunningNetwork, state: ProgressState) {
  const { options, scenario, progress } = setting;
  if (state.done === 1) return;
  const asked = { tie: scenario.tie.name, fromPeriod: state.news.period - 1n, periods: 1 };
  try {
    const { flows, capacityWh } = await fetchFlows(connectTo(running), asked);
    const { exportWh = 0n, importWh = 0n } = flows[0] ?? {};
    const time = timeOfDay(state.startMs - periodMsOf(options.market));
    const flow = `${kWh(exportWh + importWh)} of ${kWh(capacityWh)} kWh over the tie`;
    progress.showStep({ done: state.done - 1, of: state.of }, `delivery ${time}  ${flow}`);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
  }
}

function showSummary({ options, dir }: Setting, summary: RegionsSummary): void {
  const findReport = (region: string): string => join(dir, region, 'report.html');
  const reports = { report: join(dir, 'report.html'), findReport };
  for (const region of summary.regions)
    writeFileSync(findReport(region.name), renderReport(region.summary));
  writeFileSync(reports.report, renderRegions(summary));
  if (options.json === true) printJson(createDocument(summary, reports));
  else printRegions(summary, { report: reports.report, tables: options.tables });
  const failed = summary.checks.find(({ ok }) => !ok);
  if (failed !== undefined)
    throw new ReportedFailure('CHECK_FAILED', `${failed.name}: ${failed.detail}`);
}
