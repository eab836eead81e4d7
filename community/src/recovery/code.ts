// The community's recovery code (docs/operators/backup.md). The register keeps only the public
// key that follows from it, so a code can be shown only when it is made.
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { toHex } from '../../../core/src/bytes.js';
import {
  formatRecoveryCode,
  parseRecoveryCode,
  RECOVERY_SECRET_BYTES,
} from '../../../core/src/recoveryCode.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import {
  canSeal,
  deriveRecoveryKeys,
  type RecoveryKeys,
} from '../../../node/src/registerCopy/sealing.js';
import { defineMeta, type Register } from '../register/database.js';

const recoveryKeySchema = z.object({
  /** In hex. It must stay secret too: whoever has it can forge a copy, though not read one. */
  publicKey: z.string(),
  madeMs: z.number(),
});
export type RecoveryKey = Readonly<z.infer<typeof recoveryKeySchema>>;

const META = defineMeta('recoveryKey', recoveryKeySchema);
const PENDING_META = defineMeta('needsRecoveryCode', z.boolean());

export const findRecoveryKey = (register: Register): RecoveryKey | undefined =>
  register.readMeta(META);

function writeKey(register: Register, key: RecoveryKey | null): void {
  register.transact(() => {
    register.writeMeta(META, key);
    register.writeMeta(PENDING_META, false);
  });
}

export const useRecoveryKey = (register: Register, { publicKey }: RecoveryKeys): void =>
  writeKey(register, { publicKey: toHex(publicKey), madeMs: register.now() });

/** The neighbours replace their copies by ones that only this code opens. */
export function createRecoveryCode(register: Register): string {
  const secret = randomBytes(RECOVERY_SECRET_BYTES);
  useRecoveryKey(register, deriveRecoveryKeys(secret));
  return formatRecoveryCode(secret);
}

/** The neighbours delete their copies. */
export const removeRecoveryCode = (register: Register): void => writeKey(register, null);

/** The code is made only when it can be shown, which an interrupted setup never gets to. */
export const requestFirstCode = (register: Register): void =>
  register.writeMeta(PENDING_META, true);

export function createFirstCode(register: Register): string | undefined {
  const isPending = register.readMeta(PENDING_META) === true;
  return isPending && canSeal() ? createRecoveryCode(register) : undefined;
}

/** Throws USAGE. */
export function readRecoveryCode(text: string): RecoveryKeys {
  const secret = parseRecoveryCode(text);
  if (secret !== undefined) return deriveRecoveryKeys(secret);
  throw new ExplainedError('USAGE', explain('errors.setup.recoveryCode'));
}

export const readOptionalCode = (text: string | undefined): RecoveryKeys | undefined =>
  text === undefined ? undefined : readRecoveryCode(text);

export const formatUtcTime = (ms: number): string =>
  `${new Date(ms).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
