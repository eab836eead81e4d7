// A table with balances is a statement only where no camt.053 is. The two can give a payment
// different days, or show a sum and its parts, so a table near a camt.053 is provisional.
import type { Register } from '../register/database.js';
import { listEntries, NO_RECORD, updateEntry } from './entries.js';
import { offsetMoney, postMoney } from './money.js';
import { MAX_SHIFT_DAYS } from './repeats.js';
import { listStatements, type StatementHead } from './statementChain.js';
import { isPosted } from './twins.js';
import { discardEntry } from './unpost.js';

/** Its entries become provisional, unless another statement shows them too. */
export function removeStatement(register: Register, id: number, filler: number | undefined): void {
  register.run('DELETE FROM bank_statements WHERE id = ?', id);
  for (const entry of listEntries(register, 'statement = ?', id)) {
    const sql = 'SELECT statement FROM bank_repeats WHERE entry = ?';
    const other = register.get<{ statement: number }>(sql, entry.id);
    if (entry.id === filler) discardEntry(register, entry);
    else updateEntry(register, entry.id, other ?? NO_RECORD);
    if (other || !isPosted(entry) || (entry.recordDay ?? entry.day) === entry.day) continue;
    offsetMoney(register, entry);
    postMoney(register, { ...entry, ...NO_RECORD });
  }
}

/** Whether the head is to be stored. A camt.053 takes the place of the tables near its days. */
export function admitStatement(register: Register, account: number, head: StatementHead): boolean {
  const rivals = listStatements(register, account).filter(
    ({ isTable, firstDay, lastDay }) =>
      isTable !== head.isTable &&
      firstDay <= head.lastDay + MAX_SHIFT_DAYS &&
      lastDay >= head.firstDay - MAX_SHIFT_DAYS,
  );
  if (head.isTable) return rivals.length === 0;
  for (const { id, filler } of rivals) removeStatement(register, id, filler);
  return true;
}
