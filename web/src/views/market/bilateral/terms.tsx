// The form of an offer, and of an answer to one: how much, at which price, for when. An answer goes
// to the neighbour with one's own signature; nothing is locked before both have confirmed.
import { useState } from 'preact/hooks';
import type { ResultOf } from '../../../../../rpc/src/client/typedClient.js';
import type { Side } from '../../../../../core/src/tx.js';
import type { MyDraft } from '../../../../../client/src/my/my.js';
import type { MyMethods } from '../../../../../home/src/methodTypes.js';
import { marketPart } from '../../../../../messages/generated/market.js';
import { Sheet } from '../../../kit/sheet.js';
import { refusalOf } from '../../../kit/refusal.js';
import { selectWords } from '../../../show/language.js';
import { readAmount, unit, writeAmount, WH_DECIMALS } from '../../../show/numbers.js';
import { my, type Refused } from '../../../source/call.js';
import { Amount, Sides, When } from '../fields.js';
import type { Market, OfPeriod } from '../props.js';
import { slotsOf } from '../slots.js';

const words = selectWords(marketPart, 'bilateralTerms');

export interface Answered {
  /** undefined: a new offer. */
  readonly offer: ResultOf<'offer_list'>['offers'][number] | undefined;
}

interface Typed {
  readonly side: Side;
  readonly start: string;
  readonly energy: string;
  readonly price: string;
}

interface TermsProps extends OfPeriod, Answered {
  readonly onClose: (isDone: boolean) => void;
}

export function Terms({ offer, onClose, ...of }: TermsProps) {
  const { priceDecimals } = unit.value;
  const periodMs = Number(of.market.periodMs);
  const [slots] = useState(() => slotsIn(of, offer));
  const [typed, type] = useState<Typed>({
    side: offer?.side === 'sell' ? 'buy' : 'sell',
    start: String(slots[0]?.startMs ?? 0),
    energy: offer === undefined ? '' : writeAmount(offer.energyWh, WH_DECIMALS),
    price: offer?.price ? writeAmount(offer.price, priceDecimals) : '',
  });
  const [trouble, say] = useState('');
  const { offer: title, answer, price, open, binds, signs, send, noAmount } = words();
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const energyWh = readAmount(typed.energy, WH_DECIMALS);
    const at = readAmount(typed.price, priceDecimals);
    if (!energyWh || at === undefined || (at === null && offer !== undefined)) return say(noAmount);
    try {
      const agreed = { ...typed, energyWh, price: at };
      if (offer === undefined) await my('my_send', offerOf(of.market, agreed));
      else await my('my_agree', answerOf({ ...of, offer }, { ...agreed, price: at ?? '0' }));
      onClose(true);
    } catch (error) {
      say(refusalOf(error as Refused));
    }
  };
  return (
    <Sheet title={offer === undefined ? title : answer} onClose={() => onClose(false)}>
      <form onSubmit={submit}>
        {offer === undefined && (
          <Sides side={typed.side} onPick={(side) => type({ ...typed, side })} />
        )}
        <When
          {...{ slots, start: typed.start, periodMs }}
          onPick={(start) => type({ ...typed, start })}
        />
        <div class="pair">
          <Amount value={typed.energy} onType={(energy) => type({ ...typed, energy })} />
          <Amount
            {...{ label: price, hint: offer === undefined ? open : '', value: typed.price }}
            onType={(text) => type({ ...typed, price: text })}
          />
        </div>
        <p class="field quiet">{offer === undefined ? binds : signs}</p>
        <p role="status" class="alarm">
          {trouble}
        </p>
        <div class="actions">
          <button type="submit">{send}</button>
        </div>
      </form>
    </Sheet>
  );
}

/** Periods that still take contracts; of an offer those that it names. */
function slotsIn({ period, nowMs, market }: OfPeriod, offer: Answered['offer']) {
  const all = slotsOf(period, nowMs);
  if (offer === undefined) return all;
  const [first, last] = [offer.firstPeriod, offer.lastPeriod].map(Number) as [number, number];
  const named = all.filter(({ startMs }) => {
    const at = startMs / Number(market.periodMs);
    return at >= first && at <= last;
  });
  return named.length > 0 ? named : all;
}

interface Agreed {
  readonly side: Side;
  readonly start: string;
  readonly energyWh: string;
  readonly price: string | null;
}

const periodOf = ({ periodMs }: Market, start: string): string =>
  String(Number(start) / Number(periodMs));

function offerOf(market: Market, { side, start, energyWh, price }: Agreed): MyDraft {
  const period = periodOf(market, start);
  const span = { firstPeriod: period, lastPeriod: period, until: start };
  return { kind: 'offer', body: { market: market.id, side, energyWh, price, ...span } };
}

interface To extends Pick<OfPeriod, 'market' | 'account'> {
  readonly offer: NonNullable<Answered['offer']>;
}

function answerOf(
  { market, account = '', offer }: To,
  { side, start, energyWh, price }: Agreed & { readonly price: string },
): MyMethods['my_agree']['params'] {
  const [seller, buyer] = side === 'sell' ? [account, offer.account] : [offer.account, account];
  const period = periodOf(market, start);
  return { market: market.id, period, seller, buyer, energyWh, price };
}
