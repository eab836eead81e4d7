// Imports the meter data that an operator drops on the console, and says what became of each file.
import { listCauses, omitFileName } from '../../../formats/src/files/fileError.js';
import { explainFormat } from '../../../formats/src/intervals/formatNames.js';
import type { Inspection } from '../../../formats/src/intervals/inspect.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import { explainError } from '../../../messages/src/explainedError.js';
import type { Explanation, Reason } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import { type ImportOptions, importFiles, inspectImport } from './importData.js';
import { listImports } from './importList.js';
import { createCounts, type UnknownPoint, type ValueCounts } from './importPlan.js';
import { isDoubt, type QuestionKind } from './importQuestions.js';
import { listMembers } from '../register/members.js';
import type { Office } from '../register/office.js';
import { listPoints, normalisePoint } from '../register/points.js';
import { hideFolder, locateUploadFolder, readUpload, type Upload } from './uploads.js';

const IMPORTS_PER_PAGE = 10;
/** An archive may have thousands of files, of which nobody looks at each curve. */
const MAX_CURVES = 20;

/** The refusals of a fixed format that the order of dates or a time zone can settle. */
const SETTLED_BY_CHOICE: readonly Reason[] = [
  'errors.intervals.ambiguousDate',
  'errors.meterImport.readingGap',
];

export interface DroppedFile {
  /** The place of its upload in the request. */
  readonly upload: number;
  /** Inside an archive, it begins with the archive's name. */
  readonly name: string;
  /** Undefined for a file that was refused. */
  readonly format?: Explanation | undefined;
  /** The name of the profile that read it. */
  readonly profile?: string | undefined;
  readonly savedProfile?: string | undefined;
  /** The id of the import, if anything was kept. */
  readonly source?: number | undefined;
  /** Whether a mapping applies to it. */
  readonly isTable: boolean;
  /** Whether it holds one household's values without the number of a metering point. */
  readonly isUnnamed: boolean;
  /** Whether only the file's name states its direction. */
  readonly isDirectionInName: boolean;
  readonly values: ValueCounts;
  readonly totals: Inspection['totals'];
  /** One day's values; only for the first files of a preview. */
  readonly curve?: Inspection['curve'];
  readonly days: number;
  readonly unknown: readonly UnknownPoint[];
  /** What was assumed, or else why the file was refused. */
  readonly notes: readonly Explanation[];
  /** Nothing of the file is kept until all are answered. A mapping answers a doubt. */
  readonly questions: readonly { kind: QuestionKind; why: Explanation; isDoubt: boolean }[];
  readonly isRefused: boolean;
  /** Whether another way of reading it may settle the refusal. */
  readonly hasChoice: boolean;
}

/** The page shows the file's name above the cause. A line keeps it, as in the released results. */
const omitFile = (upload: Upload, explanation: Explanation): Explanation =>
  hideFolder(
    upload,
    explanation.reason === 'errors.files.atLine' ? explanation : omitFileName(explanation),
  );

