// `busbar doctor`: what would go wrong with a node on this machine, and what to do. It only looks.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import { findRunDir } from '../../../launcher/src/setup/defaultDir.js';
import { findFolders, findRole } from '../../../launcher/src/server/folders.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Examined } from '../../../operator/src/doctor/examine.js';
import { worstFirst } from '../../../operator/src/doctor/finding.js';
import { nodePaths } from '../../../lab/src/network/files.js';
import { openNetwork } from '../../../lab/src/network/network.js';
import {
  printDiagnostic,
  printJson,
  printLine,
  ReportedFailure,
} from '../../../platform/src/print.js';
import type { NodeFolders } from '../upgrade/install.js';

const HELP = `
The command examines a node's files, its chain and this machine for about ten seconds. It changes
nothing, and you can use it while the node is running. The most serious problems come first, each
with a remedy. In the folder of a home, it checks the settings, the clock and the running program.

Exit status: 0 if the node can start or is running well; 1 if something is wrong.

Examples:
  $ busbar doctor --dir /var/lib/busbar/node    # before a start, or while it runs
  $ busbar doctor genesis.json                  # a new chain, before there are nodes`;

interface DoctorOptions extends NodeFolders {
  readonly json?: boolean;
}

export function register(program: Command): void {
  program
    .command('doctor')
    .argument('[genesis]', 'a genesis file, to check a chain that has no nodes yet')
    .addOption(
      new Option('--dir <dir>', 'directory of a node, a home, "run", or a dev or demo network').env(
        'BUSBAR_DIR',
      ),
    )
    .option('--config <file>', "the node's configuration file (TOML)")
    .option('--node <name>', 'name of a node in the --dir network; default: the first')
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action(doctor);
}

/** Throws USAGE, NOT_FOUND. */
function configOf({ dir, config, node }: DoctorOptions): string {
  if (config !== undefined) return config;
  if (dir === undefined)
    throw new ProtocolError(
      'USAGE',
      "nothing to check was named: give a node's directory with --dir DIR, or a genesis file",
    );
  const { community, access } = findFolders(dir);
  const own = join(community, 'node.toml');
  if (existsSync(own)) return own;
  const names = (openNetwork(dir)?.plan.nodes ?? []).map(({ name }) => name);
  const found = node === undefined ? names[0] : names.find((name) => name === node);
  if (found !== undefined) return nodePaths(dir, found).config;
  if (existsSync(access))
    throw new ProtocolError(
      'NOT_FOUND',
      `nothing is set up in ${dir} yet: open the address that busbar run prints in its log`,
    );
  throw new ProtocolError('NOT_FOUND', `${dir} contains no node ${node ?? ''}`.trimEnd());
}

async function examineSubject(
  genesis: string | undefined,
  options: DoctorOptions,
): Promise<Examined> {
  const folders = findFolders(options.dir ?? findRunDir());
  if ((genesis ?? options.config) === undefined && findRole(folders) === 'home') {
    const { examineHome } = await import('../../../operator/src/doctor/home.js');
    return examineHome(folders.home);
  }
  const subject = genesis === undefined ? { config: configOf(options) } : { genesis };
  // The other commands start in a fraction of the time without it.
  const { examine } = await import('../../../operator/src/doctor/examine.js');
  const tell = options.json === true ? () => undefined : (what: string) => printDiagnostic(what);
  const examined = await examine({ ...subject, tell });
  if (subject.config === undefined || hasFault(examined)) return examined;
  const { listTaskFindings } = await import('../register/tasks.js');
  const findings = worstFirst([...examined.findings, ...(await listTaskFindings(subject.config))]);
  return { ...examined, findings };
}

const hasFault = ({ findings }: Examined): boolean =>
  findings.some(({ weight }) => weight === 'fault');

async function doctor(genesis: string | undefined, options: DoctorOptions): Promise<void> {
  const examined = await examineSubject(genesis, options);
  const isWell = !hasFault(examined);
  if (options.json === true) printJson(documentOf(examined, isWell));
  else print(examined, isWell);
  if (!isWell)
    throw new ReportedFailure('CHECK_FAILED', `${examined.name} failed the checks listed above`);
}

function print({ name, isRunning, findings, lines, notes }: Examined, isWell: boolean): void {
  const state = isRunning ? 'runs' : 'can start';
  const rest = findings.length === 0 ? 'nothing is wrong' : 'but there are warnings';
  printLine(isWell ? `${name} ${state}: ${rest}` : `${name}: something is wrong`);
  for (const { weight, what, next } of findings) {
    printLine(`  ${weight === 'fault' ? 'WRONG  ' : 'warning'} ${what}`);
    printLine(`          ${next}`);
  }
  for (const line of lines) printLine(line);
  for (const note of notes ?? []) printLine(`note     ${note}`);
}

function documentOf({ name, isRunning, findings, facts, notes = [] }: Examined, isWell: boolean) {
  const { committee, ...rest } = facts ?? {};
  const odds = committee?.odds && [committee.odds.part, committee.odds.whole].map(String).join('/');
  return {
    ...{ name, ok: isWell, running: isRunning, findings },
    ...(notes.length > 0 && { notes }),
    ...rest,
    ...(committee && {
      committee: {
        ...{ members: committee.members, odds: odds ?? null },
        ...{ isExact: committee.odds?.isExact ?? false },
      },
    }),
  };
}
