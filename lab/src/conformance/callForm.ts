// The form of golden/call.json, and the documents that its tables amount to: the vectors go through
// the same readers as files of users. Comparison and misprints: call.ts.
import { z } from 'zod';

const text = z.string();
const byUser = <S extends z.ZodType>(value: S) => z.record(text, value);

const trade = z.strictObject({
  no: z.int(),
  seller: text,
  buyer: text,
  kwh: text,
  price: text,
  queue: text.exactOptional(),
});
const income = z.strictObject({
  kwh: text,
  avg_price: text,
  reward: text,
  net_income: text,
  reward_rate_pct: text,
});
const loss = z.strictObject({
  user: text,
  deviation_kwh: text,
  balance_loss: text,
  reward: text,
  net_loss: text,
  loss_rate_pct: text,
});
const user = z.object({
  user: text,
  declared_kwh: z.number(),
  price: text,
  green: z.boolean(),
  printed_sha1: text,
  sha1_of_price_text: text,
  hash_ok: z.boolean(),
});

export const callForm = z.object({
  parameters: z.object({ G: text, b: text, C_bg: text, C_sg: text, price_tick: text }),
  table1: z.array(user),
  table2_printed: z.array(trade),
  table2_computed: z.array(trade),
  unmatched_kwh: byUser(text),
  table3_printed: byUser(income),
  table3_recipe_with_138: byUser(income),
  table3_consistent_printed_basis: byUser(income),
  table3_consistent_eq6_basis: byUser(income),
  amount_A_eq6: byUser(text),
  table4_printed: z.array(loss),
  table4_recipe_with_138: z.array(loss),
  table4_consistent_154: z.array(loss),
});
export type GoldenCall = z.output<typeof callForm>;
export type GoldenTrade = z.output<typeof trade>;
export type GoldenIncome = z.output<typeof income>;
export type GoldenLoss = z.output<typeof loss>;

/** Table 1 as a document of `market clear`, sealed as printed or as the price text hashes. */
export function clearDocumentOf(golden: GoldenCall, sealed: 'printed_sha1' | 'sha1_of_price_text') {
  const { C_sg: feedIn, C_bg: retail, price_tick: tick } = golden.parameters;
  return {
    mechanism: 'call',
    params: { tick, feedIn, retail, commitment: 'sha1-price' },
    orders: golden.table1.map((user) => ({
      id: user.user,
      account: user.user,
      side: user.declared_kwh > 0 ? 'sell' : 'buy',
      energy: declaredOf(user),
      price: user.price,
      green: user.green,
      commitment: user[sealed],
    })),
  };
}

const declaredOf = ({ declared_kwh }: z.output<typeof user>): string =>
  String(Math.abs(declared_kwh));

export interface Recipe {
  readonly basis: 'exact' | 'rounded-average';
  /** Traded kWh of CPS as tables 3 and 4 misprint it. */
  readonly misprinted?: string | undefined;
  /** Metered kWh where they are not the declared ones. */
  readonly metered?: Readonly<Record<string, string>>;
}

/** The trades of table 2 and the users of table 1 as a document of `market settle`. */
export function settleDocumentOf(golden: GoldenCall, { basis, misprinted, metered = {} }: Recipe) {
  const { C_sg: feedIn, C_bg: retail, price_tick: tick, b, G } = golden.parameters;
  return {
    params: {
      payment: 'contract',
      tick,
      feedIn,
      retail,
      rewardFactor: b,
      greenFactor: G,
      amountBasis: basis,
    },
    accounts: golden.table1.map((user) => ({
      id: user.user,
      role: user.declared_kwh > 0 ? 'supplier' : 'consumer',
      green: user.green,
      declared: declaredOf(user),
      metered: metered[user.user] ?? declaredOf(user),
      ...(user.user === 'CPS' && misprinted !== undefined ? { tradedOverride: misprinted } : {}),
    })),
    contracts: golden.table2_computed.map(({ no, seller, buyer, kwh, price }) => ({
      id: String(no),
      seller,
      buyer,
      energy: kwh,
      price,
    })),
  };
}
