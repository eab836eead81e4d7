// The register's tables of billing runs, and their part in export, erasure and retention.
import { formatDay } from '../../../market/src/sharing/dates.js';
import { explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import type { Obstacle, RegisterExtension } from '../register/extension.js';
import type { Member } from '../register/members.js';
import { listMemberPoints } from '../register/points.js';
import { IS_OPEN } from '../invoices/documents.js';
import { readSetting } from '../register/settingTable.js';
import { findSettings, FIRST_KEPT_DAY_META, readFirstKeptDay } from '../register/settings.js';
import { listValueDays, readDayValues } from '../register/values.js';
import { findUnfinishedRun, listRuns, readMemberPoints } from './frozen.js';
import { findSupplier, listInvoices, listReissues } from './invoices.js';
import { findPendingCorrection, keepChangesInSums } from './pendingCorrections.js';
import { listUnbilledDays } from './corrections.js';

const MARK_SETTING_CHANGES = `  UPDATE run_days SET isTouched = 1 WHERE isTouched = 0
    AND day BETWEEN coalesce(NEW.firstDay, day) AND coalesce(NEW.lastDay, day)
    AND (day >= (SELECT CAST(value AS INTEGER) FROM meta WHERE name = 'pointsDatedFrom')
      OR (SELECT json_extract(value, '$.closedDays') FROM meta WHERE name = 'settings') = 'correct')
    AND run = (SELECT max(run) FROM run_days AS other WHERE other.day = run_days.day)
    AND EXISTS (SELECT 1 FROM run_points WHERE day = run_days.day AND run = run_days.run
      AND direction = NEW.direction AND id = NEW.id
      AND (fractionPpm, rank, factorPpm) != (NEW.fractionPpm, NEW.rank, NEW.factorPpm));`;

/**
 * Marks the closed days on which a point's row and the billed holder disagree. It spares the
 * others, because a member list is imported again and again.
 */
function markHolderChanges(row: 'NEW' | 'OLD'): string {
  const billed = `SELECT member FROM run_points WHERE day = run_days.day AND run = run_days.run
    AND direction = ${row}.direction AND id = ${row}.id`;
  const isBilledToHolder = `coalesce((${billed}) = ${row}.member, 0)`;
  const isCovered = `(day BETWEEN coalesce(NEW.firstDay, day) AND coalesce(NEW.lastDay, day)
    AND coalesce(NEW.firstDay, (${billed})) IS NOT NULL)`;
  return `UPDATE run_days SET isTouched = 1 WHERE isTouched = 0
    AND run = (SELECT max(run) FROM run_days AS other WHERE other.day = run_days.day)
    AND ${isBilledToHolder} != ${row === 'NEW' ? isCovered : 0};`;
}

// Invoices have no foreign key: the law has them kept after their member is erased. The triggers
// mark the frozen days that the next close must compare with the values in force.
const FIRST_SCHEMA = `
CREATE TABLE runs (
  run INTEGER PRIMARY KEY, firstDay INTEGER NOT NULL, lastDay INTEGER NOT NULL, key TEXT NOT NULL,
  tariffs TEXT NOT NULL, lastSource INTEGER NOT NULL, firstCorrectedDay INTEGER NOT NULL,
  isClosed INTEGER NOT NULL
) STRICT;
CREATE TABLE run_days (
  day INTEGER NOT NULL, run INTEGER NOT NULL, sums BLOB NOT NULL, isTouched INTEGER NOT NULL,
  PRIMARY KEY (day, run)
) STRICT;
CREATE TABLE run_points (
  day INTEGER NOT NULL, run INTEGER NOT NULL,
  member INTEGER NOT NULL REFERENCES members ON DELETE CASCADE, id TEXT NOT NULL,
  direction TEXT NOT NULL, key TEXT NOT NULL, fractionPpm INTEGER NOT NULL, rank INTEGER NOT NULL,
  factorPpm INTEGER NOT NULL, "group" INTEGER NOT NULL, metered BLOB NOT NULL, delivered BLOB,
  shared BLOB NOT NULL, blinding BLOB NOT NULL, commitment BLOB,
  PRIMARY KEY (day, run, direction, id)
) STRICT;
CREATE INDEX run_points_by_member ON run_points (member, day);
CREATE TABLE run_sources (
  run INTEGER NOT NULL, source INTEGER NOT NULL, hash BLOB NOT NULL, PRIMARY KEY (run, source)
) STRICT;
CREATE TABLE invoices (
  run INTEGER NOT NULL, member INTEGER NOT NULL, isCorrection INTEGER NOT NULL,
  day INTEGER NOT NULL, data TEXT NOT NULL, exposedIntervals INTEGER NOT NULL,
  blinding BLOB NOT NULL, commitment BLOB NOT NULL, hash BLOB NOT NULL,
  PRIMARY KEY (run, isCorrection, member)
) STRICT;
CREATE INDEX invoices_by_member ON invoices (member);
CREATE TABLE supplier_tariffs (
  member INTEGER PRIMARY KEY REFERENCES members ON DELETE CASCADE, data TEXT NOT NULL
) STRICT;
CREATE TRIGGER delivery_added AFTER INSERT ON deliveries BEGIN
  UPDATE run_days SET isTouched = 1 WHERE day = NEW.day AND isTouched = 0;
END;
CREATE TRIGGER delivery_changed AFTER UPDATE ON deliveries BEGIN
  UPDATE run_days SET isTouched = 1 WHERE day = NEW.day AND isTouched = 0;
END;
CREATE TRIGGER delivery_removed AFTER DELETE ON deliveries BEGIN
  UPDATE run_days SET isTouched = 1 WHERE day = OLD.day AND isTouched = 0;
END;
CREATE TRIGGER point_added AFTER INSERT ON points BEGIN ${markHolderChanges('NEW')} END;
CREATE TRIGGER point_changed AFTER UPDATE ON points BEGIN ${markHolderChanges('NEW')} END;
CREATE TRIGGER point_removed AFTER DELETE ON points BEGIN ${markHolderChanges('OLD')} END;
`;

// The differences from the DSO's shares that the operator accepted. Files often repeat closed days,
// and the same difference must not stop a close again.
const ACCEPTED_SHARES_SCHEMA = `
CREATE TABLE accepted_shares (
  member INTEGER NOT NULL REFERENCES members ON DELETE CASCADE, day INTEGER NOT NULL,
  direction TEXT NOT NULL, id TEXT NOT NULL, shares BLOB NOT NULL
) STRICT;
CREATE INDEX accepted_shares_by_member ON accepted_shares (member, day);
`;

const RESOLUTION_SCHEMA = 'ALTER TABLE run_points ADD COLUMN resolution INTEGER;';

// Neither table has a foreign key. A reissue is kept like an invoice, and a revision tells which
// days of a point stand billed to an erased member.
const REVISIONS_SCHEMA = `
CREATE TABLE revisions (
  member INTEGER NOT NULL, run INTEGER NOT NULL, byRun INTEGER NOT NULL,
  isCorrection INTEGER NOT NULL, state TEXT NOT NULL, PRIMARY KEY (member, run, byRun, isCorrection)
) STRICT;
CREATE INDEX revisions_by_run ON revisions (run, member);
CREATE TABLE reissues (
  run INTEGER NOT NULL, member INTEGER NOT NULL, isCorrection INTEGER NOT NULL,
  day INTEGER NOT NULL, data TEXT NOT NULL, exposedIntervals INTEGER NOT NULL,
  blinding BLOB NOT NULL, commitment BLOB NOT NULL, hash BLOB NOT NULL
) STRICT;
CREATE INDEX reissues_by_member ON reissues (member, run);
CREATE TRIGGER point_settings_changed AFTER INSERT ON points BEGIN
${MARK_SETTING_CHANGES}
END;
`;

// `pending_sums` has a closed day's sums with the changes of members who were erased before a close
// could correct that day. `reissued_facts` has a digest of the facts from which a reissue billed.
const ERASURE_SCHEMA = `
CREATE TABLE pending_sums (
  day INTEGER NOT NULL, run INTEGER NOT NULL, sums BLOB NOT NULL, PRIMARY KEY (day, run),
  FOREIGN KEY (day, run) REFERENCES run_days ON DELETE CASCADE
) STRICT;
CREATE TABLE reissued_facts (
  member INTEGER NOT NULL REFERENCES members ON DELETE CASCADE, run INTEGER NOT NULL,
  digest TEXT NOT NULL, PRIMARY KEY (member, run)
) STRICT;
`;

// `entries` are the references of a day's withheld intervals, as bills carry them.
const WITHHELD_SCHEMA = `
CREATE TABLE run_withheld (
  run INTEGER NOT NULL, day INTEGER NOT NULL, direction TEXT NOT NULL, salt BLOB NOT NULL,
  entries TEXT NOT NULL, PRIMARY KEY (run, direction, day),
  FOREIGN KEY (day, run) REFERENCES run_days ON DELETE CASCADE
) STRICT;
`;

/** The first day after the last run, or before any run the chosen day or the first with a value. */
export function findFirstOpenDay(register: Register): number | undefined {
  const last = listRuns(register).at(-1);
  if (last !== undefined) return last.lastDay + 1;
  return readSetting(register, 'firstDay') ?? listValueDays(register)[0];
}

const findFirstUnbilledDay = (register: Register): number | undefined =>
  listUnbilledDays(register)[0] ?? findFirstOpenDay(register);

function listObstacles(register: Register, member: Member): Obstacle[] {
  const unfinished = findUnfinishedRun(register);
  if (unfinished !== undefined) {
    const reason = explain('errors.office.runUnfinished', { run: unfinished.run });
    return [{ reason, canForce: false }];
  }
  if (findSettings(register) === undefined) return [];
  const all = [findPendingCorrection(register, member.id), findUnbilledValues(register, member)];
  return all.filter((obstacle) => obstacle !== undefined);
}

function findUnbilledValues(register: Register, member: Member): Obstacle | undefined {
  const firstDay = findFirstUnbilledDay(register);
  if (firstDay === undefined) return undefined;
  const points = listMemberPoints(register, member.id);
  const unbilled = listValueDays(register).find((day) =>
    points.some(
      ({ id, direction, firstDay: first = day, lastDay = day }) =>
        day >= Math.max(firstDay, first) &&
        day <= lastDay &&
        readDayValues(register, { id, direction, quantity: 'metered', day }) !== undefined,
    ),
  );
  if (unbilled === undefined) return undefined;
  const reason = explain('errors.office.valuesUnbilled', { day: formatDay(unbilled) });
  return { reason, canForce: true };
}

function exportMember(register: Register, { id: member }: Member): unknown {
  const runs = listRuns(register).filter(({ isClosed }) => isClosed);
  // Only as first billed: a second version of the shares would show a neighbour's changed values.
  const days = runs.flatMap((run) => readMemberPoints(register, member, { run }));
  const supplier = findSupplier(register, member);
  return {
    invoices: [
      ...runs.flatMap(({ run }) => listInvoices(register, { run, member })),
      ...listReissues(register, { member }),
    ].map(({ data }) => data),
    billedDays: days.map(({ day, id, direction, metered, shared }) => ({
      day: formatDay(day),
      id,
      direction,
      meteredMicroKwh: metered.map(String),
      sharedMicroKwh: shared.map(String),
    })),
    supplierTariff: JSON.parse(
      JSON.stringify(supplier ?? null, (_, v) => (typeof v === 'bigint' ? String(v) : v)),
    ),
  };
}

function listRetained(register: Register, { id: member }: Member): string[] {
  const bills = [...listInvoices(register, { member }), ...listReissues(register, { member })];
  const isRevised = register.get('SELECT 1 FROM revisions WHERE member = ?', member) !== undefined;
  return [
    ...bills.map(
      ({ data }) => `${data.kind} ${data.number} of ${data.date}, with name, address and points`,
    ),
    ...(isRevised ? ['the points, days and amounts of corrected runs, without a name'] : []),
  ];
}

export const RUN_TABLES: RegisterExtension = {
  name: 'runs',
  migrations: [
    FIRST_SCHEMA,
    ACCEPTED_SHARES_SCHEMA,
    RESOLUTION_SCHEMA,
    REVISIONS_SCHEMA,
    ERASURE_SCHEMA,
    WITHHELD_SCHEMA,
    `CREATE TRIGGER point_settings_updated AFTER UPDATE ON points BEGIN
     ${MARK_SETTING_CHANGES} END`,
  ],
  listObstacles,
  exportMember,
  eraseMember(register, member) {
    if (findSettings(register) !== undefined) keepChangesInSums(register, member.id);
    return listRetained(register, member);
  },
  findFirstNeededDay: (register) =>
    findSettings(register) &&
    (findUnfinishedRun(register)?.firstDay ?? findFirstUnbilledDay(register)),
  applyRetention(register, { valuesBeforeDay, invoicesBeforeDay }) {
    register.run('DELETE FROM run_points WHERE day < ?', valuesBeforeDay);
    register.run('DELETE FROM accepted_shares WHERE day < ?', valuesBeforeDay);
    register.run(
      'DELETE FROM revisions WHERE run IN (SELECT run FROM runs WHERE firstDay < ?)',
      valuesBeforeDay,
    );
    register.run(
      `DELETE FROM reissues WHERE day < ?
       AND run NOT IN (SELECT run FROM documents WHERE ${IS_OPEN})`,
      invoicesBeforeDay,
    );
    if (register.run('DELETE FROM run_days WHERE day < ?', valuesBeforeDay).changes > 0)
      register.writeMeta(
        FIRST_KEPT_DAY_META,
        Math.max(readFirstKeptDay(register), valuesBeforeDay),
      );
    // The proof of an open invoice needs the other invoices of its run.
    register.run(
      `DELETE FROM invoices WHERE day < ? AND run IN (SELECT run FROM runs WHERE isClosed)
       AND run NOT IN (SELECT run FROM documents WHERE ${IS_OPEN})`,
      invoicesBeforeDay,
    );
  },
};
