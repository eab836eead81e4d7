// The view "Prices": what holds now and later, proposing new prices, and open votes.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { wordsOf } from '../../../show/language.js';
import { unit, writeAmount } from '../../../show/numbers.js';
import { call, type ParamsOf, type ResultOf } from '../../kit/api.js';
import { Form, Heading } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { FormSheet, Input, readDecimal, type Values } from '../../kit/formSheet.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { tariffWords } from './newTariff.js';
import { SharingPrices } from './sharingPrices.js';
import { formatMinute, formatRate, formatSeason, formatWeekdays } from './tariffTable.js';
import { priceWords } from './tariffTable.js';
import { Differences, Votes, voteWords } from './votes.js';

const words = wordsOf({
  en: {
    title: 'Prices',
    current: 'Current prices',
    propose: 'Propose',
    fromHint: 'Left empty: in seven days, so that members can prepare.',
    middleHint: 'Left as it is, a price midway between the other two stays midway.',
    decided:
      'The validators decide. If this machine is the only one, the change is accepted at once.',
    bands: 'These prices by time of day take precedence (from the grid / to the grid):',
  },
  de: {
    title: 'Preise',
    current: 'Aktuelle Preise',
    propose: 'Vorschlagen',
    fromHint: 'Leer: in sieben Tagen, damit sich die Mitglieder darauf einstellen können.',
    middleHint: 'Unverändert bleibt ein Preis in der Mitte der beiden anderen auch in der Mitte.',
    decided:
      'Die Validatoren entscheiden. Ist dieser Rechner der einzige, gilt das sofort als ' +
      'angenommen.',
    bands: 'Diese Preise nach Tageszeit haben Vorrang (aus dem Netz / ins Netz):',
  },
  zh: {
    title: '价格',
    current: '现行价格',
    propose: '提议',
    fromHint: '留空则在七天后生效，以便成员做好准备。',
    middleHint: '若不修改，原本取另两个价格中间值的价格仍取中间值。',
    decided: '由验证节点表决。如果本机是唯一的验证节点，提议会立即通过。',
    bands: '以下分时价格优先适用（购电 / 售电）：',
  },
});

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

function NewPrices({ market, old }: { market: Market; old: Terms }): JSX.Element {
  const action = useAction();
  const [shown, setShown] = useState<ResultOf<'tariffs_previewProposal'> & { given: Proposal }>();
  const { priceDecimals, currency } = unit.value;
  const write = (units?: bigint) => (units === undefined ? '' : writeAmount(units, priceDecimals));
  const names = PRICES.filter((name) => name !== 'price' || old.sharesEnergy);
  const preview = async (values: Values): Promise<void> => {
    const changed = names.filter((name) => values[name] && values[name] !== write(old[name]));
    const prices = changed.map((name) => [name, readDecimal(values[name], priceDecimals)]);
    const from = values.from || undefined;
    const given = { market: market.id, from, prices: Object.fromEntries(prices) };
    setShown({ given, ...(await call('tariffs_previewProposal', given)) });
  };
  return (
    <Section title={tariffWords().title}>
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
          <Input label={tariffWords().from} name="from" type="date" hint={words().fromHint} />
        </div>
        <Notice of={action} />
        <div class="actions">
          <button type="submit">{tariffWords().preview}</button>
        </div>
      </Form>
      {shown && (
        <FormSheet
          {...{ title: tariffWords().pricesFrom(formatTime(shown.fromMs)), verb: words().propose }}
          onSubmit={() => call('tariffs_propose', shown.given)}
          onClose={() => setShown(undefined)}
        >
          <Differences differences={shown.differences} />
          <p class="note">{words().decided}</p>
        </FormSheet>
      )}
    </Section>
  );
}

function MarketPrices({ market, isOnly }: { market: Market; isOnly: boolean }): JSX.Element {
  const newest = market.terms.at(-1);
  const name = ({ fromMs, isClosed }: Terms, i: number): string => {
    if (isClosed) return voteWords().closeMarket(market.id, formatTime(fromMs));
    const isCurrent = i === 0 && market.isOpen;
    const title = isCurrent ? words().current : tariffWords().pricesFrom(formatTime(fromMs));
    return isOnly ? title : `${market.id}: ${title}`;
  };
  return (
    <>
      {market.terms.map((terms, i) => (
        <Section key={terms.fromMs} title={name(terms, i)}>
          {!terms.isClosed && <Prices terms={terms} />}
        </Section>
      ))}
      {newest?.isClosed === false && <NewPrices key={newest.fromMs} market={market} old={newest} />}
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
    </div>
  );
}
