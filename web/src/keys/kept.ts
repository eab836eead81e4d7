// What a home must not forget when its page is closed or loaded anew: what it bid, and so how to
// open it. It lies in the browser's database, encrypted with a key that follows from that of the
// home. A browser writes later than it is told to: `written` says when nothing is under way, and
// until then nothing leaves that follows from it.
import { ProtocolError } from '../../../core/src/errors.js';
import { utf8ToBytes } from '../../../core/src/bytes.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import { randomBytes } from '../../../client/src/keyFile.js';

const [DATABASE, STORE] = ['busbar', 'kept'];

interface Locked {
  readonly iv: Uint8Array<ArrayBuffer>;
  readonly bytes: ArrayBuffer;
}

const done = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

function openDatabase(): Promise<IDBDatabase> {
  const request = indexedDB.open(DATABASE, 1);
  request.onupgradeneeded = () => request.result.createObjectStore(STORE);
  return done(request);
}

function write(database: IDBDatabase, name: string, locked: Locked): Promise<void> {
  return new Promise((resolve, reject) => {
    const change = database.transaction(STORE, 'readwrite', { durability: 'strict' });
    change.objectStore(STORE).put(locked, name);
    change.oncomplete = () => resolve();
    change.onabort = () => reject(change.error);
  });
}

async function lockFrom(seed: Uint8Array): Promise<CryptoKey> {
  const own = await crypto.subtle.importKey('raw', new Uint8Array(seed), 'HKDF', false, [
    'deriveKey',
  ]);
  const info = new Uint8Array(utf8ToBytes('busbar/kept in a browser'));
  const how = { name: 'HKDF', hash: 'SHA-256', salt: new Uint8Array(), info };
  const form = { name: 'AES-GCM', length: 256 };
  return crypto.subtle.deriveKey(how, own, form, false, ['encrypt', 'decrypt']);
}

interface Opened {
  readonly database: IDBDatabase;
  readonly name: string;
  readonly lock: CryptoKey;
  readonly values: Map<string, string>;
}

export class BrowserKeep implements Keep {
  readonly #opened: Opened;
  #writing: Promise<void> = Promise.resolve();
  #isDue = false;

  private constructor(opened: Opened) {
    this.#opened = opened;
  }

  /** `name`: ends with the account. Throws STORE_DAMAGED, STORE_WRITE. */
  static async open(name: string, seed: Uint8Array): Promise<BrowserKeep> {
    const [database, lock] = await Promise.all([openDatabase().catch(refuse), lockFrom(seed)]);
    const store = database.transaction(STORE).objectStore(STORE);
    const locked = (await done(store.get(name))) as Locked | undefined;
    const values = await valuesIn(locked, lock);
    const keep = new BrowserKeep({ database, name, lock, values });
    // Whether it can be written is found out before anything is at stake.
    keep.#write();
    await keep.written();
    return keep;
  }

  entries(): Iterable<readonly [string, string]> {
    return this.#opened.values.entries();
  }

  put(name: string, value: string): void {
    this.#opened.values.set(name, value);
    this.#write();
  }

  drop(names: readonly string[]): void {
    for (const name of names) this.#opened.values.delete(name);
    this.#write();
  }

  /** Resolves when all of it is in the database. Throws STORE_WRITE. */
  async written(): Promise<void> {
    try {
      await this.#writing;
    } catch (error) {
      // The next change tries it again; whoever waits now sends nothing.
      this.#write();
      return refuse(error);
    }
  }

  /** Changes of one moment are written together. */
  #write(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    const before = this.#writing.catch(() => undefined);
    this.#writing = before.then(() => {
      this.#isDue = false;
      return this.#writeNow();
    });
    // Who waits for it hears of it.
    this.#writing.catch(() => undefined);
  }

  async #writeNow(): Promise<void> {
    const { database, name, lock, values } = this.#opened;
    const iv = randomBytes(12);
    const text = new Uint8Array(utf8ToBytes(JSON.stringify([...values])));
    const bytes = await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, lock, text);
    await write(database, name, { iv, bytes });
  }
}

function refuse(error: unknown): never {
  throw new ProtocolError('STORE_WRITE', `this browser cannot store data: ${String(error)}`);
}

/** All that is kept for an account, of whichever chain. */
export async function forgetKept(account: string): Promise<void> {
  const store = (await openDatabase()).transaction(STORE, 'readwrite').objectStore(STORE);
  const names = await done(store.getAllKeys());
  for (const name of names.map(String).filter((one) => one.endsWith(account)))
    await done(store.delete(name));
}

async function valuesIn(locked: Locked | undefined, lock: CryptoKey): Promise<Map<string, string>> {
  if (locked === undefined) return new Map();
  const { iv, bytes } = locked;
  try {
    const text = await crypto.subtle.decrypt({ name: 'AES-GCM', iv }, lock, bytes);
    return new Map(JSON.parse(new TextDecoder().decode(text)) as [string, string][]);
  } catch {
    throw new ProtocolError('STORE_DAMAGED', 'the data stored in this browser is damaged');
  }
}
