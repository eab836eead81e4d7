// What grid operators deliver to a community's inbox: Austrian and Swiss documents with meter data
// (docs/reference/sources.md), and the mails that carry them.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { findDayStart, readClock } from '../../bills/src/calendar.js';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { printMinimal } from '../../core/src/decimal.js';
import { MINUTE_MS } from '../../core/src/time.js';
import type { Direction } from '../../market/src/sharing/model.js';

const VIENNA = 'Europe/Vienna';
const ZURICH = 'Europe/Zurich';
const EDA_SCHEMAS = 'http://www.ebutilities.at/schemata/customerprocesses';
const XML_DECLARATION = '<?xml version="1.0" encoding="UTF-8"?>';

const SDAT_PRODUCTS = {
  metered: '<rsm:ebIXCode>8716867000030</rsm:ebIXCode>',
  shared: '<rsm:VSENationalCode>2404050010123</rsm:VSENationalCode>',
  residual: '<rsm:VSENationalCode>2404050010124</rsm:VSENationalCode>',
};

interface Delivery {
  readonly direction: Direction;
  /** Whole Wh for each interval from local midnight on. Clock changes alter a day's count. */
  readonly values: readonly (number | bigint)[];
  /** The version of the document, at a whole second. */
  readonly createdMs: number;
  /** 15 by default. */
  readonly intervalMinutes?: number;
}

export interface ConsumptionRecordOptions extends Delivery {
  readonly point: string;
  /** Such as 2026-04-01. */
  readonly day: string;
  /** Further series by their meter codes, such as the shares. */
  readonly others?: Readonly<Record<string, readonly number[]>>;
  /** L1 by default. */
  readonly quality?: string;
}

export interface SdatE31Options extends Delivery {
  /** Such as 2026-04-01. */
  readonly firstDay: string;
  /** By default all energy that was metered. */
  readonly product?: keyof typeof SDAT_PRODUCTS;
  /** The quality code of each value. */
  readonly condition?: number;
  readonly community?: string;
}

export interface SdatE66Options extends SdatE31Options {
  readonly point: string;
}

export interface MailOptions {
  readonly from: string;
  readonly subject: string;
  readonly attachments: readonly { readonly name: string; readonly bytes: Uint8Array }[];
  /** Whole header lines, which come first and in this order. */
  readonly headers?: readonly string[];
}

const formatKwh = (wh: number | bigint): string => printMinimal(BigInt(wh), 3);
const formatUtc = (ms: number): string => new Date(ms).toISOString().replace('.000Z', 'Z');

/** Equal deliveries get equal identifiers, so that a test can repeat one byte for byte. */
const computeId = (...parts: readonly unknown[]): string =>
  createHash('sha256').update(parts.join('\n')).digest('hex').slice(0, 24);

function formatVersion(createdMs: number): string {
  assert.equal(createdMs % 1000, 0, 'the reader drops milliseconds: give createdMs whole seconds');
  return formatUtc(createdMs);
}

export function formatViennaTime(ms: number): string {
  const clockMs = readClock(VIENNA, ms);
  return formatUtc(clockMs).replace('Z', `+0${(clockMs - ms) / (60 * MINUTE_MS)}:00`);
}

