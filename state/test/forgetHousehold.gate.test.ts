// What `forget` waits for, and what it leaves to others (docs/spec/forgetting.md).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PERIOD, person } from './harness.js';
import { type Blocks, CleanRun } from './clean.js';
import { CERTIFICATES, CERTIFIED, ORIGINS } from '../src/certificates/tables.js';
import { moveOut, passDays, payOut, sendAsCentre } from './leaving.js';
import type { Layout } from '../../core/src/sheets.js';
import { MAX_ANONYMISED } from '../src/forget/forget.js';
import { TOTALS } from '../src/totals/tables.js';
import { assertRestores } from './audit.js';
import { keyText } from '../../core/src/bytes.js';
import { searchState } from './whole/checkForgotten.js';

/** `sun` has sold the energy of so many certificates to `shade`. */
function trade(layout: Layout, certificates: bigint): Blocks {
  const run = new CleanRun({ layout, params: { correctionDays: 1 } });
  for (let period = 1n; period <= certificates; period++) {
    run.trade(4n * period, [{ seller: 'sun', buyer: 'shade', wh: 1_000_000n }]);
    run.deliver(4n * period, { sun: [0n, 1_000_000n], shade: [1_000_000n, 0n] });
  }
  const { chain } = run;
  return { test: chain, block: (timeMs, txs) => chain.block(timeMs, txs) };
}

for (const layout of ['tree', 'sheets'] as const)
  test(`forgetting 2, 3: each obstacle refuses, and then no byte is left on ${layout}`, () => {
    const on = trade(layout, 1n);
    const chain = on.test;
    const [account, meter] = [chain.id(person('sun')), chain.id(person('sun meter'))];
    const names = [account, meter, person('sun').key, person('sun meter').key].map(keyText);
    const forget = (id = account) => sendAsCentre(on, 'forget', { account: id });
    const own = chain.tx(person('sun'), 'forget', { market: '', account });
    assert.equal(on.block(chain.at.parent.timeMs + 1n, [own]).refused[0]?.code, 'NOT_ALLOWED');
    assert.equal(forget(meter), 'NOT_ALLOWED');
    assert.equal(forget(), 'METER_BOUND');
    moveOut(on, 'sun');
    assert.equal(forget(), 'ACCOUNT_NOT_EMPTY');
    payOut(on, 'sun');
    assert.equal(forget(), 'ACCOUNT_IN_USE');
    passDays(on, 2n);
    const { period } = chain.world().get(TOTALS, { market: 'spot', account }) ?? assert.fail();
    sendAsCentre(on, 'markInvoiced', { untilMs: period * PERIOD });
    assert.equal(forget(), 'NOT_INVOICED');
    sendAsCentre(on, 'markInvoiced', { untilMs: (period + 1n) * PERIOD });
    assert.ok(searchState(chain.world(), names).includes(ORIGINS.name));
    assert.equal(forget(), undefined);
    assert.deepEqual(searchState(chain.world(), [...names, '000000000000']), []);
    assert.equal(chain.world().get(CERTIFICATES, 1n)?.retired, false);
    assert.equal(forget(), 'UNKNOWN_ACCOUNT');
    const again = { account: chain.id(person('coal')), publicKey: person('sun').key };
    assert.equal(sendAsCentre(on, 'replaceKey', again), 'ALREADY_ADMITTED');
    assertRestores(chain);
  });

test('forgetting 4: many certificates are retired and anonymised in several transactions', () => {
  const made = BigInt(MAX_ANONYMISED / 2 + 1);
  const on = trade('sheets', made);
  const account = on.test.id(person('shade'));
  moveOut(on, 'shade');
  payOut(on, 'shade');
  passDays(on, 2n);
  sendAsCentre(on, 'markInvoiced', { untilMs: on.test.at.parent.timeMs });
  const codes = [1, 2, 3].map(() => sendAsCentre(on, 'forget', { account }));
  assert.deepEqual(codes, [undefined, undefined, 'UNKNOWN_ACCOUNT']);
  assert.deepEqual(searchState(on.test.world(), [keyText(account)]), []);
  assert.deepEqual(on.test.world().get(CERTIFIED, ''), { made, retired: made });
});
