// Intervals that are shorter than the default deadline for readings, or than the phases of bidding.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { usesFeeder } from '../../operator/src/genesis/newMarket.js';
import { listFoundingDefaults } from '../src/firstStart/found.js';
import type { StepContext } from '../src/server/steps.js';
import { MARKETS } from '../src/setup/answers.js';
import { createCommunity } from '../src/setup/create.js';
import { USUAL_PORTS } from '../src/setup/ports.js';

for (const market of MARKETS)
  test(`a new ${market} community takes an interval of five minutes`, async (t) => {
    const dir = mkdtempSync(join(tmpdir(), 'busbar-interval-'));
    t.after(() => rmSync(dir, { recursive: true, force: true }));
    const place = { name: 'Test', country: 'AU', zone: 'Australia/Sydney', ports: USUAL_PORTS };
    const prices = market === 'sharing' ? { price: '0.10' } : { feedIn: '0.08', retail: '0.30' };
    const feeder = usesFeeder(market) ? 'examples/feeder/hill.json' : undefined;
    await createCommunity({ dir, market, feeder, intervalMinutes: 5, ...place, ...prices });
    const { markets } = JSON.parse(readFileSync(join(dir, 'genesis.json'), 'utf8'));
    assert.equal(Number(markets[0].periodMs), 300_000);
  });

test('the first start lists each country once', () => {
  const { countries } = listFoundingDefaults({ hostName: 'busbar.example' } as StepContext);
  const names = new Intl.DisplayNames('en', { type: 'region' });
  assert.equal(new Set(countries.map(({ code }) => names.of(code))).size, countries.length);
});
