// How long does a new node take to begin on a chain of years?
//   node dist/bench/snapshot.js [--homes 200] [--days 31] [--dir DIR] [--idle]
// Homes trade every quarter of an hour for so many days, without a network: `state` makes the
// blocks, a store keeps them. Corrections are possible for 30 days; after them the state grows no
// more, so that of a year is as large. Then a snapshot is written, another store begins with it,
// and a node starts on that: each in a process of its own, with the memory that it took. The phase
// `month` tells that of 30 days, however few were made. DIR is kept: given again, its chain is not
// made anew. With --idle a block comes every 15 s, as on a quiet chain, and the blocks of a day are
// weighed, whole and pruned.
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { receiptsField } from '../core/src/block.js';
import { concatBytes } from '../core/src/bytes.js';
import { encode } from '../core/src/codec/codec.js';
import { installSha256 } from '../core/src/hash.js';
import type { Tx } from '../core/src/tx.js';
import { nativeSha256 } from '../node/src/crypto/sha256.js';
import { exportFrom, fatal, importInto } from '../node/src/snapshot/folder.js';
import { openStoredState } from '../node/src/start.js';
import { pruneSome } from '../node/src/store/prune.js';
import { withStore } from '../node/src/store/stopped.js';
import { openLevel } from '../node/src/store/level.js';
import { openStore, STORE_DIR } from '../node/src/store/open.js';
import { BlockStore } from '../node/src/store/store.js';
import { readGenesis } from '../state/src/genesis/genesis.js';
import { nextAt } from '../state/src/transition.js';
import { ACCOUNTS } from '../state/src/schema.js';
import { World } from '../state/src/world.js';
import { PERIOD, person, QUICK, TestChain, testGenesis } from '../state/test/harness.js';
import { readingOf, revealOf, sealOf } from '../state/test/trade.js';
import { restoreMonth } from './month.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '200' },
    days: { type: 'string', default: '31' },
    dir: { type: 'string' },
    idle: { type: 'boolean', default: false },
    phase: { type: 'string' },
  },
});
const [homes, days] = [Number(values.homes), Number(values.days)];
const dir = values.dir ?? mkdtempSync(join(tmpdir(), 'busbar-bench-'));
const paths = {
  genesis: join(dir, 'genesis.json'),
  old: join(dir, 'old'),
  file: join(dir, 'snapshot'),
  fresh: join(dir, 'fresh'),
};
const PERIODS_OF_DAY = 96;
const IDLE_MS = 15_000n;
/** As long as that of four validators; random, as signatures are. */
const certificate = (): Uint8Array => new Uint8Array(randomBytes(250));
const MIB = 2 ** 20;
/** Enough for years: what a home cannot pay stays in the state until it does. */
const MONEY = '100000';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

async function makeChain(): Promise<void> {
  const names = Array.from({ length: homes }, (_, i) => `home ${i}`);
  const plain = testGenesis(names) as { accounts: object[] };
  const accounts = plain.accounts.map((account) => ({ ...account, balance: MONEY }));
  const genesis = { ...plain, accounts };
  const chain = new TestChain(genesis, QUICK);
  const first = [...chain.leaves.values()];
  mkdirSync(join(paths.old), { recursive: true });
  const kv = await openLevel(join(paths.old, STORE_DIR));
  // A sync for each block would be most of the time, and is not what is measured.
  const store = new BlockStore({ ...kv, write: (writes) => kv.write(writes, false) }, fatal);
  const block = async (timeMs: bigint, txs: readonly Tx[]): Promise<void> => {
    const built = chain.build(timeMs, txs, { parentCertificate: certificate() });
    const { block: made, receipts } = built;
    const { height, stateRoot } = made.head;
    const writes = new Map(
      [...(height === 1n ? first : []), ...built.writes].map(({ kind, key, value }) => {
        const name = concatBytes(Uint8Array.of(kind), key);
        return [name.join(), { key: name, value }];
      }),
    );
    await store.commitBlock({
      ...{ height, hash: made.hash, stateRoot, blockBytes: made.bytes },
      certificateBytes: certificate(),
      receiptsBytes: encode(receiptsField, receipts),
      stateWrites: [...writes.values()],
      ...{ txIds: built.txs.map(({ id }) => id), indexWrites: [] },
    });
    chain.at = nextAt(chain.at, built);
  };
  const idle = async (fromMs: bigint, toMs: bigint): Promise<void> => {
    if (!values.idle) return;
    for (let at = fromMs + IDLE_MS; at < toMs; at += IDLE_MS) await block(at, []);
  };
  const bidOf = (name: string, i: number, period: bigint) => ({
    ...{ who: person(name), period, wh: 500n + BigInt((i * 7) % 500) },
    ...(i % 2 === 0
      ? { side: 'sell' as const, price: 100n + BigInt(i % 50) }
      : { side: 'buy' as const, price: 180n + BigInt(i % 50) }),
  });
  for (let p = 1n; p <= BigInt(days * PERIODS_OF_DAY); p++) {
    const at = (p - 1n) * PERIOD;
    const bids = names.map((name, i) => bidOf(name, i, p));
    const readings = names.map((name, i) => {
      const [imp, exp] = i % 2 === 0 ? [0n, 700n * p] : [700n * p, 0n];
      return readingOf(chain, name, { end: at, imp, exp });
    });
    await block(at + 1000n, [
      ...(p === 1n ? [] : readings),
      ...bids.map((bid) => sealOf(chain, bid)),
    ]);
    await idle(at, at + 300_000n);
    await block(
      at + 300_000n,
      bids.map((bid) => revealOf(chain, bid)),
    );
    await idle(at + 300_000n, at + 600_000n);
    await block(at + 600_000n, []);
    await block(at + 780_000n, []);
    await idle(at + 780_000n, at + PERIOD);
    if (p % BigInt(PERIODS_OF_DAY) === 0n) console.error(`day ${p / BigInt(PERIODS_OF_DAY)}`);
  }
  await store.close();
  writeFileSync(paths.genesis, JSON.stringify(genesis));
}

