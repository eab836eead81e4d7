// Publishes a frozen run (market-sharing 3.4 to 3.7). Every transaction follows from the register
// alone, and what the chain has is skipped, so it can be interrupted and repeated at any moment.
import { z } from 'zod';
import { sumOf } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { record } from '../../../core/src/codec/codec.js';
import type { Hash } from '../../../core/src/hash.js';
import {
  DIRECTIONS,
  type InvoiceEntry,
  RUN_FIELDS,
  splitIntoParts,
} from '../../../core/src/sharing.js';
import { commitDay, sumBlindings } from '../../../core/src/sharingCommitments.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import {
  SHARING_DAYS,
  SHARING_INVOICES,
  SHARING_POINTS,
  SHARING_RUNS,
  SHARING_SOURCES,
  SHARING_WITHHELD,
  type SharingDay,
} from '../../../state/src/markets/sharing/tables.js';
import { defineMeta, type Register } from '../register/database.js';
import type { Actor } from '../../../operator/src/signing/submit.js';
import { type Books, isSameValue, type Publication, publishAll, readLeaf } from './books.js';
import type { OnProgress } from './days.js';
import {
  type DayVersion,
  listDays,
  type PointCommitment,
  type Run,
  readDayPoints,
  saveCommitments,
  saveRun,
} from './frozen.js';
import { listInvoices } from './invoices.js';
import { recordRunEnergy } from './energySums.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { markClosed } from '../invoices/runTable.js';
import { readChainBooks } from './chainRuns.js';
import { describeWithheld, listWithheldIntervals, readPublicSums } from './withheld.js';

export const runTotals = record('totals of a run', RUN_FIELDS);

export const listSourceHashes = (register: Register, run: number) =>
  register.all<{ source: number; hash: Hash }>('SELECT * FROM run_sources WHERE run = ?', run);

/** What `sharingRun` states. */
export function computeTotals({ register, settings }: Books, run: Run) {
  const all = listInvoices(register, run);
  const invoices = all.filter(({ isCorrection }) => !isCorrection);
  const corrections = all.filter(({ isCorrection }) => isCorrection);
  const add = (some: typeof all, field: 'boughtMicroKwh' | 'soldMicroKwh' | 'totalCents') =>
    sumOf(some.map(({ data }) => BigInt(data[field])));
  return {
    firstDay: run.firstDay,
    lastDay: run.lastDay,
    zone: settings.zone,
    invoices: invoices.length,
    boughtMicroKwh: add(invoices, 'boughtMicroKwh'),
    soldMicroKwh: add(invoices, 'soldMicroKwh'),
    totalCents: add(invoices, 'totalCents'),
    blinding: sumBlindings(invoices.map(({ blinding }) => blinding)),
    corrections: corrections.length,
    correctionCents: add(corrections, 'totalCents'),
    correctionBlinding: sumBlindings(corrections.map(({ blinding }) => blinding)),
    sources: listSourceHashes(register, run.run).length,
    tariffs: run.tariffs,
  };
}

export const formatEntry = ({ commitment, hash, isCorrection }: InvoiceEntry): string =>
  `${toHex(commitment)} ${toHex(hash)} ${isCorrection}`;

/** A run that the chain has closed can be adopted, and an open one abandoned. */
type Remedy = 'adopt' | 'abandon';

export const refuseOtherBooks = (what: Explanation, remedy: Remedy): ExplainedError =>
  new ExplainedError('CONFLICT', explain('errors.sharing.otherBooks', { what, remedy }), {
    remedy,
  });

/** Whether the chain has the day as it is frozen. Throws CONFLICT if it has it otherwise. */
export function checkDay(
  register: Register,
  version: { readonly run: number; readonly day: number; readonly remedy?: Remedy },
  leaf: SharingDay | undefined,
): boolean {
  if (leaf === undefined) return false;
  const sums = readPublicSums(register, version);
  if (sums && isSameValue(SHARING_DAYS.value, leaf, { run: version.run, ...sums })) return true;
  const what = explain('errors.sharing.items.day', { day: formatDay(version.day) });
  throw refuseOtherBooks(what, version.remedy ?? 'abandon');
}

