// Checks a proposal against the table's numbers, and corrects what they contradict.
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { type Candidates, listCandidates, type Titled, type Titles } from './candidates.js';
import { type Choice, type Chosen, chooseByTitles, chooseGrid } from './choice.js';
import { listKeys } from './curves.js';
import { isPointCode, suggestDirection, suggestsGrid, suggestUnit } from './hints.js';
import { isEnergyRole, type Label, type MappedColumn, type Mapping } from './mapping.js';
import { amendMatch, type Match } from './match.js';
import { type DataOptions, namesEnergies } from './options.js';
import { findPoint } from './points.js';
import { type Findings, type Proposal, ROLES } from './propose.js';
import { readRowLabel } from './rowLabels.js';
import {
  listTimedRows,
  type NumberSample,
  sampleColumns,
  sampleLabels,
  type TimedRow,
} from './sample.js';

/** Fewer rows show no pattern. */
const MIN_ROWS = 12;
/** A wider table has a column for each household or interval. */
const MAX_SAMPLED_COLUMNS = 200;
const COMPARED = ['holds', 'quantity', 'home'] as const;

const hasRole = ({ entries }: Match, role: MappedColumn['holds']): boolean =>
  entries.some((entry) => entry?.holds === role);

/** "Meter (W)" names no household. */
const freeEnergies = (match: Match): Match =>
  amendMatch(match, {
    columns: match.mapping.columns.map((column) =>
      /^(home|point)$/.test(column.holds) && suggestUnit(String(column.title))
        ? { ...column, holds: 'ignored' }
        : column,
    ),
  });

function listTitles({ match, undirected }: Proposal): Titles {
  return new Map(
    match.mapping.columns.flatMap(({ holds, home, quantity }, key): [number, Titled][] =>
      isEnergyRole(holds) && quantity === undefined
        ? [[key, { holds, home, isDirected: !undirected.includes(key) }]]
        : [],
    ),
  );
}

/** Whether the columns stand for several households or points, whose flows need not add up. */
function hasSeveralHomes(titles: Titles, { findDirection }: DataOptions): boolean {
  const all = [...titles.values()].filter(({ home }) => home !== undefined);
  if (all.some(({ home = '' }) => findPoint(home) ?? findDirection?.(home))) return true;
  const directed = all.filter(({ isDirected }) => isDirected);
  const count = (name: (titled: Titled) => unknown): number => new Set(directed.map(name)).size;
  return count(({ holds, home }) => `${holds} ${home}`) > count(({ holds }) => holds);
}

function choose(match: Match, sample: NumberSample, titles: Titles, options: DataOptions) {
  const { guesses } = options;
  const registers = options.registers ?? (guesses ? undefined : false);
  const candidates = listCandidates(sample, titles, registers);
  const hasPoint = (['point', 'home', 'label'] as const).some((role) => hasRole(match, role));
  const contexts = candidates.kinds.map((kind) => ({ ...kind, titles, hasPoint }));
  const isLabelled = [...titles.values()].some(({ holds }) => holds === 'energy');
  const isSettled = (key: number): boolean =>
    candidates.excluded.has(key) ||
    contexts.some(({ curves }) => curves.flatMap(listKeys).includes(key));
  // The reader refuses meter readings unless they may be proposed, and names the option.
  if (registers === false && titles.size > 0 && ![...titles.keys()].some(isSettled))
    return { ...candidates, contexts: [], grid: undefined };
  const grid = isLabelled
    ? undefined
    : contexts.map((context) => chooseGrid(context, guesses === undefined)).find(Boolean);
  return { ...candidates, contexts, grid };
}

function describeEnergy({ curve, holds, quantity }: Chosen, key: number): Partial<MappedColumn> {
  return {
    holds,
    quantity,
    unit: curve.columns.find((column) => column.key === key)?.unit,
    part: curve.part,
    negated: curve.isNegated || undefined,
  };
}

/** Whether columns that the titles take for several households are the flows of one. */
function joinsHomes(titles: Titles, { chosen, isGrid }: Choice): boolean {
  const metered = chosen.filter(({ quantity }) => quantity === undefined);
  const all = [...titles.values()];
  const hasOneName = new Set(all.map(({ home }) => home)).size === 1;
  const isOne = new Set(metered.map(({ holds }) => holds)).size === metered.length;
  return !hasOneName && isOne && (isGrid || all.some(({ isDirected }) => !isDirected));
}

