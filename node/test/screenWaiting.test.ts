// The work that a node spends on transactions that blocks have left waiting (consensus 5b.1b).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Tx } from '../../core/src/tx.js';
import type { OnWrite } from '../../state/src/containment/supervisor.js';
import { QUICK, TestChain } from '../../state/test/harness.js';
import { describeStreet, nameHomes, SigningStreet } from '../../state/test/signingStreet.js';
import { createWaitingScreen } from '../src/faults/screenWaiting.js';

test('consensus 5b.1b: a node tries no more waiting transactions than fill a small block', () => {
  const homes = nameHomes(4);
  const street = new SigningStreet(new TestChain(describeStreet(homes), QUICK), homes);
  const countTried = (): number => {
    const waiting = homes.map((name) => street.createSignature(name));
    const tried = new Set<Tx>();
    const onWrite: OnWrite = (unit) => void (unit.kind === 'tx' && tried.add(unit.tx));
    const screen = createWaitingScreen({
      executor: { at: street.test.at, onWrite },
      mempool: { candidates: () => waiting, refuse: () => assert.fail('none has a bug') },
      faults: { report: () => assert.fail('none has a bug') },
    });
    screen();
    screen();
    return tried.size;
  };
  assert.equal(countTried(), 4);
  street.skipTallies(220n);
  assert.equal(countTried(), 2);
});
