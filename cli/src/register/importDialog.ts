// Asks the questions of an import at the terminal, file by file.
import { ProtocolError } from '../../../core/src/errors.js';
import type { Register } from '../../../community/src/register/database.js';
import type {
  Importer,
  ImportOptions,
  Outcome,
  RefusedFile,
} from '../../../community/src/importing/importer.js';
import {
  type ImportQuestion,
  isDoubt,
  type QuestionedFile,
} from '../../../community/src/importing/importQuestions.js';
import { listHolders } from '../../../community/src/register/points.js';
import { parseProfileName } from '../../../community/src/importing/savedProfiles.js';
import { readSettings } from '../../../community/src/register/settings.js';
import type { DataFile } from '../../../formats/src/intervals/read.js';
import type { Inspection } from '../../../formats/src/intervals/inspect.js';
import { oneOf } from '../../../formats/src/portal/options.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { askLine } from '../../../platform/src/askLine.js';
import { printLine } from '../../../platform/src/print.js';
import { applyCorrection, CORRECTIONS_HELP, type Corrections } from './importCorrections.js';
import { printInspection, printTotals } from './importPreview.js';

export interface Dialog {
  readonly register: Register;
  readonly importer: Importer;
  readonly options: ImportOptions & { readonly review?: boolean };
}

interface FileDialog extends Dialog {
  readonly file: DataFile;
  readonly zone: string;
}

/** Repeats the question while `parse` throws. Throws USAGE at the end of the input. */
async function ask<Value>(question: string, parse: (typed: string) => Value): Promise<Value> {
  for (;;) {
    const typed = await askLine(question);
    if (typed === undefined)
      throw new ProtocolError('USAGE', 'cancelled; only the files before this one were imported');
    try {
      return parse(typed);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      printLine(`  ${error.message}`);
    }
  }
}

function choose<Word extends string>(question: string, words: readonly Word[]): Promise<Word> {
  const complete = (typed: string): string =>
    words.find((word) => typed !== '' && word.startsWith(typed.toLowerCase())) ?? typed;
  return ask(`${question} [${words.join('/')}]: `, (typed) =>
    oneOf('answer', words)(complete(typed)),
  );
}

function printQuestions(questions: readonly ImportQuestion[]): void {
  for (const { why } of questions) printLine(`question: ${formatEnglish(why)}`);
}

/** Those that the table's view settles, because a wrong mapping may be their cause. */
const concernsMapping = ({ kind }: ImportQuestion): boolean =>
  isDoubt(kind) || kind === 'jump' || kind === 'night';

