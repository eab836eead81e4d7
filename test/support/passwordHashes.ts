// Each sign-in, and each command that opens a key file, would cost half a second of scrypt. The
// processes of a test run therefore compute each hash once, at full cost.
import crypto, { type ScryptOptions } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';

type Done = (error: Error | null, hash: Buffer) => void;

/** A test may hide the folder from a process, which then computes every hash. */
function ignoreFileError<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

type Inputs = [string | Uint8Array, Uint8Array, number, ScryptOptions];

/** Makes `crypto.scrypt` and `scryptSync` keep their results in `folder`, by all arguments. */
export function rememberPasswordHashes(folder: string): void {
  const { scrypt: compute, scryptSync: computeSync } = crypto;
  function openEntry(...[password, salt, bytes, cost]: Inputs) {
    const inputs = JSON.stringify([[...Buffer.from(password)], [...salt], bytes, cost]);
    const file = join(folder, `scrypt-${crypto.createHash('sha256').update(inputs).digest('hex')}`);
    const stored = ignoreFileError(() => readFileSync(file));
    const save = (hash: Buffer) => ignoreFileError(() => writeFileSync(file, hash));
    return { known: stored?.length === bytes ? stored : undefined, save };
  }
  function scrypt(...[password, salt, bytes, cost, done]: [...Inputs, Done]): void {
    const { known, save } = openEntry(password, salt, bytes, cost);
    if (known !== undefined) setImmediate(done, null, known);
    else
      compute(password, salt, bytes, cost, (error, hash) => {
        if (error === null) save(hash);
        done(error, hash);
      });
  }
  function scryptSync(...inputs: Inputs): Buffer {
    const { known, save } = openEntry(...inputs);
    const hash = known ?? computeSync(...inputs);
    if (known === undefined) save(hash);
    return hash;
  }
  Object.assign(crypto, { scrypt, scryptSync });
  syncBuiltinESMExports();
}
