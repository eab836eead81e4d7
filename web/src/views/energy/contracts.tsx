// Contracts with neighbours, those to come and earlier ones, and orders that still stand: each
// proved by itself, each opens into its story.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Seal } from '../../kit/seal.js';
import { Section } from '../../kit/section.js';
import { clock, dayStart, energy, money, price, shortDay } from '../../show/numbers.js';
import { useTold } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import type { Seal as SealOf } from '../../source/told.js';
import { Neighbour } from '../market/neighbour.js';
import { stateOfDeal } from '../market/reputation.js';
import type { Contract, OpenOrder, Signed } from './stakes.js';
import { energyWords } from './words.js';

type AnyContract = Contract | Signed;

export interface OfAccount {
  readonly account: string;
  /** Chain ms. */
  readonly nowMs: number;
  /** Length of the delivery periods of each market, ms. */
  readonly lengths: ReadonlyMap<string, number>;
}

interface RowProps extends OfAccount {
  readonly market: string;
  readonly startMs: number;
  readonly text: string;
  readonly seal: SealOf | undefined;
  readonly figure?: string;
  readonly children?: ComponentChildren;
}

function Row({ market, startMs, text, seal, figure, children, nowMs, lengths }: RowProps) {
  const isToday = dayStart(startMs) === dayStart(nowMs);
  const period = String(startMs / (lengths.get(market) ?? 1));
  return (
    <li>
      <span class="when">
        <b>{clock(startMs)}</b>
        {!isToday && <span class="small quiet why">{shortDay(startMs)}</span>}
      </span>
      <span class="what">
        <a href={hrefOf('trade', [market, period])}>{text}</a>
        {seal !== undefined && <Seal seal={seal} />}
        {children !== undefined && <span class="small quiet why">{children}</span>}
      </span>
      {figure !== undefined && <span class="figure">{figure}</span>}
    </li>
  );
}

interface ComingProps extends OfAccount {
  readonly open: readonly OpenOrder[];
  readonly contracts: readonly AnyContract[];
}

/** What is promised or on sale for a delivery that has not begun, in order of time. */
export function Coming({ open, contracts, ...of }: ComingProps) {
  const told = useTold('account_orders', { account: of.account }).value;
  const { coming, onSale, asked } = energyWords();
  if (open.length + contracts.length === 0) return null;
  const orders = open.map(({ market, startMs, side, wh, price: at, isKnown }) => {
    const text = (side === 'sell' ? onSale : asked)({ kWh: energy(wh, 2), at: price(at) });
    const seal = isKnown ? told?.seal : undefined;
    const name = `${market}${startMs}`;
    return { startMs, row: <Row key={name} {...of} {...{ market, startMs, text, seal }} /> };
  });
  const deals = contracts.map((contract) => ({
    startMs: Number(contract.period) * (of.lengths.get(contract.market) ?? 1),
    row: <Deal key={contract.id} contract={contract} {...of} />,
  }));
  return (
    <Section title={coming}>
      <ul class="rows level">
        {[...orders, ...deals].sort((a, b) => a.startMs - b.startMs).map(({ row }) => row)}
      </ul>
    </Section>
  );
}

const FEW = 5;

export function Past({
  contracts,
  ...of
}: OfAccount & { readonly contracts: readonly AnyContract[] }) {
  const [shown, show] = useState(FEW);
  const { past, more } = energyWords();
  if (contracts.length === 0) return null;
  return (
    <Section title={past}>
      <ul class="rows level">
        {contracts.slice(0, shown).map((contract) => (
          <Deal key={contract.id} contract={contract} {...of} />
        ))}
      </ul>
      {contracts.length > shown && (
        <button class="soft field" onClick={() => show(shown + 2 * FEW)}>
          {more}
        </button>
      )}
    </Section>
  );
}

/** Until it is settled it may change. */
const EVERY_MS = 10_000;

