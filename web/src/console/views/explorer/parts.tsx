// Links and short descriptions that the explorer's pages share.
import { type ComponentChildren, Fragment, type JSX } from 'preact';
import { DAY_MS } from '../../../../../core/src/time.js';
import { findMessage } from '../../../../../messages/src/lookup.js';
import { energy, money, price, shortName, unit, whole } from '../../../show/numbers.js';
import { hrefOf } from '../../../source/route.js';
import type { ResultOf } from '../../kit/api.js';
import { Badge } from '../../kit/controls.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { nameKind } from './kinds.js';
import { words } from './words.js';

export type Summary = ResultOf<'explorer_block'>['transactions'][number];
export type Party = Summary['subjects'][number];

export function nameParty({ account, name, role }: Party): string {
  const { roles, meterOf } = words();
  // The genesis file calls these two by their roles, in English.
  if (name !== '' && name !== role) return role === 'meter' ? meterOf({ name }) : name;
  if (role === 'pool:energy') return words().pool;
  const isUnique = role === 'centre' || role === 'grid';
  return `${findMessage(roles, role) ?? ''} ${isUnique ? '' : shortName(account)}`.trim();
}

export const PartyLink = ({ party }: { readonly party: Party }): JSX.Element => (
  <a class="chain-text" href={hrefOf('explorer', ['account', party.account])}>
    <bdi>{nameParty(party)}</bdi>
  </a>
);

export const formatBlockHref = (height: bigint, from?: number): string =>
  hrefOf('explorer', ['block', String(height)], from ? { from: String(from) } : {});

export const formatTransactionHref = (id: string, height: bigint): string =>
  hrefOf('explorer', ['transaction', id], { height: String(height) });

export const formatTrailHref = (
  { market, period }: Readonly<Record<'market' | 'period', string>>,
  ...parties: readonly Party[]
): string =>
  hrefOf('explorer', ['trade', market, period, ...parties.map(({ account }) => account)]);

export const BlockLink = ({ height }: { readonly height: bigint }): JSX.Element => (
  <a href={formatBlockHref(height)}>{whole(Number(height))}</a>
);

export const nameTransaction = ({ kind, fields }: Summary): string =>
  nameKind(kind === 'system' ? `step:${fields.step}` : kind);

/** Money that was only reserved or released is shown without a sign. */
export function formatChange(change: { readonly available: bigint; readonly locked: bigint }) {
  const sum = change.available + change.locked;
  if (sum === 0n) return money(change.locked < 0n ? -change.locked : change.locked, 4);
  return `${sum > 0n ? '+' : ''}${money(sum, 4)}`;
}

function formatDayNumber(day: string): string {
  const date = new Date(Number(day) * DAY_MS);
  return date.getUTCFullYear() < 10_000 ? formatDate(date.toISOString().slice(0, 10)) : day;
}

/** The few fields that say what a transaction is about. */
function listFacts({ kind, fields }: Summary): string[] {
  const text = words();
  const { side, energyWh, amount, importWh, exportWh, day, firstDay, lastDay, yes } = fields;
  const verb = side === 'sell' || side === 'buy' ? text[side] : '';
  const kWh = energyWh && energy(energyWh, 3);
  // The quotes of an adjustment have six decimals on every chain.
  const toPrice = (quote: string): number => Number(quote) * 10 ** (unit.value.priceDecimals - 6);
  return [
    // A sealed bid may state only a limit.
    kWh && `${verb} ${kind.startsWith('seal') ? text.upTo({ kWh }) : kWh}`,
    fields.price && price(fields.price),
    kind === 'adjust' &&
      fields.prices
        ?.split(',')
        .map((quote) => price(toPrice(quote)))
        .join(' → '),
    Number(fields.biddingRound) > 1 && text.biddingRound({ number: fields.biddingRound ?? '' }),
    fields.good && (fields.good === 'true' ? text.good : text.bad),
    amount && money(amount),
    importWh && `${text.drawnKwh} ${energy(importWh, 3)}`,
    exportWh && `${text.fedKwh} ${energy(exportWh, 3)}`,
    day && formatDayNumber(day),
    firstDay && lastDay && `${formatDayNumber(firstDay)} – ${formatDayNumber(lastDay)}`,
    firstDay && fields.invoices && text.invoices({ count: Number(fields.invoices) }),
    firstDay && fields.totalCents && formatCents(BigInt(fields.totalCents)),
    yes && (yes === 'true' ? text.inFavour : text.against),
    fields.name,
    fields.reason,
  ].filter((fact): fact is string => Boolean(fact));
}

export function Facts({ of }: { readonly of: Summary }): JSX.Element {
  const links = of.subjects.map((party) => <PartyLink key={party.account} party={party} />);
  // A contract names its seller and then its buyer.
  const parties = of.fields.seller ? [[links[0], ' → ', links[1]]] : links;
  const facts = [...parties, ...listFacts(of)];
  return (
    <span class="chain-text">
      {facts.flatMap((fact, index) => (index > 0 ? [' · ', fact] : [fact]))}{' '}
      {of.code !== 'OK' && <Badge tone="alarm">{`${words().noEffect}: ${of.code}`}</Badge>}
    </span>
  );
}

/** Hashes and raw fields stay one click away. */
export const Technical = (props: {
  readonly rows: readonly (readonly [string, ComponentChildren])[];
}): JSX.Element => (
  <details class="chain-details">
    <summary>{words().technical}</summary>
    <dl>
      {props.rows.map(([title, value]) => (
        <Fragment key={title}>
          <dt>{title}</dt>
          <dd>{value}</dd>
        </Fragment>
      ))}
    </dl>
  </details>
);

export const PageLink = (props: { readonly href: string; readonly children: string }) => (
  <a class="button soft" href={props.href}>
    {props.children}
  </a>
);
