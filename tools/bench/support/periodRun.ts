// One build's side of `bench period`, in a process of its own, with the compiled code of any
// checkout since release 0.8.0. It runs one period for each message, and answers with its cost.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { DEFAULT_PERIOD_MS } from '../../../core/src/markets.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import type { BlockObserver, CommunityOptions } from './community.js';
import { applyNodeHeap } from './nodeHeap.js';
import { findCryptoFolder } from './cryptoFolder.js';

export interface PeriodSetup {
  readonly checkout: string;
  readonly hasConsole: boolean;
  /** Without a `format`, these options amend the chain of the checkout's `busbar setup`. */
  readonly community: CommunityOptions;
  /** How many periods are measured. */
  readonly periods: number;
}

export interface PeriodRequest {
  /** Compacts the store afterwards, and reports its size. */
  readonly weighsStore?: boolean;
  /** Turns off the native calls that compute many hashes at once, so the times are useless. */
  readonly countsHashes?: boolean;
}

export interface PeriodCost {
  readonly blocks: { readonly step: string; readonly cpuMs: number }[];
  /** What the bill index took for each block. */
  readonly indexed: PeriodCost['blocks'];
  readonly counts: { leaves: number; lines: number; hashes: number };
  readonly storeBytes: number;
  readonly peakMiB: number;
  readonly signatureUs: number;
  readonly tip: string;
}

const setup = JSON.parse(process.argv[2] ?? '') as PeriodSetup;
const load = <T>(path: string): Promise<T> =>
  import(pathToFileURL(join(setup.checkout, 'dist', `${path}.js`)).href);

const { Community, cpuMs, genesisOf, openUnsynced, signatureUs } = await applyNodeHeap(
  { checkout: setup.checkout, hasConsole: setup.hasConsole, homes: setup.community.homes },
  () => load<typeof import('./community.js')>('tools/bench/support/community'),
);
const { backendOf, installSha256 } =
  await load<typeof import('../../../core/src/hash.js')>('core/src/hash');
const { nativeSha256 } = await load<typeof import('../../../platform/src/crypto/sha256.js')>(
  `${findCryptoFolder(setup.checkout)}/sha256`,
);
const { openCrypto } = await load<typeof import('../../../platform/src/crypto/backend.js')>(
  `${findCryptoFolder(setup.checkout)}/backend`,
);
const { chooseSetupChain } = await load<typeof import('./setupChain.js')>(
  'tools/bench/support/setupChain',
);
const { BillIndex } = await load<typeof import('../../../node/src/billIndex/billIndex.js')>(
  'node/src/billIndex/billIndex',
);
const { BillIndexer } = await load<typeof import('../../../node/src/billIndex/indexer.js')>(
  'node/src/billIndex/indexer',
);
openCrypto(console.error);

function chooseOptions({ community, periods }: PeriodSetup): CommunityOptions {
  const { format, mechanism = 'call' } = community;
  if (format !== undefined) return community;
  const chain = chooseSetupChain(mechanism);
  const consensus: { checkpointMinutes?: number } = { ...chain.consensus, ...community.consensus };
  const measuredMinutes = (periods * DEFAULT_PERIOD_MS[mechanism]) / MINUTE_MS;
  consensus.checkpointMinutes &&= Math.min(consensus.checkpointMinutes, measuredMinutes);
  return { ...chain, ...community, consensus };
}

const dir = mkdtempSync(join(tmpdir(), 'busbar-period-'));
process.once('exit', () => rmSync(dir, { recursive: true, force: true }));
process.once('SIGINT', () => process.exit(130));
process.once('disconnect', () => process.exit());
const store = await openUnsynced(dir);

let blocks: PeriodCost['blocks'] = [];
let counts = { leaves: 0, lines: 0, hashes: 0 };
let startMs: number | undefined;

// What happens between blocks is the benchmark's own work.
const observer: BlockObserver = {
  onStart() {
    startMs = cpuMs();
  },
  onDecoded: () => undefined,
  onStored(step, { writes, receipts }) {
    blocks.push({ step, cpuMs: cpuMs() - (startMs ?? 0) });
    startMs = undefined;
    counts.leaves += writes.length;
    for (const { lines } of receipts) counts.lines += lines.length;
  },
};
const community = new Community(store, { ...chooseOptions(setup), observer });
const indexer = new BillIndexer({
  store,
  bills: new BillIndex(store),
  genesis: genesisOf(2),
  findChain: () => community.executor.at.chain,
  timers: { after: () => () => undefined },
  log: console,
  dataDir: dir,
});

async function indexBlocks(): Promise<PeriodCost['indexed']> {
  const indexed: PeriodCost['indexed'] = [];
  for (let isBehind = true; isBehind; ) {
    const beforeMs = cpuMs();
    isBehind = await indexer.indexSome(0);
    indexed.push({ step: 'billIndex', cpuMs: cpuMs() - beforeMs });
  }
  return indexed;
}

function countHashes(): void {
  const { one } = nativeSha256();
  installSha256(
    backendOf((bytes) => {
      if (startMs !== undefined) counts.hashes += 1;
      return one(bytes);
    }),
  );
}

async function runPeriod({ weighsStore, countsHashes }: PeriodRequest): Promise<PeriodCost> {
  [blocks, counts] = [[], { leaves: 0, lines: 0, hashes: 0 }];
  if (countsHashes) countHashes();
  await community.period();
  const indexed = await indexBlocks();
  if (weighsStore) await store.compact(true);
  return {
    blocks,
    indexed,
    counts,
    storeBytes: await store.rawSize(),
    peakMiB: Math.round(process.resourceUsage().maxRSS / 1024),
    signatureUs: signatureUs(),
    tip: Buffer.from(community.executor.at.parent.hash).toString('hex', 0, 8),
  };
}

process.on('message', async (request: PeriodRequest) => process.send?.(await runPeriod(request)));
process.send?.('ready');
