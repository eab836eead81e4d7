// A member's data as JSON: in short for lists, and in full for the member's right of access.
import { toHex } from '../../../core/src/bytes.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Register } from '../register/database.js';
import { Calendar } from '../importing/delivery.js';
import { EXTENSIONS } from './extensions.js';
import { describeFacts } from '../register/memberFacts.js';
import type { Member } from '../register/members.js';
import { listMemberPoints, type Point } from '../register/points.js';
import { findSettings, readRetention } from '../register/settings.js';
import {
  type Delivery,
  LIVE_SOURCE,
  NO_VERSION,
  resolveDeliveries,
  type SeriesDay,
} from '../register/values.js';

const KWH_DECIMALS = 6;
const PPM_PERCENT_DECIMALS = 4;

const describePoint = (point: Point) => ({
  id: point.id,
  direction: point.direction,
  from: point.firstDay === undefined ? null : formatDay(point.firstDay),
  to: point.lastDay === undefined ? null : formatDay(point.lastDay),
  factor: `${printMinimal(point.factorPpm, PPM_PERCENT_DECIMALS)}%`,
  fraction: `${printMinimal(point.fractionPpm, PPM_PERCENT_DECIMALS)}%`,
  rank: point.rank,
});

/** Without the secret. */
export function describeMember(register: Register, { id, secret: _, ...details }: Member) {
  return { ...details, points: listMemberPoints(register, id).map(describePoint) };
}

function exportDeliveries(register: Register, member: Member, calendar: Calendar) {
  const rows = register.all<SeriesDay & Delivery & { importedMs?: number }>(
    `SELECT points.id, direction, quantity, day, source, versionMs, data, importedMs
     FROM points JOIN deliveries USING (point, direction) LEFT JOIN sources ON sources.id = source
     WHERE member = ? AND day BETWEEN coalesce(firstDay, day) AND coalesce(lastDay, day)
     ORDER BY point, direction, quantity, day, source`,
    member.id,
  );
  const formatTime = (ms: number): string => new Date(ms).toISOString();
  return rows.map((row) => {
    const { microKwh, qualities } = resolveDeliveries([row]);
    return {
      point: row.id,
      direction: row.direction,
      quantity: row.quantity,
      day: formatDay(row.day),
      start: formatTime(calendar.getDay(row.day).startMs),
      source: row.source === LIVE_SOURCE ? 'live' : 'file',
      version: row.versionMs === NO_VERSION ? null : formatTime(row.versionMs),
      imported: row.importedMs === undefined ? null : formatTime(row.importedMs),
      kwh: microKwh.map((value, i) => (qualities[i] ? printFixed(value, KWH_DECIMALS) : null)),
      quality: qualities.map((quality) => quality ?? null),
    };
  });
}

/** Everything that the register holds about one member, and nothing about anybody else. */
export function exportMember(register: Register, member: Member) {
  return register.read(() => {
    const settings = findSettings(register);
    const extensions = EXTENSIONS.flatMap((one) =>
      one.exportMember ? [[one.name, one.exportMember(register, member)] as const] : [],
    );
    return {
      form: 'busbar-member/1',
      community: settings ?? null,
      retention: readRetention(register),
      member: { ...describeMember(register, member), secret: toHex(member.secret) },
      facts: describeFacts(register, member.id),
      values: settings ? exportDeliveries(register, member, new Calendar(settings)) : [],
      ...Object.fromEntries(extensions),
    };
  });
}
