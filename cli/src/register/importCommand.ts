// `busbar import`: imports once or watches a folder, and prints what happened.
import { setTimeout as sleep } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  printDiagnostic,
  printJson,
  printLine,
  printTable,
  ReportedFailure,
} from '../../../platform/src/print.js';
import { untilSignal } from '../../../operator/src/signals.js';
import { prepareConsole } from '../../../community/src/console/prepareViews.js';
import type { Register } from '../../../community/src/register/database.js';
import {
  createReport,
  type ImportOptions,
  type ImportReport,
  type QuestionReport,
} from '../../../community/src/importing/importData.js';
import { Importer } from '../../../community/src/importing/importer.js';
import {
  ACCEPTABLE_KINDS,
  type QuestionKind,
} from '../../../community/src/importing/importQuestions.js';
import { useRegister } from '../../../community/src/office/openRegister.js';
import { listSavedProfiles } from '../../../community/src/importing/savedProfiles.js';
import { readProfile } from '../../../formats/src/portal/profile.js';
import { readSettings } from '../../../community/src/register/settings.js';
import { FolderWatcher } from '../../../community/src/inbox/watchFolder.js';
import { quoteForShell } from '../../../launcher/src/setup/defaultDir.js';
import { importAsking, needsMapping } from './importDialog.js';
import { printTotals } from './importPreview.js';
import { runUpkeep, UPKEEP_OPTIONS, type UpkeepOptions } from './importUpkeep.js';
import { formatCount } from '../../../core/src/plural.js';
import { createProgressPrinter } from '../printing/progress.js';

export interface ImportCommandOptions extends ImportOptions, UpkeepOptions {
  readonly dir: string;
  readonly watch?: boolean;
  /** Seconds. */
  readonly every: number;
  readonly review?: boolean;
  /** The name of a saved profile, the id of a shipped one, or a file. */
  readonly profile?: string;
}
const COUNTS = ['new', 'replaced', 'unchanged', 'outdated'] as const;

function printReport(report: ImportReport): void {
  const { files, values, unknown, missing, firstDay, lastDay } = report;
  printTable('Interval values', files, [
    ...COUNTS.map((title) => ({
      title,
      of: (file: (typeof files)[number]) => String(file.values[title]),
      right: true,
    })),
    { title: 'file', of: ({ name, format, profile }) => `${name} (${profile ?? format})` },
  ]);
  for (const { name, notes } of files) for (const note of notes) printLine(`${name}: ${note}`);
  for (const { savedProfile } of files)
    if (savedProfile !== undefined) printLine(`Saved the profile "${savedProfile}".`);
  const fate = report.keepsUnknown ? 'kept' : 'not kept';
  printTable(`Points that no member holds; their values were ${fate}`, unknown, [
    { title: 'point', of: ({ id }) => id },
    { title: 'direction', of: ({ direction }) => direction },
    { title: 'when', of: (one) => (one.isOutsideDates ? 'on some days' : 'not in the register') },
  ]);
  if (unknown.length > 0)
    printLine('Add them with `busbar members edit` or `busbar members import`, then import again.');
  printTable(`Missing from ${firstDay} to ${lastDay}`, missing, [
    { title: 'point', of: ({ id }) => id },
    { title: 'direction', of: ({ direction }) => direction },
    { title: 'intervals', of: ({ intervals }) => String(intervals), right: true },
    { title: 'between', of: (gap) => `${gap.firstDay} and ${gap.lastDay}` },
  ]);
  if (values.conflicting > 0)
    printLine(
      `${formatCount(values.conflicting, 'value disagrees', 'values disagree')} ` +
        'with another file of equal version and quality. If ' +
        'they state no version, the later import holds; otherwise the larger value.',
    );
  const lacking = missing.reduce((sum, { intervals }) => sum + intervals, 0);
  const counts = COUNTS.map((name) => `${values[name]} ${name}`).join(', ');
  printLine(`${counts}; ${lacking} missing, ${report.provisional} provisional`);
}

const OPEN_CHOICES: Partial<Record<QuestionKind, string>> = {
  unit: '--unit UNIT',
  stamps: '--stamps WHERE',
};

function printQuestioned({ name, questions, totals }: QuestionReport, zone: string): void {
  if (questions.length === 0) return;
  printLine(`${name} is not imported until these questions are settled:`);
  for (const { message, options } of questions) {
    printLine(`  ${message}`);
    printLine(`    ${options.join('  or  ')}`);
  }
  printTotals(totals, zone);
  // The example must not suggest an answer that only the operator can know.
  const choices = questions.map(
    ({ kind, options }) =>
      (options[0]?.startsWith(`--${kind} `) && OPEN_CHOICES[kind]) ||
      (options.includes('--yes') ? '--yes' : options[0]),
  );
  // A member of an archive cannot be named.
  const path = quoteForShell(/^.*?\.(zip|gz)(?=\/)/i.exec(name)?.[0] ?? name);
  const command = `busbar import ${path} ${[...new Set(choices)].join(' ')}`;
  printLine(`Check the totals, then run for example: ${command}`);
  printLine('Add the options that you gave this time. In a terminal, the command asks.');
  printLine();
}

