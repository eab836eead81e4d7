// The pages of a transaction and of an account.
import type { JSX } from 'preact';
import { findMessage } from '../../../../../messages/src/lookup.js';
import { Section } from '../../../kit/section.js';
import { money, whole } from '../../../show/numbers.js';
import { hrefOf } from '../../../source/route.js';
import type { ParamsOf } from '../../kit/api.js';
import { Badge, Table } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { nameEntry } from './kinds.js';
import { BlockLink, Facts, formatBlockHref, formatChange, nameParty } from './parts.js';
import { formatTrailHref, nameTransaction, PageLink, PartyLink, Technical } from './parts.js';
import { Auction, Trades } from './trades.js';
import { words } from './words.js';

const renderType = ({ type }: { readonly type: string }): JSX.Element => (
  <span class="chain-text">{nameEntry(type)}</span>
);

export function TransactionPage(params: ParamsOf<'explorer_transaction'>): JSX.Element {
  const query = useQuery('explorer_transaction', params);
  const tx = query.data;
  if (tx === undefined) return <Notice of={query} />;
  const text = words();
  const rows = tx.movements.map((one, index) => ({ ...one, index }));
  const { market, period, step, parked } = tx.fields;
  const household = [tx.sender, ...tx.subjects].find((one) => one?.role === 'prosumer');
  return (
    <>
      <h2 class="chain-title">{nameTransaction(tx)}</h2>
      <p class="quiet">
        {tx.sender ? <PartyLink party={tx.sender} /> : text.chain} · {formatTime(tx.timeMs)} ·{' '}
        <a href={formatBlockHref(tx.height)}>
          {text.blockNumber({ height: whole(Number(tx.height)) })}
        </a>
      </p>
      <p class="lead">
        <Facts of={tx} />
      </p>
      {market && period && household && (
        <div class="actions">
          <PageLink href={formatTrailHref({ market, period }, household)}>
            {text.fromBidToPayment}
          </PageLink>
        </div>
      )}
      <div class="columns">
        {step === 'clear' && !parked && <Auction {...tx} />}
        <Trades trades={tx.trades} tradeCount={tx.tradeCount} />
      </div>
      {rows.length > 0 && (
        <Section title={text.movements}>
          <Table
            {...{ label: text.movements, rows, empty: '' }}
            findKey={({ index }) => index}
            columns={[
              { title: text.account, render: ({ party }) => <PartyLink party={party} /> },
              { title: text.what, render: renderType },
              { title: text.amount, render: formatChange, isNumber: true },
            ]}
          />
          {rows.length < tx.movementCount && (
            <p class="quiet small">
              {text.firstOf({ shown: rows.length, count: tx.movementCount })}
            </p>
          )}
        </Section>
      )}
      <Technical
        rows={[
          [text.id, tx.id],
          [text.fields, tx.json],
        ]}
      />
    </>
  );
}

export function AccountPage(params: ParamsOf<'explorer_account'>): JSX.Element {
  const query = useQuery('explorer_account', params);
  if (query.data === undefined) return <Notice of={query} />;
  const { party, status, related, entries, trades, older, publicKey, firstMs, ...balance } =
    query.data;
  const text = words();
  // In `sharing`, no money is kept on the chain.
  const hasMoney = party.role !== 'meter' && (entries.length > 0 || !session.value?.isSharing);
  const olderHref = older && hrefOf('explorer', ['account', party.account], { from: older });
  return (
    <>
      <h2 class="chain-title">
        <bdi>{nameParty(party)}</bdi>
      </h2>
      <p class="quiet">
        {findMessage(text.roles, party.role) ?? text.account}
        {related && [' · ', <PartyLink key="link" party={related} />]}{' '}
        {status === 'suspended' && <Badge tone="alarm">{text.suspended}</Badge>}
      </p>
      {hasMoney && (
        <>
          <dl class="figures">
            {(['available', 'locked', 'arrears'] as const).map((name) => (
              <div key={name}>
                <dt>{text[name]}</dt>
                <dd>{money(balance[name])}</dd>
              </div>
            ))}
          </dl>
          <Trades title={text.newestTrades} trades={trades} />
          <Section title={text.journal}>
            <Table
              {...{ label: text.journal, rows: entries, empty: text.noEntries }}
              findKey={({ place }) => place}
              columns={[
                { title: text.block, render: ({ height }) => <BlockLink height={height} /> },
                { title: text.time, render: ({ timeMs }) => formatTime(timeMs), isMinor: true },
                { title: text.what, render: renderType },
                {
                  title: text.party,
                  render: (one) => one.party && <PartyLink party={one.party} />,
                },
                { title: text.amount, render: formatChange, isNumber: true },
              ]}
            />
            {firstMs && <p class="quiet small">{text.begins({ time: formatTime(firstMs) })}</p>}
            <div class="actions">
              {olderHref && <PageLink href={olderHref}>{text.older}</PageLink>}
            </div>
          </Section>
        </>
      )}
      <Technical
        rows={[
          [text.account, party.account],
          [text.publicKey, publicKey ?? '–'],
        ]}
      />
    </>
  );
}
