// The list of erased members, which outlives the database so that a restored backup does not bring
// them back. A line is a hash of a member's secret: it identifies nobody once that secret is gone.
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { replaceFile } from '../../../platform/src/directory.js';
import { readText } from '../../../formats/src/files/read.js';
import { MAX_ERASURE_LIST_BYTES } from './limits.js';
import type { Member } from './members.js';

const HEAD = '# Busbar erasures 1';

/** The copy of the list that lies beside a backup. */
export const locateBackupErasures = (backup: string): string => `${backup}.erasures`;

export const computeErasureMark = ({ secret }: Pick<Member, 'secret'>): string =>
  createHash('sha256').update('busbar erased member').update(secret).digest('hex');

/** Undefined if the text is damaged. */
export function parseErasures(text: string): string[] | undefined {
  const [head, ...marks] = text.trim().split(/\r?\n/);
  return head === HEAD && marks.every((mark) => /^[0-9a-f]{64}$/.test(mark)) ? marks : undefined;
}

/** Throws NOT_FOUND, FILE_FORMAT. */
export function readErasures(file: string): string[] {
  const marks = parseErasures(readText(file, MAX_ERASURE_LIST_BYTES));
  if (marks === undefined)
    throw new ExplainedError('FILE_FORMAT', explain('errors.register.erasuresDamaged', { file }));
  return marks;
}

export const findErasures = (file: string): string[] =>
  existsSync(file) ? readErasures(file) : [];

/** Throws STORE_WRITE. */
export function addErasures(file: string, marks: readonly string[]): void {
  const known = findErasures(file);
  const all = [...new Set([...known, ...marks])];
  if (all.length > known.length) replaceFile(file, `${[HEAD, ...all].join('\n')}\n`);
}
