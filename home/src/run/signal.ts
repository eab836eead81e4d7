// The price signal of a running home (docs/households/price-signal.md). Its arithmetic and its port
// are loaded only when somebody asks for it, and only then are the nodes asked.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { parseDecimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { createFlatPrice, SHARING_PRICE_DECIMALS } from '../../../core/src/sharingTariff.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import type { Outside } from '../../../client/src/agent/series.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { HomeEvents } from '../../../client/src/events.js';
import { homePaths } from '../folder/paths.js';
import { readSettings } from '../folder/settings.js';
import type { Nodes } from '../../../client/src/nodes.js';
import type { AccessChange, SignalAccess, SignalPort } from '../serve/signalPort.js';
import type { CommunitySignal, Signal } from '../signal/community.js';
import { type EvccTariffSettings, formatEvccSettings, listEvccRates } from '../signal/evcc.js';
import type { Caller } from '../signal/published.js';
import type { SignalSlot } from '../signal/signal.js';
import { getTimeZone } from '../../../client/src/timeZone.js';

export interface RunningSignalOptions {
  readonly dir: string;
  readonly home: HomeChain;
  readonly account: string;
  readonly nodes: Pick<Nodes, 'ask'>;
  readonly events: Pick<HomeEvents, 'tell'>;
  /** undefined: the home's meter is in no market, or that is not known yet. */
  readonly market: () => MarketConfig | undefined;
  readonly outside?: () => Outside | undefined;
}

/** The answer to `busbar home signal`. */
export interface SignalSetup {
  readonly url: string;
  readonly token: string;
  /** The text of each tariff for evcc's UI. */
  readonly evccForms: EvccTariffSettings['forms'];
  /** The lines for an evcc.yaml that already holds the tariffs. */
  readonly evcc: readonly string[];
  /** What the prices lack, and what to do about it. */
  readonly notes: readonly string[];
}

/** Chain ms after which `current` computes the signal again. */
const REFRESH_MS = 5 * MINUTE_MS;
/** Wall ms after a failure. */
const RETRY_MS = 10_000;
/** After 10 s without a response, a command takes the home for stopped. */
const SET_UP_MS = 8000;

const NO_PAST =
  'The community has published no sums yet, so the signal does not show when neighbours have ' +
  'power to spare.';
const SLOW = 'There are no prices yet: the home is still waiting for a node.';
const ASSUMED =
  'The level of the prices is a guess: set "supplierBuy" and "supplierSell" under "signal" in ' +
  'home.json.';
const IMPLAUSIBLE =
  'The supplier\'s prices under "signal" in home.json are far above the community\'s: write them ' +
  'in currency per kWh, such as "0.28", not in cents.';

const parsePrice = (text: string | undefined, field: string) =>
  text === undefined
    ? undefined
    : createFlatPrice(
        parseDecimal(text, { field, decimals: SHARING_PRICE_DECIMALS, signed: true }),
      );

export class RunningSignal {
  readonly #options: RunningSignalOptions;
  readonly #path: string;
  #community: CommunitySignal | undefined;
  #port: SignalPort | undefined;
  /** Changes of the port wait for each other. It never rejects. */
  #changed: Promise<unknown> = Promise.resolve();
  #slots: readonly SignalSlot[] = [];
  #refreshAtMs = Number.NEGATIVE_INFINITY;
  #failure: string | undefined;
  #isSupplierImplausible = false;

  constructor(options: RunningSignalOptions) {
    this.#options = options;
    this.#path = join(homePaths(options.dir).state, 'signal.json');
    if (existsSync(this.#path)) this.#changePort((port) => port.resume()).catch(this.#warn);
  }

  /** The slot that is running; undefined until the signal has been computed in the background. */
  get current(): SignalSlot | undefined {
    const { clock } = this.#options.home;
    const nowMs = clock.now();
    // The clock of a small computer can be set back.
    const waitMs = this.#refreshAtMs - nowMs;
    const isDue = waitMs <= 0 || waitMs > Math.max(REFRESH_MS, RETRY_MS * clock.rate);
    if (isDue && this.#options.market() !== undefined) {
      this.#refreshAtMs = nowMs + REFRESH_MS;
      this.#compute().catch((error: unknown) => {
        this.#refreshAtMs = clock.now() + RETRY_MS * clock.rate;
        this.#warn(error);
      });
    }
    return this.#slots.find(({ startMs, endMs }) => startMs <= nowMs && nowMs < endMs);
  }

