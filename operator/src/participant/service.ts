// The loop of a program that signs unattended (`grid run`, `aggregator run`). A mistake in its
// options or key stops it at the start. Later faults are reported once, and it goes on trying.
import { setTimeout as sleep } from 'node:timers/promises';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { type KeyOptions, openSigner } from '../keys/keystore.js';
import { type Actor, createActor } from '../signing/submit.js';
import { type NodeOptions, openClient } from '../connection/client.js';
import { parseClock } from '../../../client/src/agent/clock.js';

export interface ServiceOptions extends NodeOptions, KeyOptions {
  readonly signal: AbortSignal;
  readonly report: (event: { readonly what: string }, text: string) => void;
}

export interface Service {
  /** Chain ms between two turns. */
  readonly turnMs: number;
  /** Throws if the key cannot do the program's work. */
  checkKey(actor: Actor): Promise<void>;
  /** Returns the work of one turn, whose actor has the chain's newest parameters. */
  start(actor: Actor, faults: Faults): (actor: Actor) => Promise<void>;
}

/** Real ms: between two turns on a fast chain, two attempts to connect, and two refreshes. */
const MIN_TURN_MS = 25;
const RECONNECT_MS = 1000;
const REFRESH_MS = 5000;
const NODE = 'node';

export const OUTAGES: ReadonlySet<ErrorCode> = new Set([
  'RPC_UNREACHABLE',
  'NOT_READY',
  'OUTCOME_UNKNOWN',
  'RPC_LIMIT',
]);

const pause = (ms: number, signal: AbortSignal): Promise<void> =>
  sleep(ms, undefined, { signal }).catch(() => undefined);

/** Reports a fault when it begins and when it ends. */
export class Faults {
  readonly #report: ServiceOptions['report'];
  readonly #codes = new Map<string, ErrorCode>();

  constructor(report: ServiceOptions['report']) {
    this.#report = report;
  }

  /** Returns whether `work` succeeded. An outage ends the turn, whichever work meets it. */
  async attempt(about: string, work: () => unknown): Promise<boolean> {
    try {
      await work();
    } catch (error) {
      if (!(error instanceof ProtocolError) || (OUTAGES.has(error.code) && about !== NODE))
        throw error;
      this.note(about, error);
      return false;
    }
    this.clear(about);
    return true;
  }

  clear(about: string): void {
    const event = { what: 'recovered', about };
    if (this.#codes.delete(about)) this.#report(event, `${about}: working again`);
  }

  note(about: string, { code, message: text }: ProtocolError): void {
    if (this.#codes.get(about) === code) return;
    this.#codes.set(about, code);
    const event = { what: 'fault', about, code, text };
    this.#report(event, `${about}: ${text} (${code}); trying again`);
  }
}

/** Waits for the node: at boot the program may start first. undefined: it was stopped. */
async function connect(
  options: ServiceOptions,
  service: Service,
  faults: Faults,
): Promise<Actor | undefined> {
  while (!options.signal.aborted) {
    const client = openClient(options);
    try {
      const parameters = await client.call('chain_parameters', {});
      const signer = await openSigner(options, parameters.demo);
      const actor = await createActor(client, parameters, signer);
      await service.checkKey(actor);
      return actor;
    } catch (error) {
      if (!(error instanceof ProtocolError) || !OUTAGES.has(error.code)) throw error;
      faults.note(NODE, error);
      await pause(RECONNECT_MS, options.signal);
    }
  }
  return undefined;
}

/** Follows markets that open or change, and a node that has a new address or token. */
async function refresh(options: ServiceOptions, actor: Actor): Promise<Actor> {
  const client = openClient(options);
  const parameters = await client.call('chain_parameters', {});
  if (parameters.chainId !== actor.parameters.chainId)
    throw new ProtocolError('GENESIS', 'it now runs another chain: restart this program');
  return { ...actor, client, parameters };
}

/** Runs until the signal aborts. */
export async function runService(options: ServiceOptions, service: Service): Promise<void> {
  const faults = new Faults(options.report);
  const first = await connect(options, service, faults);
  if (first === undefined) return;
  const turn = service.start(first, faults);
  const { rate, isStepped } = parseClock(first.parameters.clock);
  const turnMs = Math.max(MIN_TURN_MS, isStepped ? 0 : service.turnMs / rate);
  let actor = first;
  let refreshAt = 0;
  while (!options.signal.aborted) {
    const isWorking = await faults.attempt(NODE, async () => {
      if (performance.now() >= refreshAt) {
        actor = await refresh(options, actor);
        await faults.attempt('key', () => service.checkKey(actor));
        refreshAt = performance.now() + REFRESH_MS;
      }
      await turn(actor);
    });
    if (!isWorking) refreshAt = 0;
    await pause(isWorking ? turnMs : RECONNECT_MS, options.signal);
  }
}
