// Reads a table in no DSO format: by the given mapping, else by a profile, else by a proposal.
import { ProtocolError } from '../../../core/src/errors.js';
import { explainError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { attempt, createFileError } from '../files/fileError.js';
import type { Table } from '../table/open.js';
import type { Check } from './check.js';
import {
  applyRegister,
  checkDirection,
  type Doubt,
  doubtColumns,
  doubtDirection,
  findHeldDirection,
  findMentionedDirection,
  listOpenPoints,
  listProposalDoubts,
  quoteWord,
  type ReadTable,
} from './doubts.js';
import { isEnergyRole, type MappedColumn, type Mapping, type Profile } from './mapping.js';
import {
  type Candidate,
  expandMapping,
  findMatches,
  listCandidates,
  listExtraColumns,
  type Match,
  matchHeader,
} from './match.js';
import { readName } from './names.js';
import type { DataOptions } from './options.js';
import { listMeterProfiles, toMapping } from './profile.js';
import { findCodeAbove, proposeMapping, ROLES } from './propose.js';
import { proposeUnit, readWithGuesses } from './questions.js';
import { reviseProposal } from './revise.js';
import { type Naming, readMapped } from './series.js';
import { doubtPreamble, listContradictions } from './statements.js';
import { transposeDays } from './transpose.js';

/** How a table was read. */
export interface Reading {
  /** Has an entry for each column, and includes what the options said. */
  readonly mapping: Mapping;
  readonly profile: string | undefined;
  readonly doubts: readonly Doubt[];
  /** Only for a proposal: a profile, a mapping and named columns are taken as they are. */
  readonly check?: Check | undefined;
  readonly naming: Naming;
  readonly marksEnd: boolean;
}

export interface Recognised {
  readonly profile: Profile;
  /** One for each sheet that fits. */
  readonly matches: readonly Match[];
  /** Whether the profile accounts for every column. */
  readonly isExact: boolean;
}

/** Of two profiles that fit, the one that names more of the file is the more specific. */
const rateMatch = ({ entries, mapping }: Match): number =>
  (mapping.above?.length ?? 0) +
  entries.filter((entry) => entry !== undefined && !String(entry.title).includes('*')).length;

function findBest(
  candidates: readonly Candidate[],
  profiles: readonly Profile[],
): Recognised | undefined {
  let best: Recognised | undefined;
  let highest = Number.NEGATIVE_INFINITY;
  for (const profile of profiles) {
    if (profile.header === false) continue;
    const all = candidates.flatMap((candidate) => matchHeader(candidate, profile) ?? []);
    const [first] = all;
    if (first === undefined) continue;
    const extra = listExtraColumns(first).length;
    const rating = rateMatch(first) - (extra === 0 ? 0 : 1e6 + extra);
    if (rating <= highest) continue;
    const matches = all.filter(
      ({ table }, i) => table.sheet !== all[i - 1]?.table.sheet || i === 0,
    );
    [best, highest] = [{ profile, matches, isExact: extra === 0 }, rating];
  }
  return best;
}

/** A community's own profile comes before a shipped one, and a whole fit before a partial one. */
export function recogniseProfile(
  tables: readonly Table[],
  options: DataOptions,
): Recognised | undefined {
  const candidates = listCandidates(tables);
  const saved = findBest(candidates, (options.profiles ?? []).toReversed());
  if (saved?.isExact) return saved;
  const shipped = findBest(candidates, listMeterProfiles());
  if (shipped === undefined || (saved !== undefined && !shipped.isExact)) return saved;
  if (options.timezone === undefined) return shipped;
  const matches = shipped.matches.map((match) => ({
    ...match,
    mapping: { ...match.mapping, zone: undefined },
  }));
  return { ...shipped, matches };
}

function describeExtras(match: Match): Explanation[] {
  const names = listExtraColumns(match).map(
    (index) => match.header.cells[index] || `#${index + 1}`,
  );
  return names.length === 0
    ? []
    : [explain('errors.portal.columnsIgnored', { names: names.join(', ') })];
}

function doubtSheets(sheets: readonly (string | undefined)[]): Doubt[] {
  const [chosen = '', ...others] = sheets;
  if (others.length === 0) return [];
  const why = explain('errors.portal.doubtSheet', { chosen, others: others.join(', ') });
  const options = sheets.map((sheet = '') => `--sheet ${quoteWord(sheet)}`);
  return [{ topic: 'sheet', why, options, positions: [] }];
}

function redirect(match: Match, holds: MappedColumn['holds']): Match {
  const entries = match.entries.map((entry) =>
    entry && isEnergyRole(entry.holds) ? { ...entry, holds } : entry,
  );
  return { ...match, entries };
}

/** The direction that --columns gives to the only energy of a source that states none. */
function findGivenDirection(
  match: Match,
  { columns }: DataOptions,
): MappedColumn['holds'] | undefined {
  const title =
    match.header.cells[match.entries.findIndex((entry) => entry && isEnergyRole(entry.holds))];
  const kind = (['load', 'pv'] as const).find(
    (one) => columns?.get(one) === readName(title ?? '').text,
  );
  return match.mapping.direction === 'point' && columns?.size === 1 && kind
    ? ROLES[kind]
    : undefined;
}

function readByProfile({ profile, matches, isExact }: Recognised, options: DataOptions): ReadTable {
  const found = matches[0] as Match;
  const given = findGivenDirection(found, options);
  let read = readMapped(given === undefined ? found : redirect(found, given), options);
  const doubts = doubtSheets(matches.map(({ table }) => table.sheet));
  if (found.mapping.direction === 'point' && given === undefined && !read.isLabelled) {
    // Such sources call a producer's download "consumption" too, so only the other word counts.
    const named = findMentionedDirection(found) === 'pv' ? 'generation' : undefined;
    const coded = findCodeAbove(found);
    const direction = coded ? ROLES[coded] : (findHeldDirection(read.homes, options) ?? named);
    if (direction !== undefined && direction !== read.plan.energies[0]?.holds)
      read = readMapped(redirect(found, direction), options);
    if (direction === undefined) {
      const indexes = read.plan.energies.map(({ index }) => index);
      doubts.push(...doubtDirection(found, indexes));
    }
  }
  doubts.push(...listOpenPoints(read, options));
  const isAsked = given !== undefined || doubts.some(({ topic }) => topic === 'direction');
  doubts.push(...listContradictions(read, options, isAsked));
  if (!isExact) {
    const extra = listExtraColumns(found);
    const why = explain('errors.portal.doubtProfile', {
      profile: profile.name,
      columns: extra.map((index) => found.header.cells[index] || `#${index + 1}`).join(', '),
    });
    const { options: settling = [] } = doubtColumns(found, extra)[0] ?? {};
    doubts.push({
      topic: 'column',
      why,
      options: settling,
      positions: extra.map((i) => i + 1),
    });
  }
  return { read, profile: profile.name, doubts, notes: [...describeExtras(found), ...read.notes] };
}

function readByTitles(tables: readonly Table[], options: DataOptions): ReadTable {
  const guessed = reviseProposal(proposeMapping(tables, options), options);
  const first = readMapped(guessed.match, options);
  const proposal = applyRegister(guessed, first, options);
  const isSame = proposal.match === guessed.match;
  const read = isSame ? first : readMapped(proposal.match, options);
  const notes = isSame
    ? [...proposal.notes, ...read.notes, ...checkDirection(read, guessed)]
    : [explain('errors.portal.directedByRegister'), ...read.notes];
  const doubts = [...listProposalDoubts(read, proposal, options), ...doubtPreamble(read)];
  return { read, profile: undefined, doubts, notes, findings: proposal.findings };
}

/** If what the rows state is at fault, the reading by the titles alone is offered. */
function readByProposal(tables: readonly Table[], options: DataOptions): ReadTable {
  const read = attempt(() => readByTitles(tables, options));
  if (!(read instanceof ProtocolError)) return read;
  const plain = options.asReleased
    ? read
    : attempt(() => readByTitles(tables, { ...options, asReleased: true }));
  if (plain instanceof ProtocolError) throw read;
  const why = explain('errors.portal.doubtOverlooked', { why: explainError(read) });
  return {
    ...plain,
    doubts: [{ topic: 'column', why, options: [], positions: [] }, ...plain.doubts],
  };
}

const countValues = ({ read }: ReadTable): number =>
  read.homes
    .flatMap(({ quantities }) => quantities.get('metered') ?? [])
    .flatMap((flows) =>
      flows.present.map((flow) => flows[flow].filter((value) => value !== undefined).length),
    )
    .reduce((sum, count) => sum + count, 0);

const findStep = ({ read }: ReadTable): number | undefined =>
  read.homes[0]?.quantities.get('metered')?.lengthsMs[0];

/** Of a workbook, the sheet with the most values is read. */
function readLargestSheet(sheets: readonly Table[], options: DataOptions): ReadTable {
  const results: { result: ReadTable; count: number }[] = [];
  let failure: { rows: number; error: ProtocolError } | undefined;
  for (const sheet of sheets)
    try {
      const result = readByProposal([sheet], options);
      results.push({ result, count: countValues(result) });
    } catch (error) {
      if (!(error instanceof ProtocolError) || error.code === 'TOO_LARGE') throw error;
      let rows = 0;
      sheet.visitRows(({ line }) => {
        rows = line;
      });
      if (rows > (failure?.rows ?? 0)) failure = { rows, error };
    }
  const [best] = results.sort((a, b) => b.count - a.count);
  // A summary must not be read in place of a longer sheet of data that has an error.
  if (best === undefined || (failure?.rows ?? 0) > best.count) throw failure?.error;
  const alike = results.filter(({ result }) => findStep(result) === findStep(best.result));
  const doubts = doubtSheets(alike.map(({ result }) => result.read.plan.table.sheet));
  return { ...best.result, doubts: [...best.result.doubts, ...doubts] };
}

/** Another sender may use the same titles. If the proposal fails too, the error stands. */
function proposeInstead(
  { name }: Profile,
  error: ProtocolError,
  propose: () => ReadTable,
): ReadTable {
  const proposed = attempt(propose);
  if (proposed instanceof ProtocolError) throw error;
  const why = explain('errors.portal.doubtFailedProfile', {
    profile: name,
    why: explainError(error),
  });
  const doubt: Doubt = { topic: 'column', why, options: [], positions: [] };
  return { ...proposed, doubts: [doubt, ...proposed.doubts] };
}

function agreesWithColumns({ matches }: Recognised, { columns }: DataOptions): boolean {
  const { header, entries } = matches[0] as Match;
  return [...(columns ?? [])].every(([kind, name]) => {
    const entry = entries[header.cells.findIndex((cell) => readName(cell).text === name)];
    const role = { time: 'time', home: 'point', ...ROLES }[kind];
    return entry?.holds === role && entry.quantity === undefined;
  });
}

function readUnmapped(tables: readonly Table[], options: DataOptions): ReadTable {
  const known = options.asReleased === true ? undefined : recogniseProfile(tables, options);
  const isFree = options.columns === undefined;
  const propose = (): ReadTable =>
    tables.length > 1 && tables[0]?.sheet !== undefined
      ? readLargestSheet(tables, options)
      : readByProposal(tables, options);
  if (known?.isExact && (isFree || findGivenDirection(known.matches[0] as Match, options))) {
    const read = attempt(() => readByProfile(known, options));
    return read instanceof ProtocolError ? proposeInstead(known.profile, read, propose) : read;
  }
  if (known === undefined || !(isFree || (known.isExact && agreesWithColumns(known, options))))
    return propose();
  // A profile that lacks some columns is a better guess than the titles, unless they say it all.
  const proposed = attempt(propose);
  if (!(proposed instanceof ProtocolError) && proposed.doubts.length === 0) return proposed;
  // Beside named columns, the profile only explains the others.
  const isWhole = (read: ReadTable): boolean =>
    read.doubts.every(({ topic }) => topic !== 'column');
  if (!isFree && !(proposed instanceof ProtocolError) && isWhole(proposed)) return proposed;
  const near = attempt(() => readByProfile(known, options));
  const isUsable = !(near instanceof ProtocolError);
  if (isUsable && (proposed instanceof ProtocolError || !isSameEnergy(proposed, near))) return near;
  if (proposed instanceof ProtocolError) throw proposed;
  return proposed;
}

function isSameEnergy(a: ReadTable, b: ReadTable): boolean {
  const describe = ({ read }: ReadTable): string =>
    read.homes
      .map(({ quantities }) => {
        const { startsMs = [], load = [], pv = [] } = quantities.get('metered') ?? {};
        return [startsMs[0], load.join(), pv.join()].join(';');
      })
      .join('\n');
  return describe(a) === describe(b);
}

/** The tables that are not empty, or the sheet that the options name. Throws FILE_FORMAT. */
export function selectTables(
  file: string,
  all: readonly Table[],
  { sheet }: DataOptions,
): readonly Table[] {
  if (all[0] !== undefined && all[0].sheet === undefined) return all.map(transposeDays);
  const filled = all.filter(({ head }) => head.length > 0);
  if (filled.length === 0)
    throw createFileError({ file }, explain('errors.intervals.emptyWorkbook'));
  const named = filled.filter((table) => table.sheet === (sheet ?? table.sheet));
  if (named.length > 0) return named.map(transposeDays);
  const sheets = filled.map((table) => table.sheet).join(', ');
  throw createFileError(
    { file },
    explain('errors.portal.noSuchSheet', { sheet: sheet ?? '', sheets }),
  );
}

/** Throws FILE_FORMAT if the table lacks a column of the mapping. */
export function matchMapping(tables: readonly Table[], mapping: Mapping): Match {
  const matches = findMatches(tables, mapping);
  const match = matches.find(({ table }) => table.sheet === mapping.sheet) ?? matches[0];
  if (match !== undefined) return match;
  const needed = mapping.columns.filter(({ optional }) => !optional).slice(0, 10);
  const columns = needed.map(({ title }) => [title].flat()[0]).join(', ');
  throw createFileError(
    { file: tables[0]?.file ?? '' },
    explain('errors.portal.mappingMisfit', { columns }),
  );
}

/** Throws FILE_FORMAT with the line and the remedy, TOO_LARGE, and USAGE for an unknown zone. */
export function readTable(tables: readonly Table[], options: DataOptions): ReadTable {
  if (options.mapping === undefined) {
    const read = (): ReadTable => readUnmapped(tables, options);
    return options.guesses === undefined || options.asReleased === true
      ? read()
      : proposeUnit(readWithGuesses(tables, options, attempt(read)), options);
  }
  const match = matchMapping(tables, options.mapping);
  const { name, direction } = options.mapping as Partial<Profile>;
  if (name !== undefined && direction === 'point') {
    const profile = { ...options.mapping, name };
    return readByProfile({ profile, matches: [match], isExact: true }, options);
  }
  const read = readMapped(match, options);
  // A mapping without a name was confirmed for this very file.
  const doubts = name === undefined ? [] : listContradictions(read, options, true);
  return { read, profile: name, doubts, notes: [...describeExtras(match), ...read.notes] };
}

/** The mapping that reads the table in the same way without the options. */
export function completeMapping(match: Match, options: DataOptions, hasSheets: boolean): Mapping {
  const expanded = expandMapping(match);
  const {
    unit,
    stamps = expanded.stamps,
    dates = expanded.dates,
    registers = expanded.registers,
  } = options;
  const columns = expanded.columns.map((column) =>
    unit && isEnergyRole(column.holds) ? { ...column, unit } : column,
  );
  const labels = expanded.labels?.map((label) => (unit && label.unit ? { ...label, unit } : label));
  const sheet = hasSheets ? match.table.sheet : undefined;
  return toMapping({ ...expanded, columns, labels, stamps, dates, registers, sheet });
}