/** Austria's CR_MSG document with the metered energy of one point on one day. */
export function createConsumptionRecord(options: ConsumptionRecordOptions): Buffer {
  const { point, direction, day, values, createdMs, intervalMinutes = 15 } = options;
  const interval = { 15: 'QH', 60: 'H' }[intervalMinutes] ?? 'V';
  const startMs = findDayStart(VIENNA, parseDay(day));
  const lengthMs = findDayStart(VIENNA, parseDay(day) + 1) - startMs;
  const count = lengthMs / (intervalMinutes * MINUTE_MS);
  assert.ok(values.length <= count, `${day} has only ${count} intervals in ${VIENNA}`);
  const times = Array.from({ length: values.length + 1 }, (_, index) =>
    formatViennaTime(startMs + index * intervalMinutes * MINUTE_MS),
  );
  const formatSeries = ([code, series]: readonly [string, Delivery['values']]): string => {
    const positions = series.map(
      (wh, index) =>
        `<cr:EP><cr:DTF>${times[index]}</cr:DTF><cr:DTT>${times[index + 1]}</cr:DTT>` +
        `<cr:MM>${options.quality ?? 'L1'}</cr:MM><cr:BQ>${formatKwh(wh)}</cr:BQ></cr:EP>`,
    );
    return `<cr:EnergyData MeterCode="${code}" UOM="KWH">
${positions.join('\n')}
</cr:EnergyData>`;
  };
  const code = direction === 'consumption' ? '1-1:1.9.0 G.01' : '1-1:2.9.0 G.01';
  const id = computeId(point, direction, day, createdMs, values);
  return Buffer.from(`${XML_DECLARATION}
<cr:ConsumptionRecord xmlns:cr="${EDA_SCHEMAS}/consumptionrecord/01p41"
  xmlns:ct="${EDA_SCHEMAS}/common/types/01p20">
<cr:MarketParticipantDirectory DocumentMode="PROD" Duplicate="false" SchemaVersion="01.41">
<ct:RoutingHeader>
<ct:Sender AddressType="ECNumber"><ct:MessageAddress>AT009999</ct:MessageAddress></ct:Sender>
<ct:Receiver AddressType="ECNumber"><ct:MessageAddress>RC999999</ct:MessageAddress></ct:Receiver>
<ct:DocumentCreationDateTime>${formatVersion(createdMs)}</ct:DocumentCreationDateTime>
</ct:RoutingHeader>
<ct:Sector>01</ct:Sector>
<cr:MessageCode>DATEN_CRMSG</cr:MessageCode>
</cr:MarketParticipantDirectory>
<cr:ProcessDirectory>
<ct:MessageId>AT009999M${id}</ct:MessageId>
<ct:ConversationId>AT009999C${id}</ct:ConversationId>
<ct:ProcessDate>${formatViennaTime(createdMs).slice(0, 10)}</ct:ProcessDate>
<ct:MeteringPoint>${point}</ct:MeteringPoint>
<cr:Energy>
<cr:MeteringReason>00</cr:MeteringReason>
<cr:MeteringPeriodStart>${times[0]}</cr:MeteringPeriodStart>
<cr:MeteringPeriodEnd>${times.at(-1)}</cr:MeteringPeriodEnd>
<cr:MeteringIntervall>${interval}</cr:MeteringIntervall>
<cr:NumberOfMeteringIntervall>${values.length}</cr:NumberOfMeteringIntervall>
${Object.entries({ [code]: values, ...options.others })
  .map(formatSeries)
  .join('\n')}
</cr:Energy>
</cr:ProcessDirectory>
</cr:ConsumptionRecord>
`);
}

interface SdatKind {
  readonly name: string;
  readonly version: number;
  readonly type: string;
  /** The elements that say whose energy the values are, before and after the product. */
  readonly subject: string;
  readonly criteria?: string;
}

