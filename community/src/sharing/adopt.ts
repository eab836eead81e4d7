// Takes closed runs that only the chain has into the register (docs/operators/sharing.md). It sends
// nothing. The members' secrets may be lost, but the public sums show whether the register has the
// values that were billed; only then can the run be posted, and corrected later.
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { awaitCurrentNode } from '../../../operator/src/connection/currentNode.js';
import { bytesOf } from '../../../operator/src/signing/submit.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { SHARING_DAYS, type SharingDay } from '../../../state/src/markets/sharing/tables.js';
import { matchWaitingEntries } from '../bank/match.js';
import { createLostLineTest } from '../fees/freeLines.js';
import { assumeFeesBilled } from '../fees/issue.js';
import {
  type Adoption,
  findAdoption,
  listAdoptions,
  writeAdoptions,
} from '../invoices/adoptions.js';
import { listPostings } from '../invoices/issue.js';
import { saveDocumentRun } from '../invoices/runTable.js';
import { postLostDocuments, reverseLostDocuments } from '../ledger/lostItems.js';
import { reverseUnreleased } from '../ledger/post.js';
import type { Register } from '../register/database.js';
import { findKey } from '../register/settings.js';
import { renewHold } from '../register/restoreHold.js';
import { type Books, fetchPrices, isSameValue, openBooks, readLeaf } from './books.js';
import {
  type ChainRun,
  findClosingDay,
  findDivergentRun,
  isAbandoned,
  listChainRuns,
  readChainBooks,
  refuseMissingRun,
} from './chainRuns.js';
import { sumPoints } from './corrections.js';
import { createCalendars, type OnProgress } from './days.js';
import { freezeWithDocuments } from './documents.js';
import { recordRunEnergy } from './energySums.js';
import { findUnfinishedRun, listDays, listRuns, saveDay, saveRun } from './frozen.js';
import { mayWithhold, readPublicSums } from './withheld.js';
import { listInvoices, type Prices } from './invoices.js';
import { readBilledState, saveRevision } from './revisions.js';
import { holdBooks } from './lock.js';
import { computeTotals, finishRun, isSameRun } from './publishRun.js';

export interface AdoptOptions {
  /**
   * The first run whose documents never reached the members. By default a run keeps what an
   * earlier adoption said, and otherwise counts as sent.
   */
  readonly unsentFrom?: number | 'none' | undefined;
  /** Also deletes the register's runs that the chain has with other days. */
  readonly replace?: boolean | undefined;
  readonly onProgress?: OnProgress | undefined;
}

interface Published {
  readonly closed: ChainRun;
  readonly days: ReadonlyMap<number, SharingDay>;
  readonly closingDay: number;
  readonly withholds: boolean;
}

interface Adopting extends AdoptOptions {
  readonly books: Books;
  readonly chainId: Hash;
  readonly prices: Prices;
}

async function fetchPublished(books: Books, closed: ChainRun): Promise<Published> {
  const days = new Map<number, SharingDay>();
  for (const day of listDays(closed)) {
    const leaf = await readLeaf(books, SHARING_DAYS, { market: books.market, day });
    days.set(day, present(leaf, 'a closed run has all its days'));
  }
  const withholds = await mayWithhold(books, closed.run);
  return { closed, days, closingDay: await findClosingDay(books, closed), withholds };
}

/** Deletes the runs from `firstRun` on, whose documents no member has got or others replace. */
export function forgetRuns(register: Register, firstRun: number): void {
  register.run(
    `UPDATE run_days SET isTouched = 1
     WHERE run < ?1 AND day IN (SELECT day FROM run_days WHERE run >= ?1)`,
    firstRun,
  );
  register.run(
    'DELETE FROM accepted_shares WHERE day >= (SELECT firstDay FROM runs WHERE run = ?)',
    firstRun,
  );
  register.run('DELETE FROM revisions WHERE byRun >= ? AND isCorrection', firstRun);
  const sql = 'SELECT number FROM documents WHERE run >= ?';
  const numbers = register.all<{ number: string }>(sql, firstRun).map(({ number }) => number);
  reverseUnreleased(register, numbers);
  reverseLostDocuments(register, firstRun);
  register.run(
    `UPDATE seals SET isPruned = 1 WHERE id IN
       (SELECT seal FROM document_seals JOIN documents ON number = document WHERE run >= ?)`,
    firstRun,
  );
  const ofRuns = ['revisions', 'runs', 'run_days', 'run_points', 'run_sources', 'invoices'];
  for (const table of [...ofRuns, 'reissues', 'documents', 'document_runs'])
    register.run(`DELETE FROM ${table} WHERE run >= ?`, firstRun);
  writeAdoptions(
    register,
    listAdoptions(register).filter(({ run }) => run < firstRun),
  );
}

