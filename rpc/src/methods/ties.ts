// tie_*: the ties of a chain, and what a relay carries over them (docs/spec/ties.md). Offers and
// contracts name one-time keys, never accounts.
import { z } from 'zod';
import type { ChainMs, PeriodIndex } from '../../../core/src/amount.js';
import { compareBytes, equalBytes, keyText } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { MAX_TIE_FLOW_PERIODS, TIE_PAGE_ITEMS } from '../../../core/src/limits.js';
import { computeAmount, contractField, findDeadline } from '../../../core/src/ties.js';
import { mostWh } from '../../../state/src/boundary/timing.js';
import { type End, findEnd, findStatus, readFlow } from '../../../state/src/ties/ends.js';
import { computeRestWh } from '../../../state/src/ties/offers.js';
import {
  TIE_CLIENTS,
  TIE_LOCKS,
  TIE_OFFERS,
  TIE_POSITIONS,
  TIE_SALES,
  TIES,
} from '../../../state/src/ties/tables.js';
import { freeOf } from '../../../state/src/tx/standing.js';
import {
  account,
  accountText,
  bytes,
  count,
  flag,
  hash,
  integer,
  list,
  marketId,
  side,
  signed,
  stated,
  text,
} from './forms.js';
import { refused } from './hide.js';
import { method } from './method.js';
import { atTip, knownMarket } from './read.js';
import type { NodeView } from './view.js';

const ofTie = { market: marketId, tie: marketId.describe('name of the tie') };
const more = flag('more follow: call again with `after`');

const tie = z.object({
  tie: text('name of the tie'),
  market: text("this chain's market"),
  account: accountText('the account that holds the balance'),
  peerChain: hash("the other region's chain id; this chain's for a tie between two markets"),
  peerMarket: text("the other region's market"),
  status: z.enum(['open', 'closed', 'paused', 'frozen']),
  exportW: integer('capacity for sales, W'),
  importW: integer('capacity for purchases, W'),
  fee: integer("what this region's buyers pay per kWh on top of the price"),
  limit: integer('bound of the balance in either sign, with the open locks'),
  balance: signed('positive: this region owes the other'),
  lockedMoney: integer('what the undecided locks would add to the balance'),
  writtenOff: integer('locks refunded by vote, without a proof'),
  openLocks: count('undecided locks'),
  openSales: count('acceptances that wait for their receipt'),
  exportedWh: integer('all energy sold over the tie'),
  importedWh: integer('all energy bought over the tie'),
  trusted: z
    .object({
      height: integer('height'),
      hash: hash('header hash'),
      time: integer('chain ms'),
      version: count('newest rules version seen on the other chain'),
      frozenAt: integer('height at which the other chain forked; null: it has not').nullable(),
    })
    .describe('the newest verified header of the other chain; null within one chain')
    .nullable(),
});

const offer = z.object({
  side,
  key: bytes('one-time key', 32),
  energyWh: integer('energy of the quote'),
  price: integer('per kWh, without the fee'),
  deadlineMs: integer('chain ms before which the seller must accept'),
  signature: bytes("the one-time key's signature over the quote", 64),
  restWh: integer('energy without a contract so far'),
});

const contract = z.object({
  id: hash('contract id'),
  bytes: bytes('the canonical contract, as the leaf holds it'),
  period: integer('delivery period'),
  energyWh: integer('energy'),
  amount: integer("the seller's proceeds"),
  deadlineMs: integer('chain ms before which the seller must accept'),
});

function getEnd(view: NodeView, at: { readonly market: string; readonly tie: string }): End {
  const end = findEnd({ world: view.world(), chain: view.chain }, at);
  if (end !== undefined) return end;
  const message = `the market ${at.market} has no tie ${at.tie}; tie_list returns the ties`;
  throw new ProtocolError('UNKNOWN_TIE', message);
}

function describeTies(view: NodeView): readonly z.output<typeof tie>[] {
  const world = view.world();
  return world.entries(TIES).map(({ key: id, value }) => {
    const { isClosed: _, sequence: __, ...shown } = value;
    const client = world.get(TIE_CLIENTS, id);
    const newest = client?.headers.at(-1);
    const trusted = client &&
      newest && {
        height: newest.height,
        hash: newest.hash,
        time: newest.time,
        version: client.peerVersion,
        frozenAt: client.frozenAt ?? null,
      };
    const status = findStatus({ world, chain: view.chain }, { id, tie: value });
    const balance = freeOf(world, id);
    return { ...shown, account: printAccount(id), status, balance, trusted: trusted ?? null };
  });
}

const isAfter = (key: Uint8Array, after: Uint8Array | undefined): boolean =>
  after === undefined || compareBytes(key, after) > 0;

