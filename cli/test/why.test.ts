// The exit status of `busbar why` and `busbar status`, which scripts use as a health check, and
// what they say of an outdated node.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { diagnose, type Findings } from '../../node/src/health/diagnosis.js';
import { testGenesis } from '../../state/test/harness.js';
import * as status from '../src/commands/status.js';
import { TestNode } from './testNode.js';

async function startNode(t: TestContext): Promise<TestNode> {
  const node = await TestNode.start({ genesis: testGenesis([]), modules: [status], keys: [] });
  t.after(() => node.stop());
  return node;
}

const CASES: readonly (readonly [Findings['trouble'], string[], string | undefined])[] = [
  [undefined, [], undefined],
  [undefined, ['BACKUP_FAILING'], undefined],
  ['behind', [], undefined],
  ['behind', ['UNKNOWN_VERSION'], 'CHECK_FAILED'],
  ['halted', [], 'CHECK_FAILED'],
  ['cut off', [], 'CHECK_FAILED'],
];

for (const [trouble, codes, expected] of CASES)
  test(`why and status: ${trouble ?? 'running'} ${codes}: ${expected}`, async (t) => {
    const node = await startNode(t);
    const faults = codes.map((code) => ({ code, detail: 'a fault' }));
    const none = { validators: [], absent: [], symptoms: [], notices: [], blockTime: 0n };
    const diagnosis = diagnose({ trouble, faults, ...none });
    const notes = [{ code: 'rules', detail: 'newer rules exist' }];
    Object.assign(node.view, {
      trouble: () => trouble,
      degraded: () => codes,
      why: () => ({ blocked: trouble === 'halted', diagnosis, causes: faults, notes }),
    });
    for (const command of ['why', 'status']) {
      const plain = await node.run([command, '--dir', node.dir]);
      const json = await node.run([command, '--dir', node.dir, '--json']);
      assert.deepEqual([plain.code, json.code], [expected, expected], command);
      assert.notEqual(plain.out, '');
      assert.equal(JSON.parse(json.out).at.status, 'final');
    }
  });

test('commands ask for an update of a node before release 0.10.0', async (t) => {
  const node = await startNode(t);
  Object.assign(node.view, { version: '0.9.0', why: () => ({ blocked: false, causes: [] }) });
  for (const command of ['why', 'status']) {
    const { code, message } = await node.run([command, '--dir', node.dir]);
    assert.equal(code, 'NODE_OUTDATED');
    assert.match(message, /older release .* update that node/);
  }
  Object.assign(node.view, { version: '0.10.0' });
  assert.equal(await node.refused('status'), undefined);
});
