// Runs the audit of a household's bills (light-clients 5): it asks a node where to look, runs each
// step over proved leaves, and stores the books at each comparison with the chain.
import { largest, least } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Header } from '../../../core/src/header.js';
import { printAccount } from '../../../core/src/ids.js';
import { MAX_PERIODS_AHEAD } from '../../../core/src/limits.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { GivenLeaf } from '../../../light/src/prove.js';
import type { Asked } from '../../../rpc/src/client/given.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { MANDATES } from '../../../state/src/mandates/tables.js';
import { readRetention } from '../../../state/src/retention/expiry.js';
import type { Keep } from '../agent/keep.js';
import type { Nodes } from '../nodes.js';
import type { Notice } from '../notices/notices.js';
import { createLeafSource, proven } from '../verify/proven.js';
import { addChanges, type Books, formatKey, type PeriodAccount } from './books.js';
import { joinReports, type PeriodRef, type Report } from './difference.js';
import type { Figures } from './figures.js';
import { fetchChanges, fetchIndexes } from './journal.js';
import { dropReleasedNotes, migrateBooks, type ReleasedBooks } from './released.js';
import { type Mandate, NOTES_MS, OwnNotes } from './ownNotes.js';
import { isOverdue, type PeriodInput } from './periodAccount.js';
import { Records } from './records.js';
import { type Household, noteSigned } from './signatures.js';
import { runStep, type StepInput } from './step.js';

export interface AuditorOptions extends Omit<Household, 'chain'> {
  /** Its markets may change while it runs. */
  readonly home: { readonly chain: Chain };
  readonly nodes: Pick<Nodes, 'ask' | 'askAnother'>;
  readonly keep: Keep;
  /** How leaves are fetched and verified. Default: each with its own proof. */
  readonly prove?: typeof proven;
}

/** A step with all that is needed to repeat it. */
export interface AuditedStep {
  readonly input: StepInput;
  readonly leaves: readonly GivenLeaf[];
  /** Absent: they cannot be opened at this height. */
  readonly books: Books | undefined;
  readonly report: Report;
  readonly records: number;
  /** The books were opened, or compared with the chain. */
  readonly isCompared: boolean;
  readonly isAgreed: boolean;
  /** Another step at the same height would get further. */
  readonly hasMore: boolean;
  /** How often the books had been reset when the step began. */
  readonly resets: number;
}

interface Source {
  readonly node: Asked;
  readonly header: Header;
  /** Collects the leaves with their proofs. */
  readonly fetched?: GivenLeaf[];
}

const MAX_PERIODS = 12;
const MAX_CORRECTED = 256;
const DAY = BigInt(DAY_MS);
/** No chain takes an order for a period that is further ahead. */
const NOTED_AHEAD = 2n * BigInt(MAX_PERIODS_AHEAD);
/** An outage can hold a lock this long beyond its end, and cause a warning instead of an alarm. */
const COMMITMENT_KEPT_MS = 35n * DAY;

const isBlind = ({ report }: AuditedStep): boolean => report.omissions.includes('events');

export class Auditor {
  readonly notes: OwnNotes;
  readonly #options: AuditorOptions;
  readonly #stored: Records<Books | ReleasedBooks | null>;
  /** The accounts of periods that have left the books. */
  readonly #earlier: Records<PeriodAccount>;
  #books: Books | undefined;
  #resets = 0;
  #listed: { readonly query: string; readonly indexes: readonly bigint[] } | undefined;
  /** Since when no node has shown the blocks after the books, in chain ms. */
  #refusedMs: bigint | undefined;

  constructor(options: AuditorOptions) {
    const { account, keep, home } = options;
    this.#options = options;
    this.notes = new OwnNotes(account, keep, () => home.chain.markets);
    this.#stored = new Records(keep, 'audit/books');
    this.#earlier = new Records(keep, 'audit/account/');
    const stored = this.#stored.get('') ?? undefined;
    this.#books = stored && 'expected' in stored ? migrateBooks(stored) : stored;
  }

  get books(): Books | undefined {
    return this.#books;
  }

