// Which folders results may be written into. Their files have plain names, such as homes.csv and
// index.html, and so have those of people.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { makeFolder } from '../../../formats/src/files/write.js';

export const PAGE = 'index.html';
/** In the head of each page of results. */
export const MARK = '<meta name="generator" content="busbar results">';

/** What cannot be read counts as nothing: writing there tells why. */
function orElse<T>(read: () => T, otherwise: T): T {
  try {
    return read();
  } catch {
    return otherwise;
  }
}

/** Makes it, unless it has tables, plots or a page of others. Throws USAGE, FILE_FORMAT. */
export function claimFolder(dir: string): void {
  makeFolder(dir);
  if (orElse(() => readTextFile(join(dir, PAGE)), '').includes(MARK)) return;
  const names = orElse(() => readdirSync(dir), []);
  const other = names.find((name) => /\.(csv|svg)$|^index\.html$/i.test(name));
  if (other === undefined) return;
  const why = `holds ${other} and no earlier results, and files could be written over`;
  throw new ProtocolError('USAGE', `${dir} ${why}: name another folder with --out`);
}
