// Makes later prices and shares count for closed days too, in a register of an earlier release
// that has kept them as they were billed. That reopens all of them, so it has a preview.
import { findLocalDay } from '../../../bills/src/sharing/calendar.js';
import { bytesOf } from '../../../operator/src/signing/submit.js';
import type { Register } from '../register/database.js';
import { readSettings, writeSettings } from '../register/settings.js';
import { addSupplierIndexes } from './bills.js';
import { type Books, fetchPrices } from './books.js';
import type { OnProgress } from './days.js';
import { freezeRun, type RunPlan } from './freeze.js';
import { listRuns } from './frozen.js';
import { explainMarketErrors } from './marketErrors.js';
import { FROZEN_TABLES } from './rehearse.js';
import { touchDays } from './setUp.js';

function reopenClosedDays(register: Register): void {
  writeSettings(register, { ...readSettings(register), closedDays: 'correct' });
  touchDays(register, 0);
}

export const correctClosedDays = (register: Register): void =>
  register.transact(() => reopenClosedDays(register));

export interface PreviewedCorrection {
  readonly member: number;
  readonly name: string;
  /** Positive if the member pays more. */
  readonly cents: bigint;
}

/** The corrections that the next run would then issue. Throws as `freezeRun`. */
export async function previewClosedDays(
  books: Books,
  onProgress?: OnProgress,
): Promise<PreviewedCorrection[]> {
  const { register, client, settings } = books;
  const chainId = bytesOf((await client.call('chain_parameters', {})).chainId);
  const prices = await addSupplierIndexes(books, await fetchPrices(books));
  const tables = { ...FROZEN_TABLES, copied: [...FROZEN_TABLES.copied, 'meta'] };
  const corrections: PreviewedCorrection[] = [];
  register.rehearseAside(tables, () => {
    reopenClosedDays(register);
    const runs = listRuns(register);
    const lastDay = runs.at(-1)?.lastDay ?? 0;
    // A run of no days issues only corrections.
    const plan: RunPlan = {
      run: runs.length + 1,
      firstDay: lastDay + 1,
      lastDay,
      issueDay: findLocalDay(settings.zone, register.now()),
      prices,
      chainId: chainId as RunPlan['chainId'],
      checkFindings: () => undefined,
      onBill: ({ member: { id, name }, data }) =>
        corrections.push({ member: id, name, cents: BigInt(data.totalCents) }),
      onProgress,
    };
    explainMarketErrors(() => freezeRun(register, plan));
  });
  return corrections;
}
