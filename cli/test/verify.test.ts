// Two verifiers, one in Python that shares no code with Busbar: they agree over the vectors, over
// what a node proves, and over the same with one digit changed. Its lines are counted, too.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { createBalanceKey, formatBalanceProof } from '../../client/src/verify/balanceProof.js';
import { toHex } from '../../core/src/bytes.js';
import { headerHash } from '../../core/src/header.js';
import { parseAccount } from '../../core/src/ids.js';
import { askLeaves, askWay } from '../../rpc/src/client/given.js';
import { clientOf } from '../../rpc/test/methods/statements.js';
import { checkEvidence, evidence } from '../../client/src/verify/evidence.js';
import { ProtocolError } from '../../core/src/errors.js';
import { LAYOUTS } from '../../core/src/sheets.js';
import { createPrng } from '../../lab/src/discreteEvents/prng.js';
import { testGenesis } from '../../state/test/harness.js';
import * as account from '../src/commands/account.js';
import * as points from '../src/commands/points.js';
import * as verify from '../src/commands/verify.js';
import type { EvidenceJson } from '../src/verify/evidence.js';
import { ownGenesisOf } from '../../operator/src/connection/ownGenesis.js';
import { TestNode } from './testNode.js';
import { listRuns } from '../../test/seed.js';

const root = (path: string): string => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const LIBRARY = 'import cryptography';
const hasPython = spawnSync('python3', ['-c', LIBRARY]).status === 0;
const ALTERED = 40;

/** Another digit in one of the texts of hex; of a key, another may be absent as truly. */
function altered(text: string, chance: ReturnType<typeof createPrng>): string {
  const places = [...text.matchAll(/(?<!"key": )"[0-9a-f]{40,}"/g)];
  const { 0: found, index } = places[chance.below(places.length)] as RegExpExecArray;
  const at = index + 1 + chance.below(found.length - 2);
  const digit = (Number.parseInt(text[at] as string, 16) + 1 + chance.below(15)) % 16;
  return text.slice(0, at) + digit.toString(16) + text.slice(at + 1);
}

for (const layout of LAYOUTS)
  test(`light-clients: a verifier in Python agrees in the layout ${layout}`, {
    skip: hasPython ? false : `python3 -c '${LIBRARY}' fails`,
  }, async (t) => {
    const genesis = testGenesis(['ann', 'bob'], { layout });
    const keys = ['ann', 'centre'];
    const node = await TestNode.start({ genesis, modules: [account, points], keys });
    t.after(() => node.stop());
    writeFileSync(node.file('genesis.json'), JSON.stringify(genesis));
    node.view.block(1000n);
    const ann = ['--key', node.file('ann.json')];
    await node.json('points', 'transfer', node.idOf('bob'), '2.5', ...ann);
    node.view.block(node.view.tip().timeMs + 10n);
    const [leaves, events] = [node.file('leaves.json'), node.file('events.json')];
    await node.json('account', 'show', ...ann, '--proof', '--out', leaves);
    await node.json('account', 'journal', ...ann, '--out', events);

    const honest = [leaves, events].map((file) => readFileSync(file, 'utf8'));
    const forged = listRuns(ALTERED).flatMap(({ seed, count }) => {
      t.diagnostic(`seed ${seed}`);
      const chance = createPrng(seed);
      return Array.from({ length: count }, (_, i) => altered(honest[i % 2] as string, chance));
    });
    const files = [...honest, ...forged].map((text) => JSON.parse(text) as EvidenceJson);
    const vectors = JSON.parse(readFileSync(root('test/vectors/light/light.json'), 'utf8'));
    const input = JSON.stringify({ vectors, genesis, files });
    const args = [root('test/compliance/light.py'), root('examples/programs')];
    const ran = spawnSync('python3', args, { input, encoding: 'utf8', maxBuffer: 1 << 24 });
    assert.equal(ran.status, 0, ran.stderr);
    const told = JSON.parse(ran.stdout) as Record<string, string>;

    const known = ownGenesisOf({ dir: node.dir });
    for (const [place, file] of files.entries()) {
      const code = await checkEvidence(evidence.parse(file), known).then(
        () => 'ok',
        (error: unknown) => (error as ProtocolError).code,
      );
      assert.equal(code === 'ok', place < honest.length, `file ${place}`);
      assert.equal(told[`file ${place}`], code, `file ${place}`);
    }
    for (const { name, expect } of vectors.chain.cases)
      assert.equal(told[`chain ${name}`], expect, name);
    const proofs = Object.entries(told).filter(([name]) => /^(tree|event)/.test(name));
    for (const [name, verdict] of proofs)
      assert.equal(verdict === 'ok', /presence|absence|holds/.test(name), name);
    const lines = readFileSync(root('examples/programs/verify.py'), 'utf8').split('\n').length - 1;
    assert.ok(lines <= 360, `${lines} lines`);
  });