/** Whether the register's day has the published sums, whatever the blindings. */
export function hasPublishedSums(register: Register, day: number, leaf: SharingDay): boolean {
  const sums = readPublicSums(register, { run: leaf.run, day });
  if (sums === undefined) return false;
  return isSameValue(SHARING_DAYS.value, leaf, {
    run: leaf.run,
    key: sums.key,
    consumption: { ...sums.consumption, blinding: leaf.consumption.blinding },
    generation: { ...sums.generation, blinding: leaf.generation.blinding },
  });
}

/** What a freeze throws when the register lacks members, groups or values of the lost run. */
const MISMATCH_CODES: readonly string[] = ['CHECK_FAILED', 'NOT_FOUND', 'TOO_LARGE', 'PARAM_RANGE'];

/** Computes the run again, and keeps and posts it if it gives the published sums and totals. */
function recompute(adopting: Adopting, published: Published, hasCorrections: boolean): boolean {
  const { books, chainId, prices, onProgress } = adopting;
  const { register } = books;
  const { closed, days, closingDay, withholds } = published;
  const { run, firstDay, lastDay } = closed;
  const freezeAndCompare = (): void => {
    const { issued, assumed } = freezeWithDocuments(register, {
      run,
      firstDay,
      lastDay,
      chainId,
      prices: { ...prices, tariffs: prices.tariffs.slice(0, closed.publishedTariffs) },
      issueDay: closingDay,
      withholds,
      skipsCorrections: !hasCorrections,
      takesLine: createLostLineTest(register, closingDay),
      checkFindings: () => undefined,
      onProgress,
    });
    const own = computeTotals(books, present(listRuns(register).at(-1), 'the run is frozen'));
    const fields = ['invoices', 'totalCents', 'corrections', 'correctionCents'] as const;
    const isSame =
      own.boughtMicroKwh === closed.boughtMicroKwh &&
      fields.slice(0, hasCorrections ? 4 : 2).every((field) => own[field] === closed[field]) &&
      [...days].every(([day, leaf]) => hasPublishedSums(register, day, leaf));
    if (!isSame) throw new ProtocolError('CHECK_FAILED', `run ${run} had other values`);
    postLostDocuments(register, listPostings([...issued, ...assumed]));
    // These invoices are not the ones that the members have, but later corrections start from them.
    const pricing = { register, prices, findCalendar: createCalendars(books.settings) };
    const frozen = present(listRuns(register).at(-1), 'the run is frozen');
    for (const { member, isCorrection } of listInvoices(register, { run })) {
      if (isCorrection) continue;
      const state = readBilledState(pricing, { member, run: frozen, byRun: run + 1 });
      saveRevision(register, { member, run, byRun: run, isCorrection }, state);
    }
    for (const table of ['invoices', 'run_sources'])
      register.run(`DELETE FROM ${table} WHERE run = ?`, run);
  };
  try {
    register.transact(freezeAndCompare);
    return true;
  } catch (error) {
    if (error instanceof ProtocolError && MISMATCH_CODES.includes(error.code)) return false;
    throw error;
  }
}

/** Days without any point, so that the next close finds all their energy still to be billed. */
function saveUnbilledDays({ register, settings }: Books, { closed, days }: Published): void {
  const findCalendar = createCalendars(settings);
  for (const [day, { key }] of days) {
    const sums = sumPoints(key, findCalendar(day).clockMinutes.length, []);
    saveDay(register, { run: closed.run, day }, { sums, points: [] });
  }
  register.run('UPDATE run_days SET isTouched = 1 WHERE run = ?', closed.run);
}

function adoptRun(adopting: Adopting, published: Published, kind: Adoption['kind']): Adoption {
  const { register, settings } = adopting.books;
  const { closed, closingDay } = published;
  const { run, firstDay, lastDay, tariffs, corrections } = closed;
  // The audit takes later files for corrections that are still due.
  const lastSource = listRuns(register).at(-1)?.lastSource ?? 0;
  const isLost = kind === 'lost';
  if (!isLost) saveUnbilledDays(adopting.books, published);
  const isWhole = !isLost || recompute(adopting, published, corrections > 0);
  const isCorrectable = isWhole || (corrections > 0 && recompute(adopting, published, false));
  const adoption = {
    run,
    kind,
    bills: kind === 'abandoned' ? 0 : closed.invoices + corrections,
    isCorrectable,
    ...(isLost && isCorrectable && { isPosted: true }),
    hasUnknownCorrections: !isWhole && corrections > 0,
  };
  const span = { run, firstDay, lastDay };
  const key = findKey(settings, firstDay);
  saveRun(register, {
    ...span,
    key,
    tariffs,
    lastSource,
    firstCorrectedDay: firstDay,
    isClosed: true,
  });
  const { zone } = settings;
  saveDocumentRun(register, { ...span, zone, day: closingDay, footer: '', stage: 'released' });
  writeAdoptions(register, [...listAdoptions(register), adoption]);
  recordRunEnergy(register, run);
  if (isLost) renewHold(register, lastDay);
  if (isLost) assumeFeesBilled(register, { ...span, closingDay });
  return adoption;
}

