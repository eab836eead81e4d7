// The trail of a trade: each bid, match, signature and payment of its two parties, with its block.
import type { JSX } from 'preact';
import { findMessage } from '../../../../../messages/src/lookup.js';
import { Section } from '../../../kit/section.js';
import { clock, energy, money, price, seconds, whole } from '../../../show/numbers.js';
import type { ParamsOf, ResultOf } from '../../kit/api.js';
import { formatTime } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { nameEntry } from './kinds.js';
import { Facts, formatBlockHref, formatChange, formatTransactionHref } from './parts.js';
import { nameTransaction, PartyLink } from './parts.js';
import { Trades } from './trades.js';
import { words } from './words.js';

type Trail = ResultOf<'explorer_trail'>;
type Step = Trail['steps'][number];
type Event = Step['events'][number];

const isPayment = ({ fields }: Event): boolean =>
  fields.type === 'energy' || fields.type === 'shared-energy';

/** A step that neither party sent is named by what it did to them. */
function nameStep({ transaction, events }: Step): string {
  if (transaction !== null) return nameTransaction(transaction);
  const { stages, contractStates } = words();
  const findKind = (wanted: string) => events.find(({ kind }) => kind === wanted);
  if (findKind('settlement')) return stages.settled;
  if (events.some(isPayment)) return stages.paid;
  if (findKind('trade')) return stages.matched;
  const { state = '' } = findKind('deal')?.fields ?? {};
  const types = events.flatMap(({ fields: { type } }) => (type ? nameEntry(type) : []));
  return findMessage(contractStates, state) ?? ([...new Set(types)].join(' · ') || stages.refused);
}

/** What happened, and its figure. */
function describeEvent({ kind, fields }: Event): readonly [what: string, figure: string] {
  const text = words();
  const read = (name: string): bigint => BigInt(fields[name] ?? 0);
  const formatWh = (name: string): string => energy(read(name), 3);
  const verb = fields.side === 'sell' ? text.sell : text.buy;
  if (kind === 'entry') {
    const change = { available: read('available'), locked: read('locked') };
    return [`· ${nameEntry(fields.type ?? '')}`, formatChange(change)];
  }
  if (kind === 'trade') return [verb, `${formatWh('energyWh')} × ${price(read('price'))}`];
  if (kind === 'deal' && ['DELIVERED', 'SETTLED'].includes(fields.state ?? ''))
    return [text.delivered, formatWh('deliveredWh')];
  if (kind === 'deal')
    return [verb, `${formatWh('energyWh')} × ${price(Number(read('priceSum')) / 2, 4)}`];
  if (kind === 'shared') {
    const name = read('soldWh') > 0n ? 'soldWh' : 'boughtWh';
    return [`· ${nameEntry('shared-energy')}`, `${formatWh(name)} × ${price(read('price'))}`];
  }
  if (kind !== 'settlement') return [`· ${text.noEffect}`, fields.code ?? ''];
  const parts = [
    `${text.drawnKwh} ${formatWh('importWh')}`,
    `${text.fedKwh} ${formatWh('exportWh')}`,
    read('shortfallWh') > 0n && text.shortfall({ kWh: formatWh('shortfallWh') }),
  ];
  const title = fields.quality === 'substitute' ? text.estimated : text.metered;
  return [`${title} ${parts.filter(Boolean).join(', ')}`, ''];
}

function StepItem({ step }: { readonly step: Step }): JSX.Element {
  const { id, height, timeMs, transaction, events } = step;
  const rows = events.map((event, index) => ({ event, index, cells: describeEvent(event) }));
  return (
    <li>
      <p>
        <a href={formatTransactionHref(id, height)}>
          <b>{nameStep(step)}</b>
        </a>{' '}
        <span class="quiet small">
          {seconds(timeMs)} ·{' '}
          <a href={formatBlockHref(height)}>
            {words().blockNumber({ height: whole(Number(height)) })}
          </a>
        </span>
      </p>
      {transaction?.sender && (
        <p>
          {!transaction.fields.seller && <PartyLink party={transaction.sender} />}{' '}
          <Facts of={transaction} />
        </p>
      )}
      {rows.map(({ event, index, cells: [what, figure] }) => (
        <p
          key={index}
          class={isPayment(event) || event.kind !== 'entry' ? 'trail-row' : 'trail-row quiet small'}
        >
          <span>
            <PartyLink party={event.party} /> {what}
          </span>
          <span>{figure}</span>
        </p>
      ))}
    </li>
  );
}

function Outcome({ trades, paid, party }: Trail): JSX.Element {
  const text = words();
  const [first] = trades;
  if (first === undefined)
    return (
      <h2 class="chain-title">
        <PartyLink party={party} />
      </h2>
    );
  const energyWh = trades.reduce((sum, one) => sum + one.energyWh, 0n);
  const amount = trades.reduce((sum, one) => sum + one.amount, 0n);
  const figures = [
    [text.stages.matched, energy(energyWh, 3)],
    [text.price, price(Number(amount) / Number(energyWh))],
    [text.stages.paid, money(paid, 4)],
  ];
  return (
    <>
      <h2 class="chain-title">
        <PartyLink party={first.seller} /> → <PartyLink party={first.buyer} />
      </h2>
      <dl class="figures">
        {figures.map(([title, figure]) => (
          <div key={title}>
            <dt>{title}</dt>
            <dd>{figure}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

export function TrailPage(params: ParamsOf<'explorer_trail'>): JSX.Element {
  const query = useQuery('explorer_trail', params);
  const trail = query.data;
  if (trail === undefined) return <Notice of={query} />;
  const { startMs, periodMs, steps, trades, others, lacksBids } = trail;
  const text = words();
  return (
    <>
      <p class="quiet">
        {text.delivery({ from: formatTime(startMs), to: clock(startMs + periodMs) })}
      </p>
      <Outcome {...trail} />
      {trades.length === 0 && <p class="quiet">{text.noContract}</p>}
      {lacksBids && <p class="note">{text.noQuotes}</p>}
      <div class="columns">
        {steps.length > 0 && (
          <Section title={text.fromBidToPayment}>
            <ol class="steps trail-steps">
              {steps.map((step) => (
                <StepItem key={step.id} step={step} />
              ))}
            </ol>
          </Section>
        )}
        <Trades title={text.otherTrades} {...others} />
      </div>
    </>
  );
}
