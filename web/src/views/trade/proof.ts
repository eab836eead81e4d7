// Whether a line that a node told is what the chain has, of this home and this period: a true line
// of somebody else, or of another day, proves nothing.
import type { ProvedLine } from '../../source/told.js';
import type { Entry } from './steps.js';

export interface About {
  readonly account: string;
  readonly market: string;
  readonly period: string;
  readonly periodMs: number;
}

export function isThatLine(line: Entry, proved: ProvedLine, about: About): boolean {
  const { account, market, period, periodMs } = about;
  const { kind, height, time, fields } = proved;
  const startMs = Number(period) * periodMs;
  const isAbout =
    kind === 'reading'
      ? [startMs, startMs + periodMs].includes(Number(fields.endMs))
      : fields.market === market && fields.period === period;
  const told = [line.kind, line.height, line.time, line.fields];
  const isSame = JSON.stringify(told) === JSON.stringify([kind, height, time, fields]);
  return proved.account === account && isAbout && isSame;
}
