// Invitations of this node, on its disk: public halves of one-time keys, and what homes sent with
// them (joining 2, 3). The first keys that come with an invitation are those that it is for.
import { join } from 'node:path';
import { z } from 'zod';
import { count, hash, integer } from '../../../rpc/src/methods/forms.js';
import {
  homePlan,
  type InvitationView,
  joinRequest,
  type JoinRequest,
  type NewInvitation,
} from '../../../rpc/src/methods/invitationForm.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { checkKey, verifyStrict } from '../../../core/src/ed25519.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { joinBytes, type JoinStatement } from '../../../core/src/joining.js';
import { MAX_INVITATIONS } from '../../../core/src/limits.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { replaceFile } from '../../../platform/src/directory.js';

const form = z.strictObject({
  format: z.literal(1),
  /** Of the next invitation: numbers are not used twice. */
  next: count('number'),
  invitations: z.array(
    z.strictObject({
      number: count('number'),
      name: z.string(),
      publicKey: hash('one-time key'),
      expiresMs: integer('UTC ms'),
      plan: homePlan,
      request: joinRequest.nullable(),
      /** A home has come with a key of its own: this one is of no use any more. */
      isUsed: z.boolean().default(false),
    }),
  ),
});
type Stored = z.output<typeof form>;
type Invitation = Stored['invitations'][number];

/** How long an invitation that is over is still known, to say so, ms. */
const REMEMBERED_MS = 30n * 86_400_000n;

export interface InvitationsOptions {
  readonly dataDir: string;
  readonly chainId: Hash;
  /** UTC ms. */
  readonly now?: () => number;
  /** The strict predicate; pure JavaScript unless given. */
  readonly verify?: VerifySignature | undefined;
}

export const INVITATIONS_FILE = 'invitations.json';

export class Invitations {
  readonly #options: InvitationsOptions;
  readonly #path: string;
  #next = 1;
  #all: Invitation[] = [];

