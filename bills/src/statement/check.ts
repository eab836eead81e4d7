// Whether a statement says what the chain proves (light-clients 4.7): without any node, by the
// genesis file or by one header that its reader trusts. What differs is named: field, day, what it
// says and what is proved.
import { present } from '../../../core/src/assert.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, type Header, headerHash } from '../../../core/src/header.js';
import { printAccount } from '../../../core/src/ids.js';
import { type NamedLine, readLine } from '../../../core/src/line.js';
import type { TrustedHeader } from '../../../light/src/believe.js';
import { verifyEventProof } from '../../../light/src/event.js';
import { follow, type Hop, lasting, type SignedHeader } from '../../../light/src/follow.js';
import {
  compose,
  edgesOf,
  lateIn,
  type Marks,
  numberOf,
  periodIn,
  provedSums,
  sumBetween,
} from './compose.js';
import {
  bytesOf,
  type Community,
  type Fault,
  hopsOf,
  readStatement,
  type Statement,
  type Tariff,
  type Told,
} from './form.js';
import { localText, type RowOf, rowsOf } from './span.js';
import { verifyBalance } from './balance.js';
import { provedSince } from './begin.js';
import { verifyCorrections } from './corrections.js';
import { neighbourFaults } from './neighbours.js';
import { checkPrices } from './prices.js';
import { verifyShared } from './shared.js';
import { verifyTies } from './ties.js';

/** What the reader has, and no node can change. */
export interface KnownGenesis {
  readonly chainId: Hash;
  readonly genesis: TrustedHeader;
  readonly trustingPeriodMs: number;
  /** Chain ms. */
  readonly now: bigint;
  /** What the genesis file says. */
  readonly community: Community;
  readonly markets: readonly Tariff[];
  /** The accounts of its centres, to which households transfer their payouts. */
  readonly centres: readonly string[];
  /** The chain has kept running totals from its beginning. */
  readonly isWhole: boolean;
  /** By market: whether it pays for contracted rather than delivered energy. */
  readonly paysByContract: ReadonlyMap<string, boolean>;
}

/** Of whoever has no genesis file: the hash of one header that is on the way in the file. */
export interface KnownHeader {
  readonly header: Uint8Array;
}

export interface Checked {
  readonly statement: Statement;
  /** What it would have to say. */
  readonly proved: Told;
  readonly faults: readonly Fault[];
  /** Markets whose grid charge could not be recomputed. */
  readonly unpriced: readonly string[];
  /** Under which everything is proved. */
  readonly header: Header;
  readonly hash: Hash;
  /** Validators that signed it. */
  readonly signers: number;
}

/** Throws FILE_FORMAT, BAD_PROOF, and the codes of light-clients 3.4 where nothing is proved. */
export function checkStatement(json: unknown, known: KnownGenesis | KnownHeader): Checked {
  const statement = readStatement(json);
  if (statement.proof.marks.length === 0)
    throw new ProtocolError(
      'BAD_PROOF',
      'this statement is unverified: it came from a node without proofs',
    );
  const { chainId } = statement.community;
  const way = verifyHeaders({ what: 'statement', chainId, hops: statement.proof.hops }, known);
  const { header } = way;
  const rows = rowsIn(statement);
  const marks = statement.proof.marks.map(({ market, lines }, place): Marks => {
    if (lines.length !== rows.length + 1)
      throw new ProtocolError('BAD_PROOF', `proof.marks.${place}: expected one entry for each row`);
    return {
      market,
      lines: lines.map((hex, i) => provedLine(header, { hex, market, row: rows[i] })),
    };
  });
  if (statement.rows.length !== rows.length)
    throw new ProtocolError(
      'FILE_FORMAT',
      `rows: found ${statement.rows.length}, expected ${rows.length}`,
    );
  checkOrder(marks);
  checkTimes(statement, rows, marks);
  if (!('genesis' in known && known.isWhole)) checkBegin(statement, rows, header);
  const facts = { ...statement, ...factsOf(statement, { known, marks }) };
  const ties = verifyTies(facts, { header, marks });
  const shared = verifyShared(facts, { header, marks, rows });
  const corrections = verifyCorrections(facts, { header, marks });
  const billed = compose({ ...facts, ties, shared, corrections }, provedSums(facts, marks));
  const centres = 'genesis' in known ? known.centres : undefined;
  const balance = verifyBalance({ ...statement, ...billed }, header, centres);
  const proved = balance === undefined ? billed : { ...billed, balance };
  const prices = checkPrices(
    statement,
    marks,
    'genesis' in known ? known.paysByContract : undefined,
  );
  const faults = [...differences(statement, proved), ...neighbourFaults(proved), ...prices.faults];
  return { statement, proved, faults, unpriced: prices.unpriced, ...way };
}

