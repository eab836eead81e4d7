// The node's diagnosis as the console shows it.
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { Office } from '../register/office.js';
import { isClockCode, isWaitingForDate } from '../register/trustedDate.js';
import { mapMachineNames } from './invitations.js';

export type Diagnosis = NonNullable<ResultOf<'node_why'>['diagnosis']>;

/** The overview has an entry or a question of its own for each of these. */
const isShownElsewhere = (code: string): boolean =>
  isClockCode(code) || ['BACKUP_FAILING', 'PERIOD_PARKED', 'MARKET_PAUSED'].includes(code);

/** Returns null while the diagnosis has no fault that the console does not show otherwise. */
export async function findNodeFault({ client, register }: Office): Promise<Diagnosis | null> {
  const [status, { diagnosis }] = await Promise.all([
    client.call('node_status', {}),
    client.call('node_why', {}),
  ]);
  if (diagnosis?.cause == null) return null;
  const awaitsDate = isWaitingForDate(register, status);
  const [cause, ...others] = [diagnosis.cause, ...diagnosis.others].filter(
    ({ code }) => !isShownElsewhere(code) && !(awaitsDate && code === 'still'),
  );
  const isOnlyOwn = diagnosis.validators.every(({ isOwn }) => isOwn);
  if (cause === undefined || (awaitsDate && isOnlyOwn && cause.code === 'missing')) return null;
  const names = mapMachineNames(register);
  const validators = diagnosis.validators.map((one) => ({
    ...one,
    name: names.get(one.name) ?? one.name,
  }));
  return { ...diagnosis, cause, others, notices: [], validators };
}
