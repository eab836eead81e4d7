// Computes after an import what the next views need, so that their first visitor does not wait.
import { findLocalDay } from '../../../bills/src/sharing/calendar.js';
import { prepareOpenShares } from '../memberData/openShares.js';
import { summariseData } from '../sharing/completeness.js';
import type { Register } from '../register/database.js';
import { findSettings } from '../register/settings.js';
import { listValueDays } from '../register/values.js';
import { findFirstOpenDay } from '../sharing/tables.js';

/** A personal page opens with the newest month and the one before. */
const PAGE_DAYS = 62;

export function prepareViews(register: Register): void {
  const settings = findSettings(register);
  if (settings === undefined) return;
  summariseData(register);
  const today = findLocalDay(settings.zone, register.now());
  const firstDay = findFirstOpenDay(register) ?? today;
  const open = listValueDays(register).filter((day) => firstDay <= day && day < today);
  prepareOpenShares(register, open.slice(-PAGE_DAYS));
}
