// What a home tells its owner (my.ts), from what it knows: its meter, its bills, its agent and its
// terms. It has no disk, clock or network of its own: `busbar home`, each home of the demo and a
// home in a browser hand theirs to it, and nothing here runs while nobody asks.
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MY_MAX_NEWS } from '../../../core/src/limits.js';
import type { MarketTerms } from '../../../core/src/marketTerms.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import type { Side } from '../../../core/src/tx.js';
import type { Agent } from '../agent/agent.js';
import type { Bid } from '../agent/bid.js';
import type { Steward } from '../agent/devices/steward.js';
import { MemoryKeep } from '../agent/keep.js';
import type { Outlook, Plan } from '../agent/outlook.js';
import type { Past, Registers } from '../agent/past.js';
import { listPricesAhead, remarksOn } from '../agent/remarks.js';
import type { Terms } from '../agent/terms.js';
import { createWishError, findPlace, LEAD_MS } from '../agent/wish.js';
import type { Billed } from '../trading/bill.js';
import type { BondRisk } from '../trading/bondRisk.js';
import type { Outage } from '../trading/outage.js';
import { DayBook } from './dayBook.js';
import { addBatteryPlan, describeDevices } from './devices.js';
import type { Flows } from './flows.js';
import { Hand, type HandOptions } from './hand.js';
import type { MyFlow, MyHomeAnswer, MyKeeper, MyPlan, MyTerms } from './my.js';
import type { NewsBook } from './news.js';
import { type Aside, checkSpan, periodsOf } from './periods.js';
import type { SavedStatement } from '../../../bills/src/statement/fetch.js';

interface ExpectedPrice {
  readonly startMs: number;
  readonly endMs: number;
  /** In currency per kWh. */
  readonly buy: number;
}

export interface KeeperOptions
  extends HandOptions,
    Pick<MyHomeAnswer, 'keeper' | 'name' | 'chain'> {
  /** What the meter counted, and what it showed last. */
  readonly past: Past;
  readonly shown: () => Registers | undefined;
  readonly flows: Pick<Flows, 'now'>;
  /** What meters of roof and battery counted in a period; undefined: there are none. */
  readonly aside: () => ((startMs: number) => Aside) | undefined;
  /** Bills of the periods that began in a span of chain time. */
  readonly billed: (fromMs: number, toMs: number) => readonly Billed[] | Promise<readonly Billed[]>;
  readonly billedFromMs?: () => number;
  /** Absent: the keeper knows only the days of which it still has single periods. */
  readonly days?: DayBook;
  readonly readStatement?: (month: string) => Promise<SavedStatement>;
  /** Absent: the keeper saves no proof of its balance. */
  readonly provedBalance?: () =>
    | Readonly<Record<'available' | 'locked' | 'arrears' | 'timeMs', bigint>>
    | undefined;
  readonly steward?: Steward | undefined;
  /** Whether the meter ever sent a value; undefined: not known yet. */
  readonly hasReadings?: () => boolean | undefined;
  readonly terms: {
    readonly read: () => Terms;
    readonly change: (changes: Partial<Terms>) => void;
  };
  /** The market terms that were approved after genesis; absent: the keeper does not follow them. */
  readonly marketTerms?: () => readonly MarketTerms[];
  /** The name of the program that placed an order; undefined: the member placed it. */
  readonly findProgram?: (order: string) => string | undefined;
  readonly news: Pick<NewsBook, 'newest'>;
  readonly attention: () => MyHomeAnswer['attention'];
  /** Absent: the keeper has no price signal. */
  readonly listSignal?: () => Promise<readonly ExpectedPrice[]>;
  readonly audit?: () => MyHomeAnswer['audit'];
  readonly outage?: () => Outage | undefined;
  readonly bondRisk?: () => BondRisk | undefined;
  readonly nodes: () => MyHomeAnswer['nodes'];
  /** undefined: there is no other node. Throws NOT_FOUND, USAGE. */
  readonly blame: (node: string, code: string) => string | undefined;
}

/** Wall ms for which a forecast stands where the chain's clock is fast. */
const FRESH_MS = 60_000;
const NEWS = 50;

export class Keeper implements MyKeeper {
  readonly #options: KeeperOptions;
  readonly #hand: Hand;
  readonly #days: DayBook;
  #outlook: { readonly of: Agent; readonly outlook: Outlook } | undefined;

  constructor(options: KeeperOptions) {
    this.#options = options;
    this.#hand = new Hand(options);
    const listPeriods = async (fromMs: number, toMs: number) =>
      (await this.my_periods({ from: BigInt(fromMs), to: BigInt(Math.floor(toMs)) })).periods;
    const { timeZone } = options.chain;
    this.#days = options.days ?? new DayBook({ keep: new MemoryKeep(), timeZone, listPeriods });
  }

