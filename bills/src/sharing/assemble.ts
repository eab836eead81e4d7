// Makes members' bills: `collectRunProof` fetches the leaves of a closed run from a node once, and
// `assembleBill` picks those that one member needs. Nothing is trusted here; verify.ts checks it.
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_LIGHT_LEAVES } from '../../../core/src/limits.js';
import { supports } from '../../../core/src/rules.js';
import { AUDITS } from '../../../state/src/seals/tables.js';
import { countParts, DIRECTIONS } from '../../../core/src/sharing.js';
import { listIndexNames } from '../../../core/src/sharingTariff.js';
import {
  CORRECTED_INDEXES,
  SHARING_DAYS,
  SHARING_INDEXES,
  SHARING_INVOICES,
  SHARING_POINTS,
  SHARING_RUNS,
  SHARING_TARIFFS,
  SHARING_WITHHELD,
} from '../../../state/src/markets/sharing/tables.js';
import { type Caller, wayBeyond } from '../statement/build.js';
import { toldBy } from '../statement/known.js';
import {
  type Bill,
  BILL_FORM,
  type BillDay,
  type BillPoint,
  type Revision,
  deriveInvoiceKey,
  type InvoiceData,
  sealInvoiceWithKey,
  sealPointDay,
  type WithheldSide,
} from './bill.js';
import { createLocalDay, formatDay } from './calendar.js';
import {
  type BillLeaf,
  countFrom,
  type LeafName,
  Leaves,
  nameLeaf,
  readRun,
  readTariffs,
  type RunKey,
} from './leaves.js';
import { findReferences } from './withheld.js';

export interface RunProof extends RunKey {
  readonly aheadMs: string;
  readonly hops: Bill['proof']['hops'];
  readonly leaves: Leaves;
  /** What every invoice needs: the tariffs and the index prices. */
  readonly prices: readonly BillLeaf[];
  /** The same for each run that a correction or a reissue revises. */
  readonly revisedPrices: ReadonlyMap<number, readonly BillLeaf[]>;
  /** The leaf that holds a commitment, by the commitment in hex. */
  readonly parts: ReadonlyMap<string, BillLeaf>;
}

/** Those of `names` that exist, each with its proof. */
export async function fetchLeaves(node: Caller, height: bigint, names: readonly LeafName[]) {
  const found: BillLeaf[] = [];
  for (let from = 0; from < names.length; from += MAX_LIGHT_LEAVES) {
    const asked = { height: String(height), leaves: names.slice(from, from + MAX_LIGHT_LEAVES) };
    for (const { kind, key, value, proof } of (await node.call('light_leaves', asked)).leaves)
      if (value !== null) found.push({ kind, key, value, proof });
  }
  return found;
}

function mapCommitments(leaves: Leaves): Map<string, BillLeaf> {
  const parts = new Map<string, BillLeaf>();
  for (const { value, leaf } of leaves.list(SHARING_POINTS))
    for (const commitment of value.commitments) parts.set(toHex(commitment), leaf);
  for (const { value, leaf } of leaves.list(SHARING_INVOICES))
    for (const { commitment } of value.entries) parts.set(toHex(commitment), leaf);
  return parts;
}

type Load = (names: readonly LeafName[]) => Promise<BillLeaf[]>;

async function loadDays(load: Load, leaves: Leaves, key: RunKey): Promise<void> {
  const { market, run } = key;
  if ((await load([nameLeaf(SHARING_RUNS, key)])).length === 0)
    throw new ProtocolError('NOT_FOUND', `run ${run} of the market ${market} is not closed`);
  const closed = readRun(leaves, key);
  const days = countFrom(closed.firstDay, closed.lastDay - closed.firstDay + 1);
  await load(days.map((day) => nameLeaf(SHARING_DAYS, { market, day })));
  await load(
    days.flatMap((day) => {
      const sums = leaves.read(SHARING_DAYS, { market, day }, formatDay(day));
      return DIRECTIONS.flatMap((direction) =>
        countFrom(0, countParts(sums[direction].count)).map((part) =>
          nameLeaf(SHARING_POINTS, { market, day, direction, part }),
        ),
      );
    }),
  );
}

