// `busbar/proofs` with the hex of JSON-RPC, and a genesis without a time (light-clients 4.4).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { printAccount } from '../../core/src/ids.js';
import { planHops } from '../../light/src/plan.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import { person } from '../../state/test/harness.js';
import { MadeChain } from '../../tools/sim/src/light/chain.js';
import { chainSince } from '../../web/test/chain.js';
import { lastHeader } from '../src/verify/evidence.js';
import * as proofs from '../src/verify/proofs.js';

const BLOCKS = 40;
const crypto = openCrypto(() => undefined);
const chain = new MadeChain({
  validators: 4,
  replaced: 1,
  crypto,
  seed: 7,
  blocks: BLOCKS,
  changes: 2,
});
const now = chain.at(BLOCKS).head.time;
const { chainId } = chain;
const planning = planHops(chain.start, BigInt(BLOCKS));
let step = planning.next();
while (step.done !== true) step = planning.next(chain.factsOf(step.value));
const hops = step.value.map((hop) => chain.hopOf(hop));
/** As `light_path` returns them. */
const jsonHops = JSON.parse(
  JSON.stringify(hops, function (this: Record<string, unknown>, key, value) {
    const given = this[key];
    return given instanceof Uint8Array ? toHex(given) : value;
  }),
);

test('a genesis without a time does not expire when validators leave; a dated one does', () => {
  const options = { chainId: toHex(chainId), trustingPeriodMs: 1n };
  const validators = chain.start.nextSet.map(({ publicKey }) => toHex(publicKey));
  for (const [time, code] of [
    [0n, 'ok'],
    [1n, 'TRUST_EXPIRED'],
  ] as const) {
    const genesis = { ...chain.start, time };
    assert.equal(proofs.follow(genesis, jsonHops, now, options).code, code);
    assert.equal(proofs.believeHeader(jsonHops[0], genesis, now, options).code, code);
    const known = { genesis, now, chain: { chainId, consensus: { trustingPeriodMs: 1 } } };
    const readFile = () => lastHeader({ hops } as never, known as never).header.height;
    if (code === 'ok') assert.equal(readFile(), BigInt(BLOCKS));
    else assert.throws(readFile, { code });
  }
  const { nextSet } = proofs.trustedGenesis({ ...options, time: 0n, validators });
  assert.equal(nextSet.length, validators.length);
  assert.throws(() => proofs.follow(chain.start, hops, now, { ...options, chainId: 'X' }), {
    code: 'FILE_FORMAT',
  });
});

test('with hops, a balance holds only under the header that they lead to', async () => {
  const { view, node } = chainSince(10_000);
  const genesis = proofs.parseGenesis(view.genesisText());
  const ann = view.test.id(person('ann'));
  const account = printAccount(ann);
  const fetchAll = async () => ({
    ...(await node.call('light_path', { fromHeight: '0', fromHash: toHex(genesis.chainId) })),
    proof: (await node.call('account_get', { account, proof: true })).proof ?? assert.fail(),
  });
  view.block(1000n);
  const old = await fetchAll();
  const body = { market: '', account: ann, amount: 5n, reference: new Uint8Array() };
  view.block(2000n, [view.test.tx(person('centre'), 'issue', body as never)]);
  const { hops: way, proof } = await fetchAll();
  assert.equal(proofs.provenBalance(genesis, account, proof, way)?.available, 100_000_005n);
  const stranger = { ...genesis, validators: [person('v2').key] };
  assert.equal(proofs.provenBalance(stranger, account, proof, way), undefined);
  assert.equal(proofs.provenBalance(genesis, account, old.proof, way), undefined);
  assert.equal(proofs.provenBalance(genesis, account, proof, []), undefined);

  const [header, next] = [way[0]?.header ?? '', way[0] ?? assert.fail()];
  const checkpoint = { ...genesis, height: 2n, hash: toHex(view.tip().hash) };
  assert.ok('nextSet' in proofs.trustedCheckpoint(checkpoint, header, next));
});