/** The runs from `firstRun` on, and before them those that they replace and the register counts. */
async function listRunsToAdopt(books: Books, firstRun: number): Promise<ChainRun[]> {
  const runs = await listChainRuns(books, firstRun);
  const counted = runs
    .flatMap(({ replaces }) => replaces)
    .filter((run) => run < firstRun && findAdoption(books.register, run)?.kind !== 'unsent');
  return counted.length === 0 ? runs : listChainRuns(books, Math.min(...counted));
}

/** Adopts the chain's runs from `firstRun` on, all or none. The caller holds the books. */
export async function adoptFrom(
  books: Books,
  firstRun: number,
  options: AdoptOptions,
): Promise<Adoption[]> {
  const { register, client } = books;
  const all: Published[] = [];
  for (const run of await listRunsToAdopt(books, firstRun))
    all.push(await fetchPublished(books, run));
  const [first] = all;
  if (first === undefined) return [];
  const chainId = bytesOf((await client.call('chain_parameters', {})).chainId) as Hash;
  const adopting = { ...options, books, chainId, prices: await fetchPrices(books) };
  const earlier = listAdoptions(register);
  const selectKind = (closed: ChainRun): Adoption['kind'] => {
    const { unsentFrom } = options;
    if (isAbandoned(closed)) return 'abandoned';
    if (closed.isReplaced) return 'unsent';
    if (unsentFrom === undefined)
      return earlier.find(({ run }) => run === closed.run)?.kind ?? 'lost';
    return unsentFrom !== 'none' && closed.run >= unsentFrom ? 'unsent' : 'lost';
  };
  return register.transact(() => {
    forgetRuns(register, first.closed.run);
    const adoptions = all.map((one) => adoptRun(adopting, one, selectKind(one.closed)));
    matchWaitingEntries(register);
    return adoptions;
  });
}

/** Until the register closes a run of its own, nothing depends on its last adoptions. */
function findFirstOpenAdoption(register: Register): number {
  const adopted = new Set(listAdoptions(register).map(({ run }) => run));
  const own = listRuns(register).findLast(({ run, isClosed }) => isClosed && !adopted.has(run));
  // A free line that was issued at once belongs to the newest run, even to an adopted one.
  const sql =
    'SELECT max(run) AS run FROM documents WHERE run IN (SELECT run FROM runs WHERE isClosed)';
  return Math.max(own?.run ?? 0, register.get<{ run?: number }>(sql)?.run ?? 0) + 1;
}

/**
 * The files that a later run needs may correct an earlier one, whose sums they would then miss.
 * While a run is still to be reproduced, the reproduced ones before it therefore stay.
 */
function skipReproduced(
  register: Register,
  { firstRun, count }: { readonly firstRun: number; readonly count: number },
  { unsentFrom }: AdoptOptions,
): number {
  for (let run = firstRun; run <= count; run++) {
    const known = findAdoption(register, run);
    if (!known?.isPosted || known.hasUnknownCorrections || run === unsentFrom) return run;
  }
  return firstRun;
}

/**
 * Adopts the closed runs that only the chain has. Until the next close it can be repeated, with
 * more values or another answer. Throws NOT_FOUND, USAGE, and CONFLICT during a close.
 */
export function adoptRuns(
  register: Register,
  client: RpcClient,
  options: AdoptOptions = {},
): Promise<Adoption[]> {
  return holdBooks(register, async () => {
    const books = await openBooks(register, client);
    await awaitCurrentNode(client);
    const { runs: count } = await readChainBooks(books);
    const frozen = findUnfinishedRun(register);
    if (frozen !== undefined && frozen.run > count)
      throw new ExplainedError('NOT_FOUND', explain('errors.adoption.nothingToAdopt'));
    const { unsentFrom } = options;
    // The answer would also declare the run unsent that has billed those days since.
    if (typeof unsentFrom === 'number' && (await listChainRuns(books, unsentFrom))[0]?.isReplaced)
      throw new ExplainedError('USAGE', explain('errors.adoption.replaced', { run: unsentFrom }));
    const isFinished = frozen !== undefined && (await isSameRun(books, frozen));
    if (isFinished) await finishRun(books, frozen);
    const divergent = await findDivergentRun(books);
    if (divergent !== undefined && options.replace !== true)
      throw refuseMissingRun(books, present((await listChainRuns(books))[0], 'the chain has it'));
    const firstRun = divergent ?? findFirstOpenAdoption(register);
    if (firstRun > count && !isFinished)
      throw new ExplainedError('NOT_FOUND', explain('errors.adoption.nothingToAdopt'));
    if (typeof unsentFrom === 'number' && (unsentFrom < firstRun || unsentFrom > count))
      throw new ExplainedError('USAGE', explain('errors.adoption.notAdopted', { run: unsentFrom }));
    return adoptFrom(
      books,
      divergent ?? skipReproduced(register, { firstRun, count }, options),
      options,
    );
  });
}
