// Buying and selling by hand: how much, at which price, for when. Before it is sent it says what it
// can cost at most and until when it can be changed.
import { useState } from 'preact/hooks';
import type { Side } from '../../../../core/src/tx.js';
import type { MyPlan, MyWish } from '../../../../home/src/my/my.js';
import { Sheet } from '../../kit/sheet.js';
import { refusalOf } from '../../kit/refusal.js';
import { wordsOf } from '../../show/language.js';
import {
  clock,
  money,
  price,
  readAmount,
  unit,
  writeAmount,
  WH_DECIMALS,
} from '../../show/numbers.js';
import { my, Refused } from '../../source/call.js';
import { who } from '../../source/who.js';
import { Amount, fieldWords, Sides, When } from './fields.js';
import { type Params, useParams } from './periodParams.js';
import type { Period } from './props.js';
import { type Slot, slotsOf } from './slots.js';

interface WishWords {
  readonly title: string;
  readonly upTo: string;
  readonly from: string;
  readonly costs: (most: string, grid: string) => string;
  /** Neighbours may cost as much as the grid. */
  readonly costsSame: (most: string) => string;
  readonly brings: (least: string, grid: string) => string;
  readonly until: (time: string) => string;
  readonly fill: string;
  readonly none: string;
  readonly auto: string;
  readonly stands: (time: string) => string;
  readonly noAmount: string;
}

const words = wordsOf<WishWords>({
  en: {
    title: 'Buy or sell',
    upTo: 'At most, per kWh',
    from: 'At least, per kWh',
    costs: (most, grid) =>
      `From neighbours this costs ${most} at most. What they cannot supply comes from the ` +
      `grid, where the whole amount would cost ${grid}.`,
    costsSame: (most) => `This costs ${most} at most, from neighbours or from the grid.`,
    brings: (least, grid) =>
      `You earn at least ${least} if neighbours buy it. Energy that you sell but do not ` +
      `deliver, you buy from the grid at ${grid} per kWh.`,
    until: (time) => `You can change it until ${time}.`,
    fill: 'Enter an amount and a price.',
    none: 'Do not trade in this period',
    auto: 'Let my home decide',
    stands: (time) => `Done. Your choice for ${time} is saved.`,
    noAmount: 'This is not a valid amount. Enter a number such as 0.15.',
  },
  zh: {
    title: '买电或卖电',
    upTo: '最高价（每 kWh）',
    from: '最低价（每 kWh）',
    costs: (most, grid) =>
      `向邻居购买最多花费 ${most}。邻居没有的电由电网供应：全部来自电网需 ${grid}。`,
    costsSame: (most) => `最多花费 ${most}，无论来自邻居还是电网。`,
    brings: (least, grid) =>
      `如果邻居购买，至少收入 ${least}。承诺却没有送出的电，需以每 kWh ${grid} 向电网购买。`,
    until: (time) => `${time} 前可以更改。`,
    fill: '请填写电量和价格。',
    none: '这段时间不交易',
    auto: '由我的家决定',
    stands: (time) => `好了，${time} 按您的意愿进行。`,
    noAmount: '这不是数量。请写成 0.15 这样。',
  },
  de: {
    title: 'Kaufen oder verkaufen',
    upTo: 'Höchstens, je kWh',
    from: 'Mindestens, je kWh',
    costs: (most, grid) =>
      `Von Nachbarn kostet das höchstens ${most}. Was sie nicht haben, liefert das Netz: alles ` +
      `zusammen für ${grid}.`,
    costsSame: (most) => `Das kostet höchstens ${most}, von Nachbarn oder aus dem Netz.`,
    brings: (least, grid) =>
      `Das bringt mindestens ${least}, wenn Nachbarn es nehmen. Was Sie zusagen und nicht ` +
      `liefern, kaufen Sie vom Netz zu ${grid} je kWh.`,
    until: (time) => `Ändern können Sie es bis ${time}.`,
    fill: 'Sagen Sie, wie viel und zu welchem Preis.',
    none: 'Dann nichts handeln',
    auto: 'Mein Haus entscheidet',
    stands: (time) => `Erledigt. Ihr Wunsch für ${time} steht.`,
    noAmount: 'Das ist keine Menge. Schreiben Sie zum Beispiel 0,15.',
  },
});

interface WishProps {
  readonly period: Period;
  readonly nowMs: number;
  /** The one to change; null: none. */
  readonly plan: MyPlan | null;
  /** Of the home in this market. */
  readonly plans: readonly MyPlan[];
  /** With a sentence where something was done. */
  readonly onClose: (done?: string) => void;
}

