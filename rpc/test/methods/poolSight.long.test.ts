// What the owner of a street's only roof can learn (settlement 14). Two streets differ only in how
// the same demand is spread over the neighbours. The owner asks both everything that a household
// may ask, and reads every event: whatever differs tells something about a single neighbour.
// `callsOf` does not compile without the calls of a new method, which so joins this test.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../../core/src/bytes.js';
import { decode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { SALT_BYTES } from '../../../core/src/sheets.js';
import { FakeView } from '../../../node/test/fakeView.js';
import { TALLIES } from '../../../state/src/confirmation/tables.js';
import { REPLAY } from '../../../state/src/schema.js';
import { witnessField } from '../../../state/src/sheets/witness.js';
import { person } from '../../../state/test/harness.js';
import { type Energies, Street } from '../../../state/test/residualStreet.js';
import { served } from '../../src/methods/serve.js';
import { keysField, updateField } from '../../src/methods/witnessForm.js';
import { toJson } from '../../src/protocol/encode.js';
import { givenBytes } from '../../src/client/given.js';
import type { Session } from '../../src/server/access.js';
import { callsOf } from './calls.js';

interface Scene {
  readonly mechanism: 'metered' | 'uniform' | 'call';
  readonly poolCounterparty: boolean;
  /** Households verify tallies, and not single deliveries. */
  readonly countersigns?: boolean;
}

const HOMES = ['roof', 'ann', 'bob', 'cat'];
/**
 * By street and period: first the roof covers all demand, then half of it. The public sum of grants
 * counts whole kWh, so each neighbour has as many in both streets.
 */
const LOADS: readonly (readonly Energies[])[] = [
  [
    { roof: 4200, ann: -1400, bob: -1500, cat: -1100 },
    { roof: 800, ann: -600, bob: -200, cat: -800 },
  ],
  [
    { roof: 4200, ann: -1400, bob: -1250, cat: -1350 },
    { roof: 800, ann: -600, bob: -600, cat: -400 },
  ],
];

/** A contract keeps its parties, so both streets have the same one. */
const CONTRACT: Energies = { roof: 200, ann: -200 };

function runStreet(scene: Scene, loads: readonly Energies[]) {
  const { mechanism, poolCounterparty, countersigns } = scene;
  let view: FakeView | undefined;
  const street = new Street(HOMES, {
    mechanism,
    params: { poolCounterparty, grants: { cleanKwh: '0.01' } },
    modules: { certificates: true, points: true },
    accounts: { green: true },
    genesis: {
      pools: { grants: '10', reward: '10' },
      ...(countersigns && { layout: 'sheets', consensus: { checkpointMinutes: 15 } }),
    },
    createBlocks(genesis) {
      view = new FakeView(genesis);
      return view;
    },
  });
  const body = { market: '', isWilling: true };
  street.block(HOMES.map((home) => street.chain.tx(person(home), 'volunteer', body)));
  for (const load of loads) street.trade(mechanism === 'metered' ? {} : CONTRACT, load);
  street.block();
  return { street, view: view ?? assert.fail() };
}

/** Hashes and signatures cover everything, and so differ. These fields consist of them. */
const OPAQUE = new Set(['proof', 'header', 'headerBytes', 'certificate', 'certificateBytes']);
const HASH_OR_SIGNATURE = /^([0-9a-f]{64}){1,2}$/;
const HASH_IN_LEAF = /c420[0-9a-f]{64}/g;
/** This leaf has the ids of transactions, which are hashes with a secret salt. */
const OPAQUE_LEAF = [`leaf ${REPLAY.kind}`, `witness ${REPLAY.kind}`];

function mask(name: string, value: unknown): unknown {
  if (typeof value !== 'string') return value;
  if (name === 'value') return value.replace(HASH_IN_LEAF, '#');
  return OPAQUE.has(name) || HASH_OR_SIGNATURE.test(value) ? '#' : value;
}

/** Returns every value that a witness discloses. The rest of it is a proof. */
function listDisclosed(method: string, { bytes }: { bytes: Uint8Array }) {
  const limits = { maxBytes: bytes.length };
  const witness =
    method === 'light_update'
      ? decode(updateField, bytes, limits).witness
      : decode(witnessField, bytes, limits);
  const rows = (witness?.rows ?? []).flatMap((row) => row.bytes?.subarray(SALT_BYTES) ?? []);
  return [...(witness?.values ?? []), ...rows].map((value) => ({ value }));
}

/** By method, or for a leaf by its table: the answers that the roof's owner gets, sorted. */
async function askEverything({ street, view }: ReturnType<typeof runStreet>) {
  const accounts = new Set([printAccount(street.id('roof'))]);
  const session = { scopes: new Set(['read', 'trade']), accounts } as unknown as Session;
  const { methods, port } = served(view);
  const answers = new Map<string, string[]>();
  const add = (route: string, answer: unknown): void => {
    answers.set(
      route,
      [...(answers.get(route) ?? []), JSON.stringify(toJson(answer), mask)].sort(),
    );
  };
  for (const [name, calls] of Object.entries(callsOf(view, '000000000000'))) {
    const method = methods[name];
    if (method === undefined || !session.scopes.has(method.scope)) continue;
    for (const call of calls)
      try {
        const answer = await method.call({ session } as never, method.params.parse(call) as never);
        if ('keys' in call) {
          const [leaf] = decode(keysField, givenBytes(`${call.keys}`), { maxBytes: 1000 });
          add(`witness ${leaf?.kind}`, listDisclosed(name, answer as { bytes: Uint8Array }));
        } else add('kind' in call ? `leaf ${call.kind}` : name, answer);
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error;
      }
  }
  const isShown = port.eventsFor(session) ?? assert.fail();
  for (let height = 1n; height <= view.tip().height; height++)
    add('events', (port.events(height)?.upTo('account') ?? []).filter(isShown));
  return answers;
}

/** Returns the routes on which the two streets differ, and the answers of the first. */
async function compareStreets(scene: Scene) {
  const runs = LOADS.map((loads) => runStreet(scene, loads));
  const [first, second] = await Promise.all(runs.map(askEverything));
  assert.ok(first && second && runs[0]);
  const routes = [...new Set([...first.keys(), ...second.keys()])];
  const leaks = routes
    .filter((route) => !OPAQUE_LEAF.includes(route))
    .filter((route) => `${first.get(route)}` !== `${second.get(route)}`);
  return { leaks: leaks.sort(), answers: first, street: runs[0].street };
}

for (const mechanism of ['metered', 'uniform', 'call'] as const)
  test(`settlement 14: in ${mechanism}, the roof cannot tell who used what`, async () => {
    const { leaks, answers } = await compareStreets({ mechanism, poolCounterparty: true });
    assert.deepEqual(leaks, []);
    assert.match(`${answers.get('account_deliveries')}`, /"isPool":true/);
    const pool = answers.get('account_get')?.find((one) => one.includes('pool:energy'));
    assert.doesNotMatch(pool ?? assert.fail(), /available|arrears/);
  });

test('settlement 14: with countersignatures only the tally differs, naming nobody', async () => {
  const scene = { mechanism: 'metered', poolCounterparty: true, countersigns: true } as const;
  const { leaks, answers, street } = await compareStreets(scene);
  assert.ok(answers.has('tally_get'));
  // It counts the pieces into which all energy is cut for its verifiers (confirmation 4).
  for (const route of leaks) {
    assert.match(route, new RegExp(`^(tally_|(leaf|witness) ${TALLIES.kind}$)`));
    for (const id of HOMES.slice(1).map(street.id))
      assert.doesNotMatch(`${answers.get(route)}`, new RegExp(`${toHex(id)}|${printAccount(id)}`));
  }
});

for (const mechanism of ['metered', 'uniform'] as const)
  test(`without poolCounterparty, the walk tells the streets of ${mechanism} apart`, async () => {
    const { leaks } = await compareStreets({ mechanism, poolCounterparty: false });
    const methods = ['account_deliveries', 'account_journal', 'account_neighbours', 'events'];
    for (const route of [...methods, 'leaf 74', 'leaf 91'])
      assert.ok(leaks.includes(route), `${route} is not among ${leaks.join(', ')}`);
    assert.match(leaks.join(), /witness \d/);
  });
