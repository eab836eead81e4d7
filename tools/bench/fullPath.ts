// What a signed transaction from a peer costs on one node's full path: intake (decoding, rules,
// signature, mempool), execution with state root and receipts, one synced batch per block.
//   npm run bench -- fullPath [--txs 20000] [--block 1000] [--accounts 2000] [--backlog]
// `--backlog`: all transactions arrive before the first block, as the bids of a period may.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { AssertionFailure } from '../../core/src/assert.js';
import type { ChainMs, Money } from '../../core/src/amount.js';
import { toHex, u64be } from '../../core/src/bytes.js';
import { installSha256 } from '../../core/src/hash.js';
import { accountIdOf, type KeyPair, type PublicKey } from '../../core/src/ids.js';
import { buildTx } from '../../core/src/tx.js';
import { PRECOMMIT } from '../../core/src/vote.js';
import { Committer } from '../../node/src/engine/commit.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import { nativeSha256 } from '../../platform/src/crypto/sha256.js';
import { Executor } from '../../node/src/engine/executor.js';
import { createVerifier } from '../../node/src/crypto/verifier.js';
import { Intake, type IntakeNeeds } from '../../node/src/mempool/intake.js';
import { Mempool } from '../../node/src/mempool/mempool.js';
import { governHeap, LARGE_COMMUNITY_HOMES } from '../../node/src/process/heap.js';
import { openStore } from '../../node/src/store/open.js';
import { NEWEST_VERSION } from '../../core/src/rules.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import { genesisState } from '../../state/src/genesis/start.js';
import { cpuMs, signatureUs } from './support/community.js';

const { values } = parseArgs({
  options: {
    txs: { type: 'string', default: '20000' },
    block: { type: 'string', default: '1000' },
    accounts: { type: 'string', default: '2000' },
    backlog: { type: 'boolean', default: false },
  },
});
const [count, perBlock, people] = [values.txs, values.block, values.accounts].map(Number) as [
  number,
  number,
  number,
];

installSha256(nativeSha256());
const backend = openCrypto((message) => console.error(message));
const keys: KeyPair[] = Array.from({ length: people }, (_, i) => {
  const seed = new Uint8Array(32);
  seed.set(u64be(BigInt(i + 1)));
  return backend.keyPair(seed);
});
const spare = (i: number): string => {
  const seed = new Uint8Array(32).fill(9);
  seed[0] = i;
  return toHex(backend.keyPair(seed).publicKey);
};
const genesis = readGenesis({
  format: NEWEST_VERSION,
  layout: 'sheets',
  name: 'bench',
  time: 0,
  centres: [{ name: 'c', publicKey: spare(1) }],
  validators: [{ name: 'v', publicKey: spare(2) }],
  grid: { publicKey: spare(3) },
  accounts: keys.map(({ publicKey }) => ({
    publicKey: toHex(publicKey),
    balance: '1000',
    pMaxImport: '17',
    pMaxExport: '17',
  })),
  markets: [],
});
const ids = keys.map(({ publicKey }) => accountIdOf(genesis.chainId, publicKey));
const wire = Array.from({ length: count }, (_, i) => {
  const from = i % people;
  const draft = {
    kind: 'transfer' as const,
    sender: ids[from] as (typeof ids)[number],
    validFrom: 0n as ChainMs,
    validUntil: 3_000_000n as ChainMs,
    salt: u64be(BigInt(i)),
    body: {
      market: '',
      to: ids[(i * 7 + 1) % people] as (typeof ids)[number],
      amount: 1n as Money,
      memo: new Uint8Array(0),
    },
  };
  return buildTx(genesis.chainId, draft, (bytes) => (keys[from] as KeyPair).sign(bytes)).bytes;
});

const dir = mkdtempSync(join(tmpdir(), 'busbar-bench-'));
const store = await openStore(dir, (error) => {
  throw error;
});
const { writes, ...at } = genesisState(genesis);
const mempool = new Mempool(1_000_000, genesis.chainId);
const executor = new Executor(at, {
  verify: (key, tx) =>
    mempool.isVerified(key, tx) || backend.verify(key, tx.signedBytes, tx.signature),
});
const clock = { monotonicMs: () => performance.now(), chainNowMs: () => 1n };
const counters = { finalBlock() {}, diskWrite() {} };
const committer = new Committer({
  executor,
  store,
  mempool,
  clock,
  counters,
  genesisWrites: writes,
});

const spent = { admit: 0, build: 0, commit: 0 };
const timed = async <T>(name: keyof typeof spent, work: () => T | Promise<T>): Promise<T> => {
  const started = cpuMs();
  const result = await work();
  spent[name] += cpuMs() - started;
  return result;
};

let onAdded = (): void => undefined;
const intake = new Intake({
  ...{ executor, mempool, store, clock, driftMs: 0n, onAdded: () => onAdded() },
  verifier: createVerifier({ backend, workers: 0 }),
  faults: { contain: (_site, _fallback, action) => action() },
  counters: {
    accepted() {},
    took() {},
    refused(code: string) {
      throw new AssertionFailure(`a transaction was refused: ${code}`);
    },
  },
} satisfies Partial<Record<keyof IntakeNeeds, unknown>> & Pick<IntakeNeeds, 'faults'> as never);

const admitAll = (batch: readonly Uint8Array[]): Promise<void> =>
  new Promise((resolve) => {
    onAdded = () => void (mempool.size === batch.length && resolve());
    intake.offer(batch);
  });

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;
function measureLiveBytes(): number {
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

governHeap(() => people >= LARGE_COMMUNITY_HOMES);
const unitBefore = signatureUs();
if (values.backlog) {
  const before = measureLiveBytes();
  await timed('admit', () => admitAll(wire));
  const mib = Math.round((measureLiveBytes() - before) / 2 ** 20);
  console.log(`${mempool.size} transactions wait in ${mib} MiB`);
}
for (let from = 0; from < count; from += perBlock) {
  if (!values.backlog) await timed('admit', () => admitAll(wire.slice(from, from + perBlock)));
  const { block } = await timed('build', () =>
    executor.build({
      round: 0,
      timeMs: (executor.at.parent.timeMs + 1n) as ChainMs,
      proposer: genesis.centres[0]?.publicKey as PublicKey,
      parentCertificate: new Uint8Array(0),
      candidates: mempool.candidates(),
      maxTxs: perBlock,
    }),
  );
  const subject = { step: PRECOMMIT, height: block.head.height, round: 0, blockHash: block.hash };
  const certificate = { ...subject, bitmap: Uint8Array.of(1), signatures: [new Uint8Array(64)] };
  await timed('commit', () => committer.commit(block, certificate));
}
const ms = spent.admit + spent.build + spent.commit;
const unitUs = (unitBefore + signatureUs()) / 2;
const perTx = (part: number): string => ((part * 1000) / count).toFixed(1);
console.log(
  `${count} transfers, ${perBlock} a block, ${people} accounts, ${backend.name}: ` +
    `${((ms * 1000) / count / unitUs).toFixed(2)} signature times of ${unitUs} us each`,
);
console.log(
  `us of CPU per tx: intake ${perTx(spent.admit)}; execution, receipts and root ` +
    `${perTx(spent.build)}; synced batch ${perTx(spent.commit)}`,
);
console.log(`bytes on disk per tx: ${Math.round(store.rawSize() / count)}`);
await store.close();
rmSync(dir, { recursive: true, force: true });
