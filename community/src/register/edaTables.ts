// What the register keeps of the conversation with Austrian grid operators (docs/operators/eda.md).
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { DAY_MS } from '../../../core/src/time.js';
import type { NamedPoint } from '../../../formats/src/eda/answers.js';
import { explain } from '../../../messages/src/explanation.js';
import { findToday } from './community.js';
import { defineMeta, type Register } from './database.js';
import type { RegisterExtension } from './extension.js';
import { recordErasedPoint } from './inboxTables.js';
import { listPointIds, normalisePoint } from './points.js';

// `eda_pending` has the holds that wait for their registration, and so are not billed.
// `eda_replays` has what `eda/applyAnswers.ts` needs to apply a point's answers in their order.
const FIRST_SCHEMA = `
CREATE TABLE eda_requests (
  id INTEGER PRIMARY KEY AUTOINCREMENT, conversation TEXT NOT NULL UNIQUE, tag TEXT NOT NULL,
  kind TEXT NOT NULL, operator TEXT NOT NULL, request TEXT NOT NULL, state TEXT NOT NULL,
  dueDay INTEGER NOT NULL, changedMs INTEGER NOT NULL, sentMs INTEGER, reason TEXT,
  isDismissed INTEGER NOT NULL, isAutomatic INTEGER NOT NULL
) STRICT;
CREATE TABLE eda_answers (
  id INTEGER PRIMARY KEY AUTOINCREMENT, tag TEXT NOT NULL, message TEXT NOT NULL,
  createdMs INTEGER NOT NULL, fact TEXT NOT NULL, UNIQUE (tag, message)
) STRICT;
CREATE TABLE eda_pending (
  member INTEGER NOT NULL REFERENCES members ON DELETE CASCADE, point TEXT NOT NULL,
  hold TEXT NOT NULL
) STRICT;
CREATE TABLE eda_replays (
  tag TEXT PRIMARY KEY, base TEXT NOT NULL, result TEXT NOT NULL, firstAnswer INTEGER NOT NULL
) STRICT;
`;

const settingsSchema = z.object({
  /** The community as a market partner, such as RC100001. */
  partnerId: z.string(),
  communityId: z.string(),
  gridOperators: z.array(z.string()),
  /** Of all mail addresses within EDA. */
  domain: z.string(),
  /** The inbox's source that is EDA's mailbox. Its login also serves for sending. */
  source: z.number(),
  smtpHost: z.string(),
  smtpPort: z.number(),
  /** Of the first set-up. */
  sinceMs: z.number(),
});
export type EdaSettings = Readonly<z.infer<typeof settingsSchema>>;
export const EDA_META = defineMeta('eda', settingsSchema);

export const findEdaSettings = (register: Register): EdaSettings | undefined =>
  register.readMeta(EDA_META);

/** A grid operator's newest list of the community's points. */
export interface PointList {
  readonly createdMs: number;
  /** The list covers the days before this one. */
  readonly day: number;
  readonly communityType?: string | undefined;
  readonly model?: string | undefined;
  readonly points: readonly NamedPoint[];
}

/** By grid operator. */
export const LISTS_META = defineMeta('edaLists', z.record(z.string(), z.custom<PointList>()));
/** The last day on which the list and missing values were considered for a request. */
export const PLANNED_META = defineMeta('edaPlannedDay', z.number());

export const readLists = (register: Register): Readonly<Record<string, PointList>> =>
  register.readMeta(LISTS_META) ?? {};

export const TAG_CHARS = 10;

/** A short name of a metering point, which fits into the id of a conversation. */
export const computeTag = (point: string): string =>
  createHash('sha256')
    .update(normalisePoint(point))
    .digest('hex')
    .slice(0, TAG_CHARS)
    .toUpperCase();

/** Settled requests are listed for this long. */
const REQUEST_DAYS = 180;

const listOwnPoints = (register: Register, member: number): string[] => [
  ...new Set(listPointIds(register, member).map(normalisePoint)),
];

