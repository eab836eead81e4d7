// Carries out the calls of scripts, each at most once for its idempotency key. The key is also the
// handle of long work: a repeat waits for the call that is under way.
import { createHash } from 'node:crypto';
import { ProtocolError } from '../../../../core/src/errors.js';
import { readTaggedJson, writeTaggedJson } from '../../../../rpc/src/protocol/taggedJson.js';
import { beginCall, endCall, findCall, type KeyedCall } from '../../access/apiCalls.js';
import { hashToken } from '../../access/links.js';
import type { Register } from '../../register/database.js';
import { logBug, type ServerOptions } from './app.js';
import { Downloads } from './downloads.js';
import type { Job, Jobs } from './jobs.js';
import { JOB_RESULT_LIFE_MS } from './limits.js';
import type { Outcome } from './messages.js';
import { type Initiator, isChange, type Operation, Operations } from './operations.js';
import { type ConsoleOffice, describeFailure, perform } from './perform.js';

/** A file has become its link. */
export type Reply = Extract<Outcome, { kind: 'json' | 'failure' }>;

export interface CallOptions {
  readonly key: string | undefined;
  /** With a key: how long to wait for the outcome. */
  readonly waitMs: number | undefined;
  readonly onReplay: () => void;
}

interface Pending {
  readonly fingerprint: string;
  readonly reply: Promise<Reply>;
  job?: Job | undefined;
  expiry?: NodeJS.Timeout;
}

const sortKeys = (_: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;

/** The key is part of the hash, so that nobody can test guesses of the parameters against it. */
function identifyCall(key: string, { name, params }: Operation): KeyedCall {
  const text = JSON.stringify(JSON.parse(writeTaggedJson([key, name, params])), sortKeys);
  return { keyHash: hashToken(key), fingerprint: createHash('sha256').update(text).digest('hex') };
}

function checkSameCall(first: Pick<KeyedCall, 'fingerprint'>, repeat: KeyedCall): void {
  if (first.fingerprint === repeat.fingerprint) return;
  const why = 'this Idempotency-Key was used with another method or other parameters';
  throw new ProtocolError('IDEMPOTENCY_CONFLICT', `${why}: use a new key`);
}

/** Undefined for a call to be made. Throws IDEMPOTENCY_CONFLICT, INTERRUPTED, OUTCOME_EXPIRED. */
function findReply(register: Register, call: KeyedCall): Reply | undefined {
  const stored = findCall(register, call.keyHash);
  if (stored === undefined) return undefined;
  checkSameCall(stored, call);
  const { status, reply } = stored;
  if (status === 'file') return undefined;
  if (reply !== undefined) return readTaggedJson(reply) as Reply;
  if (status === 'started')
    throw new ProtocolError(
      'INTERRUPTED',
      'the node stopped before it had recorded the outcome of this action, which may have taken ' +
        'effect in whole, in part or not at all: check that, and use a new key to run it again',
    );
  const past = status === 'done' ? 'was carried out' : `failed with ${status}`;
  const message = `this action ${past}, and its response is no longer stored; it was not repeated`;
  throw new ProtocolError('OUTCOME_EXPIRED', message, { outcome: status });
}

function recordCall(
  register: Register,
  call: KeyedCall,
): Pick<Initiator, 'recordStart' | 'recordEnd'> {
  const recordEnd = (outcome: Outcome): void => {
    const isFile = outcome.kind === 'file' || outcome.kind === 'stream';
    const status = outcome.kind === 'failure' ? outcome.code : isFile ? 'file' : 'done';
    const reply = isFile ? undefined : writeTaggedJson({ ...outcome, stack: undefined });
    endCall(register, call.keyHash, { status, reply });
  };
  return { recordStart: () => beginCall(register, call), recordEnd };
}

/** Throws STILL_RUNNING. */
async function awaitReply(pending: Pending, waitMs: number | undefined): Promise<Reply> {
  if (waitMs === undefined) return pending.reply;
  let timer: NodeJS.Timeout | undefined;
  const pause = new Promise<undefined>((resolve) => {
    timer = setTimeout(resolve, waitMs, undefined);
  });
  const reply = await Promise.race([pending.reply, pause]).finally(() => clearTimeout(timer));
  if (reply !== undefined) return reply;
  const { job } = pending;
  const state = job !== undefined && job.isRunning !== true ? 'queued' : 'running';
  const message = `the call is ${state}: repeat it with the same Idempotency-Key for its outcome`;
  throw new ProtocolError('STILL_RUNNING', message, { state, ...job?.progress });
}

export class Calls {
  readonly downloads: Downloads;
  readonly #register: Register;
  readonly #jobs: Jobs;
  readonly #operations: Operations;
  readonly #log: ServerOptions['log'];
  /** By the hash of their key, until their reply has been collected. */
  readonly #pending = new Map<string, Pending>();

  constructor(office: ConsoleOffice, jobs: Jobs, log: ServerOptions['log']) {
    this.downloads = new Downloads(office.register);
    this.#register = office.register;
    this.#jobs = jobs;
    this.#operations = new Operations(office, jobs);
    this.#log = log;
  }

  /** The caller has checked the initiator's right to the operation. */
  async run(operation: Operation, initiator: Initiator, options: CallOptions): Promise<Reply> {
    const { route } = operation;
    if (options.key === undefined || (route.describe === undefined && route.isLong !== true))
      return this.#execute(operation, initiator);
    // Nothing is awaited between these look-ups and the entry in #pending.
    const call = identifyCall(options.key, operation);
    const first = this.#pending.get(call.keyHash);
    if (first !== undefined) checkSameCall(first, call);
    const stored = first === undefined ? findReply(this.#register, call) : undefined;
    if (stored !== undefined) {
      options.onReplay();
      return stored;
    }
    const pending = first ?? this.#begin(operation, initiator, call);
    const reply = await awaitReply(pending, options.waitMs);
    this.#forget(call.keyHash, pending);
    if (first !== undefined) options.onReplay();
    return reply;
  }

  #begin(operation: Operation, initiator: Initiator, call: KeyedCall): Pending {
    // Queries and exports change nothing, so a later repeat simply runs them again.
    const record = isChange(operation.route) ? recordCall(this.#register, call) : {};
    const reply = this.#execute(operation, { ...initiator, ...record }, (job) => {
      pending.job = job;
    });
    const pending: Pending = { fingerprint: call.fingerprint, reply };
    this.#pending.set(call.keyHash, pending);
    void reply.then(() => {
      const forget = (): void => this.#forget(call.keyHash, pending);
      pending.expiry = setTimeout(forget, JOB_RESULT_LIFE_MS).unref();
    });
    return pending;
  }

  #forget(keyHash: string, pending: Pending): void {
    clearTimeout(pending.expiry);
    if (this.#pending.get(keyHash) === pending) this.#pending.delete(keyHash);
  }

  /** Never rejects. */
  async #execute(
    operation: Operation,
    initiator: Initiator,
    onJob?: (job: Job | undefined) => void,
  ): Promise<Reply> {
    const work = async (): Promise<Reply> => {
      const started = await this.#operations.start(operation, initiator);
      if (started.job !== undefined) this.#jobs.forget(started.job);
      onJob?.(started.job);
      const outcome = await started.outcome;
      if (outcome.kind === 'json' || outcome.kind === 'failure') return outcome;
      return (await perform(() => this.downloads.add(outcome, operation))) as Reply;
    };
    const reply = await work().catch(describeFailure);
    if (reply.kind === 'failure') logBug(this.#log, reply);
    return reply;
  }
}