function reviseColumns(match: Match, choice: Choice, { constant }: Candidates, titles: Titles) {
  const { chosen } = choice;
  const roles = new Set(chosen.flatMap(({ holds, quantity }) => (quantity ? [] : holds)));
  const isJoined = joinsHomes(titles, choice);
  const findHome = ({ curve }: Chosen): string | undefined =>
    listKeys(curve).flatMap((key) => titles.get(key)?.home ?? [])[0];
  const firstHome = chosen.map(findHome).find(Boolean) ?? [...titles.values()][0]?.home;
  return match.mapping.columns.map((column, key): MappedColumn => {
    const { title, position, holds, part, unit } = column;
    const found = chosen.find(({ curve }) => listKeys(curve).includes(key));
    if (found === undefined) {
      // An idle band, or the feed-in of a dark month, may have values in the sender's next file.
      const isApart = part !== undefined || !roles.has(holds) || (column.home && !isJoined);
      if (!isEnergyRole(holds)) return column;
      if (!constant.has(key) || !isApart || roles.has('net'))
        return { title, position, holds: 'ignored' };
      return isJoined ? { ...column, home: undefined } : column;
    }
    const energy = describeEnergy(found, key);
    return {
      title,
      position,
      holds,
      ...energy,
      unit: hasRole(match, 'unit') ? unit : energy.unit,
      part: energy.part ?? part,
      home: isJoined ? undefined : ((found.quantity ? undefined : findHome(found)) ?? firstHome),
    };
  });
}

function markPoint(match: Match, rows: readonly TimedRow[]): Match {
  const index = match.entries.findIndex(
    (entry, i) =>
      entry?.holds === 'ignored' && rows.every(({ cells }) => isPointCode(cells[i] ?? '')),
  );
  if (index < 0 || hasRole(match, 'point') || hasRole(match, 'home')) return match;
  const columns = match.mapping.columns.map(
    (column, i): MappedColumn => (i === index ? { ...column, holds: 'point' } : column),
  );
  return amendMatch(match, { columns });
}

const listChanged = (before: Match, after: Match): number[] =>
  [...after.entries.keys()].filter((index) => {
    const [a, b] = [before.entries[index], after.entries[index]];
    if (a?.quantity === 'household' && b?.holds === 'ignored') return false;
    if (b?.quantity === 'household' && a?.holds === 'ignored') return false;
    return COMPARED.some((name) => a?.[name] !== b?.[name]) || !a?.negated !== !b?.negated;
  });

function describeRevision({ header, entries }: Match): Explanation[] {
  const list = (fits: (entry: MappedColumn | undefined) => boolean): string =>
    header.cells.filter((title, index) => title !== '' && fits(entries[index])).join(', ');
  const names = list((entry) => entry?.holds === 'ignored');
  const columns = list((entry) => isEnergyRole(entry?.holds ?? 'ignored') && !entry?.quantity);
  const hasHousehold = entries.some((entry) => entry?.quantity === 'household');
  return [
    ...(names === '' ? [] : [explain('errors.portal.columnsIgnored', { names })]),
    ...(hasHousehold ? [explain('errors.intervals.gridColumns', { columns })] : []),
  ];
}

function createFindings(choice: Choice, rest: Pick<Findings, 'changed' | 'explained'>): Findings {
  const { hasColumns, hasDirections, evidence, warning } = choice;
  const unexplained = choice.unexplained.flatMap(listKeys);
  return { ...rest, unexplained, hasColumns, hasDirections, evidence, warning };
}

const findRegisters = ({ chosen }: Choice): Partial<Mapping> =>
  chosen.some(({ curve }) => curve.isRegister) ? { registers: true } : {};

/** The register may direct these columns, so the two flows of one household are not among them. */
function listUndirected(proposal: Proposal, { chosen }: Choice, columns: readonly MappedColumn[]) {
  const energies = columns.filter(({ holds }) => isEnergyRole(holds));
  const isMixed = new Set(energies.map(({ holds }) => holds)).size > 1;
  if (isMixed && energies.every(({ home }) => home === undefined)) return [];
  return [...columns.keys()].filter((key) => {
    const found = chosen.find(({ curve }) => listKeys(curve).includes(key));
    const isEnergy = isEnergyRole(columns[key]?.holds ?? 'ignored');
    return found ? found.isOpen : isEnergy && proposal.undirected.includes(key);
  });
}

function reviseByColumns(proposal: Proposal, rows: readonly TimedRow[], options: DataOptions) {
  const titles = listTitles(proposal);
  const free = freeEnergies(proposal.match);
  const sample = sampleColumns(free, rows);
  const { grid, contexts, ...candidates } = choose(free, sample, titles, options);
  const isTitled = ({ curves }: (typeof contexts)[number]): boolean =>
    curves.flatMap(listKeys).some((key) => titles.has(key));
  const context = contexts.find(isTitled) ?? contexts[0];
  const choice = grid ?? (options.guesses && context && chooseByTitles(context));
  if (!choice || choice.chosen.length === 0) return proposal;
  const columns = reviseColumns(free, choice, candidates, titles);
  let match = amendMatch(free, { columns, ...findRegisters(choice) });
  if (listChanged(proposal.match, match).length > 0) match = markPoint(match, rows);
  const changed = listChanged(proposal.match, match);
  const open = choice.unexplained.flatMap(listKeys);
  // Meter readings beside the intervals that are read, or the reverse, say the same as the grid.
  const examined = (grid || !context ? contexts : [context]).flatMap(({ curves }) => curves);
  const explained = [
    ...candidates.excluded,
    ...examined.flatMap(listKeys).filter((key) => !open.includes(key)),
    ...(choice.hasColumns ? candidates.constant : []),
  ];
  const findings = createFindings(choice, { changed, explained });
  if (changed.length === 0)
    return { ...proposal, findings, ...(choice.hasDirections && { undirected: [] }) };
  const undirected = listUndirected(proposal, choice, columns);
  return { match, undirected, notes: describeRevision(match), findings };
}

