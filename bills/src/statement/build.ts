// Makes a statement from what a node, or a home, answers. Nothing of it is believed here: whoever
// has the genesis file checks what comes out (check.ts).
import { largest, least } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError, isPruned } from '../../../core/src/errors.js';
import { decodeEventProof } from '../../../core/src/eventProof.js';
import { decodeHeader, headerHash } from '../../../core/src/header.js';
import { type NamedLine, readLine } from '../../../core/src/line.js';
import { MAX_TOTALS } from '../../../core/src/limits.js';
import { supports } from '../../../core/src/rules.js';
import { hasTraded, sumTieAmounts, type TieSum } from '../../../core/src/tieTotals.js';
import { NOTHING_SHARED } from '../../../core/src/shared.js';
import { amountsBy } from '../../../core/src/totals.js';
import { UPGRADES_LEAF } from '../../../core/src/upgrades.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { givenBytes, nonsense } from '../../../rpc/src/client/given.js';
import { addBalance } from './addBalance.js';
import {
  added,
  compose,
  edgesOf,
  type Facts,
  findSettledMs,
  type Marks,
  provedSums,
  type Sums,
} from './compose.js';
import { printCorrection } from './corrections.js';
import type { Sum } from './figures.js';
import type { Community, Neighbour, Statement } from './form.js';
import { toldBy } from './known.js';
import { type Dealt, neighbourRows } from './neighbours.js';
import { composeShared } from './shared.js';
import { localText, rowsOf, type Span } from './span.js';
import { computeTieSum, printTieRow } from './ties.js';

export type Caller = Pick<RpcClient, 'call'>;

export interface Wish {
  readonly account: string;
  readonly span: Span;
  /** With whom, too: for a month it takes seconds. */
  readonly withNeighbours: boolean;
  /** With the balance and its movements, for which the node reads whole days of receipts. */
  readonly withBalance?: boolean | undefined;
  /** As the household calls itself, where the chain has no name of it. */
  readonly name?: string | undefined;
}

/** Throws NOT_FOUND where nothing was settled, NOT_READY, and what the node refuses. */
export async function buildStatement(node: Caller, wish: Wish): Promise<Statement> {
  const { account, span } = wish;
  const parameters = await node.call('chain_parameters', {});
  const version = Number(parameters.version);
  const { nickname, organisation } = await node.call('account_get', { account });
  const name = nickname || organisation || wish.name || '';
  const facts: Facts = { ...toldBy(parameters), account, name, span, neighbours: [] };
  const edges = edgesOf(rowsOf(span), facts.community).map((ms) => largest(ms, 0n));
  const keepsTotals = supports(version, 'keepsTotals');
  const isWhole = keepsTotals && (edges[0] ?? 0n) >= (await wholeSince(node, account));
  const { sums, ties, shared, corrections, proof, settledMs } = await (isWhole ? proved : told)(
    node,
    facts,
    edges,
  );
  // A `call` pays its contracts before their period enters the totals.
  const settled = edges.map((ms) => least(ms, settledMs));
  const neighbours = wish.withNeighbours
    ? await neighboursOf(node, { facts, edges: settled, sum: subtractTies(sums.all, ties) }).catch(
        omitIfPruned,
      )
    : [];
  const mayShareWithItself =
    sums.all.boughtWh > 0n &&
    sums.all.soldWh > 0n &&
    parameters.markets.some(
      ({ id, params }) => sums.markets.includes(id) && params.netting === false,
    );
  const netting = mayShareWithItself && { netting: 'off' };
  const decimals = Number(facts.community.moneyDecimals);
  const rows = ties.length === 0 ? undefined : ties.map((one) => printTieRow(one, decimals));
  const parts = { neighbours, ties: rows, shared, corrections };
  const statement = { ...compose({ ...facts, ...parts }, sums), ...netting, proof };
  const last = wish.withBalance ? proof.hops.at(-1) : undefined;
  return last ? addBalance(node, statement, BigInt(standing(last.header).fromHeight)) : statement;
}

function subtractTies(sum: Sum, ties: readonly TieSum[]): Sum {
  const overTies: Partial<Sum> = sumTieAmounts(ties);
  return { ...sum, ...amountsBy((name) => sum[name] - (overTies[name] ?? 0n)) };
}

/** A node that has dropped old events still proves the sums, but cannot say who traded. */
function omitIfPruned(error: unknown): readonly Neighbour[] {
  if (isPruned(error)) return [];
  throw error;
}

