// Decides which tables of a folder count. Homes with a metering point number are joined over all
// files; a home known only by its name takes each direction from one file.
import { basename, extname } from 'node:path';
import { plain } from './names.js';
import type { Series, TableHome } from './series.js';
import { isDirectionWord } from './vocabulary.js';

export interface Selectable {
  readonly name: string;
  readonly table?: Series<TableHome> | undefined;
}

const QUARTER_MS = 900_000;

const listClaims = ({ table }: Selectable): readonly string[] =>
  (table?.homes ?? []).flatMap(({ name, point, flows }) =>
    point === undefined ? flows.map((flow) => `${flow} ${name}`) : [],
  );

/** Prefers quarter hours to other intervals, then the file with the fewest rows, then the first. */
export function selectFiles<File extends Selectable>(
  all: readonly File[],
): { readonly files: readonly File[]; readonly notes: readonly string[] } {
  const rankStep = ({ table }: File): number => (table?.stepMs === QUARTER_MS ? 0 : 1);
  const countRows = ({ table }: File): number => table?.homes[0]?.atMs.length ?? 0;
  const ranked = [...all].sort((a, b) => rankStep(a) - rankStep(b) || countRows(a) - countRows(b));
  const owners = new Map<string, File>();
  const winners = new Map<File, File>();
  for (const file of ranked) {
    const claims = listClaims(file);
    const winner = claims.map((claim) => owners.get(claim)).find(Boolean);
    if (winner !== undefined) winners.set(file, winner);
    else for (const claim of claims) owners.set(claim, file);
  }
  const files = all.filter((file) => !winners.has(file));
  const notes = [...new Set(winners.values())].map((winner) => {
    const losers = all.filter((file) => winners.get(file) === winner);
    const names = losers.map(({ name }) => basename(name)).join(', ');
    return `files with the same homes: using ${basename(winner.name)}, not ${names}`;
  });
  const kept = new Set(files.flatMap(listNames));
  const lost = new Set([...winners.keys()].flatMap(listNames).filter((name) => !kept.has(name)));
  if (lost.size > 0) notes.push(`homes left out with those files: ${[...lost].join(', ')}`);
  return { files, notes };
}

const listNames = ({ table }: Selectable): readonly string[] =>
  table?.homes.map(({ name }) => name) ?? [];

/** Gives "berg-load.csv" and "berg-feed-in.csv" the same home, "berg". */
export function pairDirections<File extends Selectable>(all: readonly File[]): readonly File[] {
  const points = all.flatMap(({ table }) => table?.homes.map(({ point }) => point) ?? []);
  const groups = new Map<string, File[]>();
  for (const file of all) {
    const [home, other] = file.table?.homes ?? [];
    if (home?.flows.length !== 1 || other !== undefined) continue;
    if (home.point && points.indexOf(home.point) !== points.lastIndexOf(home.point)) continue;
    const fileHome = basename(file.name, extname(file.name));
    if (home.name !== fileHome && home.name !== home.point) continue;
    const stem = fileHome
      .replace(/feed[ _-]in/i, 'feedin')
      .split(/[ _-]+/)
      .filter((word) => !isDirectionWord(plain(word)))
      .join(' ');
    if (stem !== '') groups.set(stem, [...(groups.get(stem) ?? []), file]);
  }
  const renamed = new Map<File, File>();
  for (const [name, files] of groups) {
    const flows = new Set(files.map(({ table }) => table?.homes[0]?.flows[0]));
    if (files.length !== 2 || flows.size !== 2) continue;
    for (const file of files) {
      const homes = file.table?.homes.map((home) => ({ ...home, name, point: undefined }));
      renamed.set(file, { ...file, table: { ...file.table, homes } });
    }
  }
  return all.map((file) => renamed.get(file) ?? file);
}
