// A bank's table and a member list whose titles mean nothing to Busbar. A release saves a mapping
// for each, by which today's build must read the next file.
import assert from 'node:assert/strict';
import type { TestConsole } from '../../community/test/console.js';
import { nameMember } from '../../community/test/monthFiles.js';

const uploadBankTable = (site: TestConsole, row: string): Promise<string> =>
  site.upload('account.csv', `Field A;Field B;Field C\n${row}\n`);

const uploadMemberList = (site: TestConsole, mail: string): Promise<string> =>
  site.upload('club.csv', `Field D;Field E;Field F\n5;${nameMember(5)};${mail}\n`);

export async function saveMappings(site: TestConsole): Promise<void> {
  await site.call('bank_import', {
    upload: await uploadBankTable(site, '05/01/2026;3,21;Account fee'),
    mapping: { columns: ['date', 'amount', 'text'], dateOrder: 'mdy', isInverted: true },
  });
  await site.call('members_importList', {
    upload: await uploadMemberList(site, 'first@example.org'),
    columns: [
      { title: 'Field D', field: 'number' },
      { title: 'Field E', field: 'name' },
      { title: 'Field F', field: 'mail' },
    ],
    mayChangePayment: true,
  });
}

export async function assertMappingsRead(site: TestConsole): Promise<void> {
  const table = await uploadBankTable(site, '05/02/2026;4,56;Postage');
  const { result } = await site.call('bank_preview', { upload: table });
  assert.deepEqual(
    result?.payments.map(({ date, cents, text }) => [date, cents, text]),
    [['2026-05-02', -456n, 'Postage']],
  );
  const upload = await uploadMemberList(site, 'second@example.org');
  await site.call('members_importList', { upload, mayChangePayment: true });
  assert.equal((await site.call('members_get', { id: 5 })).details.mail, 'second@example.org');
}
