// The page of a block: its transactions, and the draw of the validators who checked it.
import type { JSX } from 'preact';
import { Check } from 'lucide-preact';
import { quorumOf } from '../../../../../core/src/validators.js';
import { Section } from '../../../kit/section.js';
import { percent, whole } from '../../../show/numbers.js';
import type { ResultOf } from '../../kit/api.js';
import { Table } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { Facts, formatBlockHref, nameTransaction, PageLink, PartyLink } from './parts.js';
import { formatTransactionHref, type Summary, Technical } from './parts.js';
import { Trades } from './trades.js';
import { words } from './words.js';

type Block = ResultOf<'explorer_block'>;

function Draw({ draw }: Block): JSX.Element {
  const text = words();
  const rows = draw.map((one, index) => ({ ...one, place: index + 1 }));
  const drawn = draw.filter(({ isDrawn }) => isDrawn).length;
  const some =
    drawn < draw.length
      ? text.drawSome({ drawn, count: draw.length })
      : text.drawAll({ count: drawn });
  const mark = (isSet: boolean) =>
    isSet ? (
      <span class="draw-signed">
        <Check aria-hidden="true" />
        {text.yes}
      </span>
    ) : (
      '–'
    );
  return (
    <Section title={text.draw}>
      <p>{draw.length === 1 ? text.drawAlone : some}</p>
      <div class="draw-band" aria-hidden="true">
        {rows.map(({ place, weightPpm, isDrawn }) => (
          <i key={place} class={isDrawn ? 'drawn' : ''} style={{ flex: `${weightPpm} 1 0` }}>
            {place}
          </i>
        ))}
      </div>
      <Table
        {...{ label: text.draw, rows, empty: '' }}
        findKey={({ place }) => place}
        columns={[
          {
            title: text.validator,
            render: ({ place, party }) => [`${place}. `, <PartyLink key="link" party={party} />],
          },
          { title: text.weight, render: (one) => percent(one.weightPpm / 1e6), isNumber: true },
          { title: text.drawn, render: ({ isDrawn }) => mark(isDrawn) },
          { title: text.signed, render: ({ hasSigned }) => mark(hasSigned) },
        ]}
      />
      {draw.length > 1 && (
        <p class="quiet small">{text.drawRule({ quorum: quorumOf(draw.length) })}</p>
      )}
    </Section>
  );
}

function Transactions({ height, transactions, count, next }: Block): JSX.Element {
  const text = words();
  const render = (tx: Summary) => (
    <span class="chain-text">
      <a href={formatTransactionHref(tx.id, height)}>{nameTransaction(tx)}</a>
      <small class="quiet below">
        <Facts of={tx} />
      </small>
    </span>
  );
  const renderSender = ({ sender }: Summary) =>
    sender ? <PartyLink party={sender} /> : <span class="quiet">{text.chain}</span>;
  return (
    <Section title={`${text.transactions} (${whole(count)})`}>
      <Table
        {...{ label: text.transactions, rows: transactions, empty: text.empty }}
        findKey={({ id }) => id}
        columns={[
          { title: text.what, render },
          { title: text.who, render: renderSender },
        ]}
      />
      {next !== null && (
        <div class="actions">
          <PageLink href={formatBlockHref(height, next)}>{text.more}</PageLink>
        </div>
      )}
    </Section>
  );
}

export function BlockPage(params: { readonly height: string; readonly from?: string }) {
  const query = useQuery('explorer_block', params);
  const block = query.data;
  if (block === undefined) return <Notice of={query} />;
  const text = words();
  const { height, tip, proposer, round, hashes } = block;
  const names = ['block', 'parent', 'state'] as const;
  return (
    <>
      <div class="chain-head">
        <h2 class="chain-title">{text.blockNumber({ height: whole(Number(height)) })}</h2>
        <div class="chain-head">
          {height > 1n && <PageLink href={formatBlockHref(height - 1n)}>{text.older}</PageLink>}
          {height < tip && <PageLink href={formatBlockHref(height + 1n)}>{text.newer}</PageLink>}
        </div>
      </div>
      <p class="quiet">
        {formatTime(block.timeMs)}
        {proposer && [` · ${text.proposedBy} `, <PartyLink key="link" party={proposer} />]}
        {round > 0 && ` · ${text.attempt({ round: round + 1 })}`}
      </p>
      <Trades trades={block.trades} tradeCount={block.tradeCount} />
      <div class="columns">
        <Transactions {...block} />
        <Draw {...block} />
      </div>
      <Technical rows={names.map((name) => [text.hashes[name], hashes[name]])} />
    </>
  );
}
