// Queues the operator's requests about metering points. What a request asks for leaves the register
// until the grid operator has accepted it, because only its answer says from which day it holds.
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import type { Request } from '../../../formats/src/eda/requests.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import { computeTag, type EdaSettings, forgetMessages, readLists } from '../register/edaTables.js';
import { listHolders, normalisePoint } from '../register/points.js';
import type { Period } from './facts.js';
import { type Hold, setAside, writeHolds } from './holds.js';
import { MAX_END_DAYS, MAX_REQUESTED_DAYS } from './limits.js';
import { findFirstFactorDay, findUnregistered, listOffers, type Offer } from './offers.js';
import { queueRequest } from './requestTable.js';
import { BEGINNING, clip, covers, END, PPM_PER_PERCENT } from './spans.js';
import { openSurveys, type PointSurvey, readEdaSettings, readPrefix } from './survey.js';

export interface RequestForm {
  readonly point: string;
  readonly kind: Offer['kind'];
  /** As in `Offer`, written as 2026-04-01. Left out, it and the percentage are the offer's. */
  readonly day?: string | undefined;
  readonly percent?: number | undefined;
  /** For a point whose number does not say which one it belongs to. */
  readonly gridOperator?: string | undefined;
}

interface Asking {
  readonly register: Register;
  readonly settings: EdaSettings;
  readonly survey: PointSurvey;
  readonly form: RequestForm;
}

const AUSTRIAN_POINT = /^AT\d{6}[0-9A-Z]{25}$/;

const refuse = (why: Explanation): ExplainedError => new ExplainedError('USAGE', why);

export const explainUnknownPrefix = (point: string): Explanation =>
  explain('errors.eda.unknownPrefix', { point, prefix: readPrefix(point) });

/** A request names a member's point, so it goes to no grid operator on a guess. Throws USAGE. */
function selectOperator({ settings, survey, form }: Asking): string {
  const { gridOperator: id = survey.operator } = form;
  if (id === undefined) throw refuse(explainUnknownPrefix(survey.point));
  if (settings.gridOperators.includes(id)) return id;
  throw refuse(explain('errors.eda.noSuchOperator', { id }));
}

function askRegistration(asking: Asking, { day, percent }: Offer): Request {
  const { register, survey } = asking;
  const { point, holds } = survey;
  if (!AUSTRIAN_POINT.test(point)) throw refuse(explain('errors.eda.badPoint', { point }));
  const tenure = findUnregistered(survey);
  const hold = (tenure?.holds[0] ?? holds.at(-1)) as Hold;
  const again = { ...hold, first: day, last: END, isPending: true };
  writeHolds(register, point, tenure ? setAside(holds, tenure) : [...holds, again]);
  const isStatic = readLists(register)[selectOperator(asking)]?.model === 'S';
  const { direction, fractionPpm } = hold;
  const sharePpm = isStatic && direction === 'consumption' ? fractionPpm : undefined;
  return { kind: 'register', point, day, percent, direction, sharePpm };
}

/** The open days that the operator has given the new factor get the grid operator's back. */
function withdrawFactor({ register, survey }: Asking, factorPpm: number): void {
  const { point, holds, periods, fromDay } = survey;
  const restored = holds.flatMap((hold) => {
    const shared = clip(periods, Math.max(fromDay, hold.first), hold.last);
    const [head, tail] = [shared[0], shared.at(-1)];
    if (hold.isPending || hold.factorPpm !== factorPpm || !head || !tail) return hold;
    return [
      ...clip([hold], BEGINNING, head.first - 1),
      ...shared.map((one) => ({
        ...hold,
        first: one.first,
        last: one.last,
        factorPpm: one.factorPpm,
      })),
      ...clip([hold], tail.last + 1, END),
    ];
  });
  writeHolds(register, point, restored);
}

function findPeriod({ point, periods }: PointSurvey, day: number): Period {
  const period = periods.find((one) => covers(one, day));
  if (period !== undefined) return period;
  throw refuse(explain('errors.eda.notActive', { point, day: formatDay(day) }));
}

function askValues({ survey }: Asking, firstDay: number): Request {
  const { point, periods, today } = survey;
  const { activeDay } = findPeriod(survey, firstDay);
  const { last = END } = periods.findLast((one) => one.activeDay === activeDay) ?? {};
  const day = Math.min(firstDay + MAX_REQUESTED_DAYS - 1, last, today - 1);
  return { kind: 'values', point, firstDay, day };
}

function createRequest(asking: Asking): Request {
  const [{ point, today }, { form }] = [asking.survey, asking];
  const offer = listOffers(asking.survey).find(({ kind }) => kind === form.kind);
  if (offer === undefined)
    throw new ExplainedError('CONFLICT', explain('errors.eda.notOffered', { point }));
  const { kind, percent = offer.percent } = form;
  const day = form.day === undefined ? offer.day : parseDay(form.day);
  if (kind === 'values' ? day >= today : day <= today)
    throw refuse(explain('errors.eda.badDay', { kind }));
  if (kind === 'end' && day > today + MAX_END_DAYS)
    throw refuse(explain('errors.eda.farEnd', { day: formatDay(day) }));
  if (kind === 'values') return askValues(asking, day);
  if (kind !== 'end' && !(Number.isInteger(percent) && percent >= 1 && percent <= 100))
    throw refuse(explain('errors.eda.badFactor', { point }));
  if (kind === 'register') return askRegistration(asking, { ...offer, day, percent });
  const { consent, direction, lacksDirection, activeDay, factorPpm } = findPeriod(
    asking.survey,
    day,
  );
  if (kind === 'end' && consent === undefined)
    throw new ExplainedError('NOT_READY', explain('errors.eda.noConsent', { point }));
  if (kind === 'end') return { kind, point, day, consent: consent ?? '' };
  if (lacksDirection) throw refuse(explain('errors.eda.noDirection', { point }));
  if (factorPpm === percent * PPM_PER_PERCENT)
    throw refuse(explain('errors.eda.sameFactor', { point }));
  withdrawFactor(asking, Math.round(offer.percent * PPM_PER_PERCENT));
  const firstDay = Math.max(day, findFirstFactorDay(asking.survey));
  return { kind, point, day: firstDay, percent, direction, activeDay };
}

/** Throws USAGE, CONFLICT, NOT_FOUND, NOT_READY, and then queues none. */
export function queueRequests(register: Register, forms: readonly RequestForm[]): void {
  register.transact(() => {
    const [settings, takeSurvey] = [readEdaSettings(register), openSurveys(register)];
    for (const form of forms) {
      const asking = { register, settings, survey: takeSurvey(form.point), form };
      queueRequest(register, settings, createRequest(asking), { operator: selectOperator(asking) });
    }
  });
}

/** Forgets a point that waits for its registration. Throws NOT_FOUND. */
export function removePending(register: Register, id: string): void {
  register.transact(() => {
    const point = normalisePoint(id);
    if (register.run('DELETE FROM eda_pending WHERE point = ?', point).changes === 0)
      throw new ExplainedError('NOT_FOUND', explain('errors.eda.noPoint', { point }));
    const sql = "DELETE FROM eda_requests WHERE tag = ? AND kind = 'register' AND state = 'queued'";
    register.run(sql, computeTag(point));
    // Nobody's erasure would find the messages about a point that nobody holds.
    if (listHolders(register, point).length === 0) forgetMessages(register, point);
  });
}
