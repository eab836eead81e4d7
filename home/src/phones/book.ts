// state/phones.json: the phones that may open the page of this home, and the port at which they
// know it. Of their tokens it has only hashes.
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { existsSync } from 'node:fs';
import { z } from 'zod';
import { MAX_PHONE_NAME, MAX_PHONES } from '../../../core/src/limits.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { readJsonIfThere, writeJsonDurably } from '../folder/durable.js';

const form = z.strictObject({
  format: z.literal(1),
  /** null: none was opened yet. */
  port: z.int().min(1).max(65_535).nullable(),
  phones: z.array(
    z.strictObject({
      id: z.string(),
      name: z.string(),
      /** SHA-256, hex. */
      token: z.string().regex(/^[0-9a-f]{64}$/),
      sinceMs: z.int(),
      seenMs: z.int(),
    }),
  ),
});

type Kept = z.output<typeof form>;
export type Phone = Kept['phones'][number];

const EMPTY: Kept = { format: 1, port: null, phones: [] };
const TOKEN_BYTES = 32;
const ID_BYTES = 4;
/** Days are enough for "last seen", and spare the disk. */
const NOTE_EVERY_MS = 86_400_000;

const hashOf = (token: string): Buffer => createHash('sha256').update(token).digest();

/** Invisible ones could make a name look like another. */
const ODD = /[\p{Cc}\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu;
const nameIn = (text: string): string =>
  [...text.replace(ODD, ' ').trim()].slice(0, MAX_PHONE_NAME).join('') || 'Phone';

function readBook(path: string): Kept | undefined {
  try {
    return form.safeParse(readJsonIfThere(path)).data;
  } catch {
    return undefined;
  }
}

export class PhoneBook {
  readonly #path: string;
  #kept: Kept;

  /** A damaged file is one without phones: a home trades on for all that. */
  constructor(path: string, onDamage: () => void) {
    this.#path = path;
    this.#kept = readBook(path) ?? EMPTY;
    if (this.#kept === EMPTY && existsSync(path)) onDamage();
  }

  get phones(): readonly Phone[] {
    return this.#kept.phones;
  }

  get port(): number | null {
    return this.#kept.port;
  }

  set port(port: number | null) {
    this.#write({ ...this.#kept, port });
  }

  /** Gives its token, which is nowhere else. Throws RPC_LIMIT, STORE_WRITE. */
  add(name: string, nowMs: number): { readonly phone: Phone; readonly token: string } {
    if (this.phones.length >= MAX_PHONES)
      throw new ProtocolError(
        'RPC_LIMIT',
        `a home can pair at most ${MAX_PHONES} phones: remove one that is no longer used`,
      );
    const token = randomBytes(TOKEN_BYTES).toString('hex');
    const phone = {
      id: randomBytes(ID_BYTES).toString('hex'),
      name: nameIn(name),
      token: hashOf(token).toString('hex'),
      ...{ sinceMs: nowMs, seenMs: nowMs },
    };
    this.#write({ ...this.#kept, phones: [...this.phones, phone] });
    return { phone, token };
  }

  /** Throws NOT_FOUND, STORE_WRITE. */
  remove(id: string): Phone {
    const phone = this.phones.find((one) => one.id === id);
    if (phone === undefined)
      throw new ProtocolError(
        'NOT_FOUND',
        'no phone has this id: it may have been removed already',
      );
    this.#write({ ...this.#kept, phones: this.phones.filter((one) => one !== phone) });
    return phone;
  }

  /** Whose token it is; undefined: nobody's. */
  owner(token: string, nowMs: number): Phone | undefined {
    const given = hashOf(token);
    const phone = this.phones.find((one) => timingSafeEqual(Buffer.from(one.token, 'hex'), given));
    if (phone !== undefined && nowMs - phone.seenMs > NOTE_EVERY_MS) this.#see(phone, nowMs);
    return phone;
  }

  #see(phone: Phone, nowMs: number): void {
    const phones = this.phones.map((one) => (one === phone ? { ...one, seenMs: nowMs } : one));
    try {
      this.#write({ ...this.#kept, phones });
    } catch {
      // A full disk is no reason to turn a phone away.
    }
  }

  #write(next: Kept): void {
    writeJsonDurably(this.#path, next);
    this.#kept = next;
  }
}
