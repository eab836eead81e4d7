// Whether the VAT of a self-billing note is a claim on the tax office or a cost. The ledger posts
// all of it as input VAT, so reports decide this as they read (docs/operators/reports.md).
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';

const selectYear = (day: string): string => `strftime('%Y', ${day} * 86400, 'unixepoch')`;

/** In each year with VAT on invoices, the first day for which VAT stands charged. */
const TAXED_YEARS = `SELECT min(firstDay) AS firstDay, ${selectYear('lastDay')} AS year FROM (
    SELECT firstDay, lastDay, sum(cents) AS cents
    FROM ledger_lines CROSS JOIN ledger_entries ON id = entry
    WHERE account GLOB 'vat:*' AND lastDay IS NOT NULL
    GROUP BY firstDay, lastDay HAVING sum(cents) != 0
  ) GROUP BY year HAVING sum(cents) != 0`;

/** SQL for a row of `ledger_entries`: whether the VAT on its purchases is deducted. */
function selectIsDeducted(register: Register): string {
  const { inputVatFrom } = readCommunity(register);
  const spans = register
    .all<{ firstDay: number; year: string }>(TAXED_YEARS)
    .map(({ firstDay, year }) => {
      // An invoice may begin in the year before, whose result must not change.
      const from = Math.max(firstDay, parseDay(`${year}-01-01`));
      return `lastDay BETWEEN ${from} AND ${parseDay(`${year}-12-31`)}`;
    });
  const declared = inputVatFrom ? [`lastDay >= ${parseDay(inputVatFrom)}`] : [];
  return `(${['lastDay IS NULL', ...spans, ...declared].join(' OR ')})`;
}

export interface UndeductedVat {
  readonly entry: number;
  readonly account: `inputVat:${number}`;
  readonly cents: number;
}

/** SQL for the rows of `UndeductedVat`: the lines of input VAT that count as purchases. */
export const selectUndeductedVat = (register: Register): string =>
  `SELECT entry, account, cents FROM ledger_lines CROSS JOIN ledger_entries ON id = entry
   WHERE account GLOB 'inputVat:*' AND NOT ${selectIsDeducted(register)}`;

/** SQL for lines that move the undeducted VAT of each entry to the purchases. */
export const selectVatTransfers = (register: Register): string =>
  `SELECT entry, iif(sign < 0, account, 'purchases') AS account, NULL AS item, sign * cents AS cents
   FROM (${selectUndeductedVat(register)}) CROSS JOIN (SELECT 1 AS sign UNION ALL SELECT -1)`;
