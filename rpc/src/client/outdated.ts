// Recognises a node that is too old for this program. No client works around such a node: a check
// that is skipped for an old node would also be skipped for one that only poses as old.
import { type ErrorData, ProtocolError } from '../../../core/src/errors.js';
import { isUnknownMethod } from './http.js';

/** Fields whose absence would otherwise pass for an empty result, or for a bug of this program. */
const NEEDED_FIELDS: Readonly<Record<string, readonly string[]>> = {
  account_changes: ['locks', 'signed'],
  chain_validators: ['centres'],
  market_prices: ['gridPrices', 'sharingPrices'],
  node_why: ['diagnosis'],
};

export const createOutdatedError = (node: string, sign: string, data?: ErrorData): ProtocolError =>
  new ProtocolError(
    'NODE_OUTDATED',
    `${node} runs an older release of Busbar (${sign}): its operator must update that node`,
    data,
  );

/** Returns the result of a call. Throws NODE_OUTDATED, with `method` in its data. */
export async function requireCurrent<T>(
  node: string,
  method: string,
  call: Promise<T>,
): Promise<T> {
  const result = await call.catch((error: ProtocolError) => {
    if (!isUnknownMethod(error)) throw error;
    throw createOutdatedError(node, `it lacks ${method}`, { method, ...error.data });
  });
  const field = NEEDED_FIELDS[method]?.find((name) => Object(result)[name] === undefined);
  if (field === undefined) return result;
  throw createOutdatedError(node, `its ${method} lacks "${field}"`, { method });
}
