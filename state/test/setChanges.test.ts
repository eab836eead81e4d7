// The validators of a chain change while it runs (consensus 8.5d).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { equalBytes, toHex } from '../../core/src/bytes.js';
import { consentBytes } from '../../core/src/changes.js';
import type { BodyOf, Tx } from '../../core/src/tx.js';
import { beaconListRoot, setListRoot, setRootOf } from '../../core/src/validators.js';
import { COMING } from '../src/changes/setTables.js';
import { validatorsOf } from '../src/draw.js';
import { ACCOUNTS, NETWORK } from '../src/schema.js';
import { assertRestores } from './audit.js';
import { person, QUICK, TestChain, testGenesis } from './harness.js';
import { assertRefused } from './refused.js';

const DAY = 86_400_000n;
const NONE = new Uint8Array(0);

class Community {
  readonly chain: TestChain;
  /** Who votes for all that is proposed. */
  validators: readonly string[];
  timeMs = 3000n;

  constructor(validators: readonly string[], homes: readonly string[] = []) {
    const listed = validators.map((name) => ({ name, publicKey: toHex(person(name).key) }));
    this.chain = new TestChain(testGenesis(homes, { validators: listed }), QUICK);
    this.validators = validators;
  }

  block(txs: readonly Tx[] = []) {
    this.timeMs += 1000n;
    const built = this.chain.block(this.timeMs, txs);
    assert.deepEqual([built.refused, built.txs.length], [[], txs.length]);
    return built.block.head;
  }

  /** With the steps that are left over. */
  nextDay(): void {
    this.timeMs += DAY;
    while (this.chain.build(this.timeMs + 1000n).block.systemTxs.length > 0) this.block();
  }

  refused(tx: Tx, code: Parameters<typeof assertRefused>[1]['code']): void {
    assertRefused(this.chain, { tx, timeMs: this.timeMs + 1000n, code });
  }

  join(who: string, { of, ...more }: Partial<BodyOf<'join'>> & { of?: string } = {}): Tx {
    const { chain } = this;
    const { chainId } = chain.at.chain;
    const credit = of && {
      creditOf: chain.id(person(of)),
      consent: chain.signBytes(person(of), consentBytes(chainId, 'credit', chain.id(person(who)))),
    };
    const rest = { creditOf: undefined, consent: undefined, beaconKey: NONE, beaconProof: NONE };
    const names = { name: who, organisation: `${who}'s` };
    return chain.tx(person(who), 'join', { market: '', ...names, ...rest, ...credit, ...more });
  }

  leave(who: string, by = who, allowSmall = false): Tx {
    const validator = this.chain.id(person(who));
    const body = { market: '', validator, reason: 'silent', allowSmall };
    return this.chain.tx(person(by), 'leave', body);
  }

  newKey(who: string, next: string): Tx {
    const { chain } = this;
    const message = consentBytes(chain.at.chain.chainId, 'newKey', chain.id(person(who)));
    const consent = chain.signBytes(person(next), message);
    const body = { publicKey: person(next).key, beaconKey: NONE, beaconProof: NONE, consent };
    return chain.tx(person(who), 'newKey', { market: '', ...body });
  }

  votes(change: Tx, who: readonly string[]): readonly Tx[] {
    const body = { market: '', change: change.id, yes: true };
    return who.map((name) => this.chain.tx(person(name), 'approve', body));
  }

  /** Proposed, and voted for by as many of four as it takes. */
  carryOut(change: Tx): void {
    const others = this.validators.filter(
      (name) => !equalBytes(this.chain.id(person(name)), change.sender),
    );
    this.block([change]);
    this.block(this.votes(change, others.slice(0, others.length < 4 ? 2 : 3)));
  }

  names(): readonly string[] {
    const { chain } = this;
    return validatorsOf(chain.world(), chain.at.chain, this.timeMs)
      .map(({ name }) => name)
      .sort();
  }
}

const rootOf = (chain: TestChain) => {
  const { validators } = chain.world().get(NETWORK, '') ?? assert.fail('no network');
  return setRootOf(setListRoot(validators), beaconListRoot(validators));
};

