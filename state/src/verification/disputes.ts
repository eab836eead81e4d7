// dispute and resolve for paid contracts and pairs (settlement 10): a party says that
// what was counted is wrong, and the regulator answers: it stands, or the registers are corrected,
// which settles the period again. In `reputation`, a dispute before payment holds the money.
import { equalBytes } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
import { contractKeyOf } from '../../../core/src/listing.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { marketOf } from '../chain.js';
import { mayResolve } from '../oversight/judges.js';
import { UPHELD } from '../oversight/tables.js';
import { SHARES } from '../markets/metered/tables.js';
import { signedId } from '../markets/reputation/contracts.js';
import { type Contract, CONTRACTS } from '../markets/reputation/tables.js';
import {
  CLOSED,
  DELIVERIES,
  type PeriodKey,
  periodGroup,
  type TradeKey,
  TRADES,
} from '../schema.js';
import type { CheckContext, TxRule } from '../tx/context.js';

import { DISPUTES } from './tables.js';

type State = Pick<CheckContext, 'world' | 'chain'>;

interface Parties {
  readonly seller: AccountId;
  readonly buyer: AccountId;
  readonly energyWh: bigint;
}

const isParty = (parties: Parties | undefined, id: AccountId): boolean =>
  parties !== undefined && (equalBytes(parties.seller, id) || equalBytes(parties.buyer, id));

/** A market keeps its contracts in one of these tables, under the index that a dispute has too. */
const findParties = ({ world, chain }: State, key: TradeKey): Parties | undefined =>
  world.get(TRADES, key) ??
  world.get(SHARES, key) ??
  world.get(CONTRACTS, { ...key, id: signedId(chain, key, key.index) });

/** Whether a contract of `reputation` was paid, or found undelivered, without a dispute. */
export const isPaidUndisputed = ({ state, disputed }: Contract): boolean =>
  !disputed && (state === 'SETTLED' || state === 'REFUNDED');

/** A pair of residual sharing has an id of the form that contracts have in other markets. */
function findPairKey({ world, chain }: State, at: PeriodKey, id: Hash): TradeKey | undefined {
  const key = contractKeyOf(chain.chainId, [at.market], id) as TradeKey | undefined;
  return key !== undefined && world.get(SHARES, key) !== undefined ? key : undefined;
}

function findKey({ world, chain }: State, at: PeriodKey, id: Hash): TradeKey | undefined {
  if (!hasTrait(marketOf(chain, at.market)?.mechanism, 'signsContracts'))
    return contractKeyOf(chain.chainId, [at.market], id) as TradeKey | undefined;
  const signed = world.get(CONTRACTS, { ...at, id });
  if (signed === undefined) return findPairKey({ world, chain }, at, id);
  if (signed.market !== at.market) return undefined;
  return { market: signed.market, period: signed.period, index: signed.number };
}

function findSettled(state: State, at: PeriodKey, id: Hash): TradeKey | ErrorCode {
  const { world, chain } = state;
  const key = findKey(state, at, id);
  const parties = key && findParties(state, key);
  if (key === undefined || parties === undefined) return 'NOT_FOUND';
  if (key.period !== at.period) return 'WRONG_PERIOD';
  if (world.get(DELIVERIES, key) !== undefined) return key;
  // `call` and `metered` pay without recording a delivery.
  const isPaid =
    supports(chain.version, 'disputesEverywhere') &&
    world.get(CLOSED, { market: key.market, period: key.period }) !== undefined &&
    parties.energyWh > 0n;
  return isPaid ? key : 'WRONG_PHASE';
}

const disputeDelivery: TxRule<'dispute'> = (context, { body, sender }) => {
  const { world, timeMs } = context;
  const keys: TradeKey[] = [];
  for (const id of body.contracts) {
    const key = findSettled(context, body, id);
    if (typeof key === 'string') return key;
    if (!isParty(findParties(context, key), sender)) return 'NOT_ALLOWED';
    if ((world.get(DISPUTES, key) ?? world.get(UPHELD, key)) !== undefined)
      return 'ALREADY_DISPUTED';
    keys.push(key);
  }
  return () => {
    for (const key of keys) world.set(DISPUTES, key, { by: sender, atMs: timeMs });
  };
};

const resolveDelivery: TxRule<'resolve'> = (context, { body }) => {
  const { world, chain, timeMs } = context;
  if (!mayResolve(context, 'paid')) return 'NOT_ALLOWED';
  const key = findSettled(context, body, body.contract);
  if (typeof key === 'string') return key;
  if (world.get(DISPUTES, key) === undefined) return 'NOT_FOUND';
  // What was counted wrong is corrected by its registers: everybody can compute that again.
  if (!body.settled) return 'NOT_SUPPORTED';
  return () => {
    world.delete(DISPUTES, key);
    if (supports(chain.version, 'disputesEverywhere')) world.set(UPHELD, key, { atMs: timeMs });
  };
};

/** Whether the rules of this file apply, and not those that hold a payment in `reputation`. */
function isAfterPayment({ world, chain }: State, at: PeriodKey, ids: readonly Hash[]): boolean {
  const market = marketOf(chain, at.market);
  if (market === undefined || !supports(chain.version, 'verify')) return false;
  const isEverywhere = supports(chain.version, 'disputesEverywhere');
  if (!hasTrait(market.mechanism, 'signsContracts'))
    return isEverywhere || market.params.payment === 'delivered';
  const isPaid = (id: Hash): boolean => {
    const contract = world.get(CONTRACTS, { ...at, id });
    return contract
      ? isPaidUndisputed(contract)
      : findPairKey({ world, chain }, at, id) !== undefined;
  };
  return isEverywhere && ids.every(isPaid);
}

export const disputeIn =
  (held: TxRule<'dispute'>): TxRule<'dispute'> =>
  (context, tx) =>
    (isAfterPayment(context, tx.body, tx.body.contracts) ? disputeDelivery : held)(context, tx);

export const resolveIn =
  (held: TxRule<'resolve'>): TxRule<'resolve'> =>
  (context, tx) =>
    (isAfterPayment(context, tx.body, [tx.body.contract]) ? resolveDelivery : held)(context, tx);

/** Whether an account is a party to an open dispute of a period. */
export const isInDispute = (state: State, at: PeriodKey, id: AccountId): boolean =>
  state.world
    .entries(DISPUTES, periodGroup(at))
    .some(({ key }) => isParty(findParties(state, key), id));

/**
 * A correction has settled the contracts of an account again. That answers their disputes, and the
 * new settlement can be disputed even where the old one was upheld.
 */
export function endDisputes(state: State, at: PeriodKey, id: AccountId): void {
  const { world, chain } = state;
  for (const { key } of world.entries(DISPUTES, periodGroup(at)))
    if (isParty(findParties(state, key), id)) world.delete(DISPUTES, key);
  if (!supports(chain.version, 'disputesEverywhere')) return;
  for (const { key } of world.entries(UPHELD, periodGroup(at)))
    if (isParty(findParties(state, key), id)) world.delete(UPHELD, key);
}