  readonly my_home: MyKeeper['my_home'] = () => {
    const { keeper, name, wallet, chain, clock, market, terms, attention, nodes } = this.#options;
    const { id, mechanism, periodMs, params } = market() ?? {};
    const outage = this.#options.outage?.();
    const audit = this.#options.audit?.();
    const risk = this.#options.bondRisk?.();
    const proved = this.#options.provedBalance?.();
    const pool = params?.residualSharing === true && { residualSharing: true };
    return {
      ...{ keeper, name, account: wallet.account, chain },
      now: whole(clock.now()),
      rate: clock.rate,
      ...(clock.isStepped === true && { isStepped: true }),
      market: id && mechanism ? { id, mechanism, periodMs: String(periodMs), ...pool } : null,
      terms: shownTerms(terms.read()),
      flow: this.#flow(),
      meterReported: this.#hasMeterReported(),
      attention: attention(),
      ...(outage && { outage: { cause: outage.cause, since: whole(outage.sinceMs) } }),
      ...(audit && { audit }),
      ...(risk && {
        bondAtRisk: { cause: risk.cause, amount: String(risk.amount), until: whole(risk.untilMs) },
      }),
      ...(proved && {
        provedBalance: {
          available: String(proved.available),
          locked: String(proved.locked),
          arrears: String(proved.arrears),
          time: String(proved.timeMs),
        },
      }),
      nodes: nodes(),
    };
  };

  readonly my_periods: MyKeeper['my_periods'] = async ({ from, to, by }) => {
    const { market: find, clock, past, shown, billed, chain, aside, steward } = this.#options;
    const market = find();
    if (market === undefined) return { periods: [] };
    const [fromMs, toMs, nowMs] = [Number(from), Number(to), clock.now()];
    const outlook = this.#look();
    const span = { fromMs, toMs, nowMs, periodMs: Number(market.periodMs) };
    if (by === undefined) await outlook?.prepare(toMs, nowMs);
    const bills = await billed(fromMs, toMs);
    const known = {
      past,
      shown: shown(),
      bills,
      billedFromMs: this.#options.billedFromMs?.(),
      outlook,
      aside: addBatteryPlan(aside(), steward, nowMs),
    };
    return { periods: periodsOf({ ...span, by, ...known }, chain) };
  };

