// One run of `bench outage`, in a process of its own, with the compiled code of any checkout since
// release 0.7.0. Prints its result as JSON.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { asHash, sha256 } from '../../../core/src/hash.js';
import { toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import type { Executed } from '../../../state/src/transition.js';
import { applyNodeHeap } from './nodeHeap.js';
import { findCryptoFolder } from './cryptoFolder.js';

export interface OutageResult {
  readonly longestBlockMs: number;
  readonly cpuMs: number;
  readonly blocksWithReadings: number;
  readonly blocksWithoutTxs: number;
  readonly peakMiB: number;
  /** Periods settled for each home, and a digest of all homes' running totals. */
  readonly periods: string;
  readonly bills: string;
  readonly chainId: string;
}

const [checkout = '', homes, days, until, chainId] = process.argv.slice(2);
const load = <T>(path: string): Promise<T> =>
  import(pathToFileURL(join(checkout, 'dist', `${path}.js`)).href);

const { Community, cpuMs, genesisOf, openUnsynced, PERIODS_OF_DAY } = await applyNodeHeap(
  { checkout, hasConsole: true, homes: Number(homes) },
  () => load<typeof import('./community.js')>('tools/bench/support/community'),
);
const { Traders } = await load<typeof import('./traders.js')>('tools/bench/support/traders');
const { TOTALS } =
  await load<typeof import('../../../state/src/totals/tables.js')>('state/src/totals/tables');
const { METERS } = await load<typeof import('../../../state/src/schema.js')>('state/src/schema');
const { openCrypto } = await load<typeof import('../../../platform/src/crypto/backend.js')>(
  `${findCryptoFolder(checkout)}/backend`,
);
openCrypto(console.error);

const dir = mkdtempSync(join(tmpdir(), 'busbar-outage-'));
process.once('exit', () => rmSync(dir, { recursive: true, force: true }));

// The community of release 0.7.0 cannot skip time, so its traders are told a later period.
let skipped = 0n;
const { listActivities } = Traders.prototype;
Traders.prototype.listActivities = function (period: PeriodIndex) {
  return listActivities.call(this, (period + skipped) as PeriodIndex);
};

const chain = {
  homes: Number(homes),
  mechanism: 'metered',
  layout: 'sheets',
  chainId: chainId === undefined ? undefined : asHash(Buffer.from(chainId, 'hex')),
} as const;

const measured = { longestBlockMs: 0, cpuMs: 0, blocksWithReadings: 0, blocksWithoutTxs: 0 };
let [startMs, readings] = [0, 0];

function finish(): never {
  const peakMiB = Math.round(process.resourceUsage().maxRSS / 1024);
  const world = community.executor.world();
  const all = world.entries(METERS).map(({ value: { number, participant: account } }) => ({
    number,
    totals: world.get(TOTALS, { market: 'spot', account }),
  }));
  const lines = all.map(({ number, totals }) =>
    [number, ...[totals?.added, totals?.back].flatMap((sums) => Object.values(sums ?? {}))].join(),
  );
  const bills = toHex(sha256(utf8ToBytes(lines.sort().join('\n')))).slice(0, 12);
  const result: OutageResult = {
    peakMiB,
    bills,
    chainId: toHex(genesisOf(chain.homes, chain).chainId),
    periods: `${all[0]?.totals?.periods}`,
    ...measured,
  };
  console.log(JSON.stringify(result));
  process.exit();
}

function onStored(_: string, { block }: Executed): void {
  if (skipped === 0n) return;
  const tookMs = cpuMs() - startMs;
  measured.longestBlockMs = Math.max(measured.longestBlockMs, tookMs);
  measured.cpuMs += tookMs;
  measured[block.txs.length > 0 ? 'blocksWithReadings' : 'blocksWithoutTxs'] += 1;
  readings += block.txs.length;
  if (block.head.height % 200n === 0n) console.error(`  at block ${block.head.height}`);
  if (until === 'readings' && readings >= Number(homes)) finish();
}

const community = new Community(await openUnsynced(dir), {
  ...chain,
  idle: false,
  observer: {
    onStart() {
      startMs = cpuMs();
    },
    onDecoded: () => undefined,
    onStored,
  },
});
for (let i = 0; i < 4; i++) await community.period();
skipped = BigInt(PERIODS_OF_DAY * Number(days));
for (let i = 0; i < 3; i++) await community.period();
finish();
