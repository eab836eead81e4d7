// Signs and sends a transaction so that repeating a failed attempt cannot book it twice. As with
// TigerBeetle's idempotent requests, the client records its identity before it sends anything.
import { randomBytes } from 'node:crypto';
import { ADDING_KINDS } from '../../../core/src/addingKinds.js';
import type { ChainMs } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import type { AccountId, KeyPair } from '../../../core/src/ids.js';
import { SHARING_BODIES } from '../../../core/src/sharing.js';
import { DAY_MS } from '../../../core/src/time.js';
import { type BodyOf, buildTx, type TxKind } from '../../../core/src/tx.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { Parameters } from '../connection/client.js';
import {
  type Delivery,
  deliverTx,
  NotAccepted,
  resumeTx,
  type Submitted,
} from '../../../client/src/sending/delivery.js';
import {
  formatPath,
  type Lifetime,
  NOBODY,
  type PendingFile,
  type PendingTx,
} from './pendingFiles.js';
import { joinRequest, type SigningRequest } from './request.js';

export interface Sender {
  readonly client: RpcClient;
  readonly parameters: Parameters;
  readonly chainId: Hash;
  readonly signer: KeyPair;
  readonly account: AccountId;
  /** Where pending transactions are recorded. Programs that follow the chain need none. */
  readonly keyFolder?: string | undefined;
}

export interface UnsignedTx<K extends TxKind = TxKind> {
  readonly kind: K;
  readonly body: BodyOf<K>;
  /** For what must not happen twice: made again with the same, it is the same transaction. */
  readonly once?: { readonly salt: Uint8Array; readonly fromMs: ChainMs };
  /** Throws to refuse it. A resumed transaction skips this, since it may have spent the money. */
  readonly check?: () => unknown;
}

const SALT_BYTES = 8;
const SENDER_DIGITS = 16;
const INTENT_DIGITS = 32;

type Identity = Pick<PendingTx, 'salt' | 'validFrom' | 'until'>;

const readWindowMs = ({ parameters }: Sender): bigint =>
  BigInt(parameters.consensus.maxTxWindowMs ?? '60000');

function buildWith(
  sender: Sender,
  { kind, body }: UnsignedTx,
  { salt, validFrom, until }: Identity,
  sign: (bytes: Uint8Array) => Uint8Array,
) {
  const draft = {
    kind,
    body: 'until' in body ? { ...body, until: until as ChainMs } : body,
    sender: sender.account,
    validFrom: validFrom as ChainMs,
    validUntil: (validFrom + readWindowMs(sender)) as ChainMs,
    salt: new Uint8Array(Buffer.from(salt, 'hex')),
  };
  return buildTx(sender.chainId, draft, sign);
}

function signTx(sender: Sender, tx: UnsignedTx, identity: Identity) {
  const signed = buildWith(sender, tx, identity, (bytes) => sender.signer.sign(bytes));
  const { validFrom, validUntil } = signed;
  return { id: toHex(signed.id), bytes: toHex(signed.bytes), validFrom, validUntil };
}

/** The intent is the id that the transaction would have without chance and without a clock. */
function describeIntent(sender: Sender, tx: UnsignedTx): Omit<PendingTx, keyof Identity> {
  const salt = toHex(tx.once?.salt ?? new Uint8Array(SALT_BYTES));
  const { id } = buildWith(sender, tx, { salt, validFrom: 0n, until: 0n }, () => new Uint8Array());
  const lifetime: Lifetime = tx.once ? 'once' : ADDING_KINDS.has(tx.kind) ? 'payment' : 'step';
  return {
    lifetime,
    sender: toHex(sender.account).slice(0, SENDER_DIGITS),
    intent: toHex(id).slice(0, INTENT_DIGITS),
  };
}

const createIdentity = ({ once, body }: UnsignedTx, finalMs: bigint): Identity => ({
  salt: toHex(once?.salt ?? randomBytes(SALT_BYTES)),
  validFrom: once?.fromMs ?? finalMs,
  until: 'until' in body ? body.until : 0n,
});

const readFinalMs = async ({ client }: Sender): Promise<bigint> =>
  BigInt((await client.call('node_status', {})).time);

interface Attempt {
  readonly request: SigningRequest;
  readonly file: PendingFile | undefined;
  readonly delivery: Delivery;
}

/** Forgets the record of a transaction that cannot be booked, and keeps that of a doubtful one. */
async function runAttempt<Result extends Submitted | undefined>(
  { request, file, delivery }: Attempt,
  deliver: () => Promise<Result>,
): Promise<Result> {
  try {
    const done = await request.watch(delivery, deliver);
    if (file && done === undefined) request.forget(file);
    return done;
  } catch (error) {
    if (file && error instanceof NotAccepted) request.forget(file);
    throw error;
  }
}

/** Throws as `deliverTx`, and STORE_WRITE before anything is sent. */
export async function sendOnce(sender: Sender, tx: UnsignedTx, wait: boolean): Promise<Submitted> {
  const { client, keyFolder } = sender;
  const finalMs = await readFinalMs(sender);
  const identity = createIdentity(tx, finalMs);
  // Whoever publishes the books of `sharing` looks for their content on the chain first.
  const isSharing = tx.kind in SHARING_BODIES;
  if (keyFolder === undefined) {
    await tx.check?.();
    const delivery = { ...signTx(sender, tx, identity), isRepeatable: isSharing };
    return deliverTx(client, delivery, { wait });
  }
  return joinRequest(async (request) => {
    const intent = isSharing ? undefined : describeIntent(sender, tx);
    const earlier = intent && request.claim(keyFolder, intent, finalMs - readWindowMs(sender));
    if (earlier !== undefined) {
      const delivery = { ...signTx(sender, tx, earlier), isRepeatable: true };
      // After a failure, the record has this name.
      const record = formatPath({ ...earlier, pid: NOBODY });
      const done = await runAttempt({ request, file: earlier, delivery }, () =>
        resumeTx(client, delivery, { wait, record }),
      );
      // So late, the command may as well mean a further payment, which must not be swallowed.
      if (
        done !== undefined &&
        earlier.lifetime === 'payment' &&
        finalMs - earlier.validFrom > BigInt(DAY_MS)
      ) {
        const why = explain('errors.chain.bookedLongAgo', { id: done.id, record });
        throw new ExplainedError('CONFLICT', why, { id: done.id });
      }
      if (done !== undefined) return { ...done, repeated: true };
    }
    await tx.check?.();
    const signed = signTx(sender, tx, identity);
    const file = intent && request.record(keyFolder, { ...intent, ...identity });
    const delivery = { ...signed, isRepeatable: isSharing || file !== undefined };
    return runAttempt({ request, file, delivery }, () => deliverTx(client, delivery, { wait }));
  });
}
