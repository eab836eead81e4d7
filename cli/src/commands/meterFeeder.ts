// `busbar meter feeder`: reads the feeder's own meter, and after each period says whether the
// meters of the homes add up to it.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import type { ParamsOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { describeFinding } from '../../../home/src/meters/advice.js';
import { Counter } from '../../../home/src/meters/counter.js';
import type { Meter, MeterShows } from '../../../home/src/meters/meter.js';
import { openMeter } from '../../../home/src/meters/open.js';
import { wholeNumber } from '../../../operator/src/arguments.js';
import { toleranceIn } from '../billing/open.js';
import { timeOf } from '../../../operator/src/chainTime.js';
import {
  type NodeOptions,
  openClient,
  type Parameters,
} from '../../../operator/src/connection/client.js';
import {
  type Ends,
  FeederCheck,
  findingText,
  reportOf,
} from '../../../community/src/meterChecks/feeder.js';
import { timesOf } from '../../../community/src/members/meterBinding.js';
import { metersOf, type NamedMeter } from '../../../community/src/meterChecks/meters.js';
import { readMeterFile } from '../../../operator/src/meters/file.js';
import {
  type JsonOption,
  printDiagnostic,
  printJson,
  printLine,
} from '../../../platform/src/print.js';
import { withNode } from '../options/node.js';
import { type MeterBook, readMeterBook } from '../../../community/src/members/meterBook.js';

interface FeederOptions extends NodeOptions, JsonOption {
  readonly gridNode?: readonly string[];
  readonly tolerance: string;
  readonly resolution: string;
  readonly periods?: string;
}

const HELP = `
FILE contains the meter's settings, as printed by "busbar meter try". The command prints one line
for each period until you press Ctrl-C. The node shows the latest result on the map in its web UI.
The command changes nothing on the chain; use "busbar correct" to correct readings.

Example:
  $ busbar meter feeder feeder.json --dir ./net`;

export function registerFeeder(meter: Command): void {
  withNode(meter.command('feeder'))
    .description("read the feeder's own meter, and report household meters that disagree with it")
    .argument('<file>', "settings of the feeder's meter (JSON)")
    .option(
      '--grid-node <ids...>',
      "buses whose households the feeder's meter measures; default: all",
    )
    .option(
      '--tolerance <percent>',
      'allowed cable losses, as a percentage of the total energy flow',
      '5',
    )
    .option('--resolution <Wh>', "smallest step of the feeder meter's registers", '10')
    .option(
      '--periods <n>',
      'stop after this many periods, with exit status 1 if the meters disagreed in any',
    )
    .option('--json', 'print one line of JSON for each period')
    .addHelpText('after', HELP)
    .action(watchFeeder);
}

/** Wall ms. */
const LOOK_MS = 250;
const LOOKS_UNTIL_DEADLINE = 20;

/** The meters behind the feeder, and the times of their markets. */
async function behindFeeder(
  client: RpcClient,
  parameters: Parameters,
  { nodes, book }: { readonly nodes: readonly string[] | undefined; readonly book: MeterBook },
) {
  const meters = (await metersOf(client, book)).filter(
    ({ node }) => nodes?.includes(node) !== false,
  );
  const times = meters.flatMap(({ market }) => timesOf(parameters, market) ?? []);
  if (times.length === 0)
    throw new ProtocolError(
      'NOT_FOUND',
      'no meter behind this feeder is enrolled in a market: see busbar meter list',
    );
  const periodMs = times.reduce((most, one) => Math.max(most, Number(one.periodMs)), 0);
  const deadlineMs = times.reduce(
    (least, one) => Math.min(least, Number(one.deadlineMs)),
    periodMs,
  );
  return { meters, periodMs, deadlineMs };
}

/** The line that was printed stands, also where a node is too old to show it. */
async function tellNode(client: RpcClient, report: ParamsOf<'meter_report'>): Promise<void> {
  await client.call('meter_report', report).catch((error: unknown) => {
    if (!(error instanceof ProtocolError)) throw error;
  });
}

