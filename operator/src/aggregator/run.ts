// `busbar aggregator run`: the aggregator's program on a real node and clock.
import { toHex } from '../../../core/src/bytes.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { ENERGY_DECIMALS, type Scale } from '../connection/client.js';
import { runService, type ServiceOptions } from '../participant/service.js';
import { type Actor, accountAt } from '../signing/submit.js';
import { Aggregator, type AggregatorEvent } from './aggregator.js';

/** Chain ms between two turns. */
const TURN_MS = 10_000;

function describeEvent(event: AggregatorEvent, scale: Scale): string {
  if (event.what === 'households') return `households with a mandate: ${event.count}`;
  if (event.what === 'refused') return `${event.account}: ${event.text} (${event.code})`;
  const energy = printMinimal(event.energyWh, ENERGY_DECIMALS);
  const price = printMinimal(event.price, scale.price);
  const verb = event.what === 'bid' ? 'bid' : 'revealed the bid';
  const { account, side, period } = event;
  return `${account}: ${verb} to ${side} ${energy} kWh at ${price} in period ${period}`;
}

async function checkKey({ client, account, signer }: Actor): Promise<void> {
  if ((await accountAt(client, account))?.publicKey === toHex(signer.publicKey)) return;
  throw new ProtocolError(
    'UNKNOWN_SENDER',
    'no account has this key: give the current key with --key, or ask the operator to admit it',
  );
}

export const runAggregator = (options: ServiceOptions): Promise<void> =>
  runService(options, {
    turnMs: TURN_MS,
    checkKey,
    start({ scale }) {
      const program = new Aggregator((event) => options.report(event, describeEvent(event, scale)));
      return (actor) => program.turn(actor);
    },
  });
