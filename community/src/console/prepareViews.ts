// Computes what the next views need after an import, a close or an erasure, and in the hourly
// upkeep, so that their first visitor does not wait.
import { findLocalDay, formatDay } from '../../../bills/src/sharing/calendar.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { listOperators } from '../access/operators.js';
import { prepareOpenShares } from '../memberData/openShares.js';
import { summariseData } from '../sharing/completeness.js';
import type { Register } from '../register/database.js';
import { storeDayResults } from '../register/dayCache.js';
import { findSettings } from '../register/settings.js';
import { listValueDays } from '../register/values.js';
import { findFirstOpenDay } from '../sharing/tables.js';

/** A personal page opens with the newest month and the one before. */
const PAGE_DAYS = 62;
/** The checklist counts the complete days of the open period, which is at most a year. */
const PERIOD_DAYS = 366;

export function prepareViews(register: Register): void {
  const settings = findSettings(register);
  if (settings === undefined) return;
  const today = findLocalDay(settings.zone, register.now());
  const firstDay = findFirstOpenDay(register) ?? today;
  const open = listValueDays(register).filter((day) => firstDay <= day && day < today);
  const months = open.slice(0, PERIOD_DAYS).map((day) => formatDay(day).slice(0, 'YYYY-MM'.length));
  storeDayResults(register, () => {
    for (const month of [undefined, ...new Set(months)]) summariseData(register, month);
    prepareOpenShares(register, open.slice(-PAGE_DAYS));
  });
}

/** For a command that has changed values. A community without operators has no views to prepare. */
export function prepareConsole(register: Register): void {
  try {
    if (listOperators(register).length > 0) prepareViews(register);
  } catch (error) {
    // The values are stored, whatever fails here. A view that meets the same fault reports it.
    if (!(error instanceof ProtocolError)) throw error;
  }
}