export type Way = Pick<Checked, 'header' | 'hash' | 'signers'>;

interface GivenWay {
  /** What messages call the file. */
  readonly what: string;
  readonly chainId: string;
  readonly hops: Statement['proof']['hops'];
}

/** Returns the last header of a file, under which its proofs must hold. */
export const verifyHeaders = (given: GivenWay, known: KnownGenesis | KnownHeader): Way =>
  'genesis' in known ? fromGenesis(given, known) : fromHeader(given, known);

/** Keys of validators that have left are watched by nobody: see light-clients 4.4. */
function fromGenesis(given: GivenWay, known: KnownGenesis): Way {
  const { chainId, genesis, now, trustingPeriodMs } = known;
  if (!equalBytes(bytesOf(given.chainId, 'community.chainId'), chainId))
    throw new ProtocolError(
      'WRONG_CHAIN',
      `this ${given.what} is for a different chain than the genesis file`,
    );
  const hops = hopsOf(given.hops);
  const options = { chainId, trustingPeriodMs: BigInt(trustingPeriodMs) };
  const way = follow(genesis, hops, now, lasting(genesis, hops, options));
  if (way.code === 'TRUST_EXPIRED') throw new ProtocolError(way.code, describeExpiry(hops));
  if (way.code !== 'ok')
    throw new ProtocolError(way.code, `proof.hops.${way.hop}: this header failed verification`);
  return wayTo(way.believed.at(-1) ?? noHeader());
}

function describeExpiry(hops: readonly Hop[]): string {
  const { header } = hops.at(-1) ?? noHeader();
  return (
    'the validators have changed, and the genesis file is too old to vouch for the new ones. Ask ' +
    `a validator other than the operator for the hash of block ${decodeHeader(header)?.height}, ` +
    'and give it to busbar verify with --header HASH'
  );
}

const wayTo = ({ header, hash, signers }: SignedHeader): Way => ({
  ...{ header, hash, signers: signers.length },
});

const noHeader = (): never => {
  throw new ProtocolError('BAD_PROOF', 'proof.hops: no block header is included');
};

function fromHeader(given: GivenWay, { header: wanted }: KnownHeader): Way {
  const hops = hopsOf(given.hops);
  const place = hops.findIndex(({ header }) => equalBytes(headerHash(header), wanted));
  const hop = hops[place];
  const header = hop && decodeHeader(hop.header);
  if (hop === undefined || header === undefined)
    throw new ProtocolError(
      'NOT_FOUND',
      `the ${given.what}'s proof does not include the header that you trust`,
    );
  if (toHex(header.chainId) !== given.chainId)
    throw new ProtocolError(
      'WRONG_CHAIN',
      `this ${given.what} is for a different chain than the trusted header`,
    );
  // Its hash says which validators there were: they, too, have to have signed it.
  const before = {
    ...{ height: header.height - 1n, time: header.time - 1n },
    ...{ hash: header.parentHash, nextSet: hop.set },
  };
  const rest = hops.slice(place);
  const now = decodeHeader(present(rest.at(-1), 'there are hops').header)?.time ?? 0n;
  // As long as the same validators sign: of others the reader knows nothing.
  const options = lasting(before, rest, { chainId: header.chainId, trustingPeriodMs: 0n });
  const way = follow(before, rest, now, options);
  if (way.code !== 'ok')
    throw new ProtocolError(way.code, 'proof.hops: the headers failed verification');
  return wayTo(present(way.believed.at(-1), 'there are hops'));
}

