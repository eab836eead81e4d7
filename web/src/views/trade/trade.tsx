// One delivery period, traced: what it came to, and each step that led there with its time, block,
// proof and arithmetic.
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { findMessage } from '../../../../messages/src/lookup.js';
import { BlockMention } from '../../kit/blockMention.js';
import { Lead } from '../../kit/lead.js';
import { applyNetting, computeGridOnly, type GridTerms } from '../../../../core/src/gridOnly.js';
import { Seal } from '../../kit/seal.js';
import { Section } from '../../kit/section.js';
import { Trouble } from '../../kit/trouble.js';
import { clock, day, energy, money, price } from '../../show/numbers.js';
import { statementWords } from '../../show/statementWords.js';
import { describeUnmatched } from '../../show/withPool.js';
import { useAsked, useTold } from '../../source/live.js';
import { hrefOf, route } from '../../source/route.js';
import { provedEvent, type Seal as SealOf } from '../../source/told.js';
import { who } from '../../source/who.js';
import { Neighbour } from '../market/neighbour.js';
import { useLast } from '../market/time.js';
import { type Bid, fetchSent, findBid } from './bids.js';
import { Disputes } from './disputes.js';
import { findGridTerms } from './gridTerms.js';
import { type About, isThatLine } from './proof.js';
import {
  type Entry,
  fieldOf,
  findShared,
  isTieEvent,
  numberOf,
  type Step,
  stepsOf,
  sumTies,
} from './steps.js';
import { tradeWords } from './words.js';

const EVERY_MS = 5000;

export function TradeView() {
  const { rest } = route.value;
  const [market = '', period = ''] = rest;
  const account = who.value?.account ?? '';
  const lines = useTold('account_period', { account, market, period }, EVERY_MS);
  const markets = useTold('market_list', {}, 0);
  const config = markets.value?.value.markets.find(({ id }) => id === market);
  const asked = useTold('market_period', { market, period }, 0);
  const { phases = [], parameters } = asked.value?.value ?? {};
  const steps = stepsOf(lines.value?.value.entries ?? [], phases);
  // Nothing is bid after delivery, and a new bid brings a new step.
  const to = String((Number(period) + 1) * Number(config?.periodMs ?? 0));
  const fetchOwn = async () =>
    steps.length === 0 ? [] : fetchSent({ account, market, period, to });
  const sent =
    useLast(useAsked(`sent ${[account, market, period, to, steps.length]}`, fetchOwn, 0).value) ??
    [];
  if (config === undefined) return <Trouble of={markets.trouble} />;
  const isForgotten = asked.trouble?.code === 'HISTORY_PRUNED';
  if (parameters === undefined && !isForgotten) return <Trouble of={asked.trouble} />;
  const params = {
    payment: config.params.payment,
    grid: findGridTerms(config, parameters),
    hasPool: (parameters ?? config).params.residualSharing === true,
  };
  const periodMs = Number(config.periodMs);
  const startMs = Number(period) * periodMs;
  const about = { account, market, period, periodMs };
  const settled = steps.findLast(({ name }) => name === 'settled' || name === 'corrected');
  const { title, nothing, steps: ofSteps } = tradeWords();
  const isEmpty = lines.value !== undefined && steps.length === 0;
  return (
    <>
      <p class="quiet">
        {title({ day: day(startMs), from: clock(startMs), to: clock(startMs + periodMs) })}
      </p>
      <Trouble of={lines.trouble} />
      <Outcome settled={settled} params={params} steps={steps} />
      {isEmpty && <p class="quiet">{nothing}</p>}
      <Section title={ofSteps}>
        <ol class="steps">
          {steps.map((step) => (
            <StepView
              key={step.tells.place}
              {...{ step, about, steps }}
              params={params}
              bid={findBid(step, sent, account)}
            />
          ))}
        </ol>
        {who.value?.mayOversee && (
          <a href={hrefOf('explorer', ['trade', market, period, account])}>
            {tradeWords().inExplorer}
          </a>
        )}
      </Section>
      {settled !== undefined && <Disputes {...{ account, market, period }} />}
    </>
  );
}

interface Params {
  readonly payment: unknown;
  readonly hasPool: boolean;
  /** Of the period itself; undefined: the node has forgotten them. */
  readonly grid: GridTerms | undefined;
}

interface SumOf {
  readonly total: number;
  readonly gridOnly: number | undefined;
}

/** Money of a settled period; what was paid before it is in the trades. */
function sumOf(line: Entry, steps: readonly Step[], params: Params): SumOf {
  const of = (name: string): number => numberOf(line, name);
  const shared = findShared(steps, line);
  const traded = sumContracts(line, steps, params);
  const conduct = of('penaltyShare') - of('penalty') - of('fees') + of('reward');
  const counted = { importWh: BigInt(of('importWh')), exportWh: BigInt(of('exportWh')) };
  const gridOnly = params.grid && Number(computeGridOnly(params.grid, counted).income);
  const ties = sumTies(steps, line);
  const grid = of('gridCredit') - of('gridCharge');
  return { total: traded + shared.money + ties.income - ties.fees + grid + conduct, gridOnly };
}