function showReport(
  register: Register,
  report: ImportReport,
  { json }: ImportCommandOptions,
): void {
  const { files, refused, questioned } = report;
  // For a single file that it refuses, every release has printed an error.
  const error = files.length === 0 && refused.length === 1 ? refused[0] : undefined;
  if (json === true)
    printJson({
      ...report,
      error: error && { code: error.code, message: error.message, data: {} },
    });
  else {
    for (const file of questioned) printQuestioned(file, readSettings(register).zone);
    if (files.length > 0 || questioned.length === 0) printReport(report);
  }
  for (const { code, message } of refused) printDiagnostic(`not imported: ${code}: ${message}`);
}

async function watch(register: Register, folder: string, options: ImportCommandOptions) {
  readSettings(register);
  const watcher = new FolderWatcher(folder);
  await watcher.poll(register, options);
  const stop = new AbortController();
  void untilSignal().then(() => stop.abort());
  printDiagnostic(`watching ${folder} every ${options.every} s; stop with Ctrl+C`);
  const { signal } = stop;
  while (await sleep(options.every * 1000, true, { signal }).catch(() => false)) {
    try {
      const report = await watcher.poll(register, {
        ...options,
        onProgress: createProgressPrinter(),
      });
      if (report !== undefined) {
        showReport(register, report, options);
        prepareConsole(register);
      }
      // Retention also has to run in months without new files.
      register.afterWrite();
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      printDiagnostic(`${error.code}: ${error.message}; trying again in ${options.every} s`);
    }
  }
}

const canAsk = ({ json, yes }: ImportCommandOptions): boolean =>
  process.stdin.isTTY === true && json !== true && yes !== true;

async function importOnce(
  register: Register,
  paths: readonly string[],
  given: ImportCommandOptions,
) {
  const options = {
    ...given,
    onProgress: createProgressPrinter(),
    accept: given.yes ? ACCEPTABLE_KINDS : [],
  };
  const importer = new Importer(register, paths, options);
  const dialog = { register, importer, options };
  for (const file of importer.listFiles())
    importer.record(canAsk(given) ? await importAsking(dialog, file) : importer.attempt(file));
  const imported = importer.finish();
  if (!canAsk(given) && imported.refused.some(needsMapping))
    printDiagnostic(
      'To map the columns of a refused table, use the console, or --review in a terminal.',
    );
  const report = createReport(register, imported, options);
  const { files, refused, questioned } = report;
  const [first] = refused;
  if (first !== undefined && refused.length === 1 && files.length + questioned.length === 0)
    throw new ProtocolError(first.code, first.message);
  showReport(register, report, given);
  if (given.saveProfile !== undefined && files.every((file) => file.savedProfile === undefined))
    printDiagnostic('No profile was saved, because no table was imported with a mapping.');
  prepareConsole(register);
  if (first !== undefined)
    throw new ReportedFailure(first.code, `files not imported: ${refused.length}`);
}

function addProfile(register: Register, options: ImportCommandOptions): ImportCommandOptions {
  const { profile: name } = options;
  if (name === undefined) return options;
  const saved = listSavedProfiles(register).find((one) => one.name === name);
  return { ...options, mapping: saved?.profile ?? readProfile(name) };
}

/** Returns why the options do not go together. */
function findMisuse(paths: readonly string[], options: ImportCommandOptions): string | undefined {
  const tasks = UPKEEP_OPTIONS.filter((name) => options[name] !== undefined).length;
  if (tasks + Number(paths.length > 0) !== 1)
    return 'name the files to import, or else give one option such as --list; see --help';
  if (options.review === true && !canAsk(options))
    return '--review needs a terminal, and does not go with --yes or --json';
  if (options.watch !== true) return undefined;
  if (paths.length !== 1) return '--watch takes one folder';
  const { yes, review, saveProfile } = options;
  return (yes ?? review ?? saveProfile) === undefined
    ? undefined
    : '--watch does not take --yes, --review or --save-profile: import a file alone to confirm it';
}

export async function runImport(
  paths: readonly string[],
  options: ImportCommandOptions,
): Promise<void> {
  const misuse = findMisuse(paths, options);
  if (misuse !== undefined) throw new ProtocolError('USAGE', misuse);
  const [first] = paths;
  await useRegister(options.dir, (register) => {
    if (first === undefined) return runUpkeep(register, options);
    const chosen = addProfile(register, options);
    return options.watch ? watch(register, first, chosen) : importOnce(register, paths, chosen);
  });
}