/** Inside a transaction. */
export function forgetMessages(register: Register, point: string): void {
  for (const table of ['eda_requests', 'eda_answers', 'eda_replays'])
    register.run(`DELETE FROM ${table} WHERE tag = ?`, computeTag(point));
}

function isShared(register: Register, point: string, member: number): boolean {
  const sql = `SELECT 1 FROM points WHERE point = ?1 AND member != ?2
    UNION SELECT 1 FROM eda_pending WHERE point = ?1 AND member != ?2`;
  return register.get(sql, point, member) !== undefined;
}

/** The messages about a point that others hold too stay, because they name nobody. */
function forgetPoint(register: Register, point: string, member: number): void {
  register.run('DELETE FROM eda_replays WHERE tag = ?', computeTag(point));
  if (isShared(register, point, member)) return;
  forgetMessages(register, point);
  const lists = Object.entries(readLists(register)).map(([operator, list]) => [
    operator,
    { ...list, points: list.points.filter((one) => one.point !== point) },
  ]);
  if (lists.length > 0) register.writeMeta(LISTS_META, Object.fromEntries(lists));
}

export const EDA_TABLES: RegisterExtension = {
  name: 'eda',
  migrations: [FIRST_SCHEMA],
  listObstacles(register, { id }) {
    const sql = `SELECT 1 FROM eda_requests WHERE tag = ? AND kind = 'end' AND isDismissed = 0
      AND state IN ('queued', 'sent', 'uncertain')`;
    return listOwnPoints(register, id)
      .filter((point) => register.get(sql, computeTag(point)))
      .map((point) => ({ reason: explain('errors.eda.endOpen', { point }), canForce: true }));
  },
  eraseMember(register, { id }) {
    const sql = 'SELECT point FROM eda_pending WHERE member = ?1 EXCEPT SELECT point FROM points';
    for (const { point } of register.all<{ point: string }>(sql, id))
      recordErasedPoint(register, point, findToday(register));
    for (const point of listOwnPoints(register, id)) forgetPoint(register, point, id);
    return [];
  },
  exportMember(register, { id }) {
    if (findEdaSettings(register) === undefined) return undefined;
    return listOwnPoints(register, id).map((point) => {
      const readJson = (column: string, table: string): unknown[] =>
        register
          .all<{ json: string }>(
            `SELECT ${column} AS json FROM ${table} WHERE tag = ?`,
            computeTag(point),
          )
          .map(({ json }) => JSON.parse(json));
      if (isShared(register, point, id)) return { point };
      const requests = readJson('request', 'eda_requests');
      return { point, requests, answers: readJson('fact', 'eda_answers') };
    });
  },
  applyRetention(register, { valuesBeforeDay }) {
    const now = new Date(register.now() - REQUEST_DAYS * DAY_MS);
    // Whole months expire at once, because each deletion rewrites the database.
    const beforeMs = Date.UTC(now.getUTCFullYear(), now.getUTCMonth());
    register.run("DELETE FROM eda_requests WHERE state != 'queued' AND changedMs < ?", beforeMs);
    const [expired, expiryMs] = ['FROM eda_answers WHERE createdMs < ?', valuesBeforeDay * DAY_MS];
    // A replay without its first answers would undo them.
    register.run(`DELETE FROM eda_replays WHERE tag IN (SELECT tag ${expired})`, expiryMs);
    register.run(`DELETE ${expired}`, expiryMs);
  },
};

/**
 * Inside the transaction of a restore. The lost register may have sent the requests that were due,
 * so they only wait for their answers. The list is requested anew.
 */
export function holdRequests(register: Register): void {
  if (findEdaSettings(register) === undefined) return;
  register.run(
    "DELETE FROM eda_requests WHERE kind = 'list' OR (kind = 'values' AND state = 'queued')",
  );
  register.run(
    `UPDATE eda_requests SET state = 'uncertain', sentMs = ?1
     WHERE state = 'queued' AND dueDay <= ?2`,
    ...[register.now(), findToday(register)],
  );
  register.writeMeta(PLANNED_META, null);
}
