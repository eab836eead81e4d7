// Makes the chain of a `metered` community with real signatures, which real nodes open and sync:
// the market and consensus settings of `busbar setup`, at rules version 6 so that release 0.7.0
// runs it too. Every meter sends a reading in every period, and old blocks are archived as a
// running node archives them. The folder holds:
//   genesis.json, chain.json (`SignedChain`)
//   centre/      the sole validator, with all blocks
//   neighbour/   an admitted full node without blocks; add the centre to its `peers`
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'smol-toml';
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { assert, present } from '../../../core/src/assert.js';
import { toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { installSha256, sha256 } from '../../../core/src/hash.js';
import { accountIdOf } from '../../../core/src/ids.js';
import { DEFAULT_PERIOD_MS } from '../../../core/src/markets.js';
import { DAY_MS } from '../../../core/src/time.js';
import { buildTx, decodeTx } from '../../../core/src/tx.js';
import { PRECOMMIT, PREVOTE, packCertificate, voteBytes } from '../../../core/src/vote.js';
import { fastestBackend } from '../../../platform/src/crypto/backend.js';
import { nativeSha256 } from '../../../platform/src/crypto/sha256.js';
import { type CommitNeeds, Committer } from '../../../node/src/engine/commit.js';
import { Executor } from '../../../node/src/engine/executor.js';
import { Mempool } from '../../../node/src/mempool/mempool.js';
import { assertKeyUnused } from '../../../node/src/signer/assertUnused.js';
import { writeKeyFile } from '../../../platform/src/keyfile.js';
import { LOCK_FILE, SIGN_STATE_FILE } from '../../../node/src/signer/signer.js';
import { openStoredState } from '../../../node/src/start.js';
import { archiveSome } from '../../../node/src/store/archiving.js';
import type { BlockStore } from '../../../node/src/store/store.js';
import { cursorOf } from '../../../state/src/boundary/cursor.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { openUnsynced } from './community.js';
import { Filler } from './filler.js';
import { Traders } from './traders.js';

export interface ChainSize {
  readonly homes: number;
  readonly days: number;
}

export interface SignedChain extends ChainSize {
  readonly height: number;
  /** The times of the genesis file and of the newest block. */
  readonly startMs: number;
  readonly endMs: number;
  /** The centre's public key and the homes' account ids, in hex. Even homes sell, odd ones buy. */
  readonly centre: string;
  readonly accounts: readonly string[];
}

/** Both nodes accept it for JSON-RPC, with every scope. */
const TOKEN = toHex(sha256(utf8ToBytes('benchmark token'))).slice(0, 48);
const VERSION = 6;
const PERIOD_MS = DEFAULT_PERIOD_MS.metered;
const MAX_IDLE_MS = 120_000n;
const BLOCK_MS = 1000n;
const BLOCK_TXS = 1000;

const backend = fastestBackend();
const deriveSeed = (name: string): Uint8Array => sha256(utf8ToBytes(`signed chain/${name}`));
const deriveKeys = (name: string) => backend.keyPair(deriveSeed(name));
const deriveHex = (name: string): string => toHex(deriveKeys(name).publicKey);

function createGenesisJson({ homes, days }: ChainSize, startMs: number): object {
  const params = { feedIn: '0.08', retail: '0.30', netting: false };
  const centre = { name: 'centre', publicKey: deriveHex('centre') };
  return {
    format: VERSION,
    layout: 'sheets',
    name: 'Benchmark',
    time: startMs,
    money: { currency: 'EUR', priceDecimals: 4 },
    consensus: { maxIdleMs: Number(MAX_IDLE_MS) },
    centres: [centre],
    validators: [{ organisation: 'centre', ...centre }],
    grid: { publicKey: deriveHex('grid') },
    peers: [],
    accounts: Array.from({ length: homes }, (_, home) => ({
      publicKey: deriveHex(`home ${home}`),
      balance: `${50 * (days + 30)}`,
      pMaxImport: '17',
      pMaxExport: '17',
      green: home % 2 === 0,
      meter: {
        number: `${home}`.padStart(12, '0'),
        publicKey: deriveHex(`meter ${home}`),
        market: 'spot',
      },
    })),
    markets: [{ id: 'spot', mechanism: 'metered', params }],
  };
}

function writeNodeFolder(dir: string, name: 'centre' | 'neighbour', genesisText: string): void {
  const write = (file: string, text: string): void =>
    writeFileSync(join(dir, name, file), text, { mode: 0o600 });
  for (const folder of ['keys', 'data']) mkdirSync(join(dir, name, folder), { recursive: true });
  const [secret, { publicKey }] = [deriveSeed(name), deriveKeys(name)];
  const key = { kind: 'ed25519', secret, publicKey } as const;
  writeKeyFile(join(dir, name, 'keys', 'node.json'), key, { password: TOKEN, n: 2 ** 12 });
  write('password', `${TOKEN}\n`);
  write('genesis.json', genesisText);
  write('tokens.json', JSON.stringify([{ token: TOKEN, scopes: ['read', 'trade', 'operate'] }]));
  const options = {
    name,
    dataDir: 'data',
    genesis: 'genesis.json',
    listen: '/ip4/127.0.0.1/tcp/0',
    verifyWorkers: 0,
    keys: { file: 'keys/node.json' },
    rpc: { host: '127.0.0.1', port: 0, tokens: 'tokens.json' },
  };
  write('node.toml', `${stringify(options)}\n`);
}

/** The centre's executor and committer, without consensus. */
class BlockMaker {
  readonly #keys = deriveKeys('centre');
  readonly #filler = new Filler();
  readonly #executor: Executor;
  readonly #committer: Committer;

  constructor(store: BlockStore, stored: Awaited<ReturnType<typeof openStoredState>>) {
    // The signatures were made a moment ago.
    this.#executor = new Executor(stored.at, { verify: () => true });
    this.#committer = new Committer({
      store,
      executor: this.#executor,
      genesisWrites: stored.genesisWrites,
      mempool: new Mempool(1, stored.at.chain.chainId),
      clock: { monotonicMs: () => 0 } as CommitNeeds['clock'],
      counters: { finalBlock: () => undefined, diskWrite: () => undefined },
    });
  }

  get tip(): Executor['at']['parent'] {
    return this.#executor.at.parent;
  }

  async admitNeighbour(): Promise<void> {
    const { chainId } = this.#executor.at.chain;
    const { timeMs } = this.tip;
    const draft = {
      kind: 'admit',
      sender: accountIdOf(chainId, this.#keys.publicKey),
      validFrom: timeMs,
      validUntil: (timeMs + MAX_IDLE_MS) as ChainMs,
      salt: new Uint8Array(8),
      body: {
        market: '',
        publicKey: deriveKeys('neighbour').publicKey,
        role: 'full',
        organisation: 'neighbour',
        node: '',
        green: false,
        pMaxImportW: 0n,
        pMaxExportW: 0n,
        expiresMs: 0n as ChainMs,
        commitment: undefined,
      },
    } as const;
    const { bytes } = buildTx(chainId, draft, (signed) => this.#keys.sign(signed));
    await this.#addBlock(timeMs + BLOCK_MS, [bytes]);
  }

  async runPeriod(traders: Traders, period: number): Promise<void> {
    for (const { timeMs, createTxs } of traders.listActivities(BigInt(period) as PeriodIndex)) {
      while (this.tip.timeMs + MAX_IDLE_MS + BLOCK_MS < timeMs)
        await this.#addBlock(this.tip.timeMs + MAX_IDLE_MS, []);
      const txs = [...(createTxs?.(this.#executor) ?? [])];
      do {
        const soonestMs = this.tip.timeMs + BLOCK_MS;
        const nextMs = timeMs > soonestMs ? timeMs : soonestMs;
        txs.splice(0, await this.#addBlock(nextMs, txs.slice(0, BLOCK_TXS)));
      } while (txs.length > 0 || cursorOf(this.#executor.world()).unfinished);
    }
  }

  /** Returns how many of the transactions the block has taken. */
  async #addBlock(timeMs: bigint, txs: readonly Uint8Array[]): Promise<number> {
    const { chainId } = this.#executor.at.chain;
    const { block, refused, faults } = this.#executor.build({
      round: 0,
      timeMs: (timeMs + BigInt(this.#filler.drawBelow(20))) as ChainMs,
      proposer: this.#keys.publicKey,
      parentCertificate: this.#committer.tipCertificate,
      candidates: txs.map((bytes) => present(decodeTx(chainId, bytes), 'a transaction')),
    });
    if (faults[0] !== undefined) throw faults[0];
    assert(refused.length === 0, `a transaction was refused: ${refused[0]?.code}`);
    const certify = (step: typeof PREVOTE | typeof PRECOMMIT) => {
      const subject = { step, height: block.head.height, round: 0, blockHash: block.hash };
      const signature = this.#keys.sign(voteBytes(chainId, subject));
      return packCertificate(subject, 1, [{ index: 0, signature }]);
    };
    this.#committer.confirmed(certify(PREVOTE));
    await this.#committer.commit(block, certify(PRECOMMIT));
    return block.txs.length;
  }
}

/** Adds the days from `fromDay` to `days`, and finishes the folder. */
async function addDays(
  dir: string,
  { genesis, traders }: { readonly genesis: Genesis; readonly traders: Traders },
  { fromDay, days }: { readonly fromDay: number; readonly days: number },
): Promise<void> {
  const dataDir = join(dir, 'centre', 'data');
  const store = await openUnsynced(dataDir);
  const maker = new BlockMaker(store, await openStoredState(genesis, store, { log: console }));
  if (fromDay === 0) await maker.admitNeighbour();
  const [firstPeriod, periodsOfDay] = [Number(traders.firstPeriod), DAY_MS / PERIOD_MS];
  for (let day = fromDay; day < days; day++) {
    for (let period = 0; period < periodsOfDay; period++)
      await maker.runPeriod(traders, firstPeriod + day * periodsOfDay + period);
    while ((await archiveSome(store)) > 0);
    console.error(`day ${day + 1} of ${days}: block ${maker.tip.height}`);
  }
  await store.compact(true);
  await store.close();
  for (const file of [SIGN_STATE_FILE, LOCK_FILE]) rmSync(join(dataDir, file), { force: true });
  await assertKeyUnused(dataDir, maker.tip.height);
  const chain: SignedChain = {
    homes: genesis.accounts.length,
    days,
    height: Number(maker.tip.height),
    startMs: Number(genesis.time),
    endMs: Number(maker.tip.timeMs),
    centre: deriveHex('centre'),
    accounts: genesis.accounts.map(({ publicKey }) =>
      toHex(accountIdOf(genesis.chainId, publicKey)),
    ),
  };
  writeFileSync(join(dir, 'chain.json'), JSON.stringify(chain));
}

export function readSignedChain(dir: string): SignedChain | undefined {
  const file = join(dir, 'chain.json');
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as SignedChain) : undefined;
}

/**
 * Returns the chain in `dir`, whatever its size, or makes one there that ends now. `earlier` names
 * a folder for a copy of the new chain after fewer days.
 */
export async function openSignedChain(
  dir: string,
  size: ChainSize,
  earlier?: { readonly dir: string; readonly days: number },
): Promise<SignedChain> {
  const kept = readSignedChain(dir);
  if (kept !== undefined) return kept;
  installSha256(nativeSha256());
  const nowMs = Date.now();
  const json = createGenesisJson(size, nowMs - (nowMs % PERIOD_MS) - size.days * DAY_MS);
  const [genesis, text] = [readGenesis(json), `${JSON.stringify(json, null, 2)}\n`];
  for (const name of ['centre', 'neighbour'] as const) {
    rmSync(join(dir, name), { recursive: true, force: true });
    writeNodeFolder(dir, name, text);
  }
  writeFileSync(join(dir, 'genesis.json'), text);
  const meters = genesis.accounts.map((_, home) => deriveKeys(`meter ${home}`));
  const traders = new Traders(genesis, new Filler(), {
    sign: (home, _, bytes) => present(meters[home], 'a meter').sign(bytes),
  });
  if (earlier !== undefined) {
    await addDays(dir, { genesis, traders }, { fromDay: 0, days: earlier.days });
    cpSync(dir, earlier.dir, { recursive: true });
    rmSync(join(dir, 'chain.json'));
  }
  await addDays(dir, { genesis, traders }, { fromDay: earlier?.days ?? 0, days: size.days });
  return present(readSignedChain(dir), 'a finished chain');
}
