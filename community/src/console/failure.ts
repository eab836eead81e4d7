// Gives a code to whatever a request or a background job has thrown.
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';

/** Undefined for a bug. */
export function findCodedError(error: unknown): ProtocolError | undefined {
  if (error instanceof ProtocolError) return error;
  const { code } = (error ?? {}) as NodeJS.ErrnoException;
  if (code !== 'ENOSPC' && code !== 'EDQUOT') return undefined;
  return new ExplainedError('STORE_WRITE', explain('errors.console.diskFull'));
}
