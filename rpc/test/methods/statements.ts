// A statement of a small chain for tests, and what is found in one that was changed.
import assert from 'node:assert/strict';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { toJson } from '../../src/protocol/encode.js';
import { CleanRun, cleanGenesis } from '../../../state/test/clean.js';
import { buildStatement, type Caller } from '../../../bills/src/statement/build.js';
import { type Checked, checkStatement } from '../../../bills/src/statement/check.js';
import { knownGenesis } from '../../../bills/src/statement/known.js';
import { METHODS } from '../../src/methods/table.js';
import type { NodeView } from '../../src/methods/view.js';
import { asksOf } from './asks.js';

export const DAY = '1970-01-01';
export const TYPED = '<script>alert(1)</script>';

/** As a client has it: JSON both ways. */
export function clientOf(view: NodeView): Caller {
  const asks = asksOf(view) as Readonly<Record<string, (params: object) => unknown>>;
  const call = async (name: string, params: unknown): Promise<unknown> =>
    toJson(await asks[name]?.(METHODS[name]?.params.parse(params) as object));
  return { call } as unknown as Caller;
}

/** Four periods in which `sun` sells to `shade`, under the newest rules or others. */
export async function made(more: object = {}) {
  const view = new FakeView({ ...cleanGenesis(), name: TYPED, ...more });
  const run = new CleanRun({}, view);
  for (const [i, period] of [1n, 4n, 7n, 10n].entries()) {
    const wh = 1000n + 300n * BigInt(i);
    run.trade(period, [{ seller: 'sun', buyer: 'shade', wh }]);
    run.deliver(period, { sun: [7n, wh + 250n], shade: [wh + 500n, 0n] });
  }
  run.now();
  const account = printAccount(run.id('shade'));
  const span = { from: DAY, to: DAY, zone: 'UTC' };
  const built = await buildStatement(clientOf(view), { account, span, withNeighbours: true });
  return { built, known: knownGenesis(view.genesis, view.chainNowMs()) };
}

/** What names the change: fields of faults, or the words of a refusal. */
export function faultsIn(given: unknown, trust: Parameters<typeof checkStatement>[1]): string {
  let checked: Checked;
  try {
    checked = checkStatement(given, trust);
  } catch (error) {
    assert.ok(error instanceof ProtocolError, String(error));
    return `${error.code} ${error.message}`;
  }
  return checked.faults.map(({ row = '', field }) => `${row} ${field}`).join();
}
