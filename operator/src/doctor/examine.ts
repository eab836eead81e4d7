// All that `busbar doctor` looks at, in order: files, chain, machine. Nothing is changed, and a
// running node keeps its key, its store and its ports.
import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { equalBytes } from '../../../core/src/bytes.js';
import { memoryBytes } from '../../../node/src/process/memory.js';
import { FULL_CREDIT } from '../../../core/src/draw.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadOptions, type NodeOptions } from '../../../node/src/config.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { readGenesisJson } from '../genesis/genesisFile.js';
import { readSystemTime } from '../../../node/src/clockGuard/systemTime.js';
import { listDateFindings } from './date.js';
import {
  committeeOf,
  communityFindings,
  communityLine,
  type Seat,
  toleranceOf,
} from './community.js';
import { computeBackupRatio, listBackupFindings, listDamagedFiles } from './backups.js';
import { type Disk, diskFindings, diskLine, lookAtDisk } from './disk.js';
import { type Finding, fault, warning, worstFirst } from './finding.js';
import { folderFindings } from './folder.js';
import { measureSpeed, type Speed, speedFindings, speedLine } from './limits.js';
import {
  type Clock,
  clockFindings,
  clockLine,
  listNativeFindings,
  memoryFindings,
} from './machine.js';
import { portFindings } from './ports.js';
import { reportGenesisSettings, reportSettings, type SettingsReport } from './settings.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { askRunning, hasOutage, type Running, runningFindings } from './running.js';

export interface Wish {
  /** node.toml of a node on this machine. */
  readonly config?: string;
  /** Without a node: the file alone, and this machine. */
  readonly genesis?: string;
  /** Hears what takes a while. */
  readonly tell: (what: string) => void;
}

export interface Examined {
  readonly name: string;
  readonly isRunning: boolean;
  /** Worst first. */
  readonly findings: readonly Finding[];
  /** What holds, for people. */
  readonly lines: readonly string[];
  /** Advice that is neither a fault nor a warning. */
  readonly notes?: readonly string[];
  /** The same for programs; undefined where the files do not tell. */
  readonly facts: Facts | undefined;
}

export interface Facts {
  readonly tolerance: ReturnType<typeof toleranceOf>;
  readonly committee: ReturnType<typeof committeeOf>;
  readonly homes: number;
  /** undefined: not measured, since something is wrong already. */
  readonly speed: Speed | undefined;
  readonly disk: Disk | undefined;
  readonly memoryBytes: number;
  readonly clock: Clock;
}

const OPTIONS_NEXT = 'see docs/reference/options.md; run this as the user of the node, or as root';

type Refused = { readonly finding: Finding };

/** What `read` gives, or the refusal as a finding. */
function orFinding<T>(about: Finding['about'], next: string, read: () => T): T | Refused {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return { finding: fault(about, error.message, next) };
  }
}

const isRefused = (value: object): value is Refused => 'finding' in value;

const unread = (name: string, { finding }: Refused): Examined => ({
  ...{ name, isRunning: false, findings: [finding], lines: [], facts: undefined },
});

function genesisOf(file: string): Genesis | Refused {
  const next = 'copy the genesis file of the chain there';
  if (!existsSync(file)) return { finding: fault('genesis', `${file} does not exist`, next) };
  return orFinding(
    'genesis',
    'all nodes need the same genesis file; busbar genesis check lists its errors',
    () => readGenesis(readGenesisJson(file)),
  );
}

export async function examine({ config, genesis: file = '', tell }: Wish): Promise<Examined> {
  if (config === undefined) {
    const genesis = genesisOf(file);
    return isRefused(genesis) ? unread(file, genesis) : chainAndMachine({ genesis, tell });
  }
  const [finding] = listDamagedFiles(dirname(config));
  if (finding !== undefined) return unread(config, { finding });
  const options = orFinding('options', OPTIONS_NEXT, () => loadOptions(config));
  if (isRefused(options)) return unread(config, options);
  const genesis = genesisOf(options.genesis ?? join(options.dataDir, 'genesis.json'));
  if (isRefused(genesis)) return unread(options.name, genesis);
  const running = await askRunning(config);
  const own =
    running === undefined
      ? [...(await portFindings(options)), ...listDateFindings(options, genesis)]
      : runningFindings(running);
  const before = [...folderFindings({ config, options, genesis }), ...strayGenesis(config), ...own];
  return chainAndMachine({ genesis, tell, options, running, before });
}

/** A path that is not beside the options is looked for where the command runs. */
function strayGenesis(config: string): readonly Finding[] {
  const { genesis } = loadOptions(resolve(config));
  if (genesis === undefined || isAbsolute(genesis)) return [];
  const what =
    `${genesis} was found only in the current folder, so the node will not start from any ` +
    'other folder';
  return [warning('genesis', what, `copy it into the folder of ${config}`)];
}