function Deal({ contract, ...of }: OfAccount & { readonly contract: AnyContract }) {
  return 'signed' in contract ? (
    <Three {...of} given={contract} />
  ) : (
    <Two {...of} given={contract} />
  );
}

const ENDED: ReadonlySet<string> = new Set(['DELIVERED', 'SETTLED']);

function Three({ given, ...of }: OfAccount & { readonly given: Signed }) {
  const told = useTold('contract_get', { id: given.id }, EVERY_MS).value;
  const { signed } = told?.value ?? {};
  const contract = signed ?? given;
  const { energyWh, priceSum, state } = contract;
  // Of both quotes the mean.
  const value = (BigInt(energyWh) * BigInt(priceSum)) / 2n;
  const at = BigInt(priceSum) / 2n;
  const isOver = ENDED.has(state);
  return (
    <DealRow {...{ ...of, contract, at, value, isOver }} seal={told?.seal}>
      {` · ${stateOfDeal(state)}`}
    </DealRow>
  );
}

function Two({ given, ...of }: OfAccount & { readonly given: Contract }) {
  const everyMs = given.state === 'settled' ? 0 : EVERY_MS;
  // What is on offer of it stands in the list, which cannot be proved.
  const told = useTold('contract_get', { id: given.id, alone: true }, everyMs).value;
  const { rights } = given;
  const contract = { ...(told?.value.contract ?? given), rights };
  const { energyWh, price: each, state } = contract;
  const at = BigInt(each);
  const value = BigInt(energyWh) * at;
  return (
    <DealRow {...{ ...of, contract, at, value }} isOver={state === 'settled'} seal={told?.seal}>
      {remarksOn(contract, of).map((remark) => ` · ${remark}`)}
    </DealRow>
  );
}

interface DealRowProps extends OfAccount {
  readonly contract: AnyContract;
  /** Base units per kWh, and of all of it. */
  readonly at: bigint;
  readonly value: bigint;
  readonly isOver: boolean;
  readonly seal: SealOf | undefined;
  readonly children: ComponentChildren;
}

function DealRow({ contract, at, value, isOver, seal, children, ...of }: DealRowProps) {
  const { market, period, seller, buyer, energyWh } = contract;
  const isSell = seller === of.account;
  const { sells, sold, buys, bought } = energyWords();
  const verb = isSell ? (isOver ? sold : sells) : isOver ? bought : buys;
  const startMs = Number(period) * (of.lengths.get(market) ?? 1);
  return (
    <Row
      {...{ ...of, market, startMs }}
      text={verb({ kWh: energy(energyWh, 2), at: price(at) })}
      seal={seal ?? { is: 'told' }}
      figure={money(isSell ? value : -value, 3)}
    >
      <Neighbour account={isSell ? buyer : seller} />
      {children}
    </Row>
  );
}

function remarksOn(contract: Contract, { account, nowMs, lengths }: OfAccount): readonly string[] {
  const say = energyWords();
  const { delivery, rights, after, energyWh, market, period, state } = contract;
  const endMs = (Number(period) + 1) * (lengths.get(market) ?? 1);
  const isSell = contract.seller === account;
  const missing = isSell ? delivery?.shortSellerWh : delivery?.shortBuyerWh;
  const penalty = isSell ? delivery?.penaltySeller : delivery?.penaltyBuyer;
  return [
    ...(state === 'open' && endMs <= nowMs ? [say.notCounted] : []),
    ...(after === null ? [] : [say.secondHand]),
    ...(energyWh === '0' ? [say.soldOn] : []),
    ...rights.map((one) => say.rightOnSale({ kWh: energy(one.energyWh, 2), at: price(one.price) })),
    ...(Number(missing ?? 0) > 0
      ? [(isSell ? say.shortSold : say.shortBought)({ kWh: energy(missing ?? 0, 2) })]
      : []),
    ...(Number(penalty ?? 0) > 0 ? [say.penalty({ amount: money(penalty ?? 0) })] : []),
  ];
}
