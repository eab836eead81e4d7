// The answers that single leaves give, field by field. The files beside this one take only its
// types, so that browsers load no schema library; the methods one folder up take the schemas.
import { z } from 'zod';
import { KEY_HOLDERS } from '../../../../core/src/meters.js';
import { WAITS } from '../../../../state/src/markets/reputation/waits.js';
import { ENERGY_SOURCES, GREEN_PREFERENCES } from '../../../../core/src/sources.js';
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
  id: accountText("the meter's account"),
  number: own(text('the number printed on the meter, or `~` and the start of its salted hash')),
  participant: accountText('the household that the meter belongs to'),
  market: text('market in which the meter is enrolled from `fromPeriod`; empty: none'),
  fromPeriod: integer('first period in `market`; for an unbound meter, a time in chain ms'),
  previousMarket: text('market in which the meter is enrolled before `fromPeriod`; empty: none'),
  sequence: integer('number of the newest accepted reading'),
  endMs: integer('end of the newest accepted period, or `replacedMs` if that is later; chain ms'),
  importWh: own(integer('register value at `endMs`')),
  exportWh: own(integer('register value at `endMs`')),
  keyHolder: keyHolder.describe("who signs the readings: the operator's gateway or the home"),
  resolutionWh: integer('resolution of the registers; 0: unknown'),
  wrapWh: own(integer('value at which the registers roll over to 0; 0: never')),
  replacedMs: own(integer('when this meter replaced another, chain ms; 0: it did not')),
  carriedImportWh: own(signed('offset added to the register, from earlier meters and rollovers')),
  carriedExportWh: own(signed('offset added to the register, from earlier meters and rollovers')),
});

export const credit = z
  .object({
    C: count('credit score, at most 100'),
    D: count('consecutive periods with fulfilled contracts'),
    i: count('defaults since the last compensation'),
    n: count('consecutive correct verifications'),
    correct: count('correct verifications'),
    wrong: count('incorrect verifications'),
  })
  .describe('null: a system account');

const connection = z
  .object({
    pMaxImportW: integer('maximum import power'),
    pMaxExportW: integer('maximum export power'),
    green: flag('whether the household generates green energy'),
    node: text("the household's bus on the feeder"),
  })
  .describe('null: a system account');

const keyChange = z
  .object({
    publicKey: bytes('the new key'),
    fromMs: integer('earliest time at which the centre can activate the key, chain ms'),
    untilMs: integer('when the announcement expires, chain ms'),
    objected: flag('the holder of the old key has objected'),
  })
  .describe('a key that a centre has announced to replace a lost key; null: none');

export const profile = {
  account: accountText('account id'),
  publicKey: bytes('null: a system account').nullable(),
  keyChange: keyChange.nullable(),
  roles: list(text('names')).describe("the account's role; each account has one"),
  status: z.enum(['active', 'suspended', 'system']),
  nickname: text('name shown to neighbours; empty: none'),
  organisation: own(text("the account's name, or its organisation")),
  available: own(signed('money available to spend')),
  locked: own(integer('money locked for orders and contracts')),
  arrears: own(integer('money that the account owes')),
  credit: credit.nullable(),
  green: flag('whether the household generates green energy; null: a system account').nullable(),
  source: z
    .enum(ENERGY_SOURCES)
    .describe('what the household generates; null: not a household, or rules before version 6')
    .nullable(),
  greenPreference: own(
    z
      .enum(GREEN_PREFERENCES)
      .describe('whether the household prefers or requires green energy; null: not stated')
      .nullable(),
  ),
  reputation: integer("ppm; null: the account's market does not track it").nullable(),
  activity: signed("null: the account's market does not track it").nullable(),
  connection: own(connection.nullable()),
  expiresMs: integer('when the admission expires, chain ms; 0: never'),
  meter: meter.nullable(),
  market: text("market of the account's meter for the period that is accepting orders").nullable(),
};

export type Profile = z.output<z.ZodObject<typeof profile>>;

const delivery = z.object({
  deliveredWh: integer('energy delivered under the contract'),
  shortSellerWh: integer('energy that the seller did not deliver'),
  shortBuyerWh: integer('energy that the buyer did not take'),
  energyMoney: integer('payment to the seller'),
  surplus: integer(
    "in a market with two prices, the buyer's extra payment, which goes to the reserve",
  ),
  penaltySeller: integer("the seller's penalty"),
  penaltyBuyer: integer("the buyer's penalty"),
  wheeling: integer("the buyer's network fee; in a negotiated contract the seller pays the same"),
});

const right = z.object({
  id: hash('transaction id'),
  energyWh: integer('energy on offer'),
  price: integer('asking price'),
  until: integer('end of the offer, chain ms'),
});

export const contract = z.object({
  id: hash('contract id'),
  kind: z.enum(['bilateral', 'trade', 'replacement']),
  state: z.enum(['open', 'settled']),
  market: marketId.describe('the market that settles it'),
  period: integer('delivery period'),
  index: integer("index among the period's trades"),
  seller: accountText('the seller'),
  buyer: accountText('the buyer'),
  energyWh: integer('energy that remains after any resale'),
  price: integer('per kWh'),
  after: hash('contract from which this energy was resold').nullable(),
  listing: hash('listing from which the contract was made').nullable(),
  rights: list(right).describe('energy that the buyer offers for resale'),
  delivery: delivery.describe('null: not settled').nullable(),
  disputed: flag('a party disputes the delivery').optional(),
});

export type Contract = z.output<typeof contract>;

