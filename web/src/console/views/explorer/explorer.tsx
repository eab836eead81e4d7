// The explorer: search, the latest blocks, and a page for each block, transaction, trade and
// account.
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { Section } from '../../../kit/section.js';
import { shortName, whole } from '../../../show/numbers.js';
import { hrefOf, route } from '../../../source/route.js';
import type { ResultOf } from '../../kit/api.js';
import { Form, Heading, Table } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { BlockPage } from './block.js';
import { ConfirmedLine } from './confirmed.js';
import { nameKind } from './kinds.js';
import { AccountPage, TransactionPage } from './pages.js';
import { BlockLink, PageLink } from './parts.js';
import { TrailPage } from './trail.js';
import { VerifiersPage } from './verifiers.js';
import { words } from './words.js';

type Row = ResultOf<'explorer_blocks'>['rows'][number];
type Match = ResultOf<'explorer_search'>[number];

const MAX_KINDS = 3;

function renderContent({ kinds, tradeCount }: Row): JSX.Element {
  const names = [...new Set(kinds.map(nameKind))];
  if (names.length === 0) return <span class="quiet">{words().empty}</span>;
  const rest = names.length > MAX_KINDS ? ' …' : '';
  return (
    <span class="chain-text">
      {tradeCount > 0 && <b>{words().tradeCount({ count: tradeCount })} · </b>}
      {names.slice(0, MAX_KINDS).join(' · ') + rest}
    </span>
  );
}

const renderHeights = ({ height, lowest }: Row): JSX.Element => (
  <>
    {lowest < height && [<BlockLink key="link" height={lowest} />, ' – ']}
    <BlockLink height={height} />
  </>
);

function LatestBlocks(params: { readonly from?: string }): JSX.Element {
  const query = useQuery('explorer_blocks', params);
  if (query.data === undefined) return <Notice of={query} />;
  const { rows, older, firstMs } = query.data;
  const text = words();
  const renderCount = ({ count }: Row): string => (count === 0 ? '' : whole(count));
  return (
    <Section title={text.latest}>
      <ConfirmedLine />
      <Table
        {...{ label: text.title, rows, empty: text.noBlocks }}
        findKey={({ height }) => String(height)}
        columns={[
          { title: text.block, render: renderHeights },
          { title: text.time, render: ({ timeMs }) => formatTime(timeMs) },
          { title: text.content, render: renderContent },
          { title: text.transactions, render: renderCount, isNumber: true, isMinor: true },
        ]}
      />
      {firstMs && <p class="quiet small">{text.begins({ time: formatTime(firstMs) })}</p>}
      {older !== null && (
        <div class="actions">
          <PageLink href={hrefOf('explorer', [], { from: String(older) })}>{text.older}</PageLink>
        </div>
      )}
    </Section>
  );
}

const formatHref = ({ kind, id }: Match): string =>
  kind === 'member' ? hrefOf('members', [id]) : hrefOf('explorer', [kind, id]);

function Results(params: { readonly text: string }): JSX.Element {
  const query = useQuery('explorer_search', params);
  const matches = query.data;
  useEffect(() => {
    const [only, ...others] = matches ?? [];
    if (only && only.kind !== 'member' && others.length === 0) location.replace(formatHref(only));
  }, [matches]);
  if (matches === undefined) return <Notice of={query} />;
  const text = words();
  const nameMatch = ({ kind, id, name }: Match): string =>
    kind === 'block' ? text.blockNumber({ height: whole(Number(id)) }) : name || shortName(id);
  return (
    <Section title={text.results}>
      {matches.length === 0 && <p class="quiet">{text.nothing}</p>}
      <ul class="rows">
        {matches.map((match) => (
          <li key={match.kind + match.id}>
            <a href={formatHref(match)}>
              {nameMatch(match)}
              <span class="quiet">{text.matches[match.kind]}</span>
            </a>
          </li>
        ))}
      </ul>
      {session.value?.isSharing && matches.some(({ kind }) => kind === 'member') && (
        <p class="quiet small">{text.noAccount}</p>
      )}
    </Section>
  );
}

function Page(): JSX.Element {
  const { rest, query } = route.value;
  const [page, id = '', period = '', account = '', other] = rest;
  const { from, height, q: text } = Object.fromEntries(query);
  const paging = from === undefined ? {} : { from };
  if (page === 'verifiers') return <VerifiersPage />;
  if (page === 'block') return <BlockPage height={id} {...paging} />;
  if (page === 'transaction') return <TransactionPage id={id} height={height} />;
  if (page === 'trade') return <TrailPage market={id} {...{ period, account, other }} />;
  if (page === 'account') return <AccountPage account={id} {...paging} />;
  return text ? <Results text={text} /> : <LatestBlocks {...paging} />;
}

export function ExplorerView(): JSX.Element {
  const text = words();
  const search = ({ q = '' }: Readonly<Record<string, string>>): void => {
    location.hash = hrefOf('explorer', [], q.trim() === '' ? {} : { q: q.trim() });
  };
  return (
    <div class="explorer">
      <Heading title={text.title}>
        {route.value.rest.length > 0 && <a href={hrefOf('explorer')}>{text.latest}</a>}
      </Heading>
      <Form isReading onSubmit={search}>
        <div class="chain-search">
          <input
            {...{ name: 'q', type: 'search', maxLength: 200, placeholder: text.searchFor }}
            aria-label={text.searchFor}
            defaultValue={route.value.query.get('q') ?? ''}
          />
          <button type="submit" data-reads>
            {text.search}
          </button>
        </div>
      </Form>
      <Page />
    </div>
  );
}