/** As many as there are proofs; where the span says otherwise, it is the span that was changed. */
function rowsIn({ span, rows: told, proof }: Statement): readonly RowOf[] {
  const rows = spanRows(span);
  const count = (proof.marks[0]?.lines.length ?? told.length + 1) - 1;
  if (rows.length === count) return rows;
  const [first, last] = [told[0]?.of, told.at(-1)?.of];
  throw new ProtocolError(
    'BAD_PROOF',
    `span: the statement claims ${span.from} to ${span.to}, but its proofs cover ${first} to ` +
      `${last}`,
    { field: 'span', says: `${span.from} ${span.to}`, proved: `${first} ${last}` },
  );
}

function spanRows(span: Statement['span']): readonly RowOf[] {
  try {
    return rowsOf(span);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new ProtocolError('FILE_FORMAT', `span: ${error.message}`, { field: 'span' });
  }
}

interface GivenLine {
  readonly hex: string;
  readonly market: string;
  /** The row that begins with it; undefined: it ends the last one. */
  readonly row: RowOf | undefined;
}

function provedLine(header: Header, { hex, market, row }: GivenLine): NamedLine | undefined {
  if (hex === '') return undefined;
  const where = row === undefined ? 'the end' : `the beginning of ${row.of}`;
  const event = verifyEventProof(header, bytesOf(hex, `proof of ${where}`));
  const line = event.code === 'ok' ? readLine(event.line) : undefined;
  if (line?.kind === 'total' && line.fields.market === market) return line;
  throw new ProtocolError('BAD_PROOF', `the proof for ${where} does not match a signed header`, {
    row: row?.of ?? '',
  });
}

/**
 * Whether each market counts once, and something was settled in it: lines that are left out would
 * prove of any home that it used nothing.
 */
function checkOrder(marks: readonly Marks[]): void {
  const isRising = ({ lines }: Marks): boolean => {
    const numbers = lines.map(numberOf);
    const isInOrder = numbers.every((number, i) => i === 0 || number >= (numbers[i - 1] ?? 0n));
    return isInOrder && (numbers.at(-1) ?? 0n) > (numbers[0] ?? 0n);
  };
  const markets = new Set(marks.map(({ market }) => market));
  if (markets.size === marks.length && marks.every(isRising)) return;
  throw new ProtocolError(
    'BAD_PROOF',
    'proof.marks: expected consecutive events, once for each market',
  );
}

/**
 * Whether the lines are those of the times that the rows name. A row has at most as many settled
 * periods as fit between its beginning and the end of its newest one: an older line in place of the
 * right one moves periods from one row to the next, and is found by that. Those that an outage held
 * up are counted apart.
 */
function checkTimes(statement: Statement, rows: readonly RowOf[], marks: readonly Marks[]): void {
  const { community, markets, span } = statement;
  const edges = edgesOf(rows, community);
  for (const { market, lines } of marks) {
    const periodMs = BigInt(markets.find(({ id }) => id === market)?.periodMs ?? noMarket(market));
    for (const [i, row] of rows.entries()) {
      const [older, newer] = [lines[i], lines[i + 1]];
      const { periods } = sumBetween(older, newer);
      const inTime = periods - lateIn(newer) + lateIn(older);
      if (newer === undefined && older === undefined) continue;
      const [from, to] = [edges[i] as bigint, edges[i + 1] as bigint];
      const newest = newer === undefined ? -1n : periodIn(newer);
      const room = newest + 1n - (from + periodMs - 1n) / periodMs;
      if (newest * periodMs < to && periods >= 0n && (inTime === 0n || inTime <= room)) continue;
      const end = Number((newest + 1n) * periodMs + BigInt(community.aheadMs));
      const proved = localText(span.zone, end);
      throw new ProtocolError(
        'BAD_PROOF',
        `${row.of}: its proof is for a different time: ${proved}`,
        {
          ...{ row: row.of, field: 'of', proved },
        },
      );
    }
  }
}

