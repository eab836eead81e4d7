// A metered market in files (interfaces "Market clear", "Market settle"): what the meters of homes
// counted in a period, with the limits they set, in place of orders. `clear` says who shares with
// whom, `settle` what each home pays.
import { MAX_AMOUNT, type Money, type Price, type WattHour } from '../../../core/src/amount.js';
import { applyNetting, computeGridOnly } from '../../../core/src/gridOnly.js';
import { assert, present } from '../../../core/src/assert.js';
import { middlePrice } from '../../../core/src/markets.js';
import type { Side } from '../../../core/src/tx.js';
import type { FileOrder } from '../file/clearOrders.js';
import {
  type ClearReport,
  clearReport,
  energyText,
  moneyText,
  priceText,
} from '../file/clearReport.js';
import { Fields, refuse, sortedById } from '../file/document.js';
import {
  cepParams,
  ENERGY_DECIMALS,
  energyOf,
  type MarketParams,
  marketParams,
  paramFields,
  paramIn,
  priceOf,
  wheelingIn,
} from '../file/params.js';
import {
  defaultTerms,
  type MeteredHome,
  restWithGrid,
  share,
  type Shared,
  type ShareRules,
  type Terms,
} from './share.js';

const NAMES: ReadonlySet<string> = new Set(['mechanism', 'params', 'accounts']);
const ACCOUNT: ReadonlySet<string> = new Set(
  'id green meteredExport meteredImport sellFrom buyUpTo preferGreen available'.split(' '),
);
/** Modules and parameters that other markets have and this one does without (market-metered 13). */
const WITHOUT = ['credit', 'creditOnly', 'penalty', 'reward', 'beside'] as const;

export interface FileHome extends MeteredHome {
  readonly id: string;
  /** Position in the file. */
  readonly place: number;
  readonly importWh: WattHour;
  readonly exportWh: WattHour;
}

interface SharedFile extends Shared {
  readonly given: Fields;
  readonly params: MarketParams;
  readonly prices: ShareRules;
  /** In ascending id. */
  readonly homes: readonly FileHome[];
}

/** Half way between the tariffs where the file says nothing (market-metered 5). */
export function sharePricesOf(given: Fields, params: MarketParams): ShareRules {
  const { feedIn, retail, scale } = params;
  const wheeling = wheelingIn(given);
  const fees = { wheelingOn: true, wheelingC1: wheeling, wheelingC2: 0n, wheelingC3: 0n };
  const price = given.has('price')
    ? priceOf(given, 'price', scale)
    : (middlePrice({ feedIn, retail, tick: scale.tick, ...fees }) as Price);
  if (price < feedIn || price + wheeling > retail)
    refuse('PARAM_RANGE', given.at('price'), 'must lie between feedIn and retail minus wheeling');
  return { price, wheeling, isNetted: paramIn(given, 'netting') };
}

/** Homes of a list as a file has them, in ascending id. */
export function readHomes(values: readonly unknown[], params: MarketParams): readonly FileHome[] {
  const homes = values.map((value, i) => readHome(value, { path: `accounts[${i}]`, i, params }));
  const seen = new Set<string>();
  let exposure = 0n;
  for (const { id, place, importWh, exportWh } of homes) {
    if (seen.has(id)) refuse('FILE_FORMAT', `accounts[${place}].id`, `duplicate id ${id}`);
    seen.add(id);
    exposure += (importWh + exportWh) * params.retail;
    if (exposure > MAX_AMOUNT)
      refuse('AMOUNT_RANGE', `accounts[${place}]`, 'the total amount of money is too large');
  }
  return sortedById(homes);
}

interface HomeAt {
  readonly path: string;
  readonly i: number;
  readonly params: MarketParams;
}

function readHome(value: unknown, { path, i, params }: HomeAt): FileHome {
  const fields = new Fields(value, path, ACCOUNT);
  const { scale } = params;
  const energy = (name: string): WattHour => energyOf(fields, name, 0n as WattHour);
  const [importWh, exportWh] = [energy('meteredImport'), energy('meteredExport')];
  const isSilent = !fields.has('meteredImport') && !fields.has('meteredExport');
  if (isSilent) refuse('FILE_FORMAT', path, 'needs meteredImport or meteredExport');
  const usual = defaultTerms(params);
  const limit = (name: 'sellFrom' | 'buyUpTo'): Price | undefined => {
    if (!fields.has(name)) return usual[name];
    return fields.values[name] === null ? undefined : priceOf(fields, name, scale);
  };
  const terms: Terms = {
    sellFrom: limit('sellFrom'),
    buyUpTo: limit('buyUpTo'),
    preferGreen: fields.flag('preferGreen', false),
  };
  const decimals = scale.priceDecimals + ENERGY_DECIMALS;
  const available = fields.amount('available', decimals, MAX_AMOUNT);
  return {
    id: fields.text('id'),
    place: i,
    importWh,
    exportWh,
    terms,
    green: fields.flag('green', false),
    available: available as Money,
  };
}

function shareFile(document: Fields): SharedFile {
  const fields = new Fields(document.values, document.path, NAMES);
  const given = paramFields(fields);
  for (const name of WITHOUT)
    if (given.has(name) && given.values[name] !== false)
      refuse('PARAM_RANGE', given.at(name), 'not a parameter of metered markets');
  const params = marketParams(given);
  const prices = sharePricesOf(given, params);
  const homes = readHomes(fields.list('accounts'), params);
  return { given, params, prices, homes, ...share(homes, prices) };
}

