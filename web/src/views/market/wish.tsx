// Buying and selling by hand: how much, at which price, for when. Before it is sent it says what it
// can cost at most and until when it can be changed.
import { useState } from 'preact/hooks';
import type { Side } from '../../../../core/src/tx.js';
import type { MyPlan, MyWish } from '../../../../client/src/my/my.js';
import { marketPart } from '../../../../messages/generated/market.js';
import { Sheet } from '../../kit/sheet.js';
import { refusalOf } from '../../kit/refusal.js';
import { selectWords } from '../../show/language.js';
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

const words = selectWords(marketPart, 'wish');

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
      onClose(stands({ time: clock(typed.start) }));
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
          {names.until({ time: clock(untilOf(slots, plan, typed.start)) })}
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
  if (isSell) return brings({ least: own, grid: price(grid) });
  return own === ofGrid ? costsSame({ most: own }) : costs({ most: own, grid: ofGrid });
}

const untilOf = (slots: readonly Slot[], plan: MyPlan | null, start: string): string | number =>
  plan?.start === start
    ? plan.until
    : (slots.find(({ startMs }) => String(startMs) === start)?.untilMs ?? start);