interface Figured extends Pick<Statement, 'proof' | 'shared' | 'corrections'> {
  readonly sums: Sums;
  readonly ties: readonly TieSum[];
  /** End of the newest period in the sums, chain ms. */
  readonly settledMs: bigint;
}

/** A chain that took up totals later has nothing in them of the time before. */
async function wholeSince(node: Caller, account: string): Promise<bigint> {
  const { since } = await node.call('account_totals', { account, at: ['0'] });
  return BigInt(since ?? 0);
}

/** By two proved lines for each row. */
async function proved(node: Caller, facts: Facts, edges: readonly bigint[]): Promise<Figured> {
  const totals = await totalsAt(node, facts.account, edges);
  const isSplit = totals.every(({ shared }) => shared.at(-1) !== '');
  const booked = totals.flatMap(({ corrections }) => corrections);
  const places = totals
    .flatMap(({ lines, shared }) => (isSplit ? [...lines, ...shared] : lines))
    .concat(booked.map(({ place }) => place))
    .filter((place) => place !== '');
  const way = await wayBeyond(node, facts.community, newestOf(places));
  const proofs = await proofsOf(node, places, way.height);
  const marks = totals.map(
    ({ market, lines }): Marks => ({
      market,
      lines: lines.map((place) => lineIn(proofs.get(place))),
    }),
  );
  const findProof = (place: string): string => proofs.get(place) ?? '';
  const proven = totals.map(({ market, lines, shared }) => ({
    market,
    lines: lines.map(findProof),
    ...(isSplit && { shared: shared.map(findProof) }),
  }));
  const sharedMarks = totals.map(({ shared }) => shared.map((place) => lineIn(proofs.get(place))));
  const upgrades = await upgradesAt(node, way.height);
  const ties = await proveTies(node, totals, way.height);
  const more = booked.length > 0 && { corrections: booked.map(({ place }) => findProof(place)) };
  const signed = await fetchCountersigned(node, facts.account, way.hops);
  const proof = { hops: way.hops, marks: proven, upgrades, ...more, ...signed };
  return {
    sums: provedSums(facts, marks),
    settledMs: findSettledMs(facts, marks),
    ties: ties.map(({ sum }) => sum),
    shared: isSplit ? composeShared(sharedMarks, rowsOf(facts.span), facts.community) : undefined,
    corrections: more ? booked.map((one) => printCorrection(one, facts)) : undefined,
    proof: ties.length === 0 ? proof : { ...proof, ties: ties.map(({ ends }) => ends) },
  };
}

/** Two proofs for each tie over which the household traded, however long the span is. */
async function proveTies(node: Caller, totals: readonly TotalsOf[], under: bigint) {
  const prove = async (place: string | undefined): Promise<string> =>
    place === undefined
      ? ''
      : (await node.call('event_proof', { place, under: String(under) })).proof;
  const found = [];
  for (const { ties } of totals)
    for (const { tie, place } of ties.at(-1) ?? []) {
      const before = ties[0]?.find((one) => one.tie === tie);
      const ends = { first: await prove(before?.place), last: await prove(place) };
      const last = lineIn(ends.last);
      if (last?.kind !== 'tieTotal') throw nonsense();
      const sum = computeTieSum(lineIn(ends.first || undefined), last);
      if (hasTraded(sum)) found.push({ sum, ends });
    }
  return found;
}

/** Returns nothing unless neighbours have signed a checkpoint below the last header. */
export async function fetchCountersigned(
  node: Caller,
  account: string,
  hops: Hops,
): Promise<Pick<Statement['proof'], 'countersigned'>> {
  const last = hops.at(-1)?.header ?? '';
  if (!supports(decodeHeader(givenBytes(last))?.version ?? 0, 'countersign')) return {};
  const { height, signatures } = await node.call('chain_countersignatures', { account });
  const from = standing(last);
  if (height === undefined || BigInt(height) >= BigInt(from.fromHeight)) return {};
  const asked = { toHeight: from.fromHeight, ancestorHeight: height, ...from };
  const { ancestor } = await node.call('light_path', asked).catch((error: unknown) => {
    if (isPruned(error)) return { ancestor: undefined };
    throw error;
  });
  return ancestor ? { countersigned: { signatures, ...ancestor } } : {};
}

