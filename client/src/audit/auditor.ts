// Runs the audit of a household's bills (light-clients 5): it asks a node where to look, runs each
// step over proved leaves, and stores the books.
import { largest, least } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Header } from '../../../core/src/header.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { GivenLeaf } from '../../../light/src/prove.js';
import { type Asked, askLeaves } from '../../../rpc/src/client/given.js';
import { isUnknownMethod } from '../../../rpc/src/client/http.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import type { Keep } from '../agent/keep.js';
import type { Nodes } from '../nodes.js';
import { proven } from '../verify/proven.js';
import {
  addChanges,
  type Books,
  type Change,
  formatKey,
  NOTES_MS,
  type PeriodEntry,
} from './books.js';
import { joinReports, type PeriodRef, type Report } from './difference.js';
import type { OwnPeriod } from './own.js';
import { OwnNotes } from './ownNotes.js';
import { Records } from './records.js';
import { runStep, type StepInput, type StepPeriod } from './step.js';
import { supports } from '../../../core/src/rules.js';
import { readRetention } from '../../../state/src/retention/expiry.js';

export interface AuditorOptions {
  readonly account: AccountId;
  /** Its markets may change while it runs. */
  readonly home: { readonly chain: Chain };
  readonly nodes: Pick<Nodes, 'ask' | 'askAnother'>;
  readonly keep: Keep;
}

/** A step with all that is needed to repeat it. */
export interface AuditedStep {
  readonly input: StepInput;
  readonly leaves: readonly GivenLeaf[];
  /** Absent: they cannot be opened at this height. */
  readonly books: Books | undefined;
  readonly report: Report;
  readonly records: number;
  readonly isAgreed: boolean;
  /** Another step at the same height would get further. */
  readonly hasMore: boolean;
  /** How often the books had been reset when the step began. */
  readonly resets: number;
}

const MAX_PERIODS = 12;
const MAX_CORRECTED = 256;
const MAX_CONTRACT_PAGES = 4;
const DAY = BigInt(DAY_MS);

const parseRef = ({ market, period }: { market: string; period: string }): PeriodRef => ({
  market: String(market),
  period: BigInt(period),
});

/** `unknown`: the node is of an earlier release. `pruned`: it no longer has those blocks. */
export async function fetchChanges(node: Asked, account: string, after: bigint, withNotes = false) {
  try {
    const found = await node.call('account_changes', { account, after: `${after}`, withNotes });
    const changes = found.changes.map(
      ({ height, type, market, period, amount }): Change => ({
        type: String(type),
        market: String(market),
        height: BigInt(height),
        period: BigInt(period),
        amount: BigInt(amount),
      }),
    );
    const claims = found.claims.map(({ debtor, number }) => ({ debtor, number: BigInt(number) }));
    const unique = [...new Map(claims.map((one) => [one.number, one])).values()];
    const [reached, tip] = [BigInt(found.reached), BigInt(found.at.height)];
    return {
      changes,
      parked: found.parked.map(parseRef),
      notes: found.notes.map(parseRef),
      claims: unique,
      moreOwed: BigInt(found.moreOwed),
      correctedMs: found.correctedMs.map(BigInt),
      reached,
      tip,
    };
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    if (isUnknownMethod(error)) return 'unknown';
    if (error.code === 'HISTORY_PRUNED') return 'pruned';
    throw error;
  }
}

export async function fetchIndexes(node: Asked, account: string, { market, period }: PeriodRef) {
  const indexes = new Set<bigint>();
  const span = { account, from: `${period}`, to: `${period + 1n}` };
  let cursor: string | undefined;
  for (let pages = 0; pages < MAX_CONTRACT_PAGES && (pages === 0 || cursor); pages++) {
    const page = await node.call('account_contracts', { ...span, ...(cursor && { cursor }) });
    for (const one of page.contracts) if (one.market === market) indexes.add(BigInt(one.index));
    for (const one of page.signed) if (one.market === market) indexes.add(BigInt(one.number));
    cursor = page.cursor;
  }
  return [...indexes];
}

const isBlind = ({ report }: AuditedStep): boolean => report.omissions.includes('events');

export class Auditor {
  readonly notes: OwnNotes;
  readonly #options: AuditorOptions;
  readonly #stored: Records<Books>;
  /** Periods that have left the books. */
  readonly #earlier: Records<PeriodEntry>;
  #books: Books | undefined;
  #resets = 0;
  /** Since when no node has shown the blocks after the books, in chain ms. */
  #refusedMs: bigint | undefined;

  constructor(options: AuditorOptions) {
    const { account, keep } = options;
    this.#options = options;
    this.notes = new OwnNotes(account, keep);
    this.#stored = new Records(keep, 'audit/books');
    this.#earlier = new Records(keep, 'audit/period/');
    this.#books = this.#stored.get('') ?? undefined;
  }

  get books(): Books | undefined {
    return this.#books;
  }

