// The page's figures for one period: which grid prices explain it, and the neighbours' part of the
// present flow in a metered market.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MyFlow, MyPeriod } from '../../client/src/my/my.js';
import { estimateNeighboursW } from '../src/views/today/shares.js';
import { findGridTerms } from '../src/views/trade/gridTerms.js';

test('a trace never explains a forgotten period by prices that have varied', () => {
  const params = { retail: '320', feedIn: '70', tariffs: [] };
  const today = { mechanism: 'metered', params };
  const then = { mechanism: 'metered', params: { retail: '300', feedIn: '80', netting: false } };
  assert.deepEqual(findGridTerms({ ...today, since: '9' }, then), {
    retail: 300n,
    feedIn: 80n,
    isNetted: false,
  });
  assert.deepEqual(findGridTerms(today, undefined), { retail: 320n, feedIn: 70n, isNetted: true });
  assert.equal(findGridTerms({ ...today, since: '9' }, undefined), undefined);
  const tariffs = [['101', '0', '340', '80']];
  assert.equal(findGridTerms({ ...today, params: { ...params, tariffs } }, undefined), undefined);
});

test('the neighbours have the share of the flow that they had in the last settled period', () => {
  const flow: MyFlow = { at: '2000000', importW: '2000', exportW: '0', neighboursW: '0' };
  const settled: MyPeriod = {
    start: '0',
    state: 'settled',
    money: '-1',
    gridOnly: '-2',
    importWh: '400',
    exportWh: '0',
    soldWh: '0',
    boughtWh: '300',
  };
  const counted: MyPeriod = { ...settled, start: '900000', state: 'counted', boughtWh: '0' };
  assert.equal(estimateNeighboursW(flow, [settled, counted]), 1500);
  assert.equal(estimateNeighboursW(flow, [{ ...settled, boughtWh: '0' }]), 0);
  const exporting = { ...flow, importW: '0', exportW: '1000' };
  const sold = { ...settled, importWh: '0', exportWh: '800', soldWh: '200', boughtWh: '0' };
  assert.equal(estimateNeighboursW(exporting, [sold]), 250);
  assert.equal(estimateNeighboursW(exporting, [settled]), undefined, 'the direction has changed');
  assert.equal(estimateNeighboursW(flow, [counted]), undefined, 'nothing is settled');
  assert.equal(estimateNeighboursW({ ...flow, at: '20000000' }, [settled]), undefined, 'too old');
});
