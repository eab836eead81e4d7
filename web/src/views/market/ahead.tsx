// What the home does next in this market, and the way to do it differently: by hand, as long as the
// market lets one.
import { useState } from 'preact/hooks';
import type { MyPlan } from '../../../../home/src/my/my.js';
import { Section } from '../../kit/section.js';
import { wordsOf } from '../../show/language.js';
import { clock, energy, price } from '../../show/numbers.js';
import { useMy } from '../../source/live.js';
import { nextWords } from '../today/nextWords.js';
import type { Period } from './props.js';
import { Wish } from './wish.js';

interface AheadWords {
  readonly title: string;
  readonly byHand: string;
  readonly change: string;
  readonly changeOf: (time: string) => string;
  readonly sells: (kWh: string, price: string) => string;
  readonly buys: (kWh: string, price: string) => string;
  readonly sold: (kWh: string, price: string) => string;
  readonly bought: (kWh: string, price: string) => string;
  readonly untraded: (kWh: string) => string;
  readonly nothing: string;
  readonly owner: string;
  readonly home: string;
  readonly until: (time: string) => string;
}

const words = wordsOf<AheadWords>({
  en: {
    title: 'Coming up',
    byHand: 'Buy or sell',
    change: 'Change',
    changeOf: (time) => `Change ${time}`,
    sells: (kWh, at) => `Sells ${kWh} at ${at} or more`,
    buys: (kWh, at) => `Buys ${kWh} at ${at} or less`,
    sold: (kWh, at) => `Sold ${kWh} at ${at}`,
    bought: (kWh, at) => `Bought ${kWh} at ${at}`,
    untraded: (kWh) => `No match for ${kWh}`,
    nothing: 'Trades nothing',
    owner: 'Your manual choice',
    home: 'Your home decided',
    until: (time) => `, can be changed until ${time}`,
  },
  zh: {
    title: '接下来',
    byHand: '买电或卖电',
    change: '更改',
    changeOf: (time) => `更改 ${time}`,
    sells: (kWh, at) => `出售 ${kWh}，不低于 ${at}`,
    buys: (kWh, at) => `购买 ${kWh}，不高于 ${at}`,
    sold: (kWh, at) => `已售出 ${kWh}，单价 ${at}`,
    bought: (kWh, at) => `已购买 ${kWh}，单价 ${at}`,
    untraded: (kWh) => `${kWh} 没有找到对家`,
    nothing: '不交易',
    owner: '按您的意愿',
    home: '由您的家决定',
    until: (time) => `，${time} 前可更改`,
  },
  de: {
    title: 'Als Nächstes',
    byHand: 'Kaufen oder verkaufen',
    change: 'Ändern',
    changeOf: (time) => `${time} ändern`,
    sells: (kWh, at) => `Verkauft ${kWh}, ab ${at}`,
    buys: (kWh, at) => `Kauft ${kWh}, bis ${at}`,
    sold: (kWh, at) => `${kWh} verkauft zu ${at}`,
    bought: (kWh, at) => `${kWh} gekauft zu ${at}`,
    untraded: (kWh) => `Fand niemanden für ${kWh}`,
    nothing: 'Handelt nichts',
    owner: 'Wie Sie es wollten',
    home: 'Ihr Haus hat entschieden',
    until: (time) => `, änderbar bis ${time}`,
  },
});

export function planText({ side, state, energyWh, price: at }: MyPlan): string {
  const { sells, buys, sold, bought, untraded, nothing } = words();
  if (side === null) return nothing;
  if (state === 'untraded') return untraded(energy(energyWh, 2));
  const isTraded = state === 'traded';
  const say = side === 'sell' ? (isTraded ? sold : sells) : isTraded ? bought : buys;
  return say(energy(energyWh, 2), price(at));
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
          .map((plan) => (
            <Row key={plan.start} plan={plan} onChange={() => set(plan)} />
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
  readonly onChange: () => void;
}

function Row({ plan, onChange }: RowProps) {
  const { owner, home, until, change, changeOf } = words();
  return (
    <li>
      <b class="when">{clock(plan.start)}</b>
      <span class="what">
        {planText(plan)}
        {plan.side === null && plan.why !== null && (
          <span class="small quiet why">{nextWords().quiet[plan.why]}</span>
        )}
        <span class="small quiet why">
          {plan.by === 'owner' ? owner : home}
          {until(clock(plan.until))}
        </span>
      </span>
      <button class="plain small" aria-label={changeOf(clock(plan.start))} onClick={onChange}>
        {change}
      </button>
    </li>
  );
}
