// Sends dropped files of meter data to the server, and keeps what became of each.
import { signal } from '@preact/signals';
import { call, Failure, type ParamsOf, type Progress } from '../../kit/api.js';
import { type ResultOf, uploadFile } from '../../kit/api.js';

/** All that the operator has said about a file so far. */
export type Reading = NonNullable<ParamsOf<'data_import'>['reading']>;
export type Outcome = ResultOf<'data_import'>[number] & {
  readonly key: number;
  readonly file: File;
  readonly reading: Reading;
  /** The file has only been read, and not imported. */
  readonly isPreview?: boolean;
};

/** It outlives the view, so that the operator can add a member and come back. */
export const outcomes = signal<readonly Outcome[]>([]);

type OnProgress = (progress: Progress) => void;

const uploads = new WeakMap<File, string>();

export const findUpload = ({ file }: Outcome): string | undefined => uploads.get(file);

/** Sends each file once, and again when its upload has expired. */
export async function callWithUploads<Result>(
  files: readonly File[],
  request: (uploads: string[]) => Promise<Result>,
  onProgress?: OnProgress,
): Promise<Result> {
  const hasOld = files.some((file) => uploads.has(file));
  const ids: string[] = [];
  for (const file of files) {
    onProgress?.({ step: 'upload', done: ids.length, total: files.length });
    const id = uploads.get(file) ?? (await uploadFile(file));
    uploads.set(file, id);
    ids.push(id);
  }
  try {
    return await request(ids);
  } catch (error) {
    if (!hasOld || !(error instanceof Failure) || error.code !== 'NOT_FOUND') throw error;
    for (const file of files) uploads.delete(file);
    return callWithUploads(files, request, onProgress);
  }
}

/** The name by which the server finds a file inside an archive. */
export const findMember = ({ name }: Outcome): string | undefined =>
  name.includes('/') ? name : undefined;

export const isWaiting = ({ isRefused, isPreview, questions }: Outcome): boolean =>
  isRefused || isPreview === true || questions.length > 0;

let count = 0;

async function sendFiles(
  method: 'data_preview' | 'data_import',
  files: readonly File[],
  onProgress?: OnProgress,
): Promise<Outcome[]> {
  const request = (ids: string[]) => call(method, { uploads: ids }, onProgress);
  const results = await callWithUploads(files, request, onProgress);
  return results.map((one) => ({
    key: ++count,
    file: files[one.upload] as File,
    reading: {},
    isPreview: method === 'data_preview' && one.source === undefined,
    ...one,
  }));
}

export async function previewDropped(
  files: readonly File[],
  onProgress: OnProgress,
): Promise<void> {
  outcomes.value = [];
  const all = await sendFiles('data_preview', files, onProgress);
  // The order then stays, so that no file moves away while its questions are answered.
  const isDone = (one: Outcome): number => Number(grade(one) === 'ready');
  outcomes.value = all.sort((a, b) => isDone(a) - isDone(b));
}

export function grade({ isRefused, isPreview, questions, unknown, days }: Outcome) {
  if (isRefused) return 'refused';
  if (questions.length > 0) return 'questioned';
  if (isPreview) return 'ready';
  if (unknown.length > 0) return 'partly';
  return days === 0 ? 'empty' : 'imported';
}

/** Sends files again in one request, and replaces their outcomes. */
async function resend(
  method: 'data_preview' | 'data_import',
  some: readonly Outcome[],
  onProgress?: OnProgress,
): Promise<void> {
  const files = [...new Set(some.map(({ file }) => file))];
  const results = files.length > 0 ? await sendFiles(method, files, onProgress) : [];
  outcomes.value = outcomes.value.map((old) => {
    const isSame = ({ file, name }: Outcome): boolean => file === old.file && name === old.name;
    const result = some.includes(old) ? results.find(isSame) : undefined;
    return result ? { ...result, key: old.key } : old;
  });
}

export const listReady = (): Outcome[] => outcomes.value.filter((one) => grade(one) === 'ready');

export const importReady = (onProgress: OnProgress): Promise<void> =>
  resend('data_import', listReady(), onProgress);

/** Previews the waiting tables again, and imports those about which the operator has answered. */
async function applyNewProfile(): Promise<void> {
  const waiting = outcomes.value.filter(
    (one) => isWaiting(one) && one.isTable && one.reading.mapping === undefined,
  );
  const untouched = waiting.filter(({ reading }) => Object.keys(reading).length === 0);
  await resend('data_preview', untouched);
  for (const one of waiting) if (!untouched.includes(one)) await importAgain(one, one.reading);
}

export async function importAgain(old: Outcome, given: Reading, file = old.file): Promise<void> {
  const [result] = await callWithUploads([file], (ids) =>
    call('data_import', { uploads: ids, only: findMember(old), reading: given }),
  );
  if (result === undefined) return;
  // A later answer must not bring back a profile that has been replaced or deleted since.
  const reading = result.savedProfile === undefined ? given : { ...given, saveProfile: undefined };
  outcomes.value = outcomes.value.map((one) =>
    one.key === old.key ? { key: old.key, file, reading, ...result } : one,
  );
  if (result.savedProfile !== undefined) await applyNewProfile();
}

export function forgetImport(id: number): void {
  outcomes.value = outcomes.value.filter(({ source }) => source !== id);
}
