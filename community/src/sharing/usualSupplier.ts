// One supplier's price for all members who have none of their own (docs/operators/reports.md).
import { z } from 'zod';
import { createFlatPrice } from '../../../core/src/sharingTariff.js';
import { writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { defineMeta, type Register } from '../register/database.js';
import { listMembers } from '../register/members.js';
import { findSupplier, saveSupplier } from './invoices.js';

type Prices<Amount> = Readonly<Record<'buy' | 'sell', Amount>>;

const META = defineMeta('usualSupplier', z.object({ buy: z.string(), sell: z.string() }));

const createTariff = ({ buy, sell }: Prices<bigint | string>) => ({
  buy: createFlatPrice(BigInt(buy)),
  sell: createFlatPrice(BigInt(sell)),
});

/** Also replaces the usual price that was entered last. Returns how many members got it. */
export function saveUsualSupplier(register: Register, prices: Prices<bigint>): number {
  return register.transact(() => {
    const last = register.readMeta(META);
    const replaced = last && writeTaggedJson(createTariff(last));
    const members = listMembers(register).filter(({ id }) => {
      const own = findSupplier(register, id);
      return own === undefined || writeTaggedJson(own) === replaced;
    });
    for (const { id } of members) saveSupplier(register, id, createTariff(prices));
    register.writeMeta(META, { buy: String(prices.buy), sell: String(prices.sell) });
    return members.length;
  });
}
