// Writes the member list as a table that the import reads again: one row for each hold of a point.
import { printMinimal } from '../../../core/src/decimal.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { csvText } from '../../../formats/src/files/csvOut.js';
import { tablesMessages } from '../../../messages/generated/all/tables.js';
import type { Language } from '../../../messages/generated/languages.js';
import { findStoredHolder } from '../mandates/mandate.js';
import type { Register } from '../register/database.js';
import { HOLDER_COLUMNS, HOLDER_PARTS } from '../register/memberFields.js';
import { DETAIL_NAMES, listMembers } from '../register/members.js';
import { listMemberPoints, type Point } from '../register/points.js';

const PERCENT_DECIMALS = 4;
const formatPercent = (ppm: bigint): string => `${printMinimal(ppm, PERCENT_DECIMALS)}%`;
const formatDate = (day: number | undefined): string => (day === undefined ? '' : formatDay(day));

const POINT_FIELDS = ['point', 'direction', 'from', 'to', 'factor', 'fraction', 'rank'] as const;

export function exportMemberList(register: Register, language: Language): string {
  const { memberList, memberColumns } = tablesMessages[language];
  const listPointCells = (point: Point): string[] => [
    point.id,
    memberList[point.direction],
    formatDate(point.firstDay),
    formatDate(point.lastDay),
    formatPercent(point.factorPpm),
    formatPercent(point.fractionPpm),
    String(point.rank),
  ];
  // Programs may read the columns by their position, so new ones go to the end.
  const fields = [
    ...DETAIL_NAMES,
    ...POINT_FIELDS,
    ...HOLDER_PARTS.map((one) => HOLDER_COLUMNS[one]),
  ];
  const titles = fields.map((field) => memberColumns[field]);
  const rows = register.read(() =>
    listMembers(register).flatMap((member) => {
      const points = listMemberPoints(register, member.id);
      const holder = findStoredHolder(register, member.id);
      return (points.length > 0 ? points : [undefined]).map((point) => [
        ...DETAIL_NAMES.map((name) => member[name]),
        ...(point === undefined ? POINT_FIELDS.map(() => '') : listPointCells(point)),
        ...HOLDER_PARTS.map((part) => holder?.[part] ?? ''),
      ]);
    }),
  );
  return csvText([titles, ...rows], language);
}