function createDayPublication(books: Books, run: number, day: number): Publication {
  const { register, market } = books;
  const sums = present(
    readPublicSums(register, { run, day }),
    'retention spares an unfinished run',
  );
  return {
    tx: { kind: 'sharingDay', body: { market, run, day, ...sums } },
    what: explain('errors.sharing.items.sums', { day: formatDay(day) }),
    isPublished: async () =>
      checkDay(register, { run, day }, await readLeaf(books, SHARING_DAYS, { market, day })),
  };
}

/** Computes the commitments that the day still lacks. */
function commitPoints(register: Register, version: DayVersion): PointCommitment[] {
  const withheld = listWithheldIntervals(register, version);
  return readDayPoints(register, version).map((point) => ({
    day: point.day,
    direction: point.direction,
    id: point.id,
    commitment: point.commitment ?? commitDay(point, point.blinding, withheld),
  }));
}

/** It precedes the days, so that a register that has lost the run knows how they were frozen. */
function listWithheldParts(books: Books, run: Run): Publication[] {
  const [key, withheld] = [{ market: books.market, run: run.run }, describeWithheld(books, run)];
  if (withheld === undefined) return [];
  async function isPublished(): Promise<boolean> {
    const leaf = await readLeaf(books, SHARING_WITHHELD, key);
    return (
      leaf !== undefined &&
      withheld !== undefined &&
      isSameValue(SHARING_WITHHELD.value, leaf, withheld)
    );
  }
  const what = explain('errors.sharing.items.references');
  return [{ tx: { kind: 'sharingWithheld', body: { ...key, ...withheld } }, what, isPublished }];
}

function listPointParts(
  books: Books,
  { run, day }: DayVersion,
  points: readonly PointCommitment[],
): Publication[] {
  const { market } = books;
  return DIRECTIONS.flatMap((direction) => {
    const side = points.flatMap((point) =>
      point.direction === direction ? [point.commitment] : [],
    );
    return splitIntoParts(side, (bytes) => bytes).map((commitments, part): Publication => {
      const key = { market, day, direction, part };
      return {
        tx: { kind: 'sharingPoints', body: { ...key, run, commitments } },
        what: explain('errors.sharing.items.commitments', { day: formatDay(day) }),
        async isPublished() {
          const leaf = await readLeaf(books, SHARING_POINTS, key);
          return leaf?.run === run && leaf.commitments.join() === commitments.join();
        },
      };
    });
  });
}

function listRunParts(books: Books, run: number): Publication[] {
  const { register, market } = books;
  const sealed = listInvoices(register, { run }).map(({ commitment, hash, isCorrection }) => ({
    commitment,
    hash,
    isCorrection,
  }));
  const invoices = splitIntoParts(sealed, (entry) => entry.commitment).map(
    (entries, part): Publication => ({
      tx: { kind: 'sharingInvoices', body: { market, run, part, entries } },
      what: explain('errors.sharing.items.invoices'),
      async isPublished() {
        const leaf = await readLeaf(books, SHARING_INVOICES, { market, run, part });
        return leaf?.entries.map(formatEntry).join() === entries.map(formatEntry).join();
      },
    }),
  );
  const all = listSourceHashes(register, run).map(({ hash }) => hash);
  const sources = splitIntoParts(all, (hash) => hash).map(
    (hashes, part): Publication => ({
      tx: { kind: 'sharingSources', body: { market, run, part, hashes } },
      what: explain('errors.sharing.items.sources'),
      isPublished: async () =>
        (await readLeaf(books, SHARING_SOURCES, { market, run, part }))?.hashes.join() ===
        hashes.join(),
    }),
  );
  return [...invoices, ...sources];
}

