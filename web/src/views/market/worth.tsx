// The answer of the market's view: the price of the running period and of the next one, each with
// the reader's part, and the chart around them.
import type { JSX } from 'preact';
import type { MyPeriod } from '../../../../client/src/my/my.js';
import { hasTrait } from '../../../../core/src/mechanismTraits.js';
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import { Seal } from '../../kit/seal.js';
import { clock, energy, price } from '../../show/numbers.js';
import { hasOutage } from '../../source/attention.js';
import { my } from '../../source/call.js';
import { useAsked, useTold } from '../../source/live.js';
import { who } from '../../source/who.js';
import {
  chooseLeadingPrice,
  listMoments,
  type Moment,
  type PriceName,
  VISIBLE_WH,
} from './moments.js';
import { Prices } from './prices.js';
import type { Market, OfMarket } from './props.js';
import { useLast } from './time.js';
import { Timeline } from './timeline.js';
import { describeFlow, marketWords, type Phase, worthWords } from './words.js';

export type Order = ResultOf<'account_orders'>['orders'][number];

/** Periods before the running one, and from it on. */
const [PAST, AHEAD] = [20, 12];
const EVERY_MS = 2000;
const STANDING: ReadonlySet<string> = new Set(['open', 'sealed', 'revealed']);
const DECIDED: ReadonlySet<Phase> = new Set(['matched', 'delivery', 'readings', 'settled', 'over']);

/** Empty on a node's page, and for a market that does not settle the home's meter. */
function useOwnPeriods({ id, periodMs }: Market, running: number): readonly MyPeriod[] | undefined {
  const from = String(Math.max(0, running - PAST) * Number(periodMs));
  const to = String((running + AHEAD) * Number(periodMs));
  const isOwn = who.value?.home?.market?.id === id;
  const ask = async () => (isOwn ? (await my('my_periods', { from, to })).periods : []);
  const { value, trouble } = useAsked(`my_periods ${isOwn} ${from} ${to}`, ask, EVERY_MS);
  return useLast(value) ?? (trouble && []);
}

export function Worth({ market, account, nowMs }: OfMarket): JSX.Element | null {
  const periodMs = Number(market.periodMs);
  const running = Math.floor(nowMs / periodMs);
  const span = { market: market.id, periods: String(PAST + AHEAD), to: String(running + AHEAD) };
  const told = useLast(useTold('market_prices', span).value);
  const periods = useOwnPeriods(market, running);
  const phase = useTold('market_period', { market: market.id, period: String(running + 1) }).value
    ?.value.phase;
  if (told === undefined || periods === undefined) return null;
  const hasBids = !hasTrait(market.mechanism, 'sharesByMeter');
  const moments = listMoments({ prices: told.value, periods, periodMs, hasBids });
  const say = worthWords();
  const renderPeriod = (moment: Moment): JSX.Element => {
    const isNow = moment.period === running;
    const Heading = isNow ? 'h1' : 'h2';
    const leading = chooseLeadingPrice(moment);
    const isOpen = hasBids && !isNow && !(phase !== undefined && DECIDED.has(phase));
    return (
      <div key={isNow}>
        <Heading>
          <span class="small quiet">
            {(isNow ? say.now : say.next)({ from: clock(moment.startMs), to: clock(moment.endMs) })}
          </span>
          <strong>
            {price(moment[leading] ?? 0)}
            <Seal seal={told.seal} />
          </strong>
          {say.per[leading === 'traded' ? 'shared' : leading]}
          {isOpen && <span class="quiet"> · {hasOutage.value ? say.paused : say.provisional}</span>}
        </Heading>
        <Breakdown moment={moment} isOpen={isOpen} />
        {hasBids && account !== undefined && (
          <OwnOrder market={market.id} account={account} moment={moment} />
        )}
      </div>
    );
  };
  return (
    <>
      <div class="worth">
        {moments
          .filter(({ period }) => period === running || period === running + 1)
          .map(renderPeriod)}
      </div>
      <Prices market={market}>
        <Timeline moments={moments} nowMs={nowMs} />
      </Prices>
    </>
  );
}

interface BreakdownProps {
  readonly moment: Moment;
  /** Contracts can still be made. */
  readonly isOpen: boolean;
}

function Breakdown({ moment, isOpen }: BreakdownProps): JSX.Element {
  const { agreedWh = 0, sharedWh = 0, gridWh = 0 } = moment.own ?? {};
  const say = worthWords();
  const undecided = hasOutage.value ? say.paused : say.open;
  const renderRow = (name: PriceName, source: string, wh: number): JSX.Element => (
    <tr>
      <th scope="row">
        <i class={`swatch ${source}`} />
        {say.prices[name]}
      </th>
      <td>{Math.abs(wh) >= VISIBLE_WH && <b>{describeFlow(wh, name === 'traded')}</b>}</td>
      <td>{moment[name] === undefined ? undecided : price(moment[name])}</td>
    </tr>
  );
  return (
    <table>
      <tbody>
        {(isOpen || moment.traded !== undefined) && renderRow('traded', 'neighbours', agreedWh)}
        {moment.shared !== undefined && renderRow('shared', 'neighbours pale', sharedWh)}
        {renderRow('retail', 'grid', Math.max(0, gridWh))}
        {renderRow('feedIn', 'grid', Math.min(0, gridWh))}
      </tbody>
    </table>
  );
}

interface OwnOrderProps {
  readonly market: string;
  readonly account: string;
  readonly moment: Moment;
}

/** What the breakdown lacks: an order that still stands, or a trade that no home reports. */
function OwnOrder({ market, account, moment }: OwnOrderProps): JSX.Element | null {
  const { orders = [] } = useTold('account_orders', { account }).value?.value ?? {};
  const own = orders.filter((one) => one.market === market && Number(one.period) === moment.period);
  const { sold, bought, offers, asks } = marketWords();
  const agreed = moment.own ? undefined : own.find(({ tradedWh }) => Number(tradedWh) > 0);
  const order = agreed ?? own.find((one) => STANDING.has(one.state) && Number(one.energyWh) > 0);
  if (order?.side === undefined) return null;
  const [sale, purchase] = agreed ? [sold, bought] : [offers, asks];
  const kWh = energy((agreed ? order.tradedWh : order.energyWh) ?? 0, 2);
  return <p class="small">{(order.side === 'sell' ? sale : purchase)({ kWh })}</p>;
}
