// Brings what a command has changed in a register into the continuous backup, also while the node
// is stopped.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadOptions } from '../../../node/src/config.js';
import { useRegister } from '../office/openRegister.js';
import { isFollowed, isRestoreUnfinished } from './claim.js';
import { saveContinuous } from './continuous.js';

/** Whoever backs up for longer is the running node, which saves the change next. */
const MAX_WAIT_MS = 5000;

/** Returns why it failed, or undefined. */
export async function backUpChanges(dir: string): Promise<ProtocolError | undefined> {
  const config = join(dir, 'node.toml');
  const wish = { what: 'changes', maxWaitMs: MAX_WAIT_MS } as const;
  try {
    if (!existsSync(config) || !isFollowed(config, loadOptions(config))) return undefined;
    if (isRestoreUnfinished(dir)) return undefined;
    await useRegister(dir, (register) => saveContinuous({ config, register }, wish));
    return undefined;
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return error.code === 'NOT_READY' ? undefined : error;
  }
}
