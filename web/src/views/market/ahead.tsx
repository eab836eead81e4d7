// What the home does next in this market, and the way to do it differently: by hand, as long as the
// market lets one.
import { useState } from 'preact/hooks';
import type { MyPlan } from '../../../../client/src/my/my.js';
import { marketPart } from '../../../../messages/generated/market.js';
import { Section } from '../../kit/section.js';
import { selectWords } from '../../show/language.js';
import { clock, energy, price } from '../../show/numbers.js';
import { useMy } from '../../source/live.js';
import { describeQuiet } from '../today/nextWords.js';
import type { Period } from './props.js';
import { Wish } from './wish.js';

const words = selectWords(marketPart, 'ahead');

export function planText({ side, state, energyWh, price: at }: MyPlan): string {
  const { sells, buys, sold, bought, untraded, nothing } = words();
  if (side === null) return nothing;
  if (state === 'untraded') return untraded({ kWh: energy(energyWh, 2) });
  const isTraded = state === 'traded';
  const say = side === 'sell' ? (isTraded ? sold : sells) : isTraded ? bought : buys;
  return say({ kWh: energy(energyWh, 2), at: price(at) });
}

interface AheadProps {
  readonly period: Period;
  readonly nowMs: number;
}

export function Ahead({ period, nowMs }: AheadProps) {
  /** The plan that is changed; null: a new wish. */
  const [open, set] = useState<MyPlan | null | undefined>();
  const [done, say] = useState('');
  const { value, again } = useMy('my_plan', {});
  const own = (value?.plans ?? []).filter(({ market }) => market === period.market);
  // What stands already is among the orders.
  const plans = own.filter(({ until }) => Number(until) > nowMs);
  const { title, byHand } = words();
  const close = (text?: string): void => {
    set(undefined);
    if (text === undefined) return;
    say(text);
    again();
  };
  return (
    <Section title={title}>
      <p role="status">{done}</p>
      <ul class="rows">
        {plans
          .filter(({ by }, i) => i < MOST || by === 'owner')
          .map((plan, i, all) => (
            <Row key={plan.start} plan={plan} before={all[i - 1]} onChange={() => set(plan)} />
          ))}
      </ul>
      <div class="actions">
        <button onClick={() => set(null)}>{byHand}</button>
      </div>
      {open !== undefined && (
        <Wish {...{ period, nowMs, plan: open, plans: own }} onClose={close} />
      )}
    </Section>
  );
}

/** Of those that the home decided: what its owner wanted can always be changed here. */
const MOST = 4;

interface RowProps {
  readonly plan: MyPlan;
  /** The row above, whose reason is not repeated. */
  readonly before: MyPlan | undefined;
  readonly onChange: () => void;
}

function Row({ plan, before, onChange }: RowProps) {
  const { owner, home, program, until, change, changeOf } = words();
  const byHand = plan.program === undefined ? owner : program({ name: plan.program });
  return (
    <li>
      <b class="when">{clock(plan.start)}</b>
      <span class="what">
        {planText(plan)}
        {plan.side === null && plan.why !== null && plan.why !== before?.why && (
          <span class="small quiet why">{describeQuiet(plan)}</span>
        )}
        <span class="small quiet why">
          {plan.by === 'owner' ? byHand : home}
          {until({ time: clock(plan.until) })}
        </span>
      </span>
      <button
        class="plain small"
        aria-label={changeOf({ time: clock(plan.start) })}
        onClick={onChange}
      >
        {change}
      </button>
    </li>
  );
}
