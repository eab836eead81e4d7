// Verifies events for one connection, from a genesis file alone. It keeps the headers that it has
// verified, so that every later call also proves that the history only grew (light-clients 3.9).
import { type ChainClock, chainClock, parseClock } from '../../client/src/agent/clock.js';
import { type HomeChain, homeChainOf } from '../../client/src/agent/homeChain.js';
import { decodeEvent } from '../../client/src/verify/decodeEvent.js';
import { fetchProvenEvent } from '../../client/src/verify/event.js';
import {
  createProvider,
  followHeaders,
  HeaderStore,
  type TrustPolicy,
} from '../../client/src/verify/follower.js';
import { readGenesisContent } from '../../client/src/verify/genesisFile.js';
import { toHex } from '../../core/src/bytes.js';
import type { Header } from '../../core/src/header.js';
import { type Asked, hasLaterTip } from '../../rpc/src/client/given.js';
import { hasCode, ProtocolError } from './errors.js';
import { parsePlace } from './requests.js';
import type { Call, CallOptions } from './transport.js';
import type { EventRequest, VerifiedEvent } from './types.js';
import { sleep } from './waiting.js';

const POLL_MS = 1000;
/** Real ms by which this machine's clock may be behind. */
const CLOCK_MS = 10_000;
/** Responses with hops in one call; a node cannot keep it busy for ever. */
const MAX_REQUESTS = 50;

/** What is known of one chain. */
interface Trust {
  readonly home: HomeChain;
  readonly priceDecimals: number;
  readonly clock: ChainClock;
  readonly store: HeaderStore;
  newest?: Header;
}

function createPolicy({ home, clock }: Trust, node: Asked): TrustPolicy {
  return {
    chainId: home.chain.chainId,
    trustingPeriodMs: BigInt(home.chain.consensus.trustingPeriodMs),
    now: () => BigInt(Math.floor(clock.now() + CLOCK_MS * (clock.rate - 1))),
    maxRequests: MAX_REQUESTS,
    createError: ({ code }) =>
      new ProtocolError(code, `${node.name} sent a header that failed verification: ${code}`),
  };
}

/** A node that lacks a verified header is either catching up, or continues a shorter chain. */
async function explainMissingHeader({ store }: Trust, node: Asked): Promise<ProtocolError> {
  const height = String(store.newest.height);
  const lacks = `${node.name} lacks the verified block ${height}`;
  return (await hasLaterTip(node, store.newest))
    ? new ProtocolError('CONFLICT', `${lacks}, and has continued without it`, { height })
    : new ProtocolError('NOT_READY', `${lacks}: try again when it has caught up`, { height });
}

/** Follows to the node's newest header. Returns the height of the newest verified one. */
async function catchUp(trust: Trust, node: Asked): Promise<bigint> {
  const { store, clock } = trust;
  await clock.refresh?.(node);
  const follower = { provider: createProvider(node), store, policy: createPolicy(trust, node) };
  const found = await followHeaders(follower).catch(async (error: unknown) => {
    throw hasCode(error, 'NOT_FOUND') ? await explainMissingHeader(trust, node) : error;
  });
  if (found !== undefined && found.header.height > (trust.newest?.height ?? 0n))
    trust.newest = found.header;
  // Otherwise a node could hide a rewritten history by withholding the proof.
  const [unproved] = store.unproved;
  if (unproved !== undefined)
    throw new ProtocolError(
      'HISTORY_PRUNED',
      `${node.name} has not proved that the verified block ${unproved.height} is still in its ` +
        'history: try again after the next block, or use a node that has all blocks',
      { height: String(unproved.height) },
    );
  return trust.newest?.height ?? 0n;
}

export class Verifier {
  readonly #call: Call;
  readonly #timeoutMs: number;
  /** By chain id. */
  readonly #chains = new Map<string, Trust>();

  constructor(call: Call, timeoutMs: number) {
    this.#call = call;
    this.#timeoutMs = timeoutMs;
  }

  async #findTrust(content: EventRequest['genesis'], node: Asked): Promise<Trust> {
    const genesis = readGenesisContent(content);
    const id = toHex(genesis.chainId);
    const known = this.#chains.get(id);
    if (known !== undefined) return known;
    const parameters = await node.call('chain_parameters', {});
    if (parameters.chainId !== id)
      throw new ProtocolError(
        'WRONG_CHAIN',
        `the genesis file is not that of ${node.name}'s chain`,
      );
    const home = homeChainOf(genesis);
    // Only a development chain can have a stepped clock, which nobody but its node knows.
    const clock = genesis.demo ? parseClock(parameters.clock) : chainClock(genesis);
    const { priceDecimals } = genesis;
    const store = new HeaderStore(home.first);
    const trust = this.#chains.get(id) ?? { home, priceDecimals, clock, store };
    this.#chains.set(id, trust);
    return trust;
  }

  async verifyEvent(request: EventRequest, options: CallOptions): Promise<VerifiedEvent> {
    const { genesis, place } = request;
    const height = parsePlace(place, 'place');
    const call = (method: string, params: unknown) => this.#call(method, params, options);
    const node = { name: 'the node', call } as Asked;
    const trust = await this.#findTrust(genesis, node);
    // A header commits to the blocks before it, so an event of the newest needs one more.
    const idleMs = trust.home.chain.consensus.maxIdleMs;
    const giveUpMs = performance.now() + (trust.clock.isStepped ? 0 : idleMs + this.#timeoutMs);
    while ((await catchUp(trust, node)) === height) {
      if (performance.now() >= giveUpMs)
        throw new ProtocolError('NOT_READY', `event ${place} needs a later block: try again then`);
      await sleep(POLL_MS, options.signal);
    }
    const under = trust.newest;
    if (under === undefined || under.height < height)
      throw new ProtocolError('NOT_FOUND', `${node.name} has no block ${height}`);
    const { line, header, txId } = await fetchProvenEvent(node, place, under);
    const time = new Date(Number(header.time));
    return { place, height: String(height), time, cause: toHex(txId), ...decodeEvent(line, trust) };
  }
}
