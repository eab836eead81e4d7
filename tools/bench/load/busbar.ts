// A network of `busbar dev` under load: transfers round its accounts, or one sealed auction.
import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from '../../../rpc/src/client/typedClient.js';
import { PROGRAM } from '../../../operator/src/installation.js';
import { MARKET_ID, periodMsOf } from '../../../lab/src/network/genesis.js';
import { loadHomes } from '../../../lab/src/network/keys.js';
import { openSocket } from '../../../operator/src/connection/socket.js';
import type { ChainMs, Money, PeriodIndex, Price, WattHour } from '../../../core/src/amount.js';
import { assert, AssertionFailure, present } from '../../../core/src/assert.js';
import { fromHex, toHex, u64be } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import { type AccountId, accountIdOf, type KeyPair } from '../../../core/src/ids.js';
import { OFFSETS } from '../../../core/src/markets.js';
import { sealedBidHash } from '../../../core/src/seal.js';
import { type BodyOf, buildTx, type TxKind } from '../../../core/src/tx.js';
import { openCrypto } from '../../../platform/src/crypto/backend.js';
import { followEvents } from '../../../rpc/src/client/follow.js';
import { type AuctionMs, burstMs, type LoadedNetwork, type Submission } from './offer.js';

export interface BusbarLoadOptions {
  readonly dir: string;
  readonly accounts: number;
  /** Four: centre and standby are two of the four validators. */
  readonly processes: 4 | 6;
  /** Of chain time, which an auction has to wait for. */
  readonly clockRate?: number;
  /** bin/busbar.js of another build. */
  readonly program?: string | undefined;
}

interface DevNode {
  readonly pid: number;
  readonly rpc: string;
  readonly token: string;
}

const VALIDATORS = 4;
/** Where nothing has become final for so long, the rest was refused. */
const SILENCE_MS = 10_000;
const WINDOW_MS = 3_000_000n;

/** Release 0.6.0 has only the layout `tree`. */
const hasLayouts = (program: string): boolean =>
  execFileSync(process.execPath, [program, 'dev', '--help']).includes('--layout');