interface Counting {
  readonly periodMs: number;
  readonly deadlineMs: number;
  /** Chain ms. */
  readonly now: () => number;
  readonly readAgain: () => void;
}

/** `waiting` gets both ends of each whole period that the feeder's meter has counted. */
function countPeriods({ periodMs, deadlineMs, now, readAgain }: Counting) {
  const waiting: Ends[] = [];
  let last: MeterShows | undefined;
  const counter = new Counter({
    ...{ periodMs: () => periodMs, deadlineMs: () => deadlineMs, readAgain },
    ...{ last: undefined, now: Date.now, chainNow: now },
    onEnd: (end) => {
      if (last !== undefined && end.atMs - last.atMs === periodMs) waiting.push([last, end]);
      last = end;
    },
    onRetract: () => {
      last = undefined;
    },
    onFinding: (finding) => printDiagnostic(`the feeder's meter: ${describeFinding(finding)}`),
  });
  return { counter, waiting };
}

async function watchFeeder(file: string, options: FeederOptions): Promise<void> {
  const stepWh = wholeNumber('--resolution', options.resolution);
  const check = new FeederCheck(toleranceIn(options.tolerance), stepWh);
  const most = options.periods === undefined ? -1n : wholeNumber('--periods', options.periods);
  const { settings, dir } = readMeterFile(file);
  const client = openClient(options);
  const parameters = await client.call('chain_parameters', {});
  const { wallStartMs, chainStartMs } = parameters.clock;
  const rate = Number(parameters.clock.rate);
  const chainAt = (wallMs: number) => Number(chainStartMs) + rate * (wallMs - Number(wallStartMs));
  const now = (): number => chainAt(Date.now());
  const feeder = { nodes: options.gridNode, book: readMeterBook(options) };
  const { periodMs, deadlineMs } = await behindFeeder(client, parameters, feeder);

  /** As soon as all are read; slow sources send at half the deadline, so wait a little longer. */
  const readUntil = async (endMs: number): Promise<readonly NamedMeter[]> => {
    for (;;) {
      const { meters } = await behindFeeder(client, parameters, feeder);
      const isRead = meters.every((one) => Number(one.endMs) >= endMs);
      if (isRead || now() > endMs + (deadlineMs * 3) / 4) return meters;
      await sleep(deadlineMs / rate / LOOKS_UNTIL_DEADLINE);
    }
  };

  const readAgain = (): void => meter.readAgain?.();
  const { counter, waiting } = countPeriods({ periodMs, deadlineMs, now, readAgain });
  let told = '';
  const trouble = (why: string): void => {
    if (why !== told) printDiagnostic(why);
    told = why;
  };
  const meter: Meter = await openMeter(settings, {
    ...{ now, chainAt, dir, everyMs: LOOK_MS, take: counter.take, trouble },
    began: { atMs: now(), importWh: 0n, exportWh: 0n },
  });
  printDiagnostic(
    `reading the feeder's meter (${meter.about}); the first result appears after one complete ` +
      'period',
  );
  let misfits = 0;
  try {
    for (let judged = 0n; judged !== most; await sleep(LOOK_MS)) {
      counter.tick();
      const ends = waiting.shift();
      if (ends === undefined) continue;
      try {
        const meters = await readUntil(ends[1].atMs);
        const finding = await check.judge(client, meters, ends);
        if (options.json === true) printJson({ ...finding, fits: finding.fits ?? null });
        else printLine(`${timeOf({ parameters }, finding.endMs)} ${findingText(finding)}`);
        if (finding.fits !== true) misfits += 1;
        judged += 1n;
        await tellNode(client, reportOf(finding, { meters, nodes: options.gridNode }));
      } catch (error) {
        // The node may be back for the next period.
        if (!(error instanceof ProtocolError)) throw error;
        printDiagnostic(`a period could not be checked: ${error.message}`);
      }
    }
  } finally {
    meter.close();
  }
  if (misfits > 0)
    throw new ProtocolError(
      'CHECK_FAILED',
      `the households' meters disagreed with the feeder's meter in ${misfits} of the ` +
        'periods: check the meters reported above',
    );
}