  /** After the owner has accepted another history, the books are opened again. */
  reset(): void {
    this.#resets++;
    if (this.#books === undefined) return;
    this.#books = undefined;
    this.#stored.put('', null as never);
    this.#earlier.dropWhere(() => true);
  }

  /** Takes the next step under a verified header. Call `commit` once its report is handled. */
  async audit(header: Header): Promise<AuditedStep> {
    const { nodes } = this.#options;
    if (header.height < (this.#books?.height ?? 0n))
      throw new ProtocolError('NOT_READY', 'the node is behind the last block that was audited');
    // After a repair of its clock, a chain has undone the settlements of the annulled blocks.
    if (header.time < (this.#books?.timeMs ?? 0n)) this.reset();
    const step = await nodes.ask((node) => this.#runAt(node, header));
    if (isBlind(step) && step.input.isCurrent) return this.#bridgeGap(step, header);
    if (step.report.differences.length === 0 && !isBlind(step)) return step;
    // One node can lack the changes of an honest chain, or list the wrong ones.
    const other = await nodes.askAnother((node) => this.#runAt(node, header));
    if (isBlind(step)) return other === undefined || isBlind(other) ? step : other;
    const isComplete = other?.isAgreed === true && other.records >= step.records;
    return isComplete && other.report.differences.length === 0 ? other : step;
  }

  /** One node lacks the blocks after the books. `step` would open the books again without them. */
  async #bridgeGap(step: AuditedStep, header: Header): Promise<AuditedStep> {
    const { nodes, home } = this.#options;
    try {
      return await nodes.ask(async (node) => {
        const other = await this.#runAt(node, header);
        if (!isBlind(other)) return other;
        throw new ProtocolError('HISTORY_PRUNED', `${node.name} lacks blocks that the audit needs`);
      });
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
    }
    const [gap] = step.report.notices;
    if (gap?.kind !== 'reopened' || !supports(header.version, 'retention')) return step;
    const { centreDays, nodeDays } = await nodes.ask((node) =>
      proven(
        ({ read, chain }) => readRetention({ world: { get: read }, chain }),
        { chain: home.chain, header },
        (keys, height) => askLeaves(node, height, keys),
      ),
    );
    if (nodeDays === 0) return step;
    if (centreDays > 0 && gap.sinceMs + BigInt(centreDays) * DAY <= header.time) {
      const notices = [{ ...gap, kind: 'expired', untilMs: header.time } as const];
      return { ...step, report: joinReports([{ notices, omissions: ['earlier'] }]) };
    }
    // The centre may only be off. Waiting for good would leave all later bills unchecked too.
    this.#refusedMs ??= header.time;
    if (header.time < this.#refusedMs + DAY)
      throw new ProtocolError(
        'HISTORY_PRUNED',
        'no node shows their blocks, which have not expired',
      );
    return { ...step, report: { ...step.report, notices: [{ ...gap, kind: 'withheld' }] } };
  }

  commit({ books, resets }: AuditedStep): void {
    if (books === undefined || resets !== this.#resets) return;
    this.#refusedMs = undefined;
    const wasDay = (this.#books?.timeMs ?? 0n) / DAY;
    // The books are stored with their finished periods first, so that a kill loses nothing.
    const isStored = this.#stored.put('', books);
    const periods = books.periods.filter((entry) => {
      const isFinished = !entry.isUnread && (entry.bill !== undefined || entry.wasFaulty);
      return !(isStored && isFinished && this.#earlier.put(formatKey(entry), entry));
    });
    this.#books = { ...books, periods };
    if (books.timeMs / DAY !== wasDay) this.#dropOld(books.timeMs);
  }

  #dropOld(nowMs: bigint): void {
    const { markets } = this.#options.home.chain;
    const limitMs = nowMs - NOTES_MS;
    this.notes.readings.dropWhere((endMs) => BigInt(endMs) < limitMs);
    this.notes.orders.dropWhere((period) =>
      markets.every(
        ({ periodMs }) =>
          BigInt(period) * periodMs < limitMs || BigInt(period) * periodMs > 2n * nowMs,
      ),
    );
    this.#earlier.dropWhere((key) => {
      const [id = '', period = '0'] = key.split('/');
      const market = markets.find((one) => one.id === id);
      const keptMs = BigInt(market?.params.correctionDays ?? 0) * DAY;
      return BigInt(period) * (market?.periodMs ?? 0n) < limitMs - keptMs;
    });
  }

  #describeOwn(books: Books, { market: id, period }: PeriodEntry, isBehind: boolean): OwnPeriod {
    const periodMs = marketOf(this.#options.home.chain, id)?.periodMs ?? 0n;
    const ends = [period * periodMs, (period + 1n) * periodMs];
    const [start, end] = ends.map((endMs) => this.notes.readings.get(`${endMs}`));
    const isOverruled = ends.some((endMs) => books.correctedMs.includes(endMs));
    const orders = this.notes.findOrders(period, periodMs, books.timeMs);
    return { start, end, isOverruled, isBehind, orders };
  }

  /** While the changes lag behind the header, only settled periods can be read. */
  #listDue(books: Books, { height, time }: Header): PeriodEntry[] {
    return books.periods.filter(({ market, period, isUnread, isSettled, bill, wasFaulty }) => {
      if (books.height < height) return isUnread && isSettled;
      const periodMs = marketOf(this.#options.home.chain, market)?.periodMs ?? 0n;
      return isUnread || (!bill && !wasFaulty && (period + 1n) * periodMs + 2n * DAY < time);
    });
  }

  async #listPeriods(node: Asked, books: Books, header: Header): Promise<StepPeriod[]> {
    const { account, home } = this.#options;
    const periods: StepPeriod[] = [];
    // Overdue periods can stay due, and must not keep the unread ones waiting.
    const due = this.#listDue(books, header).sort(
      (a, b) => Number(b.isUnread) - Number(a.isUnread),
    );
    for (const entry of due.slice(0, MAX_PERIODS)) {
      const { market, period } = entry;
      const hasContracts = !hasTrait(marketOf(home.chain, market)?.mechanism, 'sharesByMeter');
      const indexes = hasContracts ? await fetchIndexes(node, printAccount(account), entry) : [];
      const own = this.#describeOwn(books, entry, books.height < header.height);
      periods.push({ market, period, indexes, own });
    }
    return periods;
  }

  #isKnownAsFaulty(books: Books, ref: PeriodRef): boolean {
    const key = formatKey(ref);
    const entry = books.periods.find((one) => formatKey(one) === key) ?? this.#earlier.get(key);
    return entry?.wasFaulty === true;
  }

  /** Takes the node's changes into the books, unless those still have a whole step's work. */
  async #prepare(node: Asked, header: Header): Promise<[StepInput, Partial<Report>]> {
    const account = printAccount(this.#options.account);
    const old = this.#books;
    const blank = { account, books: old, periods: [], claims: [], isCurrent: false };
    if (old && old.height < header.height && this.#listDue(old, header).length > MAX_PERIODS)
      return [{ ...blank, periods: await this.#listPeriods(node, old, header) }, {}];
    const found = await fetchChanges(node, account, old?.height ?? header.height, !old);
    // The books wait for a node that is updated. Pruned blocks do not come back.
    if (typeof found === 'string')
      return [
        { ...blank, books: undefined, isCurrent: found === 'pruned' },
        { omissions: ['events'] },
      ];
    const { changes, claims, moreOwed, parked, notes, reached, tip } = found;
    // The claims are those of the node's newest block.
    const isPaidSince = changes.some(
      (one) => one.height > header.height && one.type === 'arrears-paid',
    );
    const isOwedSince = moreOwed > 0n && tip > header.height;
    const isCurrent = reached >= header.height && reached >= tip && !isPaidSince && !isOwedSince;
    if (old === undefined) {
      // A settlement since the header has taken notes that the list now lacks.
      const hasAllNotes = !changes.some(({ type }) => type === 'settlement');
      return [{ ...blank, claims, moreOwed, notes, isCurrent: isCurrent && hasAllNotes }, {}];
    }
    const height = least(reached, header.height);
    const own = changes.filter((one) => one.height <= height);
    // Once for each height, or periods that the node only calls parked would be read without end.
    for (const ref of height > old.height ? parked : [])
      if (!this.#isKnownAsFaulty(old, ref))
        own.push({ ...ref, height, type: 'parked', amount: 0n });
    const { notices, books: added } = addChanges(old, own, (key) => this.#earlier.get(key));
    const correctedMs = [...new Set([...old.correctedMs, ...found.correctedMs])].slice(
      -MAX_CORRECTED,
    );
    const delegatedMs = largest(old.delegatedMs, this.notes.delegatedMs);
    const books = { ...added, height, correctedMs, delegatedMs };
    const periods = await this.#listPeriods(node, books, header);
    return [
      { account, books, periods, claims, moreOwed, parked: parked.at(-1), isCurrent },
      { notices },
    ];
  }

  async #runAt(node: Asked, header: Header): Promise<AuditedStep> {
    const resets = this.#resets;
    const [input, report] = await this.#prepare(node, header);
    const leaves: GivenLeaf[] = [];
    const result = await proven(
      (state) => runStep(state, header.height, input),
      { chain: this.#options.home.chain, header },
      async (keys, height) => {
        const given = await askLeaves(node, height, keys);
        leaves.push(...given);
        return given;
      },
    );
    const { books, records = 0, isAgreed = false } = result ?? {};
    const countDue = (of?: Books): number => (of ? this.#listDue(of, header).length : 0);
    const isLeft = books !== undefined && (books.height < header.height || countDue(books) > 0);
    const hasMoved =
      (books?.height ?? 0n) > (this.#books?.height ?? 0n) ||
      countDue(books) < countDue(input.books);
    const hasMore = isLeft && hasMoved;
    const old = input.books === undefined ? this.#books : undefined;
    const amount = (books?.expected.balance ?? 0n) - (old?.expected.balance ?? 0n);
    const notices =
      old && books ? [{ kind: 'reopened', sinceMs: old.reconciledMs, amount } as const] : [];
    return {
      input,
      leaves,
      books,
      records,
      isAgreed,
      hasMore,
      resets,
      report: joinReports([report, result?.report ?? {}, { notices }]),
    };
  }
}
