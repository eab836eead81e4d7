// The reference of file formats: the text of formats.md, then tables of the shipped profiles.
import { readFileSync } from 'node:fs';
import { listBankProfiles } from '../../formats/src/bank/mapping.js';
import { listMemberProfiles } from '../../formats/src/members/profile.js';
import { listMeterProfiles } from '../../formats/src/portal/profile.js';
import { listPriceProfiles } from '../../formats/src/prices/profile.js';
import { code, type Page, table } from './markdown.js';

/** Its links are relative to docs/reference. */
const TEXT_FILE = 'tools/docs/formats.md';

interface Source {
  readonly id: string;
  readonly name: string;
  readonly country: string;
  readonly tried: boolean;
  readonly direction?: 'point' | undefined;
}

function listSources(title: string, sources: readonly Source[]): string[] {
  const rows = sources
    .toSorted((a, b) => `${a.country} ${a.id}`.localeCompare(`${b.country} ${b.id}`, 'en'))
    .map(({ id, name, country, tried, direction }) => [
      country,
      direction === undefined ? name : `${name} ¹`,
      code(id),
      tried ? 'yes' : 'no',
    ]);
  return [`### ${title}`, '', ...table(['country', 'source', 'profile', 'tried'], rows)];
}

export const createSourcesPage = (): Page => ({
  file: 'sources.md',
  title: 'File formats and known sources',
  source: TEXT_FILE,
  body: [
    readFileSync(TEXT_FILE, 'utf8'),
    ...listSources('Meter data', listMeterProfiles()),
    '¹ The file does not state its direction. An import takes that of the metering point in the',
    'register, or asks.',
    '',
    ...listSources('Prices', listPriceProfiles()),
    ...listSources('Member lists', listMemberProfiles()),
    ...listSources('Bank exports', listBankProfiles()),
  ],
});