export interface RunQuery extends RunKey {
  /** The revisions of the run's corrections and reissues, whose runs and prices they need. */
  readonly revisions?: readonly Revision[] | undefined;
}

const countTariffs = ({ before, after }: Revision): number =>
  Math.max(Number(before?.tariffs ?? 0), Number(after.tariffs));

/** Throws NOT_FOUND where the run is not closed, and what the node refuses. */
export async function collectRunProof(node: Caller, query: RunQuery): Promise<RunProof> {
  const { market, run, revisions = [] } = query;
  const parameters = await node.call('chain_parameters', {});
  const { community } = toldBy(parameters);
  const { hops, height } = await wayBeyond(node, community, 0n);
  const leaves = new Leaves();
  const load: Load = async (names) => {
    const found = await fetchLeaves(node, height, names);
    leaves.add(found);
    return found;
  };
  const loadPrices = async (key: RunKey, count: number): Promise<BillLeaf[]> => {
    const names = countFrom(1, count).map((number) =>
      nameLeaf(SHARING_TARIFFS, { market, number }),
    );
    const tariffs = await load(names);
    return [...tariffs, ...(await load(await listIndexLeaves(node, leaves, { ...key, count })))];
  };
  await loadDays(load, leaves, { market, run });
  const closed = readRun(leaves, query);
  const invoiceParts = countFrom(0, countParts(closed.invoices + closed.corrections));
  await load(invoiceParts.map((part) => nameLeaf(SHARING_INVOICES, { market, run, part })));
  const prices = await loadPrices({ market, run }, closed.publishedTariffs);
  const revisedPrices = new Map<number, BillLeaf[]>();
  for (const revised of new Set(revisions.map((one) => Number(one.run)))) {
    const key = { market, run: revised };
    if (revised !== run) await loadDays(load, leaves, key);
    const counts = revisions.filter((one) => Number(one.run) === revised).map(countTariffs);
    const count = Math.max(readRun(leaves, key).publishedTariffs, ...counts);
    revisedPrices.set(revised, await loadPrices(key, count));
  }
  if (supports(Number(parameters.version), 'signAudit')) await load([nameLeaf(AUDITS, '')]);
  if (supports(Number(parameters.version), 'sharingWithheld'))
    await load(
      [run, ...revisedPrices.keys()].map((one) => nameLeaf(SHARING_WITHHELD, { market, run: one })),
    );
  const parts = mapCommitments(leaves);
  return { market, run, aheadMs: community.aheadMs, hops, leaves, prices, revisedPrices, parts };
}

const QUARTER_HOUR_MS = 900_000;

/** Those that price a moment of the run in one of the published tariffs. */
async function listIndexLeaves(
  node: Caller,
  leaves: Leaves,
  of: RunKey & { readonly count: number },
): Promise<LeafName[]> {
  const { market } = of;
  const { zone, firstDay, lastDay } = readRun(leaves, of);
  const findStart = (day: number): string =>
    String(createLocalDay(zone, day, QUARTER_HOUR_MS).startMs);
  const span = { market, fromMs: findStart(firstDay), untilMs: findStart(lastDay + 1) };
  const names: LeafName[] = [];
  for (const name of new Set(readTariffs(leaves, of, of.count).flatMap(listIndexNames))) {
    let cursor: string | undefined;
    do {
      const asked = { ...span, name, ...(cursor !== undefined && { cursor }) };
      const page = await node.call('sharing_index', asked);
      for (const { startMs, isCorrection } of page.parts) {
        const table = isCorrection ? CORRECTED_INDEXES : SHARING_INDEXES;
        names.push(nameLeaf(table, { market, name, startMs: BigInt(startMs) }));
      }
      cursor = page.cursor;
    } while (cursor !== undefined);
  }
  return names;
}

/** A day of a revised run, as that run committed it. */
export interface CommittedDay extends BillDay {
  readonly run: number;
}

