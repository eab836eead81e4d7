// Lists what a reading of a table would have to guess. The caller decides whether to ask.
import { basename } from 'node:path';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { isNothing, isNumber, RAW_DECIMALS } from '../table/quantity.js';
import { isDated } from '../table/stamp.js';
import { askDirection } from './energies.js';
import {
  suggestDirection,
  suggestPart,
  suggestsBattery,
  suggestsOtherQuantity,
  suggestsSharing,
} from './hints.js';
import type { MappedColumn } from './mapping.js';
import { listAbove, listBelow, type Match } from './match.js';
import { plain, readName } from './names.js';
import { type DataOptions, type Kind, namesEnergies } from './options.js';
import { type Findings, findCodeAbove, type Proposal, ROLES } from './propose.js';
import type { MappedHome, MappedTable } from './series.js';
import { listMentionedDirections } from './vocabulary.js';

export interface Doubt {
  readonly topic: 'unit' | 'direction' | 'quantity' | 'column' | 'stamps' | 'sheet';
  readonly why: Explanation;
  /** Alternatives that would settle it, each quoted for a shell. */
  readonly options: readonly string[];
  /** The columns that it is about, from 1. */
  readonly positions: readonly number[];
}

export interface ReadTable {
  readonly read: MappedTable;
  readonly profile: string | undefined;
  readonly doubts: readonly Doubt[];
  readonly notes: readonly Explanation[];
  readonly findings?: Findings | undefined;
}

/** Words for a part of a point's energy, before or after sharing. */
const PARTIAL_ENERGY = [
  /\brest(verbr|netz|bezug|ubers|einsp|strom|menge)|\bresidual/,
  /eigendeckung|gemeinschaft|\bshared\b|partag|gedeeld|condivis|compartid/,
];
const IDENTIFIER =
  /(\b(id|no|nr|ean|code|year|jahr|week|woche|month|monat|version|serial)|nummer|number|numero)\b/;
/** A counter rises at least so often before it starts again. */
const COUNTER_RISES = 7;
const MAX_NAMED = 5;
/** 20 kWh. */
const MIN_READING = 20n * 10n ** BigInt(RAW_DECIMALS);
/** So many hours of night without energy, and of day with it, look like PV. */
const PV_HOURS = 4;