const genesisIn = () => readGenesis(JSON.parse(readFileSync(paths.genesis, 'utf8')));

/** MB on the disk that the blocks of a day take: without the state, which `fresh` has alone. */
async function weigh(): Promise<object> {
  const [whole, state] = await Promise.all([paths.old, paths.fresh].map(sizeOf));
  const { chainId } = genesisIn();
  await withStore(paths.old, async (store) => {
    while ((await pruneSome(store, { chainId, keepMs: 0n, least: 1n })) > 0);
  });
  const pruned = await sizeOf(paths.old);
  const [wholeMB, prunedMB] = [whole, pruned].map((size = 0) =>
    Number(((size - (state ?? 0)) / days / 1e6).toFixed(1)),
  );
  return { wholeMB, prunedMB };
}

const sizeOf = (folder: string): Promise<number> =>
  withStore(folder, async (store) => {
    await store.compact(true);
    return store.rawSize();
  });

const PHASES: Readonly<Record<string, () => Promise<unknown>>> = {
  export: () => exportFrom(paths.old, paths.file),
  import: () =>
    importInto(paths.fresh, paths.file, { genesis: genesisIn(), believe: () => undefined }),
  async start() {
    const store = await openStore(paths.fresh, fatal);
    await openStoredState(genesisIn(), store, console);
    await store.close();
  },
  async month() {
    const store = await openStore(paths.fresh, fatal);
    const { leaves, base } = await restoreMonth(store, days);
    await store.close();
    collect();
    const restMB = Math.round(process.memoryUsage.rss() / MIB);
    return { leaves, accounts: new World(base).entries(ACCOUNTS).length, restMB };
  },
  ...(values.idle && { weigh }),
};

installSha256(nativeSha256());
const phase = values.phase === undefined ? undefined : PHASES[values.phase];
if (phase !== undefined) {
  const started = performance.now();
  const found = await phase();
  const seconds = Number(((performance.now() - started) / 1000).toFixed(1));
  const { user, system } = process.cpuUsage();
  const cpuSeconds = Number(((user + system) / 1e6).toFixed(1));
  const MB = Math.round(process.resourceUsage().maxRSS / 1024);
  const isTold = values.phase === 'weigh' || values.phase === 'month';
  const told = isTold ? (found as object) : {};
  console.log(JSON.stringify({ phase: values.phase, seconds, cpuSeconds, MB, ...told }));
} else {
  if (!existsSync(paths.genesis)) await makeChain();
  rmSync(paths.fresh, { recursive: true, force: true });
  mkdirSync(paths.fresh);
  for (const name of Object.keys(PHASES)) {
    const args = [fileURLToPath(import.meta.url), '--phase', name, '--dir', dir];
    args.push('--days', values.days, ...(values.idle ? ['--idle'] : []));
    const { stdout, status } = spawnSync(process.execPath, args, {
      stdio: ['ignore', 'pipe', 'inherit'],
      encoding: 'utf8',
    });
    process.stdout.write(stdout);
    if (status !== 0) process.exitCode = 1;
  }
  console.log(`snapshot: ${Math.round(statSync(paths.file).size / 1e6)} MB`);
  if (values.dir === undefined) rmSync(dir, { recursive: true });
}