/** `energyMoney` includes shared energy, and lacks contracts that were paid before delivery. */
const sumContracts = (line: Entry, steps: readonly Step[], { payment }: Params): number =>
  payment === 'contract'
    ? tradedMoney(steps)
    : numberOf(line, 'energyMoney') - findShared(steps, line).money;

const tradedMoney = (steps: readonly Step[]): number =>
  steps
    .flatMap(({ lines }) => lines.filter(({ kind }) => kind === 'trade'))
    .reduce((sum, line) => {
      const amount = numberOf(line, 'energyWh') * numberOf(line, 'price');
      return sum + (fieldOf(line, 'side') === 'sell' ? amount : -amount);
    }, 0);

const settlementIn = ({ lines }: Step): Entry =>
  lines.findLast(({ kind }) => kind === 'settlement') as Entry;

interface OutcomeProps {
  readonly settled: Step | undefined;
  readonly steps: readonly Step[];
  readonly params: Params;
}

function Outcome({ settled, steps, params }: OutcomeProps) {
  const { better, worse, same, open, pricesUnknown } = tradeWords();
  if (settled === undefined) return <Lead isWords>{open}</Lead>;
  const { total, gridOnly } = sumOf(settlementIn(settled), steps, params);
  const saved = total - (gridOnly ?? total);
  if (saved === 0) return <Lead isWords>{gridOnly === undefined ? pricesUnknown : same}</Lead>;
  const amount = Math.abs(saved);
  const isTiny = money(amount) === money(0);
  return <Lead text={saved > 0 ? better : worse}>{money(amount, isTiny ? FEW : undefined)}</Lead>;
}

/** Decimals of what is less than a cent. */
const FEW = 4;

/** Proved where the chain has each of its lines. */
async function sealOf({ lines, tells }: Step, about: About): Promise<SealOf> {
  let seal: SealOf = { is: 'told' };
  for (const line of lines) {
    const found = await provedEvent(line.place);
    if (found === undefined || !isThatLine(line, found.value, about)) return { is: 'told' };
    if (line === tells) seal = found.seal;
  }
  return seal;
}

/** What is in the newest block is proved by the next one, which a quiet chain takes a while for. */
const MOST_TRIES = 12;

function useSeal(step: Step, about: About): SealOf {
  const [seal, take] = useState<SealOf>({ is: 'told' });
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isWanted = true;
    const look = async (tries: number): Promise<void> => {
      const found = await sealOf(step, about);
      if (!isWanted) return;
      take(found);
      if (found.is === 'told' && tries < MOST_TRIES) timer = setTimeout(look, EVERY_MS, tries + 1);
    };
    void look(1);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [step.lines.map(({ place }) => place).join()]);
  return seal;
}

interface StepProps {
  readonly step: Step;
  readonly about: About;
  readonly steps: readonly Step[];
  readonly params: Params;
  readonly bid: Bid | undefined;
}

/** The step's seal covers its events only, so the bid has its own. */
function BidLine({ isSell, energyWh, price: limit }: Bid) {
  const { offered, wanted, withLimit } = tradeWords();
  const what = (isSell ? offered : wanted)({ kWh: energy(energyWh, 3) });
  return (
    <p>
      {limit === undefined ? what : withLimit({ what, price: price(limit) })}
      <Seal seal={{ is: 'told' }} />
    </p>
  );
}

function StepView({ step, steps, params, bid, about: of }: StepProps) {
  const { name, tells } = step;
  const { time, height } = tells;
  const { step: names, about, block } = tradeWords();
  const seal = useSeal(step, of);
  const note =
    name === 'notTraded' && params.hasPool ? describeUnmatched() : findMessage(about, name);
  return (
    <li>
      <p>
        <b>{names[name]}</b> <span class="quiet">{clock(time)}</span>
        <Seal seal={seal} />
      </p>
      {bid !== undefined && <BidLine {...bid} />}
      {note !== undefined && <p class="small quiet">{note}</p>}
      <table class="sums">
        <tbody>
          {step.lines.map((line) => (
            <LineView key={line.place} line={line} />
          ))}
          {(name === 'settled' || name === 'corrected') && (
            <Settlement line={settlementIn(step)} steps={steps} params={params} />
          )}
        </tbody>
      </table>
      <p class="small quiet">
        <BlockMention height={height}>{block({ height })}</BlockMention>
      </p>
    </li>
  );
}

interface RowProps {
  readonly label: ComponentChildren;
  /** How it was reckoned. */
  readonly how?: string;
  readonly children: ComponentChildren;
}

const Row = ({ label, how, children }: RowProps) => (
  <tr>
    <th scope="row">{label}</th>
    <td class="quiet">{how}</td>
    <td>{children}</td>
  </tr>
);

