// A member's bank account and direct debit mandate, with the state that follows from its history
// (docs/operators/bank.md).
import { DAY_MS } from '../../../core/src/time.js';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { type Community, findToday, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findMember, type Member } from '../register/members.js';
import { type BankAddress, isInEea, readBankAddress } from './address.js';
import {
  ACCOUNT_CODES,
  ADDRESS_CODES,
  CLOSED_CODES,
  isStopCode,
  MANDATE_CODES,
} from './reasonCodes.js';

/** A member, or the centre at the other end of a tie, whose id is negative. */
type Payee = Pick<Member, 'id' | 'name' | 'iban' | 'mandate' | 'mandateDate'> &
  Partial<Pick<Member, 'address'>>;

/** What the operator entered about the account's holder. Any field may be empty. */
export interface Holder extends BankAddress {
  readonly name: string;
  readonly bic: string;
}

export interface MandateEvent {
  readonly ms: number;
  /** `entered`: the IBAN, the reference or the signing date changed. */
  readonly kind: 'entered' | 'holder' | 'debitReturned' | 'payoutReturned' | 'revoked' | 'resumed';
  /** As they were from then on; for a return, as the order had them. */
  readonly iban: string;
  readonly reference: string;
  readonly signed: string;
  readonly holder: string;
  /** Of a return. */
  readonly code: string;
  readonly endToEndId: string;
}

/** `none`: the IBAN, a valid reference or a past signing date is missing. */
type MandateState = 'none' | 'active' | 'suspended' | 'revoked' | 'lapsed';

export interface Mandate extends Pick<MandateEvent, 'iban' | 'reference' | 'signed'> {
  readonly member: number;
  /** The name of the account's holder, who is the member unless another was entered. */
  readonly holder: string;
  readonly bic: string;
  /** The holder's or the community's bank lies outside the EEA, or a return has asked for it. */
  readonly needsAddress: boolean;
  /** Only where it is needed, and was entered or can be read from the member's. */
  readonly address: BankAddress | undefined;
  readonly communityAddress: BankAddress | undefined;
  readonly state: MandateState;
  /** The reason of the return that suspended it; otherwise empty. */
  readonly code: string;
  /** The reason of the return that holds payouts to this account; otherwise empty. */
  readonly closedCode: string;
  /** The name of the other member with this account whose return stops it; otherwise empty. */
  readonly stoppedBy: string;
}

interface StoredEvent extends MandateEvent {
  readonly id: number;
  readonly member: number;
}

