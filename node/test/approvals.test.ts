// Votes that an operator leaves to the node (consensus 8.5): what fits a rule is approved, the rest
// waits, and `why` asks for the vote.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { keyText } from '../../core/src/bytes.js';
import { CHANGES } from '../../state/src/changes/tables.js';
import { person } from '../../state/test/harness.js';
import { unvotedText } from '../src/engine/ownVote.js';
import { assertKeyUnused } from '../src/signer/assertUnused.js';
import { Cluster } from './cluster.js';

test('a node approves what its operator said, and nothing else', async () => {
  const rules = [{ kinds: ['leave'], proposers: ['v1'] }] as const;
  const cluster = new Cluster({ validators: 4, approve: { v2: rules, v3: rules } });
  try {
    // Its operator once had to speak for its key: it goes on as the others.
    await assertKeyUnused(join(cluster.dir, 'v2'), 0n);
    await cluster.startAll();
    const submit = async (who: string, kind: 'leave' | 'upgrade') => {
      const ofLeave = { validator: cluster.idOf(person('v4')), reason: 'gone', allowSmall: true };
      const body = kind === 'leave' ? ofLeave : { version: 99, height: 9000n };
      const tx = cluster.tx(person(who), kind, { market: '', ...body } as never);
      assert.equal((await cluster.nodes.get('v1')?.intake.submit(tx.bytes))?.status, 'accepted');
      return keyText(tx.id);
    };
    const byOther = await submit('centre', 'leave');
    const otherKind = await submit('v1', 'upgrade');
    const wanted = await submit('v1', 'leave');
    const changeOf = (id: string) =>
      cluster
        .world('v2')
        .entries(CHANGES)
        .find(({ key }) => keyText(key.id) === id)?.value;
    assert.ok(await cluster.until(() => changeOf(wanted)?.status === 'accepted'));
    assert.equal(changeOf(byOther)?.votes.length, 0);
    assert.equal(changeOf(otherKind)?.votes.length, 1);
    const v2 = cluster.nodes.get('v2');
    assert.match(
      v2
        ? (unvotedText(v2)
            .map(({ detail }) => detail)
            .join() ?? '')
        : '',
      /version 99/,
    );
  } finally {
    await cluster.close();
  }
});