export async function startBusbar(options: BusbarLoadOptions): Promise<LoadedNetwork> {
  const { dir, accounts, processes, clockRate = 1, program = PROGRAM } = options;
  const args = [program, 'dev', '--dir', dir, '--rate', `${clockRate}`, '--homes', `${accounts}`];
  if (processes === VALIDATORS) args.push('--centres-validate');
  if (hasLayouts(program)) args.push('--layout', 'sheets');
  const child = spawn(process.execPath, [...args, '--json'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const kill = (): boolean => child.kill();
  process.once('exit', kill);
  const ended = once(child, 'exit').finally(() => process.off('exit', kill));
  const nodes = await new Promise<readonly DevNode[]>((resolve, reject) => {
    let text = '';
    child.stdout.setEncoding('utf8').on('data', (part: string) => {
      text += part;
      if (text.endsWith(']\n')) resolve(JSON.parse(text));
    });
    void ended.then(([status]) => reject(new AssertionFailure(`the network ended: ${status}`)));
  });
  const { rpc: url, token } = present(nodes.at(-1), 'a node');
  const { chainId } = await createClient({ url, token }).call('node_status', {});
  // Until the nodes have found each other.
  await sleep(4000);
  return new BusbarUnderLoad(nodes, { dir, chainId: fromHex(chainId) as Hash }, () => {
    child.kill();
    return ended;
  });
}

class BusbarUnderLoad implements LoadedNetwork {
  readonly pids;
  readonly targets;
  readonly stop;
  /** Of a validator that proposes nothing. */
  readonly #client;
  readonly #chainId: Hash;
  readonly #homes: readonly { readonly key: KeyPair; readonly id: AccountId }[];
  readonly #clock: Readonly<Record<'wallStartMs' | 'chainStartMs' | 'rate', number>>;
  #finalAt = new Map<string, number>();
  #lastFinalMs = 0;
  #salt = BigInt(Date.now()) * 1_000_000n;

  constructor(
    nodes: readonly DevNode[],
    { dir, chainId }: { readonly dir: string; readonly chainId: Hash },
    end: () => Promise<unknown>,
  ) {
    const read = (name: string) => JSON.parse(readFileSync(join(dir, name), 'utf8'));
    const endpoints = nodes.slice(-VALIDATORS).map(({ rpc, token }) => ({ url: rpc, token }));
    this.pids = nodes.map(({ pid }) => pid);
    this.targets = endpoints.map(({ url, token }) => ({
      url,
      headers: { authorization: `Bearer ${token}` },
    }));
    this.#client = createClient(present(endpoints.at(-1), 'a validator'));
    this.#chainId = chainId;
    this.#clock = read('genesis.json').clock;
    const backend = openCrypto(console.error);
    this.#homes = loadHomes(read('homes.json')).map(({ owner }) => ({
      key: backend.keyPair(owner.seed),
      id: accountIdOf(chainId, owner.publicKey),
    }));
    const leave = followEvents({
      connect: () => openSocket(this.#client.endpoint),
      topics: ['blocks'],
      onEvent: ({ data }) => {
        const ids = data.transactions as readonly string[];
        if (ids.length > 0) this.#lastFinalMs = performance.now();
        for (const id of ids) this.#finalAt.set(id, this.#lastFinalMs);
      },
    });
    this.stop = async () => {
      leave();
      await end();
    };
  }

  #nowMs(): number {
    const { wallStartMs, chainStartMs, rate } = this.#clock;
    return chainStartMs + (Date.now() - wallStartMs) * rate;
  }

  #home(i: number) {
    return present(this.#homes[i % this.#homes.length], 'a home');
  }

  #signed<K extends TxKind>(home: number, kind: K, body: BodyOf<K>): Submission {
    const { key, id: sender } = this.#home(home);
    const validFrom = BigInt(this.#nowMs()) as ChainMs;
    const validUntil = (validFrom + WINDOW_MS) as ChainMs;
    const draft = { kind, sender, validFrom, validUntil, salt: u64be(this.#salt++), body };
    const { id, bytes } = buildTx(this.#chainId, draft, key.sign);
    const params = { bytes: Buffer.from(bytes).toString('hex') };
    return {
      id: toHex(id),
      call: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tx_submit', params }),
    };
  }

  async sign(count: number): Promise<readonly Submission[]> {
    const [amount, memo] = [1n as Money, new Uint8Array(0)];
    return Array.from({ length: count }, (_, i) =>
      this.#signed(i, 'transfer', { market: '', to: this.#home(i + 1).id, amount, memo }),
    );
  }

  async isIdle(txs: readonly Submission[]): Promise<boolean> {
    if (this.#finalAt.size > 0 && performance.now() - this.#lastFinalMs > SILENCE_MS) return true;
    return this.#finalAt.size >= txs.length && txs.every(({ id }) => this.#finalAt.has(id));
  }

  async takeFinalTimes(): Promise<ReadonlyMap<string, number>> {
    const taken = this.#finalAt;
    this.#finalAt = new Map();
    return taken;
  }

  async auction(): Promise<AuctionMs> {
    const periodMs = periodMsOf('call');
    // Trading takes the period before that of delivery.
    const trading = Math.ceil(this.#nowMs() / periodMs);
    const period = BigInt(trading + 1) as PeriodIndex;
    const until = (step?: string): Promise<void> => {
      const offsetMs = OFFSETS.call.find(({ name }) => name === step)?.demo ?? 0;
      return sleep(
        Math.max(0, (trading * periodMs + offsetMs - this.#nowMs()) / this.#clock.rate + 2),
      );
    };
    const bids = this.#homes.map(({ id: account }, i) => {
      const side = i % 2 === 0 ? ('sell' as const) : ('buy' as const);
      const energyWh = BigInt(500 + ((i * 7) % 500)) as WattHour;
      const open = { market: MARKET_ID, period, biddingRound: 1, side, energyWh };
      const secret = { price: BigInt(100 + ((i * 37) % 180)) as Price, nonce: randomBytes(16) };
      const hash = sealedBidHash({ ...open, ...secret, chainId: this.#chainId, account });
      return {
        seal: this.#signed(i, 'sealBid', { ...open, hash }),
        reveal: this.#signed(i, 'revealBid', { ...open, ...secret, activate: false }),
      };
    });
    await until();
    const seal = await burstMs(
      this,
      bids.map((bid) => bid.seal),
    );
    await until('close');
    // No node takes a price before it knows that the sealing has ended.
    await sleep(1000);
    const reveal = await burstMs(
      this,
      bids.map((bid) => bid.reveal),
    );
    await until('clear');
    await this.takeFinalTimes();
    const gateMs = performance.now();
    // Until the next step is nearly due: whatever became final by then is the clearing.
    await sleep(150_000 / this.#clock.rate);
    const clear = Math.max(...(await this.takeFinalTimes()).values()) - gateMs;
    const { clearing } = await this.#client.call('market_period', {
      market: MARKET_ID,
      period: `${period}`,
    });
    assert(clear > 0 && Number(clearing?.energyWh) > 0, 'the auction has cleared');
    return { seal, reveal, clear };
  }
}
