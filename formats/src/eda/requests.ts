// Writes a community's requests to an Austrian grid operator, in the version that holds on the day.
import { crc32 } from 'node:zlib';
import { create } from 'xmlbuilder2';
import { findDayStart, findLocalDay, readClock } from '../../../bills/src/calendar.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { HOUR_MS } from '../../../core/src/time.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import { EDA_ZONE, selectVersion } from './versions.js';

/** Days are local days since 1970-01-01. All texts are letters and digits. */
export type Request = {
  readonly point: string;
  readonly day: number;
} /** `point` is empty. The list covers the days from `firstDay` until before `day`. */ & (
  | { readonly kind: 'list'; readonly firstDay: number }
  /** `day` is the last one. */
  | { readonly kind: 'values'; readonly firstDay: number }
  | {
      readonly kind: 'register';
      readonly direction: Direction;
      readonly percent: number;
      /** The fixed share, where the grid operator distributes statically. */
      readonly sharePpm?: number | undefined;
    }
  | {
      readonly kind: 'factor';
      readonly direction: Direction;
      readonly percent: number;
      readonly activeDay: number;
    }
  /** `day` is the last one. */
  | { readonly kind: 'end'; readonly consent: string }
);

export interface Envelope {
  /** Names the message and its conversation. */
  readonly id: string;
  readonly sender: string;
  readonly receiver: string;
  readonly communityId: string;
  /** `ECType` and `ECDisModel`, as the grid operator's list states them. */
  readonly communityType?: string | undefined;
  readonly model?: string | undefined;
  readonly nowMs: number;
}

const CODES: Readonly<Record<Request['kind'], string>> = {
  list: 'ANFORDERUNG_ECP',
  values: 'ANFORDERUNG_PT',
  register: 'ANFORDERUNG_ECON',
  factor: 'ANFORDERUNG_CPF',
  end: 'AUFHEBUNG_CCMS',
};
const SCHEMATA = 'http://www.ebutilities.at/schemata';
const DATA_TYPE = 'EnergyCommunityRegistration';
const NO_END = '2099-12-31';
const PERCENT_DECIMALS = 4;
const CRC8_POLYNOMIAL = 0xd5;
const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** The `CMRequestId`, which a member sees in the portal: a CRC-32 and its CRC-8, in Base32. */
export function computeRequestId(messageId: string): string {
  const bytes = Buffer.alloc(5);
  bytes.writeUInt32BE(crc32(messageId));
  bytes[4] = bytes.subarray(0, 4).reduce((sum, byte) => {
    let crc = sum ^ byte;
    for (let bit = 0; bit < 8; bit++)
      crc = ((crc << 1) ^ (crc & 0x80 ? CRC8_POLYNOMIAL : 0)) & 0xff;
    return crc;
  }, 0);
  const digits = bytes.readUIntBE(0, 5).toString(32).padStart(8, '0');
  return digits.replace(/./g, (digit) => BASE32.charAt(Number.parseInt(digit, 32)));
}

/** The schemas demand Austrian time with its offset. */
function formatTime(ms: number): string {
  const clockMs = readClock(EDA_ZONE, ms);
  return `${new Date(clockMs).toISOString().slice(0, 19)}+0${(clockMs - ms) / HOUR_MS}:00`;
}

const formatMidnight = (day: number): string => formatTime(findDayStart(EDA_ZONE, day));

/** The children of `ProcessDirectory`, in the schema's order. `ct:` marks the common types. */
function describeProcess(request: Request, envelope: Envelope, today: number): object {
  const { id, communityId, communityType, model } = envelope;
  const { point, day } = request;
  const ids = { 'ct:MessageId': id, 'ct:ConversationId': id };
  if (request.kind === 'end')
    return { ...ids, ConsentId: request.consent, MeteringPoint: point, ConsentEnd: formatDay(day) };
  if (request.kind === 'list' || request.kind === 'values') {
    const isList = request.kind === 'list';
    return {
      ...ids,
      'ct:ProcessDate': formatDay(isList ? today + 1 : today),
      'ct:MeteringPoint': isList ? communityId : point,
      Extension: {
        DateTimeFrom: formatMidnight(request.firstDay),
        DateTimeTo: formatMidnight(isList ? day : day + 1),
        AssumptionOfCosts: 'false',
      },
    };
  }
  const [EnergyDirection, ECPartFact] = [request.direction.toUpperCase(), request.percent];
  if (request.kind === 'register') {
    const { sharePpm } = request;
    return {
      ...ids,
      ProcessDate: formatDay(today),
      MeteringPoint: point,
      CMRequestId: computeRequestId(id),
      CMRequest: {
        ReqDatType: DATA_TYPE,
        DateFrom: formatDay(day),
        MeteringIntervall: 'QH',
        ECID: communityId,
        ECPartFact,
        ...(sharePpm !== undefined && {
          ECShare: printMinimal(BigInt(sharePpm), PERCENT_DECIMALS),
        }),
        EnergyDirection,
      },
    };
  }
  return {
    MessageId: id,
    ConversationId: id,
    ProcessDate: formatDay(day),
    ECID: communityId,
    ...(communityType && { ECType: communityType }),
    ...(model && { ECDisModel: model }),
    MPListData: {
      MeteringPoint: point,
      MPTimeData: {
        DateFrom: formatDay(day),
        DateTo: NO_END,
        EnergyDirection,
        ECPartFact,
        DataType: DATA_TYPE,
        DateActivate: formatDay(request.activeDay),
      },
    },
  };
}

export interface WrittenRequest {
  readonly subject: string;
  readonly fileName: string;
  readonly xml: string;
}

export function writeRequest(request: Request, envelope: Envelope): WrittenRequest {
  const { id, sender, receiver, nowMs } = envelope;
  const [code, today] = [CODES[request.kind], findLocalDay(EDA_ZONE, nowMs)];
  const { process, schemaSet, messages } = selectVersion(code, today);
  const [schema = '', version = ''] = messages[code]?.split(' ') ?? [];
  const family = schema.startsWith('CM') ? 'customerconsent' : 'customerprocesses';
  const namespace = `${SCHEMATA}/${family}/${schema.toLowerCase()}/${version.replace('.', 'p')}`;
  const location = `${SCHEMATA}/customerprocesses/${process}/${schemaSet}/${code}`;
  const describeParty = (address: string): object => ({
    '@AddressType': 'ECNumber',
    'ct:MessageAddress': address,
  });
  const document = {
    '@xmlns': namespace,
    '@xmlns:ct': `${SCHEMATA}/customerprocesses/common/types/01p20`,
    '@xmlns:xsi': 'http://www.w3.org/2001/XMLSchema-instance',
    '@xsi:schemaLocation': `${namespace} ${location}`,
    MarketParticipantDirectory: {
      '@DocumentMode': 'PROD',
      '@Duplicate': 'false',
      '@SchemaVersion': version,
      'ct:RoutingHeader': {
        'ct:Sender': describeParty(sender),
        'ct:Receiver': describeParty(receiver),
        'ct:DocumentCreationDateTime': formatTime(nowMs),
      },
      'ct:Sector': '01',
      MessageCode: code,
    },
    ProcessDirectory: describeProcess(request, envelope, today),
  };
  return {
    subject: `[${process}_${schemaSet} MessageId=${id}]`,
    fileName: `${code}_${id}.xml`,
    xml: create({ encoding: 'UTF-8' }, { [schema]: document }).end({ prettyPrint: true }),
  };
}