interface Subject {
  readonly genesis: Genesis;
  readonly tell: Wish['tell'];
  readonly options?: NodeOptions;
  readonly running?: Running | undefined;
  readonly before?: readonly Finding[];
}

/** Nobody has done anything yet. */
const seatsOf = ({ validators }: Genesis): readonly Seat[] =>
  validators.map(({ organisation }) => ({
    ...{ organisation, credit: FULL_CREDIT, correct: 0, wrong: 0, suspended: false },
  }));

/** `busbar setup` makes the centre the only validator, and the console says how to add others. */
const isFromSetUp = ({ validators, centres: [centre] }: Genesis): boolean =>
  validators.every(({ publicKey }) => centre && equalBytes(publicKey, centre.publicKey));

async function chainAndMachine(subject: Subject): Promise<Examined> {
  const { genesis, tell, options, running, before = [] } = subject;
  const { consensus } = genesis;
  const seats = running?.seats ?? seatsOf(genesis);
  const homes = Math.max(running?.homes ?? 0, genesis.accounts.length);
  const aheadMs = running?.status.clockOffsetMs ?? null;
  const isKept = (await readSystemTime())?.isSynchronised;
  const clock = { isKept, aheadMs: aheadMs === null ? null : Number(aheadMs) };
  const early = [...before, ...clockFindings(clock, consensus.driftMs)];
  // Who has to come back anyway need not wait for it.
  const isFaulty = early.some(({ weight }) => weight === 'fault');
  const speed = isFaulty ? undefined : measureSpeed(genesis, tell);
  const { dataDir } = options ?? {};
  const backupRatio = options && computeBackupRatio(options);
  const disk =
    dataDir === undefined
      ? undefined
      : lookAtDisk({ dataDir, genesis, speed, homes, backupRatio, keptDays: running?.keptDays });
  const settings = inspectSettings(subject);
  const findings = [
    ...early,
    ...(disk === undefined ? [] : diskFindings(disk, consensus)),
    ...(options === undefined ? [] : listBackupFindings(options, running !== undefined)),
    ...(seats.length === 1 && isFromSetUp(genesis) ? [] : communityFindings(seats)),
    ...centreFindings(genesis),
    ...settings.findings,
    ...listNativeFindings(),
    ...memoryFindings(homes, memoryBytes(), running?.layout ?? genesis.layout),
    ...(speed === undefined ? [] : speedFindings(speed, genesis, homes)),
  ];
  const machine = [
    ...(speed === undefined ? [] : [speedLine(speed)]),
    ...(disk === undefined ? [] : [diskLine(disk)]),
    clockLine(clock),
  ];
  return {
    name: running?.status.name ?? options?.name ?? genesis.name,
    isRunning: running !== undefined,
    findings: worstFirst(findings),
    notes: settings.notes,
    lines: [
      ...describeChain(subject, seats),
      `machine  ${machine.join('; ')}`,
      ...(genesis.rate > 1 ? [rateLine(genesis)] : []),
    ],
    facts: {
      ...{ tolerance: toleranceOf(seats), committee: committeeOf(seats, consensus), homes },
      ...{ speed, disk, memoryBytes: memoryBytes(), clock },
    },
  };
}

/** During an outage the diagnosis says how many more failures the chain survives. */
function describeChain({ genesis, options, running }: Subject, seats: readonly Seat[]): string[] {
  if (running !== undefined && hasOutage(running)) return [];
  const isOld = running === undefined && options !== undefined;
  const line = `chain    ${communityLine(seats, genesis.consensus)}`;
  return [
    isOld ? `${line} (at genesis; only a running node knows of later changes)` : line,
    ...(running?.network ? [`network  ${formatEnglish(running.network.summary)}`] : []),
  ];
}

/** Only a running node knows of votes since the genesis file. */
function inspectSettings({ genesis, options, running }: Subject): SettingsReport {
  const { demo } = genesis;
  if (running !== undefined)
    return reportSettings(running.missing, { demo, version: Number(running.status.rules.version) });
  const report = reportGenesisSettings(genesis);
  if (options === undefined || !existsSync(join(options.dataDir, 'store'))) return report;
  const atGenesis = report.findings.map(({ what }) => `unless a vote has added it, ${what}`);
  return { findings: [], notes: [...atGenesis, ...report.notes] };
}

const rateLine = ({ rate }: Genesis): string =>
  `time     chain time runs ${rate} times as fast as real time, for testing; this needs more ` +
  'disk space';

function centreFindings({ centres, consensus }: Genesis): readonly Finding[] {
  if (centres.length > 1 || consensus.fallbackProposers) return [];
  const what = 'the chain has only one trading centre, so it stops while that centre is offline';
  return [warning('centres', what, 'add a standby: busbar genesis add-centre')];
}
