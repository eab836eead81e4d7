// The steps by which a household of a test chain leaves.
import assert from 'node:assert/strict';
import type { Blocks } from './clean.js';
import { PERIOD, person } from './harness.js';
import type { BodyOf, TxKind } from '../../core/src/tx.js';
import { CHAIN_DAY_MS } from '../../core/src/time.js';
import type { ErrorCode } from '../../core/src/errors.js';
import { METERS } from '../src/schema.js';
import type { Money } from '../../core/src/amount.js';

/** Returns the code of a refusal. */
export function sendAsCentre<K extends TxKind>(
  on: Blocks,
  kind: K,
  body: Omit<BodyOf<K>, 'market'>,
): ErrorCode | undefined {
  const tx = on.test.tx(person('centre'), kind, { market: '', ...body } as unknown as BodyOf<K>);
  for (;;) {
    const { leftOver, refused } = on.block(on.test.at.parent.timeMs + 1n, [tx]);
    if (!leftOver) return refused[0]?.code;
  }
}

export function passDays(on: Blocks, days: bigint): void {
  on.block(on.test.at.parent.timeMs + days * CHAIN_DAY_MS, []);
  // Old periods expire when the window of a transaction ends.
  sendAsCentre(on, 'markInvoiced', { untilMs: 0n });
  on.block(on.test.at.parent.timeMs + 8n * PERIOD, []);
}

/** Ends the meter, and settles its last periods. */
export function moveOut(on: Blocks, home: string): void {
  const meter = on.test.world().get(METERS, on.test.id(person(`${home} meter`)));
  const { participant, importWh, exportWh } = meter ?? assert.fail('no meter');
  assert.equal(sendAsCentre(on, 'unbindMeter', { participant, importWh, exportWh }), undefined);
  for (let i = 0; i < 12; i++) on.block(on.test.at.parent.timeMs + PERIOD / 3n, []);
}

export function payOut(on: Blocks, home: string): void {
  const account = on.test.id(person(home));
  const amount = on.test.balance(account).available as Money;
  const reference = new Uint8Array(0);
  assert.equal(sendAsCentre(on, 'redeem', { account, amount, reference }), undefined);
}
