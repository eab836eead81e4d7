// Words the first difference of a home's alarm, with its period and amount.
import type { JSX } from 'preact';
import { SUBJECTS } from '../../../client/src/audit/difference.js';
import { magnitude } from '../../../core/src/amount.js';
import { recoveryPart } from '../../../messages/generated/recovery.js';
import { selectWords } from '../show/language.js';
import { clock, energy, money, price, shortDay } from '../show/numbers.js';
import { useMy } from '../source/live.js';

const words = selectWords(recoveryPart, 'alarm');
const subjects = selectWords(recoveryPart, 'subjects');

/** A wrong bill can be off by less than a cent. */
export const FORMATS = {
  count: (count: string): string => count,
  energy: (wh: string): string => energy(wh, 3),
  money: (units: string): string => money(units, 4),
  price: (units: string): string => price(units, 4),
};

export function FirstDifference(): JSX.Element | null {
  const { differences = [] } = useMy('my_alarms', {}).value?.bill ?? {};
  const first = differences.find(({ subject }) => SUBJECTS[subject] === 'money') ?? differences[0];
  if (first === undefined) return null;
  const { subject, expected, found, startMs } = first;
  const format = FORMATS[SUBJECTS[subject]];
  const gap = format(`${magnitude(BigInt(found) - BigInt(expected))}`);
  const values = { figure: subjects()[subject], found: format(found), gap };
  const when = startMs && `${shortDay(startMs)} ${clock(startMs)}`;
  return <>{when ? words().inPeriod({ ...values, when }) : words().inAccount(values)} </>;
}
