// Founds the communities that keepCommunities.ts and keepHomes.ts record.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as files from '../../community/test/monthFiles.js';
import { until } from '../support/until.js';
import type { Community } from './community.js';

export const LANGUAGES = ['en', 'de', 'zh'] as const;
/** The end of April 2026 in Vienna. */
export const MONTH_END_MS = Date.parse('2026-04-30T22:00:00Z');
export const SETUP = [
  '--name',
  'Linden & <Co>',
  '--country',
  'AT',
  '--port',
  '0',
  '--host',
  '127.0.0.1',
];

export async function foundPrepaid(community: Community): Promise<void> {
  const prices = ['--price', '0.19', '--feed-in', '0.08', '--retail', '0.30'];
  await community.start(...SETUP, '--market', 'metered', ...prices, '--interval', '60');
}

export async function admitHome(community: Community, n: number, money: string): Promise<void> {
  const { site } = community;
  const name = files.nameMember(n);
  const mandate = { iban: files.createIban(n), mandate: `MANDATE-${n}`, mandateDate: '2026-03-01' };
  const contact = { name, address: `Side Road ${n}a`, language: LANGUAGES[n - 1] ?? 'en' };
  await site.call('members_save', { details: { ...contact, ...mandate } });
  const limits = { maxImport: '17', maxExport: '10', money };
  const { file, fileName } = await site.call('members_invite', { name, ...limits });
  writeFileSync(join(community.parent, fileName), file);
  const meter = ['--number', `1ABC001234567${n}`, '--import', '0', '--export', '0'];
  const joined = community.run('home', 'join', fileName, '--dir', `home-${n}`, ...meter);
  const { number, digits } = await until(
    'a request to join',
    async () => (await site.call('members_invitations', {})).requests[0],
  );
  await site.call('members_admit', { number, digits });
  await joined;
}
