// Removes the last traces of expired data from a store (retention 4): the names of forgotten
// accounts in its indexes, and deleted records, which LevelDB keeps until it rewrites their files.
import { concatBytes, readU64be, u64be } from '../../../core/src/bytes.js';
import { ACCOUNT_ID_BYTES, type AccountId } from '../../../core/src/ids.js';
import { readSealed, seal } from './envelope.js';
import { heightKey, INDEX, keyIn, rangeOf, SPACE, createHashedKey } from './keys.js';
import type { Kv, KvRange, KvWrite, WriteInTurn } from './kv.js';

const NOTHING = new Uint8Array(0);
const MARK_KEY = keyIn(SPACE.scrubbed);
const findTotalsRange = (account: Uint8Array): KvRange =>
  rangeOf(SPACE.index, concatBytes(Uint8Array.of(INDEX.totals), account));

export class Scrubber {
  readonly #kv: Kv;
  readonly #write: WriteInTurn;

  constructor(kv: Kv, write: WriteInTurn) {
    this.#kv = kv;
    this.#write = write;
  }

  /** The accounts that have an entry in the index of running totals. */
  async *listAccounts(): AsyncGenerator<AccountId> {
    for (let range = findTotalsRange(NOTHING); ;) {
      const [key] = await this.#listKeys({ ...range, limit: 1 });
      if (key === undefined) return;
      const account = Uint8Array.from(key.subarray(2, 2 + ACCOUNT_ID_BYTES)) as AccountId;
      yield account;
      range = { ...range, from: findTotalsRange(account).to };
    }
  }

  /** Returns the first height at which the account was seen to be gone; no later block names it. */
  async noteAccount(account: AccountId, goneAt: bigint | undefined): Promise<bigint | undefined> {
    const key = createHashedKey(SPACE.goneAccount, account);
    const noted = readSealed(this.#kv, key)?.height;
    if ((noted === undefined) === (goneAt === undefined)) return noted;
    await this.#write([goneAt === undefined ? { key } : seal(key, goneAt, NOTHING)], {
      sync: false,
    });
    return goneAt;
  }

  /** `listOthers` gives further writes for the same batch. */
  async deleteAccount(account: AccountId, listOthers: () => readonly KvWrite[]): Promise<void> {
    const keys = [
      ...(await this.#listKeys(findTotalsRange(account))),
      createHashedKey(SPACE.goneAccount, account),
    ];
    await this.#write(() => [...keys.map((key) => ({ key })), ...listOthers()], { sync: true });
  }

  /** The chain time of the last rewrite; 0 before the first. */
  readRewrittenMs(): bigint {
    const mark = readSealed(this.#kv, MARK_KEY);
    return mark ? readU64be(mark.payload) : 0n;
  }

  /**
   * Rewrites all files outside the archive, and the bundles that have expired since last time. If
   * a reader stays open, it returns false, and the rewrite remains due.
   */
  async rewriteFiles(firstKept: bigint, nowMs: bigint): Promise<boolean> {
    const before = readSealed(this.#kv, MARK_KEY)?.height ?? 1n;
    const bundles = rangeOf(SPACE.bundle);
    const extend = (key: Uint8Array): Uint8Array => concatBytes(key, Uint8Array.of(0));
    const locate = (height: bigint): Uint8Array => extend(heightKey(SPACE.bundle, height - 1n));
    // No record has any of these keys.
    const ranges = [
      { from: extend(keyIn(SPACE.tip)), to: bundles.from },
      { from: locate(before), to: locate(firstKept) },
      { from: bundles.to, to: Uint8Array.of(0xff) },
    ];
    if (!(await this.#flushAfterReaders())) return false;
    for (const range of ranges) {
      // LevelDB rewrites a table of its last level only if a newer table overlaps it.
      await this.#write([{ key: range.from }, { key: range.to }], { sync: false });
      await this.#kv.compact(range);
    }
    // A reader that began meanwhile holds on to the replaced files.
    if (!(await this.#flushAfterReaders())) return false;
    await this.#write([seal(MARK_KEY, firstKept, u64be(nowMs))], { sync: false });
    return true;
  }

  /** Any compaction turns the log into a table, and deletes the files that nobody reads. */
  async #flushAfterReaders(): Promise<boolean> {
    if (!(await this.#kv.waitForReaders())) return false;
    await this.#kv.compact({ from: Uint8Array.of(0xff), to: Uint8Array.of(0xff) });
    return true;
  }

  async #listKeys(range: KvRange): Promise<Uint8Array[]> {
    const keys: Uint8Array[] = [];
    for await (const page of this.#kv.pages({ ...range, keysOnly: true }))
      for (const [key] of page) keys.push(key);
    return keys;
  }
}
