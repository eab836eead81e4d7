// `busbar aggregator run`: takes turns until it is stopped, and outlasts outages of its node.
import { setTimeout as sleep } from 'node:timers/promises';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { ENERGY_DECIMALS, openClient, type Scale } from '../connection/client.js';
import { openSigner } from '../signing/keystore.js';
import { type Actor, accountAt, createActor, type SubmitOptions } from '../signing/submit.js';
import { Aggregator, type AggregatorEvent, OUTAGES } from './aggregator.js';

export interface AggregatorOptions extends SubmitOptions {
  readonly signal: AbortSignal;
  readonly report: (event: AggregatorEvent, text: string) => void;
}

/** Chain ms between two turns; on a fast chain at least MIN_TURN_MS of real time. */
const TURN_MS = 10_000;
const MIN_TURN_MS = 100;
const RECONNECT_MS = 1000;

function describeEvent(event: AggregatorEvent, scale: Scale | undefined): string {
  if (event.what === 'households') return `households with a mandate: ${event.count}`;
  if (event.what === 'fault') return `${event.account ?? 'node'}: ${event.code}: ${event.text}`;
  const energy = printMinimal(event.energyWh, ENERGY_DECIMALS);
  const price = printMinimal(event.price, scale?.price ?? 0);
  const verb = event.what === 'bid' ? 'bid' : 'revealed the bid';
  return `${event.account}: ${verb} to ${event.side} ${energy} kWh at ${price} in period ${event.period}`;
}

/** Asks for the parameters each time, because markets open and change on a running chain. */
async function connect(options: AggregatorOptions, known: Actor | undefined): Promise<Actor> {
  const client = openClient(options);
  const parameters = await client.call('chain_parameters', {});
  if (known?.parameters.chainId === parameters.chainId) return { ...known, client, parameters };
  const actor = await createActor(client, parameters, await openSigner(options, parameters.demo));
  if ((await accountAt(client, actor.account)) !== undefined) return actor;
  throw new ProtocolError(
    'UNKNOWN_SENDER',
    'this key has no account: ask the operator to admit it',
  );
}

/** Throws for a wrong key, token or option; waits for a node that is away. */
export async function runAggregator(options: AggregatorOptions): Promise<void> {
  const { signal, report } = options;
  let actor: Actor | undefined;
  let isAway = false;
  const tell = (event: AggregatorEvent): void => report(event, describeEvent(event, actor?.scale));
  const aggregator = new Aggregator(tell);
  while (!signal.aborted) {
    let pauseMs = RECONNECT_MS;
    try {
      actor = await connect(options, actor);
      await aggregator.turn(actor);
      isAway = false;
      pauseMs = Math.max(MIN_TURN_MS, TURN_MS / Number(actor.parameters.clock.rate));
    } catch (error) {
      if (!(error instanceof ProtocolError) || !OUTAGES.has(error.code)) throw error;
      if (!isAway) tell({ what: 'fault', code: error.code, text: error.message });
      isAway = true;
    }
    await sleep(pauseMs, undefined, { signal }).catch(() => undefined);
  }
}
