// Invitations for neighbours' machines, in the centre's data directory (joining 5.1). Each has a
// file of its own, because the console creates them while the node records their use.
import { existsSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { makeDirectory, replaceFile } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';

export const MACHINE_INVITATIONS = 'machine-invitations';

const form = z.strictObject({
  /** The machine's name on the chain. */
  label: z.string().max(64),
  expiresMs: z.int(),
  /** The key of the machine that has used the invitation, in hex. */
  usedBy: z.string().optional(),
});
export type StoredInvitation = z.output<typeof form>;

export class MachineInvitations {
  readonly #folder: string;

  constructor(dataDir: string) {
    this.#folder = join(dataDir, MACHINE_INVITATIONS);
  }

  /** `key` is the public half of the one-time key, in hex. A damaged file admits nobody. */
  find(key: string): StoredInvitation | undefined {
    if (!existsSync(this.#findPath(key))) return undefined;
    try {
      return form.parse(JSON.parse(readTextFile(this.#findPath(key))));
    } catch {
      return undefined;
    }
  }

  write(key: string, invitation: StoredInvitation): void {
    makeDirectory(this.#folder);
    replaceFile(this.#findPath(key), JSON.stringify(invitation));
  }

  remove(key: string): void {
    rmSync(this.#findPath(key), { force: true });
  }

  findChangeMs(): number {
    return statSync(this.#folder, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  }

  #findPath(key: string): string {
    return join(this.#folder, `${key}.json`);
  }
}