test('a household becomes a validator: it counts two heights later, and headers say so', () => {
  const village = new Community(['v1', 'v2', 'v3', 'v4'], ['ann', 'bob']);
  const { chain } = village;
  const before = rootOf(chain);
  const join = village.join('ann');
  village.refused(village.join('v1'), 'ALREADY_VALIDATOR');
  village.refused(village.join('ann', { of: 'bob', consent: new Uint8Array(64) }), 'BAD_SIGNATURE');
  village.carryOut(join);
  assert.deepEqual(village.names(), ['v1', 'v2', 'v3', 'v4']);
  assertRestores(chain);
  const next = village.block();
  assert.deepEqual([next.setRoot, equalBytes(next.nextSetRoot, before)], [before, false]);
  assert.deepEqual(village.names(), ['ann', 'v1', 'v2', 'v3', 'v4']);
  assert.equal(chain.world().entries(COMING).length, 0);
  assert.deepEqual([next.nextSetRoot, village.block().setRoot], [rootOf(chain), rootOf(chain)]);
  village.refused(village.join('bob', { of: 'ann' }), 'CREDIT_TAKEN');
  village.refused(village.join('bob', { of: 'v1' }), 'CREDIT_TAKEN');
  for (const name of ['v1', 'centre']) village.refused(village.join('bob', { name }), 'NAME_TAKEN');
  village.refused(village.join('bob'), 'SET_LIMIT');
  village.nextDay();
  village.refused(village.join('bob', { name: 'v1 ' }), 'BAD_TEXT');
  village.block([village.join('bob')]);
});

test('validators that are suspended or expired have their say, and can be let back in', () => {
  const village = new Community(['v1', 'v2', 'v3', 'v4'], ['ann']);
  const { chain } = village;
  const centre = person('centre');
  const of = (who: string) => ({ market: '', account: chain.id(person(who)) });
  village.block(
    ['v1', 'v2', 'v3', 'v4'].map((who) => chain.tx(centre, 'suspend', { ...of(who), reason: '' })),
  );
  village.carryOut(village.join('ann'));
  village.block();
  assert.equal(village.names().length, 5);
  const expiresMs = village.timeMs + 5000n;
  village.block([
    chain.tx(centre, 'admit', {
      ...{ market: '', publicKey: person('guest').key, role: 'full', organisation: '' },
      ...{ pMaxImportW: 0n, pMaxExportW: 0n, green: false, node: '' },
      ...{ expiresMs: expiresMs as never, commitment: undefined },
    }),
  ]);
  village.timeMs = expiresMs;
  village.refused(village.join('guest'), 'SUSPENDED');
  village.block([chain.tx(centre, 'readmit', of('guest'))]);
  village.refused(village.join('guest'), 'SET_LIMIT');
  village.refused(chain.tx(centre, 'readmit', of('guest')), 'ALREADY_ADMITTED');
});

test('the credit of a household counts while it is admitted', () => {
  const village = new Community(['v1', 'v2', 'v3', 'v4'], ['ann', 'bob']);
  const { chain } = village;
  village.carryOut(village.join('bob', { of: 'ann' }));
  village.block();
  const bob = () =>
    validatorsOf(chain.world(), chain.at.chain, village.timeMs).find(({ name }) => name === 'bob');
  const ann = { market: '', account: chain.id(person('ann')) };
  const seen = () => [bob()?.eligible, bob()?.suspended];
  assert.deepEqual(seen(), [true, false]);
  village.block([chain.tx(person('centre'), 'suspend', { ...ann, reason: 'moved' })]);
  assert.deepEqual(seen(), [false, false]);
  village.block([chain.tx(person('centre'), 'readmit', ann)]);
  assert.deepEqual(seen(), [true, false]);
});

