// Retention in the ledger: one entry of opening balances replaces the expired years. It keeps the
// balance of every account as reports read it, and the open amount of every item.
import type { Register } from '../register/database.js';
import { appendEntry, type Line } from './entries.js';
import { selectVatTransfers } from './inputVat.js';

const EXPIRED = 'SELECT id FROM ledger_entries WHERE day < ?';

/** Inside the caller's transaction. */
export function carryForward(register: Register, beforeDay: number): void {
  if (register.get(`${EXPIRED} LIMIT 1`, beforeDay) === undefined) return;
  const lines = register
    .all<Line>(
      `SELECT account, item, sum(cents) AS cents FROM (
         SELECT entry, account, item, cents FROM ledger_lines
         UNION ALL ${selectVatTransfers(register)}
       ) WHERE entry IN (${EXPIRED}) GROUP BY account, item HAVING sum(cents) != 0`,
      beforeDay,
    )
    .map((line) => ({ ...line, cents: BigInt(line.cents) }));
  appendEntry(register, { kind: 'carryForward', source: 'retention', day: beforeDay, lines });
  register.run('INSERT INTO ledger_expiry VALUES (?)', beforeDay);
  register.run(`DELETE FROM ledger_lines WHERE entry IN (${EXPIRED})`, beforeDay);
  register.run('DELETE FROM ledger_entries WHERE day < ?', beforeDay);
  register.run('DELETE FROM ledger_expiry');
  register.run(
    `DELETE FROM ledger_items WHERE day < ?
     AND NOT EXISTS (SELECT 1 FROM ledger_lines WHERE item = ledger_items.item)`,
    beforeDay,
  );
}