export function Wish({ period, nowMs, plan, plans, onClose }: WishProps) {
  const [slots] = useState(() => slotsOf(period, nowMs, plans[0]));
  const { priceDecimals } = unit.value;
  const [typed, type] = useState({
    side: plan?.side ?? ('buy' as Side),
    start: plan?.start ?? String(slots[0]?.startMs),
    energy: plan?.side ? writeAmount(plan.energyWh, WH_DECIMALS) : '',
    // Until the reader types a price, the field follows the grid's price of the chosen period.
    price: plan?.side ? writeAmount(plan.price, priceDecimals) : undefined,
  });
  const chosen = Math.floor(Number(typed.start) / Number(period.parameters.periodMs)) || 0;
  const params = useParams(period.market, chosen) ?? period.parameters.params;
  const usual = writeAmount(gridPrice(params, typed.side), priceDecimals);
  const priceText = typed.price ?? usual;
  const pick = (side: Side): void =>
    type({ ...typed, side, ...(priceText === usual && { price: undefined }) });
  const [trouble, say] = useState('');
  const energyWh = readAmount(typed.energy, WH_DECIMALS);
  const at = readAmount(priceText, priceDecimals);
  const { title, stands, noAmount, fill, ...names } = words();
  const send = async (wish: Omit<MyWish, 'start' | 'market'>): Promise<void> => {
    try {
      await my('my_wish', { ...wish, start: typed.start, market: period.market });
      onClose(stands(clock(typed.start)));
    } catch (error) {
      say(refusalOf(error as Refused));
    }
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (energyWh === undefined || at === undefined) return say(noAmount);
    if (energyWh === null || at === null) return say(fill);
    void send({ side: typed.side, energyWh, price: at });
  };
  const isSell = typed.side === 'sell';
  return (
    <Sheet title={title} onClose={() => onClose()}>
      <form onSubmit={submit}>
        <Sides side={typed.side} onPick={pick} />
        <When
          {...{ slots, start: typed.start, periodMs: Number(period.parameters.periodMs) }}
          onPick={(start) => type({ ...typed, start })}
        />
        <div class="pair">
          <Amount value={typed.energy} onType={(text) => type({ ...typed, energy: text })} />
          <Amount
            label={isSell ? names.from : names.upTo}
            value={priceText}
            onType={(text) => type({ ...typed, price: text })}
          />
        </div>
        <p class="field quiet">
          {energyWh && at
            ? worthOf(params, { isSell, wh: BigInt(energyWh), at: BigInt(at) })
            : fill}{' '}
          {names.until(clock(untilOf(slots, plan, typed.start)))}
        </p>
        <p role="status" class="alarm">
          {trouble}
        </p>
        <Deeds {...{ isSell, plan }} onSend={(wish) => void send(wish)} />
      </form>
    </Sheet>
  );
}

/** What the grid charges, or pays: nobody has to go past it, and the market decides between. */
const gridPrice = (params: Params, side: Side): string =>
  String(side === 'buy' ? params.retail : params.feedIn);

interface DeedsProps {
  readonly isSell: boolean;
  readonly plan: MyPlan | null;
  readonly onSend: (wish: Pick<MyWish, 'side'>) => void;
}

function Deeds({ isSell, plan, onSend }: DeedsProps) {
  const { none, auto } = words();
  const { buy, sell } = fieldWords();
  return (
    <div class="actions">
      <button type="submit">{isSell ? sell : buy}</button>
      {plan !== null && (
        <button type="button" class="soft" onClick={() => onSend({ side: null })}>
          {none}
        </button>
      )}
      {plan?.by === 'owner' && who.value?.home?.keeper !== 'browser' && (
        <button type="button" class="soft" onClick={() => onSend({ side: 'auto' })}>
          {auto}
        </button>
      )}
    </div>
  );
}

interface Typed {
  readonly isSell: boolean;
  readonly wh: bigint;
  /** Of a kWh, base units. */
  readonly at: bigint;
}

function worthOf(params: Params, { isSell, wh, at }: Typed): string {
  const { costs, costsSame, brings } = words();
  const grid = gridPrice(params, 'buy');
  const [own, ofGrid] = [money(wh * at), money(wh * BigInt(grid))];
  if (isSell) return brings(own, price(grid));
  return own === ofGrid ? costsSame(own) : costs(own, ofGrid);
}

const untilOf = (slots: readonly Slot[], plan: MyPlan | null, start: string): string | number =>
  plan?.start === start
    ? plan.until
    : (slots.find(({ startMs }) => String(startMs) === start)?.untilMs ?? start);