test('one that is silent goes, and a new key has the credit and the record of the old one', () => {
  const village = new Community(['v1', 'v2', 'v3', 'v4'], ['ann']);
  const { chain } = village;
  village.refused(village.leave('v4', 'ann'), 'NOT_ALLOWED');
  village.refused(village.leave('ann', 'v1'), 'NO_VALIDATOR');
  village.refused(village.leave('v4', 'v1'), 'SET_SMALL');
  const changed = village.newKey('v2', 'v2 new');
  village.carryOut(changed);
  village.block();
  const id = chain.id(person('v2 new'));
  const { validators } = chain.world().get(NETWORK, '') ?? assert.fail();
  const found = validators.find((one) => equalBytes(one.id, id));
  assert.deepEqual(found?.creditOf, id);
  assert.equal(chain.world().get(ACCOUNTS, id)?.role, 'full');
  // A key that was stolen is suspended, and costs its successor nothing.
  const old = { market: '', account: chain.id(person('v2')) };
  village.block([chain.tx(person('centre'), 'suspend', { ...old, reason: 'stolen' })]);
  const drawn = validatorsOf(chain.world(), chain.at.chain, village.timeMs);
  assert.ok(drawn.every(({ eligible }) => eligible));
  village.refused(village.leave('v4', 'v1', true), 'SET_LIMIT');
  village.nextDay();
  village.validators = ['v1', 'v2 new', 'v3', 'v4'];
  village.carryOut(village.leave('v4', 'centre', true));
  village.block();
  assert.deepEqual(village.names(), ['v1', 'v2', 'v3']);
  assertRestores(chain);
});

test('consensus 8.5i: a sole validator promotes three full nodes in one block', () => {
  const village = new Community(['v1'], ['ann']);
  const { chain } = village;
  const admit = (name: string): Tx =>
    chain.tx(person('centre'), 'admit', {
      ...{ market: '', publicKey: person(name).key, role: 'full', organisation: '', node: '' },
      ...{ pMaxImportW: 0n, pMaxExportW: 0n, green: false },
      ...{ expiresMs: 0n as never, commitment: undefined },
    });
  const promote = (who: readonly string[], names = who, by = 'v1'): Tx => {
    const accounts = who.map((name) => chain.id(person(name)));
    return chain.tx(person(by), 'promote', { market: '', accounts, names });
  };
  village.block(['a', 'b', 'c', 'd', 'e'].map(admit));
  const three = ['a', 'b', 'c'];
  village.refused(promote(['a', 'b']), 'SET_SMALL');
  village.refused(promote(three, three, 'a'), 'NOT_ALLOWED');
  village.refused(promote(['a', 'b', 'ann']), 'NOT_ALLOWED');
  village.refused(promote(['a', 'b', 'nobody']), 'UNKNOWN_ACCOUNT');
  village.refused(promote(['a', 'b', 'a'], three), 'ALREADY_VALIDATOR');
  village.refused(promote(three, ['a', 'b', 'a']), 'NAME_TAKEN');
  village.refused(promote(three, ['a', 'b', 'centre']), 'NAME_TAKEN');
  village.refused(promote(three, ['a', 'b']), 'BAD_TEXT');
  village.block([promote(three)]);
  assert.deepEqual(village.names(), ['v1']);
  village.refused(promote(['d']), 'SET_LIMIT');
  village.block();
  assert.deepEqual(village.names(), [...three, 'v1']);
  assertRestores(chain);

  // From four on, the daily limit and the validators' votes apply as they do to `join`.
  village.validators = ['v1', ...three];
  village.nextDay();
  village.refused(promote(['d', 'e']), 'SET_LIMIT');
  village.block([promote(['e'], ['e'], 'centre')]);
  village.block();
  assert.deepEqual(village.names(), [...three, 'v1']);
  village.carryOut(promote(['d']));
  village.block();
  assert.deepEqual(village.names(), [...three, 'd', 'v1']);
});

test('consensus 8.5i: earlier rules have no promotion', () => {
  for (const format of [1, 2, 3, 4, 5]) {
    const chain = new TestChain(testGenesis([], { format }), QUICK);
    const tx = chain.tx(person('centre'), 'promote', { market: '', accounts: [], names: [] });
    assertRefused(chain, { tx, timeMs: 4000n, code: 'NOT_SUPPORTED' });
  }
});
