// Previews and imports the member lists that an operator drops on the console.
import { isDeepStrictEqual } from 'node:util';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Language } from '../../../bills/src/statement/words.js';
import type { DateOrder } from '../../../formats/src/table/date.js';
import { csvText } from '../../../formats/src/files/csvOut.js';
import type { Register } from '../register/database.js';
import type { MemberImport } from '../importing/importMembers.js';
import { MAX_LISTED_FINDINGS } from '../register/limits.js';
import { saveMapping } from '../importing/listColumns.js';
import { tablesMessages } from '../../../messages/generated/all/tables.js';
import type { Field } from '../register/memberFields.js';
import { PAYMENT_DETAILS } from './memberForm.js';
import { type MemberList, readListContext, readMemberList } from '../importing/memberList.js';
import { listMembers, NO_DETAILS } from '../register/members.js';
import { listPoints } from '../register/points.js';
import { ExplainedError, formatEnglish } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { hideFolder, readUpload, type Upload } from '../importing/uploads.js';
import { applyList } from './memberLists.js';

export interface ListChoices {
  /** Overrides how columns are recognised; null leaves one out. */
  readonly columns: readonly { readonly title: string; readonly field: Field | null }[];
  readonly dates?: DateOrder | undefined;
}

export interface ListPreview
  extends MemberImport,
    Pick<MemberList, 'columns' | 'samples' | 'firstRows' | 'isRemembered'> {
  /** The name of the program whose list this is. */
  readonly profile: string | undefined;
  /** Whether it sets or changes a metering point or a detail that affects payments. */
  readonly changesPayment: boolean;
}

function readList(register: Register, path: string, { columns, dates }: ListChoices): MemberList {
  const fields = columns.flatMap(({ field }) => field ?? []);
  if (new Set(fields).size < fields.length)
    throw new ExplainedError('USAGE', explain('errors.meterImport.fieldChosenTwice'));
  const column = columns.map(({ title, field }) => `${title}=${field ?? ''}`);
  const context = readListContext(register);
  return readMemberList(path, { column, allowsNoNames: true, ...context, ...(dates && { dates }) });
}

function mergeList(register: Register, list: MemberList): ListPreview {
  const before = new Map(listMembers(register).map((member) => [member.id, member]));
  const pointsBefore = listPoints(register);
  const result = applyList(register, list);
  const changesPayment =
    result.members.some(({ changes }) => changes.includes('holder')) ||
    !isDeepStrictEqual(listPoints(register), pointsBefore) ||
    listMembers(register).some((member) =>
      PAYMENT_DETAILS.some((name) => member[name] !== (before.get(member.id) ?? NO_DETAILS)[name]),
    );
  const { columns, samples, firstRows, isRemembered } = list;
  const profile = list.profile?.name;
  return { ...result, columns, samples, firstRows, profile, isRemembered, changesPayment };
}

/** Throws FILE_FORMAT, TOO_LARGE, USAGE. */
export function previewList(register: Register, upload: Upload, choices: ListChoices): ListPreview {
  const list = readUpload(upload, (path) => readList(register, path, choices));
  return register.rehearse(() => mergeList(register, list));
}

function checkNoWarnings({ warnings }: ListPreview, upload: Upload): void {
  if (warnings.length === 0) return;
  const first = warnings
    .slice(0, MAX_LISTED_FINDINGS)
    .map((why) => formatEnglish(hideFolder(upload, why)))
    .join('; ');
  const advice = 'correct the list, or pass allowWarnings';
  throw new ProtocolError('CHECK_FAILED', `nothing was imported: ${first} (${advice})`, {
    warnings: warnings.length,
  });
}

/** Throws as `previewList` does, CONFLICT and CHECK_FAILED; it then changes nothing. */
export function importList(
  register: Register,
  upload: Upload,
  choices: ListChoices & { readonly mayChangePayment: boolean; readonly allowWarnings?: boolean },
): ListPreview {
  const list = readUpload(upload, (path) => readList(register, path, choices));
  return register.transact(() => {
    const result = mergeList(register, list);
    const [error] = result.errors;
    if (error !== undefined)
      throw new ExplainedError(
        'FILE_FORMAT',
        explain('errors.meterImport.listRefused', { why: error }),
      );
    if (result.changesPayment && !choices.mayChangePayment)
      throw new ExplainedError('CONFLICT', explain('errors.meterImport.listNeedsPassword'));
    if (choices.allowWarnings === false) checkNoWarnings(result, upload);
    if (choices.columns.length > 0) saveMapping(register, list);
    return result;
  });
}

const POINT_COLUMNS = 3;

/** A member list to fill in, as CSV. Prepaid markets learn their meters at the admission. */
export function createExampleList(language: Language, hasPoints: boolean): string {
  const { titles, member, road, town, consumption, generation } =
    tablesMessages[language].memberList;
  const createPerson = (n: number): string[] => [
    ...[String(n), `${member} ${n}`, `${road} ${n}`, '1010', town, `member${n}@example.org`],
    ...(n === 1 ? ['AT611904300234573201', 'MANDATE-1', '2026-03-15'] : ['', '', '']),
  ];
  const createPoint = (n: number): string => `AT009999${String(n).padStart(25, '0')}`;
  const rows = [
    titles.split(','),
    [...createPerson(1), createPoint(1), consumption, '2026-04-01'],
    [...createPerson(2), createPoint(2), consumption, '2026-04-01'],
    [...createPerson(2), createPoint(3), generation, '2026-04-01'],
  ];
  const withoutPoints = rows.slice(0, -1).map((row) => row.slice(0, -POINT_COLUMNS));
  return csvText(hasPoints ? rows : withoutPoints, language);
}
