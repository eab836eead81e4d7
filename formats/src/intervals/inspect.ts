// Shows how a table would be read, so that the operator can correct and confirm its mapping.
import { ProtocolError } from '../../../core/src/errors.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import { explainError } from '../../../messages/src/explainedError.js';
import type { Explanation } from '../../../messages/src/explanation.js';
import { attempt } from '../files/fileError.js';
import { type Check, UNCHECKED } from '../portal/check.js';
import type { Doubt } from '../portal/doubts.js';
import { guessMapping } from '../portal/guess.js';
import { chooseHeader } from '../portal/guessTimes.js';
import { GUESSED } from '../portal/questions.js';
import { isEnergyRole, type Label, type MappedColumn, type Mapping } from '../portal/mapping.js';
import { listAbove, listBelow, type Match } from '../portal/match.js';
import { readName } from '../portal/names.js';
import type { DataOptions } from '../portal/options.js';
import { proposeMapping } from '../portal/propose.js';
import {
  completeMapping,
  matchMapping,
  recogniseProfile,
  selectTables,
} from '../portal/reading.js';
import { reviseProposal } from '../portal/revise.js';
import { readRowLabel } from '../portal/rowLabels.js';
import type { Naming } from '../portal/series.js';
import { listTables, type Table } from '../table/open.js';
import type { Row } from '../table/table.js';
import { type Curve, createCurve } from './curve.js';
import { readTableSeries } from './readTable.js';
import type { IntervalFile } from './series.js';
import { type SeriesTotal, sumSeries } from './totals.js';

export interface InspectOptions extends DataOptions {
  /** The line of the header, where the operator has chosen it; 0 for none. */
  readonly headerLine?: number;
}

export interface Inspection {
  readonly sheets: readonly string[];
  readonly sheet: string | undefined;
  /** The rows above the header, and their lines. */
  readonly above: readonly (readonly string[])[];
  readonly lines: readonly number[];
  readonly headerLine: number;
  readonly titles: readonly string[];
  readonly rows: readonly (readonly string[])[];
  readonly rowLines: readonly number[];
  /** Has exactly one entry for each column. */
  readonly mapping: Mapping;
  readonly profile: string | undefined;
  readonly doubts: readonly Doubt[];
  /** Whether the numbers confirm a proposal. A profile or a given mapping has no check. */
  readonly check: Check | undefined;
  readonly naming: Naming | undefined;
  readonly marksEnd: boolean | undefined;
  /** The distinct texts of the label columns; `holds` is undefined for an unknown one. */
  readonly labels: readonly {
    readonly text: string;
    readonly holds: Label['holds'] | 'electricity';
  }[];
  /** Why the mapping cannot read the file. */
  readonly error: Explanation | undefined;
  readonly notes: readonly Explanation[];
  readonly totals: readonly SeriesTotal[];
  readonly minutes: number | undefined;
  readonly timeZone: string | undefined;
  readonly curve: Curve | undefined;
}

type Content = Omit<IntervalFile, 'name' | 'bytes'>;

interface Trial {
  readonly match: Match;
  readonly content: Content | ProtocolError;
  /** Only for a mapping that the reader would not take by itself. */
  readonly doubts?: readonly Doubt[] | undefined;
}

const SHOWN_ROWS = 8;
const SHOWN_CHARS = 120;
const MAX_LABELS = 200;

function listLabels({ table, header, entries, mapping }: Match): Inspection['labels'] {
  const columns = [...entries.keys()].filter((index) => entries[index]?.holds === 'label');
  const texts = new Set<string>();
  if (columns.length > 0)
    attempt(() =>
      table.visitRows(({ line, cells }) => {
        if (line <= header.line || cells.length < 2) return;
        for (const index of columns) if (texts.size < MAX_LABELS) texts.add(cells[index] ?? '');
      }),
    );
  return [...texts].map((text) => {
    const label = readRowLabel(text, mapping.labels);
    return { text, holds: label && (label.holds ?? 'electricity') };
  });
}

/** A consumption and a generation whose titles name nobody in the register are one household's. */
function joinDirections(mapping: Mapping, { findDirection }: DataOptions): Mapping {
  const energies = mapping.columns.filter(({ holds }) => isEnergyRole(holds));
  const isWord = ({ home = '', title }: MappedColumn): boolean =>
    home === readName(String(title)).rest && !/\d/.test(home) && !findDirection?.(home);
  const roles = energies.map(({ holds }) => holds).sort();
  if (roles.join() !== 'consumption,generation' || !energies.every(isWord)) return mapping;
  return { ...mapping, columns: mapping.columns.map((column) => ({ ...column, home: undefined })) };
}

