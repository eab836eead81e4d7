// `busbar demo`: a whole community on this machine for a day of accelerated time: four processes,
// household agents, and a summary with a report in the end.
import { existsSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { profilesOfDay, profilesSince } from '../../../lab/src/data/day.js';
import { readData } from '../../../formats/src/intervals/folder.js';
import type { DataOptions } from '../../../formats/src/portal/options.js';
import { understoodLines, understoodOf } from '../../../formats/src/portal/understood.js';
import { equip, parseDeviceChanges } from '../../../lab/src/demo/equip.js';
import { withReversed } from '../../../lab/src/demo/feederMeter.js';
import { FEEDER_HELP } from '../../../lab/src/demo/feederOption.js';
import { GENERATED_DAYS_BEFORE, generateProfiles } from '../../../lab/src/demo/generate.js';
import { printLinks } from '../../../lab/src/demo/lookFurther.js';
import { checkDay, type Day, launchDemo } from '../../../lab/src/demo/launch.js';
import { createPaper } from '../../../lab/src/demo/papers/all.js';
import { describeTablesCommand } from '../../../lab/src/demo/papers/storyText.js';
import { CHAIN_MECHANISMS } from '../../../core/src/markets.js';
import { printSummary } from '../../../lab/src/demo/printResult.js';
import {
  cutProfiles,
  PROFILE_MS,
  type Profiles,
  resample,
  selectPeriods,
} from '../../../lab/src/demo/profiles.js';
import { Progress } from '../../../lab/src/demo/progress.js';
import { openDesk } from '../../../lab/src/demo/desk.js';
import { renderReport } from '../../../lab/src/demo/report.js';
import type { Check, Summary } from '../../../lab/src/demo/summary.js';
import { summaryDocument } from '../../../lab/src/demo/summaryDocument.js';
import { isAtTerminal, showPage } from '../../../operator/src/connection/showPage.js';
import { type Note, removeFormer } from '../../../lab/src/network/former.js';
import { periodMsOf } from '../../../lab/src/network/genesis.js';
import { DEFAULT_HOMES } from '../../../lab/src/network/local.js';
import { openCrypto } from '../../../platform/src/crypto/backend.js';
import { networkPaths } from '../../../operator/src/connection/networkPaths.js';
import { untilSignal } from '../../../operator/src/signals.js';
import { printJson, printLine, ReportedFailure } from '../../../platform/src/print.js';
import { addDataOptions } from '../options/data.js';
import { DEMO_DIR } from '../options/runFolder.js';
import { wholeOption } from '../../../operator/src/arguments.js';
import { runSharingDemo, SHARING_OPTIONS } from '../../../lab/src/demo/sharingMonth/run.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { addDeviceOptions, countOf, type DeviceOptions } from '../options/devices.js';

const EXAMPLES = `
Without --dir the demo starts from scratch in demo-data; with --dir it continues that network.
Without --data the households are simulated (see --seed). With --data they come from your files, for
example with the columns ts,household,load_kwh,pv_kwh, where ts is the start of the interval.
"busbar data check" shows how your files will be read.

Homes forecast from their own meter readings, as real homes do, with the days before --day as
history. With --forecast-error they know their future instead, and save more than real homes would.

The clock waits for nodes and homes, so a busy machine takes longer but gives the same result. On a
terminal, the homes and their web UI then go on at a pace to watch until you press Ctrl-C.

A delivery period lasts 15 minutes; with --market neighbourhood it lasts 5 minutes (288 a day), and
with reputation an hour (24 a day). --from and --periods select part of the day.
--market sharing instead bills a month from a grid operator's files.
With --regions 2, --homes (default: 10) and --validators count per region.

--paper runs a published design with its own rules and cast, and fails if one of its mechanisms does
not show: 000 sealed bids, 001 two rounds, 002 reputation and congestion, 003 neighbours as
auctioneers, 004 negotiated contracts and credit. Only --seed changes the scenario.

Examples:
  $ busbar demo
  $ busbar demo --paper 002
  $ busbar demo --cheat --from 25 --periods 8
  $ busbar demo --market sharing
  $ busbar demo --regions 2
  $ busbar demo --market reputation --feeder thin --from 7 --periods 1 --forecast-error 0
  $ busbar demo --data profiles/ --season summer --day 7 --json`;

interface Options extends DataOptions, DeviceOptions {
  readonly paper?: string;
  readonly dir?: string;
  readonly data?: string;
  readonly season?: string;
  readonly day: number;
  readonly from: number;
  readonly periods?: number;
  readonly homes?: number;
  readonly rate?: number;
  readonly market?: string;
  readonly regions: number;
  readonly feeder?: string;
  readonly reversedMeter?: string;
  readonly validators?: number;
  readonly seed: number;
  readonly forecastError?: number | undefined;
  readonly ownForecasts?: boolean;
  readonly unreliable: number;
  readonly retail: string;
  readonly feedIn: string;
  readonly oneProcess?: boolean;
  readonly cheat?: boolean;
  readonly restart: boolean;
  readonly open: boolean;
  readonly tables?: boolean;
  readonly json?: boolean;
}

/** Of 5 minutes, on the day of 25 hours. */
const MAX_PERIODS = 300;
/** A paper sets all other options itself. */
const PAPER_OPTIONS = ['paper', 'dir', 'seed', 'oneProcess', 'restart', 'open', 'tables', 'json'];
/** Nobody could end it. */
const ENDED = 'The web UI is closing. On a terminal, it stays open until Ctrl-C.';

export function register(program: Command): void {
  const command = program
    .command('demo')
    .option('--paper <number>', 'run one of the five published designs, 000 to 004')
    .option('--dir <dir>', 'directory of the network; an existing one is continued')
    .option('--data <dir>', 'load profiles: a directory of meter data, or one file')
    .option('--season <name>', 'read only files with this text in their name');
  addSpanOptions(command)
    .option(
      '--homes <n>',
      'number of homes (default: 20, or all in the data)',
      wholeOption('--homes', { min: 2, max: 1000 }),
    )
    .option(
      '--rate <n>',
      'run at this multiple of real time, so that real homes can join (default: no fixed pace)',
      wholeOption('--rate', { min: 1, max: 100_000 }),
    )
    .option('--market <mechanism>', `one of ${CHAIN_MECHANISMS.join(', ')} (default: call)`)
    .option(
      '--regions <n>',
      '2: a village and a town, each with its own chain, trade over a tie',
      wholeOption('--regions', { min: 1, max: 2 }),
      1,
    )
    .option('--feeder <file>', FEEDER_HELP)
    .option('--reversed-meter <home>', "with --feeder: this home's meter swaps import and export")
    .option(
      '--validators <n>',
      'number of validators, including the centre and its standby (default: 4)',
      wholeOption('--validators', { min: 1, max: 60 }),
    )
    .option(
      '--seed <n>',
      'random seed for simulated homes, forecasts and prices',
      wholeOption('--seed', { min: 0, max: 999_999_999 }),
      1,
    )
    .option(
      '--forecast-error <part>',
      'foresight: homes know their future to within this error, 0 to 0.5',
      errorOption,
    )
    .option(
      '--own-forecasts',
      'homes forecast from their readings (the default); ignores --forecast-error',
    )
    .option(
      '--unreliable <n>',
      'number of homes that default on their orders, until their validators can no longer be ' +
        'drawn; credit is then judged each period',
      countOf('--unreliable'),
      0,
    )
    .option('--retail <price>', 'price per kWh that the grid charges', '0.30')
    .option('--feed-in <price>', 'price per kWh that the grid pays', '0.08')
    .option('--cheat', 'a sole validator falsifies one period, and the homes catch it');
  addDataOptions(addProcessOptions(addDeviceOptions(command)))
    .option('--tables', 'also print the tables of bills, energy, validators and checks')
    .option('--json', 'print the summary as one JSON document')
    .addHelpText('after', EXAMPLES)
    .action(demo);
}

const addProcessOptions = (command: Command): Command =>
  command
    .option('--one-process', 'run all nodes in one process, for a small machine')
    .option('--no-restart', 'do not restart processes that stop')
    .option('--no-open', 'do not open the web UI in a browser');

function addSpanOptions(command: Command): Command {
  return command
    .option(
      '--day <n>',
      'day of the data, from 1',
      wholeOption('--day', { min: 1, max: 10_000 }),
      1,
    )
    .option(
      '--from <n>',
      'first delivery period, counted from 1; the day of simulated homes begins at 06:00',
      wholeOption('--from', { min: 1, max: MAX_PERIODS }),
      1,
    )
    .option(
      '--periods <n>',
      'number of delivery periods to run (default: the rest of the day)',
      wholeOption('--periods', { min: 1, max: MAX_PERIODS }),
    );
}

function errorOption(text: string): number {
  const value = Number(text);
  if (/^0(\.[0-9]{1,6})?$/.test(text) && value <= 0.5) return value;
  throw new ProtocolError('USAGE', '--forecast-error: expected a number from 0 to 0.5');
}

async function demo(given: Options, command: Command): Promise<void> {
  const options = {
    ...(given.cheat === true && { validators: 1 }),
    ...given,
    ...(given.ownForecasts === true && { forecastError: undefined }),
  };
  const progress = new Progress(process.stderr);
  const stop = new AbortController();
  void untilSignal().then((signal) => {
    progress.say(`${signal}: stopping`);
    stop.abort();
  });
  const say = (text: string): void => progress.say(text);
  // Generating the households takes many hashes. The homes report a missing native module.
  openCrypto(() => undefined);
  const setting = { options, progress, stop: stop.signal };
  if (options.paper !== undefined) {
    refuseOthers(command, PAPER_OPTIONS, '--paper');
    const paper = createPaper(options.paper, options.seed);
    // The story needs what the agents saw, which no earlier run has kept.
    if (options.dir !== undefined && existsSync(networkPaths(options.dir).plan))
      throw new ProtocolError(
        'CONFIG',
        `${options.dir} already holds a network, and --paper needs a new one: use ` +
          `another --dir, or omit it`,
      );
    const day = { options: { ...options, ...paper.options }, profiles: paper.profiles, paper };
    return runDay(day, setting);
  }
  if (options.regions > 1) {
    const { REGIONS_OPTIONS, runRegions } = await import('../../../lab/src/demo/regions/run.js');
    refuseOthers(command, REGIONS_OPTIONS, '--regions 2');
    return runRegions(options, { findDir: () => dirOf(options, say), progress, stop: stop.signal });
  }
  if (hasTrait(options.market, 'publishesBooks')) return demoSharing(command, say, stop.signal);
  await runDay({ options, profiles: profilesOf(options, say) }, setting);
}

/** Refuses any given option that is not among those of a kind of demo. */
function refuseOthers(command: Command, allowed: readonly string[], kind: string): void {
  for (const option of command.options) {
    const name = option.attributeName();
    if (command.getOptionValueSource(name) === 'cli' && !allowed.includes(name))
      throw new ProtocolError('USAGE', `${option.long} does not apply to ${kind}: omit it`);
  }
}

async function demoSharing(command: Command, say: Note, stop: AbortSignal): Promise<void> {
  const options = command.opts<Options>();
  refuseOthers(command, SHARING_OPTIONS, '--market sharing');
  await runSharingDemo({ ...options, dir: await dirOf(options, say), say, stop });
}

/** Runs the day, and prints its summary. Throws CHECK_FAILED. */
async function runDay(day: Day, { options, progress, stop }: Setting): Promise<void> {
  // What genesis refuses is told before the last demo is removed.
  await checkDay(day);
  const dir = await dirOf(options, (text) => progress.say(text));
  const isJson = options.json === true;
  const goesOn = !isJson && isAtTerminal();
  let failed: Check | undefined;
  const desk = await openDesk(day.profiles.homes);
  progress.say(`Web UI of a home: ${desk.url}`);
  progress.say(`Explorer: ${desk.linkTo('explorer')}`);
  const onSummary = (summary: Summary): void => {
    failed = summary.checks.find(({ ok }) => !ok);
    const report = join(dir, 'report.html');
    writeFileSync(report, renderReport(summary));
    if (isJson) return printJson(summaryDocument(summary, report));
    printSummary(summary, { report, tables: options.tables });
    if (goesOn) printLinks(summary, desk);
    else printLine(ENDED);
    if (summary.paper) printLine(describeTablesCommand(summary.paper));
  };
  try {
    await showPage(desk.url, { open: options.open && !isJson });
    await launchDemo({
      ...day,
      dir,
      progress,
      stop,
      victim: options.cheat ? desk.home : undefined,
      goesOn,
      onHomes: (network, { keepers }) => desk.begin(network, keepers),
      onSummary,
    });
  } finally {
    await desk.close();
  }
  if (failed !== undefined)
    throw new ReportedFailure('CHECK_FAILED', `${failed.name}: ${failed.detail}`);
}

interface Setting {
  readonly options: Options;
  readonly progress: Progress;
  readonly stop: AbortSignal;
}

/** What says how files are read. */
const OF_DATA = [
  'season',
  'columns',
  'timezone',
  'unit',
  'stamps',
  'registers',
  'dates',
  'fill',
] as const;

function profilesOf(options: Options, say: Note): Profiles {
  const idle = OF_DATA.find((name) => options[name] !== undefined);
  if (idle !== undefined && options.data === undefined)
    throw new ProtocolError('USAGE', `--${idle} can only be used with --data`);
  if (options.reversedMeter !== undefined && options.feeder === undefined)
    throw new ProtocolError(
      'USAGE',
      "--reversed-meter can only be used with --feeder, because the feeder's meter detects the " +
        'fault',
    );
  const periodMs = periodMsOf(options.market);
  const equipped = equip(
    dayOf(options, periodMs, say),
    options,
    parseDeviceChanges(options.device),
  );
  const day = withReversed(equipped, options.reversedMeter);
  return selectPeriods(day, options, periodMs);
}

function dayOf(options: Options, periodMs: number, say: Note): Profiles {
  const { data, season, day, homes, seed, fill } = options;
  const needsHistory = options.forecastError === undefined;
  if (data !== undefined) {
    const read = readData(data, season, options);
    for (const line of understoodLines(understoodOf(read))) say(line);
    const wanted = { day, homes, periodMs, fill };
    return needsHistory ? profilesSince(read, wanted) : profilesOfDay(read, wanted);
  }
  const daysBefore = needsHistory ? GENERATED_DAYS_BEFORE : 0;
  const all = generateProfiles({ seed, homes: homes ?? DEFAULT_HOMES, days: day, daysBefore });
  const periods = all.periods / day;
  const cut = cutProfiles(all, { from: (day - 1) * periods, periods, periodMs: PROFILE_MS });
  return resample(cut, periodMs);
}

/** The directory; without --dir that of the last demo is emptied, and only that. */
async function dirOf({ dir }: Options, say: Note): Promise<string> {
  if (dir !== undefined) return resolve(dir);
  const fresh = resolve(DEMO_DIR);
  await removeFormer(fresh, 'demo', say);
  return fresh;
}