  readonly my_days: MyKeeper['my_days'] = async ({ from, to }) => {
    const [fromMs, toMs] = [Number(from), Number(to)];
    checkSpan({ fromMs, toMs }, DAY_MS);
    return { days: await this.#days.list(fromMs, toMs, this.#options.clock.now()) };
  };

  readonly my_statement: MyKeeper['my_statement'] = ({ month }) =>
    this.#options.readStatement?.(month) ?? {};

  readonly my_devices: MyKeeper['my_devices'] = () =>
    describeDevices(this.#options.steward, this.#options.clock.now());

  readonly my_forecasts: MyKeeper['my_forecasts'] = async ({ from, to }) => {
    const { market, clock } = this.#options;
    const [fromMs, toMs] = [Number(from), Number(to)];
    checkSpan({ fromMs, toMs }, Number(market()?.periodMs ?? 1));
    const expected = (await this.#look()?.hindsight.of(fromMs, toMs, clock.now())) ?? [];
    return {
      forecasts: expected.map(({ startMs, guess: { likely, low, high } }) => ({
        start: String(startMs),
        likelyWh: whole(likely),
        lowWh: whole(low),
        highWh: whole(high),
      })),
    };
  };

  readonly my_prices: MyKeeper['my_prices'] = async () => {
    const { listSignal, chain } = this.#options;
    const prices = ((await listSignal?.()) ?? []).map(({ startMs, endMs, buy }) => ({
      start: String(startMs),
      end: String(endMs),
      buy: whole(buy * 10 ** chain.priceDecimals),
    }));
    return { prices };
  };

  readonly my_plan: MyKeeper['my_plan'] = async () => {
    const outlook = this.#look();
    const nowMs = this.#options.clock.now();
    const plans = (await outlook?.plans(nowMs)) ?? [];
    return { plans: plans.map((plan) => this.#shownPlan(plan, nowMs)) };
  };

  readonly my_news: MyKeeper['my_news'] = ({ before, limit = BigInt(NEWS) }) => {
    const most = Math.min(Number(limit), MY_MAX_NEWS);
    return { news: this.#options.news.newest(most, before) };
  };

  readonly my_terms: MyKeeper['my_terms'] = ({ sellFrom, buyUpTo, ...others }) => {
    const { terms, markets, marketTerms, clock } = this.#options;
    terms.change({
      ...others,
      ...(sellFrom !== undefined && { sellFrom: sellFrom ?? undefined }),
      ...(buyUpTo !== undefined && { buyUpTo: buyUpTo ?? undefined }),
    });
    const now = terms.read();
    const ahead = listPricesAhead(markets, marketTerms?.() ?? [], BigInt(Math.floor(clock.now())));
    return { terms: shownTerms(now), remarks: remarksOn(now, ahead) };
  };

  readonly my_wish: MyKeeper['my_wish'] = async ({ start, market: id, side, energyWh, price }) => {
    const { agent: find, market: ofMeter, markets, clock } = this.#options;
    const market = id === undefined ? ofMeter() : markets.find((one) => one.id === id);
    const [agent, nowMs] = [find(), clock.now()];
    if (agent === undefined)
      throw new ProtocolError(
        'NOT_READY',
        'the home has not verified the chain yet: try again shortly',
      );
    if (market === undefined)
      throw new ProtocolError('UNKNOWN_MARKET', `unknown market ${id ?? ''}`);
    const place = findPlace(market, start);
    const leadMs = LEAD_MS * clock.rate;
    const wished = side === 'auto' ? undefined : { bid: bidOf(side, energyWh, price) };
    const refusal = agent.wish(place, wished, { nowMs, leadMs });
    if (refusal !== undefined) throw createWishError(refusal);
    agent.turn(nowMs);
    const plan = this.#look()?.planFor(market, place.period, nowMs);
    return { plan: this.#shownPlan(present(plan, 'there is time to change it'), nowMs) };
  };

  readonly my_send: MyKeeper['my_send'] = (asked) => this.#hand.send(asked);

  readonly send: Hand['send'] = (...asked) => this.#hand.send(...asked);

  readonly my_agree: MyKeeper['my_agree'] = (asked) => this.#hand.agree(asked);

  readonly my_blame: MyKeeper['my_blame'] = ({ node, code }) => ({
    next: this.#options.blame(node, code) ?? null,
  });

  #shownPlan(plan: Plan, nowMs: number): MyPlan {
    const { market, startMs, untilMs, state, bid, why, isWish, order, outcome, forfeited } = plan;
    const program = order && this.#options.findProgram?.(order);
    const lasts = bid && this.#look()?.lasts(startMs, bid.side, nowMs);
    return {
      ...{ market, state, by: isWish ? 'owner' : 'home', why: why ?? null },
      ...(program && { program }),
      ...(outcome && { outcome }),
      ...(forfeited !== undefined && { forfeited: String(forfeited) }),
      start: String(startMs),
      until: whole(untilMs - LEAD_MS * this.#options.clock.rate),
      side: bid?.side ?? null,
      energyWh: String(bid?.energyWh ?? 0),
      price: String(bid?.price ?? 0),
      lasts: lasts === undefined ? null : String(lasts),
    };
  }

  #hasMeterReported(): boolean {
    const { past, hasReadings } = this.#options;
    return hasReadings?.() !== false || past.since(0).length > 0;
  }

  #look(): Outlook | undefined {
    const agent = this.#options.agent();
    if (agent === undefined || agent === this.#outlook?.of) return this.#outlook?.outlook;
    const { clock, market } = this.#options;
    const freshMs = Math.max(Number(market()?.periodMs ?? 0), FRESH_MS * clock.rate);
    this.#outlook = { of: agent, outlook: agent.outlook(freshMs) };
    return this.#outlook.outlook;
  }

  #flow(): MyFlow | null {
    const { flows, market, clock } = this.#options;
    const nowMs = clock.now();
    const flow = flows.now(nowMs, clock.rate);
    const periodMs = Number(market()?.periodMs ?? 0);
    if (flow === undefined || periodMs === 0) return null;
    const startMs = Math.floor(nowMs / periodMs) * periodMs;
    const { soldWh, boughtWh } = this.#look()?.tradedFor(startMs) ?? NOTHING;
    const wattsOf = (wh: bigint): number => (Number(wh) * HOUR_MS) / periodMs;
    const { atMs, importW, exportW, roofW, batteryW } = flow;
    const sold = Math.min(wattsOf(soldWh), exportW);
    return {
      at: whole(atMs),
      importW: whole(importW),
      exportW: whole(exportW),
      ...(roofW !== undefined && { roofW: whole(roofW) }),
      ...(batteryW !== undefined && { batteryW: whole(batteryW) }),
      neighboursW: whole(exportW > 0 ? sold : Math.min(wattsOf(boughtWh), importW)),
    };
  }
}

const NOTHING = { soldWh: 0n, boughtWh: 0n };

const whole = (value: number): string => String(Math.round(value));

function bidOf(
  side: Side | null,
  energyWh: bigint | undefined,
  price: bigint | undefined,
): Bid | undefined {
  if (side === null) return undefined;
  if (energyWh !== undefined && price !== undefined) return { side, energyWh, price };
  throw new ProtocolError(
    'USAGE',
    'energyWh, price: a manual order needs both an amount of energy and a price',
  );
}

const shownTerms = ({
  sellFrom,
  buyUpTo,
  onlyGreen,
  preferGreen,
  paused,
  reserve,
}: Terms): MyTerms => ({
  sellFrom: sellFrom === undefined ? null : String(sellFrom),
  buyUpTo: buyUpTo === undefined ? null : String(buyUpTo),
  ...{ onlyGreen, paused },
  ...(preferGreen !== undefined && { preferGreen }),
  reserve: String(reserve),
});
