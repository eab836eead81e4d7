// Guesses a mapping for a table whose titles say too little, from its cells and from hints.
// questions.ts lists what the operator must confirm about it.
import { ProtocolError } from '../../../core/src/errors.js';
import { attempt } from '../files/fileError.js';
import { isSum } from '../table/cell.js';
import { isNothing, isNumber } from '../table/quantity.js';
import {
  countDistinct,
  guessTimes,
  type Headed,
  hasNumbers,
  isFilledWith,
  listSamples,
  type Sample,
} from './guessTimes.js';
import {
  isPointCode,
  suggestDirection,
  suggestPart,
  suggestsIdentifier,
  suggestsOtherQuantity,
  suggestsPoint,
  suggestsQuality,
  suggestsRatio,
  suggestsRegister,
  suggestUnit,
} from './hints.js';
import { UNIT_NAME, UTC_NAME } from './layout.js';
import type { ColumnRole, Label, MappedColumn, Mapping } from './mapping.js';
import { plain, readName, unitOf } from './names.js';
import type { DataOptions, Kind } from './options.js';
import { findPoint } from './points.js';
import { findCodeAbove, findLabelledUnit, type Proposal, proposeMarks, ROLES } from './propose.js';
import { readRowLabel } from './rowLabels.js';
import { findColumnUnit } from './sample.js';

interface Energy extends Pick<MappedColumn, 'part' | 'home'> {
  readonly sample: Sample;
  readonly kind: Kind | undefined;
}

const KINDS = ['load', 'pv', 'net'] as const;
const MAX_TEXTS = 20;

const isNamed = ({ title }: Sample, names = ''): boolean =>
  names !== '' && [names, ...names.split('+')].some((one) => one.trim() === readName(title).text);

const findNamedKind = (sample: Sample, { columns }: DataOptions): Kind | undefined =>
  KINDS.find((kind) => isNamed(sample, columns?.get(kind)));

function guessLabel(text: string): Label['holds'] {
  const kind = suggestsOtherQuantity(text) ? undefined : suggestDirection(text);
  return readRowLabel(text)?.holds ?? (kind === undefined ? 'ignored' : ROLES[kind]);
}

/** Gives a role to the columns that describe a row: whose it is, of what, and how good. */
function guessDescriptions(samples: readonly Sample[], { columns }: DataOptions): void {
  const assign = (role: ColumnRole, fits: (sample: Sample) => boolean): void => {
    if (samples.some((sample) => sample.role === role)) return;
    const found = samples.find((sample) => !sample.role && sample.cells.length > 0 && fits(sample));
    if (found !== undefined) found.role = role;
  };
  const mayName = (sample: Sample): boolean =>
    !sample.cells.some((cell) => /^\d+[.,]\d+$/.test(cell)) &&
    (!/^id$/i.test(sample.title) || countDistinct(sample) < sample.cells.length);
  assign('point', (sample) => isNamed(sample, columns?.get('home')));
  assign('point', (sample) => isFilledWith(sample, (cell) => findPoint(cell) !== undefined));
  assign('point', (sample) => isFilledWith(sample, isPointCode));
  assign('point', (sample) => suggestsPoint(sample.title) && mayName(sample));
  assign('point', (sample) => readName(sample.title).role === 'home' && mayName(sample));
  // A lone W is more often a status than the unit.
  assign('unit', ({ title, cells }) =>
    cells.some((cell) => (cell.length > 1 || UNIT_NAME.test(plain(title))) && unitOf(cell)),
  );
  assign('multiplier', (sample) => suggestsRatio(sample.title) && hasNumbers(sample));
  assign('quality', ({ title }) => suggestsQuality(title));
  assign(
    'label',
    (sample) =>
      !hasNumbers(sample) &&
      !/name|名/i.test(sample.title) &&
      [...new Set(sample.cells)].some((cell) => guessLabel(cell) !== 'ignored'),
  );
}

/** Whether a column that has no other role may hold energies. */
const mayBeEnergy = (sample: Sample): boolean =>
  hasNumbers(sample) &&
  !suggestsOtherQuantity(sample.title) &&
  (suggestUnit(sample.title) !== undefined ||
    !(suggestsIdentifier(sample.title) || readName(sample.title).role === 'other'));

/** Of the columns of one direction: the most direct one, or the tariffs or phases of a sum. */
function chooseTerms(all: readonly Sample[], kind: Kind | undefined): Energy[] {
  const rank = (sample: Sample): number =>
    [
      isFilledWith(sample, (cell) => /^\d+$/.test(cell)) && !sample.unit,
      sample.unit?.endsWith('W') === true,
      suggestsRegister(sample.title),
      suggestPart(sample.title) !== undefined,
    ].reduce((sum, isWorse) => 2 * sum + Number(isWorse), suggestUnit(sample.title) ? 0 : 1);
  const best = Math.min(...all.map(rank));
  const terms = all.filter((sample) => rank(sample) === best);
  const part = terms.length > 1 ? suggestPart(terms[0]?.title ?? '') : undefined;
  if (part === undefined) return terms.slice(0, 1).map((sample) => ({ sample, kind }));
  return terms.flatMap((sample) =>
    suggestPart(sample.title) === part ? { sample, kind, part } : [],
  );
}

