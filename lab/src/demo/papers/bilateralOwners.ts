// What people do by hand in the run of paper 004, because home programs do not: the owner of a
// generator finds a new partner for energy that its buyer does not take, and the owner of another
// disputes its default, which the trading centre decides.
import type { Trade } from '../../../../client/src/agent/news.js';
import { fetchPeriod } from '../../../../client/src/agent/news.js';
import type { PeriodIndex, Price, WattHour } from '../../../../core/src/amount.js';
import { idOf } from '../../../../client/src/agent/periodWork.js';
import { present } from '../../../../core/src/assert.js';
import { type Hash, ZERO_HASH } from '../../../../core/src/hash.js';
import { contractIdOf, type ListingTerms } from '../../../../core/src/listing.js';
import { centreSecret } from '../../network/files.js';
import { MARKET_ID } from '../../network/genesis.js';
import { findWallet, openWallet, submitByHand } from './byHand.js';
import type { Stage } from './paper.js';

export const NEW_PARTNER = 'f';
const DEFAULTING_BUYER = 'e';
export const DEFAULTING_SELLER = '2';
const REPLACED_WH = 30_000n as WattHour;

/** A home's energy serves its contracts in order, so a shortfall falls on the last one. */
async function fetchLastContract(
  stage: Stage,
  period: PeriodIndex,
  home: string,
): Promise<(Trade & { readonly id: Hash }) | undefined> {
  const { account } = findWallet(stage, home);
  const place = { market: MARKET_ID, period };
  const { trades = [] } = await fetchPeriod(stage.community.pool.reader(), place);
  const last = trades.findLast(({ seller, buyer }) => [seller, buyer].includes(account));
  if (last?.index === undefined) return undefined;
  return {
    ...last,
    id: contractIdOf(stage.network.genesis.chainId, { ...place, index: last.index }),
  };
}

/** During delivery (market-bilateral L5). */
async function replaceContract(stage: Stage, period: PeriodIndex): Promise<void> {
  const contract = await fetchLastContract(stage, period, DEFAULTING_BUYER);
  const seller = stage.community.wallets.find(({ account }) => account === contract?.seller);
  if (contract === undefined || seller === undefined) return;
  const buyer = findWallet(stage, NEW_PARTNER);
  const terms: ListingTerms = {
    market: MARKET_ID,
    period,
    seller: seller.id,
    buyer: buyer.id,
    count: 1,
    energyWh: REPLACED_WH,
    price: contract.price as Price,
    replaces: contract.id,
    noteHash: ZERO_HASH,
  };
  const body = { ...terms, signature: buyer.countersign(terms) };
  const after = submitByHand(stage, seller, { kind: 'list', body });
  const confirmation = { market: MARKET_ID, period, listing: idOf(after) };
  for (const party of [seller, buyer])
    submitByHand(stage, party, { kind: 'confirmListing', body: confirmation, after });
}

/** After settlement (settlement 10). The simulated meters are right, so the centre upholds it. */
async function disputeContract(stage: Stage, period: PeriodIndex): Promise<void> {
  const contract = await fetchLastContract(stage, period, DEFAULTING_SELLER);
  if (contract === undefined) return;
  const place = { market: MARKET_ID, period };
  const after = submitByHand(stage, findWallet(stage, DEFAULTING_SELLER), {
    kind: 'dispute',
    body: { ...place, contracts: [contract.id] },
  });
  const owner = centreSecret(stage.network.dir);
  const centre = openWallet(stage, { name: 'centre', owner, meter: owner });
  const body = { ...place, contract: contract.id, settled: true };
  submitByHand(stage, centre, { kind: 'resolve', body, after });
}

export function beginOwners(stage: Stage): () => Promise<void> {
  const { homes, market, watch } = stage.community;
  const first = present(homes.periods[0], 'a run has periods');
  let last = first - 1n;
  return async () => {
    const running = (watch.timeMs / market.periodMs) as PeriodIndex;
    if (running <= last || homes.indexOf(running) === undefined) return;
    last = running;
    await replaceContract(stage, running);
    if (running === first + 2n) await disputeContract(stage, first as PeriodIndex);
  };
}