export const tieMethods = {
  tie_list: method({
    scope: 'read',
    household: true,
    summary: "Returns this chain's ends of ties to other regions, with their terms and balances.",
    params: z.strictObject({}),
    result: stated({ ties: list(tie) }),
    run: (view) => ({ ties: describeTies(view), at: atTip(view) }),
    forHomes: 'same',
  }),
  tie_offers: method({
    scope: 'read',
    household: true,
    summary: "Returns this region's offers on a tie for a delivery period, by ascending key.",
    params: z.strictObject({
      ...ofTie,
      period: integer('delivery period'),
      after: bytes('the last key of the previous page', 32).optional(),
    }),
    result: stated({ offers: list(offer), more }),
    run(view, { period, after, ...at }) {
      const [world, end] = [view.world(), getEnd(view, at)];
      const startMs = period * knownMarket(view, at.market).periodMs;
      const found = world
        .entries(TIE_OFFERS, startMs.toString())
        .filter(({ key }) => equalBytes(key.tie, end.id) && isAfter(key.key, after));
      const offers = found.slice(0, TIE_PAGE_ITEMS).map(({ value }) => {
        const key = { market: at.market, period: period as PeriodIndex, account: value.account };
        const restWh = computeRestWh(value, world.get(TIE_POSITIONS, key));
        return { side: value.side, ...value.quote, signature: value.signature, restWh };
      });
      return { offers, more: found.length > offers.length, at: atTip(view) };
    },
    forHomes: 'same',
  }),
  tie_contracts: method({
    scope: 'read',
    household: true,
    summary: 'Returns the contracts of a tie that wait for a proof, by ascending id.',
    params: z.strictObject({
      ...ofTie,
      side: side.describe('buy: undecided locks; sell: acceptances without a receipt'),
      after: hash('the last id of the previous page').optional(),
    }),
    result: stated({ contracts: list(contract), more }),
    run(view, { side: wanted, after, ...at }) {
      const found = view
        .world()
        .entries(wanted === 'buy' ? TIE_LOCKS : TIE_SALES, keyText(getEnd(view, at).id))
        .filter(({ key }) => isAfter(key.contract, after));
      const contracts = found.slice(0, TIE_PAGE_ITEMS).map(({ key, value }) => ({
        id: key.contract,
        bytes: encode(contractField, value),
        period: value.period,
        energyWh: value.energyWh,
        amount: computeAmount(value),
        deadlineMs: findDeadline(value),
      }));
      return { contracts, more: found.length > contracts.length, at: atTip(view) };
    },
    forHomes: 'same',
  }),
  tie_flows: method({
    scope: 'read',
    household: true,
    summary:
      `Returns the energy booked over a tie in up to ${MAX_TIE_FLOW_PERIODS} delivery periods ` +
      'within `correctionDays`.',
    params: z.strictObject({
      ...ofTie,
      fromPeriod: integer('first delivery period'),
      periods: count('number of periods'),
    }),
    result: stated({
      maxExportWh: integer("a period's capacity for sales, by today's terms"),
      maxImportWh: integer("a period's capacity for purchases, by today's terms"),
      flows: list(
        z.object({
          period: integer('delivery period'),
          exportWh: integer('sold'),
          importWh: integer('bought'),
          pendingWh: integer('locked for purchase, and undecided'),
        }),
      ).describe('periods without contracts are left out'),
    }),
    run(view, { fromPeriod, periods, ...at }) {
      if (periods > MAX_TIE_FLOW_PERIODS)
        throw new ProtocolError('PARAM_RANGE', `ask for at most ${MAX_TIE_FLOW_PERIODS} periods`);
      const [world, end] = [view.world(), getEnd(view, at)];
      const { periodMs } = knownMarket(view, at.market);
      const last = view.tip().timeMs / periodMs + 1n;
      const flows = Array.from({ length: periods }, (_, index) => fromPeriod + BigInt(index))
        .filter((period) => period <= last)
        .map((period) => {
          const startMs = (period * periodMs) as ChainMs;
          return { period, ...readFlow(world, { tie: end.id, startMs }) };
        })
        .filter((flow) => flow.exportWh + flow.importWh + flow.pendingWh > 0n);
      const maxExportWh = mostWh(end.tie.exportW, periodMs);
      const maxImportWh = mostWh(end.tie.importW, periodMs);
      return { maxExportWh, maxImportWh, flows, at: atTip(view) };
    },
    forHomes: 'same',
  }),
  tie_position: method({
    scope: 'read',
    household: true,
    summary: "Returns what a household has traded over all its market's ties in a period.",
    params: z.strictObject({
      market: marketId,
      period: integer('delivery period'),
      account: account('the household'),
    }),
    result: stated({
      account: accountText('the household'),
      position: z
        .object({
          side,
          energyWh: integer('energy of firm contracts'),
          amount: integer('their money, without fees'),
          fees: integer("the ties' fees"),
          pendingWh: integer('energy of undecided locks'),
          grid: z
            .object({ drawnWh: integer('to be bought'), fedWh: integer('to be sold') })
            .describe('what the neighbours left for the ties and the grid; null: not settled yet')
            .nullable(),
        })
        .describe('null: no contract')
        .nullable(),
    }),
    run(view, { market, period, account: id }) {
      knownMarket(view, market);
      const key = { market, period: period as PeriodIndex, account: id };
      const found = view.world().get(TIE_POSITIONS, key);
      const position = found && {
        side: found.side,
        energyWh: found.energyWh,
        pendingWh: found.pendingWh,
        amount: found.amount,
        fees: found.fees,
        grid: found.grid ?? null,
      };
      return { account: printAccount(id), position: position ?? null, at: atTip(view) };
    },
    forHomes(answer, sight) {
      if (sight.meter(answer.account)) return answer;
      throw refused("this household's position");
    },
    hidden: 'Without `operate`, a token gets only its own accounts.',
  }),
};
