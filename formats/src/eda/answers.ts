// Reads what an Austrian grid operator tells a community, except for meter values, which
// `intervals/edaXml.ts` reads.
import { findZone } from '../../../bills/src/calendar.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { ignoreRefusal } from '../../../core/src/errors.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { openText } from '../table/open.js';
import { readStamp } from '../table/stamp.js';
import {
  createXmlStream,
  findElement,
  findText,
  listChildren,
  parseXml,
  type XmlElement,
} from '../table/xml.js';
import type { Request } from './requests.js';
import { EDA_ZONE } from './versions.js';

/** What every document says of itself, whatever its version. */
export interface Head {
  /** The root element and its version, such as `CMRevoke 01.10`. */
  readonly schema: string;
  readonly code: string;
  readonly sender: string;
  readonly receiver: string;
  readonly createdMs: number | undefined;
  readonly isTest: boolean;
}

/** EDA's report that it could not deliver a mail. It has no head. */
export const SEND_ERROR = 'EDASendError';

/** Days on which a point takes part with one factor. */
export interface ListedPeriod {
  readonly firstDay: number;
  /** Inclusive; undefined is open. */
  readonly lastDay: number | undefined;
  /** The day on which the point joined, which a new factor does not change. */
  readonly activeDay: number;
  /** The schema lets a grid operator leave it out. */
  readonly direction: Direction | undefined;
  readonly percent: number;
}

export interface NamedPoint {
  readonly point: string;
  readonly consent: string | undefined;
  readonly periods: readonly ListedPeriod[];
  /** Its own, where the answer gives a response for each point. */
  readonly codes?: readonly number[];
}

export type Step = 'received' | 'consented' | 'refused' | 'accepted' | 'revoked';

export interface Answer {
  readonly messageId: string;
  readonly conversation: string;
  /** A revocation by the member or the grid operator has the kind `end`. */
  readonly kind: Request['kind'];
  readonly step: Step;
  readonly codes: readonly number[];
  /** Empty if only the conversation says what the answer is about. */
  readonly points: readonly NamedPoint[];
  readonly communityId: string | undefined;
  readonly communityType: string | undefined;
  readonly model: string | undefined;
  /** The last day of a revoked consent. */
  readonly lastDay: number | undefined;
  /** By these the member finds the request in the grid operator's portal. */
  readonly requestId: string | undefined;
  readonly portalUrl: string | undefined;
}

const MEANINGS: Readonly<Record<string, readonly [Answer['kind'], Step]>> = {
  SENDEN_ECP: ['list', 'accepted'],
  ABLEHNUNG_ECP: ['list', 'refused'],
  ANTWORT_PT: ['values', 'accepted'],
  ABLEHNUNG_PT: ['values', 'refused'],
  ANTWORT_ECON: ['register', 'received'],
  ZUSTIMMUNG_ECON: ['register', 'consented'],
  ABSCHLUSS_ECON: ['register', 'accepted'],
  ABLEHNUNG_ECON: ['register', 'refused'],
  ABBRUCH_ECON: ['register', 'refused'],
  ANTWORT_CPF: ['factor', 'accepted'],
  ABLEHNUNG_CPF: ['factor', 'refused'],
  ANTWORT_CCMS: ['end', 'accepted'],
  ABLEHNUNG_CCMS: ['end', 'refused'],
  AUFHEBUNG_CCMC: ['end', 'revoked'],
  AUFHEBUNG_CCMI: ['end', 'revoked'],
};

const HEAD_BYTES = 16_384;
const MAX_QUOTED_CHARS = 40;
const MAX_REASON_CHARS = 500;
/** Grid operators write an open end as 2099-12-31 or 9999-12-31. */
const OPEN_DAY = parseDay('2099-12-31');
const IDENTIFIER = /^[0-9A-Za-z]{1,35}$/;

/** Undefined for a file that is no document of EDA. It parses only the file's start. */
export function readHead(bytes: Uint8Array): Head | undefined {
  const [path, found]: [string[], Map<string, string>] = [[], new Map()];
  const stream = createXmlStream('', {
    open(name, attributes) {
      if (path.push(name) === 1) found.set('root', name);
      if (path.length === 2 && name === 'MarketParticipantDirectory')
        for (const [key, value] of Object.entries(attributes)) found.set(key, value.trim());
    },
    close(_name, text) {
      found.set(path.slice(-2).join('/'), text.trim());
      path.pop();
    },
  });
  try {
    // The head is ASCII, and the cut may fall inside a later character.
    const start = Buffer.from(bytes.subarray(0, HEAD_BYTES)).toString('latin1');
    stream.write(start.replace(/^(\xef\xbb\xbf)?\s*/, ''));
  } catch (error) {
    ignoreRefusal(error);
  }
  const read = (key: string): string => found.get(key)?.slice(0, MAX_QUOTED_CHARS) ?? '';
  if (!found.has('SchemaVersion') && read('root') !== SEND_ERROR) return undefined;
  const stamp = readStamp(read('RoutingHeader/DocumentCreationDateTime'), 'dmy');
  return {
    schema: `${read('root')} ${read('SchemaVersion')}`.trim(),
    code: read('MarketParticipantDirectory/MessageCode'),
    sender: read('Sender/MessageAddress').toUpperCase(),
    receiver: read('Receiver/MessageAddress').toUpperCase(),
    createdMs:
      stamp && stamp.localMs - (stamp.offsetMs ?? findZone(EDA_ZONE).offsetAt(stamp.localMs)),
    isTest: read('DocumentMode') === 'SIMU',
  };
}

