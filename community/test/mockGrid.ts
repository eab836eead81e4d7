// An Austrian grid operator, as its published processes describe it. It reads and writes the
// documents without Busbar's code, and keeps the truth about who takes part when.
import assert from 'node:assert/strict';
import { findDayStart, findLocalDay } from '../../bills/src/calendar.js';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import type { Direction } from '../../market/src/sharing/model.js';
import { createConsumptionRecord, formatViennaTime } from './deliveries.js';

export const IDS = {
  partnerId: 'RC999999',
  communityId: 'AT00999900000RC999999000000000001',
  gridOperators: ['AT009999'],
};
export const namePoint = (n: number): string => `AT009999${String(n).padStart(25, '0')}`;

const VIENNA = 'Europe/Vienna';
const SCHEMATA = 'http://www.ebutilities.at/schemata';
const SCHEMAS = {
  CMNotification: ['customerconsent', '01.20'],
  CMRevoke: ['customerconsent', '01.10'],
  CPNotification: ['customerprocesses', '01.13'],
  ECMPList: ['customerprocesses', '01.20'],
} as const;
const OPEN = parseDay('9999-12-31');

export interface Message {
  readonly code: string;
  readonly xml: string;
}

export interface Participation {
  readonly point: string;
  readonly direction: Direction;
  readonly consent: string;
  readonly first: number;
  last: number;
  /** The first day and the percentage of each factor, in order. */
  readonly factors: [number, number][];
}

interface Application {
  readonly conversation: string;
  readonly requestId: string;
  readonly direction: Direction;
  readonly first: number;
  readonly percent: number;
}

const tag = (name: string, content: string | number): string => `<${name}>${content}</${name}>`;
const read = (xml: string, name: string): string =>
  new RegExp(`<(?:\\w+:)?${name}>([^<]*)<`).exec(xml)?.[1] ?? assert.fail(`${name} in ${xml}`);
const readDay = (xml: string, name: string): number => parseDay(read(xml, name).slice(0, 10));

/** Public holidays would add a day or two, so this is the strictest reading of the rule. */
function findThirtiethWorkingDay(today: number): number {
  const isWeekday = (day: number): boolean => new Date(day * 86_400_000).getUTCDay() % 6 !== 0;
  return Array.from({ length: 42 }, (_, i) => today + 1 + i).findLast(isWeekday) ?? today;
}

export class MockGrid {
  readonly participations: Participation[] = [];
  /** The registrations that wait for a consent, by point. */
  readonly applications = new Map<string, Application>();
  /** The code with which the next request about a point is refused; 0 leaves it unanswered. */
  readonly refusals = new Map<string, number>();
  readonly requests: (Message & { readonly ms: number })[] = [];
  /** By `POINT DAY`: what the daily delivery does in place of sending measured values. */
  readonly faults = new Map<string, 'missing' | 'provisional'>();
  /** The codes with which the receipt of a point's registration warns of an obstacle. */
  readonly hints = new Map<string, number[]>();
  /** The points whose entries in a list lack `EnergyDirection`, which the schema allows. */
  readonly withoutDirection = new Set<string>();
  /** How the numbers of its points begin. Some grid operators also act for smaller ones. */
  readonly prefixes = ['AT009999'];
  intervalMinutes = 60;
  #count = 0;
  readonly #send: (message: Message) => void;
  readonly #now: () => number;

