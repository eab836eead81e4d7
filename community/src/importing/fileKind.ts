// Tells what a file looks like, so that a view can point to the one where it belongs, and the inbox
// can choose an importer. That importer still decides by itself whether it can read the file.
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_INTERVAL_FILE_BYTES } from '../../../core/src/limits.js';
import { attempt } from '../../../formats/src/files/fileError.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { isEdaReport } from '../../../formats/src/intervals/edaReport.js';
import { isNem12 } from '../../../formats/src/intervals/nem12.js';
import { chooseHeader, guessTimes, listSamples } from '../../../formats/src/portal/guessTimes.js';
import { suggestDirection, suggestUnit } from '../../../formats/src/portal/hints.js';
import { recogniseProfile } from '../../../formats/src/portal/reading.js';
import { listTables, openText, type Table } from '../../../formats/src/table/open.js';
import { isZip } from '../../../formats/src/table/zip.js';
import { findField } from '../register/memberFields.js';

export type FileKind = 'meters' | 'members' | 'prices' | 'bank';

const MARKS: readonly (readonly [FileKind, RegExp])[] = [
  ['bank', /BkToCstmr|Cstmr(PmtStsRpt|DrctDbtInitn|CdtTrfInitn)|^:60F:/m],
  ['prices', /Publication_MarketDocument|"marketprice"/],
  ['meters', /MSCONS:|ConsumptionRecord|MeteredData|IntervalBlock|"interval_reading"/],
];
const PRICE = /\/ ?[kM]Wh|price|preis|prix|prijs|价/i;
const AMOUNT = /betrag|amount|umsatz\b|montant|bedrag|import[eo]\b|haben|credit|金额|发生额|收入/i;
const BOOKING =
  /buchung|valuta|verwendungszweck|booking|transaction|balance|saldo|libell|交易|余额/i;

function listsMembers(titles: readonly string[]): boolean {
  const fields = new Set(titles.flatMap((title) => findField(title) ?? []));
  const marks = (['number', 'mail', 'address', 'point', 'mandate'] as const).some((one) =>
    fields.has(one),
  );
  return fields.has('name') && marks && fields.size > 2 && !titles.some(suggestUnit);
}

function recogniseTables(tables: readonly Table[]): FileKind | undefined {
  if (tables.length === 0) return undefined;
  if (tables.some((table) => isEdaReport(table) || isNem12(table))) return 'meters';
  if (recogniseProfile(tables, {})?.isExact) return 'meters';
  const headed = chooseHeader(tables);
  const samples = listSamples(headed);
  const hasDays = guessTimes(samples).length > 0;
  const isTimed = samples.some(({ role }) => role === 'time' || role === 'end');
  const others = headed.header.cells.filter((title) => !PRICE.test(title));
  // Price files list a country's generation in MW.
  if (isTimed && others.map(suggestUnit).some((unit) => unit && unit !== 'MW')) return 'meters';
  const rows = tables.flatMap(({ head }) => head.map(({ cells }) => cells));
  if (rows.some((cells) => [AMOUNT, BOOKING].every((words) => words.test(cells.join()))))
    return 'bank';
  if (!isTimed && !hasDays && rows.some(listsMembers)) return 'members';
  if (
    !isTimed &&
    rows.some((cells) => [AMOUNT, /\biban\b/i].every((one) => one.test(cells.join())))
  )
    return 'bank';
  if (isTimed && others.some(suggestDirection)) return 'meters';
  if (others.length < headed.header.cells.length) return 'prices';
  return hasDays ? 'meters' : undefined;
}

/** Undefined if the file resembles nothing. */
export function recogniseBytes(name: string, bytes: Uint8Array): FileKind | undefined {
  const kind = attempt(() => {
    const text = isZip(bytes) ? undefined : openText(name, bytes);
    const marked = MARKS.find(([, mark]) => mark.test(text?.start ?? ''));
    return marked?.[0] ?? recogniseTables(text?.listTables() ?? listTables(name, bytes));
  });
  return kind instanceof ProtocolError ? undefined : kind;
}

/** Undefined also if the file cannot be read. */
export function recogniseFile(path: string): FileKind | undefined {
  const bytes = attempt(() => readBytes(path, MAX_INTERVAL_FILE_BYTES));
  return bytes instanceof ProtocolError ? undefined : recogniseBytes(path, bytes);
}
