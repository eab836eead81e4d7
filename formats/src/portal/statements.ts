// Compares a reading with what the file says outside its columns. One layout may serve for both
// directions, for several units, or for gas, and tell which only above or below its titles.
import { explain } from '../../../messages/src/explanation.js';
import {
  type Doubt,
  doubtCodes,
  doubtDirection,
  findHeldDirection,
  findMentionedDirection,
} from './doubts.js';
import { isUnits } from './head.js';
import { listAbove, listBelow } from './match.js';
import { plain, type Unit, unitOf } from './names.js';
import type { DataOptions } from './options.js';
import type { EnergyColumn, Plan } from './plan.js';
import { findLabelledUnit, ROLES } from './propose.js';
import type { MappedTable } from './series.js';

const OTHER_MEDIUM =
  /^((natural |erd|aard)?ga[sz]|water|wasser|warme|fernwarme)( in \S+)?$|\bin m3$/;
const MAX_COMPARED = 100;
const FACTOR = /faktor|factor|multipl|ratio\b|倍率/;
const UNIT_IN_TEXT = /(?:\bin |[([])([kM]?Wh?)(?:[)\]]|$)/i;

/** The cells above the header, with "Label: value" as two. */
const listTexts = (plan: Plan): string[][] =>
  listAbove(plan).map(({ cells }) => cells.flatMap((cell) => cell.split(/: */)).filter(Boolean));

const createDoubt = (text: string): Doubt => ({
  topic: 'column',
  why: explain('errors.portal.doubtStatement', { text: text.slice(0, 80) }),
  options: [],
  positions: [],
});

function doubtMedium(plan: Plan): Doubt[] {
  const text = listTexts(plan)
    .flat()
    .find((cell) => OTHER_MEDIUM.test(plain(cell)));
  return text === undefined ? [] : [createDoubt(text)];
}

/** For a table that nobody has confirmed: a zone or a factor above it may apply to its rows. */
export function doubtPreamble({ plan, calendar }: MappedTable): Doubt[] {
  const isLocal = plan.mapping.offset === undefined && calendar.name !== 'UTC';
  const times = plan.indexes('time').map((index) => listBelow(plan)[0]?.cells[index] ?? '');
  const isBare = isLocal && !times.some((time) => /(Z|[+-]\d\d:?\d\d)$|^\d+$/.test(time));
  const found = listTexts(plan).find((texts) =>
    texts.some(
      (text, i) =>
        (isBare && /^(UTC|GMT)$/.test(text)) ||
        (FACTOR.test(plain(text)) && /^(?!1([.,]0*)?$)\d+([.,]\d+)?$/.test(texts[i + 1] ?? '')),
    ),
  );
  const doubts = found === undefined ? [] : [createDoubt(found.join(' '))];
  return [...doubtMedium(plan), ...doubts];
}

function findStatedUnit(plan: Plan, { index }: EnergyColumn): Unit | undefined {
  const [first, second] = listBelow(plan);
  const hasUnits = first !== undefined && isUnits(first.cells);
  const inRow = (hasUnits ? second : first)?.cells[plan.indexes('unit')[0] ?? -1];
  const inText = new Set(
    listTexts(plan)
      .flat()
      .flatMap((text) => unitOf(UNIT_IN_TEXT.exec(text)?.[1] ?? text) ?? []),
  );
  const above =
    plan.mapping.from?.unit === undefined && inText.size === 1 ? [...inText][0] : undefined;
  return unitOf((hasUnits && first.cells[index]) || inRow || '') ?? findLabelledUnit(plan) ?? above;
}

function doubtStatedUnit(plan: Plan): Doubt[] {
  for (const energy of plan.energies.slice(0, MAX_COMPARED)) {
    const { unit, titleUnit, index } = energy;
    const stated = titleUnit === undefined && unit !== undefined && findStatedUnit(plan, energy);
    if (!stated || stated === unit) continue;
    const why = explain('errors.portal.otherUnit', { found: stated, expected: unit });
    return [{ topic: 'unit', why, options: [`--unit ${stated}`], positions: [index + 1] }];
  }
  return [];
}

function doubtStatedDirection(read: MappedTable, options: DataOptions): Doubt[] {
  const { plan, homes } = read;
  const coded = doubtCodes(read);
  const { energies, mapping, indexes } = plan;
  const [only, second] = energies;
  const isFixed = mapping.from?.label === undefined && indexes('label').length === 0;
  if (only === undefined || second !== undefined || !isFixed || only.holds === 'net') return coded;
  const kind = findMentionedDirection(plan, mapping.direction ? '' : only.title);
  if (mapping.direction === 'point' && kind === 'load') return coded;
  const stated = kind === undefined ? findHeldDirection(homes, options) : ROLES[kind];
  return stated === undefined || stated === only.holds ? coded : doubtDirection(plan, [only.index]);
}

/** For a table that a profile has read. `isDirected`: its direction is settled or asked for. */
export const listContradictions = (
  read: MappedTable,
  options: DataOptions,
  isDirected: boolean,
): Doubt[] => [
  ...doubtMedium(read.plan),
  ...(options.unit === undefined ? doubtStatedUnit(read.plan) : []),
  ...(isDirected ? [] : doubtStatedDirection(read, options)),
];
