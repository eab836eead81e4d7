// The prices that hold for one member, followed by the changes that are already decided.
import { middlePrice, wheelingOf } from '../../../core/src/markets.js';
import { ALWAYS, type PriceBand, SHARING_PRICE_DECIMALS } from '../../../core/src/sharingTariff.js';
import { findTariff } from '../../../market/src/sharing/invoice.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { findLocalDay, formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Member } from '../register/members.js';
import { listMemberPoints } from '../register/points.js';
import { type Books, fetchTariffs } from '../sharing/books.js';
import type { PriceList } from './model.js';
import { findAheadMs, type PrepaidAccount } from './prepaid.js';

const SIDES = { consumption: ['buy', 'restBuy'], generation: ['sell', 'restSell'] } as const;

/** Only those of the member's own tariff group, and of the directions in which they have meters. */
export async function listSharingPrices(books: Books, member: Member): Promise<PriceList[]> {
  const { register, settings } = books;
  const today = findLocalDay(settings.zone, register.now());
  const tariffs = await fetchTariffs(books);
  const days = [...new Set(tariffs.map(({ fromDay }) => Math.max(fromDay, today)))];
  const directions = new Set(listMemberPoints(register, member.id).map((one) => one.direction));
  const kinds = (['consumption', 'generation'] as const).flatMap((direction) =>
    directions.has(direction) ? SIDES[direction] : [],
  );
  return days
    .sort((a, b) => a - b)
    .flatMap((day): PriceList[] => {
      const { groups, chargeVatPpm: vatPpm } = findTariff(tariffs, day);
      const group = groups.find(({ name }) => member.group === '' || name === member.group);
      if (group === undefined) return [];
      const prices = kinds.flatMap((kind) => {
        const bands = group[kind];
        return bands === undefined ? [] : [{ kind, bands }];
      });
      const fees = group.fees.filter(
        ({ per }) =>
          (per !== 'kWh-bought' || directions.has('consumption')) &&
          (per !== 'kWh-sold' || directions.has('generation')),
      );
      const from = day > today ? formatDay(day) : undefined;
      return [{ from, decimals: SHARING_PRICE_DECIMALS, vatPpm, prices, fees }];
    });
}

type Params = ResultOf<'market_list'>['markets'][number]['params'];

const createBand = (base: bigint): PriceBand => ({
  ...ALWAYS,
  base,
  factorPpm: 0n,
  index: undefined,
  floor: undefined,
  cap: undefined,
});

type Price = PriceList['prices'][number];

/** The range of a price over the bands of the grid's tariff. */
function createRange(kind: Price['kind'], prices: readonly bigint[]): Price {
  const all = [...prices].sort((a, b) => Number(a - b));
  const [lowest = 0n, highest = lowest] = [all[0], all.at(-1)];
  return { kind, bands: [createBand(lowest)], highest: highest > lowest ? highest : undefined };
}

function listMarketPrices(params: Params): Pick<PriceList, 'prices' | 'fees'> {
  const read = (name: string): bigint => BigInt(String(params[name] ?? 0));
  // `marketConfig` writes a band of the grid's tariff as [season, minute, retail, feedIn].
  const bands = ((params.tariffs ?? []) as readonly (readonly string[])[]).map((band) => ({
    retail: BigInt(band[2] ?? 0),
    feedIn: BigInt(band[3] ?? 0),
  }));
  const grid = bands.length > 0 ? bands : [{ retail: read('retail'), feedIn: read('feedIn') }];
  const fees = {
    wheelingOn: params.wheelingOn === true,
    wheelingC1: read('wheelingC1'),
    wheelingC2: read('wheelingC2'),
    wheelingC3: read('wheelingC3'),
  };
  const followsBands = bands.length > 0 && params.fixedPrice !== true;
  const pool = followsBands
    ? bands.map((band) => middlePrice({ ...band, ...fees, tick: read('tick') }))
    : [read('price')];
  // Only a market with a pool has a price, and contracts have their own.
  const kinds =
    params.residualSharing === true
      ? (['sharedBuy', 'sharedSell'] as const)
      : (['buy', 'sell'] as const);
  const amount = wheelingOf({ params: fees });
  return {
    prices: [
      ...(params.price === undefined ? [] : kinds.map((kind) => createRange(kind, pool))),
      createRange(
        'restBuy',
        grid.map(({ retail }) => retail),
      ),
      createRange(
        'restSell',
        grid.map(({ feedIn }) => feedIn),
      ),
    ],
    fees: amount > 0n ? [{ name: '', per: 'kWh-bought', amount }] : [],
  };
}

export async function listPrepaidPrices(of: PrepaidAccount, zone: string): Promise<PriceList[]> {
  const { client, chain, account } = of;
  const { market: own } = await client.call('account_get', { account });
  const { markets } = await client.call('market_list', {});
  const terms = markets.find(({ id }) => id === own)?.terms ?? [];
  return terms.flatMap(({ from, closed, params }, i): PriceList[] => {
    if (closed) return [];
    const day = i === 0 ? undefined : findLocalDay(zone, Number(from) + findAheadMs(chain));
    const head = { from: day === undefined ? undefined : formatDay(day), vatPpm: 0n };
    return [
      {
        ...head,
        decimals: Number(chain.money.priceDecimals),
        ...listMarketPrices(params),
      },
    ];
  });
}