function findInspection(
  { importer, file }: FileDialog,
  given: Corrections,
): Inspection | undefined {
  try {
    return importer.inspect(file, given);
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}

async function askProfileName({ options }: FileDialog): Promise<ImportOptions> {
  if (options.saveProfile !== undefined) return {};
  const question = 'Name under which to save this mapping as a profile (Enter for none): ';
  return ask(question, (typed) => (typed === '' ? {} : { saveProfile: parseProfileName(typed) }));
}

/** Shows the table until the operator confirms it. Undefined if the file is to be left out. */
async function reviewTable(
  dialog: FileDialog,
  given: ImportOptions,
  asked: readonly ImportQuestion[],
): Promise<ImportOptions | undefined> {
  const { register, importer, file, zone } = dialog;
  const isHeld = (point: string): boolean => listHolders(register, point).length > 0;
  let corrections: Corrections = given;
  let inspection = findInspection(dialog, corrections);
  // The register has doubts of its own about a profile, which an inspection does not show.
  const reasons = new Set(inspection?.doubts.map(({ why }) => why.reason));
  const unshown = asked.filter(({ kind, why }) => isDoubt(kind) && !reasons.has(why.reason));
  for (let isFirst = true; inspection !== undefined; isFirst = false) {
    const shown = inspection;
    printInspection(shown, zone);
    const unheld = new Set(shown.totals.flatMap(({ point }) => (isHeld(point) ? [] : point)));
    if (unheld.size > 0) printLine(`No member holds: ${[...unheld].slice(0, 10).join(', ')}`);
    const answers = { ...given, ...corrections, mapping: shown.mapping };
    const preview = importer.attempt(file, { ...answers, isPreview: true });
    const questions = 'questions' in preview ? preview.questions.filter(concernsMapping) : [];
    for (const { why } of shown.doubts) printLine(`question: ${formatEnglish(why)}`);
    printQuestions([...(isFirst ? unshown : []), ...questions]);
    if ('error' in preview && shown.error === undefined) printLine(preview.error.message);
    if (isFirst) for (const line of CORRECTIONS_HELP) printLine(line);
    const answer = await ask('yes, skip or a correction: ', (typed) => {
      if (/^(s|skip|n|no)$/i.test(typed)) return 'skip';
      if (/^y(es)?$/i.test(typed) && !('error' in preview)) return 'yes';
      if (/^y(es)?$/i.test(typed))
        throw new ProtocolError('USAGE', 'the file cannot be read as shown: correct or skip it');
      const next = applyCorrection(corrections, typed, { inspection: shown, isHeld });
      return { next, inspection: importer.inspect(file, next) };
    });
    if (answer === 'skip') return undefined;
    if (answer === 'yes') {
      const accept = [...(given.accept ?? []), ...questions.map(({ kind }) => kind)];
      const isKnown = shown.profile !== undefined && corrections.mapping === undefined;
      const { mapping: _, ...unmapped } = answers;
      if (isKnown && shown.doubts.length + unshown.length === 0) return { ...unmapped, accept };
      return { ...answers, accept, ...(given.saveProfile ? {} : await askProfileName(dialog)) };
    }
    [corrections, inspection] = [answer.next, answer.inspection];
  }
  return undefined;
}

function askPoint({ register, options }: FileDialog): Promise<ImportOptions | undefined> {
  return ask('Number of its metering point (Enter to skip the file): ', (point) => {
    if (point === '') return undefined;
    if (options.keepUnknown === true || listHolders(register, point).length > 0) return { point };
    throw new ProtocolError('USAGE', `no member holds ${point}; see busbar members list`);
  });
}

/** Asks the first kind of question. Undefined if the file is to be left out. */
async function askNext(
  dialog: FileDialog,
  { questions, totals }: QuestionedFile,
  given: ImportOptions,
): Promise<ImportOptions | undefined> {
  const kind = questions[0]?.kind ?? 'jump';
  printTotals(totals, dialog.zone);
  printQuestions(questions.filter((question) => question.kind === kind));
  if (kind === 'point') return askPoint(dialog);
  if (kind === 'future') {
    const future = await choose('Omit these values, keep them, or skip the file?', [
      'omit',
      'keep',
      'skip',
    ]);
    return future === 'skip' ? undefined : { future };
  }
  const isSpread = kind === 'spread';
  const question = isSpread ? 'Spread them, in later files of this kind too?' : 'Import the file?';
  if ((await choose(question, ['yes', 'no'])) === 'no') return undefined;
  return isSpread ? { spread: true } : { accept: [...(given.accept ?? []), kind] };
}

export const needsMapping = ({ isTable, error }: RefusedFile): boolean =>
  isTable && error.code !== 'CONFLICT';

function needsReview({ options }: Dialog, outcome: Outcome): boolean {
  if (!('isTable' in outcome) || !outcome.isTable) return false;
  if (options.review === true) return true;
  if ('error' in outcome) return needsMapping(outcome);
  return outcome.questions.some(concernsMapping);
}

/** A file that the operator leaves out keeps its question or error. */
export async function importAsking(given: Dialog, file: DataFile): Promise<Outcome> {
  const { register, importer, options } = given;
  const dialog = { ...given, file, zone: readSettings(register).zone };
  let outcome = importer.attempt(file, { isPreview: options.review });
  let isReviewDue = needsReview(given, outcome);
  // An answer is about this file, as if it had been named.
  let answers: ImportOptions = { only: file.name };
  for (;;) {
    const asked = 'questions' in outcome ? outcome : undefined;
    if (!isReviewDue && asked === undefined) return outcome;
    let answer: ImportOptions | undefined = {};
    if (isReviewDue || asked?.questions.length !== 0) printLine(`${file.name}:`);
    if (isReviewDue) answer = await reviewTable(dialog, answers, asked?.questions ?? []);
    else if (asked?.questions.length) answer = await askNext(dialog, asked, answers);
    if (answer === undefined) return outcome;
    answers = { ...answers, ...answer };
    outcome = importer.attempt(file, answers);
    isReviewDue =
      'questions' in outcome && outcome.isTable && outcome.questions.some(concernsMapping);
  }
}
