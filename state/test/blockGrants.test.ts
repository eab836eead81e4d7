// Grants for blocks and admissions follow the market parameters that are in force.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ChainMs, PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import type { Version } from '../../core/src/rules.js';
import type { Tx } from '../../core/src/tx.js';
import { readGenesis } from '../src/genesis/genesis.js';
import { grantedOf } from '../src/points/grants.js';
import { PACKED } from '../src/points/tables.js';
import { person, testGenesis } from './harness.js';
import { centre, MeterStreet } from './meterStreet.js';

const GRANT = 1000n;
const TARIFFS = [{ from: '00:00', retail: '0.30', feedIn: '0.08' }];

const describeMarket = (params: object = {}, id = 'spot') => ({
  id,
  mechanism: 'metered',
  modules: { points: true },
  params: { feedIn: '0.08', retail: '0.30', grants: { block: '0.001' }, ...params },
});

const createStreet = (format: Version, markets: readonly object[]): MeterStreet =>
  new MeterStreet('metered', {}, { format, markets, pools: { grants: '100' } });

/** Proposes new parameters from period 50 on; the only validator's proposal passes at once. */
function changeLater({ chain }: MeterStreet, params: object): Tx {
  const { markets } = readGenesis(testGenesis([], { markets: [describeMarket(params)] }));
  const config = present(markets[0], 'the market');
  return chain.tx(person('v1'), 'terms', { market: 'spot', period: 50n as PeriodIndex, config });
}

const readPaid = ({ chain }: MeterStreet): bigint => grantedOf(chain.world()).block.paid;

/** Settles a period, and checks that every block before the settling one has earned its grant. */
function assertAllPaid(street: MeterStreet, periodCount: bigint): void {
  street.end(periodCount);
  assert.equal(readPaid(street), (street.chain.at.parent.height - 1n) * GRANT);
  assert.deepEqual(street.chain.world().entries(PACKED), []);
}

test('market-reputation 1.11: a market with tariff bands pays its block grants', () => {
  assertAllPaid(createStreet(6, [describeMarket({ tariffs: TARIFFS })]), 1n);
});

test('market-reputation 1.11: parameters that start later change no grant before then', () => {
  for (const grants of [{ block: '0.002' }, { registration: '5' }]) {
    const street = createStreet(6, [describeMarket()]);
    street.take([changeLater(street, { grants })]);
    const admission = street.chain.tx(centre, 'admit', {
      market: '',
      publicKey: person('newcomer').key,
      role: 'prosumer',
      organisation: '',
      pMaxImportW: 1000n,
      pMaxExportW: 0n,
      green: false,
      node: '',
      expiresMs: 0n as ChainMs,
      commitment: undefined,
    });
    street.take([admission]);
    assertAllPaid(street, 1n);
    assert.equal(grantedOf(street.chain.world()).registration.paid, 0n);
  }
});

test('market-reputation 1.11: the next market pays block grants once the first has closed', () => {
  const street = createStreet(6, [describeMarket({}, 'old'), describeMarket()]);
  const closing = { market: 'old', period: 1n as PeriodIndex };
  street.take([street.chain.tx(person('v1'), 'closeMarket', closing)]);
  street.end(1n);
  assertAllPaid(street, 2n);
});

test('grants that version 5 counted and did not pay are paid after the upgrade', () => {
  const street = createStreet(5, [describeMarket({ tariffs: TARIFFS })]);
  street.end(1n);
  street.chain.upgrade(6);
  street.end(2n);
  assert.equal(readPaid(street), 0n, 'period 1 opened under version 5');
  assertAllPaid(street, 3n);
});
