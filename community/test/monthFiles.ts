// What an operator of 20 members drops on the console: a member list, the DSO's reports and a bank
// statement. From 10:00 to 14:00 the roofs cover all demand, so each invoice follows by hand.
import { composeIBAN } from 'ibantools';

export const MEMBERS = 20;
export const PRODUCERS = 5;
/** The last year. Its values are neither in the future nor past their retention. */
export const YEAR = new Date().getUTCFullYear() - 1;
/** For `busbar setup`, whose default would be a year later if New Year came during the test. */
export const FIRST_TARIFF = ['--from', `${YEAR}-01-01`];
export const MARKUP_NAME = '=1+1 <b>&"Member 20"</b>';

const NUMBERS = Array.from({ length: MEMBERS }, (_, i) => i + 1);
const QUARTER_MS = 900_000;

export const nameMember = (n: number): string =>
  n === MEMBERS ? MARKUP_NAME : `Member ${String(n).padStart(2, '0')}`;
export const createIban = (n: number): string =>
  composeIBAN({ countryCode: 'AT', bban: String(7000 + n).padStart(16, '0') }) ?? '';
export const namePoint = (n: number, isRoof = false): string =>
  `AT009999${String(isRoof ? 500 + n : 100 + n).padStart(25, '0')}`;

export const COMMUNITY = {
  address: 'Main Road 1\n1234 Town',
  iban: createIban(0),
  creditorId: 'AT61ZZZ01234567890',
};

/** In each quarter of an hour. */
export const computeDemandWh = (n: number): number => 100 + 10 * n;

/** Of `days` days with 16 sunny intervals each, at 12 cents. */
export const computeCents = (n: number, days: number): number =>
  Math.round((days * 16 * computeDemandWh(n) * 12) / 1000);

const POINTS = NUMBERS.flatMap((n) =>
  [false, true].filter((isRoof) => !isRoof || n <= PRODUCERS).map((isRoof) => ({ n, isRoof })),
);

export function formatMemberList(): string {
  const head = 'member number,name,address,mail,iban,mandate,mandate date,point,direction,from';
  const rows = POINTS.map(({ n, isRoof }) => [
    ...[n, `"${nameMember(n).replaceAll('"', '""')}"`, `Side Road ${n}a`, `m${n}@example.org`],
    ...[createIban(n), `MANDATE-${n}`, `${YEAR}-03-01`, namePoint(n, isRoof)],
    ...[isRoof ? 'generation' : 'consumption', `${YEAR}-04-01`],
  ]);
  return `${[head, ...rows.map((row) => row.join())].join('\n')}\n`;
}

/** In the layout of the Austrian EDA portal. The member `doubled` used twice as much. */
export function formatReport(firstDay: string, days: number, doubled?: number): string {
  const formatRow = (label: string, format: (point: (typeof POINTS)[number]) => string): string =>
    [label, ...POINTS.map(format)].join(';');
  const values = Array.from({ length: days * 96 }, (_, i) => {
    const time = new Date(Date.parse(firstDay) + i * QUARTER_MS).toISOString();
    const isSunny = i % 96 >= 40 && i % 96 < 56;
    const label = `${time.slice(0, 10).split('-').reverse().join('.')} ${time.slice(11, 19)}`;
    return formatRow(label, ({ n, isRoof }) => {
      const wh = isRoof ? Number(isSunny) * 2000 : computeDemandWh(n) * (n === doubled ? 2 : 1);
      return `${(wh / 1000).toFixed(3).replace('.', ',')};L1`;
    });
  });
  const head = [
    formatRow('MeteringpointID', ({ n, isRoof }) => `${namePoint(n, isRoof)};MM`),
    formatRow('Energy direction', ({ isRoof }) => (isRoof ? 'GENERATION;' : 'CONSUMPTION;')),
    formatRow('Metering Interval', () => 'QH;'),
    formatRow('Metercode', ({ isRoof }) =>
      isRoof
        ? 'Gesamte gemeinschaftliche Erzeugung [KWH];'
        : 'Gesamtverbrauch lt. Messung (bei Teilnahme gem. Erzeugung) [KWH];',
    ),
  ];
  return `${[...head, ...values].join('\r\n')}\r\n`;
}

export interface Transfer {
  readonly endToEndId: string;
  readonly amount: string;
  readonly iban: string;
}

/** The transactions of a pain.008 or pain.001 file. */
export function listTransfers(xml: string): Transfer[] {
  return [...xml.matchAll(/<(DrctDbtTxInf|CdtTrfTxInf)>(.*?)<\/\1>/gs)].map(([, , text = '']) => {
    const read = (name: string) => new RegExp(`<${name}[^>]*>([^<]*)`).exec(text)?.[1] ?? '';
    return { endToEndId: read('EndToEndId'), amount: read('InstdAmt'), iban: read('IBAN') };
  });
}

export interface Booking extends Transfer {
  readonly kind: 'debit' | 'payout' | 'return';
  /** By default the day of the statement. */
  readonly bookedOn?: string;
}

/** camt.053.001.08, with one entry for each booking. */
export function formatStatement(
  bookings: readonly Booking[],
  day = new Date().toISOString().slice(0, 10),
): string {
  const entries = bookings.map(({ kind, endToEndId, amount, bookedOn = day }) => {
    const direction = kind === 'debit' ? 'CRDT' : 'DBIT';
    const money = `<Amt Ccy="EUR">${amount}</Amt><CdtDbtInd>${direction}</CdtDbtInd>`;
    const reason = kind === 'return' ? '<RtrInf><Rsn><Cd>AM04</Cd></Rsn></RtrInf>' : '';
    return `<Ntry>${money}<Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>${bookedOn}</Dt></BookgDt>
      <AcctSvcrRef>${kind}-${endToEndId}</AcctSvcrRef><BkTxCd/><NtryDtls><TxDtls>
      <Refs><EndToEndId>${endToEndId}</EndToEndId></Refs>${money}${reason}
      </TxDtls></NtryDtls></Ntry>`;
  });
  return `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt>
<GrpHdr><MsgId>1</MsgId><CreDtTm>${day}T20:00:00</CreDtTm></GrpHdr>
<Stmt><Id>1</Id><Acct><Id><IBAN>${COMMUNITY.iban}</IBAN></Id></Acct>${entries.join('\n')}</Stmt>
</BkToCstmrStmt></Document>`;
}