export const listing = z.object({
  id: hash('transaction id'),
  state: z.enum(['LISTED', 'APPROVED', 'REJECTED', 'EXPIRED', 'CONTRACT']),
  market: marketId,
  period: integer('first delivery period'),
  count: count('number of periods, with one contract each'),
  seller: accountText('the seller'),
  buyer: accountText('the buyer'),
  energyWh: integer('energy per period'),
  price: integer('per kWh'),
  replaces: hash('contract that this listing replaces').nullable(),
  noteHash: hash("hash of the parties' side agreement"),
  source: text('energy source in the signed terms: solar, wind, hydro, other or green').optional(),
  committee: list(accountText('ids')).describe('validators that review the listing'),
  ballots: list(
    z.object({
      validator: accountText('the voting validator'),
      bits: count('1: for, 0: against'),
    }),
  ),
  sellerConfirmed: flag('whether the seller has confirmed'),
  buyerConfirmed: flag('whether the buyer has confirmed'),
  sellerLock: integer("the seller's locked money"),
  buyerLock: integer("the buyer's locked money"),
  contracts: list(hash('ids')).describe('ids of the contracts made from the listing'),
});

export type ListingView = z.output<typeof listing>;

export const signedContract = z.object({
  id: hash('contract id'),
  market: marketId,
  period: integer('delivery period'),
  number: integer('index in matching order'),
  biddingRound: count('round in which the trade was matched'),
  state: text('PROPOSED, ACTIVE, CANCELLED, DELIVERED, SETTLED, REFUNDED or DISPUTED'),
  seller: accountText('the seller'),
  buyer: accountText('the buyer'),
  energyWh: integer('energy after curtailment'),
  curtailedWh: integer('energy that was curtailed'),
  deliveredWh: own(integer('delivered energy, once the contract is settled')),
  priceSum: integer('bid + ask'),
  wheeling: integer('network fee per kWh, including `lossFee`'),
  congestion: integer('per kWh'),
  lossPpm: integer('share of the energy that the lines lose; absent: none').optional(),
  lossFee: integer('what the buyer pays the DSO for those losses, per kWh').optional(),
  lock: integer("the buyer's locked money"),
  signed: z.object({
    buyer: flag('the buyer has signed'),
    seller: flag('the seller has signed'),
    grid: flag('the grid operator has signed'),
  }),
  waits: z.enum(WAITS).describe('what the contract is waiting for; null: nothing').nullable(),
  deadline: integer('end of the wait, chain ms').nullable(),
  sellerIsGood: flag("the buyer's rating of the seller, once it is given").optional(),
  buyerIsGood: flag("the seller's rating of the buyer, once it is given").optional(),
});

export type SignedContract = z.output<typeof signedContract>;

const money = z.object({
  available: signed('available balance'),
  locked: signed('locked balance'),
});

export const receiptLine = z.object({
  kind: text('kind of event'),
  account: accountText("the event's account"),
  n: count('index among the events of this kind and account'),
  fields: named<bigint | number | string | Uint8Array>('fields by kind: see lines.md'),
  before: money,
  after: money,
  creditAfter: count('credit score after the event; null: a system account').nullable(),
});

export type LineView = z.output<typeof receiptLine>;

export const settlementLine = z.object({
  account: accountText("the event's account"),
  version: count('1 for the first settlement; each correction adds 1'),
  side: side.describe('null: no order').nullable(),
  declaredWh: integer('energy ordered'),
  tradedWh: integer('energy traded'),
  otherSideWh: integer(
    'energy also traded on the other side; only in `metered` markets with `netting` off',
  ).optional(),
  shared: z
    .object({
      soldWh: integer('energy sold'),
      boughtWh: integer('energy bought'),
      price: integer('price per kWh'),
      wheeling: integer('network fee per kWh bought'),
    })
    .optional()
    .describe('residual sharing, if any; `energyMoney` and `fees` include it, `tradedWh` does not'),
  importWh: integer('metered import'),
  exportWh: integer('metered export'),
  quality: text('metered, substitute or corrected'),
  gridCharge: integer('paid for energy from the grid'),
  gridCredit: integer('received for energy exported to the grid'),
  energyMoney: signed('payment for shared energy, and for contracts unless they were paid earlier'),
  shortfallWh: integer('contracted energy that was not delivered or taken'),
  penalty: integer('penalties paid'),
  penaltyShare: integer("share received of other accounts' penalties"),
  fees: integer('fees paid'),
  credit: count('credit score after the period'),
  rewardDue: signed('reward before scaling; negative: a fine'),
  reward: signed('reward as paid'),
});

export type SettlementLine = z.output<typeof settlementLine>;

export const registers = z.object({
  endMs: integer('end of the period, chain ms'),
  importWh: integer('register value at `endMs`, continued across rollovers and meter exchanges'),
  exportWh: integer('register value at `endMs`, continued across rollovers and meter exchanges'),
  sequence: integer('sequence number of the reading'),
  spread: flag('estimated: the energy of a gap was spread over its periods'),
  keyHolder: keyHolder.describe(
    "who held the meter's key at the time; home: the reading was signed at home",
  ),
});

export type ReadRegisters = z.output<typeof registers>;

export const readPeriod = z.object({
  market: marketId,
  period: integer('delivery period'),
  endMs: integer('end of the period, chain ms'),
  quality: text('metered, substitute or corrected'),
  importWh: integer('import in the period'),
  exportWh: integer('export in the period'),
});

export type ReadPeriod = z.output<typeof readPeriod>;

export const readingQuestion = z.strictObject({
  meter: z
    .string()
    .regex(/^([0-9]{12}|~[a-f0-9]{11}|bb1[02-9ac-hj-np-z]{1,60})$/)
    .describe("meter number as on the chain, the meter's account, or the household's account"),
  from: integer('include periods that end at or after this time, chain ms').optional(),
  to: integer('include periods that end before this time, chain ms').optional(),
});

export type ReadingQuestion = z.output<typeof readingQuestion>;
