// npm run bench -- lateSettlement [--days 7] [--homes 4]: what it costs to bill a long
// silence of all meters afterwards, and four times as long a silence. Linear cost gives a ratio
// near 4, and quadratic cost one near 16. The state roots let two builds be compared.
import { parseArgs } from 'node:util';
import { toHex } from '../../core/src/bytes.js';
import { CORRECTIONS, PERIODS } from '../../state/src/schema.js';
import { rootOf } from '../../state/src/tree/tree.js';
import { PERIOD, QUICK, TestChain, testGenesis } from '../../state/test/harness.js';
import { readingOf } from '../../state/test/trade.js';

const { values } = parseArgs({
  options: { days: { type: 'string', default: '7' }, homes: { type: 'string', default: '4' } },
});
const homes = Array.from({ length: Number(values.homes) }, (_, i) => `home ${i}`);
const DEADLINE_MS = 600_000n;
const params = { feedIn: '0.08', retail: '0.30', correctionDays: 400 };
// Version 5, so that the roots can be compared with those of a release.
const genesis = testGenesis(['awake', ...homes], {
  format: 5,
  markets: [{ id: 'spot', mechanism: 'metered', params }],
});

/** Makes blocks from a time on until no step is due. */
function drain(chain: TestChain, fromMs: bigint): void {
  const findTime = (): bigint =>
    fromMs > chain.at.parent.timeMs ? fromMs : chain.at.parent.timeMs + 1n;
  while (chain.block(findTime()).block.systemTxs.length > 0);
}

/** With `isCorrected` one meter keeps reading, so the others get substitutes and corrections. */
function measure(days: number, isCorrected: boolean): number {
  const chain = new TestChain(genesis, QUICK);
  const periods = BigInt(Math.round(days * 96));
  const read = (home: string, count: bigint) =>
    readingOf(chain, home, { end: count * PERIOD, imp: count * 100n, exp: 0n });
  for (let count = 1n; count < periods; count++) {
    const endMs = count * PERIOD;
    chain.block(endMs, isCorrected ? [read('awake', count)] : []);
    chain.block(endMs + DEADLINE_MS / 2n);
    if (isCorrected) chain.block(endMs + DEADLINE_MS);
  }
  const endMs = periods * PERIOD;
  drain(chain, endMs);
  const before = process.cpuUsage();
  const readings = ['awake', ...homes].map((home) => read(home, periods));
  const { refused } = chain.block(chain.at.parent.timeMs + 1n, readings);
  const waiting = chain.world().entries(PERIODS).length + chain.world().entries(CORRECTIONS).length;
  for (const afterMs of [0n, DEADLINE_MS / 2n, DEADLINE_MS + 1000n]) drain(chain, endMs + afterMs);
  const { user, system } = process.cpuUsage(before);
  const ms = (user + system) / 1000;
  if (refused.length > 0 || chain.world().entries(PERIODS).length > 0) process.exitCode = 1;
  const root = toHex(rootOf(chain.at.tree)).slice(0, 16);
  console.log(`  ${days} days, ${waiting} waiting: ${ms.toFixed(0)} ms of CPU, state root ${root}`);
  return ms;
}

const days = Number(values.days);
for (const isCorrected of [false, true]) {
  console.log(isCorrected ? 'substitutes are corrected' : 'periods were passed over');
  // The first run warms up the compiler.
  measure(days / 2, isCorrected);
  const short = measure(days, isCorrected);
  console.log(`  ratio ${(measure(days * 4, isCorrected) / short).toFixed(1)}`);
}