/** Decimals of money in the arithmetic. */
const ALL = 6;

function LineView({ line }: { readonly line: Entry }) {
  const say = tradeWords();
  const { kind } = line;
  if (kind === 'trade') {
    const isSell = fieldOf(line, 'side') === 'sell';
    const [wh, at] = [numberOf(line, 'energyWh'), numberOf(line, 'price')];
    return (
      <Row
        label={
          <>
            {isSell ? say.soldTo : say.boughtFrom}{' '}
            <Neighbour account={fieldOf(line, 'counterparty')} />
          </>
        }
        how={`${energy(wh, 3)} × ${price(at)}`}
      >
        {money(isSell ? wh * at : -wh * at, ALL)}
      </Row>
    );
  }
  if (isTieEvent(line, 'sold', 'bought')) {
    const [wh, amount] = [numberOf(line, 'energyWh'), numberOf(line, 'amount')];
    const isSell = isTieEvent(line, 'sold');
    return (
      <Row
        label={(isSell ? say.tieSold : say.tieBought)({ tie: fieldOf(line, 'tie') })}
        how={`${energy(wh, 3)} × ${price(amount / wh)}`}
      >
        {money(isSell ? amount : -amount, ALL)}
      </Row>
    );
  }
  if (kind === 'reading')
    return (
      <>
        <Row label={say.taken}>{energy(numberOf(line, 'importWh'), 3)}</Row>
        <Row label={say.given}>{energy(numberOf(line, 'exportWh'), 3)}</Row>
      </>
    );
  if (kind !== 'entry') return null;
  const type = fieldOf(line, 'type');
  const held = numberOf(line, 'locked');
  if (type === 'bond') return <Row label={say.deposit}>{money(held, ALL)}</Row>;
  if (type === 'lock') return <Row label={say.held}>{money(held, ALL)}</Row>;
  if (type === 'unlock') return <Row label={say.free}>{money(-held, ALL)}</Row>;
  return null;
}

interface SettlementProps extends Pick<StepProps, 'steps' | 'params'> {
  readonly line: Entry;
}

/** The arithmetic of the bill, a line each; what is nothing is left out. */
function Settlement({ line, steps, params }: SettlementProps) {
  const say = tradeWords();
  const of = (name: string): number => numberOf(line, name);
  const { total, gridOnly } = sumOf(line, steps, params);
  const [retail, feedIn] = [Number(params.grid?.retail ?? 0), Number(params.grid?.feedIn ?? 0)];
  const explain = (amount: number, at: number): string =>
    at === 0 ? '' : `${energy(amount / at, 3)} × ${price(at)}`;
  const shared = findShared(steps, line);
  const traded = sumContracts(line, steps, params);
  const reward = of('reward');
  const { bought, sold, stages } = statementWords().parts;
  const [sharedOut, sharedIn] = [shared.soldWh * shared.price, shared.boughtWh * shared.price];
  const ties = sumTies(steps, line);
  const rows: readonly (readonly [string, string, number])[] = [
    [sharedOut + sharedIn > 0 ? stages.contract : say.neighbours, '', traded],
    [say.regions, '', ties.income],
    [bought.shared, explain(sharedIn, shared.price), -sharedIn],
    [sold.shared, explain(sharedOut, shared.price), sharedOut],
    [say.gridCharge, explain(of('gridCharge'), retail), -of('gridCharge')],
    [say.gridCredit, explain(of('gridCredit'), feedIn), of('gridCredit')],
    [reward < 0 ? say.fine : say.reward, '', reward],
    [say.penalty, energy(of('shortfallWh'), 3), -of('penalty')],
    [say.penaltyShare, '', of('penaltyShare')],
    [say.fees, '', -of('fees') - ties.fees],
  ];
  const counted = { importWh: BigInt(of('importWh')), exportWh: BigInt(of('exportWh')) };
  const billed = applyNetting(counted, params.grid?.isNetted === true);
  const only =
    `${energy(Number(billed.exportWh), 3)} × ${price(feedIn)} − ` +
    `${energy(Number(billed.importWh), 3)} × ${price(retail)}`;
  return (
    <>
      {rows
        .filter(([, , amount]) => amount !== 0)
        .map(([label, how, amount]) => (
          <Row key={label} {...{ label, how }}>
            {money(amount, ALL)}
          </Row>
        ))}
      <Row label={say.sum}>
        <b>{money(total, ALL)}</b>
      </Row>
      {gridOnly !== undefined && (
        <Row label={say.gridOnly} how={only}>
          {money(gridOnly, ALL)}
        </Row>
      )}
      {fieldOf(line, 'quality') !== 'metered' && (
        <tr>
          <td colSpan={3}>
            {fieldOf(line, 'quality') === 'corrected' ? say.corrected : say.substitute}
          </td>
        </tr>
      )}
    </>
  );
}