function checkBegin({ community, proof }: Statement, rows: readonly RowOf[], header: Header): void {
  const sinceMs = provedSince(header, proof.upgrades);
  const [fromMs = 0n] = edgesOf(rows, community);
  if (sinceMs === 0n || fromMs >= sinceMs) return;
  const since = localText('UTC', Number(sinceMs + BigInt(community.aheadMs)));
  throw new ProtocolError(
    'BAD_PROOF',
    `span: the statement begins before ${since} UTC, when the chain started to keep running totals`,
    { field: 'span', proved: since },
  );
}

const noMarket = (id: string): never => {
  throw new ProtocolError('FILE_FORMAT', `markets: ${id.slice(0, 40)} is missing`);
};

interface Proven {
  readonly known: KnownGenesis | KnownHeader;
  readonly marks: readonly Marks[];
}

const pick = ({ community, markets }: Statement) => ({ community, markets });

/** What is not in the totals: by the lines, and by the genesis file where there is one. */
function factsOf(statement: Statement, { known, marks }: Proven) {
  const lines = marks.flatMap((of) => of.lines).filter((line) => line !== undefined);
  const [account = statement.account, ...others] = new Set(
    lines.map((line) => printAccount(line.account)),
  );
  if (others.length > 0)
    throw new ProtocolError('BAD_PROOF', 'proof.marks: the entries belong to more than one home');
  if (!('genesis' in known)) return { account, ...pick(statement) };
  const isKnown = (id: string): boolean => known.markets.some((market) => market.id === id);
  // A market that was opened later is in no genesis file: its name is in the proofs.
  const opened = statement.markets.filter(({ id }) => !isKnown(id));
  return { account, community: known.community, markets: [...known.markets, ...opened] };
}

/** Each text of the statement that is another one than what is proved. */
function differences(statement: Statement, proved: Told): readonly Fault[] {
  const faults: Fault[] = [];
  const compare = (says: object, is: object, { row, under = '' }: Where): void => {
    for (const [name, value] of Object.entries(is)) {
      const said = (says as Readonly<Record<string, unknown>>)[name];
      if (typeof value === 'object') continue;
      if (said === value) continue;
      const field = `${under}${name}`;
      faults.push({ ...(row !== undefined && { row }), field, says: String(said), proved: value });
    }
  };
  compare(statement, proved, {});
  compare(statement.community, proved.community, { under: 'community.' });
  const [markets, own] = [statement, proved].map((of) => of.markets.map(({ id }) => id).join(' '));
  if (markets !== own) faults.push({ field: 'markets', says: markets ?? '', proved: own ?? '' });
  proved.markets.forEach((market, i) => {
    const told = statement.markets[i];
    // Prices that have changed are in no genesis file, and the bill is proved without them.
    const { retail: _, feedIn: __, ...fixed } = market;
    const isVaried = told?.retail === '' && told.feedIn === '';
    compare(told ?? {}, isVaried ? fixed : market, { under: `markets.${i}.` });
  });
  compare(statement.sum, proved.sum, {});
  proved.ties?.forEach((tie, i) => {
    compare(statement.ties?.[i] ?? {}, tie, { under: `ties.${i}.` });
  });
  proved.corrections?.forEach((one, i) => {
    compare(statement.corrections?.[i] ?? {}, one, { under: `corrections.${i}.` });
  });
  compare(statement.balance ?? {}, proved.balance ?? {}, { under: 'balance.' });
  proved.balance?.movements.forEach((one, i) => {
    compare(statement.balance?.movements[i] ?? {}, one, { under: `balance.movements.${i}.` });
  });
  compare(statement.shared?.sum ?? {}, proved.shared?.sum ?? {}, { under: 'shared.' });
  proved.shared?.rows.forEach((row, i) => {
    compare(statement.shared?.rows[i] ?? {}, row, { row: row.of, under: 'shared.' });
  });
  proved.rows.forEach((row, i) => {
    compare(statement.rows[i] ?? {}, row, { row: row.of });
  });
  return faults;
}

interface Where {
  readonly row?: string;
  /** Before the name of the field. */
  readonly under?: string;
}