  /** Throws STORE_DAMAGED. */
  constructor(options: InvitationsOptions) {
    this.#options = options;
    this.#path = join(options.dataDir, INVITATIONS_FILE);
    const stored = read(this.#path);
    if (stored === undefined) return;
    this.#next = stored.next;
    this.#all = stored.invitations;
  }

  invite(invitations: readonly NewInvitation[], expiresMs: bigint): readonly number[] {
    const now = this.#now();
    // Who has joined stays known: a list of members is used again when somebody is added to it.
    const joined = new Set(this.#all.filter(({ isUsed }) => isUsed).slice(-MAX_INVITATIONS));
    const isWaiting = ({ request, isUsed }: Invitation): boolean => request !== null && !isUsed;
    const kept = this.#all.filter(
      (one) => isWaiting(one) || one.expiresMs + REMEMBERED_MS > now || joined.has(one),
    );
    const count = kept.filter(({ isUsed }) => !isUsed).length + invitations.length;
    if (count > MAX_INVITATIONS)
      throw new ProtocolError(
        'RPC_LIMIT',
        `a node stores at most ${MAX_INVITATIONS} invitations: withdraw some first`,
        { limit: MAX_INVITATIONS },
      );
    if (expiresMs <= now) throw new ProtocolError('EXPIRED', 'expiresMs must be in the future');
    const made = invitations.map((one, i) => ({
      ...one,
      number: this.#next + i,
      expiresMs,
      request: null,
      isUsed: false,
    }));
    this.#next += made.length;
    this.#keep([...kept, ...made]);
    return made.map(({ number }) => number);
  }

  list(): readonly InvitationView[] {
    const now = this.#now();
    return this.#all.map(({ isUsed, ...one }) => {
      const unused = one.expiresMs <= now ? 'expired' : 'open';
      const state = isUsed ? 'joined' : one.request === null ? unused : 'waiting';
      const home = one.request?.home ?? null;
      return { ...one, state, home, request: isUsed ? null : one.request };
    });
  }

  withdraw(number: number): boolean {
    return this.#remove((one) => one.number === number);
  }

  /** Why a one-time key is of no use; undefined: it is. */
  refusalOf(key: Uint8Array): ErrorCode | undefined {
    const found = this.#find(key);
    if (found === undefined) return 'NOT_ADMITTED';
    if (found.isUsed) return 'INVITATION_USED';
    // Who has asked in time may wait for as long as it takes.
    return found.request === null && found.expiresMs <= this.#now() ? 'INVITATION_OVER' : undefined;
  }

  /** Takes a request, or the newer registers of one. Throws INVITATION_USED, BAD_SIGNATURE ... */
  join(key: PublicKey, request: JoinRequest): { readonly number: number } {
    const found = this.#find(key);
    if (found === undefined)
      throw new ProtocolError('INVITATION_OVER', 'this invitation was withdrawn');
    const { request: before } = found;
    const isSame = ({ home, meter }: JoinRequest): boolean =>
      equalBytes(home, request.home) && equalBytes(meter, request.meter);
    if (found.isUsed || (before !== null && !isSame(before)))
      throw new ProtocolError(
        'INVITATION_USED',
        'another home has already used this invitation: ask the operator for a new one',
      );
    // All who wait ask every few seconds: what was looked at once is not looked at again.
    if (before === null) checkKeys(request);
    this.#check(key, request);
    const asked = this.#all.map((one) => (one === found ? { ...one, request } : one));
    // Newer registers come every few seconds: they need not survive a restart.
    if (before === null) this.#keep(asked);
    else this.#all = asked;
    return { number: found.number };
  }

  /**
   * A home has come with its own key: its one-time key is not needed any more, once its meter is on
   * the chain too. Before that the operator has to find the request again. The request stays in
   * the file, because it links the member's name to the account where there is no register.
   * `invite` drops expired ones beyond the newest MAX_INVITATIONS.
   */
  settle(home: Uint8Array, isOnChain: (meter: Uint8Array) => boolean): void {
    const isOf = ({ request, isUsed }: Invitation): boolean =>
      !isUsed && request !== null && equalBytes(request.home, home) && isOnChain(request.meter);
    if (this.#all.some(isOf)) this.#keep(this.#all.map((one) => (isOf(one) ? markUsed(one) : one)));
  }

  #check(invitation: PublicKey, request: JoinRequest): void {
    const { homeSignature, meterSignature, ...fields } = request;
    const [home, meter] = [request.home as PublicKey, request.meter as PublicKey];
    const { chainId, verify = verifyStrict } = this.#options;
    const statement = { ...fields, invitation } as unknown as JoinStatement;
    const bytes = joinBytes(chainId, statement);
    if (!verify(home, bytes, homeSignature) || !verify(meter, bytes, meterSignature))
      throw new ProtocolError(
        'BAD_SIGNATURE',
        "the request to join must be signed by both the home's key and the meter's key",
      );
  }

  #find(key: Uint8Array): Invitation | undefined {
    return this.#all.find((one) => equalBytes(one.publicKey, key));
  }

  #remove(which: (one: Invitation) => boolean): boolean {
    const kept = this.#all.filter((one) => !which(one));
    if (kept.length === this.#all.length) return false;
    this.#keep(kept);
    return true;
  }

  #keep(all: Invitation[]): void {
    write(this.#path, { format: 1, next: this.#next, invitations: all });
    this.#all = all;
  }

  #now(): bigint {
    return BigInt(this.#options.now?.() ?? Date.now());
  }
}

/** A hashed number and its salt are in the register by now, where they can be erased. */
function markUsed(invitation: Invitation): Invitation {
  if (invitation.request?.salt === undefined) return { ...invitation, isUsed: true };
  const { salt: _salt, ...request } = invitation.request;
  const { number: _number, ...plan } = invitation.plan;
  return { ...invitation, plan, request: { ...request, number: '0'.repeat(12) }, isUsed: true };
}

function checkKeys({ home, meter }: JoinRequest): void {
  if (!checkKey(home) || !checkKey(meter) || equalBytes(home, meter))
    throw new ProtocolError('BAD_KEY', 'the home and the meter each need a valid key');
}

function read(path: string): Stored | undefined {
  let text: string;
  try {
    text = readTextFile(path);
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new ProtocolError('CONFIG', `${path} cannot be read: ${(cause as Error).message}`, {
      path,
    });
  }
  try {
    return form.parse(JSON.parse(text));
  } catch {
    throw new ProtocolError(
      'STORE_DAMAGED',
      `${path} is damaged: delete it, and send new invitations to the homes that have not ` +
        'joined yet',
      { path },
    );
  }
}

const write = (path: string, value: Stored): void =>
  replaceFile(path, `${JSON.stringify(z.encode(form, value), null, 2)}\n`);