/** One side of a home as the common report knows it: an order for what it offers or needs. */
interface HomeOrder {
  readonly home: number;
  readonly order: FileOrder;
  readonly tradedWh: bigint;
}

/** Lists an order per home, and two where it has both an offer and a need. */
function listOrders({ homes, traded, prices }: SharedFile): readonly HomeOrder[] {
  return homes.flatMap((home, index) => {
    const { id, place, green } = home;
    const { importWh, exportWh } = applyNetting(home, prices.isNetted);
    const { soldWh, boughtWh } = present(traded[index], 'a part per home');
    const createOrder = (side: Side, energyWh: bigint, tradedWh: bigint): HomeOrder => ({
      home: index,
      order: {
        ...{ id, account: id, node: id, place, seq: place, green, adjust: false, side },
        ...{ energyWh: energyWh as WattHour, price: 0n as Price, reserve: 0n as Price },
      },
      tradedWh,
    });
    const [offer, need] = [
      createOrder('sell', exportWh, soldWh),
      createOrder('buy', importWh, boughtWh),
    ];
    if (exportWh === 0n) return [need];
    return importWh === 0n ? [offer] : [offer, need];
  });
}

/** Clears a document whose mechanism is "metered". */
export function clearMeteredDocument(document: Fields): ClearReport {
  const file = shareFile(document);
  const { given, params, pairs } = file;
  const { price, wheeling } = file.prices;
  const orders = listOrders(file);
  const indices = new Map(orders.map(({ home, order }, i) => [`${order.side} ${home}`, i]));
  const findOrder = (side: Side, home: number): number =>
    present(indices.get(`${side} ${home}`), 'each side of a pair has its order');
  return clearReport({
    params,
    cep: cepParams(given),
    orders: orders.map(({ order }) => order),
    trades: pairs.map(({ seller, buyer, energyWh }) => ({
      ...{ sell: findOrder('sell', seller), buy: findOrder('buy', buyer) },
      ...{ energyWh, price, biddingRound: 1 },
      paid: {
        price: priceText(price, params.scale),
        buyer: (energyWh * (price + wheeling)) as Money,
        seller: (energyWh * price) as Money,
      },
    })),
    remainingWh: orders.map(({ order, tradedWh }) => (order.energyWh - tradedWh) as WattHour),
    rejected: [],
  });
}

/** Energy in kWh, above 0 what a home gives; money with income positive. */
export interface MeteredRow {
  readonly id: string;
  readonly import: string;
  readonly export: string;
  /** With `netting` off: the two directions of which `matched` is the difference. */
  readonly sold?: string;
  readonly bought?: string;
  readonly matched: string;
  readonly grid: string;
  readonly energyMoney: string;
  readonly fees: string;
  readonly gridMoney: string;
  readonly net: string;
  /** What the period would have come to with the grid alone. */
  readonly gridOnly: string;
}

export interface MeteredReport {
  readonly mechanism: 'metered';
  readonly price: string;
  readonly shared: string;
  readonly accounts: readonly MeteredRow[];
  readonly summary: { readonly homes: string; readonly grid: string; readonly gridOnly: string };
}

/** Settles a document whose mechanism is "metered". */
export function settleMeteredDocument(document: Fields): MeteredReport {
  const { params, prices, homes, traded, pairs } = shareFile(document);
  const { scale, retail, feedIn } = params;
  const { isNetted } = prices;
  const gridTerms = { retail, feedIn, isNetted };
  const lines = homes.map((home, i) => {
    const part = present(traded[i], 'a part per home');
    const matched = part.soldWh - part.boughtWh;
    const { charge, credit } = restWithGrid(home, part, gridTerms);
    const fees = part.boughtWh * prices.wheeling;
    const energyMoney = matched * prices.price;
    const gridMoney = credit - charge;
    const gridOnly = computeGridOnly(gridTerms, home).income;
    return { home, part, matched, energyMoney, fees, gridMoney, gridOnly };
  });
  const sum = (of: (line: (typeof lines)[number]) => bigint): bigint =>
    lines.reduce((total, line) => total + of(line), 0n);
  assert(sum(({ energyMoney }) => energyMoney) === 0n, 'neighbours pay each other alone');
  const money = (value: bigint): string => moneyText(value, scale);
  const all = sum((line) => line.energyMoney - line.fees + line.gridMoney);
  return {
    mechanism: 'metered',
    price: priceText(prices.price, scale),
    shared: energyText(pairs.reduce((total, { energyWh }) => total + energyWh, 0n)),
    accounts: [...lines]
      .sort((a, b) => a.home.place - b.home.place)
      .map(({ home, part, matched, energyMoney, fees, gridMoney, gridOnly }) => ({
        id: home.id,
        import: energyText(home.importWh),
        export: energyText(home.exportWh),
        ...(!isNetted && { sold: energyText(part.soldWh), bought: energyText(part.boughtWh) }),
        matched: energyText(matched),
        grid: energyText(home.exportWh - home.importWh - matched),
        energyMoney: money(energyMoney),
        fees: money(fees),
        gridMoney: money(gridMoney),
        net: money(energyMoney - fees + gridMoney),
        gridOnly: money(gridOnly),
      })),
    summary: {
      homes: money(all),
      grid: money(-all),
      gridOnly: money(sum(({ gridOnly }) => gridOnly)),
    },
  };
}