export const quoteWord = (word: string): string =>
  /^[\w=.,:+@/-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

const listTitles = ({ header }: Match, indexes: readonly number[]): string =>
  indexes
    .slice(0, MAX_NAMED)
    .map((index) => header.cells[index] || `#${index + 1}`)
    .join(', ') + (indexes.length > MAX_NAMED ? ', …' : '');

const nameColumn = ({ header }: Match, kind: string, index: number): string =>
  `--columns ${quoteWord(`${kind}=${readName(header.cells[index] ?? '').text}`)}`;

export function doubtDirection(match: Match, indexes: readonly number[]): Doubt[] {
  const [first] = indexes;
  if (first === undefined) return [];
  const options =
    indexes.length > 1 && match.mapping.rows !== 'day'
      ? []
      : ['load', 'pv'].map((kind) => nameColumn(match, kind, first));
  const why = explain('errors.portal.doubtDirection', { columns: listTitles(match, indexes) });
  return [{ topic: 'direction', why, options, positions: indexes.map((i) => i + 1) }];
}

function doubtUnit({ plan, unitless }: MappedTable): Doubt[] {
  if (unitless === undefined) return [];
  return [
    {
      topic: 'unit',
      why: explain('errors.portal.doubtUnit', { column: unitless }),
      options: ['kWh', 'Wh', 'kW', 'W'].map((unit) => `--unit ${unit}`),
      positions: plan.energies.flatMap((one) => ((one.unit ?? one.titleUnit) ? [] : one.index + 1)),
    },
  ];
}

/** Whether a known title is a direction, or a tariff of one, that the reading lacks. */
function isLacking({ entries, header }: Match, title: string): boolean {
  const { role, part } = readName(title);
  if (role !== 'load' && role !== 'pv' && (role !== 'value' || part === undefined)) return false;
  const holds = [ROLES[role === 'pv' ? 'pv' : 'load'], 'net', 'energy'];
  const taken = header.cells.filter((_, index) => holds.includes(entries[index]?.holds ?? ''));
  return taken.every(
    (other) => part !== undefined && other !== title && suggestPart(other) === part,
  );
}

/** Whether a column that is left out may hold energies, or a factor for them. */
export function mayMatter(match: Match, index: number): boolean {
  const title = match.header.cells[index] ?? '';
  const isExplained = readName(title).role !== undefined && !isLacking(match, title);
  if (isExplained || IDENTIFIER.test(plain(title))) return false;
  const cells = listBelow(match)
    .map((row) => row.cells[index] ?? '')
    .filter((cell) => !isNothing(cell));
  const numbers = cells.filter(
    (cell) => isNumber(cell) && !/^\d{5,}$/.test(cell) && !isDated(cell),
  );
  const isCounter = numbers.every((cell, i) => Number(cell) === Number(numbers[0]) + i);
  return 2 * numbers.length > cells.length && !(isCounter && numbers.length > 1);
}

/** The direction of a column whose title names a flow or a tariff that the reading lacks. */
function findMissingKind({ entries, header }: Match, index: number): Kind | undefined {
  const title = header.cells[index] ?? '';
  if ([suggestsOtherQuantity, suggestsBattery, suggestsSharing].some((suggests) => suggests(title)))
    return undefined;
  const isTariff = suggestPart(title) === 'tariff';
  const kind = suggestDirection(title) ?? (isTariff ? 'load' : undefined);
  const roles = [kind && ROLES[kind], 'net', 'energy'];
  const taken = header.cells.filter((_, i) => roles.includes(entries[i]?.holds ?? ''));
  return taken.every((other) => isTariff && suggestPart(other) === 'tariff') ? kind : undefined;
}

/** Asks about columns that are left out. Its option names a column only if that fits. */
function doubtLeftOut(
  match: Match,
  open: readonly number[],
  { columns }: DataOptions = {},
): Doubt[] {
  if (open.length === 0) return [];
  const why = explain('errors.portal.doubtColumns', { columns: listTitles(match, open) });
  const options = open.flatMap((index) => {
    const kind = findMissingKind(match, index);
    if (kind === undefined) return [];
    const terms = match.header.cells.flatMap((title, i) =>
      i === index || match.entries[i]?.holds === ROLES[kind] ? readName(title).text : [],
    );
    const named = new Map(columns).set(kind, terms.join('+'));
    return `--columns ${quoteWord([...named].map((pair) => pair.join('=')).join())}`;
  });
  const positions = open.map((index) => index + 1);
  return [{ topic: 'column', why, options: options.slice(0, 1), positions }];
}

/** Takes the numbers' word on the columns that the titles leave open. */
export function doubtUnexplained(
  { match, findings }: Proposal,
  open: readonly number[],
  options: DataOptions,
): Doubt[] {
  const { changed = [], explained = [], unexplained = [], warning } = findings ?? {};
  const lost = unexplained.filter((index) => changed.includes(index));
  const indexes = [...new Set([...open, ...lost])]
    .filter((index) => match.entries[index]?.holds === 'ignored' && !explained.includes(index))
    .sort((a, b) => a - b);
  return doubtLeftOut(match, indexes, options).flatMap((doubt) =>
    warning === undefined ? doubt : [doubt, { ...doubt, why: warning, options: [] }],
  );
}

/** A reading that only the numbers suggest is never stored unseen. */
export function doubtRevised({ match, findings }: Proposal): Doubt[] {
  const changed = findings?.changed.filter(
    (index) => match.entries[index]?.quantity !== 'household',
  );
  const used = changed?.filter((index) => match.entries[index]?.holds !== 'ignored') ?? [];
  const indexes = used.length > 0 ? used : (findings?.changed ?? []);
  if (indexes.length === 0) return [];
  const why = explain('errors.portal.doubtRevised', { columns: listTitles(match, indexes) });
  const positions = indexes.map((index) => index + 1);
  return [{ topic: 'column', why, options: [], positions }];
}

/** "1,5," may be 1.5 and an empty cell, unless the columns add up as 1 and 5. */
export const doubtCommas = ({ notes }: MappedTable, { findings }: Proposal): Doubt[] =>
  notes
    .filter(({ reason }) => reason === 'errors.portal.lastComma' && !findings?.hasDirections)
    .map((why) => ({ topic: 'column', why, options: [], positions: [] }));

/** `indexes` are columns that are left out without anybody having said so. */
export const doubtColumns = (match: Match, indexes: readonly number[]): Doubt[] =>
  doubtLeftOut(
    match,
    indexes.filter((index) => mayMatter(match, index)),
  );

export function doubtQuantity({ plan }: MappedTable): Doubt[] {
  const partial = plan.energies.find(
    ({ title, quantity }) =>
      quantity === undefined && PARTIAL_ENERGY.some((words) => words.test(plain(title))),
  );
  if (partial === undefined) return [];
  const why = explain('errors.portal.doubtQuantity', { column: partial.title });
  const options = ['load', 'pv'].map((kind) => nameColumn(plan, kind, partial.index));
  return [{ topic: 'quantity', why, options, positions: [partial.index + 1] }];
}

function doubtStamps({ notes, plan }: MappedTable): Doubt[] {
  const positions = plan.indexes('time').map((index) => index + 1);
  return notes.flatMap((note): Doubt[] => {
    const options = ['--stamps start', '--stamps end'];
    const doubt = {
      topic: 'stamps',
      why: explain('errors.portal.doubtStamps'),
      options,
      positions,
    } as const;
    if (note.reason === 'errors.portal.assumedStart') return [doubt];
    if (note.reason === 'errors.portal.shiftedDays') return [{ ...doubt, why: note }];
    return note.reason === 'errors.portal.otherSpacing' ||
      note.reason === 'errors.portal.repeatedRows'
      ? [{ ...doubt, why: note, options: [] }]
      : [];
  });
}

/** Rows that are far apart for a while may be gaps rather than longer intervals. */
export const doubtLengths = ({ notes }: MappedTable): Doubt[] =>
  notes
    .filter(({ reason }) => reason === 'errors.portal.intervalChanges')
    .map((why) => ({ topic: 'stamps', why, options: [], positions: [] }));

/** A power beside the meter's readings may be a sample, and not the mean of its interval. */
function doubtPower({ plan }: MappedTable): Doubt[] {
  const register = plan
    .indexes('ignored')
    .find((index) =>
      /z.?.?hlerstand|meterstand|reading/.test(plain(plan.header.cells[index] ?? '')),
    );
  const power = plan.energies.find(({ unit }) => unit === 'W' || unit === 'kW');
  if (register === undefined || power === undefined) return [];
  const why = explain('errors.portal.doubtPower', {
    power: power.title,
    register: listTitles(plan, [register]),
  });
  const options = [`${nameColumn(plan, 'load', register)} --registers`];
  return [{ topic: 'column', why, options, positions: [register + 1, power.index + 1] }];
}

/** Too few values to refuse may still look like meter readings: large, and rising slowly. */
function doubtRegisters({ homes }: MappedTable): Doubt[] {
  const isLikeRegister = (all: readonly (bigint | undefined)[]): boolean => {
    const first = all.find((value) => value !== undefined) ?? 0n;
    if (first < MIN_READING) return false;
    const values = all.filter((value) => value !== undefined);
    const rise = (values.at(-1) ?? 0n) - first;
    const neverFalls = values.every((value, i) => value >= (values[i - 1] ?? 0n));
    return (
      values.length > 2 && neverFalls && rise > 0n && 10n * rise < first * BigInt(values.length)
    );
  };
  const home = homes.find(({ quantities }) =>
    [...quantities.values()].some(({ load, pv }) => isLikeRegister(load) || isLikeRegister(pv)),
  );
  if (home === undefined) return [];
  const why = explain('errors.portal.doubtRegisters', { home: home.name });
  return [{ topic: 'unit', why, options: ['--registers'], positions: [] }];
}

/** An inverter's counter starts from zero, and may do so again each day. */
export function doubtCounters({ plan, homes }: MappedTable): Doubt[] {
  if (plan.energies.some(({ unit }) => unit?.endsWith('W'))) return [];
  const isCounter = (all: readonly (bigint | undefined)[], days: number): boolean => {
    let [rises, falls, last] = [0, 0, 0n];
    for (const value of all) {
      if (value === undefined) continue;
      if (value < last && (4n * value > last || ++falls > days)) return false;
      rises += Number(value > last);
      last = value;
    }
    return rises >= COUNTER_RISES * Math.max(3, falls);
  };
  const home = homes.find(({ quantities }) => {
    const { startsMs = [], load = [], pv = [] } = quantities.get('metered') ?? {};
    const days = Math.ceil(((startsMs.at(-1) ?? 0) - (startsMs[0] ?? 0)) / DAY_MS);
    return isCounter(load, days) || isCounter(pv, days);
  });
  if (home === undefined) return [];
  const why = explain('errors.portal.doubtCounter', { home: home.name });
  return [{ topic: 'unit', why, options: ['--registers'], positions: [] }];
}

/** A title may contradict the OBIS code above it. */
export function doubtCodes({ plan }: MappedTable): Doubt[] {
  const [only, second] = plan.energies;
  const coded = only?.holds && second === undefined ? findCodeAbove(plan, only.index) : undefined;
  const isFixed = plan.indexes('label').length === 0 && only?.holds !== 'net';
  if (!only || !coded || !isFixed || ROLES[coded] === only.holds) return [];
  return doubtDirection(plan, [only.index]);
}

/** What even a profile may leave open. */
export const listOpenPoints = (read: MappedTable, options: DataOptions): Doubt[] => [
  ...((options.registers ?? read.plan.mapping.registers) === undefined ? doubtRegisters(read) : []),
  ...doubtUnit(read),
  ...doubtStamps(read),
];

/** What a column's title says, or else the text above the header, or else the file's name. */
export function findMentionedDirection(match: Match, title = ''): 'load' | 'pv' | undefined {
  const above = listAbove(match).flatMap(({ cells }) => cells);
  const [kind, both] =
    [title, above.join(' '), basename(match.table.file)]
      .map((text) => listMentionedDirections(plain(text)))
      .find((found) => found.length > 0) ?? [];
  return both === undefined ? kind : undefined;
}

/** The direction that the register has for all these homes, if it has only one. */
export function findHeldDirection(
  homes: readonly MappedHome[],
  { findDirection }: DataOptions,
): MappedColumn['holds'] | undefined {
  const held = new Set(homes.map(({ name, point }) => findDirection?.(point ?? name)));
  return held.size === 1 ? [...held][0] : undefined;
}

/** Directs the columns of points that the register has in one direction only. */
export function applyRegister(
  proposal: Proposal,
  read: MappedTable,
  options: DataOptions,
): Proposal {
  const { match, undirected } = proposal;
  const entries = [...match.entries];
  const open = undirected.filter((index) => {
    const entry = entries[index] as MappedColumn;
    // An unknown title may be a word for a direction, unless it names the point.
    if (entry.home !== undefined && read.naming === 'option') return true;
    const homes = read.homes.filter(({ name }) => name === (entry.home ?? name));
    const holds = findHeldDirection(homes, options);
    if (holds !== undefined && holds !== entry.holds) entries[index] = { ...entry, holds };
    return holds === undefined;
  });
  const isSame = entries.every((entry, index) => entry === match.entries[index]);
  // The register's word needs no review, whatever the numbers have suggested.
  const isOpen = (index: number): boolean => open.includes(index) || !undirected.includes(index);
  const findings = proposal.findings && {
    ...proposal.findings,
    changed: proposal.findings.changed.filter(isOpen),
  };
  return { ...proposal, match: isSame ? match : { ...match, entries }, undirected: open, findings };
}

export function listProposalDoubts(
  read: MappedTable,
  proposal: Proposal,
  options: DataOptions,
): Doubt[] {
  const { plan } = read;
  const { undirected, findings } = proposal;
  const open = plan.indexes('ignored').filter((index) => mayMatter(plan, index));
  const isSaid = namesEnergies(options);
  const quantity = isSaid ? [] : doubtQuantity(read);
  return [
    ...doubtRevised(proposal),
    ...doubtCommas(read, proposal),
    ...(quantity.length > 0 ? quantity : doubtDirection(plan, undirected)),
    ...listOpenPoints(read, options),
    ...doubtLengths(read),
    ...doubtCounters(read),
    ...(isSaid || findings?.hasColumns ? [] : doubtPower(read)),
    ...doubtUnexplained(proposal, open, options),
    ...(isSaid ? [] : doubtCodes(read)),
  ];
}

/** Refuses a lone home without a direction that looks like PV; among several homes it warns. */
export function checkDirection(
  { plan, homes, calendar }: MappedTable,
  { undirected }: Proposal,
): Explanation[] {
  const [column] = plan.energies;
  if (column === undefined || undirected.length < plan.energies.length) return [];
  const likePv = homes.filter(({ quantities }) => {
    const { startsMs = [], load = [] } = quantities.get('metered') ?? {};
    const [dark, lit] = [new Set<number>(), new Set<number>()];
    for (const [i, ms] of startsMs.entries()) {
      const hour = Math.floor(((ms + calendar.offsetAt(ms)) % DAY_MS) / HOUR_MS);
      const isNight = hour < 3 || hour >= 22;
      if (isNight && load[i]) return false;
      if (isNight && load[i] === 0n) dark.add(hour);
      if (load[i]) lit.add(hour);
    }
    return dark.size >= PV_HOURS && lit.size >= PV_HOURS;
  });
  if (homes.length === 1 && likePv.length === 1) {
    const why = explain('errors.portal.likeGeneration', { column: column.title });
    askDirection(plan.table.file, column.title, why);
  }
  return likePv.map(({ name }) => explain('errors.portal.readAsLoad', { home: name }));
}
