// Writes the sample files for docs/operators/first-month.md into the folder `busbar-sample`: three
// members, their meter data for last month, and the bank statement that settles their invoices.
// The statement fits a community in Austria whose price is 0.12, without VAT or fees.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const FOLDER = 'busbar-sample';
const ZONE = 'Europe/Vienna';
const CENTS_PER_KWH = 12;
/** No bank has the code 00000. */
const COMMUNITY_IBAN = 'AT810000000000001000';
/** From 10:00 to 16:00 the roof covers the whole demand. `wh` is for each quarter of an hour. */
const MEMBERS = [
  { name: 'Member 1', iban: 'AT540000000000001001', direction: 'consumption', wh: 125 },
  { name: 'Member 2', iban: 'AT270000000000001002', direction: 'consumption', wh: 250 },
  { name: 'Member 3', iban: 'AT970000000000001003', direction: 'generation', wh: 1000 },
];

const today = Temporal.Instant.fromEpochMilliseconds(Date.now()).toZonedDateTimeISO(ZONE);
const end = today.with({ day: 1 }).startOfDay();
const start = end.subtract({ months: 1 });
const intervals = Array.from({ length: start.until(end).total('hours') * 4 }, (_, i) =>
  start.add({ minutes: 15 * i }),
);
const isSunny = ({ hour }) => hour >= 10 && hour < 16;
const formatPoint = (index) => `AT009999${String(index + 1).padStart(25, '0')}`;
const formatEuros = (cents) => (Math.abs(cents) / 100).toFixed(2);

function formatMembers() {
  const rows = MEMBERS.map(({ name, iban, direction }, i) => {
    const mandate = [`M-${i + 1}`, start.toPlainDate()];
    return [name, `"Road ${i + 1}, 1234 Town"`, formatPoint(i), direction, iban, ...mandate].join();
  });
  return ['name,address,point,direction,iban,mandate,mandate date', ...rows].join('\n');
}

function formatMeterData() {
  const rows = intervals.flatMap((time) =>
    MEMBERS.map(({ direction, wh }, i) => {
      const kWh = direction === 'consumption' || isSunny(time) ? wh / 1000 : 0;
      return [time.toString({ timeZoneName: 'never' }), formatPoint(i), direction, kWh].join();
    }),
  );
  return ['ts,point,direction,kwh', ...rows].join('\n');
}

/** What each member pays, or with a minus what they get. */
function computeCents() {
  const sunny = intervals.filter(isSunny).length;
  const bought = MEMBERS.slice(0, -1).map(({ wh }) => (sunny * wh * CENTS_PER_KWH) / 1000);
  return [...bought, -bought.reduce((sum, cents) => sum + cents)];
}

/** In the format camt.053. An order's id is the number of its document and of the attempt. */
function formatStatement() {
  const day = today.toPlainDate();
  const entries = computeCents().map((cents, i) => {
    const direction = `<CdtDbtInd>${cents > 0 ? 'CRDT' : 'DBIT'}</CdtDbtInd>`;
    const money = `<Amt Ccy="EUR">${formatEuros(cents)}</Amt>${direction}`;
    return `<Ntry>${money}<Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>${day}</Dt></BookgDt>
  <AcctSvcrRef>SAMPLE-${i + 1}</AcctSvcrRef><BkTxCd/><NtryDtls><TxDtls>
  <Refs><EndToEndId>1-000${i + 1}.1</EndToEndId></Refs>${money}</TxDtls></NtryDtls></Ntry>`;
  });
  const balances = ['OPBD', 'CLBD'].map(
    (code) => `<Bal><Tp><CdOrPrtry><Cd>${code}</Cd></CdOrPrtry></Tp>
  <Amt Ccy="EUR">100.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>${day}</Dt></Dt></Bal>`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt>
<GrpHdr><MsgId>SAMPLE</MsgId><CreDtTm>${day}T00:00:00</CreDtTm></GrpHdr>
<Stmt><Id>1</Id><Acct><Id><IBAN>${COMMUNITY_IBAN}</IBAN></Id></Acct>
${[...balances, ...entries].join('\n')}
</Stmt></BkToCstmrStmt></Document>`;
}

const files = {
  'members.csv': formatMembers(),
  'meter-data.csv': formatMeterData(),
  'statement.xml': formatStatement(),
};
mkdirSync(FOLDER, { recursive: true });
for (const [name, text] of Object.entries(files)) {
  writeFileSync(join(FOLDER, name), `${text}\n`);
  console.log(resolve(FOLDER, name));
}