  async listSlots(): Promise<readonly SignalSlot[]> {
    return (await this.#compute()).slots;
  }

  /** For `busbar home status`. */
  get attention(): readonly string[] {
    if (this.#failure !== undefined) return [`no price signal: ${this.#failure}`];
    return this.#isSupplierImplausible ? [IMPLAUSIBLE] : [];
  }

  /** undefined: the port is closed. */
  async findAccess(): Promise<SignalAccess | undefined> {
    await this.#changed;
    return this.#port?.access;
  }

  /** Opens the port. It does so even while there are no prices, so that a token can be replaced. */
  async setUp(change: AccessChange): Promise<SignalSetup> {
    const { url, token } = await this.#changePort((port) => port.open(change));
    const computed = this.#compute().then(
      ({ pastHours, isSupplierAssumed, isSupplierImplausible }) => [
        ...(pastHours === 0 ? [NO_PAST] : []),
        ...(isSupplierAssumed ? [ASSUMED] : []),
        ...(isSupplierImplausible ? [IMPLAUSIBLE] : []),
      ],
      (error: unknown) => {
        if (!(error instanceof ProtocolError)) throw error;
        return [`There are no prices yet: ${error.message}`];
      },
    );
    const notes = await Promise.race([computed, setTimeout(SET_UP_MS, [SLOW], { ref: false })]);
    const { forms, lines } = formatEvccSettings((tariff) => `${url}/${tariff}`, token);
    return { url, token, evccForms: forms, evcc: lines, notes };
  }

  async close(): Promise<void> {
    await this.#changed;
    await this.#port?.close();
  }

  #changePort<T>(change: (port: SignalPort) => Promise<T>): Promise<T> {
    const changed = this.#changed.then(async () => {
      this.#port ??= await this.#createPort();
      return change(this.#port);
    });
    this.#changed = changed.catch(() => undefined);
    return changed;
  }

  async #createPort(): Promise<SignalPort> {
    const { SignalPort } = await import('../serve/signalPort.js');
    const { dir, home } = this.#options;
    return new SignalPort({
      path: this.#path,
      takesAnyPort: readSettings(dir).port === 0,
      listRates: async (tariff) => {
        const { slots } = await this.#compute().catch((error: unknown) => {
          this.#warn(error);
          throw error;
        });
        return listEvccRates(slots, tariff, home.clock.wallAt);
      },
    });
  }

  async #compute(): Promise<Signal> {
    const { CommunitySignal } = await import('../signal/community.js');
    const { dir, home, account, nodes, outside } = this.#options;
    const call: Caller['call'] = (name, params) =>
      nodes.ask((link) => link.call(name, params), { mayRefuse: true });
    this.#community ??= new CommunitySignal({ call });
    const market = this.#findMarket();
    const { group, supplierBuy, supplierSell, vatLiable } = readSettings(dir).signal ?? {};
    const signal = await this.#community.compute({
      nowMs: home.clock.now(),
      member: account,
      market: hasTrait(market.mechanism, 'publishesBooks')
        ? { sharing: market.id, zone: getTimeZone(home) }
        : { market, terms: home.chain.terms, priceDecimals: home.chain.priceDecimals },
      outside: outside?.(),
      group,
      supplier: {
        buy: parsePrice(supplierBuy, 'signal.supplierBuy'),
        sell: parsePrice(supplierSell, 'signal.supplierSell'),
      },
      isVatLiable: vatLiable,
    });
    this.#slots = signal.slots;
    this.#failure = undefined;
    this.#isSupplierImplausible = signal.isSupplierImplausible;
    return signal;
  }

  #findMarket(): MarketConfig {
    const { markets } = this.#options.home.chain;
    const market = this.#options.market() ?? (markets.length === 1 ? markets[0] : undefined);
    if (market !== undefined) return market;
    const why = 'the home does not know its market yet: see busbar home status';
    throw new ProtocolError('NOT_READY', why);
  }

  /** The same failure is reported once. */
  readonly #warn = (error: unknown): void => {
    const why = error instanceof Error ? error.message : String(error);
    if (why !== this.#failure)
      this.#options.events.tell('warning', 'program', `no price signal: ${why}`);
    this.#failure = why;
  };
}
