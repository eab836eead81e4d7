// npm run bench -- totals [--periods 35040] [--homes 200]: the bill of a home's year, month
// by month, out of a store on the disk: 13 total lines found, each proved under the newest header
// and checked. At the ends of months a block settles all homes, else this one alone.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { PeriodIndex } from '../../core/src/amount.js';
import { assert, present } from '../../core/src/assert.js';
import { decodeReceipts, encodeBlock, type Receipt, receiptsField } from '../../core/src/block.js';
import { u32be, utf8ToBytes } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { type Hash, sha256 } from '../../core/src/hash.js';
import type { AccountId } from '../../core/src/ids.js';
import type { MarketConfig } from '../../core/src/markets.js';
import { encodeLine, type Line, type LineKind, receiptRootOf } from '../../core/src/receipt.js';
import { between, netOf, TOTAL_NAMES } from '../../core/src/totals.js';
import { TYPED_METHODS } from '../../rpc/src/methods/table.js';
import type { NodeView } from '../../rpc/src/methods/view.js';
import { verifyEventProof } from '../../light/src/event.js';
import { openCrypto } from '../../node/src/crypto/backend.js';
import { HeaderHistory } from '../../node/src/query/history.js';
import { openLevel } from '../../node/src/store/level.js';
import { BlockStore } from '../../node/src/store/store.js';
import { TotalLines } from '../../node/src/query/totalLines.js';
import { MadeChain } from '../sim/src/light/chain.js';

const MOST_MS = 300;
const MOST_BYTES = 3072;
const MONTHS = 12;

const { values } = parseArgs({
  options: {
    periods: { type: 'string', default: '35040' },
    homes: { type: 'string', default: '200' },
  },
});
const [periods, homes] = [Number(values.periods), Number(values.homes)];
const market = { id: 'spot', mechanism: 'metered', periodMs: 900_000n } as MarketConfig;

const accountOf = (home: number): AccountId => sha256(u32be(home)).slice(0, 20) as AccountId;
const NO_MONEY = { available: 0n, locked: 0n };

/** Totals that grow with each period, and a settlement line as long as a real one. */
function linesOf(home: number, period: number): readonly Line[] {
  const sum = BigInt(period + 1) * BigInt(home + 1);
  const line = (kind: LineKind, fields: readonly (bigint | string)[]): Line =>
    encodeLine({
      ...{ kind, account: accountOf(home), n: 0, fields, before: NO_MONEY, after: NO_MONEY },
    });
  const at = [market.id, BigInt(period)];
  const money = TOTAL_NAMES.map(() => 1_000_000n * sum);
  return [
    line('settlement', [...at, 'buy', ...money, 1n]),
    line('total', [...at, sum, sum, 0n, ...money, ...TOTAL_NAMES.map(() => 0n)]),
  ];
}

const everyMonth = Math.floor(periods / MONTHS);
const idOf = (height: number): Hash => sha256(utf8ToBytes(`settle ${height}`));
/** Block `height` settles the period before it. */
function receiptsOf(height: number): readonly Receipt[] {
  const isMonth = height % everyMonth === 0 || height === 1;
  const all = Array.from({ length: isMonth ? homes : 1 }, (_, home) => linesOf(home, height - 1));
  const lines = [0, 1].flatMap((kind) => all.map((of) => present(of[kind], 'two lines').bytes));
  return [{ id: idOf(height), code: 'OK', lines }];
}

const chain = new MadeChain({
  ...{ seed: 1, blocks: periods + 1, changes: 0, validators: 1, replaced: 0 },
  rootsOf: (height) => ({ receiptRoot: receiptRootOf(receiptsOf(height)) }),
  crypto: openCrypto(console.error),
});
const dir = mkdtempSync(join(tmpdir(), 'busbar-bench-'));
const kv = await openLevel(join(dir, 'store'));
// A sync for each block would be most of the time, and is not what is measured.
const store = new BlockStore({ ...kv, write: (writes) => kv.write(writes, false) }, (error) => {
  throw error;
});
const [history, totalLines] = [new HeaderHistory(store), new TotalLines(store)];
const nothing = { parentCertificate: new Uint8Array(0), systemTxs: [], txs: [] };
for (const [i, { head, bytes, hash }] of chain.headers.entries()) {
  const receipts = receiptsOf(i + 1);
  await store.commitBlock({
    ...{ height: head.height, hash, stateRoot: head.stateRoot, stateWrites: [], txIds: [] },
    blockBytes: encodeBlock({ header: bytes, ...nothing }, head).bytes,
    certificateBytes: new Uint8Array(1),
    receiptsBytes: encode(receiptsField, receipts),
    indexWrites: totalLines.notesOf(head, receipts),
  });
}
// Real blocks leave their roots as they come; these get them with the first question.
const tip = BigInt(periods + 1);
await history.path(1n, tip - 1n);

/** What the two questions read of a node. */
const view = {
  chain: { chainId: chain.chainId, markets: [market], upgrades: [] },
  tip: () => ({ height: tip }),
  world: () => ({ get: () => undefined }),
  stateOf: () => undefined,
  blockBytes: (height: bigint) => store.block(height),
  headerBytes: (height: bigint) => store.header(height),
  certificateBytes: (height: bigint) => store.certificate(height),
  receiptsOf: (height: bigint) => decodeReceipts(store.receipts(height) ?? new Uint8Array(0)),
  historyPath: (height: bigint, count: bigint) => history.path(height, count),
  totalLine: (of: Parameters<NodeView['totalLine']>[0]) => totalLines.newest(of),
} as unknown as NodeView;

const caller = undefined as never;
const started = performance.now();
const at = Array.from({ length: MONTHS + 1 }, (_, month) => {
  const period = BigInt(Math.max(1, month * everyMonth)) as PeriodIndex;
  return period * market.periodMs;
});
const question = { account: accountOf(0), market: market.id, at };
const { lines } = await TYPED_METHODS.account_totals.run(view, question, caller);
const found = performance.now() - started;
const times: number[] = [];
const sizes: number[] = [];
for (const line of lines) {
  const begun = performance.now();
  const { place } = present(line, 'each month was settled');
  const { proof } = await TYPED_METHODS.event_proof.run(view, { place }, caller);
  const event = verifyEventProof(chain.at(Number(tip)).head, proof);
  assert(event.code === 'ok', `the line at ${place} is proved`);
  times.push(performance.now() - begun);
  sizes.push(proof.length);
}
await store.close();
rmSync(dir, { recursive: true });

const [first, last] = [present(lines[0], 'a line'), present(lines.at(-1), 'a line')];
const [oldest, most] = [present(times[0], 'a proof'), Math.max(...times)];
const size = Math.max(...sizes);
console.log(
  `${periods} periods: the lines of ${at.length} moments found in ${found.toFixed(0)} ms`,
);
console.log(`the line a year old proved in ${oldest.toFixed(0)} ms, each in ${most.toFixed(0)} ms`);
console.log(`(at most ${MOST_MS}), by ${size} bytes (at most ${MOST_BYTES})`);
console.log(`the bill of the year: ${netOf(between(last, first))}`);
process.exitCode = found + most <= MOST_MS && size <= MOST_BYTES ? 0 : 1;
