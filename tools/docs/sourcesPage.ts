// The table of the sources that Busbar knows, from the shipped profiles.
import { listBankProfiles } from '../../formats/src/bank/mapping.js';
import { listMemberProfiles } from '../../formats/src/members/profile.js';
import { listMeterProfiles } from '../../formats/src/portal/profile.js';
import { listPriceProfiles } from '../../formats/src/prices/profile.js';
import { code, type Page, table } from './markdown.js';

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
  return [`## ${title}`, '', ...table(['country', 'source', 'profile', 'tried'], rows)];
}

export const createSourcesPage = (): Page => ({
  file: 'sources.md',
  title: 'Known sources',
  source: 'formats/profiles',
  body: [
    'Busbar recognises these downloads by their titles. "Tried" says whether the profile has read',
    'a file that the sender wrote, in at least one of its variants. The others follow the',
    "sender's documentation, or programs that read its files. The",
    '[formats of DSOs](../operators/meter-data.md) need no profile, and',
    '[Profiles](../developers/profiles.md) shows how to describe another source.',
    '',
    ...listSources('Meter data', listMeterProfiles()),
    '¹ The file does not state its direction. An import takes that of the metering point in the',
    'register, or asks.',
    '',
    ...listSources('Prices', listPriceProfiles()),
    ...listSources('Member lists', listMemberProfiles()),
    ...listSources('Bank exports', listBankProfiles()),
  ],
});