function createSdat(options: SdatE31Options, kind: SdatKind): Buffer {
  const { direction, firstDay, values, createdMs, intervalMinutes = 15 } = options;
  const { name, version, type, subject, criteria = '' } = kind;
  const { product = 'metered', condition, community = '109999-000001' } = options;
  const quality = condition === undefined ? '' : `<rsm:Condition>${condition}</rsm:Condition>`;
  const startMs = findDayStart(ZURICH, parseDay(firstDay));
  const endMs = startMs + values.length * intervalMinutes * MINUTE_MS;
  const observations = values.map(
    (wh, index) =>
      `<rsm:Observation><rsm:Position><rsm:Sequence>${index + 1}</rsm:Sequence></rsm:Position>` +
      `<rsm:Volume>${formatKwh(wh)}</rsm:Volume>${quality}</rsm:Observation>`,
  );
  return Buffer.from(`${XML_DECLARATION}
<rsm:${name}_${version} xmlns:rsm="http://www.strom.ch">
<rsm:${name}_HeaderInformation>
<rsm:InstanceDocument>
<rsm:DocumentID>${computeId(subject, direction, firstDay, createdMs, values)}</rsm:DocumentID>
<rsm:DocumentType listAgencyID="260"><rsm:ebIXCode>${type}</rsm:ebIXCode></rsm:DocumentType>
<rsm:Creation>${formatVersion(createdMs)}</rsm:Creation>
<rsm:Status>9</rsm:Status>
</rsm:InstanceDocument>
</rsm:${name}_HeaderInformation>
<rsm:MeteringData>
<rsm:Interval>
<rsm:StartDateTime>${formatUtc(startMs)}</rsm:StartDateTime>
<rsm:EndDateTime>${formatUtc(endMs)}</rsm:EndDateTime>
</rsm:Interval>
<rsm:Resolution>
<rsm:Resolution>${intervalMinutes}</rsm:Resolution><rsm:Unit>MIN</rsm:Unit>
</rsm:Resolution>
${subject}
<rsm:Product>
<rsm:ID>${SDAT_PRODUCTS[product]}</rsm:ID><rsm:MeasureUnit>KWH</rsm:MeasureUnit>
</rsm:Product>${criteria}
<rsm:Community><rsm:CommunityID>${community}</rsm:CommunityID></rsm:Community>
${observations.join('\n')}
</rsm:MeteringData>
</rsm:${name}_${version}>
`);
}

/** The Swiss document with the metered energy of one point on any number of days. */
export function createSdatE66(options: SdatE66Options): Buffer {
  const tag = `${options.direction === 'consumption' ? 'Consumption' : 'Production'}MeteringPoint`;
  const id = `<rsm:VSENationalID>${options.point}</rsm:VSENationalID>`;
  const subject = `<rsm:${tag}>${id}</rsm:${tag}>`;
  return createSdat(options, { name: 'ValidatedMeteredData', version: 16, type: 'E66', subject });
}

/** The Swiss document with the totals of all points in one direction. It names no point. */
export function createSdatE31(options: SdatE31Options): Buffer {
  const code = options.direction === 'consumption' ? 'E17' : 'E18';
  const flow = `<rsm:FlowCharacteristic>${code}</rsm:FlowCharacteristic>`;
  return createSdat(options, {
    name: 'AggregatedMeteredData',
    version: 13,
    type: 'E31',
    subject: '<rsm:MeteringGridArea><rsm:EICID>12Y-9999999999-X</rsm:EICID></rsm:MeteringGridArea>',
    criteria: `<rsm:AggregationCriteria>${flow}</rsm:AggregationCriteria>`,
  });
}

/** Returns a raw MIME mail. Header values are written as given, in UTF-8. */
export function composeMail({ from, subject, attachments, headers = [] }: MailOptions): string {
  const boundary = '=_part';
  const parts = attachments.flatMap(({ name, bytes }) => [
    `--${boundary}`,
    'Content-Type: application/octet-stream',
    `Content-Disposition: attachment; filename="${name.replace(/["\\]/g, '\\$&')}"`,
    'Content-Transfer-Encoding: base64',
    '',
    Buffer.from(bytes).toString('base64').replace(/.{76}/g, '$&\r\n'),
  ]);
  return [
    ...headers,
    `From: ${from}`,
    'To: inbox@example.org',
    `Subject: ${subject}`,
    'Date: Thu, 01 Jan 2026 00:00:00 +0000',
    `Message-ID: <${computeId(from, subject, headers, parts)}@example.org>`,
    'MIME-Version: 1.0',
    `Content-Type: multipart/mixed; boundary="${boundary}"`,
    '',
    `--${boundary}`,
    'Content-Type: text/plain; charset=utf-8',
    '',
    'This message was sent automatically.',
    ...parts,
    `--${boundary}--`,
    '',
  ].join('\r\n');
}