/** The hashes of the invoices that the chain has for a run, comparable to `formatOwnHashes`. */
export async function fetchHashes({ client, market }: Books, run: number): Promise<string> {
  const { invoices } = await client.call('sharing_run', { market, run: String(run) });
  return invoices
    .flatMap(({ entries }) => entries.map(({ hash }) => hash))
    .sort()
    .join();
}

export const formatOwnHashes = (register: Register, run: number): string =>
  listInvoices(register, { run })
    .map(({ hash }) => toHex(hash))
    .sort()
    .join();

/** Whether the chain has closed the run with the register's totals and invoices. */
export async function isSameRun(books: Books, run: Run): Promise<boolean> {
  const leaf = await readLeaf(books, SHARING_RUNS, { market: books.market, run: run.run });
  return (
    leaf !== undefined &&
    isSameValue(runTotals, leaf, { ...computeTotals(books, run), sources: leaf.sources }) &&
    (await fetchHashes(books, run.run)) === formatOwnHashes(books.register, run.run)
  );
}

const LOST_SALTS_META = defineMeta('runsWithLostSalts', z.array(z.number()));

/** A repeated close imported the run's files again, so they have other salts than the published. */
export const hasLostSalts = (register: Register, run: number): boolean =>
  register.readMeta(LOST_SALTS_META)?.includes(run) === true;

/** Records that the chain has all of the run. */
export async function finishRun({ register, client, market }: Books, run: Run): Promise<void> {
  const { sources } = await client.call('sharing_run', { market, run: String(run.run) });
  const published = sources.flatMap(({ hashes }) => hashes);
  const own = listSourceHashes(register, run.run).map(({ hash }) => toHex(hash));
  register.transact(() => {
    saveRun(register, { ...run, isClosed: true });
    markClosed(register, run.run);
    recordRunEnergy(register, run.run);
    if (own.sort().join() === published.sort().join()) return;
    const earlier = register.readMeta(LOST_SALTS_META) ?? [];
    register.writeMeta(LOST_SALTS_META, [...earlier, run.run]);
  });
}

/** Returns when the run is final on the chain. */
export async function publishRun(
  books: Books,
  actor: Actor,
  { run, onProgress }: { readonly run: Run; readonly onProgress?: OnProgress | undefined },
): Promise<void> {
  const key = { market: books.market, run: run.run };
  const totals = computeTotals(books, run);
  const what = explain('errors.sharing.items.run', { run: run.run });
  async function isClosed(): Promise<boolean> {
    if ((await readLeaf(books, SHARING_RUNS, key)) === undefined) return false;
    if (await isSameRun(books, run)) return true;
    throw refuseOtherBooks(what, 'adopt');
  }
  if (await isClosed()) return;
  // A close of other days, by a register that was lost, would keep this one from ever closing.
  const { open } = await readChainBooks(books);
  if (open !== undefined && (open.firstDay < run.firstDay || open.lastDay > run.lastDay))
    throw refuseOtherBooks(what, 'abandon');
  const days = listDays(run);
  const sums = days.map((day) => createDayPublication(books, run.run, day));
  async function* listParts(): AsyncGenerator<Publication> {
    const committed: PointCommitment[] = [];
    for (const [i, day] of days.entries()) {
      if (!(await sums[i]?.isPublished())) {
        const points = commitPoints(books.register, { run: run.run, day });
        committed.push(...points);
        yield* listPointParts(books, { run: run.run, day }, points);
      }
      onProgress?.('committing days', i + 1, days.length);
    }
    // All days at once, because a continuous backup reads the whole register after each write.
    books.register.transact(() => saveCommitments(books.register, run.run, committed));
    yield* listRunParts(books, run.run);
    yield* listWithheldParts(books, run);
  }
  const tx = { kind: 'sharingRun', body: { ...key, ...totals } } as const;
  // A node takes sums only after their parts are final, and a run only after its days.
  const stages = [listParts(), sums, [{ tx, what, isPublished: isClosed }]];
  for (const [i, stage] of stages.entries()) {
    await publishAll(actor, stage);
    onProgress?.('publishing', i + 1, stages.length);
  }
}