test('what account show prints is no file of proofs, and verify says which one is', async (t) => {
  const genesis = testGenesis(['ann']);
  const node = await TestNode.start({ genesis, modules: [account, verify], keys: ['ann'] });
  t.after(() => node.stop());
  writeFileSync(node.file('genesis.json'), JSON.stringify(genesis));
  node.view.block(1000n);
  const shown = await node.json('account', 'show', '--key', node.file('ann.json'), '--proof');
  writeFileSync(node.file('shown.json'), JSON.stringify(shown));
  const { code, message } = await node.run(['verify', node.file('shown.json'), '--dir', node.dir]);
  assert.equal(code, 'FILE_FORMAT');
  assert.match(message, /account show --proof --out FILE/);
});

test('light-clients 4.4: verify prints the balances of a file, unless altered', async (t) => {
  const genesis = testGenesis(['ann', 'bob']);
  const node = await TestNode.start({ genesis, modules: [points, verify], keys: ['ann'] });
  t.after(() => node.stop());
  writeFileSync(node.file('genesis.json'), JSON.stringify(genesis));
  node.view.block(1000n);
  await node.json('points', 'transfer', node.idOf('bob'), '2.5', '--key', node.file('ann.json'));
  const link = { name: 'node', ...clientOf(node.view) };
  const known = ownGenesisOf({ dir: node.dir });
  const { hops, tip } = await askWay(link, known.genesis);
  const [ann, bob] = [node.idOf('ann'), node.idOf('bob')];
  const keys = [ann, bob, ann].map((one) => createBalanceKey(parseAccount(one)));
  const leaves = await askLeaves(link, tip, keys);
  const runVerify = (given: typeof leaves, ...more: string[]) => {
    const content = formatBalanceProof({ chainId: known.chain.chainId, hops, leaves: given });
    writeFileSync(node.file('balances.json'), JSON.stringify(content));
    return node.run(['verify', node.file('balances.json'), '--dir', node.dir, ...more]);
  };

  const { out } = await runVerify(leaves);
  assert.match(out, new RegExp(`${ann}  available 97.5 CNY, locked 0 CNY, arrears 0 CNY`));
  assert.match(out, new RegExp(`${bob}  available 102.5 CNY`));
  assert.match(out, /sum of 2 accounts: available 200 CNY/);
  const hash = toHex(headerHash(hops.at(-1)?.header ?? assert.fail()));
  assert.equal((await runVerify(leaves, '--header', hash)).out, out);
  assert.equal((await runVerify(leaves, '--header', '0'.repeat(64))).code, 'NOT_FOUND');
  const richer = leaves.map((leaf) => ({ ...leaf, value: leaves[1]?.value ?? null }));
  assert.equal((await runVerify(richer)).code, 'BAD_PROOF');
});

test('a genesis file that only lies in the current folder proves nothing', async (t) => {
  const genesis = testGenesis(['ann']);
  const node = await TestNode.start({ genesis, modules: [account, verify], keys: ['ann'] });
  const [before, home] = [process.cwd(), process.env.HOME];
  t.after(() => {
    process.chdir(before);
    process.env.HOME = home;
    return node.stop();
  });
  writeFileSync(node.file('genesis.json'), JSON.stringify(genesis));
  node.view.block(1000n);
  const file = node.file('balance.json');
  await node.json('account', 'show', '--key', node.file('ann.json'), '--proof', '--out', file);
  process.env.HOME = node.dir;
  process.chdir(node.dir);
  const unnamed = await node.run(['verify', file]);
  assert.equal(unnamed.code, 'NOT_FOUND');
  assert.match(unnamed.message, /--genesis FILE/);
  assert.equal((await node.run(['verify', file, '--genesis', 'genesis.json'])).code, undefined);
});