/** For counters whose numbers show no pair, such as those of a home without PV. */
function chooseByNames({ columns }: NumberSample): Map<number, Label['holds']> | undefined {
  const [load = [], pv = []] = (['load', 'pv'] as const).map((kind) =>
    columns.filter(({ title }) => suggestDirection(title) === kind && suggestsGrid(title)),
  );
  if (load.length !== 1 || pv.length !== 1) return undefined;
  return new Map([...load, ...pv].map(({ key }, i) => [key, ROLES[i === 0 ? 'load' : 'pv']]));
}

/** Rows of one time that differ in a text may be the flows of one meter. */
function reviseByLabels(proposal: Proposal, rows: readonly TimedRow[], options: DataOptions) {
  const { match: given } = proposal;
  const sample = sampleLabels(given, rows);
  const isHeld = (text: string): unknown => findPoint(text) ?? options.findDirection?.(text);
  if (sample === undefined || sample.columns.some(({ title }) => isHeld(title))) return undefined;
  const role = given.entries[sample.pivot]?.holds;
  const titles: Titles = new Map(
    sample.columns.flatMap(({ key, title }): [number, Titled][] => {
      const { holds = 'ignored' } = readRowLabel(title, given.mapping.labels) ?? {};
      if (role === 'home') return [[key, { holds: 'consumption', isDirected: false }]];
      return role === 'label' && holds !== 'ignored' ? [[key, { holds, isDirected: true }]] : [];
    }),
  );
  const { grid, constant } = choose(given, sample, titles, options);
  const named = grid === undefined && role !== 'label' ? chooseByNames(sample) : undefined;
  if (grid === undefined && named === undefined) return undefined;
  // Rows that nothing accounts for may be those of another household.
  const isNamed = grid?.chosen.some(({ curve }) => suggestsGrid(curve.title));
  if (grid?.unexplained.length && !isNamed) return undefined;
  const labels = sample.texts.map((text, key): Label => {
    const found = grid?.chosen.find(({ curve }) => listKeys(curve).includes(key));
    const idle = constant.has(key) && role === 'label' && readRowLabel(text, given.mapping.labels);
    const energy = found ? describeEnergy(found, key) : idle;
    return { holds: named?.get(key) ?? 'ignored', ...energy, text } as Label;
  });
  const isSame = ({ text, holds, negated, quantity }: Label): boolean =>
    readRowLabel(String(text), given.mapping.labels)?.holds === holds && !negated && !quantity;
  const changed = role === 'label' && labels.every(isSame) ? [] : [sample.pivot];
  const findings = grid && { ...createFindings(grid, { changed, explained: [] }), unexplained: [] };
  if (changed.length === 0) return { ...proposal, findings };
  const columns = given.mapping.columns.map((column, index): MappedColumn => {
    if (index === sample.pivot) return { ...column, holds: 'label' };
    return isEnergyRole(column.holds) ? { ...column, holds: 'energy', home: undefined } : column;
  });
  const match = amendMatch(given, { columns, labels, ...(grid && findRegisters(grid)) });
  const unproven = { changed, explained: [], unexplained: [], evidence: [] };
  return { match, undirected: [], notes: describeRevision(match), findings: findings ?? unproven };
}

/**
 * Without `guesses`, only the balance of a house overrules the titles. Columns that the operator
 * has named, a row for each day, and a column for each household stay as they are.
 */
export function reviseProposal(proposal: Proposal, options: DataOptions): Proposal {
  const { mapping } = proposal.match;
  if (namesEnergies(options) || options.asReleased || mapping.rows === 'day' || mapping.from)
    return proposal;
  if (mapping.columns.length > MAX_SAMPLED_COLUMNS) return proposal;
  const titles = listTitles(proposal);
  const hasHomes = [...titles.values()].some(({ home }) => home !== undefined);
  const mayBalance = !hasHomes && mapping.columns.length > 3;
  if (hasSeveralHomes(titles, options) || !(options.guesses ?? mayBalance)) return proposal;
  const rows = listTimedRows(proposal.match, options);
  if (rows.length < MIN_ROWS) return proposal;
  return (
    (options.guesses && reviseByLabels(proposal, rows, options)) ??
    reviseByColumns(proposal, rows, options)
  );
}