  constructor(send: (message: Message) => void, now: () => number) {
    [this.#send, this.#now] = [send, now];
  }

  get today(): number {
    return findLocalDay(VIENNA, this.#now());
  }

  find(point: string, day: number): Participation | undefined {
    return this.participations.find(
      (one) => one.point === point && one.first <= day && day <= one.last,
    );
  }

  findPercent(point: string, day: number): number | undefined {
    return this.find(point, day)?.factors.findLast(([from]) => from <= day)?.[1];
  }

  /** Without a message, as through the portal. */
  admit(
    point: string,
    { direction, first, percent }: Omit<Application, 'conversation' | 'requestId'>,
  ) {
    const consent = `AT009999K${++this.#count}`;
    const one = { point, direction, consent, first, last: OPEN, factors: [[first, percent]] };
    this.participations.push(one as Participation);
    return one as Participation;
  }

  consent(point: string): void {
    const application = this.applications.get(point) ?? assert.fail(`no request for ${point}`);
    const first = Math.max(application.first, this.today + 1);
    const one = this.admit(point, { ...application, first });
    this.applications.delete(point);
    this.#notify('ZUSTIMMUNG_ECON', application, { point, code: 175, consent: one.consent });
    // Real completions have come in a conversation of the grid operator's own.
    this.#list('ABSCHLUSS_ECON', `AT009999C${++this.#count}`, [one]);
  }

  /** Some grid operators report a member's refusal or silence as `ZUSTIMMUNG_ECON`. */
  decline(point: string, code: number, name = 'ABLEHNUNG_ECON'): void {
    this.#notify(name, this.applications.get(point) ?? assert.fail(), { point, code });
    this.applications.delete(point);
  }

  revoke(point: string, last: number, code = 'AUFHEBUNG_CCMC'): void {
    const one = this.participations.findLast((other) => other.point === point) ?? assert.fail();
    one.last = last;
    const body =
      tag('ConsentId', one.consent) +
      tag('MeteringPoint', point) +
      tag('ConsentEnd', formatDay(last));
    this.#write('CMRevoke', code, `AT009999C${++this.#count}`, body);
  }

  /** In Wh. The roofs cover all that takes part from 10:00 to 14:00, and nothing otherwise. */
  computeDay(point: string, day: number) {
    const startMs = findDayStart(VIENNA, day);
    const count = (findDayStart(VIENNA, day + 1) - startMs) / (this.intervalMinutes * 60_000);
    const isSunny = (i: number): boolean => Math.abs((i * this.intervalMinutes) / 60 - 11.9) < 2;
    const use = (id: string, i: number): number =>
      100 + 2 * ((Number(id.slice(-3)) * 31 + day * 7 + i * 13) % 90);
    const share = (id: string, i: number): number =>
      isSunny(i) ? Math.floor((use(id, i) * (this.findPercent(id, day) ?? 0)) / 100) : 0;
    const slots = Array.from({ length: count }, (_, i) => i);
    if (this.find(point, day)?.direction === 'consumption')
      return {
        metered: slots.map((i) => use(point, i)),
        shared: slots.map((i) => share(point, i)),
      };
    const homes = new Set(
      this.participations.flatMap((one) => (one.direction === 'consumption' ? one.point : [])),
    );
    return {
      metered: slots.map((i) => (isSunny(i) ? 3000 + (day % 7) * 10 + i : 0)),
      shared: slots.map((i) => [...homes].reduce((sum, id) => sum + share(id, i), 0)),
    };
  }

  /** The daily delivery. */
  sendDay(day: number): void {
    for (const { point } of this.participations.filter(
      (one) => one === this.find(one.point, day),
    )) {
      const fault = this.faults.get(`${point} ${day}`);
      if (fault !== 'missing') this.#sendValues(point, day, fault === 'provisional');
    }
  }

  receive(xml: string): void {
    const [code, conversation] = [read(xml, 'MessageCode'), read(xml, 'ConversationId')];
    assert.ok(!this.requests.some((one) => one.xml.includes(conversation)), 'a request came twice');
    this.requests.push({ code, xml, ms: this.#now() });
    const point = read(xml, 'MeteringPoint');
    const refusal = this.refusals.get(point);
    this.refusals.delete(point);
    if (refusal === 0) return;
    const request = { xml, point, conversation, refusal };
    if (code === 'ANFORDERUNG_ECON') this.#register(request);
    else if (code === 'AUFHEBUNG_CCMS') this.#end(request);
    else if (code === 'ANFORDERUNG_CPF') this.#changeFactor(request);
    else if (code === 'ANFORDERUNG_PT') this.#repeatValues(request);
    else if (point !== IDS.communityId) this.#answer('ECP', conversation, 181);
    else {
      const [from, to] = [readDay(xml, 'DateTimeFrom'), readDay(xml, 'DateTimeTo')];
      const listed = this.participations.filter(
        ({ first, last }) => first < to && last >= Math.max(from, first),
      );
      this.#list('SENDEN_ECP', conversation, listed);
    }
  }

  #register({ xml, point, conversation, refusal }: Request): void {
    const direction = read(xml, 'EnergyDirection').toLowerCase() as Direction;
    const [first, percent] = [readDay(xml, 'DateFrom'), Number(read(xml, 'ECPartFact'))];
    const application = {
      conversation,
      requestId: read(xml, 'CMRequestId'),
      direction,
      first,
      percent,
    };
    const isDated =
      first > this.today &&
      first <= findThirtiethWorkingDay(this.today) &&
      readDay(xml, 'ProcessDate') === this.today;
    const isOwn = this.prefixes.some((prefix) => point.startsWith(prefix));
    const code = refusal ?? (!isOwn ? 56 : this.find(point, first) ? 156 : isDated ? 99 : 82);
    if (code === 99) this.applications.set(point, application);
    this.#notify(code === 99 ? 'ANTWORT_ECON' : 'ABLEHNUNG_ECON', application, { point, code });
  }

  #end({ xml, point, conversation, refusal }: Request): void {
    const [consent, last] = [read(xml, 'ConsentId'), readDay(xml, 'ConsentEnd')];
    const one = this.participations.find(
      (other) => other.consent === consent && other.point === point,
    );
    const isDated = last >= this.today && last <= findThirtiethWorkingDay(this.today);
    const code = refusal ?? (one === undefined ? 187 : isDated ? 176 : 82);
    if (one && code === 176) one.last = Math.min(one.last, last);
    const name = code === 176 ? 'ANTWORT_CCMS' : 'ABLEHNUNG_CCMS';
    this.#notify(name, { conversation, requestId: 'NONE' }, { point, code, consent });
  }

  #changeFactor({ xml, point, conversation, refusal }: Request): void {
    const [day, hour] = [
      readDay(xml, 'DateFrom'),
      Number(formatViennaTime(this.#now()).slice(11, 13)),
    ];
    const one = this.find(point, day);
    const isInTime = day === this.today + 1 && hour >= 9 && hour < 17;
    const code = refusal ?? (one === undefined ? 189 : isInTime ? 70 : 82);
    if (code === 70) one?.factors.push([day, Number(read(xml, 'ECPartFact'))]);
    this.#answer('CPF', conversation, code);
  }

  #repeatValues({ xml, point, conversation, refusal }: Request): void {
    const [first, end] = [readDay(xml, 'DateTimeFrom'), readDay(xml, 'DateTimeTo')];
    const one = this.find(point, first);
    const code =
      refusal ?? (one && one === this.find(point, end - 1) && end <= this.today ? 70 : 55);
    this.#answer('PT', conversation, code);
    for (let day = first; code === 70 && day < end; day++) this.#sendValues(point, day, false);
  }

  #sendValues(point: string, day: number, isProvisional: boolean): void {
    const { metered, shared } = this.computeDay(point, day);
    const { direction } = this.find(point, day) ?? assert.fail();
    const part = metered.map((wh) => Math.floor((wh * (this.findPercent(point, day) ?? 0)) / 100));
    const others: Record<string, number[]> =
      direction === 'consumption'
        ? {
            '1-1:1.9.0 G.01T': part,
            '1-1:2.9.0 G.03': shared.map((wh) => (isProvisional ? 0 : wh)),
          }
        : {
            '1-1:2.9.0 G.01T': part,
            '1-1:2.9.0 P.01T': part.map((wh, i) => wh - (shared[i] ?? 0)),
          };
    const xml = createConsumptionRecord({
      point,
      direction,
      day: formatDay(day),
      values: metered,
      others,
      createdMs: Math.floor(this.#now() / 1000) * 1000,
      intervalMinutes: this.intervalMinutes,
      quality: isProvisional ? 'L3' : 'L1',
    });
    this.#send({ code: 'DATEN_CRMSG', xml: xml.toString() });
  }

  #answer(process: string, conversation: string, code: number): void {
    const body = tag(
      'ResponseData',
      tag('OriginalMessageID', conversation) + tag('ResponseCode', code),
    );
    this.#write(
      'CPNotification',
      `${code === 70 ? 'ANTWORT' : 'ABLEHNUNG'}_${process}`,
      conversation,
      body,
    );
  }

