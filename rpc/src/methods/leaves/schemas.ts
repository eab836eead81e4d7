// The answers that single leaves give, field by field. The files beside this one take only its
// types, so that browsers load no schema library; the methods one folder up take the schemas.
import { z } from 'zod';
import { KEY_HOLDERS } from '../../../../core/src/meters.js';
import { WAITS } from '../../../../state/src/markets/reputation/waits.js';
import {
  accountText,
  bytes,
  count,
  flag,
  hash,
  integer,
  list,
  marketId,
  named,
  side,
  signed,
  text,
} from '../forms.js';
import { own } from '../hide.js';

export const keyHolder = z.enum(KEY_HOLDERS);

export const meter = z.object({
  id: accountText('its account'),
  number: own(text('the number on it')),
  participant: accountText('whose it is'),
  market: text('where it is enrolled from `fromPeriod` on; empty: nowhere'),
  fromPeriod: integer('first period in `market`; of a meter that is not bound any more: chain ms'),
  previousMarket: text('where it is enrolled before; empty: nowhere'),
  sequence: integer('number of the newest accepted reading'),
  endMs: integer('end of the newest accepted period, or `replacedMs` if that is later; chain ms'),
  importWh: own(integer('what it showed then')),
  exportWh: own(integer('what it showed then')),
  keyHolder: keyHolder.describe('who signs its readings: a gateway of the operator, or the home'),
  resolutionWh: integer('step in which it counts; 0: not known'),
  wrapWh: own(integer('at which its registers begin again with 0; 0: never')),
  replacedMs: own(integer('when it took the place of another one, chain ms; 0: it did not')),
  carriedImportWh: own(signed('added to what it shows: of earlier meters and rollovers')),
  carriedExportWh: own(signed('added to what it shows: of earlier meters and rollovers')),
});

export const credit = z
  .object({
    C: count('credit, at most 100'),
    D: count('performed periods in a row'),
    i: count('defaults since the last compensation'),
    n: count('right verifications in a row'),
    correct: count('right verifications'),
    wrong: count('wrong verifications'),
  })
  .describe('null: an account of the chain itself');

const connection = z
  .object({
    pMaxImportW: integer('most that it may draw'),
    pMaxExportW: integer('most that it may feed in'),
    green: flag('whether it makes green energy'),
    node: text('its node of the grid'),
  })
  .describe('null: an account of the chain itself');

const keyChange = z
  .object({
    publicKey: bytes('the new key'),
    fromMs: integer('from when on the centre can put it in, chain ms'),
    untilMs: integer('when the announcement lapses, chain ms'),
    objected: flag('the old key has objected'),
  })
  .describe('a key that a centre has announced in place of a lost one; null: none');

export const profile = {
  account: accountText('its id'),
  publicKey: bytes('null: an account of the chain itself').nullable(),
  keyChange: keyChange.nullable(),
  roles: list(text('names')).describe('what it may do; one each'),
  status: z.enum(['active', 'suspended', 'system']),
  nickname: text('name that it chose for its neighbours; empty: none'),
  organisation: own(text('name, or the organisation it belongs to')),
  available: own(signed('money that it may use')),
  locked: own(integer('money that is held for orders and contracts')),
  arrears: own(integer('money that it owes')),
  credit: credit.nullable(),
  green: flag('whether it makes green energy; null: an account of the chain itself').nullable(),
  reputation: integer('ppm; null: its market keeps none').nullable(),
  activity: signed('null: its market keeps none').nullable(),
  connection: own(connection.nullable()),
  expiresMs: integer('end of its admission, chain ms; 0: none'),
  meter: meter.nullable(),
  market: text('market of its meter for the period that takes orders now').nullable(),
};

export type Profile = z.output<z.ZodObject<typeof profile>>;

const delivery = z.object({
  deliveredWh: integer('of the contract'),
  shortSellerWh: integer('what the seller did not deliver'),
  shortBuyerWh: integer('what the buyer did not take'),
  energyMoney: integer('to the seller'),
  surplus: integer('where a market has two prices: what the buyer pays above it, to the reserve'),
  penaltySeller: integer('of the seller'),
  penaltyBuyer: integer('of the buyer'),
  wheeling: integer('of the buyer; in a negotiated contract the seller pays as much'),
});

const right = z.object({
  id: hash('id of its transaction'),
  energyWh: integer('on offer'),
  price: integer('asked for'),
  until: integer('end of the offer, chain ms'),
});

export const contract = z.object({
  id: hash('of the contract'),
  kind: z.enum(['bilateral', 'trade', 'replacement']),
  state: z.enum(['open', 'settled']),
  market: marketId.describe('the market that settles it'),
  period: integer('delivery period'),
  index: integer('place among the trades of the period'),
  seller: accountText('who sells'),
  buyer: accountText('who buys'),
  energyWh: integer('what is left of it where a right was sold on'),
  price: integer('per kWh'),
  after: hash('contract that its right was sold on from').nullable(),
  listing: hash('listing that it was made from').nullable(),
  rights: list(right).describe('what its buyer offers for resale'),
  delivery: delivery.describe('null: not settled').nullable(),
  disputed: flag('a party says that something else was delivered').optional(),
});

