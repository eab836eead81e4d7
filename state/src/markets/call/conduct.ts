// Conduct in a market that pays by contract (settlement 4.3): a shortfall moves no money there
// beyond balancing, but with `creditOnly` it counts in the credit of market-bilateral 7 and 8, so
// that duty as a validator rests on conduct in every market.
import { NO_ENERGY, type WattHour } from '../../../../core/src/amount.js';
import { keyText } from '../../../../core/src/bytes.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { conductOf, type OwnConduct } from '../../../../market/src/settle/conduct.js';
import { type Conduct, creditStep } from '../../../../market/src/settle/credit.js';
import { resolutionOf } from '../../meters/registers.js';
import {
  periodGroup,
  POSITIONS,
  type Settlement,
  SETTLEMENTS,
  type Trade,
  TRADES,
} from '../../schema.js';
import {
  creditOf,
  creditRulesOf,
  endSuspension,
  keepCredit,
  restoreCredit,
  toleranceOf,
} from '../../settlement/credits.js';
import { orderKey } from '../../settlement/homes.js';
import type { MarketStep } from '../../boundary/step.js';
import { oncePerList } from '../../boundary/lists.js';
import { present } from '../../../../core/src/assert.js';
import { splitTraded } from '../../../../core/src/traded.js';
import {
  advanceWindow,
  correctWindow,
  hasCreditWindows,
  type PeriodPromises,
} from '../../settlement/creditWindows.js';

/** Energies of each account's trades in the order of matching, by the text of its id. */
export type TradedBy = ReadonlyMap<string, readonly bigint[]>;

/** Nothing where the conduct does not count. */
export const tradedBy = ({ world, market, due }: MarketStep): TradedBy =>
  market.params.creditOnly ? tradedIn(world.entries(TRADES, periodGroup(due))) : new Map();

const tradedIn = oncePerList((trades: readonly { readonly value: Trade }[]): TradedBy => {
  const by = new Map<string, bigint[]>();
  for (const { value } of trades)
    for (const name of [value.seller, value.buyer].map(keyText)) {
      const own = by.get(name);
      if (own === undefined) by.set(name, [value.energyWh]);
      else own.push(value.energyWh);
    }
  return by;
});

interface Metered {
  readonly energy: { readonly importWh: WattHour; readonly exportWh: WattHour };
  readonly traded: TradedBy;
}

/** On the register of its own side, which is one in a period (settlement 2.2). */
function ownConduct(step: MarketStep, account: AccountId, { energy, traded }: Metered): OwnConduct {
  const position = step.world.get(POSITIONS, orderKey(step, account));
  const meteredWh = position?.side === 'sell' ? energy.exportWh : energy.importWh;
  const energiesWh = traded.get(keyText(account)) ?? [];
  const resolutionsWh = [resolutionOf(step.world, account)];
  return conductOf({ meteredWh, energiesWh }, { resolutionsWh, ...toleranceOf(step) });
}

function readPromises(
  step: MarketStep,
  account: AccountId,
  energy: Metered['energy'],
): PeriodPromises {
  const position = step.world.get(POSITIONS, orderKey(step, account));
  const traded = splitTraded(position ?? { side: undefined, tradedWh: 0n });
  return { declared: position, energy, ...traded };
}

/** Judges a home again after a correction, which gives credit back but takes none (3.5g). */
export function judgeConductAgain(
  step: MarketStep,
  account: AccountId,
  line: Settlement,
): Pick<Settlement, 'shortfallWh' | 'credit'> {
  if (!step.market.params.creditOnly) return { shortfallWh: NO_ENERGY, credit: line.credit };
  const conduct = ownConduct(step, account, { energy: line, traded: tradedBy(step) });
  let restored = 0;
  if (hasCreditWindows(step)) {
    const old = present(step.world.get(SETTLEMENTS, orderKey(step, account)), 'a settled home');
    restored = correctWindow(step, account, { promises: readPromises(step, account, line), old });
  } else if (!conduct.hasDefaulted) restored = restoreCredit(step, account);
  return { shortfallWh: conduct.shortfallWh as WattHour, credit: line.credit + restored };
}

/** Moves the credit of a home; gives what it was short of, Wh. */
export function judgeConduct(step: MarketStep, account: AccountId, of: Metered): WattHour {
  const { world, market } = step;
  if (!market.params.creditOnly) return NO_ENERGY;
  const conduct = ownConduct(step, account, of);
  let judged: Conduct = conduct;
  if (hasCreditWindows(step)) {
    endSuspension(step, account);
    judged = advanceWindow(step, account, readPromises(step, account, of.energy));
  }
  keepCredit(
    step,
    account,
    creditStep(creditOf(world, account), judged, creditRulesOf(market.params)),
  );
  return conduct.shortfallWh as WattHour;
}
