// Runs the audit of a home's bills and its turns as a verifier beside its trading, and tells the
// owner what they find: an alarm that stands until the owner dismisses it, notices, missing
// signatures, and what could not be checked.
import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { AuditedStep, Auditor } from '../../../client/src/audit/auditor.js';
import { formatKey } from '../../../client/src/audit/books.js';
import type { Difference, Omission } from '../../../client/src/audit/difference.js';
import type { Confirmation } from '../../../client/src/confirm/confirmation.js';
import type { Countersigner } from '../../../client/src/confirm/countersigner.js';
import type { Checked } from '../../../client/src/confirm/reading.js';
import { readTaggedJson, writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import {
  describeDifference,
  formatMoney,
  OMISSIONS,
  type Units,
} from '../../../client/src/audit/sentences.js';
import { type HomeEvents, timeText } from '../../../client/src/events.js';
import type { MyHomeAnswer } from '../../../client/src/my/my.js';
import { findNewestDue } from '../../../client/src/trading/bill.js';
import type { Known, Trading } from '../../../client/src/trading/trading.js';
import { formatFinding } from '../../../client/src/verify/findingForms.js';
import { MAX_REPORTED_DIFFERENCES } from '../../../core/src/alarmLimits.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import type { Belief } from '../belief/belief.js';
import type { Believed } from '../belief/believed.js';
import {
  makeFolder,
  readIfThere,
  writeDurably,
  writeFailed,
  writeJsonDurably,
} from '../folder/durable.js';
import type { HomePaths } from '../folder/paths.js';
import type { NoticeFile } from './noticeFile.js';
import { formatCount } from '../../../core/src/plural.js';
import { Confirming } from './confirming.js';

export interface AuditingOptions {
  readonly paths: Pick<HomePaths, 'alarm' | 'findings'>;
  readonly home: HomeChain;
  readonly events: HomeEvents;
  readonly notices: NoticeFile;
  readonly auditor: Auditor;
  readonly signer: Countersigner;
  readonly belief: Pick<Belief, 'newest' | 'fetchWay'>;
  readonly trading: Pick<Trading, 'known' | 'market' | 'send' | 'bill'>;
}

/** What the home has found since the owner last dismissed an alarm. */
export interface BillAlarm {
  readonly count: number;
  /** The first few. */
  readonly differences: readonly Difference[];
  /** Repeats the first finding; absent if the disk was full. */
  readonly file?: string | undefined;
}

export interface AuditStatus {
  /** When the balance last agreed with the bills; null: never. */
  readonly balanceAt: string | null;
  /** The reasons for which something of the last day could not be checked. */
  readonly notChecked: readonly string[];
}

export interface Checks {
  readonly agreedMs: number | undefined;
  readonly omissions: readonly Omission[];
  /** Absent unless households countersign. */
  readonly confirmation?: Confirmation | undefined;
}

/** These differences need not concern the home's own bill. */
const OF_OTHERS: readonly Difference['subject'][] = [
  'poolWh',
  'clearedWh',
  'clearedMoney',
  'verifiers',
  'malformed',
  'terms',
  'checkpoint',
  'shortNotice',
];
/** A step in several parts, or a silent node, delays the audit for less than this. */
const OVERDUE_PERIODS = 4;

export function readAlarm(path: string): BillAlarm | undefined {
  const text = readIfThere(path);
  try {
    return text === undefined ? undefined : (readTaggedJson(text) as BillAlarm);
  } catch {
    throw new ProtocolError('STORE_DAMAGED', `${path} is damaged: run busbar home dismiss`, {
      path,
    });
  }
}

/** Returns false if there was no alarm. The saved findings stay. Throws STORE_WRITE. */
export function dismissAlarm(path: string): boolean {
  if (!existsSync(path)) return false;
  try {
    renameSync(path, `${path}.old`);
    return true;
  } catch (cause) {
    throw writeFailed(path, cause);
  }
}

export class Auditing {
  readonly #options: AuditingOptions;
  readonly #units: Units;
  readonly #confirming: Confirming;
  /** When each was last reported, in chain ms. */
  readonly #omitted = new Map<Omission, number>();
  #isRunning = false;
  #last: Known | undefined;
  #agreedMs: number | undefined;
  #waitingSinceMs: number | undefined;
  #trouble = 'the chain is still settling';
  /** The alarm could not be written, so the next step finds it again. */
  #isUnsaved = false;
  /** The height at which the books were last compared with the chain. */
  #billsHeight = 0n;

  constructor(options: AuditingOptions) {
    const { currency, chain, clock } = options.home;
    this.#options = options;
    this.#confirming = new Confirming(options);
    this.#units = { currency, priceDecimals: chain.priceDecimals, wallAt: clock.wallAt };
    this.#showAlarm(readAlarm(options.paths.alarm));
  }

  /** When the balance last agreed with the bills, in chain ms, and the last day's omissions. */
  get checks(): Checks {
    const nowMs = this.#options.home.clock.now();
    const recent = [...this.#omitted].filter(([, atMs]) => nowMs - atMs < DAY_MS);
    return {
      agreedMs: this.#agreedMs,
      omissions: recent.map(([omission]) => omission),
      confirmation: this.#confirming.confirmation,
    };
  }

  /** Undefined where the chain bills nothing, as in `sharing`. */
  get status(): AuditStatus | undefined {
    const { clock } = this.#options.home;
    if (!this.#hasBills) return undefined;
    const { agreedMs, omissions } = this.checks;
    return {
      balanceAt: agreedMs === undefined ? null : timeText(clock.wallAt(agreedMs)),
      notChecked: omissions.map((omission) => OMISSIONS[omission]),
    };
  }

  /** For the sentence on the web UI's bill; undefined where the chain bills nothing. */
  get summary(): MyHomeAnswer['audit'] {
    if (!this.#hasBills) return undefined;
    const { agreedMs, omissions, confirmation } = this.checks;
    const beginsMs = confirmation?.beginsMs;
    return {
      since: String(this.#options.auditor.books?.sinceMs ?? 0n),
      ...(agreedMs !== undefined && { agreedAt: String(agreedMs) }),
      hasOmissions: omissions.length > 0,
      ...(beginsMs !== undefined && { confirmationsBegin: String(beginsMs) }),
    };
  }

  /** Audits after the account's money has changed, and at least twice a period. */
  async turn(): Promise<void> {
    const { trading, events, paths } = this.#options;
    if (events.standing.has('wrongBill') && !this.#isUnsaved && !existsSync(paths.alarm))
      events.condition('wrongBill', false);
    this.#options.notices.notePendingAcknowledgement();
    const { known } = trading;
    if (known === undefined || this.#isRunning || !this.#isDue(known)) return;
    this.#isRunning = true;
    this.#last = known;
    this.#waitingSinceMs ??= Number(known.timeMs);
    try {
      while (this.#hasBills && (await this.#step()));
      while (known.isCountersigned && (await this.#confirm()));
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#trouble = error.message;
    } finally {
      this.#isRunning = false;
    }
    this.#warnIfOverdue(known);
    this.#confirming.warn();
  }

  get #hasBills(): boolean {
    return this.#options.home.chain.markets.some(takesMeters);
  }

  get #periodMs(): number {
    return Number(this.#options.trading.market?.periodMs ?? HOUR_MS);
  }

  #isDue(known: Known): boolean {
    const { auditor } = this.#options;
    const last = this.#last;
    if (!this.#hasBills && !known.isCountersigned) return false;
    if (last === undefined) return true;
    if (known.height === last.height) return false;
    const sum = ({ profile }: Known): bigint =>
      profile.available + profile.locked - profile.arrears;
    const isOld = Math.abs(Number(known.timeMs - last.timeMs)) >= this.#periodMs / 2;
    return (
      isOld || sum(known) !== sum(last) || auditor.books?.timeMs !== auditor.books?.reconciledMs
    );
  }

  /** Returns whether another step would get further. */
  async #step(): Promise<boolean> {
    const { belief, auditor, signer, events } = this.#options;
    const verified = await belief.newest(Number.POSITIVE_INFINITY);
    const step = await auditor.audit(verified.header);
    const { differences, notices, omissions } = step.report;
    const isUnseen = notices.some(({ kind }) => kind === 'withheld' || kind === 'expired');
    if (differences.length > 0 || isUnseen) signer.taint();
    if (differences.length > 0) await this.raise(step, verified);
    this.#options.notices.add(notices.filter(({ kind, amount }) => kind !== 'expired' || amount));
    auditor.commit(step);
    const timeMs = Number(verified.header.time);
    this.#noteBooked(step, timeMs);
    this.#noteOmissions(omissions, timeMs);
    const isBlind = omissions.includes('events');
    this.#trouble = isBlind ? OMISSIONS.events : 'the chain is still settling';
    if (step.isCompared && !isBlind) {
      this.#billsHeight = verified.header.height;
      if (!this.#last?.isCountersigned) this.#waitingSinceMs = undefined;
    }
    // After an alarm the books go on from the chain's wrong balance.
    if (step.isAgreed && !events.standing.has('wrongBill')) this.#agreedMs = timeMs;
    return step.hasMore;
  }

  /** The audit reads the whole journal, so it learns of every settlement however late it is. */
  #noteBooked({ input, books }: AuditedStep, timeMs: number): void {
    const { market, bill } = this.#options.trading;
    if (market === undefined) return;
    const explained = new Set(input.periods.map(formatKey));
    const newest = findNewestDue(market, timeMs);
    for (const one of books?.periods ?? [])
      if (one.market === market.id && one.period <= newest && explained.has(formatKey(one)))
        bill.noteBooked(market, one.period, one.version);
  }

  /** Returns whether tallies are left. */
  async #confirm(): Promise<boolean> {
    const { belief, events } = this.#options;
    const block = await belief.newest(Number.POSITIVE_INFINITY);
    const { height, time } = block.header;
    const hasMore = await this.#confirming.takeTurn({
      block,
      billsHeight: this.#hasBills ? this.#billsHeight : height,
      hasAlarm: () => events.standing.has('wrongBill'),
      report: async (checked) => {
        if (checked.report.differences.length > 0) await this.raise(checked, block);
        this.#noteOmissions(checked.report.omissions, Number(time));
      },
    });
    if (!hasMore && (!this.#hasBills || this.#billsHeight >= (this.#last?.height ?? 0n)))
      this.#waitingSinceMs = undefined;
    return hasMore;
  }

  #noteOmissions(omissions: readonly Omission[], timeMs: number): void {
    for (const omission of omissions) {
      if (!this.checks.omissions.includes(omission))
        this.#options.events.tell(
          'news',
          'money',
          `a bill was not fully checked: ${OMISSIONS[omission]}`,
        );
      this.#omitted.set(omission, timeMs);
    }
  }

  #warnIfOverdue({ timeMs, profile }: Known): void {
    const { events, home, auditor } = this.#options;
    const nowMs = Number(timeMs);
    const sinceMs = this.#waitingSinceMs ?? nowMs;
    const { cash = 0n, arrears = 0n } = auditor.books?.figures ?? {};
    const fall = cash - arrears - (profile.available + profile.locked - profile.arrears);
    const loss =
      fall > 0n ? `The balance has fallen by ${formatMoney(fall, this.#units)} since. ` : '';
    events.condition(
      'uncheckedBills',
      nowMs - sinceMs > OVERDUE_PERIODS * this.#periodMs,
      `the bills since ${timeText(home.clock.wallAt(sinceMs))} could not be checked: ` +
        `${this.#trouble}. ${loss}Tell your operator if this lasts`,
    );
  }

  /** Throws STORE_WRITE, and then the step must not be committed. */
  async raise({ input, leaves, report }: AuditedStep | Checked, verified: Believed): Promise<void> {
    const { paths, belief, home } = this.#options;
    const old = readAlarm(paths.alarm);
    const count = (old?.count ?? 0) + report.differences.length;
    const differences = [...(old?.differences ?? []), ...report.differences].slice(
      0,
      MAX_REPORTED_DIFFERENCES,
    );
    const file = old?.file ?? join(paths.findings, `bill-${verified.header.height}.json`);
    this.#isUnsaved = true;
    try {
      if (old === undefined) {
        const hops = await belief.fetchWay(verified);
        makeFolder(paths.findings);
        writeJsonDurably(file, formatFinding({ chainId: home.chain.chainId, hops, leaves, input }));
      }
      writeDurably(paths.alarm, writeTaggedJson({ count, differences, file }));
      this.#isUnsaved = false;
    } finally {
      this.#showAlarm({ count, differences, file: this.#isUnsaved ? old?.file : file });
    }
  }

  #showAlarm(alarm: BillAlarm | undefined): void {
    const [first] = alarm?.differences ?? [];
    if (alarm === undefined || first === undefined) return;
    const more =
      alarm.count > 1
        ? `, and ${formatCount(alarm.count - 1, 'more figure differs', 'more figures differ')}`
        : '';
    const stop = this.#options.trading.known?.isCountersigned
      ? '. Until then, this home neither countersigns nor places new bids'
      : '';
    const what = OF_OTHERS.includes(first.subject) ? "the chain's work" : 'a bill';
    const proof = alarm.file ? `Anybody can repeat this with busbar verify ${alarm.file}. ` : '';
    this.#options.events.condition(
      'wrongBill',
      true,
      `${what} is wrong: ${describeDifference(first, this.#units)}${more}. ${proof}Ask your ` +
        `operator, and run busbar home dismiss once it is settled${stop}`,
    );
  }
}
