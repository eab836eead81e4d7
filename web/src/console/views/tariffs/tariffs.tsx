// The view "Prices": what holds now and later, proposing new prices, and open votes.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { MAX_ORDERS_PER_MARKET } from '../../../../../core/src/limits.js';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Section } from '../../../kit/section.js';
import { selectWords } from '../../../show/language.js';
import { unit, writeAmount } from '../../../show/numbers.js';
import { call, type ParamsOf, type ResultOf } from '../../kit/api.js';
import { Form, Heading } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { FormSheet, Input, readDecimal, type Values } from '../../kit/formSheet.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { FeeList } from '../fees/feeList.js';
import { tariffWords } from './newTariff.js';
import { SharingPrices } from './sharingPrices.js';
import { formatMinute, formatRate, formatSeason, formatWeekdays } from './tariffTable.js';
import { priceWords } from './tariffTable.js';
import { Differences, Votes, voteWords } from './votes.js';
import { Doubts } from './warnings.js';

const words = selectWords(consolePart, 'tariffs');

type Market = ResultOf<'tariffs_list'>['markets'][number];
type Terms = Market['terms'][number];
type Proposal = ParamsOf<'tariffs_propose'>;

const PRICES = ['retail', 'feedIn', 'price'] as const;

function Prices({ terms }: { readonly terms: Terms }): JSX.Element {
  const format = (units: bigint): string => formatRate(units, unit.value.priceDecimals);
  const bands = terms.bands.map(({ season, weekdays, fromMinute, retail, feedIn }) => {
    const days = weekdays === undefined ? '' : `${formatWeekdays(weekdays)} `;
    const start = `${formatSeason(season)}, ${days}${formatMinute(fromMinute)}`;
    return `${start}: ${format(retail)} / ${format(feedIn)}`;
  });
  return (
    <>
      <dl class="figures prices">
        {(['price', 'retail', 'feedIn'] as const).map((name) => {
          const units = terms[name];
          if (units === undefined) return null;
          return (
            <div key={name}>
              <dt>{voteWords().params[name]}</dt>
              <dd>
                {format(units)} <small>{priceWords().perKwh}</small>
              </dd>
            </div>
          );
        })}
      </dl>
      {bands.length > 0 && <p class="quiet small">{words().bands}</p>}
      <ul class="small">
        {bands.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </>
  );
}

const explainStart = ({ noticeDays: days }: Market): string =>
  days ? words().noticeHint({ days }) : words().fromHint;

function NewPrices({
  title,
  market,
  old,
}: {
  title: string;
  market: Market;
  old: Terms;
}): JSX.Element {
  const action = useAction();
  const [shown, setShown] = useState<ResultOf<'tariffs_previewProposal'> & { given: Proposal }>();
  const { priceDecimals, currency } = unit.value;
  const write = (units?: bigint) => (units === undefined ? '' : writeAmount(units, priceDecimals));
  const names = PRICES.filter((name) => name !== 'price' || old.sharesEnergy);
  const canRaiseOrders = (old.maxOrders ?? MAX_ORDERS_PER_MARKET) < MAX_ORDERS_PER_MARKET;
  const preview = async (values: Values): Promise<void> => {
    const changed = names.filter((name) => values[name] && values[name] !== write(old[name]));
    const prices = changed.map((name) => [name, readDecimal(values[name], priceDecimals)]);
    const from = values.from || undefined;
    const limit = Number(readDecimal(values.maxOrders, 0) ?? old.maxOrders);
    const maxOrders = canRaiseOrders && limit !== old.maxOrders ? limit : undefined;
    const given = { market: market.id, from, prices: Object.fromEntries(prices), maxOrders };
    setShown({ given, ...(await call('tariffs_previewProposal', given)) });
  };
  return (
    <Section title={title}>
      <Form onSubmit={(values) => action.run(() => preview(values))}>
        <div class="fields">
          {names.map((name) => (
            <Input
              key={name}
              {...{ name, type: 'decimal', value: write(old[name]) }}
              label={`${voteWords().params[name]} (${currency}/kWh)`}
              hint={name === 'price' ? words().middleHint : ''}
            />
          ))}
          {canRaiseOrders && (
            <Input
              label={voteWords().maxOrders}
              name="maxOrders"
              type="decimal"
              value={String(old.maxOrders)}
              hint={words().maxOrdersHint}
            />
          )}
          <Input label={tariffWords().from} name="from" type="date" hint={explainStart(market)} />
        </div>
        <Notice of={action} />
        <div class="actions">
          <button type="submit">{tariffWords().preview}</button>
        </div>
      </Form>
      {shown && (
        <FormSheet
          {...{
            title: tariffWords().pricesFrom({ day: formatTime(shown.fromMs) }),
            verb: words().propose,
          }}
          onSubmit={() => call('tariffs_propose', shown.given)}
          onClose={() => setShown(undefined)}
        >
          <Doubts doubts={shown.doubts} />
          <Differences differences={shown.differences} />
          <p class="note">{words().decided}</p>
        </FormSheet>
      )}
    </Section>
  );
}

function Withdrawal({ market, title }: { market: string; title: string }): JSX.Element {
  const [isAsked, setAsked] = useState(false);
  return (
    <div class="actions">
      <button type="button" class="soft" onClick={() => setAsked(true)}>
        {words().withdraw}
      </button>
      {isAsked && (
        <FormSheet
          title={title}
          verb={words().withdraw}
          onSubmit={() => call('tariffs_withdraw', { market })}
          onClose={() => setAsked(false)}
        >
          <p>{words().withdrawEffect}</p>
          <p class="note">{words().decided}</p>
        </FormSheet>
      )}
    </div>
  );
}

function MarketPrices({ market, isOnly }: { market: Market; isOnly: boolean }): JSX.Element {
  const name = ({ fromMs, isClosed }: Terms, i: number): string => {
    if (isClosed) return voteWords().closeMarket({ market: market.id, time: formatTime(fromMs) });
    const isCurrent = i === 0 && market.isOpen;
    const title = isCurrent
      ? words().current
      : tariffWords().pricesFrom({ day: formatTime(fromMs) });
    return isOnly ? title : `${market.id}: ${title}`;
  };
  return (
    <>
      {market.terms.map((terms, i) => (
        <Section key={terms.fromMs} title={name(terms, i)}>
          {!terms.isClosed && <Prices terms={terms} />}
          {market.noticeDays !== undefined && i > 0 && i === market.terms.length - 1 && (
            <Withdrawal market={market.id} title={name(terms, i)} />
          )}
        </Section>
      ))}
    </>
  );
}

export function TariffsView(): JSX.Element {
  const query = useQuery('tariffs_list', {});
  const { sharing, markets = [] } = query.data ?? {};
  return (
    <div class="tariffs">
      <Heading title={words().title} />
      <Votes />
      {query.data === undefined && <Notice of={query} />}
      {sharing && <SharingPrices sharing={sharing} />}
      {markets.map((market) => (
        <MarketPrices key={market.id} market={market} isOnly={markets.length === 1} />
      ))}
      {query.data && !sharing && <FeeList />}
      {markets.map((market) => {
        const old = market.terms.at(-1);
        if (old?.isClosed !== false) return null;
        const title = `${markets.length === 1 ? '' : `${market.id}: `}${tariffWords().title}`;
        return (
          <NewPrices key={`${market.id} ${old.fromMs}`} title={title} market={market} old={old} />
        );
      })}
    </div>
  );
}
