// The ledger of a prepaid community that release 0.7.0 kept reaches agreement with its chain.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { PROGRAM } from '../../operator/src/installation.js';
import { Community, HOMES, type Recorded } from '../released/community.js';
import { unpackArchive } from '../released/stored.js';

test('the points that only the chain of 0.7.0 knows are posted, and the books agree', async (t) => {
  const parent = mkdtempSync(join(tmpdir(), 'busbar-community-'));
  unpackArchive('a219cf1', 'communities/prepaid', parent);
  const recorded: Recorded = JSON.parse(readFileSync(join(parent, 'recorded.json'), 'utf8'));
  const community = new Community(mkdtempSync(join(parent, 'new-')), PROGRAM, recorded.stoppedMs);
  t.after(async () => {
    await community.stop();
    rmSync(parent, { recursive: true, force: true });
  });
  await community.start('--restore', join(parent, 'community.backup'), '--old-machine-off');
  const { site } = community;
  const isRaised = async () =>
    (await site.call('attention', {})).some(({ kind }) => kind === 'points');
  assert.deepEqual(
    [(await site.call('points_compare', {})).isAgreed, await isRaised()],
    [false, true],
  );

  // Each invitation had an opening balance.
  assert.equal(await site.call('points_reconcile', {}), HOMES.length);
  const { isAgreed, differences, pending } = await site.call('points_compare', {});
  assert.ok(isAgreed);
  assert.equal(differences[0]?.kind, 'unbilled');
  assert.equal(pending.length, HOMES.length);
  for (const { member, cents } of pending)
    await site.call('points_settle', { member, cents, against: 'opening' });
  assert.ok(!(await isRaised()));
});
