// contract_get, account_contracts and credit_history: trades of every market that pays by delivery,
// contracts and listings of the bilateral ones, contracts of reputation.
import { z } from 'zod';
import { equalBytes } from '../../../core/src/bytes.js';
import { asHash } from '../../../core/src/hash.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { LISTINGS, rightGroup, RIGHTS } from '../../../state/src/markets/bilateral/tables.js';
import { listClearedTrades } from '../../../state/src/markets/clearing.js';
import {
  ACCOUNTS,
  CLOSED,
  CREDITS,
  type PeriodKey,
  PERIODS,
  POSITIONS,
  SETTLEMENTS,
  type TradeKey,
} from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import { count, flag, hash, integer, list, marketId, paged, stated } from './forms.js';
import { refused } from './hide.js';
import { contractAt, listingView, tradeOf } from './leaves/contract.js';
import { contract, type Contract, credit, listing, signedContract } from './leaves/schemas.js';
import { method } from './method.js';
import { newestFirst, pageOfPeriods, type Past, periodsOf } from './page.js';
import { leavesAt, notHere } from './read.js';
import type { Sight } from './sight.js';
import { isParty, signedFor, signedOf } from './signed.js';
import type { NodeView } from './view.js';

const creditMove = z.object({
  market: marketId,
  period: integer('delivery period'),
  credit: count('credit score after the period'),
  contractWh: integer("energy of all the account's contracts"),
  shortfallWh: integer('contracted energy that was not delivered or taken'),
  penalty: integer('penalties paid'),
  penaltyShare: integer("share received of other accounts' penalties"),
});

export const contractMethods = {
  contract_get: method({
    scope: 'read',
    household: true,
    summary:
      'Returns a contract by its id, or a listing (a proposed contract) by its transaction id.',
    params: z.strictObject({
      id: hash('id of the contract or the listing'),
      alone: flag("omit the buyer's resale offers, so that the rest can be proved").optional(),
    }),
    result: stated({
      contract: contract.nullable(),
      listing: listing.describe("the listing with this id, or the contract's listing").nullable(),
      signed: signedContract
        .describe('contract of a `reputation` market, which three parties sign')
        .nullable(),
    }),
    run(view, { id, alone = false }) {
      const leaves = leavesAt(view);
      const { key, ...found } = contractAt(leaves, asHash(id));
      const rights = key === undefined || alone ? [] : rightsOf(view.world(), key);
      return { ...found, contract: found.contract && { ...found.contract, rights }, at: leaves.at };
    },
    forHomes(answer, sight) {
      const maySee = (one: Pick<Contract, 'market' | 'seller' | 'buyer'> | null): boolean =>
        one === null || sight.trader(one.market, one.seller, one.buyer);
      const { contract: found, listing: listed, signed } = answer;
      if (!maySee(found ?? listed ?? signed))
        throw refused('the contracts of other accounts, which are anonymous');
      return {
        ...answer,
        contract: found && contractFor(found, sight),
        ...(listed && !maySee(listed) && { listing: null }),
        signed: signed && signedFor(signed, sight),
      };
    },
    hidden:
      "A household's token gets no `delivery` or `deliveredWh` for other households' contracts. " +
      'In an anonymous market it gets only its own contracts.',
  }),
  account_contracts: method({
    scope: 'read',
    household: true,
    summary: "Lists an account's contracts and listings, newest period first.",
    params: z.strictObject(periodsOf),
    result: paged({
      contracts: list(contract),
      signed: list(signedContract).describe('contracts of `reputation` markets'),
      listings: list(listing).describe('first page only'),
    }),
    run: (view, { account, ...past }) => contractsView(view, account, past),
    forHomes: (answer, sight) => ({
      ...answer,
      contracts: answer.contracts.map((one) => contractFor(one, sight)),
      signed: answer.signed.map((one) => signedFor(one, sight)),
    }),
    hidden: 'The same fields are omitted as in `contract_get`.',
  }),
  credit_history: method({
    scope: 'read',
    household: true,
    summary:
      'Lists the settled periods in which an account had contracts, newest first, with their ' +
      'effect on its credit.',
    params: z.strictObject(periodsOf),
    result: paged({
      credit: credit.pick({ C: true, D: true, i: true, n: true }),
      periods: list(creditMove),
    }),
    run: (view, { account, ...past }) => creditView(view, account, past),
    forHomes: (answer, sight, { account }) =>
      sight.home(printAccount(account)) ? answer : { ...answer, periods: [] },
    hidden: "A household's token gets no periods of other households.",
  }),
};

/** Everybody may know of a trade, and its parties what was delivered of it. */
const contractFor = (one: Contract, sight: Sight): Contract =>
  isParty(one, sight) ? one : { ...one, delivery: null };

const rightsOf = (world: World, key: TradeKey): Contract['rights'] =>
  world
    .entries(RIGHTS, rightGroup(key))
    .map(({ key: { id }, value: { energyWh, price, until } }) => ({ id, energyWh, price, until }));

/** The requested periods with a position, newest first. Other positions may be on the disk. */
function listPositions(
  world: World,
  tables: readonly (typeof PERIODS)[],
  { account, past }: { readonly account: AccountId; readonly past: Past },
): readonly PeriodKey[] {
  const keys = tables.flatMap((table) => world.entries(table).map(({ key }) => key));
  return newestFirst(keys, past).filter((key) => world.get(POSITIONS, { ...key, account }));
}

function contractsView(view: NodeView, account: AccountId, past: Past) {
  const world = view.world();
  const leaves = leavesAt(view);
  const isOwn = (of: { readonly seller: Uint8Array; readonly buyer: Uint8Array }): boolean =>
    equalBytes(of.seller, account) || equalBytes(of.buyer, account);
  const keys = listPositions(world, [PERIODS, CLOSED], { account, past });
  const tradesIn = (key: PeriodKey) =>
    listClearedTrades(world, key).flatMap(({ key: at, value }) => {
      const found = isOwn(value) ? tradeOf(leaves, at) : undefined;
      return found === undefined ? [] : [{ trade: { ...found, rights: rightsOf(world, at) } }];
    });
  const { page, ...next } = pageOfPeriods(keys, (key) => [
    ...tradesIn(key),
    ...signedOf({ world, leaves }, key, account).map((signed) => ({ signed })),
  ]);
  const listings =
    past.cursor === undefined ? world.entries(LISTINGS).filter((e) => isOwn(e.value)) : [];
  return {
    contracts: page.flatMap((item) => ('trade' in item ? [item.trade] : [])),
    signed: page.flatMap((item) => ('signed' in item ? [item.signed] : [])),
    listings: listings.map(({ key, value }) => listingView(leaves, key.id, value)),
    ...next,
    at: leaves.at,
  };
}

function creditView(view: NodeView, account: AccountId, past: Past) {
  const { read, at } = leavesAt(view);
  const owner = read(ACCOUNTS, account) ?? notHere('the account');
  const keys = listPositions(view.world(), [CLOSED], { account, past });
  const { page, ...next } = pageOfPeriods(keys, (key) => {
    const line = read(SETTLEMENTS, { ...key, account });
    if (line === undefined || line.tradedWh === 0n) return [];
    const { credit, tradedWh: contractWh, shortfallWh, penalty, penaltyShare } = line;
    return [{ ...key, credit, contractWh, shortfallWh, penalty, penaltyShare }];
  });
  const { D, i, n } = read(CREDITS, account) ?? { D: 0, i: 0, n: 0 };
  return { credit: { C: owner.credit, D, i, n }, periods: page, ...next, at };
}
