// Publishes the register's list of fees, in either kind of community (settlement 13.4).
import { ProtocolError } from '../../../core/src/errors.js';
import { type FeeRate, identifyRate, MAX_FEE_RATES } from '../../../core/src/feeList.js';
import { supports } from '../../../core/src/rules.js';
import { explain } from '../../../messages/src/explanation.js';
import { FEE_LIST } from '../../../state/src/seals/tables.js';
import { listFees } from '../fees/list.js';
import type { Register } from '../register/database.js';
import type { Office } from '../register/office.js';
import { publishAll, readLeaf } from './books.js';

/** Names and groups stay in the register, so fees that differ only in these give one rate. */
function listRates(register: Register): Map<string, FeeRate> {
  const rates = listFees(register).map(
    ({ series, per, each, firstDay, lastDay, cents, vatPpm }): FeeRate => ({
      fee: series,
      per,
      isPerPoint: each === 'point',
      firstDay: Math.max(firstDay, 0),
      lastDay: Math.max(lastDay, 0),
      cents,
      vatPpm,
    }),
  );
  const newest = rates.sort((a, b) => a.lastDay - b.lastDay).slice(-MAX_FEE_RATES);
  return new Map(newest.map((rate) => [identifyRate(rate), rate]));
}

/** Does nothing below rules version 9, or if the chain has this list. Throws as `publishAll`. */
export async function publishFees(
  office: Pick<Office, 'register' | 'client' | 'openCentre'>,
): Promise<void> {
  const { version } = await office.client.call('chain_parameters', {});
  if (!supports(Number(version), 'feeList')) return;
  const own = listRates(office.register);
  const isPublished = async (): Promise<boolean> => {
    const all = (await readLeaf(office, FEE_LIST, ''))?.rates ?? [];
    const inForce = all.filter(({ withdrawnMs }) => withdrawnMs === undefined);
    return inForce.length === own.size && inForce.every(({ rate }) => own.has(identifyRate(rate)));
  };
  if (await isPublished()) return;
  const tx = { kind: 'feeList', body: { market: '', rates: [...own.values()] } } as const;
  const what = explain('errors.verify.feeList');
  await publishAll(await office.openCentre(), [{ tx, what, isPublished }]).catch((error) => {
    // A chain with a small `maxTxBytes` must go on sealing. Its invoices name the unproved fees.
    if (!(error instanceof ProtocolError && error.code === 'TOO_LARGE')) throw error;
  });
}
