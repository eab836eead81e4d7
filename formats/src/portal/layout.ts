// Finds what each column of a table holds: a row per home and time, a column per home, a row per
// direction, or a file of one home. Columns that are of no use are left out and named.
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { explainInFile } from '../files/fileError.js';
import {
  applyTitles,
  type Candidate,
  chooseEnergies,
  type Energies,
  type EnergyOptions,
} from './energies.js';
import { findHead, type Head, isTime, TIME_ROLES } from './head.js';
import { plain, readName, type Unit, unitOf } from './names.js';
import { type Columns, namesEnergies } from './options.js';
import { findPoint, unwrapText } from './points.js';
import { isNothing, isNumber, isStateless, unitApart } from '../table/quantity.js';
import { hasClock, isClock, isDated, isHour } from '../table/stamp.js';
import type { Table } from '../table/open.js';

/** The columns that describe a row, by index. */
interface Labels {
  readonly home: number | undefined;
  readonly point: number | undefined;
  readonly direction: number | undefined;
  readonly unit: number | undefined;
}

export interface Layout extends Labels {
  readonly head: Head;
  readonly time: { readonly date: number; readonly clock?: number; readonly isEnd: boolean };
  /** The name of the time column says that its times are UTC. */
  readonly isUtc: boolean;
  readonly energies: readonly Energies[];
  readonly quality: number | undefined;
  /** The columns that are taken for something. */
  readonly used: ReadonlySet<number | undefined>;
  readonly isGenerationByTitle: boolean;
}

/** Throws FILE_FORMAT. */
export function findLayout(tables: readonly Table[], options: EnergyOptions): Layout {
  const columns: Columns = options.columns ?? new Map();
  const head = findHead(tables, columns);
  const time = findTime(head, columns);
  const found = findLabels(head, columns);
  const taken = new Set([time.date, time.clock, found.home, found.point, found.unit]);
  const candidates = listCandidates(head, found).filter(({ index }) => !taken.has(index));
  const hasHomes = found.home !== undefined;
  const chosen = chooseEnergies(head, candidates, { ...options, hasHomes });
  const isSaid = namesEnergies(options);
  const hasRows = !isSaid && chosen.length === 1 && found.direction !== undefined;
  const labels = {
    ...found,
    // A meter may be exchanged, and its metering point stays.
    home: hasRows && !columns.has('home') ? (found.point ?? found.home) : found.home,
    direction: hasRows ? found.direction : undefined,
  };
  const energies = hasRows ? chosen : applyTitles(head, chosen);
  const used = new Set([...taken, labels.direction, ...energies.map(({ index }) => index)]);
  return {
    ...labels,
    head,
    time,
    energies,
    quality: findQuality(head),
    isUtc: [time.date, time.clock].some((i) => UTC_NAME.test(head.names[i ?? -1]?.text ?? '')),
    used,
    isGenerationByTitle: chosen[0]?.kind !== energies[0]?.kind,
  };
}

/** `labels` are further columns in use. `isDirectedElsewhere`: the titles give no direction. */
export const describeLayout = (
  { head, used, energies, isGenerationByTitle }: Layout,
  { labels, isDirectedElsewhere }: { labels: readonly number[]; isDirectedElsewhere: boolean },
): Explanation[] => [
  ...listIgnored(head, new Set([...used, ...labels])),
  ...(isGenerationByTitle ? [explain('errors.portal.generationByTitle')] : []),
  ...(isDirectedElsewhere ? [] : describeEnergies(energies)),
];

function findTime({ names, data, table, beside }: Head, columns: Columns): Layout['time'] {
  const byRole = (is: (cell: string) => boolean): number => {
    for (const role of TIME_ROLES) {
      const index = names.findIndex(
        (name, i) =>
          name.role === role && !beside.has(i) && data.some(({ cells }) => is(cells[i] ?? '')),
      );
      if (index >= 0) return index;
    }
    // Whatever it is called.
    return names.findIndex((_, i) =>
      data.every(({ cells }) => is(cells[i] ?? '') && !isNumber(cells[i] ?? '')),
    );
  };
  const named = columns.get('time');
  const date =
    named === undefined
      ? byRole(isDated)
      : names.findIndex((n, i) => n.text === named && !beside.has(i));
  if (date < 0)
    throw new ExplainedError(
      'FILE_FORMAT',
      explainInFile({ file: table.file }, explain('errors.portal.noTimeColumn')),
    );
  const isEnd = (index: number): boolean => names[index]?.role === 'end';
  if (data.some(({ cells }) => hasClock(cells[date] ?? ''))) return { date, isEnd: isEnd(date) };
  const hour = names.findIndex(
    ({ role }, i) => role === 'time' && data.every(({ cells }) => isHour(cells[i] ?? '')),
  );
  const clock = Math.max(byRole(isClock), hour);
  // A column of days may stand before the one with date and time.
  const whole = byRole((cell) => isDated(cell) && /\d:\d\d/.test(cell));
  if (clock < 0 && named === undefined && whole >= 0) return { date: whole, isEnd: isEnd(whole) };
  return clock < 0 ? { date, isEnd: isEnd(date) } : { date, clock, isEnd: isEnd(clock) };
}