/** The SEPA Core rulebook cancels a mandate under which no debit was presented for this long. */
const LAPSE_YEARS = 3;
const REFERENCE = /^(?!\/)(?!.*\/\/)[A-Za-z0-9+?/:().,' -]{1,35}(?<!\/)$/;

/** Oldest first. */
export const listMandateEvents = (register: Register, member: number): MandateEvent[] =>
  register.all<MandateEvent>(
    `SELECT ms, kind, iban, reference, signed, holder, code, endToEndId
     FROM mandate_events WHERE member = ? ORDER BY id`,
    member,
  );

export const findStoredHolder = (register: Register, member: number): Holder | undefined =>
  register.get<Holder>(
    'SELECT name, street, postcode, town, country, bic FROM mandate_holders WHERE member = ?',
    member,
  );

/** The day of the last debit that went to the bank, whether or not it came back. */
export const findLastDebitDay = (register: Register, member: number): number | undefined =>
  register.get<{ day?: number }>(
    `SELECT max(day) AS day FROM bank_orders JOIN bank_batches ON id = batch
     WHERE member = ? AND cents > 0
       AND (NOT isCancelled OR settledBy IS NOT NULL OR returnedBy IS NOT NULL)`,
    member,
  )?.day;

function addLapseYears(day: number): number {
  const date = new Date(day * DAY_MS);
  return date.setUTCFullYear(date.getUTCFullYear() + LAPSE_YEARS) / DAY_MS;
}

/** A mandate may have been used elsewhere until it was entered here, which counts as a use. */
function hasLapsed(
  { register, today }: Context,
  payee: Payee,
  events: readonly MandateEvent[],
): boolean {
  const { id, mandateDate } = payee;
  const entered = events.find(({ kind, signed }) => kind === 'entered' && signed === mandateDate);
  const isOld = (day: number): boolean => addLapseYears(day) < today;
  const firstDay = Math.max(parseDay(mandateDate), Math.floor((entered?.ms ?? 0) / DAY_MS));
  return isOld(firstDay) && isOld(findLastDebitDay(register, id) ?? firstDay);
}

/** SQL for the rows of `mandate_events` that concern every member with their IBAN. */
const IS_SHARED = "iban != '' AND kind IN ('debitReturned', 'payoutReturned', 'resumed')";

/** The member's own events, and those of others who use or used the account. Oldest first. */
const listAccountEvents = (register: Register, { id, iban }: Payee): StoredEvent[] =>
  register.all<StoredEvent>(
    `SELECT * FROM mandate_events WHERE member = ? OR (iban = ? AND ${IS_SHARED}) ORDER BY id`,
    ...[id, iban],
  );

const listSinceResumed = (events: readonly StoredEvent[]): StoredEvent[] =>
  events.slice(events.findLastIndex(({ kind }) => kind === 'resumed') + 1);

/**
 * A new IBAN ends what was said of the account, and a new signing date what of the mandate. Members
 * with one account share a mandate only if they also have its reference.
 */
function findStops({ id, iban, mandate, mandateDate }: Payee, events: readonly StoredEvent[]) {
  const ofAccount = listSinceResumed(events).filter(
    (event) => event.iban === iban && isStopCode(event.code, event.kind === 'debitReturned'),
  );
  const isSigned = ({ signed }: StoredEvent): boolean => signed === mandateDate;
  const own = listSinceResumed(events.filter(({ member }) => member === id)).filter(isSigned);
  const ofMandate = listSinceResumed(
    events.filter((one) => one.member === id || (one.reference === mandate && isSigned(one))),
  ).filter(isSigned);
  const closure = ofAccount.findLast(({ kind, code }) =>
    (kind === 'payoutReturned' ? ACCOUNT_CODES : CLOSED_CODES).includes(code),
  );
  const suspension =
    ofMandate.findLast(({ code }) => MANDATE_CODES.includes(code)) ??
    ofAccount.findLast(({ kind, code }) =>
      (kind === 'debitReturned' ? ACCOUNT_CODES : CLOSED_CODES).includes(code),
    );
  return { isRevoked: own.some(({ kind }) => kind === 'revoked'), suspension, closure };
}

/** The returns that stop the member's debits or payouts, oldest first. */
export function listStoppingReturns(register: Register, payee: Payee): StoredEvent[] {
  const events = listAccountEvents(register, payee);
  const { suspension, closure } = findStops(payee, events);
  return events.filter((event) => event === suspension || event === closure);
}

/** Another holder need not live with the member, so their address must have been entered. */
function findAddress(payee: Payee, stored: Holder | undefined, homeCountry: string) {
  if (stored === undefined || stored.town === '')
    return stored?.name ? undefined : readBankAddress(payee.address ?? '', homeCountry);
  const { street, postcode, town, country } = stored;
  return { street, postcode, town, country };
}

/** What all mandates of one day have in common. */
interface Context {
  readonly register: Register;
  readonly today: number;
  readonly community: Community;
}

function selectState(context: Context, payee: Payee, events: readonly StoredEvent[]) {
  const { iban, mandate, mandateDate } = payee;
  const isSigned = mandateDate !== '' && mandateDate <= formatDay(context.today);
  if (iban === '' || !REFERENCE.test(mandate) || !isSigned) return 'none';
  const { isRevoked, suspension } = findStops(payee, events);
  if (isRevoked) return 'revoked';
  if (hasLapsed(context, payee, events)) return 'lapsed';
  return suspension === undefined ? 'active' : 'suspended';
}

type Records = readonly [events: readonly StoredEvent[], stored: Holder | undefined];

/** Three queries for everybody cost less than two for each of more members than this. */
const MAX_SINGLE_READS = 40;

function openAllRecords(register: Register): (payee: Payee) => Records {
  const groupEvents = (field: 'member' | 'iban', where: string) =>
    Map.groupBy(
      register.all<StoredEvent>(`SELECT * FROM mandate_events WHERE ${where}`),
      (row) => row[field],
    );
  const [own, shared] = [groupEvents('member', '1'), groupEvents('iban', IS_SHARED)];
  const holders = register.all<Holder & { member: number }>('SELECT * FROM mandate_holders');
  const byMember = new Map(holders.map((holder) => [holder.member, holder]));
  return ({ id, iban }) => {
    const others = shared.get(iban)?.filter(({ member }) => member !== id) ?? [];
    return [[...(own.get(id) ?? []), ...others].sort((a, b) => a.id - b.id), byMember.get(id)];
  };
}

function readMandate(context: Context, payee: Payee, [events, stored]: Records): Mandate {
  const { register, community } = context;
  const { id, iban } = payee;
  const { suspension, closure } = findStops(payee, events);
  const state = selectState(context, payee, events);
  const needsAddress =
    [iban, community.iban].some((one) => one !== '' && !isInEea(one)) ||
    events.some((event) => event.iban === iban && ADDRESS_CODES.includes(event.code));
  const { member: stopper = id } = (state === 'suspended' ? suspension : closure) ?? {};
  const homeCountry = community.country || community.iban.slice(0, 2);
  return {
    member: id,
    holder: stored?.name || payee.name,
    iban,
    reference: payee.mandate,
    signed: payee.mandateDate,
    bic: stored?.bic ?? '',
    needsAddress,
    address: needsAddress ? findAddress(payee, stored, homeCountry) : undefined,
    communityAddress: needsAddress ? readBankAddress(community.address, homeCountry) : undefined,
    state,
    code: state === 'suspended' ? (suspension?.code ?? '') : '',
    closedCode: closure?.code ?? '',
    stoppedBy: stopper === id ? '' : (findMember(register, stopper)?.name ?? ''),
  };
}

/** Returns a reader of today's mandates, which reads each only once. */
export function openMandates(register: Register): (payee: Payee) => Mandate {
  const context = { register, today: findToday(register), community: readCommunity(register) };
  const known = new Map<number, Mandate>();
  let findInAll: ((payee: Payee) => Records) | undefined;
  const readRecords = (payee: Payee): Records => {
    if (known.size < MAX_SINGLE_READS)
      return [listAccountEvents(register, payee), findStoredHolder(register, payee.id)];
    findInAll ??= openAllRecords(register);
    return findInAll(payee);
  };
  return (payee) => {
    const mandate = known.get(payee.id) ?? readMandate(context, payee, readRecords(payee));
    known.set(payee.id, mandate);
    return mandate;
  };
}

/** Undefined after an erasure. */
export function findMandate(register: Register, id: number): Mandate | undefined {
  const member = findMember(register, id);
  return member && openMandates(register)(member);
}

/** The members whose mandate a return has suspended, and who therefore need the operator. */
export function listSuspended(register: Register): Member[] {
  const read = openMandates(register);
  const codes = JSON.stringify([...ACCOUNT_CODES, ...MANDATE_CODES]);
  const sql = `WITH stops AS
      (SELECT member, iban FROM mandate_events WHERE code IN (SELECT value FROM json_each(?)))
    SELECT member FROM stops
    UNION SELECT id FROM members WHERE iban IN (SELECT iban FROM stops) ORDER BY member`;
  return register
    .all<{ member: number }>(sql, codes)
    .flatMap(({ member }) => findMember(register, member) ?? [])
    .filter((member) => read(member).state === 'suspended');
}