export async function upgradesAt(node: Caller, height: bigint) {
  const { kind, key } = UPGRADES_LEAF;
  const asked = { kind: String(kind), key: toHex(key), height: String(height) };
  const { value, proof } = await node.call('proof_get', asked);
  return { value: value ?? '', proof };
}

/** Chains of older rules have no totals: the node adds up what it has, and nothing proves it. */
async function told(node: Caller, facts: Facts, edges: readonly bigint[]): Promise<Figured> {
  const rows: Sum[] = [];
  let until = 0n;
  for (const [i, to] of edges.slice(1).entries()) {
    const times = { from: String(edges[i]), to: String(to) };
    const bill = await node.call('account_bill', { account: facts.account, ...times });
    rows.push({ ...amountsBy((name) => BigInt(bill[name])), periods: BigInt(bill.periods) });
    until = largest(until, BigInt(bill.until));
  }
  if (until === 0n) throw nothingSettled();
  const { aheadMs } = facts.community;
  const settledUntil = localText(facts.span.zone, Number(until + BigInt(aheadMs)));
  const markets = facts.markets.map(({ id }) => id);
  return {
    sums: { rows, all: added(rows), settledUntil, markets },
    ties: [],
    settledMs: until,
    proof: { hops: [], marks: [] },
  };
}

const nothingSettled = (): ProtocolError =>
  new ProtocolError('NOT_FOUND', 'no delivery period in that time range is settled');

interface TotalsOf {
  readonly market: string;
  /** Their places; empty where nothing was settled before. */
  readonly lines: readonly string[];
  /** The events `tieTotal` beside each of them. */
  readonly ties: readonly TiePlaces[];
  /** The place of the `sharedTotal` event beside each of them, or empty. */
  readonly shared: readonly string[];
  readonly corrections: readonly Booked[];
}

type Booked = NonNullable<ResultOf<'account_totals'>['corrections']>[number];

type TiePlaces = readonly { readonly tie: string; readonly place: string }[];

/** By market: a home may have moved from one to another. */
async function totalsAt(
  node: Caller,
  account: string,
  edges: readonly bigint[],
): Promise<readonly TotalsOf[]> {
  const own = await totalsIn(node, { account, edges });
  const all: TotalsOf[] = [own];
  for (const market of own.markets)
    if (market !== own.market) all.push(await totalsIn(node, { account, edges, market }));
  const moved = all.filter(({ lines }) => lines[0] !== lines.at(-1));
  if (moved.length > 0) return moved;
  throw nothingSettled();
}

interface TotalsQuestion {
  readonly account: string;
  readonly edges: readonly bigint[];
  /** That of its meter unless given. */
  readonly market?: string;
}

async function totalsIn(node: Caller, { account, edges, market }: TotalsQuestion) {
  const lines: string[] = [];
  const ties: TiePlaces[] = [];
  const shared: string[] = [];
  let corrections: readonly Booked[] | undefined;
  let [own, markets] = [market, [] as readonly string[]];
  for (let from = 0; from < edges.length; from += MAX_TOTALS) {
    const at = edges.slice(from, from + MAX_TOTALS).map(String);
    const asked = { account, at, ...(own !== undefined && { market: own }) };
    const found = await node.call('account_totals', asked);
    lines.push(...found.lines.map((line) => line?.place ?? ''));
    ties.push(...found.lines.map((line) => line?.ties ?? []));
    shared.push(...found.lines.map((line) => line?.shared?.place ?? ''));
    [own, markets, corrections] = [found.market, found.markets, found.corrections];
  }
  // Corrections can lie between two pages of times, so they are asked for with the span's ends.
  if (edges.length > MAX_TOTALS && own !== undefined) {
    const at = [String(edges[0]), String(edges.at(-1))];
    corrections = (await node.call('account_totals', { account, at, market: own })).corrections;
  }
  return { market: own ?? '', markets, lines, ties, shared, corrections: corrections ?? [] };
}

const newestOf = (places: readonly string[]): bigint =>
  places.reduce((most, place) => largest(most, BigInt(place.split(':')[0] ?? 0)), 0n);

type Hops = ResultOf<'light_path'>['hops'];

/** How long beyond `maxIdleMs` the next block may take, and how often it is asked for. */
const PATIENCE_MS = 60_000;
const PAUSE_MS = 300;
const pause = (): Promise<void> => new Promise((done) => setTimeout(done, PAUSE_MS));

