// Open votes with their effect. The console votes only on markets and parked periods.
import type { JSX } from 'preact';
import { parseDecimal } from '../../../../../core/src/decimal.js';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Section } from '../../../kit/section.js';
import { selectWords } from '../../../show/language.js';
import { unit } from '../../../show/numbers.js';
import { call, type ResultOf } from '../../kit/api.js';
import { Explained } from '../../kit/explained.js';
import { formatTime } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { BeforeAndAfter } from './effect.js';
import { formatRate } from './tariffTable.js';

export const voteWords = selectWords(consolePart, 'tariffsVotes');

type Vote = ResultOf<'votes_list'>[number];

/** Enough digits of an id for `busbar approve`. */
const ID_DIGITS = 12;

function formatPrice(text: string): string {
  const decimals = unit.value.priceDecimals;
  return formatRate(parseDecimal(text, { field: 'price', decimals, signed: true }), decimals);
}

export function Differences({ differences }: Pick<Vote, 'differences'>): JSX.Element {
  const labels: Readonly<Record<string, string>> = voteWords().params;
  const rows = differences.map(({ name, before, after }) => {
    if (name === 'maxOrders') return { key: name, label: voteWords().maxOrders, before, after };
    const label = labels[name];
    const format = (text: string): string =>
      label === undefined ? text || '–' : formatPrice(text);
    return { key: name, label: label ?? name, before: format(before), after: format(after) };
  });
  const hasOnlyPrices = differences.every(({ name }) => name in labels);
  return <BeforeAndAfter title={voteWords()[hasOnlyPrices ? 'perKwh' : 'setting']} rows={rows} />;
}

function describe({ kind, market, fromMs, differences }: Vote): string {
  const words = voteWords();
  const kinds: Readonly<Record<string, string>> = words.kinds;
  if (fromMs === undefined) return kinds[kind] ?? kind;
  if (kind === 'withdrawTerms') return words.withdraws({ market, time: formatTime(fromMs) });
  const terms = differences.length > 0 ? words.terms : words.opens;
  return (kind === 'terms' ? terms : words.closeMarket)({ market, time: formatTime(fromMs) });
}

function OpenVote({ vote }: { readonly vote: Vote }): JSX.Element {
  const words = voteWords();
  const action = useAction();
  const { id, differences, approvals, objections, place, ownVote } = vote;
  const cast = (isFor: boolean) => action.run(() => call('votes_cast', { id, isFor }));
  return (
    <li>
      <h3>{describe(vote)}</h3>
      {differences.length > 0 ? (
        <Differences differences={differences} />
      ) : (
        vote.details && (
          <p>
            <Explained text={vote.details} />
          </p>
        )
      )}
      <p class="quiet small">
        {words.state({
          who: vote.proposer,
          missing: vote.missing,
          until: formatTime(vote.untilMs),
        })}
        {approvals.length > 0 && ` ${words.for}: ${approvals.join(', ')}.`}
        {objections.length > 0 && ` ${words.against}: ${objections.join(', ')}.`}
      </p>
      {place === 'nowhere' && <p class="note">{words.nowhere}</p>}
      {place === 'terminal' && (
        <div class="note">
          {words.terminal}
          <p class="command">
            <code>busbar approve {id.slice(0, ID_DIGITS)}</code>
          </p>
        </div>
      )}
      {place === 'console' && (
        <div class="actions">
          <button
            type="button"
            disabled={action.isBusy || ownVote === 'for'}
            onClick={() => cast(true)}
          >
            {words.approve}
          </button>
          <button
            type="button"
            class="soft"
            disabled={action.isBusy || ownVote === 'against'}
            onClick={() => cast(false)}
          >
            {words.reject}
          </button>
        </div>
      )}
      <Notice of={action} />
    </li>
  );
}

export function Votes({ whenEmpty }: { readonly whenEmpty?: JSX.Element }): JSX.Element | null {
  const query = useQuery('votes_list', {});
  if (query.failure) return <Notice of={query} />;
  if (query.data === undefined) return null;
  if (query.data.length === 0) return whenEmpty ?? null;
  return (
    <Section title={voteWords().title}>
      <ul class="votes">
        {query.data.map((vote) => (
          <OpenVote key={vote.id} vote={vote} />
        ))}
      </ul>
    </Section>
  );
}
