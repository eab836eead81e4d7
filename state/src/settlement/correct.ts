// correct: settles one period of one meter again, under the parameters of that period (settlement
// 3.5). The difference of every line is booked; shares of penalties and other homes' rewards
// stay. The old line stays readable. One queue entry is one part.
import { present } from '../../../core/src/assert.js';
import { produce } from '../certificates/clean.js';
import { endDisputes } from '../verification/disputes.js';
import { payArrears } from '../ledger/arrears.js';
import { CORRECTIONS, METERS, SETTLEMENTS } from '../schema.js';
import { meteredOf } from '../tx/reading.js';
import type { MeteredWh } from './again.js';
import { type Home, orderKey } from './homes.js';
import { peekCorrections } from './queue.js';
import type { SettleRules } from './settle.js';
import { type MarketStep, periodKey, type StepResult } from '../boundary/step.js';
import { findRegisterRange } from '../meters/periods.js';

export function correctPeriod(step: MarketStep, again: SettleRules['again']): StepResult {
  const { world, due } = step;
  const key = periodKey(step);
  const waiting = peekCorrections(world, key);
  const first = present(waiting[0], 'correct is due where something waits');
  world.delete(CORRECTIONS, first);
  const { participant } = present(world.get(METERS, first.meter), 'a bound meter');
  const at = { market: step.market, period: due.period };
  const energy = meteredOf(step, first.meter, findRegisterRange(step, first.meter, at));
  const home = { account: participant, meterId: first.meter };
  const work = energy === undefined ? 1 : settleAgain(step, home, { energy, again });
  endDisputes(step, key, participant);
  payArrears(step.ledger);
  return { work, unfinished: waiting.length > 1 };
}

/** Gives the work: accounts and contracts touched. */
function settleAgain(
  step: MarketStep,
  home: Home,
  { energy, again }: { readonly energy: MeteredWh; readonly again: SettleRules['again'] },
): number {
  const { account } = home;
  const old = step.world.get(SETTLEMENTS, orderKey(step, account));
  if (old === undefined) return 1;
  const { importWh, exportWh } = energy;
  if (old.importWh === importWh && old.exportWh === exportWh) return 1;
  produce(step, { ...home, period: step.due.period, exportWh: exportWh - old.exportWh });
  return again(step, account, { ...old, importWh, exportWh, quality: 'corrected' });
}
