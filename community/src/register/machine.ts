// The SQLite of the register exists only for 64 bits. Homes and neighbours have no register.
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';

export const is32Bit = (): boolean => process.arch === 'arm' || process.arch === 'ia32';

/** Call it before the first question of a task that needs a register. Throws CONFIG. */
export function check64Bits(): void {
  if (is32Bit()) throw new ExplainedError('CONFIG', explain('errors.setup.needs64Bits'));
}