function describeUpload(
  { imports, refused, questioned }: ReturnType<typeof importFiles>,
  upload: Upload,
  place: number,
): DroppedFile[] {
  const describe = (path: string, facts: Partial<DroppedFile>): DroppedFile => ({
    upload: place,
    name: path.replace(locateUploadFolder(upload), ''),
    isTable: false,
    isUnnamed: false,
    isDirectionInName: false,
    values: createCounts(),
    totals: [],
    days: 0,
    unknown: [],
    questions: [],
    isRefused: false,
    hasChoice: false,
    ...facts,
    notes: (facts.notes ?? []).map((note) => omitFile(upload, note)),
  });
  return [
    ...refused.map(({ name, error, isTable }) => {
      const why = explainError(error);
      const hasChoice =
        isTable || listCauses(why).some(({ reason }) => SETTLED_BY_CHOICE.includes(reason));
      return describe(name, { notes: [why], isRefused: true, isTable, hasChoice });
    }),
    ...questioned.map(({ name, format, profile, isTable, questions, totals, preview }) =>
      describe(name, {
        format: explainFormat(format),
        profile,
        isTable,
        isDirectionInName: format === 'Enedis',
        totals,
        curve: preview?.curve,
        notes: preview?.leftOut ?? [],
        questions: questions.map(({ kind, why }) => ({
          kind,
          why: omitFile(upload, why),
          isDoubt: isDoubt(kind),
        })),
      }),
    ),
    ...imports.map((file) =>
      describe(file.name, {
        format: explainFormat(file.format),
        profile: file.profile,
        savedProfile: file.savedProfile,
        source: file.source,
        isTable: file.naming !== undefined,
        isUnnamed:
          file.naming === 'fileName' || file.naming === 'title' || file.naming === 'option',
        isDirectionInName: file.format === 'Enedis',
        values: file.values,
        totals: file.totals,
        days: file.days.length,
        unknown: file.unknown,
        notes: file.notes,
      }),
    ),
  ];
}

/** `only` names one file of an archive, as in an earlier result. Throws NOT_READY. */
export function importUploads(
  { register, onProgress }: Pick<Office, 'register' | 'onProgress'>,
  uploads: readonly Upload[],
  { only, ...options }: ImportOptions,
): DroppedFile[] {
  let [count, curves] = [0, 0];
  return uploads.flatMap((upload, place) => {
    const result = importFiles(register, [upload.path], {
      ...options,
      only: only && locateUploadFolder(upload) + only,
      onProgress: () => onProgress?.('files', count, ++count + uploads.length - place - 1),
    });
    return describeUpload(result, upload, place).map((file) =>
      file.curve && ++curves > MAX_CURVES ? { ...file, curve: undefined } : file,
    );
  });
}

/** Throws FILE_FORMAT if the file is no table, TOO_LARGE, NOT_FOUND. */
export function inspectUpload(
  register: Register,
  upload: Upload,
  { only, ...options }: Parameters<typeof inspectImport>[2],
): Inspection {
  const found = readUpload(upload, (path) =>
    inspectImport(register, path, { ...options, only: only && locateUploadFolder(upload) + only }),
  );
  return {
    ...found,
    error: found.error && omitFile(upload, found.error),
    notes: found.notes.map((note) => omitFile(upload, note)),
    doubts: found.doubts.map((doubt) => ({ ...doubt, why: omitFile(upload, doubt.why) })),
  };
}

export interface HeldPoint {
  readonly id: string;
  /** Of the members who hold or held it. */
  readonly names: readonly string[];
  readonly directions: readonly Direction[];
}

/** Each number once, sorted by its holders' names. */
export function listHeldPoints(register: Register): HeldPoint[] {
  const members = new Map(listMembers(register).map(({ id, name }) => [id, name]));
  const points = new Map<string, HeldPoint>();
  for (const { id, member, direction } of listPoints(register)) {
    const { names = [], directions = [] } = points.get(normalisePoint(id)) ?? {};
    points.set(normalisePoint(id), {
      id,
      names: [...new Set([...names, members.get(member) ?? ''])],
      directions: [...new Set([...directions, direction])],
    });
  }
  return [...points.values()].sort((a, b) => a.names.join().localeCompare(b.names.join()));
}

/** A name keeps its archive and loses the folders above that. */
export const omitFolders = (name: string): string =>
  name.replace(/^.*?[/\\](?=[^/\\]*(\.(zip|gz)\/|$))/i, '');

/** The newest imports before an id. */
export function listImportPage(register: Register, before: number | undefined) {
  const { imports, hasMore } = listImports(register, { limit: IMPORTS_PER_PAGE, before });
  return {
    hasMore,
    imports: imports.map((entry) => ({
      ...entry,
      name: omitFolders(entry.name),
      format: explainFormat(entry.format),
    })),
  };
}
