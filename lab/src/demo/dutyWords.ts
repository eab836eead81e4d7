// Duties of validators in words and as JSON, for all who show them.
import type { Duty } from './duty.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';

function dutyWords({ isOnDuty, lostMs }: Duty): string {
  if (lostMs === undefined) return 'throughout';
  const lost = `lost at ${timeOfDay(lostMs)} UTC`;
  return isOnDuty ? `${lost}, since regained` : lost;
}

const figure = (title: string, of: (duty: Duty) => string | number) => ({
  title,
  of: (duty: Duty) => String(of(duty)),
  right: true,
});

/** Nobody verifies in a market that does not pay by delivery. */
export const dutyColumns = (duties: readonly Duty[]) => [
  { title: 'validator', of: (duty: Duty) => duty.validator },
  { title: 'home', of: (duty: Duty) => duty.home },
  figure('in committee', ({ drawn, blocks }) => `${drawn} of ${blocks} blocks`),
  figure("home's short deliveries", ({ defaults }) => defaults),
  figure('credit', ({ credit }) => credit),
  ...(duties.some(({ right, wrong }) => right + wrong > 0)
    ? [
        figure('verified', ({ right, inARow }) => `${right} (${inARow} in a row)`),
        figure('erred', ({ wrong }) => wrong),
      ]
    : []),
  figure('selection weight', ({ weight }) => `${(weight * 100).toFixed(1)} %`),
  { title: 'duty', of: dutyWords },
];

export const dutyDocument = ({ validator, home, ...duty }: Duty): object => ({
  ...{ validator, home, drawn: duty.drawn, blocks: duty.blocks, defaults: duty.defaults },
  ...{ credit: duty.credit, credits: duty.credits.map((credit) => credit ?? null) },
  ...{ right: duty.right, wrong: duty.wrong, inARow: duty.inARow, weight: duty.weight },
  onDuty: duty.isOnDuty,
  dutyLost: duty.lostMs === undefined ? null : new Date(duty.lostMs).toISOString(),
});
