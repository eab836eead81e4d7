// What the parts of a divided step hand to each other (consensus 5a.7). A batch names many
// households, so only the operator may read it.
import { list, oneOf, record, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { account, chainMs, energyWh, market, money, period } from '../../../core/src/fields.js';
import { withheldField } from '../../../market/src/tally/items.js';
import { SHARES } from '../markets/metered/tables.js';
import { type KeyOf, keyOf, table } from '../table.js';
import { DELIVERIES, periodGroup, SETTLEMENTS, TRADES } from '../tables/periods.js';
import { extendRecord } from '../../../core/src/codec/extend.js';

/** Items in one batch. */
export const BATCH_SIZE = 512;

const batchKey = keyOf({ market, period, index: u64 });

const BIDDER_FIELDS = { account, tradedWh: energyWh, amount: money };
const bidderField = extendRecord(
  record('bidder', BIDDER_FIELDS),
  record('bidder', { ...BIDDER_FIELDS, forfeit: money }),
  'forfeit',
);
/** An account with orders, and the energy and money of the trades that they made. */
export type Bidder = ValueOf<typeof bidderField>;

export const CLEARING_BATCHES = table({
  kind: 240,
  broughtBy: 7,
  visibility: 'operator',
  key: batchKey,
  value: record('batch of a clearing', {
    /** Index of the clearing's first trade, in whichever batch that is. */
    firstTrade: u64,
    /** Number of trades in the whole clearing. */
    tradeCount: u64,
    bidders: list(bidderField, BATCH_SIZE),
    trades: list(record('numbered trade', { index: u64, trade: TRADES.value }), BATCH_SIZE),
  }),
  group: periodGroup,
  about: 'key: market, period, batch. Results of matching that later parts of the step will book.',
});
export type ClearingBatch = ValueOf<typeof CLEARING_BATCHES.value>;
export type BatchKey = KeyOf<typeof CLEARING_BATCHES>;

const meteredField = record('metered home', {
  account,
  energy: record('energy', {
    importWh: energyWh,
    exportWh: energyWh,
    quality: oneOf('metered', 'substitute', 'corrected'),
  }),
});
export type MeteredAccount = ValueOf<typeof meteredField>;

export const READING_BATCHES = table({
  kind: 241,
  broughtBy: 7,
  visibility: 'operator',
  key: batchKey,
  value: record('batch of readings', {
    /** Time of the block that fixed them. */
    timeMs: chainMs,
    homes: list(meteredField, BATCH_SIZE),
  }),
  group: periodGroup,
  about: 'key: market, period, batch. The energy of households, fixed for their settlement.',
});

export const RESULT_BATCHES = table({
  kind: 242,
  broughtBy: 7,
  visibility: 'operator',
  key: batchKey,
  value: record('batch of results', {
    deliveries: list(
      record('numbered delivery', { index: u64, delivery: DELIVERIES.value }),
      BATCH_SIZE,
    ),
    pairs: list(record('numbered pair', { index: u64, pair: SHARES.value }), BATCH_SIZE),
    homes: list(
      record('settled home', {
        account,
        line: SETTLEMENTS.value,
        /** Energy for the running totals that `line` does not give. */
        soldWh: u64,
        boughtWh: u64,
      }),
      BATCH_SIZE,
    ),
  }),
  group: periodGroup,
  about: 'key: market, period, batch. Records of a settlement that later parts of it will store.',
});
export type Results = ValueOf<typeof RESULT_BATCHES.value>;

/** For each side, and for an undecided purchase over a tie. */
const MAX_WITHHELD = 3;

const contributionField = record('contribution to the pool', {
  account,
  sell: u64,
  buy: u64,
  withheld: list(withheldField, MAX_WITHHELD),
});
export type Contribution = ValueOf<typeof contributionField>;

export const POOL_BATCHES = table({
  kind: 245,
  broughtBy: 8,
  visibility: 'operator',
  key: batchKey,
  value: record('batch of a pool', { homes: list(contributionField, BATCH_SIZE) }),
  group: periodGroup,
  about: 'key: market, period, batch. What households brought to the pool, until it is tallied.',
});

export const BATCH_TABLES = [
  CLEARING_BATCHES,
  READING_BATCHES,
  RESULT_BATCHES,
  POOL_BATCHES,
] as const;