/** What the reader takes by itself; failing that, a guess, and if possible one that reads. */
function findTrial(
  all: readonly Table[],
  tables: readonly Table[],
  options: InspectOptions,
): Trial {
  const { file } = tables[0] as Table;
  const { headerLine } = options;
  const given = options.mapping && joinDirections(options.mapping, options);
  const tryMatch = (match: Match): Trial => {
    const mapping = completeMapping(
      match,
      {},
      tables.length > 1 && match.table.sheet !== undefined,
    );
    return { match, content: attempt(() => readTableSeries(file, all, { ...options, mapping })) };
  };
  const chosen = given && attempt(() => matchMapping(tables, given));
  const isChosen = chosen !== undefined && !(chosen instanceof ProtocolError);
  if (isChosen && chosen.header.line === (headerLine ?? chosen.header.line))
    return {
      match: chosen,
      content: attempt(() => readTableSeries(file, all, { ...options, mapping: given })),
    };
  const free: DataOptions = { ...options, mapping: undefined, guesses: true };
  const content = attempt(() => readTableSeries(file, all, free));
  if (!(content instanceof ProtocolError)) {
    const match = matchMapping(tables, content.reading?.mapping as Mapping);
    if (match.header.line === (headerLine ?? match.header.line)) return { match, content };
  }
  const headed = chooseHeader(tables, headerLine);
  const proposal = attempt(() => reviseProposal(proposeMapping([headed.table], free), free));
  const guess = reviseProposal(guessMapping(headed, free), free);
  const isTitled =
    !(proposal instanceof ProtocolError) && proposal.undirected.length <= guess.undirected.length;
  const trials = [recogniseProfile(tables, free)?.matches[0], isTitled ? proposal.match : undefined]
    .flatMap((match) => (match?.header.line === (headerLine ?? headed.header.line) ? match : []))
    .concat(guess.match)
    .map(tryMatch);
  const trial =
    trials.find((one) => !(one.content instanceof ProtocolError)) ??
    trials.find(({ match }) => match.mapping.rows === 'day') ??
    (trials[0] as Trial);
  return { ...trial, doubts: [GUESSED] };
}

const cutCells = ({ cells }: Row): string[] => cells.map((cell) => cell.slice(0, SHOWN_CHARS));

/** Throws FILE_FORMAT only for a file that is no table; TOO_LARGE, USAGE. */
export function inspectTable(
  name: string,
  bytes: Uint8Array,
  options: InspectOptions = {},
): Inspection {
  const all = listTables(name, bytes);
  const sheets = all.flatMap(({ sheet, head }) => (head.length === 0 ? [] : (sheet ?? [])));
  const { match, content, doubts } = findTrial(all, selectTables(name, all, options), options);
  const file = content instanceof ProtocolError ? undefined : content;
  const [above, rows] = [listAbove(match), listBelow(match).slice(0, SHOWN_ROWS)];
  const calendar = file?.table?.calendar;
  return {
    sheets,
    sheet: match.table.sheet,
    above: above.map(cutCells),
    lines: above.map(({ line }) => line),
    headerLine: match.header.line,
    titles: match.entries.map((_, index) => match.header.cells[index] ?? ''),
    rows: rows.map(cutCells),
    rowLines: rows.map(({ line }) => line),
    mapping: completeMapping(match, options, sheets.length > 1),
    profile: doubts ? undefined : file?.reading?.profile,
    doubts: doubts ?? file?.reading?.doubts ?? [],
    check: doubts ? UNCHECKED : file?.reading?.check,
    naming: file?.reading?.naming,
    marksEnd: file?.reading?.marksEnd,
    labels: listLabels(match),
    error: content instanceof ProtocolError ? explainError(content) : undefined,
    notes: file?.notes ?? [],
    totals: sumSeries(file === undefined ? [] : [file]),
    minutes: file?.table && file.table.stepMs / MINUTE_MS,
    timeZone: calendar?.name.match(/^[A-Z]/) ? calendar.name : undefined,
    curve: file && createCurve(file, options.timezone),
  };
}
