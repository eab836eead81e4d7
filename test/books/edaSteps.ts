// A conversation with the grid operator about a newcomer's point, which ends before it has a value
// and so must leave the books as they are. `community/test/edaRandom.gate.test.ts` varies its
// answers.
import assert from 'node:assert/strict';
import { listPoints } from '../../community/src/register/points.js';
import { startEda } from '../../community/test/edaMailbox.js';
import { namePoint } from '../../community/test/mockGrid.js';
import { DOVECOT_SKIP } from '../support/dovecot.js';
import type { Step } from './books.js';

export const talkToGrid: Step = async ({ site, members }, random) => {
  if (DOVECOT_SKIP) return;
  const [eda, point, before] = [await startEda(), namePoint(900), listPoints(site.register)];
  const { id = 0 } = members[0] ?? {};
  async function exchange(): Promise<void> {
    await eda.answer();
    await site.call('eda_requestList', {});
  }
  try {
    await site.call('eda_setUp', eda.form);
    await exchange();
    const blank = { from: '', to: '', factor: '', fraction: '', rank: '' };
    await site.call('members_save', {
      id,
      points: [{ ...blank, id: point, direction: 'consumption' }],
    });
    await site.call('eda_adopt', { points: [{ point }] });
    await site.call('eda_request', {
      requests: [{ point, kind: 'register', gridOperator: 'AT009999' }],
    });
    await exchange();
    assert.equal((await site.call('member_consents', {}, id)).consents.length, 1);
    eda.grid.decline(point, random.pick([172, 173]), 'ZUSTIMMUNG_ECON');
    await exchange();
    const { points } = await site.call('eda_points', { member: id });
    assert.equal(points.find((row) => row.point === point)?.state, 'refused');
    await site.call('eda_dismiss', { id: (await site.call('eda_get', {})).requests[0]?.id ?? 0 });
    await site.call('eda_removePoint', { point });
    await site.call('eda_turnOff', {});
    for (const source of (await site.call('inbox_get', {})).sources)
      await site.call('inbox_removeSource', { id: source.id });
    assert.deepEqual(listPoints(site.register), before);
  } finally {
    await eda.stop();
  }
};