  #notify(
    name: string,
    { conversation, requestId }: Pick<Application, 'conversation' | 'requestId'>,
    { point, code, consent }: { point: string; code: number; consent?: string },
  ): void {
    const data =
      (consent ? tag('ConsentId', consent) : '') +
      tag('MeteringPoint', point) +
      ((code === 99 && this.hints.get(point)) || [code])
        .map((one) => tag('ResponseCode', one))
        .join('');
    const url =
      code === 99 ? tag('PortalApprovalURL', `https://portal.example.org/${requestId}`) : '';
    this.#write(
      'CMNotification',
      name,
      conversation,
      tag('CMRequestId', requestId) + tag('ResponseData', data) + url,
    );
  }

  #list(name: string, conversation: string, listed: readonly Participation[]): void {
    const formatPoint = ({
      point,
      consent,
      direction,
      first,
      last,
      factors,
    }: Participation): string => {
      const periods = factors.flatMap(([from, percent], i) => {
        const to = Math.min(last, (factors[i + 1]?.[0] ?? OPEN + 1) - 1);
        const data = Object.entries({
          DateFrom: formatDay(from),
          DateTo: formatDay(to),
          ...(!this.withoutDirection.has(point) && { EnergyDirection: direction.toUpperCase() }),
          ECPartFact: percent,
          DataType: 'EnergyCommunityRegistration',
          DateActivate: formatDay(first),
          ...(last < OPEN && { DateDeactivate: formatDay(last) }),
        });
        return from > to
          ? []
          : tag('MPTimeData', data.map(([key, value]) => tag(key, value)).join(''));
      });
      return tag(
        'MPListData',
        tag('MeteringPoint', point) + tag('ConsentId', consent) + periods.join(''),
      );
    };
    const head = tag('ProcessDate', formatDay(this.today)) + tag('ECID', IDS.communityId);
    const kind = tag('ECType', 'RC_L') + tag('ECDisModel', 'D');
    this.#write('ECMPList', name, conversation, head + kind + listed.map(formatPoint).join(''));
  }

  #write(schema: keyof typeof SCHEMAS, code: string, conversation: string, body: string): void {
    const [family, version] = SCHEMAS[schema];
    const namespace = `${SCHEMATA}/${family}/${schema.toLowerCase()}/${version.replace('.', 'p')}`;
    const prefix = schema === 'ECMPList' ? '' : 'ct:';
    const formatParty = (role: string, id: string): string =>
      `<ct:${role} AddressType="ECNumber">${tag('ct:MessageAddress', id)}</ct:${role}>`;
    const created = formatViennaTime(Math.floor(this.#now() / 1000) * 1000);
    const xml = `<?xml version="1.0" encoding="UTF-8"?>
<${schema} xmlns="${namespace}" xmlns:ct="${SCHEMATA}/customerprocesses/common/types/01p20">
<MarketParticipantDirectory DocumentMode="PROD" Duplicate="false" SchemaVersion="${version}">
<ct:RoutingHeader>${formatParty('Sender', 'AT009999')}${formatParty('Receiver', IDS.partnerId)}
${tag('ct:DocumentCreationDateTime', created)}</ct:RoutingHeader>
<ct:Sector>01</ct:Sector>${tag('MessageCode', code)}
</MarketParticipantDirectory>
<ProcessDirectory>${tag(`${prefix}MessageId`, `AT009999M${String(++this.#count).padStart(9, '0')}`)}
${tag(`${prefix}ConversationId`, conversation)}${body}</ProcessDirectory>
</${schema}>
`;
    this.#send({ code, xml });
  }
}

interface Request {
  readonly xml: string;
  readonly point: string;
  readonly conversation: string;
  readonly refusal: number | undefined;
}