  /** After the owner has accepted another history, the books are opened again. */
  reset(): void {
    this.#resets++;
    this.#listed = undefined;
    if (this.#books === undefined) return;
    this.#books = undefined;
    this.#stored.put('', null);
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
    if (isBlind(step)) {
      const bridged = await this.#bridgeGap(step, header);
      if (bridged.input.books !== undefined || bridged.books === undefined) return bridged;
      const notices = await nodes.ask((node) => this.#adoptMandate(node, header));
      return { ...bridged, report: joinReports([bridged.report, { notices }]) };
    }
    if (step.report.differences.length === 0) return step;
    // One node can list a wrong journal of an honest chain.
    const other = await nodes.askAnother((node) => this.#runAt(node, header));
    const isComplete = other?.isCompared && !isBlind(other) && other.records >= step.records;
    return isComplete && other.report.differences.length === 0 ? other : step;
  }

  /** One node lacks the blocks after the books. `step` would open the books again without them. */
  async #bridgeGap(step: AuditedStep, header: Header): Promise<AuditedStep> {
    const { nodes } = this.#options;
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
    if (gap === undefined || !supports(header.version, 'retention')) return step;
    const { centreDays, nodeDays } = await nodes.ask((node) =>
      this.#prove({ node, header }, ({ read, chain }) =>
        readRetention({ world: { get: read }, chain }),
      ),
    );
    if (nodeDays === 0) return step;
    if (centreDays > 0 && gap.atMs + BigInt(centreDays) * DAY <= header.time) {
      const notices = [{ ...gap, kind: 'expired' } as const];
      return { ...step, report: joinReports([{ notices, omissions: ['earlier'] }]) };
    }
    // The centre may only be off. Waiting for good would leave all later bills unchecked too.
    this.#refusedMs ??= header.time;
    if (header.time >= this.#refusedMs + DAY) return step;
    throw new ProtocolError('HISTORY_PRUNED', 'no node shows their blocks, which have not expired');
  }

  /** Between two comparisons the books are only in memory: a restart repeats those steps. */
  commit({ books, resets, isCompared }: AuditedStep): void {
    if (books === undefined || resets !== this.#resets) return;
    this.#refusedMs = undefined;
    const previousMs = this.#books?.reconciledMs ?? 0n;
    this.#books = books;
    if (!isCompared) return;
    // The books are stored with their finished periods first, so that a kill loses nothing.
    const isStored = this.#stored.put('', books);
    const periods = books.periods.filter(
      (one) => !(isStored && one.state !== 'open' && this.#earlier.put(formatKey(one), one)),
    );
    this.#books = { ...books, periods };
    if (isStored && books.timeMs / DAY !== previousMs / DAY)
      this.#dropOld(books.timeMs, previousMs);
  }

  #dropOld(nowMs: bigint, previousMs: bigint): void {
    const { markets } = this.#options.home.chain;
    const { readings, orders, commitments, mandates } = this.notes;
    const limitMs = nowMs - NOTES_MS;
    dropReleasedNotes(this.#options.keep);
    readings.dropWhere((endMs) => BigInt(endMs) < limitMs);
    orders.dropWhere((period) =>
      markets.every(
        ({ periodMs }) =>
          BigInt(period) * periodMs < limitMs || BigInt(period) > nowMs / periodMs + NOTED_AHEAD,
      ),
    );
    // After an outage, the next comparison still needs them to explain the locks.
    commitments.dropWhere(
      (id) => (commitments.get(id)?.untilMs ?? 0n) < previousMs - COMMITMENT_KEPT_MS,
    );
    mandates.dropWhere((id) => (mandates.get(id)?.untilMs ?? 0n) < limitMs);
    this.#earlier.dropWhere((key) => {
      const [id = '', period = '0'] = key.split('/');
      const market = markets.find((one) => one.id === id);
      const keptMs = BigInt(market?.params.correctionDays ?? 0) * DAY;
      return BigInt(period) * (market?.periodMs ?? 0n) < limitMs - keptMs;
    });
  }

  #findPeriodMs({ market }: PeriodAccount): bigint {
    return marketOf(this.#options.home.chain, market)?.periodMs ?? 0n;
  }

  /** A period is explained only once the journal has reached the header, whose state proves it. */
  #listDue(books: Books | undefined, { height, time }: Header): PeriodAccount[] {
    if (books === undefined || books.height < height) return [];
    return books.periods.filter(
      (one) => one.isUnread || one.pending.lock || isOverdue(one, this.#findPeriodMs(one), time),
    );
  }

  /** The countersigner asks right after the audit, so the last response is kept. */
  async listContracts(node: Asked, { height }: Header, of: PeriodRef): Promise<readonly bigint[]> {
    const query = `${node.name}/${height}/${formatKey(of)}`;
    if (this.#listed?.query === query) return this.#listed.indexes;
    const indexes = await fetchIndexes(node, printAccount(this.#options.account), of);
    this.#listed = { query, indexes };
    return indexes;
  }

  async #listPeriods(node: Asked, books: Books, header: Header): Promise<PeriodInput[]> {
    const { home } = this.#options;
    const periods: PeriodInput[] = [];
    for (const one of this.#listDue(books, header).slice(0, MAX_PERIODS)) {
      const { market, period } = one;
      const periodMs = this.#findPeriodMs(one);
      const hasContracts =
        (one.isUnread || isOverdue(one, periodMs, header.time)) &&
        !hasTrait(marketOf(home.chain, market)?.mechanism, 'sharesByMeter');
      const indexes = hasContracts ? await this.listContracts(node, header, one) : [];
      const ends = [period * periodMs, (period + 1n) * periodMs];
      const [start, end] = ends.map((endMs) => this.notes.readings.get(`${endMs}`));
      const isOverruled = ends.some((endMs) => books.correctedMs.includes(endMs));
      const orders = this.notes.orders.get(`${period}`);
      periods.push({ market, period, indexes, own: { start, end, isOverruled, orders } });
    }
    return periods;
  }

  #prove<T>({ node, header, fetched }: Source, question: (leaves: Leaves) => T): Promise<T> {
    const { home, prove = proven } = this.#options;
    const source = createLeafSource(node, (leaf) => fetched?.push(leaf));
    return prove(question, { chain: home.chain, header }, source);
  }

  /** Takes a mandate that is older than the books from the chain. Warns of one that is unknown. */
  async #adoptMandate(node: Asked, header: Header): Promise<Notice[]> {
    if (!supports(header.version, 'mandate')) return [];
    const { account } = this.#options;
    const mandate = await this.#prove({ node, header }, ({ read }) => read(MANDATES, account));
    if (mandate === undefined || mandate.untilMs <= header.time - NOTES_MS) return [];
    const listTerms = (): Set<string> => new Set(this.notes.mandates.list().map(formatMandate));
    const known = listTerms().size;
    this.notes.noteMandate(`${header.height}`, mandate);
    const values = { until: { unit: 'time', value: `${mandate.untilMs}` } } as const;
    return listTerms().size > known ? [{ kind: 'mandate', atMs: header.time, values }] : [];
  }

  /** Takes the node's journal into the books. */
  async #prepare(node: Asked, header: Header): Promise<[StepInput, Partial<Report>]> {
    const account = printAccount(this.#options.account);
    const old = this.#books;
    const blank = { account, books: undefined, periods: [], commitments: [], claims: [] };
    const found = await fetchChanges(node, account, old?.height ?? header.height, !old);
    if (old === undefined || old.isMigrated) await this.#adoptMandate(node, header);
    if (found === 'pruned') return [{ ...blank, isCurrent: true }, { omissions: ['events'] }];
    const { changes, signed, claims, moreOwed, parked, notes, reached, tip } = found;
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
    noteSigned({ ...this.#options, chain: this.#options.home.chain }, this.notes, signed);
    const height = least(reached, header.height);
    const own = changes.filter((one) => one.height <= height);
    const findAccount = (key: string): PeriodAccount | undefined =>
      old.periods.find((one) => formatKey(one) === key) ?? this.#earlier.get(key);
    // Once for each height, or periods that the node only calls parked would be read without end.
    for (const ref of height > old.height ? parked : [])
      if (findAccount(formatKey(ref))?.state !== 'unproved')
        own.push({ ...ref, height, type: 'parked', amount: 0n });
    const books = {
      ...addChanges(old, own, (key) => this.#earlier.get(key)),
      height,
      correctedMs: [...new Set([...old.correctedMs, ...found.correctedMs])].slice(-MAX_CORRECTED),
    };
    const periods = await this.#listPeriods(node, books, header);
    const commitments = this.notes.commitments.list();
    const input = { account, books, periods, commitments, claims, moreOwed, isCurrent };
    return [{ ...input, parked: parked.at(-1) }, {}];
  }

  async #runAt(node: Asked, header: Header): Promise<AuditedStep> {
    const resets = this.#resets;
    const [input, report] = await this.#prepare(node, header);
    const leaves: GivenLeaf[] = [];
    const result = await this.#prove({ node, header, fetched: leaves }, (state) =>
      runStep(state, header.height, input),
    );
    const { books, records = 0, isCompared = false, isAgreed = false } = result ?? {};
    const countDue = (of?: Books): number => this.#listDue(of, header).length;
    const isLeft = books !== undefined && (books.height < header.height || countDue(books) > 0);
    const hasMoved =
      (books?.height ?? 0n) > (this.#books?.height ?? 0n) ||
      countDue(books) < countDue(input.books);
    const old = input.books === undefined ? this.#books : undefined;
    const notices = old && books ? [describeGap(old, books)] : [];
    return {
      input,
      leaves,
      books,
      records,
      isCompared,
      isAgreed,
      hasMore: isLeft && hasMoved,
      resets,
      report: joinReports([report, result?.report ?? {}, { notices }]),
    };
  }
}

const computeFree = ({ cash, locked, arrears }: Figures): bigint => cash - locked - arrears;

const formatMandate = (one: Mandate): string =>
  [one.aggregator, one.market, one.energyWh, one.sellFrom, one.buyUpTo, one.untilMs].join();

/** The time between the old books and the new ones, of which no node has shown the journal. */
const describeGap = (old: Books, { figures }: Books): Notice => ({
  kind: 'withheld',
  atMs: old.reconciledMs,
  amount: largest(computeFree(old.figures) - computeFree(figures), 0n),
});
