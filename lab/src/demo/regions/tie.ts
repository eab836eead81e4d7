// The demo's tie: each centre admits the relay and proposes its end, the validators approve it, and
// the relay of `busbar tie relay` serves it.
import { appendFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ChainMs, Money, Price } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { MONEY_MORE, parseDecimal } from '../../../../core/src/decimal.js';
import { ProtocolError } from '../../../../core/src/errors.js';
import { type Draft, type Secret, walletOf } from '../../../../client/src/agent/wallet.js';
import { openCrypto } from '../../../../platform/src/crypto/backend.js';
import type { Region } from '../../../../operator/src/ties/ends.js';
import { buildTieProposal } from '../../../../operator/src/ties/proposal.js';
import { type Relay, startRelay } from '../../../../operator/src/ties/relay.js';
import { clientOf, type RpcClient } from '../../network/client.js';
import { centreSecret } from '../../network/files.js';
import { MARKET_ID } from '../../network/genesis.js';
import type { RunningNetwork } from '../../network/network.js';
import { READY_MS } from '../prepare.js';
import { mapPair, type Pair, type TieTerms } from './scenario.js';

export interface TieOptions {
  readonly terms: TieTerms;
  /** The relay's key, on both chains. */
  readonly relay: Secret;
  readonly say: (text: string) => void;
  readonly stop: AbortSignal;
}

const CALL_MS = 120_000;
const POLL_MS = 100;

/** Returns a client of the last node, because the homes read from the first. */
export const connectTo = ({ endpoints }: RunningNetwork): RpcClient =>
  clientOf(present(endpoints.at(-1), 'a network has nodes'), CALL_MS);

/** Repeats an attempt until it returns true. Throws NOT_READY with the last refusal. */
async function retry(
  attempt: () => Promise<boolean>,
  { stepper }: RunningNetwork,
  stop: AbortSignal,
): Promise<void> {
  const limit = performance.now() + READY_MS;
  let reason = 'the validators did not approve it in time';
  while (!stop.aborted) {
    try {
      if (await attempt()) return;
      // On a stepped clock, the nodes' timeouts fire only while the stepper drives them.
      await stepper?.advanceTo(stepper.nowMs, { stop });
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      reason = error.message;
    }
    if (performance.now() > limit)
      throw new ProtocolError(
        'NOT_READY',
        `the tie did not open (${reason}): try again when this machine is less busy`,
      );
    await sleep(POLL_MS);
  }
}

/** Signs as the network's centre, and sends again until the transaction is final. */
async function sendAsCentre(
  running: RunningNetwork,
  createDraft: () => Promise<Draft>,
  { say, stop }: TieOptions,
): Promise<void> {
  const { dir, genesis } = running.network;
  const [client, owner] = [connectTo(running), centreSecret(dir)];
  const signing = { chainId: genesis.chainId, backend: openCrypto(say) };
  const centre = walletOf({ name: 'centre', owner, meter: owner }, signing);
  let id: string | undefined;
  const send = async (): Promise<boolean> => {
    const status = id && (await client.call('tx_get', { id })).status;
    if (status === 'final') return true;
    if (status === 'pending' || status === 'confirmed') return false;
    const from = BigInt((await client.call('node_status', {})).time);
    const until = from + BigInt(genesis.consensus.maxTxWindowMs);
    const signed = centre.sign(await createDraft(), { from, until });
    id = signed.id;
    const { code } = await client.call('tx_submit', { bytes: signed.bytes });
    if (code === undefined) return false;
    throw new ProtocolError('NOT_READY', `${genesis.name} refused a transaction with ${code}`);
  };
  await retry(send, running, stop);
}

async function fetchRegion(running: RunningNetwork): Promise<Region> {
  const client = connectTo(running);
  return { client, market: MARKET_ID, parameters: await client.call('chain_parameters', {}) };
}

async function openEnd(own: RunningNetwork, peer: RunningNetwork, options: TieOptions) {
  const { terms, relay, stop } = options;
  const { priceDecimals: decimals } = own.network.genesis;
  const admission = {
    market: '',
    publicKey: relay.publicKey,
    role: 'full',
    organisation: 'relay',
    pMaxImportW: 0n,
    pMaxExportW: 0n,
    green: false,
    node: '',
    expiresMs: 0n as ChainMs,
    commitment: undefined,
  } as const;
  const admit = async (): Promise<Draft> => ({ kind: 'admit', body: admission, name: 'relay' });
  const propose = async (): Promise<Draft> => {
    const { body } = await buildTieProposal(await fetchRegion(own), await fetchRegion(peer), {
      tie: terms.name,
      exportW: BigInt(terms.capacityW),
      importW: BigInt(terms.capacityW),
      fee: parseDecimal(terms.fee, { field: 'fee', decimals }) as Price,
      limit: parseDecimal(terms.limit, {
        field: 'limit',
        decimals: decimals + MONEY_MORE,
      }) as Money,
    });
    return { kind: 'tie', body, name: terms.name };
  };
  await sendAsCentre(own, admit, options);
  await sendAsCentre(own, propose, options);
  // The nodes of a demo approve every proposal.
  await retry(async () => (await connectTo(own).call('tie_list', {})).ties.length > 0, own, stop);
}

export async function openTie([a, b]: Pair<RunningNetwork>, options: TieOptions): Promise<void> {
  const { terms, say, stop } = options;
  await Promise.all([openEnd(a, b, options), openEnd(b, a, options)]);
  if (stop.aborted) return;
  say(
    `The validators of both chains approved the tie ${terms.name}: ${terms.capacityW / 1000} kW ` +
      `in each direction, and a fee of ${terms.fee} per kWh`,
  );
  const seconds = Math.round((Number(a.network.genesis.wallStartMs) - Date.now()) / 1000);
  if (seconds > 0) say(`The day begins in ${seconds} s`);
}

/** Starts the relay, which writes what it does to the file `log`. */
export function runRelay(networks: Pair<RunningNetwork>, options: TieOptions, log: string): Relay {
  const signer = openCrypto(options.say).keyPair(options.relay.seed);
  return startRelay({
    tie: options.terms.name,
    clock: networks[0].stepper?.clock,
    ends: mapPair(networks, (one) => ({ client: connectTo(one), signer, market: MARKET_ID })),
    report: (_, text) => appendFileSync(log, `${text}\n`),
  });
}
