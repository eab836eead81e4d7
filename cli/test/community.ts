// A day of a small community behind a real server, for the commands of its operator.
import type { TestContext } from 'node:test';
import type { ChainMs, WattHour } from '../../core/src/amount.js';
import { CleanRun, cleanGenesis, type CleanOptions } from '../../state/test/clean.js';
import { PERIOD, person } from '../../state/test/harness.js';
import { readingOf } from '../../state/test/trade.js';
import type { CommandModule } from './run.js';
import { TestNode } from './testNode.js';

export const DAY = ['--day', '1970-01-01', '--zone', 'UTC'];
/** Of `sun`, `shade`, `roof` and `coal`, whose meters have the numbers 0 to 3. */
export const NAMES = ['=Sun', 'Shade; <b>"x"</b>', 'Roof', '煤 Coal'];

export async function community(t: TestContext, modules: CommandModule[], more?: CleanOptions) {
  const node = await TestNode.start({ genesis: cleanGenesis(more), modules, keys: ['centre'] });
  t.after(() => node.stop());
  const run = new CleanRun(more, node.view);
  const named = (home: string, i: number) =>
    run.chain.tx(person(home), 'nickname', { market: '', name: NAMES[i] ?? '' });
  run.now(...run.homes.map(named));
  return { node, run };
}

/** Two periods; in the second `sun` does not deliver all that it sold. */
export function trade(run: CleanRun): void {
  run.trade(1n, [{ seller: 'sun', buyer: 'shade', wh: 100_000n }]);
  run.deliver(1n, { sun: [0n, 150_000n], shade: [130_000n, 0n], coal: [20_000n, 0n] });
  run.trade(4n, [{ seller: 'sun', buyer: 'shade', wh: 50_000n }]);
  run.deliver(4n, { sun: [1000n, 20_000n], shade: [50_000n, 0n] });
}

/** After `trade`: `coal` moves out, and the next home with its meter is settled past midnight. */
export function moveIn(run: CleanRun): void {
  const [centre, { chain }] = [person('centre'), run];
  const shown = { importWh: 20_000n as WattHour, exportWh: 0n as WattHour };
  const meter = { number: '000000000003', meterKey: person('heir meter').key, ...shown };
  run.now(
    chain.tx(centre, 'unbindMeter', { market: '', participant: run.id('coal'), ...shown }),
    chain.tx(centre, 'admit', {
      ...{ market: '', publicKey: person('heir').key, role: 'prosumer', organisation: 'Heir' },
      ...{ pMaxImportW: 17_000n, pMaxExportW: 0n, node: '', expiresMs: 0n as ChainMs },
      ...{ green: false, commitment: undefined },
    }),
    chain.tx(centre, 'bindMeter', { market: 'spot', participant: run.id('heir'), ...meter }),
  );
  const end = 98n * PERIOD;
  for (let at = 7n * PERIOD; at <= end; at += PERIOD) run.block(at);
  run.block(end + 1000n, [readingOf(chain, 'roof', { end, imp: 0n, exp: 0n })]);
  for (const laterMs of [300_000n, 600_000n]) run.block(end + laterMs);
}
