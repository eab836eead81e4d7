// The register for work that also runs on a chain without one.
import { ProtocolError } from '../../../core/src/errors.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import { IN_MEMORY, Register } from '../register/database.js';
import { hasRegister, migrate, openRegister, useRegister } from './openRegister.js';
import { findRegisterDir } from './registerDir.js';

function tryToOpen(dir: string | undefined): Register | undefined {
  try {
    return dir !== undefined && hasRegister(dir) ? openRegister(dir) : undefined;
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}

/** `work` gets undefined if the options name no register, or one that cannot be opened now. */
export async function useAnyRegister<Result>(
  options: NodeOptions,
  work: (register: Register | undefined) => Promise<Result>,
): Promise<Result> {
  const register = tryToOpen(findRegisterDir(options));
  try {
    return await work(register);
  } finally {
    register?.close();
  }
}

/** Without a register, `work` gets an empty one, which is forgotten afterwards. */
export async function useRegisterOrEmpty<Result>(
  options: NodeOptions,
  work: (register: Register) => Result | Promise<Result>,
): Promise<Result> {
  const dir = findRegisterDir(options);
  if (dir !== undefined && hasRegister(dir)) return useRegister(dir, work);
  const register = new Register(IN_MEMORY, Date.now);
  try {
    migrate(register);
    return await work(register);
  } finally {
    register.close();
  }
}
