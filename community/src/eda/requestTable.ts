// The community's requests, from the queue to their answers.
import { randomBytes } from 'node:crypto';
import { findLocalDay, readClock } from '../../../bills/src/calendar.js';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import type { Answer } from '../../../formats/src/eda/answers.js';
import type { Request } from '../../../formats/src/eda/requests.js';
import { EDA_ZONE } from '../../../formats/src/eda/versions.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import { computeTag, type EdaSettings, TAG_CHARS } from '../register/edaTables.js';
import { ANSWER_DAYS, FACTOR_HOURS, LEAD_DAYS } from './limits.js';

export interface StoredRequest {
  readonly id: number;
  readonly conversation: string;
  readonly tag: string;
  /** The grid operator that receives it. */
  readonly operator: string;
  readonly request: Request;
  /** `uncertain`: it may have left. `failed`: the mail server or EDA has refused it. */
  readonly state: 'queued' | 'uncertain' | 'sent' | 'failed' | 'answered' | 'refused';
  /** The first day on which it may leave. */
  readonly dueDay: number;
  readonly changedMs: number;
  readonly sentMs: number | undefined;
  readonly reason: Explanation | undefined;
  /** 1 once the operator has put it away. */
  readonly isDismissed: number;
  /** 1 for values that Busbar requests by itself. */
  readonly isAutomatic: number;
}

/**
 * Some answers repeat nothing of their request but this id. It therefore states the request's day,
 * factor and point, so that a restored register which has lost the request can apply its answer.
 */
export function createConversationId(partnerId: string, request: Request): string {
  const day = formatDay(request.day).replaceAll('-', '');
  const percent = String('percent' in request ? request.percent % 100 : 0).padStart(2, '0');
  const random = randomBytes(3).toString('hex').toUpperCase();
  return `${partnerId}${day}P${percent}${computeTag(request.point)}${random}`;
}

const CONVERSATION = new RegExp(
  `^(\\w{8})(\\d{4})(\\d\\d)(\\d\\d)P(\\d\\d)(\\w{${TAG_CHARS}})\\w{6}$`,
);

/** Undefined for a conversation that Busbar has not begun. Throws USAGE for an impossible date. */
export function parseConversationId(
  partnerId: string,
  id: string,
): { readonly day: number; readonly percent: number; readonly tag: string } | undefined {
  const [, partner, year, month, day, percent, tag = ''] = CONVERSATION.exec(id) ?? [];
  if (partner !== partnerId) return undefined;
  return { day: parseDay(`${year}-${month}-${day}`), percent: Number(percent) || 100, tag };
}

/** The time of day in Austria, in hours. */
export const readHour = (ms: number): number => (readClock(EDA_ZONE, ms) % DAY_MS) / HOUR_MS;

/** Whether the grid operator takes the request now. */
export function isDue({ state, dueDay, request }: StoredRequest, nowMs: number): boolean {
  const hour = readHour(nowMs);
  const isInHours =
    request.kind !== 'factor' || (hour >= FACTOR_HOURS.from && hour < FACTOR_HOURS.until);
  return state === 'queued' && dueDay <= findLocalDay(EDA_ZONE, nowMs) && isInHours;
}

/** A factor holds from the day after its request, and others may not be asked far ahead. */
function findDueDay({ kind, day }: Request): number {
  if (kind === 'factor') return day - 1;
  return kind === 'register' || kind === 'end' ? day - LEAD_DAYS : 0;
}

/** Inside a transaction. */
export function queueRequest(
  register: Register,
  settings: EdaSettings,
  request: Request,
  { operator, isAutomatic = false }: { readonly operator: string; readonly isAutomatic?: boolean },
): void {
  register.run(
    "INSERT INTO eda_requests VALUES (NULL, ?, ?, ?, ?, ?, 'queued', ?, ?, NULL, NULL, 0, ?)",
    ...[createConversationId(settings.partnerId, request), computeTag(request.point), request.kind],
    ...[
      operator,
      JSON.stringify(request),
      findDueDay(request),
      register.now(),
      Number(isAutomatic),
    ],
  );
}

/** The oldest first. */
export const listRequests = (register: Register, { withValues = true } = {}): StoredRequest[] =>
  register
    .all<Omit<StoredRequest, 'request' | 'reason'> & { request: string; reason?: string }>(
      "SELECT * FROM eda_requests WHERE ? OR kind != 'values' ORDER BY id",
      Number(withValues),
    )
    .map((row) => ({
      ...row,
      request: JSON.parse(row.request),
      reason: row.reason === undefined ? undefined : JSON.parse(row.reason),
    }));

/** Inside a transaction. A refusal stands, whichever answer arrives last. False if none matches. */
export function settleRequest(
  register: Register,
  conversation: string,
  { state, reason }: Pick<StoredRequest, 'state'> & { readonly reason?: Explanation | undefined },
): boolean {
  const sql = `UPDATE eda_requests SET state = ?, reason = ?, changedMs = ?
    WHERE conversation = ? AND state != 'refused'`;
  const json = reason && JSON.stringify(reason);
  return register.run(sql, state, json, register.now(), conversation).changes > 0;
}

/**
 * The conversation of the request that an answer belongs to. A grid operator may begin one of its
 * own, and a restored request may have left under another, so point and time count too.
 */
export function findConversation(
  register: Register,
  { conversation, kind, createdMs }: Pick<Answer, 'conversation' | 'kind'> & { createdMs: number },
  tag: string | undefined,
): string {
  const sql = `SELECT conversation FROM eda_requests WHERE conversation = ?1
    OR (tag = ?2 AND kind = ?3 AND state IN ('sent', 'uncertain') AND changedMs <= ?4)
    ORDER BY conversation = ?1 DESC LIMIT 1`;
  const found = register.get<{ conversation: string }>(sql, conversation, tag, kind, createdMs);
  return found?.conversation ?? conversation;
}

export const isOverdue = ({ state, sentMs = 0 }: StoredRequest, nowMs: number): boolean =>
  (state === 'sent' || state === 'uncertain') && nowMs > sentMs + ANSWER_DAYS * DAY_MS;

export const isUnanswered = ({ state, isDismissed }: StoredRequest): boolean =>
  /^(queued|sent|uncertain)$/.test(state) && isDismissed === 0;

/** Whether its answer is still expected. */
export const isOpen = (one: StoredRequest, nowMs: number): boolean =>
  isUnanswered(one) && !isOverdue(one, nowMs);

/** The requests that have gone wrong, unless the operator has repeated or dismissed them. */
export function listTroubled(requests: readonly StoredRequest[], nowMs: number): StoredRequest[] {
  const newest = new Map(
    requests.map((one) => [`${one.request.kind} ${one.tag} ${one.operator}`, one]),
  );
  return [...newest.values()].filter((one) => {
    // A refused registration is its point's state, and missing values are reported as gaps.
    const isRefused = one.state === 'refused' && !/^(register|values)$/.test(one.request.kind);
    return one.isDismissed === 0 && (isRefused || one.state === 'failed' || isOverdue(one, nowMs));
  });
}

/** Withdraws a request that has not left, or puts away one that has. Throws NOT_FOUND. */
export function dismissRequest(register: Register, id: number): void {
  register.transact(() => {
    if (register.run('UPDATE eda_requests SET isDismissed = 1 WHERE id = ?', id).changes === 0)
      throw new ExplainedError('NOT_FOUND', explain('errors.eda.noRequest'));
    register.run("DELETE FROM eda_requests WHERE id = ? AND state = 'queued'", id);
  });
}
