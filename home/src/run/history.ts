// Brings a running home's day book (my/dayBook.ts), saved statements and balance file up to date.
import { ProtocolError } from '../../../core/src/errors.js';
import { HOUR_MS } from '../../../core/src/time.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import type { Past } from '../../../client/src/agent/past.js';
import { DayBook } from '../../../client/src/my/dayBook.js';
import { periodsOf } from '../../../client/src/my/periods.js';
import { getTimeZone } from '../../../client/src/timeZone.js';
import { BalanceFile, type BalanceFileOptions } from '../money/balanceFile.js';
import type { Gauge } from './gauge.js';
import { findBilledFromMs } from '../../../client/src/trading/bill.js';
import type { Trading } from '../../../client/src/trading/trading.js';
import { type StatementsOptions, Statements } from './statements.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';

export interface HistoryOptions extends StatementsOptions, Pick<BalanceFileOptions, 'now'> {
  readonly events: BalanceFileOptions['events'];
  readonly keep: Keep;
  readonly past: Past;
  readonly gauge: Pick<Gauge, 'behind' | 'flows'>;
  readonly trading: Pick<Trading, 'known' | 'market' | 'bill'>;
}

/** Chain ms. */
const RECORD_EVERY_MS = 6 * HOUR_MS;

export class History {
  readonly days: DayBook;
  readonly balance: BalanceFile;
  readonly #options: HistoryOptions;
  readonly #statements: Statements;
  #recordedMs = Number.NEGATIVE_INFINITY;

  constructor(options: HistoryOptions) {
    const { home, keep, past, gauge, trading } = options;
    const timeZone = getTimeZone(home);
    const listPeriods = async (fromMs: number, toMs: number) => {
      if (trading.market === undefined) return [];
      const periodMs = Number(trading.market.periodMs);
      const span = { fromMs, toMs, periodMs, nowMs: home.clock.now(), by: undefined };
      const meter = { past, shown: gauge.flows.home.newest, aside: gauge.behind.aside };
      const bills = trading.bill.between(fromMs, toMs);
      const billedFromMs = findBilledFromMs(trading.market, trading.known?.profile.meter);
      const known = { ...meter, bills, billedFromMs, outlook: undefined };
      return periodsOf({ ...span, ...known }, { timeZone });
    };
    this.#options = options;
    this.#statements = new Statements(options);
    this.balance = new BalanceFile(options);
    this.days = new DayBook({ keep, timeZone, listPeriods });
  }

  /** Call at every turn. */
  async turn(): Promise<void> {
    const { home, trading } = this.#options;
    const isPrepaid = home.chain.markets.some(takesMeters);
    if (isPrepaid) await this.balance.turn();
    const nowMs = home.clock.now();
    if (trading.known === undefined || Math.abs(nowMs - this.#recordedMs) < RECORD_EVERY_MS) return;
    this.#recordedMs = nowMs;
    try {
      await this.days.record(nowMs);
    } catch (error) {
      // A full disk must not stop the home: the days are written down next time.
      if (!(error instanceof ProtocolError)) throw error;
    }
    if (isPrepaid) await this.#statements.save(Number(trading.known.timeMs));
  }
}
