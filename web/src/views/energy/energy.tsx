// My energy, my rights: what of it is free, promised or on sale, and what proves where it came
// from.
import { DAY_MS } from '../../../../core/src/time.js';
import type { MyPlan } from '../../../../client/src/my/my.js';
import { Lead } from '../../kit/lead.js';
import { Trouble } from '../../kit/trouble.js';
import { clock, energy, shortDay } from '../../show/numbers.js';
import { isMetered } from '../../show/withoutTrading.js';
import { useMy, useTold } from '../../source/live.js';
import { who } from '../../source/who.js';
import { useLast, useNow } from '../market/time.js';
import { Band } from './band.js';
import { Coming, type OfAccount, Past } from './contracts.js';
import { Duty } from './duty.js';
import { Forecast } from './forecast.js';
import { Origin } from './origin.js';
import { Points } from './points.js';
import { GapCorrections } from './corrections.js';
import { Readings } from './readings.js';
import { openOrders, promisedIn, type Stake } from './stakes.js';
import { type Standing, standingOf, sumOfParts } from './standing.js';
import { energyWords } from './words.js';

type PartNames = Readonly<Record<'traded' | 'offered' | 'open', string>>;
const listParts = ({ traded, offered, open }: PartNames) => [traded, offered, open] as const;

export function EnergyView() {
  const { account, home } = who.value ?? {};
  const nowMs = useNow();
  const { markets = [] } = useTold('market_list', {}, 0).value?.value ?? {};
  if (account === undefined || nowMs === undefined || markets.length === 0) return null;
  const lengths = new Map(markets.map(({ id, periodMs }) => [id, Number(periodMs)]));
  const market = markets.find(({ id }) => id === home?.market?.id) ?? markets[0];
  const of = { account, nowMs, lengths };
  return (
    <>
      {home === undefined ? <Rights {...of} plans={[]} /> : <Own {...of} />}
      {home?.market && <Forecast nowMs={nowMs} periodMs={Number(home.market.periodMs)} />}
      {market !== undefined && <Readings {...of} market={market} />}
      <GapCorrections account={account} />
      <Origin {...of} />
      <Duty {...of} />
      <Points account={account} />
    </>
  );
}

const Own = (of: OfAccount) => (
  <Rights {...of} plans={useMy('my_plan', {}, EVERY_MS).value?.plans ?? []} />
);

const EVERY_MS = 5000;

interface RightsProps extends OfAccount {
  /** Of the home; none: nobody trades for the reader here. */
  readonly plans: readonly MyPlan[];
}

function Rights({ plans, ...of }: RightsProps) {
  const { account, lengths, nowMs } = of;
  const told = useTold('account_contracts', { account }, EVERY_MS).value;
  const { orders = [] } = useTold('account_orders', { account }).value?.value ?? {};
  const { contracts: ofTwo = [], signed = [] } = told?.value ?? {};
  const contracts = [...ofTwo, ...signed].sort((a, b) => Number(b.period) - Number(a.period));
  const isAhead = ({ market, period }: (typeof contracts)[number]): boolean =>
    Number(period) * (lengths.get(market) ?? 0) > nowMs;
  const ahead = contracts.filter(isAhead);
  const open = openOrders({ plans, orders, contracts: ahead, lengths });
  const { keeper, market } = who.value?.home ?? {};
  // A key in a browser trades by hand: nobody makes forecasts for it.
  // Where nobody trades, no energy is sold or unsold.
  const hasForecast =
    keeper !== 'browser' && !isMetered.value && market !== undefined && market !== null;
  return (
    <>
      {!hasForecast && <Lead isWords>{energyWords().title}</Lead>}
      {hasForecast && told !== undefined && (
        <Ahead
          {...{ nowMs, periodMs: Number(market.periodMs) }}
          stakes={[...promisedIn(ahead, account, lengths), ...open]}
        />
      )}
      <Coming {...of} open={open} contracts={ahead} />
      <Past {...of} contracts={contracts.filter((one) => !isAhead(one))} />
    </>
  );
}

interface AheadProps {
  readonly nowMs: number;
  readonly periodMs: number;
  readonly stakes: readonly Stake[];
}

/** By the forecast of the home for the next day. */
function Ahead({ nowMs, periodMs, stakes }: AheadProps) {
  // The question stays the same for a whole period.
  const fromMs = Math.floor(nowMs / periodMs) * periodMs;
  const span = { from: String(fromMs), to: String(fromMs + DAY_MS) };
  const periods = useMy('my_periods', span, EVERY_MS);
  const known = useLast(periods.value);
  return (
    <>
      <Trouble of={periods.trouble} />
      {known !== undefined && <Free of={standingOf(known.periods, stakes, periodMs)} />}
    </>
  );
}

function Free({ of: { over, needed, untilMs } }: { readonly of: Standing }) {
  const say = energyWords();
  if (untilMs === undefined)
    return (
      <>
        <Lead isWords>{say.learning}</Lead>
        <p class="quiet">{say.learningText}</p>
      </>
    );
  const [isOver, isNeeded] = [sumOfParts(over) > 0, sumOfParts(needed) > 0];
  return (
    <>
      {isOver ? (
        <Lead text={over.free > 0 ? say.free : say.promised}>{energy(over.free)}</Lead>
      ) : isNeeded ? (
        <Lead text={say.needed}>{energy(needed.free)}</Lead>
      ) : (
        <Lead isWords>{say.settled}</Lead>
      )}
      <p class="quiet">{say.until({ time: `${shortDay(untilMs)}, ${clock(untilMs)}` })}</p>
      {isOver && <Band title={say.over} of={over} names={listParts(say.overParts)} rest="roof" />}
      {isNeeded && (
        <Band title={say.need} of={needed} names={listParts(say.needParts)} rest="grid" />
      )}
    </>
  );
}
