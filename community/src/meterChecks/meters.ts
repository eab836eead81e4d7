// The meters of a chain as its operator looks at them: with the names of their homes.
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { Caller } from '../../../bills/src/statement/build.js';
import { compareMeterNumbers } from '../../../core/src/meterNumber.js';
import { accountsOf, nameOfHome, pagesOf } from '../../../operator/src/connection/allPages.js';
import type { MeterBook } from '../members/meterBook.js';
import { gapsOf, type Stall } from './gaps.js';

export type NamedMeter = ResultOf<'meter_list'>['meters'][number] & {
  /** Of its home, or its account where it has none. */
  readonly home: string;
};

/** Those that are bound, by their numbers; with a book, under its names and printed numbers. */
export async function metersOf(node: Caller, book?: MeterBook): Promise<readonly NamedMeter[]> {
  const pages = await pagesOf((more) => node.call('meter_list', more));
  const names = new Map((await accountsOf(node)).map((one) => [one.account, nameOfHome(one)]));
  return pages
    .flatMap(({ meters }) => meters)
    .filter(({ bound }) => bound)
    .map((meter) => ({
      ...meter,
      ...(meter.number !== undefined && book && { number: book.printNumber(meter.number) }),
      home: book?.findName(meter.participant) || names.get(meter.participant) || meter.participant,
    }))
    .sort((a, b) => compareMeterNumbers(a.number ?? '', b.number ?? ''));
}

/** The stalls of a home's meter in a span of chain ms. */
export async function fetchStalls(
  client: Caller,
  account: string,
  span: { readonly from: string; readonly to?: string },
): Promise<readonly Stall[]> {
  return (await gapsOf({ client, page: { account } }, span)).stalls;
}