/** From genesis to a header above a height: only a newer one proves what stands in a block. */
export async function wayBeyond(
  node: Caller,
  { chainId }: Pick<Community, 'chainId'>,
  height: bigint,
): Promise<{ readonly hops: Hops; readonly height: bigint }> {
  let idleMs: number | undefined;
  for (let waited = 0; waited < PATIENCE_MS + (idleMs ?? 0); waited += PAUSE_MS) {
    const hops: Hops[number][] = [];
    let [from, tip] = [{ fromHeight: '0', fromHash: chainId }, 1n];
    while (BigInt(from.fromHeight) < tip) {
      const found = await node.call('light_path', from);
      const last = found.hops.at(-1);
      if (last === undefined) break;
      hops.push(...found.hops);
      tip = BigInt(found.at.height);
      from = standing(last.header);
    }
    if (BigInt(from.fromHeight) > height) return { hops, height: BigInt(from.fromHeight) };
    idleMs ??= Number((await node.call('chain_parameters', {})).consensus.maxIdleMs);
    await pause();
  }
  throw new ProtocolError('NOT_READY', 'no newer block has arrived: try again in a moment');
}

function standing(hex: string): { fromHeight: string; fromHash: string } {
  const bytes = givenBytes(hex);
  const header = decodeHeader(bytes);
  if (header === undefined) throw nonsense();
  return { fromHeight: String(header.height), fromHash: toHex(headerHash(bytes)) };
}

/** By place; rows without a settled period have the same one. */
async function proofsOf(
  node: Caller,
  places: readonly string[],
  under: bigint,
): Promise<ReadonlyMap<string, string>> {
  const proofs = new Map<string, string>();
  for (const place of new Set(places)) {
    const { proof } = await node.call('event_proof', { place, under: String(under) });
    proofs.set(place, proof);
  }
  return proofs;
}

function lineIn(proof: string | undefined): NamedLine | undefined {
  if (proof === undefined) return undefined;
  const decoded = decodeEventProof(givenBytes(proof));
  const line = decoded && readLine(decoded.line);
  if (line === undefined) throw nonsense();
  return line;
}

interface Traded {
  readonly facts: Facts;
  readonly edges: readonly bigint[];
  readonly sum: Sum;
}

async function neighboursOf(
  node: Caller,
  { facts, edges, sum }: Traded,
): Promise<readonly Neighbour[]> {
  const sums = new Map<string, Dealt>();
  const span = { account: facts.account, from: String(edges[0]), to: String(edges.at(-1)) };
  for (let cursor: string | undefined, isMore = true; isMore; isMore = cursor !== undefined) {
    const found = await node.call('account_neighbours', {
      ...span,
      ...(cursor !== undefined && { cursor }),
    });
    for (const one of found.neighbours) addDealt(sums, one);
    cursor = found.cursor;
  }
  const names = new Map<string, string>();
  for (const account of sums.keys()) {
    const found = await node.call('account_get', { account }).catch((error: ProtocolError) => {
      // The chain has forgotten a neighbour who left.
      if (error.code !== 'NOT_FOUND') throw error;
    });
    names.set(account, found?.nickname ?? '');
  }
  const moneyDecimals = Number(facts.community.moneyDecimals);
  return neighbourRows(sum, { dealt: [...sums.values()], names, moneyDecimals });
}

function addDealt(
  sums: Map<string, Dealt>,
  { account, shared, ...more }: ResultOf<'account_neighbours'>['neighbours'][number],
): void {
  const known = sums.get(account);
  const plus = (name: keyof typeof more): bigint => (known?.[name] ?? 0n) + BigInt(more[name]);
  const plusShared = (name: keyof Dealt['shared']): bigint =>
    (known?.shared ?? NOTHING_SHARED)[name] + BigInt(shared?.[name] ?? 0);
  sums.set(account, {
    ...{ account, soldWh: plus('soldWh'), soldFor: plus('soldFor'), soldMoney: plus('soldMoney') },
    ...{ boughtWh: plus('boughtWh'), boughtFor: plus('boughtFor') },
    boughtMoney: plus('boughtMoney'),
    shared: {
      soldWh: plusShared('soldWh'),
      soldMoney: plusShared('soldMoney'),
      boughtWh: plusShared('boughtWh'),
      boughtMoney: plusShared('boughtMoney'),
    },
  });
}