const refuseField = (field: string, text = ''): ExplainedError =>
  new ExplainedError(
    'FILE_FORMAT',
    explain('errors.eda.badField', { field, text: text.slice(0, MAX_QUOTED_CHARS) }),
  );

function findField(from: XmlElement | undefined, name: string, form: RegExp): string | undefined {
  const text = findText(from, name) || undefined;
  if (text === undefined || form.test(text)) return text;
  throw refuseField(name, text);
}

function readField(from: XmlElement | undefined, name: string, form: RegExp): string {
  const text = findField(from, name, form);
  if (text === undefined) throw refuseField(name);
  return text;
}

/** An XML date may end with a time zone. */
function readDay(from: XmlElement | undefined, name: string): number {
  const text = readField(from, name, /^\d{4}-\d\d-\d\d(Z|[+-]\d\d:\d\d)?$/);
  try {
    return parseDay(text.slice(0, 10));
  } catch {
    throw refuseField(name, text);
  }
}

function readPeriod(data: XmlElement): ListedPeriod {
  const activeDay = readDay(data, 'DateActivate');
  const endDay = findText(data, 'DateDeactivate') ? readDay(data, 'DateDeactivate') : OPEN_DAY;
  const lastDay = Math.min(readDay(data, 'DateTo'), endDay);
  const direction = findField(data, 'EnergyDirection', /^(CONSUMPTION|GENERATION)$/);
  return {
    firstDay: Math.max(readDay(data, 'DateFrom'), activeDay),
    lastDay: lastDay < OPEN_DAY ? lastDay : undefined,
    activeDay,
    direction: direction?.toLowerCase() as Direction | undefined,
    percent: Number(findField(data, 'ECPartFact', /^\+?0*(100|\d?\d)(\.0*)?$/) ?? 100),
  };
}

const readCodes = (data: XmlElement): number[] =>
  listChildren(data, 'ResponseCode').flatMap(({ text }) => Number(text) || []);

const readPoint = (data: XmlElement): NamedPoint => ({
  point: readField(data, 'MeteringPoint', IDENTIFIER).toUpperCase(),
  consent: findField(data, 'ConsentId', IDENTIFIER),
  periods: listChildren(data, 'MPTimeData').map(readPeriod),
  ...(readCodes(data).length > 0 && { codes: readCodes(data) }),
});

const parseDocument = (bytes: Uint8Array): XmlElement =>
  parseXml('', openText('', bytes).decodeAll());

/** Undefined for a message that is no answer. Throws FILE_FORMAT, TOO_LARGE. */
export function readAnswer(bytes: Uint8Array, { code }: Head): Answer | undefined {
  const [kind, step] = (Object.hasOwn(MEANINGS, code) && MEANINGS[code]) || [];
  if (kind === undefined || step === undefined) return undefined;
  const process = findElement(parseDocument(bytes), 'ProcessDirectory');
  const responses = listChildren(process, 'ResponseData');
  const named = responses.filter((data) => findText(data, 'MeteringPoint'));
  const revoked = step === 'revoked' && process ? [process] : [];
  const portalUrl = findText(process, 'PortalApprovalURL') ?? '';
  return {
    messageId: readField(process, 'MessageId', IDENTIFIER),
    conversation: readField(process, 'ConversationId', IDENTIFIER).toUpperCase(),
    kind,
    step,
    codes: responses.flatMap(readCodes),
    points: [...listChildren(process, 'MPListData'), ...named, ...revoked].map(readPoint),
    communityId: findField(process, 'ECID', IDENTIFIER)?.toUpperCase(),
    communityType: findField(process, 'ECType', /^\w{1,10}$/),
    model: findField(process, 'ECDisModel', /^[DS]$/),
    lastDay: step === 'revoked' ? readDay(process, 'ConsentEnd') : undefined,
    requestId: findField(process, 'CMRequestId', IDENTIFIER),
    portalUrl: /^https:\/\/[!-~]{1,200}$/.test(portalUrl) ? portalUrl : undefined,
  };
}

/** Throws FILE_FORMAT, TOO_LARGE. */
export function readSendError(bytes: Uint8Array): { messageId: string; text: string } {
  const root = parseDocument(bytes);
  const inSubject = /MessageId=(\w+)/.exec(findText(root, 'MailSubject') ?? '')?.[1];
  return {
    messageId: (findText(root, 'MessageId') ?? inSubject ?? '').toUpperCase(),
    text: (findText(root, 'ReasonText') ?? '').replace(/\s+/g, ' ').slice(0, MAX_REASON_CHARS),
  };
}