export const UTC_NAME = /(?<![a-z])(utc|gmt)(?![a-z]|\s*[+-]\s*\d)/i;
const POINT_NAME = /\b(ean|cups|pod|prm|pdl|point|zahlpunkt\w*|messpunkt\w*|meteringpoint\w*)\b/;
const DIRECTION_NAME = /^(energy |flow )?(direction|(energie)?richtung|richting|sens)$/;
export const UNIT_NAME = /^(unit|units|uom|einheit|masseinheit|eenheid|unite|unidad)$/;
const QUALITY_NAME = /^(ersatzwerte?|substitute)|(status|quality|qualitat)$/;

function findLabels({ names, data, beside }: Head, columns: Columns): Labels {
  const findColumn = (is: (name: string, cells: string[], index: number) => boolean) => {
    const index = names.findIndex(({ text }, i) => {
      const cells = data.map((row) => unwrapText(row.cells[i] ?? ''));
      return !beside.has(i) && is(plain(text), cells, i);
    });
    return index < 0 ? undefined : index;
  };
  const point = findColumn((name, cells) =>
    cells.every((cell) =>
      findPoint(cell) === undefined
        ? /^(metering )?point$/.test(name) && cell !== ''
        : POINT_NAME.test(name) || !isNumber(cell),
    ),
  );
  const named = findColumn((_name, _cells, i) => names[i]?.role === 'home');
  const home = named ?? (columns.has('home') ? undefined : point);
  const isDirection = (cell: string): boolean => {
    const { role, rest } = readName(cell);
    return (role === 'load' || role === 'pv') && rest === '';
  };
  return {
    home,
    point,
    direction: findColumn(
      (name, cells, i) => i !== home && (DIRECTION_NAME.test(name) || cells.some(isDirection)),
    ),
    unit: findColumn((name, cells) => UNIT_NAME.test(name) && cells.some((cell) => unitOf(cell))),
  };
}

function findQuality({ names, beside }: Head): Layout['quality'] {
  const index = names.findIndex(({ text }, i) => !beside.has(i) && QUALITY_NAME.test(plain(text)));
  return index < 0 ? undefined : index;
}

/** A long number that is marked as text identifies a meter or a point. */
const isQuantity = (cell: string): boolean => isNumber(cell) && !/^(="?|')\d{6,}"?$/.test(cell);

function listCandidates(head: Head, labels: Labels): readonly Candidate[] {
  const { names, data, units, beside } = head;
  const inRows = data.map(({ cells }) => unitOf(cells[labels.unit ?? -1] ?? '')).find(Boolean);
  const stated = inRows ?? findTitleUnit(head);
  return names.flatMap((name, index) => {
    const holds =
      data.some(({ cells }) => isQuantity(cells[index] ?? '')) ||
      (name.role === 'value' && data.every(({ cells }) => isStateless(cells[index] ?? '')));
    const isEmptyCell = data.every(({ cells }) => isNothing(cells[index] ?? ''));
    if (beside.has(index) || (!holds && !isEmptyCell)) return [];
    const inCell = unitOf(unitApart(data[0]?.cells[index] ?? '').unit ?? '');
    return [{ ...name, index, unit: units[index] ?? name.unit ?? inCell ?? stated }];
  });
}

/** A unit that stands alone above the names, or after a word such as "Unit". */
function findTitleUnit({ titles, beside }: Head): Unit | undefined {
  const units = titles.flatMap(({ cells }) => {
    const own = cells.filter((cell, i) => !beside.has(i) && !UNIT_NAME.test(plain(cell)) && cell);
    return own.every((cell) => unitOf(cell)) ? own.map(unitOf) : [];
  });
  return new Set(units).size === 1 ? units[0] : undefined;
}

function listIgnored(
  { names, beside }: Head,
  used: ReadonlySet<number | undefined>,
): Explanation[] {
  const left = names.filter(
    ({ text, role }, i) => !used.has(i) && !beside.has(i) && text !== '' && !isTime(role),
  );
  const ignored = left.map(({ text }) => text).join(', ');
  return [
    ...(left.length === 0 ? [] : [explain('errors.portal.columnsIgnored', { names: ignored })]),
    ...(beside.size === 0 ? [] : [explain('errors.portal.secondTableIgnored')]),
  ];
}

function describeEnergies(energies: readonly Energies[]): readonly Explanation[] {
  const notes: Explanation[] = [];
  if (energies.every(({ kind }) => kind === 'load'))
    notes.push(explain('errors.portal.noGenerationColumn'));
  if (energies.every(({ kind }) => kind === 'pv'))
    notes.push(explain('errors.portal.noLoadColumn'));
  const homes = new Set(energies.map(({ home }) => home));
  if (!homes.has(undefined))
    notes.push(explain('errors.portal.columnPerHome', { count: homes.size }));
  const sums = new Map<string, string[]>();
  for (const { home, kind, name } of energies)
    sums.set(`${kind} ${home}`, [...(sums.get(`${kind} ${home}`) ?? []), name]);
  for (const terms of sums.values())
    if (terms.length > 1)
      notes.push(explain('errors.portal.columnsAdded', { terms: terms.join(' + ') }));
  return notes;
}
