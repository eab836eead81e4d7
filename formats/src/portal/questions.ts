// Reads a table by a guess in place of refusing it, and lists what the operator must confirm.
// The import, the mapping dialog and `data check` all get their proposal here.
import { ProtocolError } from '../../../core/src/errors.js';
import { explainError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { attempt, listCauses } from '../files/fileError.js';
import type { Table } from '../table/open.js';
import {
  applyRegister,
  type Doubt,
  doubtCodes,
  doubtCommas,
  doubtCounters,
  doubtDirection,
  doubtLengths,
  doubtQuantity,
  doubtRevised,
  doubtUnexplained,
  listOpenPoints,
  mayMatter,
  type ReadTable,
} from './doubts.js';
import { type Guess, guessMapping } from './guess.js';
import { chooseHeader, isSummaryRow } from './guessTimes.js';
import { suggestsPower, suggestUnit } from './hints.js';
import { isEnergyRole, type MappedColumn } from './mapping.js';
import { amendMatch, listBelow, type Match } from './match.js';
import { readName, type Unit } from './names.js';
import type { DataOptions } from './options.js';
import { proposeMapping } from './propose.js';
import { reviseProposal } from './revise.js';
import { type MappedTable, readMapped } from './series.js';
import { doubtPreamble } from './statements.js';

const ask = (topic: Doubt['topic'], why: Explanation, ...options: string[]): Doubt => ({
  topic,
  why,
  options,
  positions: [],
});

export const GUESSED: Doubt = ask('column', explain('errors.portal.doubtGuess'));

const askUnit = (column: string, unit: Unit): Doubt =>
  ask(
    'unit',
    explain('errors.portal.doubtProposedUnit', { column, unit }),
    ...[...new Set([unit, 'kWh', 'Wh', 'kW', 'W'])].map((one) => `--unit ${one}`),
  );

const hasCause = (error: ProtocolError, ...names: string[]): boolean =>
  listCauses(explainError(error)).some(({ reason }) =>
    names.some((name) => reason === `errors.portal.${name}`),
  );

/** The refusals that mean that the titles were not understood, and not that a value is wrong. */
const LAYOUT_FAULTS = [
  'noHead',
  'noTimeColumn',
  'noLoadFound',
  'onlyGeneration',
  'homeTooLong',
  'oddInterval',
  'oneTime',
];

/** One direction with both signs is a balance. Beside another, a negative column is negated. */
function amendSigns(match: Match): Match {
  const columns = match.entries as readonly MappedColumn[];
  const roles = new Set(columns.map(({ holds }) => holds).filter(isEnergyRole));
  const isNegative = (index: number): boolean =>
    listBelow(match).some(({ cells }) => /^-.*[1-9]/.test(cells[index] ?? ''));
  const amended = columns.map((column, index): MappedColumn => {
    if (column.holds !== 'consumption' && column.holds !== 'generation') return column;
    if (roles.size > 1) return isNegative(index) ? { ...column, negated: true } : column;
    return { ...column, holds: 'net', negated: column.holds === 'generation' };
  });
  return amendMatch(match, { columns: amended });
}

const sumFlow = ({ homes }: MappedTable, flow: 'load' | 'pv'): bigint =>
  homes
    .flatMap(({ quantities }) => quantities.get('metered')?.[flow] ?? [])
    .reduce((total: bigint, value) => total + (value ?? 0n), 0n);

/** Whether the generation is negative only by the little that an inverter takes at night. */
function isStandby(read: MappedTable): boolean {
  const isNegatedNet = read.plan.energies.every(({ holds, negated }) => holds === 'net' && negated);
  return isNegatedNet && 20n * sumFlow(read, 'load') < sumFlow(read, 'pv');
}

/** The title of an energy without a unit whose numbers are large as a rule, and not by a slip. */
function findLargeUnitless(match: Match): string | undefined {
  if (match.entries.some((entry) => entry?.unit || entry?.holds === 'unit')) return undefined;
  const index = match.entries.findIndex((entry) => entry && isEnergyRole(entry.holds));
  const rows = listBelow(match);
  const large = rows.filter(({ cells }) => /^[1-9]\d/.test(cells[index] ?? ''));
  return 4 * large.length > rows.length ? match.header.cells[index] : undefined;
}

interface Amended {
  readonly read: MappedTable;
  readonly doubts: readonly Doubt[];
}

function measureSpan({ read }: Amended): number {
  const startsMs = read.homes[0]?.quantities.get('metered')?.startsMs ?? [];
  return (startsMs.at(-1) ?? 0) - (startsMs[0] ?? 0);
}

/** Where one choice settles a refusal, makes that choice and asks about it. Throws FILE_FORMAT. */
function readAmended(match: Match, options: DataOptions, doubts: readonly Doubt[] = []): Amended {
  const read = attempt(() => readMapped(match, options));
  if (!(read instanceof ProtocolError))
    return {
      read,
      doubts: doubts.filter(({ topic }) => topic !== 'direction' || !isStandby(read)),
    };
  const retry = (amended: Match, doubt: Doubt): Amended[] => {
    if (doubts.some(({ topic }) => topic === doubt.topic)) return [];
    const result = attempt(() => readAmended(amended, options, [...doubts, doubt]));
    return result instanceof ProtocolError ? [] : [result];
  };
  const results: Amended[] = [];
  if (hasCause(read, 'ambiguousDate'))
    for (const dates of ['dmy', 'mdy'] as const) {
      const why = explain('errors.portal.doubtDates', { dates });
      const doubt = ask('stamps', why, '--dates dmy', '--dates mdy');
      results.push(...retry(amendMatch(match, { dates }), doubt));
    }
  if (hasCause(read, 'onlyIncreases', 'tooMuchEnergy')) {
    const doubt = ask('unit', explain('errors.portal.doubtReadings'), '--registers');
    results.push(
      ...retry(amendMatch(match, { registers: true }), doubt).filter(
        ({ read }) => sumFlow(read, 'load') + sumFlow(read, 'pv') > 0n,
      ),
    );
  }
  const unitless = findLargeUnitless(match);
  if (hasCause(read, 'tooMuchEnergy') && unitless !== undefined && results.length === 0) {
    const unit = suggestUnit(unitless) ?? (suggestsPower(unitless) ? 'W' : 'Wh');
    results.push(...retry(amendMatch(match, { unit }), askUnit(unitless, unit)));
  }
  if (hasCause(read, 'negative'))
    results.push(
      ...retry(amendSigns(match), ask('direction', explain('errors.portal.doubtSigns'))),
    );
  // Of two orders of a date, the one that makes the days follow each other is more likely.
  const [best] = results.sort((a, b) => measureSpan(a) - measureSpan(b));
  if (best === undefined) throw read;
  return best;
}

function readGuess(given: Guess, options: DataOptions): ReadTable {
  const revised = reviseProposal(given, options);
  const tried = attempt(() => readAmended(revised.match, options));
  // What the numbers only suggest gives way if it cannot be read.
  const isSuggested = revised.match !== given.match && !revised.findings?.hasDirections;
  if (tried instanceof ProtocolError && !isSuggested) throw tried;
  const [guess, first] =
    tried instanceof ProtocolError ? [given, readAmended(given.match, options)] : [revised, tried];
  const directed = applyRegister(guess, first.read, options);
  const { match, undirected } = directed;
  const { read, doubts: assumed } = match === guess.match ? first : readAmended(match, options);
  const { plan } = read;
  const doubts = [
    ...doubtRevised(directed),
    ...doubtCommas(read, guess),
    ...assumed,
    ...doubtDirection(plan, undirected),
    ...listOpenPoints(read, options),
    ...(options.columns ? [] : doubtCodes(read)),
    ...doubtCounters(read),
    ...doubtQuantity(read),
    ...doubtLengths(read),
    ...doubtUnexplained(guess, given.leftOut, options),
    ...doubtPreamble(read),
  ];
  // A guess is never stored unseen: an option counts as the answer to an earlier question.
  const isAnswered = options.unit ?? options.columns ?? options.dates ?? options.registers;
  const isBlind = plan.header.line === 0 || plan.mapping.labels !== undefined;
  if (isBlind || (doubts.length === 0 && !isAnswered)) doubts.push(GUESSED);
  const ratios = plan
    .indexes('multiplier')
    .map((index) =>
      explain('errors.portal.multiplied', { column: plan.header.cells[index] ?? '' }),
    );
  const notes = [...ratios, ...read.notes];
  return { read, profile: undefined, doubts, notes, findings: guess.findings };
}

function readByCells(
  tables: readonly Table[],
  options: DataOptions,
  error?: ProtocolError,
): ReadTable | undefined {
  const guess = guessMapping(chooseHeader(tables), options);
  const { table, header, mapping } = guess.match;
  const titles = header.cells.map((cell) => readName(cell).text);
  const isKnown = (name: string): boolean =>
    titles.includes(name) || name.split('+').every((term) => titles.includes(term.trim()));
  if (![...(options.columns?.values() ?? [])].every(isKnown)) return undefined;
  const read = attempt(() => readGuess(guess, options));
  if (read instanceof ProtocolError) {
    // The titles' refusal would call rows of days an odd interval.
    if (error !== undefined && mapping.rows === 'day') throw read;
    return undefined;
  }
  const others = tables.flatMap(({ sheet = '' }) => (sheet === (table.sheet ?? '') ? [] : sheet));
  if (others.length === 0) return read;
  const why = explain('errors.portal.doubtSheet', {
    chosen: table.sheet ?? '',
    others: others.join(', '),
  });
  return { ...read, doubts: [...read.doubts, ask('sheet', why, '--sheet NAME')] };
}

const isDirected = ({ doubts }: ReadTable): boolean =>
  doubts.every(({ why }) => why.reason !== 'errors.portal.doubtDirection');

/** Whether the guess explains columns that the titles took for households or left out. */
function isBetter(guessed: ReadTable, titled: ReadTable): boolean {
  if (guessed.doubts.some(({ why }) => why.reason === 'errors.portal.doubtColumns')) return false;
  const [count, before] = [guessed.read.plan.energies.length, titled.read.plan.energies.length];
  const isRevised = Boolean(titled.findings?.changed.length);
  if (isDirected(titled)) return isDirected(guessed) && count + Number(isRevised) > before;
  const hasParts = ({ read }: ReadTable): boolean => read.plan.energies.every(({ part }) => part);
  // The numbers have already removed what is no household, and a sum does not replace its terms.
  // Households that each have their own tariffs, as in "Berg HT" and "Huber HT", stay apart.
  const mayJoin = !hasParts(titled) && (!titled.findings || hasParts(guessed));
  return isDirected(guessed) || (mayJoin && guessed.read.homes.length < titled.read.homes.length);
}

function improve(tables: readonly Table[], options: DataOptions, titled: ReadTable): ReadTable {
  const { plan } = titled.read;
  const isMisheaded = isSummaryRow(plan.header);
  const isOpen = titled.doubts.some(
    ({ topic, why }) =>
      (topic === 'direction' || topic === 'column') && why.reason !== 'errors.portal.doubtRevised',
  );
  const hasPoints = plan.energies.some(({ home }) => home && options.findDirection?.(home));
  if (titled.profile !== undefined || hasPoints || !(isOpen || isMisheaded)) return titled;
  const guessed = readByCells(tables, options);
  if (guessed?.read.plan.table !== plan.table) return titled;
  const hasTitles = isMisheaded && guessed.read.plan.header.line < plan.header.line;
  return hasTitles || isBetter(guessed, titled) ? guessed : titled;
}

/** Replaces the assumed kWh by what the title suggests. "PV 5 kW" may be a rating, so it asks. */
export function proposeUnit(table: ReadTable, options: DataOptions): ReadTable {
  const { unitless = '', plan } = table.read;
  const unit = suggestUnit(unitless) ?? (suggestsPower(unitless) ? 'kW' : 'kWh');
  if (unit === 'kWh') return table;
  const columns = plan.entries.map((entry, index): MappedColumn => {
    const title = plan.header.cells[index] ?? '';
    const isOpen = plan.energies.some((one) => one.index === index && !(one.unit ?? one.titleUnit));
    return {
      title,
      holds: 'ignored',
      ...entry,
      ...(isOpen && { unit: suggestUnit(title) ?? unit }),
    };
  });
  const read = attempt(() => readMapped(amendMatch(plan, { columns }), options));
  if (read instanceof ProtocolError) return table;
  const doubts = table.doubts.map((doubt) =>
    doubt.why.reason === 'errors.portal.doubtUnit' ? askUnit(unitless, unit) : doubt,
  );
  const notes = table.notes.filter(({ reason }) => reason !== 'errors.portal.assumedKwh');
  return { ...table, read, doubts, notes };
}

/** `titled` is what profiles and titles made of the table. Throws FILE_FORMAT. */
export function readWithGuesses(
  tables: readonly Table[],
  options: DataOptions,
  titled: ReadTable | ProtocolError,
): ReadTable {
  if (!(titled instanceof ProtocolError)) return improve(tables, options, titled);
  if (hasCause(titled, 'ambiguousDate', 'onlyIncreases', 'tooMuchEnergy', 'negative')) {
    const amended = attempt(() => {
      const proposal = proposeMapping([chooseHeader(tables).table], options);
      const leftOut = proposal.match.entries.flatMap((entry, index) =>
        entry?.holds === 'ignored' && mayMatter(proposal.match, index) ? index : [],
      );
      return readGuess({ ...proposal, leftOut }, options);
    });
    if (!(amended instanceof ProtocolError)) return improve(tables, options, amended);
  }
  const guessed = readByCells(tables, options, titled);
  if (guessed === undefined) throw titled;
  if (guessed.read.plan.mapping.rows === 'day' || hasCause(titled, ...LAYOUT_FAULTS))
    return guessed;
  return { ...guessed, doubts: [...new Set([...guessed.doubts, GUESSED])] };
}