export type Contract = z.output<typeof contract>;

export const listing = z.object({
  id: hash('id of its transaction'),
  state: z.enum(['LISTED', 'APPROVED', 'REJECTED', 'EXPIRED', 'CONTRACT']),
  market: marketId,
  period: integer('first delivery period'),
  count: count('of periods; one contract each'),
  seller: accountText('who sells'),
  buyer: accountText('who buys'),
  energyWh: integer('of each period'),
  price: integer('per kWh'),
  replaces: hash('contract in whose place it stands').nullable(),
  noteHash: hash('of what the two agreed on beside this'),
  committee: list(accountText('ids')).describe('validators that review it'),
  ballots: list(
    z.object({
      validator: accountText('who voted'),
      bits: count('1: for, 0: against'),
    }),
  ),
  sellerConfirmed: flag('whether the seller has'),
  buyerConfirmed: flag('whether the buyer has'),
  sellerLock: integer('money of the seller that is held'),
  buyerLock: integer('money of the buyer that is held'),
  contracts: list(hash('ids')).describe('ids of the contracts made from it'),
});

export type ListingView = z.output<typeof listing>;

export const signedContract = z.object({
  id: hash('of the contract'),
  market: marketId,
  period: integer('delivery period'),
  number: integer('place in the order of matching'),
  biddingRound: count('in which it was matched'),
  state: text('PROPOSED, ACTIVE, CANCELLED, DELIVERED, SETTLED, REFUNDED or DISPUTED'),
  seller: accountText('who sells'),
  buyer: accountText('who buys'),
  energyWh: integer('as curtailment lowered it'),
  curtailedWh: integer('by how much'),
  deliveredWh: own(integer('once it is settled')),
  priceSum: integer('bid + ask'),
  wheeling: integer('per kWh'),
  congestion: integer('per kWh'),
  lock: integer('money of the buyer that is held'),
  signed: z.object({
    buyer: flag('has signed'),
    seller: flag('has signed'),
    grid: flag('the grid company has signed'),
  }),
  waits: z.enum(WAITS).describe('what for; null: nobody').nullable(),
  deadline: integer('until when it waits, chain ms').nullable(),
});

export type SignedContract = z.output<typeof signedContract>;

const money = z.object({
  available: signed('money that the account could use'),
  locked: signed('money that was held'),
});

export const receiptLine = z.object({
  kind: text('kind of the line'),
  account: accountText('whose line it is'),
  n: count('number of the line of this kind and account'),
  fields: named<bigint | number | string | Uint8Array>('by kind: lines.md'),
  before: money,
  after: money,
  creditAfter: count('credit then; null: an account of the chain itself').nullable(),
});

export type LineView = z.output<typeof receiptLine>;

export const settlementLine = z.object({
  account: accountText('whose line it is'),
  version: count('1 as it was settled first; each correction makes a new one'),
  side: side.describe('null: no order').nullable(),
  declaredWh: integer('what was ordered'),
  tradedWh: integer('what was traded'),
  otherSideWh: integer(
    'traded on the other side too; only in `metered` with `netting` off',
  ).optional(),
  importWh: integer('what the meter counted'),
  exportWh: integer('what the meter counted'),
  quality: text('metered, substitute or corrected'),
  gridCharge: integer('for energy from the grid'),
  gridCredit: integer('for energy to the grid'),
  energyMoney: signed('of its contracts; 0 where they were paid before'),
  shortfallWh: integer('what was missing of its contracts'),
  penalty: integer('that it paid'),
  penaltyShare: integer('that it got of the penalties of others'),
  fees: integer('that it paid'),
  credit: count('after the period'),
  rewardDue: signed('before scaling; negative: a fine'),
  reward: signed('as paid'),
});

export type SettlementLine = z.output<typeof settlementLine>;

export const registers = z.object({
  endMs: integer('end of the period, chain ms'),
  importWh: integer('register there, counted on over rollovers and exchanges'),
  exportWh: integer('register there, counted on over rollovers and exchanges'),
  sequence: integer('number of the reading'),
  spread: flag('estimated: a gap was spread over its periods'),
  keyHolder: keyHolder.describe('who held the key of the meter then; home: signed at home'),
});

export type ReadRegisters = z.output<typeof registers>;

export const readPeriod = z.object({
  market: marketId,
  period: integer('delivery period'),
  endMs: integer('its end, chain ms'),
  quality: text('metered, substitute or corrected'),
  importWh: integer('in the period'),
  exportWh: integer('in the period'),
});

export type ReadPeriod = z.output<typeof readPeriod>;

export const readingQuestion = z.strictObject({
  meter: z
    .string()
    .regex(/^([0-9]{12}|bb1[02-9ac-hj-np-z]{1,60})$/)
    .describe('meter number, account of the meter, or account of its participant'),
  from: integer('from this end of period on, chain ms').optional(),
  to: integer('before this end of period, chain ms').optional(),
});

export type ReadingQuestion = z.output<typeof readingQuestion>;
