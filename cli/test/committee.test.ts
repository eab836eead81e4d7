// Who was drawn, as a command shows it, and as a program finds it that shares no code with Busbar.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { beaconKeyOf, claimOf } from '../../core/src/beaconKey.js';
import { toHex } from '../../core/src/bytes.js';
import { QUEUES } from '../../state/src/certificates/tables.js';
import { person, testGenesis } from '../../state/test/harness.js';
import * as committee from '../src/commands/committee.js';
import { TestNode } from './testNode.js';

const PROGRAM = fileURLToPath(new URL('../../../examples/programs/committee.py', import.meta.url));
const VALIDATORS = 7;
const SPOT = { id: 'spot', mechanism: 'uniform', params: { feedIn: '0.08', retail: '0.30' } };

async function drawnBy(dir: string, ...at: readonly number[]): Promise<string> {
  const ran = spawn('python3', [PROGRAM, dir, ...at.map(String)]);
  let [out, problem] = ['', ''];
  ran.stdout.on('data', (text) => (out += text));
  ran.stderr.on('data', (text) => (problem += text));
  await once(ran, 'close');
  assert.equal(ran.exitCode, 0, problem);
  return out;
}

test('consensus 4: a program in Python draws the committees that a node names', async (t) => {
  const genesis = testGenesis(['ann'], {
    consensus: { beaconEvery: 2, greenWeightPpm: 400_000, greenFromKwh: 100 },
    markets: [{ ...SPOT, modules: { certificates: true } }],
    validators: Array.from({ length: VALIDATORS }, (_, i) => {
      const { seed, key } = person(`v${i + 1}`);
      const { beaconKey, beaconProof } = claimOf(key, beaconKeyOf(seed));
      const beacon = { beaconKey: toHex(beaconKey), beaconProof: toHex(beaconProof) };
      const name = `v${i + 1}`;
      const household = i === 0 && { creditOf: toHex(person('ann').key) };
      return {
        ...{ name, organisation: name, publicKey: toHex(key) },
        ...(i > 2 && beacon),
        ...household,
      };
    }),
  });
  const node = await TestNode.start({ genesis, modules: [committee], keys: ['ann'] });
  t.after(() => node.stop());
  // Half of the 100 kWh that count at least.
  const world = node.view.test.world();
  const account = node.view.test.id(person('ann'));
  world.set(QUEUES, { account, queue: 'made' }, { first: 0n, next: 0n, count: 50n });
  world.takeOver();
  for (const timeMs of [1000n, 2000n, 3000n]) node.view.block(timeMs);
  for (const at of [[1], [2], [3, 1]]) {
    const [height, round = 0] = at as [number, number?];
    const told = (await node.json('committee', String(height), '--round', String(round))) as {
      members: string[];
      herald: string | null;
    };
    const nameOf = (id: string | null): string =>
      [1, 2, 3, 4, 5, 6, 7].map((i) => `v${i}`).find((name) => node.idOf(name) === id) ?? 'none';
    assert.equal(told.members.length, round === 0 ? 4 : VALIDATORS);
    assert.equal(told.herald !== null, height === 2);
    const names = told.members.map(nameOf).join(', ');
    const wanted = `drawn: ${names}\nherald: ${nameOf(told.herald)}\n`;
    assert.equal(await drawnBy(node.dir, ...at), wanted);
  }
  const { out } = await node.run(['committee', '2', '--dir', node.dir]);
  assert.match(out, /height 2, round 0: 4 of 7 validators verify the block first/);
  assert.match(out, /v1 +16\.6 % +100 +0 +0 +\+20\.0 %/);
  assert.match(out, /beacon contributor +v[4-7]: its random value did not arrive/);
});
