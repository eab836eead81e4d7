// The example bot against `busbar/testing`: the same periods with it and without it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { sumOf } from '../../core/src/amount.js';
import { amountsBy, netOf } from '../../core/src/totals.js';
import { until } from '../../test/support/until.js';
import { startChain, type TestHome } from '../src/testing/testing.js';

const PERIOD_MS = 900_000;
const SOURCE = readFileSync('examples/programs/bot.ts', 'utf8');

/** Returns a reader of its output. `busbar/sdk` resolves to this package's own export. */
function startBot(t: TestContext, { url, token }: TestHome): () => string {
  const env = { ...process.env, BUSBAR_URL: url, BUSBAR_TOKEN: token };
  const bot = spawn(process.execPath, ['--input-type=module', '-e', SOURCE], { env });
  t.after(() => bot.kill());
  let output = '';
  for (const stream of [bot.stdout, bot.stderr])
    stream.on('data', (part) => {
      output += part;
    });
  return () => output;
}

interface Street {
  /** The neighbour's steady surplus in each period. */
  readonly sunKwh: string;
  /** For each period, what the neighbour's generator asks. It runs only for what it has sold. */
  readonly asks: readonly (string | null)[];
}

/** Returns what the bot saves its member in each period, by the chain's bills. */
async function compare(t: TestContext, { sunKwh, asks }: Street) {
  const log: string[] = [];
  const chain = await startChain({ homes: ['seller', 'buyer'], onLog: (line) => log.push(line) });
  t.after(() => chain.close());
  const { seller, buyer } = chain.homes;
  await seller.setMeter({ exportKwh: sunKwh });
  await buyer.setMeter({ importKwh: '0.5' });
  await chain.advanceBy(3 * PERIOD_MS);
  const starts = asks.map((_, i) => new Date(chain.now.getTime() + (i + 1) * PERIOD_MS));
  const fetchIncome = async (start: Date): Promise<bigint> => {
    const span = { from: String(start.getTime()), to: String(start.getTime() + 1) };
    const bill = await buyer.call('account_bill', { account: buyer.account, ...span });
    assert.equal(bill.periods, '1');
    return netOf(amountsBy((field) => BigInt(bill[field])));
  };
  const run = async (read?: () => string): Promise<bigint[]> => {
    for (const [i, start] of starts.entries()) {
      const price = asks[i];
      const offer = price && (await seller.placeOrder({ side: 'sell', kwh: '0.5', price, start }));
      if (read) await until(read, () => read().includes(`${start.toISOString()} bid 0.5 kWh`));
      await chain.advanceTo(start);
      if (offer) await seller.setMeter({ exportKwh: (await offer.result()).filledKwh });
    }
    await chain.advanceTo('settled', starts.at(-1));
    return Promise.all(starts.map(fetchIncome));
  };
  const [period] = await buyer.getPeriods();
  const span = { from: String(Number(starts[0])), to: String(Number(starts[0]) + PERIOD_MS) };
  const expected = (await buyer.call('my_periods', span)).periods[0]?.expected;
  assert.equal(
    Number(expected?.sharedWh) > 0,
    sunKwh !== '0',
    'the page expects sharing by day only',
  );
  const snapshot = await chain.snapshot();
  const without = await run();
  await chain.revert(snapshot);
  const read = startBot(t, buyer);
  const savings = (await run(read)).map((income, i) => income - (without[i] ?? 0n));
  t.diagnostic(`costs without the bot: ${without.map((income) => -income)}; saved: ${savings}`);
  return { savings, pool: period?.pool, output: read(), log: log.join('\n') };
}

test('by day, the example bot leaves its member no worse off', async (t) => {
  const { savings, pool, output } = await compare(t, { sunKwh: '1', asks: [null, null] });
  assert.ok(
    savings.every((saved) => saved >= 0n),
    output,
  );
  assert.ok(pool?.price === '0.19' && pool.buyShare > 0.8, JSON.stringify(pool));
  assert.match(output, /^started for bb1.*Z bid 0\.5 kWh at 0\.19\n.* gain 0/s);
});

test('at night, the example bot costs nothing, and gains from a seller at 0.22', async (t) => {
  const street = { sunKwh: '0', asks: [null, '0.22', '0.22'] };
  const { savings, pool, output, log } = await compare(t, street);
  assert.ok(savings[0] === 0n && sumOf(savings) > 0n, output);
  assert.ok(Number(pool?.buyShare) < 0.5, JSON.stringify(pool));
  assert.match(output, /Z unmatched 0 kWh at -, gain 0\n.*Z filled 0\.5 kWh at \S+ gain 0\.0/s);
  assert.match(log, /buyer: .*filled: .* EUR better than expected without a bid/);
});
