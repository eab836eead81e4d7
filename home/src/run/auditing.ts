// Runs the audit of a home's bills beside its trading, and tells the owner what it finds: an alarm
// that stands until they dismiss it, corrections, and what could not be checked.
import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { AuditedStep, Auditor } from '../../../client/src/audit/auditor.js';
import type { Difference, Omission } from '../../../client/src/audit/difference.js';
import { decodeRecord, encodeRecord } from '../../../client/src/audit/records.js';
import {
  describeDifference,
  describeNotices,
  OMISSIONS,
  type Units,
} from '../../../client/src/audit/sentences.js';
import { type HomeEvents, timeText } from '../../../client/src/events.js';
import type { Known, Trading } from '../../../client/src/trading/trading.js';
import { AUDIT_FORM } from '../../../client/src/verify/findingForms.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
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

export interface AuditingOptions {
  readonly paths: Pick<HomePaths, 'alarm' | 'findings'>;
  readonly home: HomeChain;
  readonly events: HomeEvents;
  readonly auditor: Auditor;
  readonly belief: Pick<Belief, 'newest' | 'fetchWay'>;
  readonly trading: Pick<Trading, 'known' | 'market'>;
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

const MAX_LISTED = 10;
/** A node that goes on lying must not fill the disk. */
const MAX_FILES = 20;
/** A step in several parts, or a silent node, delays the audit for less than this. */
const OVERDUE_PERIODS = 4;

export function readAlarm(path: string): BillAlarm | undefined {
  const text = readIfThere(path);
  try {
    return text === undefined ? undefined : (decodeRecord(text) as BillAlarm);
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
  /** When each was last reported, in chain ms. */
  readonly #omitted = new Map<Omission, number>();
  #isRunning = false;
  #last: Known | undefined;
  #agreedMs: number | undefined;
  #waitingSinceMs: number | undefined;
  #trouble = 'the chain is still settling';
  /** An alarm that could not be written stands until the program ends. */
  #isUnsaved = false;

  constructor(options: AuditingOptions) {
    const { currency, chain, clock } = options.home;
    this.#options = options;
    this.#units = { currency, priceDecimals: chain.priceDecimals, wallAt: clock.wallAt };
    this.#showAlarm(readAlarm(options.paths.alarm));
  }

  /** Undefined where the chain bills nothing, as in `sharing`. */
  get status(): AuditStatus | undefined {
    const { clock, chain } = this.#options.home;
    if (!chain.markets.some(takesMeters)) return undefined;
    const recent = [...this.#omitted].filter(([, atMs]) => clock.now() - atMs < DAY_MS);
    return {
      balanceAt: this.#agreedMs === undefined ? null : timeText(clock.wallAt(this.#agreedMs)),
      notChecked: recent.map(([omission]) => OMISSIONS[omission]),
    };
  }

  /** Audits after the account's money has changed, and at least twice a period. */
  async turn(): Promise<void> {
    const { trading, events, paths } = this.#options;
    if (events.standing.has('wrongBill') && !this.#isUnsaved && !existsSync(paths.alarm))
      events.condition('wrongBill', false);
    const { known } = trading;
    if (known === undefined || this.#isRunning || !this.#isDue(known)) return;
    this.#isRunning = true;
    this.#last = known;
    this.#waitingSinceMs ??= Number(known.timeMs);
    try {
      while (await this.#step());
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#trouble = error.message;
    } finally {
      this.#isRunning = false;
    }
    this.#warnIfOverdue(Number(known.timeMs));
  }

  get #periodMs(): number {
    return Number(this.#options.trading.market?.periodMs ?? HOUR_MS);
  }

  #isDue(known: Known): boolean {
    const { home, auditor } = this.#options;
    const last = this.#last;
    if (last === undefined) return home.chain.markets.some(takesMeters);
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
    const { belief, auditor, events } = this.#options;
    const verified = await belief.newest(Number.POSITIVE_INFINITY);
    const step = await auditor.audit(verified.header);
    const { differences, notices, omissions } = step.report;
    if (differences.length > 0) await this.#raise(step, verified);
    auditor.commit(step);
    const timeMs = Number(verified.header.time);
    const weight = notices.some(({ kind }) => kind === 'unexplained') ? 'warning' : 'news';
    for (const text of describeNotices(notices, this.#units)) events.tell(weight, 'money', text);
    for (const omission of omissions) this.#omitted.set(omission, timeMs);
    const isBlind = omissions.includes('events');
    this.#trouble = isBlind ? OMISSIONS.events : 'the chain is still settling';
    if (step.books?.reconciledMs === verified.header.time && !isBlind)
      this.#waitingSinceMs = undefined;
    if (step.isAgreed) this.#agreedMs = timeMs;
    return step.hasMore;
  }

  #warnIfOverdue(nowMs: number): void {
    const { events, home } = this.#options;
    const sinceMs = this.#waitingSinceMs ?? nowMs;
    events.condition(
      'uncheckedBills',
      nowMs - sinceMs > OVERDUE_PERIODS * this.#periodMs,
      `the bills since ${timeText(home.clock.wallAt(sinceMs))} could not be checked: ` +
        `${this.#trouble}. Tell your operator if this lasts`,
    );
  }

  async #raise({ input, leaves, report }: AuditedStep, verified: Believed): Promise<void> {
    const { paths, belief, home, events } = this.#options;
    const old = readAlarm(paths.alarm);
    const count = (old?.count ?? 0) + report.differences.length;
    const differences = [...(old?.differences ?? []), ...report.differences].slice(0, MAX_LISTED);
    const file = join(paths.findings, `bill-${verified.header.height}.json`);
    const alarm = { count, differences, file: old?.file ?? file };
    try {
      if ((old?.count ?? 0) < MAX_FILES) {
        const hops = await belief.fetchWay(verified);
        const proofs = toJson({ chainId: home.chain.chainId, hops, leaves }) as object;
        makeFolder(paths.findings);
        writeJsonDurably(file, { form: AUDIT_FORM, ...proofs, input: encodeRecord(input) });
      }
      writeDurably(paths.alarm, encodeRecord(alarm));
      this.#showAlarm(alarm);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      events.tell('warning', 'program', error.message);
      this.#isUnsaved = true;
      this.#showAlarm({ ...alarm, file: old?.file });
    }
  }

  #showAlarm(alarm: BillAlarm | undefined): void {
    const [first] = alarm?.differences ?? [];
    if (alarm === undefined || first === undefined) return;
    const more = alarm.count > 1 ? `, and ${alarm.count - 1} more figures differ` : '';
    const proof = alarm.file ? `Anybody can repeat this with busbar verify ${alarm.file}. ` : '';
    this.#options.events.condition(
      'wrongBill',
      true,
      `a bill is wrong: ${describeDifference(first, this.#units)}${more}. ${proof}Ask your ` +
        'operator, and run busbar home dismiss once it is settled',
    );
  }
}