export interface MemberBooks {
  /** From `createInvoiceData`, as it was sealed when the run closed. */
  readonly invoice: InvoiceData;
  readonly secret: Uint8Array;
  /** The days that were given to `createInvoiceData`. */
  readonly days: readonly BillDay[];
  /** Of a correction or a reissue. */
  readonly committed?: readonly CommittedDay[] | undefined;
  readonly savingCents?: bigint | undefined;
  /** The member's intervals in which fewer than three members had a value on their side. */
  readonly exposedIntervals?: number | undefined;
  /** Of the runs of `days` and `committed`. The bill takes those of the member's directions. */
  readonly withheld?: readonly WithheldSide[] | undefined;
}

function formatValues(day: number, point: BillPoint): Bill['values'][number] {
  const [metered, shared] = [point.metered.join(' '), point.shared.join(' ')];
  const { id, direction, resolution } = point;
  const rounding = resolution !== undefined && { resolution: String(resolution) };
  return { day: formatDay(day), id, direction, metered, shared, ...rounding };
}

function formatCommitted({ run, day }: CommittedDay, point: BillPoint) {
  const { group, fractionPpm, rank, factorPpm, givenBlinding } = point;
  return {
    run: String(run),
    ...formatValues(day, point),
    group: String(group),
    fractionPpm: String(fractionPpm),
    rank: String(rank),
    factorPpm: String(factorPpm),
    ...(givenBlinding !== undefined && { blinding: toHex(givenBlinding) }),
  };
}

/** A commitment that is not on the chain gets no proof, and `verifyBill` names it. */
export function assembleBill(proof: RunProof, books: MemberBooks): Bill {
  const { invoice, secret, days, savingCents, exposedIntervals } = books;
  const { leaves, parts, market } = proof;
  const openingKey = deriveInvoiceKey(invoice, secret);
  const needed = [leaves.findLeaf(nameLeaf(SHARING_RUNS, proof))];
  if (invoice.kind !== 'reissue')
    needed.push(parts.get(toHex(sealInvoiceWithKey(invoice, openingKey).commitment)));
  if (invoice.kind === 'invoice') needed.push(...proof.prices);
  for (const run of (invoice.revisions ?? []).map((one) => Number(one.run)))
    needed.push(
      leaves.findLeaf(nameLeaf(SHARING_RUNS, { market, run })),
      ...(proof.revisedPrices.get(run) ?? []),
    );
  const sides = new Set<WithheldSide>();
  const addProof = ({ run, day }: Omit<CommittedDay, 'points'>, point: BillPoint): void => {
    const { key } = leaves.read(SHARING_DAYS, { market, day }, formatDay(day));
    const { direction } = point;
    const side = books.withheld?.find((one) => one.run === `${run}` && one.direction === direction);
    if (side) sides.add(side);
    const commitment =
      point.commitment ??
      sealPointDay(point, {
        invoice: { chainId: invoice.chainId, run: `${run}` },
        openingKey,
        day,
        key,
        withheld: [...findReferences(books.withheld, { run, direction, day }).keys()],
      });
    needed.push(leaves.findLeaf(nameLeaf(SHARING_DAYS, { market, day })));
    needed.push(parts.get(toHex(commitment)));
  };
  const values = days.flatMap(({ day, points }) =>
    points.map((point) => {
      addProof({ run: proof.run, day }, point);
      return formatValues(day, point);
    }),
  );
  const committed = (books.committed ?? []).flatMap((one) =>
    one.points.map((point) => {
      addProof(one, point);
      return formatCommitted(one, point);
    }),
  );
  for (const { run } of sides)
    needed.push(leaves.findLeaf(nameLeaf(SHARING_WITHHELD, { market, run: Number(run) })));
  needed.push(leaves.findLeaf(nameLeaf(AUDITS, '')));
  return {
    form: BILL_FORM,
    invoice,
    openingKey: toHex(openingKey),
    aheadMs: proof.aheadMs,
    values,
    ...(committed.length > 0 && { committed }),
    ...(sides.size > 0 && { withheld: [...sides] }),
    ...(savingCents !== undefined && { savingCents: String(savingCents) }),
    ...(exposedIntervals !== undefined && { exposedIntervals: String(exposedIntervals) }),
    proof: { hops: proof.hops, leaves: [...new Set(needed)].filter((leaf) => leaf !== undefined) },
  };
}
