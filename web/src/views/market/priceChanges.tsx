// The price changes that the validators have approved and that are still to come.
import { hasPool } from '../../../../core/src/mechanismTraits.js';
import { Section } from '../../kit/section.js';
import { wordsOf } from '../../show/language.js';
import { price, time } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';
import type { Market } from './props.js';

const words = wordsOf({
  en: {
    title: 'Coming price changes',
    from: (when: string) => `From ${when}`,
    price: 'Between neighbours, per kWh',
    retail: 'From the grid, per kWh',
    feedIn: 'To the grid, per kWh',
    tariffs: 'The prices by time of day change.',
    poolOn: 'Neighbours begin to share the energy that their contracts leave.',
    poolOff: 'Energy without a contract is no longer shared, and goes to or comes from the grid.',
    closed: 'No more energy goes between neighbours. The grid supplies you.',
  },
  zh: {
    title: '即将调整的价格',
    from: (when) => `自 ${when} 起`,
    price: '邻居之间，每 kWh',
    retail: '从电网取电，每 kWh',
    feedIn: '向电网送电，每 kWh',
    tariffs: '分时电价将会调整。',
    poolOn: '合同之外的剩余电量开始由邻居共享。',
    poolOff: '合同之外的电量不再共享，改与电网结算。',
    closed: '邻居之间不再互供电量，由电网供电。',
  },
  de: {
    title: 'Kommende Preisänderungen',
    from: (when) => `Ab ${when}`,
    price: 'Unter Nachbarn, je kWh',
    retail: 'Aus dem Netz, je kWh',
    feedIn: 'Ins Netz, je kWh',
    tariffs: 'Die Preise nach Tageszeit ändern sich.',
    poolOn: 'Nachbarn teilen von da an den Strom, den ihre Verträge übrig lassen.',
    poolOff: 'Strom ohne Vertrag wird nicht mehr geteilt, sondern mit dem Netz abgerechnet.',
    closed: 'Unter Nachbarn fließt kein Strom mehr. Das Netz versorgt Sie.',
  },
});

const EVERY_MS = 60_000;

type Terms = NonNullable<Market['terms']>[number];

/** Time-of-use prices replace the flat ones, which would then mislead. */
const hasFlatPrices = ({ tariffs }: Terms['params']): boolean =>
  !Array.isArray(tariffs) || tariffs.length === 0;

function describeChange(mechanism: string, before: Terms, { from, closed, params }: Terms) {
  const differs = (name: string): boolean =>
    JSON.stringify(params[name]) !== JSON.stringify(before.params[name]);
  const isFlat = hasFlatPrices(params);
  const hasPrice = hasPool({ mechanism, params }) && (isFlat || params.fixedPrice === true);
  const names = [
    ...(hasPrice ? (['price'] as const) : []),
    ...(isFlat ? (['retail', 'feedIn'] as const) : []),
  ];
  const wasFlat = hasFlatPrices(before.params);
  const prices = (closed ? [] : names.filter((name) => differs(name) || wasFlat !== isFlat)).map(
    (name) => {
      const old =
        wasFlat && name in before.params ? `${price(String(before.params[name]))} → ` : '';
      return { name: words()[name], text: old + price(String(params[name])) };
    },
  );
  const notes = [
    ...(differs('tariffs') ? [words().tariffs] : []),
    ...(differs('residualSharing')
      ? [params.residualSharing ? words().poolOn : words().poolOff]
      : []),
  ];
  const note = closed ? words().closed : notes.join(' ');
  return note === '' && prices.length === 0 ? [] : [{ from, prices, note }];
}

export function PriceChanges({ market: id }: { readonly market: string }) {
  const { markets = [] } = useTold('market_list', {}, EVERY_MS).value?.value ?? {};
  const { mechanism = '', terms = [] } = markets.find((market) => market.id === id) ?? {};
  const changes = terms
    .slice(1)
    .flatMap((next, i) => describeChange(mechanism, terms[i] as Terms, next));
  if (changes.length === 0) return null;
  return (
    <Section title={words().title}>
      {changes.map(({ from, prices, note }) => (
        <div key={from} class="field">
          <b>{words().from(time(from, { dateStyle: 'long', timeStyle: 'short' }))}</b>
          {note && <p>{note}</p>}
          <ul class="rows">
            {prices.map(({ name, text }) => (
              <li key={name}>
                <span>{name}</span>
                <span class="figure">{text}</span>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </Section>
  );
}
