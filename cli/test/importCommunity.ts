// A register with members, a fixed clock for in-process imports, and files as portals write them.
import { PassThrough } from 'node:stream';
import type { TestContext } from 'node:test';
import { sumOf } from '../../core/src/amount.js';
import { type ImportOptions, importData } from '../../community/src/importing/importData.js';
import { addMember } from '../../community/src/register/members.js';
import { savePoint } from '../../community/src/register/points.js';
import { listSources } from '../../community/src/register/sources.js';
import { listValueDays, readDayValues } from '../../community/src/register/values.js';
import { findSourceFault } from '../../community/src/sharing/auditSources.js';
import type { Direction } from '../../market/src/sharing/model.js';
import { createRegisterFolder, QUARTER_MS } from './registerFolder.js';

/** Noon in Vienna. */
export const NOW_MS = Date.parse('2026-06-20T10:00Z');

export interface Curve {
  /** A day of summer time. */
  readonly day: string;
  readonly days?: number;
  readonly point?: string;
  readonly direction?: Direction;
  /** By the number of the quarter-hour in its day. */
  readonly kwh: (quarter: number) => number;
}

export function formatCurve({ day, days = 1, point = 'P1', direction, kwh }: Curve): string {
  const lines = Array.from({ length: days * 96 }, (_, i) => {
    const time = new Date(Date.parse(`${day}T00:00+02:00`) + i * QUARTER_MS).toISOString();
    return `${time},${point},${direction ?? 'consumption'},${kwh(i % 96).toFixed(6)}\n`;
  });
  return `ts,point,direction,kwh\n${lines.join('')}`;
}

/** Four quarter-hours from noon, each with the same cells. */
export const formatExport = (titles: string, cells: string, date = '15.06.2026'): string =>
  [titles, ...['00', '15', '30', '45'].map((minute) => `${date} 12:${minute};${cells}`), ''].join(
    '\n',
  );

/** Types one line at each prompt, and then ends the input. Returns the lines that are left. */
export function typeLines(t: TestContext, ...lines: string[]): string[] {
  const stdin = Object.getOwnPropertyDescriptor(process, 'stdin') ?? {};
  t.after(() => Object.defineProperty(process, 'stdin', stdin));
  const keyboard = Object.assign(new PassThrough(), { isTTY: true });
  keyboard.on('resume', () => {
    if (lines.length === 0) keyboard.end();
    else keyboard.write(`${lines.shift()}\n`);
  });
  Object.defineProperty(process, 'stdin', { value: keyboard, configurable: true });
  return lines;
}

/** Each point has both directions and a member of its own. */
export function createCommunity(t: TestContext, { points = ['P1', 'P2'], nowMs = NOW_MS } = {}) {
  const folder = createRegisterFolder(t, () => nowMs);
  const { register, write } = folder;
  for (const [i, id] of points.entries()) {
    const member = addMember(register, { name: `Member ${i + 1}` }).id;
    for (const direction of ['consumption', 'generation'] as const)
      savePoint(register, { id, direction, member });
  }
  let files = 0;
  const importText = (text: string, options: ImportOptions = {}) =>
    importData(register, [write(`file-${++files}.csv`, text)], options);
  /** The kinds of the questions that a curve raises. */
  const ask = (curve: Curve, options: ImportOptions = {}): string[] =>
    importText(formatCurve(curve), options).questioned.flatMap(({ questions }) =>
      questions.map(({ kind }) => kind),
    );
  const sumWh = (id: string, direction: Direction = 'consumption'): number => {
    const values = listValueDays(register).flatMap(
      (day) => readDayValues(register, { id, direction, quantity: 'metered', day })?.microKwh ?? [],
    );
    return Number(sumOf(values)) / 1000;
  };
  const listFaults = (): string[] =>
    listSources(register).flatMap((source) =>
      source.isStored === 1 ? (findSourceFault(register, source) ?? []) : [],
    );
  return { ...folder, importText, ask, sumWh, listFaults };
}
