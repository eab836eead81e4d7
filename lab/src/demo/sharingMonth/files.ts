// The input files of the sharing demo, as an operator gets them: a list of members, a tariff, and
// the DSO's reports for one June. The reports have the layout of the Austrian EDA portal.
import { join } from 'node:path';
import { composeIBAN } from 'ibantools';
import { printFixed } from '../../../../core/src/decimal.js';
import { DAY_MS } from '../../../../core/src/time.js';
import type { Direction } from '../../../../market/src/sharing/model.js';
import { makeFolder, writeText } from '../../../../formats/src/files/write.js';
import { generateProfiles, PERIODS_PER_DAY } from '../generate.js';

/** The last June that has ended: generated profiles have its sun, and it has no clock change. */
export const MONTH = `${new Date(Date.now() - 183 * DAY_MS).getUTCFullYear()}-06`;
export const ZONE = 'Europe/Vienna';
const DAYS = 30;
const DAYS_PER_REPORT = 10;
/** Generated profiles begin at 06:00, this many intervals before a midnight. */
const INTERVALS_TO_MIDNIGHT = 72;

const TARIFF = `from = ${MONTH}-01
vat = "20"
creditVat = "20"

[[group]]
name = "standard"
buy = [{ days = "sat-sun", price = "0.10" }, { price = "0.12" }]
sell = "0.09"
fees = [{ name = "Membership", per = "month", amount = "1.50" }]
`;

const METER_CODES: Readonly<Record<Direction, string>> = {
  consumption: 'Gesamtverbrauch lt. Messung (bei Teilnahme gem. Erzeugung) [KWH]',
  generation: 'Gesamte gemeinschaftliche Erzeugung [KWH]',
};

interface Point {
  readonly id: string;
  readonly member: number;
  readonly direction: Direction;
  readonly wh: readonly bigint[];
}

function generatePoints(members: number, seed: number): readonly Point[] {
  const { homes } = generateProfiles({ seed, homes: members, days: DAYS + 1 });
  return homes
    .flatMap(({ hasPv, importWh, exportWh }, index): Omit<Point, 'id'>[] => {
      const consumption = { member: index + 1, direction: 'consumption', wh: importWh } as const;
      if (!hasPv) return [consumption];
      return [consumption, { member: index + 1, direction: 'generation', wh: exportWh }];
    })
    .map((point, index) => ({
      ...point,
      id: `AT009999${String(index + 1).padStart(25, '0')}`,
      wh: point.wh.slice(INTERVALS_TO_MIDNIGHT),
    }));
}

function formatLocalTime(interval: number): string {
  const text = new Date(Date.parse(MONTH) + (interval * DAY_MS) / PERIODS_PER_DAY).toISOString();
  return `${text.slice(0, 10).split('-').reverse().join('.')} ${text.slice(11, 19)}`;
}

/** A provisional report (quality L3) has the DSO's first estimate, which is a tenth too low. */
function formatReport(points: readonly Point[], firstDay: number, isProvisional = false): string {
  const formatRow = (label: string, format: (point: Point) => string): string =>
    [label, ...points.map(format)].join(';');
  const values = Array.from({ length: DAYS_PER_REPORT * PERIODS_PER_DAY }, (_, row) => {
    const interval = firstDay * PERIODS_PER_DAY + row;
    return formatRow(formatLocalTime(interval), ({ wh }) => {
      const value = ((wh[interval] ?? 0n) * (isProvisional ? 9n : 10n)) / 10n;
      return `${printFixed(value, 3).replace('.', ',')};${isProvisional ? 'L3' : 'L1'}`;
    });
  });
  const header = [
    formatRow('MeteringpointID', ({ id }) => `${id};MM`),
    formatRow('Energy direction', ({ direction }) => `${direction.toUpperCase()};`),
    formatRow('Metering Interval', () => 'QH;'),
    formatRow('Metercode', ({ direction }) => `${METER_CODES[direction]};`),
  ];
  return `${[...header, ...values].join('\r\n')}\r\n`;
}

/** No bank has the code 00000. */
const createIban = (account: number): string =>
  composeIBAN({ countryCode: 'AT', bban: String(account).padStart(16, '0') }) ?? '';

export const COMMUNITY = {
  name: 'Linden Energy Community',
  address: 'Linden Road 1\n1234 Lindenhof',
  country: 'AT',
  vatId: 'ATU00000000',
  iban: createIban(1000),
  creditorId: 'AT61ZZZ01234567890',
  mail: 'office@community.example',
};

/** Producers take these in turn, because only a producer's VAT status changes a document. */
const PRODUCERS = [
  { vat: 'private', names: ['Garden House', 'Corner House', 'Old Mill', 'Hill House'] },
  { vat: 'liable', names: ['Bakery', 'Dairy Farm', 'Joinery', 'Village Inn'] },
  { vat: 'exempt', names: ['Bicycle Workshop', 'Sports Club', 'Pottery', 'Music School'] },
] as const;
/** Every so many members have no mandate, so that their invoices show a payment code. */
const TRANSFER_EVERY = 5;

function formatMembers(points: readonly Point[]): string {
  const producers = points.filter(({ direction }) => direction === 'generation');
  const rows = points.map(({ member, id, direction }) => {
    const place = producers.findIndex((point) => point.member === member);
    const kind = place < 0 ? undefined : PRODUCERS[place % PRODUCERS.length];
    const name = kind?.names[Math.floor(place / PRODUCERS.length)] ?? `Household ${member}`;
    const vat = kind?.vat ?? 'private';
    const vatId = vat === 'private' ? '' : `ATU${String(member).padStart(8, '0')}`;
    const mandate = member % TRANSFER_EVERY === 0 ? ['', ''] : [`M-${member}`, `${MONTH}-01`];
    const address = [`Linden Road ${member + 1}`, '1234', 'Lindenhof'];
    const contact = [member, name, ...address, `member${member}@community.example`];
    const bank = [createIban(1000 + member), ...mandate];
    return [...contact, ...bank, vat, vatId, id, direction, `${MONTH}-01`].join();
  });
  const contact = 'member number,name,street,postcode,city,mail';
  const head = `${contact},iban,mandate,mandate date,vat,vat id,point,direction,from`;
  return `${[head, ...rows].join('\n')}\n`;
}

/** Writes members.csv, tariff.toml, and the DSO's reports in the folders `first` and `late`. */
export function writeMonthFiles(dir: string, members: number, seed: number): void {
  const points = generatePoints(members, seed);
  const lastDays = DAYS - DAYS_PER_REPORT;
  const files: Readonly<Record<string, string>> = {
    'members.csv': formatMembers(points),
    'tariff.toml': TARIFF,
    'first/days-01-10.csv': formatReport(points, 0),
    'first/days-11-20.csv': formatReport(points, DAYS_PER_REPORT),
    'first/days-21-30-provisional.csv': formatReport(points, lastDays, true),
    'late/days-21-30.csv': formatReport(points, lastDays),
  };
  for (const folder of ['first', 'late']) makeFolder(join(dir, folder));
  for (const [name, text] of Object.entries(files)) writeText(join(dir, name), text);
}