function guessEnergies(samples: readonly Sample[], options: DataOptions): Energy[] {
  const free = samples.filter((sample) => sample.role === undefined && mayBeEnergy(sample));
  const unnamed = free.filter((sample) => findNamedKind(sample, options) === undefined);
  const listOf = (kind: Kind | undefined): Sample[] =>
    unnamed.filter(({ title }) => suggestDirection(title) === kind);
  const [load = [], pv = [], net = []] = KINDS.map((kind): Energy[] => {
    const named = samples.filter((sample) => findNamedKind(sample, options) === kind);
    const part = named.length > 1 ? 'tariff' : undefined;
    if (named.length === 0) return chooseTerms(listOf(kind), kind);
    return named.map((sample) => ({ sample, kind, part }));
  });
  if (net.length > 0 && (load.length === 0 || options.columns?.has('net'))) return net;
  if (load.length > 0) return [...load, ...pv];
  const open = chooseTerms(listOf(undefined), undefined);
  if (pv.length > 0) return [...open.filter(({ part }) => part === 'tariff'), ...pv];
  const shapes = new Set(free.map(({ title }) => title.replace(/\d+/g, '#')));
  const areHomes = free.length > 1 && shapes.size === 1 && !shapes.has('') && open.length === 1;
  return areHomes ? free.map((sample) => ({ sample, kind: undefined, home: sample.title })) : open;
}

/** The labels that need an entry, and the words that stand in place of missing energies. */
function guessTexts(
  { table, header }: Headed,
  samples: readonly Sample[],
  energies: readonly Energy[],
): Pick<Mapping, 'labels' | 'empty'> {
  const label = samples.find(({ role }) => role === 'label')?.index ?? -1;
  const [texts, empty] = [new Set<string>(), new Set<string>()];
  table.visitRows(({ line, cells }) => {
    if (line <= header.line) return;
    if (cells[label] && texts.size < MAX_TEXTS) texts.add(cells[label]);
    for (const { sample } of energies) {
      const cell = cells[sample.index] ?? '';
      if (/^(no data|\\N|-{3,9}|\/)$/i.test(cell)) empty.add(cell);
    }
  });
  const labels = [...texts]
    .filter((text) => readRowLabel(text) === undefined && !isNothing(text) && !isNumber(text))
    .map(
      (text): Label => ({
        text,
        holds: guessLabel(text),
        part: suggestPart(text),
        unit: suggestUnit(text),
      }),
    );
  return {
    labels: labels.length > 0 ? labels : undefined,
    empty: empty.size > 0 ? [...empty] : undefined,
  };
}

/** A row for each day has one direction, which a title such as "PV customer" may give. */
function directDay(samples: readonly Sample[], day: Sample[], options: DataOptions): Energy[] {
  const point = samples.find(({ role }) => role === 'point');
  const kind =
    day.map((sample) => findNamedKind(sample, options)).find(Boolean) ??
    suggestDirection(day[0]?.title ?? '') ??
    (suggestDirection(point?.title ?? '') === 'pv' ? 'pv' : undefined);
  return day.map((sample) => ({ sample, kind }));
}

export interface Guess extends Proposal {
  /** The columns that are left out although they may hold energies or their factor. */
  readonly leftOut: readonly number[];
}

export function guessMapping(headed: Headed, options: DataOptions): Guess {
  const samples = listSamples(headed);
  for (const sample of samples) sample.unit = findColumnUnit(headed, sample.index);
  const day = guessTimes(samples);
  for (const sample of day) sample.role = 'energy';
  guessDescriptions(samples, options);
  const energies =
    day.length > 0 ? directDay(samples, day, options) : guessEnergies(samples, options);
  for (const sample of samples) {
    // 电量 is the billed energy, which already includes the transformer ratio.
    const isApplied = sample.role === 'multiplier' && /电量/.test(energies[0]?.sample.title ?? '');
    const isNeedless =
      sample.role === 'label' && energies.some((one) => one.kind !== energies[0]?.kind);
    if (isApplied || isNeedless) delete sample.role;
  }
  const columns = samples.map(
    ({ title, index, role = 'ignored' }): MappedColumn => ({
      title,
      position: index + 1,
      holds: role,
    }),
  );
  const has = (role: ColumnRole): boolean => samples.some((sample) => sample.role === role);
  const labelled = findLabelledUnit(headed);
  const undirected: number[] = [];
  for (const { sample, kind, part, home } of energies) {
    const { index, title } = sample;
    const stated = kind ?? findCodeAbove(headed, index);
    const unit = sample.unit ?? labelled;
    const holds = has('label') ? 'energy' : ROLES[stated ?? 'load'];
    columns[index] = {
      title,
      position: index + 1,
      holds,
      part,
      home,
      ...(!has('unit') && { unit }),
    };
    if (stated === undefined && !has('label')) undirected.push(index);
    sample.role = holds;
  }
  const clock = samples.find(({ role }) => role === 'time' || role === 'end');
  const texts = attempt(() => guessTexts(headed, samples, energies));
  const mapping: Mapping = {
    columns,
    header: headed.header.line === 0 ? false : undefined,
    rows: day.length > 0 ? 'day' : undefined,
    offset: UTC_NAME.test(clock?.title ?? '') ? '+00:00' : undefined,
    qualities: proposeMarks(headed, columns),
    ...(texts instanceof ProtocolError ? {} : texts),
  };
  const leftOut = samples.flatMap((sample) =>
    sample.role === undefined && mayBeEnergy(sample) && !isSum(sample.title) ? sample.index : [],
  );
  return { match: { ...headed, mapping, entries: columns }, undirected, leftOut, notes: [] };
}
