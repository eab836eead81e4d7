// How the demo fits its clock and its consensus timeouts to a busy machine.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { computeSlowdown, measureCpuShare } from '../src/demo/cpuShare.js';
import { generateProfiles } from '../src/demo/generate.js';
import { genesisFor, type PrepareOptions, prepareNetwork } from '../src/demo/prepare.js';
import { makeNetwork } from '../src/network/local.js';

test('the measured share is a fraction of a core', async () => {
  const share = await measureCpuShare();
  assert.ok(share > 0 && share <= 1, `${share}`);
});

test('the slowdown grows as the share falls, up to a limit', () => {
  const shares = [1, 0.8, 0.79, 0.5, 0.34, 0.25, 0.01];
  assert.deepEqual(shares.map(computeSlowdown), [1, 1, 2, 2, 3, 4, 6]);
});

/** Runs `prepareNetwork` up to the start of the nodes, and returns what it chose and printed. */
async function chooseClock(t: TestContext, machine: Pick<PrepareOptions, 'cpuShare' | 'mayLower'>) {
  const parent = mkdtempSync(join(tmpdir(), 'busbar-share-'));
  t.after(() => rmSync(parent, { recursive: true }));
  const profiles = generateProfiles({ seed: 1, homes: 2, days: 1 });
  const fresh = genesisFor({ retail: '0.30', feedIn: '0.08' }, profiles);
  const wanted = {
    kind: 'demo',
    market: 'call',
    rate: undefined,
    validators: 4,
    homes: 2,
  } as const;
  const lines: string[] = [];
  const { running } = await prepareNetwork({
    processes: 0,
    phaseMs: 300_000,
    rate: 360,
    ...machine,
    make: (clock) => makeNetwork(join(parent, 'net'), wanted, { ...fresh, ...clock }),
    run: async (network) => ({
      network,
      endpoints: [],
      ready: Promise.resolve([]),
      stop: async () => {},
    }),
    say: (text) => lines.push(text),
    stop: new AbortController().signal,
  });
  const { rate, consensus } = running.network.genesis;
  return { rate, timeoutsMs: [consensus.proposeTimeoutMs, consensus.voteTimeoutMs], lines };
}

test('a busy machine gets a slower clock, longer timeouts and an explanation', async (t) => {
  const { lines, ...chosen } = await chooseClock(t, { cpuShare: 0.5, mayLower: true });
  assert.deepEqual(chosen, { rate: 180, timeoutsMs: [800, 400] });
  assert.match(lines.join('\n'), /busy.* 50 % .*rate 180 instead of 360/);
  assert.equal((await chooseClock(t, { cpuShare: 0.01, mayLower: true })).rate, 60);
});

test('an idle machine and an explicit --rate keep the clock', async (t) => {
  const unchanged = { rate: 360, timeoutsMs: [400, 200], lines: [] };
  assert.deepEqual(await chooseClock(t, { cpuShare: 0.95, mayLower: true }), unchanged);
  assert.deepEqual(await chooseClock(t, { cpuShare: 0.2, mayLower: false }), unchanged);
});
