// The size of V8's young generation, which flags govern that a new Node.js may treat differently.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { until } from '../../test/support/until.js';
import { listHeapArguments } from '../src/process/heap.js';
import { watchCommunitySize } from '../src/process/largeCommunity.js';

const PROBE = fileURLToPath(new URL('./heapProbe.js', import.meta.url));

async function runProbe(size: 'small' | 'large', flags: string[], NODE_OPTIONS = '') {
  const options = { env: { ...process.env, NODE_OPTIONS } };
  const run = await promisify(execFile)(process.execPath, [...flags, PROBE, size], options);
  assert.equal(run.stderr, '', 'V8 knows every flag');
  return JSON.parse(run.stdout);
}

describe('the heap of a node', { concurrency: true }, () => {
  test('grows in a small community only while the node is busy', async () => {
    const { light, busy } = await runProbe('small', []);
    assert.ok(light <= 8 && busy >= 16, `${light} MiB, then ${busy} MiB`);
  });

  test('grows to its limit in a large community, and that of a worker does not', async () => {
    const { main, worker } = await runProbe('large', [...listHeapArguments(2 ** 33)]);
    assert.ok(main > 64 && worker <= 10, `${main} MiB, and ${worker} MiB in the worker`);
  });

  test("follows the operator's flags", async () => {
    const { light } = await runProbe('small', ['--semi_space_growth_factor=16']);
    assert.ok(light > 8, `${light} MiB`);
    const limited = await runProbe('large', [], '--max-semi-space-size=8');
    assert.ok(limited.main <= 17, `${limited.main} MiB`);
    assert.deepEqual(limited.flags, []);
  });

  test('has a limit that suits the machine', () => {
    const limits = [0.9, 1.8, 3.7].map((gib) => listHeapArguments(gib * 2 ** 30).join());
    assert.deepEqual(limits, ['', '--max-semi-space-size=32', '--max-semi-space-size=64']);
  });

  test('is large from the next start on, once the community has grown', async (t) => {
    const dir = mkdtempSync(join(tmpdir(), 'busbar-heap-'));
    t.after(() => rmSync(dir, { recursive: true }));
    const counts = [999, 1000];
    const isLarge = watchCommunitySize(dir, () => counts.shift() ?? 0);
    assert.deepEqual([isLarge(), isLarge()], [false, true]);
    await until('the note', () => existsSync(join(dir, 'large-community')));
    assert.ok(watchCommunitySize(dir, () => 0)());
  });
});
