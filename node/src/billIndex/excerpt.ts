// An excerpt of a block: its header, and the lines that statements prove with the hashes that lead
// from them to the header. The lines lie in pages, so a household reads one page and not the block.
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { present } from '../../../core/src/assert.js';
import type { Receipt } from '../../../core/src/block.js';
import { compareBytes, concatBytes, u32be, u64be } from '../../../core/src/bytes.js';
import {
  bin,
  decode,
  encode,
  type Field,
  list,
  record,
  str,
  u32,
} from '../../../core/src/codec/codec.js';
import type { BlockEventProof } from '../../../core/src/eventProof.js';
import { hash } from '../../../core/src/fields.js';
import { HASH_BYTES, type Hash } from '../../../core/src/hash.js';
import { ACCOUNT_ID_BYTES, type AccountId } from '../../../core/src/ids.js';
import { innerHash, listRoot, pathBy } from '../../../core/src/merkle.js';
import { BILL_KINDS, isLineOf, listReceiptLeaves } from '../../../core/src/receipt.js';
import type { PlacedLine } from '../../../rpc/src/methods/view.js';
import type { BillRecords } from '../store/billRecords.js';
import { Column } from '../store/columns/column.js';
import { seal } from '../store/envelope.js';
import { keyIn, SPACE } from '../store/keys.js';
import type { KvWrite } from '../store/kv.js';
import { readAccount } from './accounts.js';
import { extendRecord } from '../../../core/src/codec/extend.js';
import { EVENT_SALT_BYTES, saltEvents } from '../../../core/src/eventSalts.js';

const PAGE_LINES = 64;
/** A page names its first and last account by this many bytes. */
const PREFIX_BYTES = 4;
const MOST = 2 ** 30;
const ANYBODY = new Uint8Array(0);

const bytes = bin({ maxLength: MOST });
const pageHeadField = record('page of an excerpt', {
  from: u32,
  to: u32,
  firstAccount: bytes,
  lastAccount: bytes,
});
const blockField = record('excerpt', {
  header: bytes,
  /** The first step of a path to the `historyRoot` of a later header. */
  nextHash: hash,
  receiptCount: u32,
  receipts: list(
    record('receipt of an excerpt', { index: u32, pages: list(pageHeadField, MOST) }),
    MOST,
  ),
});
const RECEIPT_FIELDS = { id: hash, code: str(32), lineCount: u32, path: list(hash, MOST) };
const receiptField = extendRecord(
  record('path of a receipt', RECEIPT_FIELDS),
  record('path of a receipt', { ...RECEIPT_FIELDS, secret: hash }),
  'secret',
);
const pageField = record('lines of an excerpt', { outerRoots: list(hash, MOST), packed: bytes });

/** The key of a block, of a receipt in it, or of a page by its receipt and first line. */
const createKey = (height: bigint, ...indexes: readonly number[]): Uint8Array =>
  keyIn(SPACE.billExcerpt, concatBytes(u64be(height), ...indexes.map(u32be)));

type Records = Pick<BillRecords, 'read'>;

interface Range {
  readonly from: number;
  readonly to: number;
}

type FindRoot = (from: number, to: number) => Hash;

/** Where the tree of RFC 6962 divides a range. */
const findMiddle = (from: number, to: number): number =>
  from + 2 ** (31 - Math.clz32(to - from - 1));

/** Computes the roots of subtrees, each only once. `findKnown` must know those of single items. */
function createRootFinder(findKnown: (from: number, to: number) => Hash | undefined): FindRoot {
  const roots = new Map<string, Hash>();
  const findRoot: FindRoot = (from, to) => {
    const middle = findMiddle(from, to);
    const root =
      roots.get(`${from}-${to}`) ??
      findKnown(from, to) ??
      innerHash(findRoot(from, middle), findRoot(middle, to));
    roots.set(`${from}-${to}`, root);
    return root;
  };
  return findRoot;
}

const createTree = (items: readonly Uint8Array[]): FindRoot =>
  createRootFinder((from, to) =>
    to - from <= PAGE_LINES ? listRoot(items.slice(from, to)) : undefined,
  );

/** The largest subtrees outside a page. With their roots, its lines give all their own paths. */
function listOuterRanges(page: Range, { from, to }: Range): readonly Range[] {
  if (to <= page.from || from >= page.to) return [{ from, to }];
  if (from >= page.from && to <= page.to) return [];
  const middle = findMiddle(from, to);
  return [
    ...listOuterRanges(page, { from, to: middle }),
    ...listOuterRanges(page, { from: middle, to }),
  ];
}

/** A line begins with the head of its list, its kind, and the head of its account. */
const findAccountStart = (line: Uint8Array): number => (line[0] === 0xdc ? 6 : 4);

function viewAccount(line: Uint8Array | undefined): Uint8Array {
  const bytes = present(line, 'a page has lines');
  const at = findAccountStart(bytes);
  return bytes.subarray(at, at + ACCOUNT_ID_BYTES);
}

type FindNumber = (account: Uint8Array) => number | undefined;

/**
 * Takes the first byte of each line, then the second, and so on, so that equal fields adjoin. An
 * account that has a number is left blank.
 */
function packLines(lines: readonly Uint8Array[], findNumber: FindNumber): Uint8Array {
  const out = new Column();
  const count = lines.length;
  const table = new Uint8Array(Math.max(...lines.map(({ length }) => length)) * count);
  for (const [row, line] of lines.entries()) {
    const number = findNumber(viewAccount(line));
    out.putCount(line.length);
    out.putCount(number === undefined ? 0 : number + 1);
    for (let at = 0; at < line.length; at++) table[at * count + row] = line[at] as number;
    if (number === undefined) continue;
    const from = findAccountStart(line);
    for (let at = from; at < from + ACCOUNT_ID_BYTES; at++) table[at * count + row] = 0;
  }
  out.putBytes(table);
  return deflateRawSync(out.written, { level: 1 });
}

function unpackLines(packed: Uint8Array, count: number, records: Records): readonly Uint8Array[] {
  const stored = new Column(inflateRawSync(packed));
  const rows = Array.from({ length: count }, () => ({
    length: stored.takeCount(),
    number: stored.takeCount() - 1,
  }));
  const table = stored.takeBytes(Math.max(...rows.map(({ length }) => length)) * count);
  return rows.map(({ length, number }, row) => {
    const line = new Uint8Array(length);
    for (let at = 0; at < length; at++) line[at] = table[at * count + row] as number;
    if (number >= 0) viewAccount(line).set(readAccount(records, number));
    return line;
  });
}

/**
 * Each page has lines of one kind, which a receipt sorts by account. A full page is a subtree, so
 * the roots outside it need no line to be hashed again.
 */
function listPages(lines: readonly Uint8Array[]) {
  const pages: { kind: string; from: number; to: number }[] = [];
  for (const [index, line] of lines.entries()) {
    const kind = BILL_KINDS.find((one) => isLineOf(line, one, ANYBODY));
    const last = pages.at(-1);
    if (kind === undefined) continue;
    if (last?.kind === kind && last.to === index && index % PAGE_LINES !== 0) last.to += 1;
    else pages.push({ kind, from: index, to: index + 1 });
  }
  return pages.map(({ from, to }) => ({
    from,
    to,
    firstAccount: viewAccount(lines[from]).subarray(0, PREFIX_BYTES),
    lastAccount: viewAccount(lines[to - 1]).subarray(0, PREFIX_BYTES),
  }));
}

export interface StoredBlock {
  readonly height: bigint;
  readonly header: Uint8Array;
  readonly timeMs: bigint;
  readonly receipts: readonly Receipt[];
}

/** The record of the block comes last, because readers begin with it. */
export function* createExcerpt(
  block: StoredBlock,
  nextHash: Hash,
  findNumber: FindNumber,
): Generator<KvWrite> {
  const { height, header } = block;
  const secret = block.receipts[0]?.secret;
  const events = block.receipts.map(({ lines }) => lines);
  const roots = new Uint8Array(events.length * HASH_BYTES);
  const trees = saltEvents(events, secret).map((items, index) => {
    const findRoot = createTree(items);
    roots.set(findRoot(0, items.length), index * HASH_BYTES);
    return findRoot;
  });
  const leaves = listReceiptLeaves(block.receipts, roots);
  const findReceiptsRoot = createTree(leaves);
  const receipts = [];
  for (const [index, { id, code, lines }] of block.receipts.entries()) {
    const pages = listPages(lines);
    if (pages.length === 0) continue;
    const lineCount = lines.length;
    const findRoot = present(trees[index], 'each receipt has its tree');
    for (const page of pages) {
      const outer = listOuterRanges(page, { from: 0, to: lineCount });
      const outerRoots = outer.map(({ from, to }) => findRoot(from, to));
      const packed = packLines(lines.slice(page.from, page.to), findNumber);
      const key = createKey(height, index, page.from);
      yield seal(key, height, encode(pageField, { outerRoots, packed }));
    }
    const path = pathBy({ index, count: leaves.length }, findReceiptsRoot);
    const receipt = encode(receiptField, { id, code, lineCount, path, secret });
    yield seal(createKey(height, index), height, receipt);
    receipts.push({ index, pages });
  }
  const head = encode(blockField, { header, nextHash, receiptCount: leaves.length, receipts });
  yield seal(createKey(height), height, head);
}

/** Undefined means that there is no such excerpt or line. All methods throw STORE_DAMAGED. */
export class Excerpts {
  readonly #records: Records;

  constructor(records: Records) {
    this.#records = records;
  }

  readBlock(height: bigint) {
    return this.#read(blockField, createKey(height));
  }

  readBillLines(account: AccountId, height: bigint): readonly PlacedLine[] | undefined {
    const block = this.readBlock(height);
    if (block === undefined) return undefined;
    const prefix = account.subarray(0, PREFIX_BYTES);
    const found: PlacedLine[] = [];
    for (const { index: receipt, pages } of block.receipts)
      for (const head of pages) {
        if (compareBytes(prefix, head.firstAccount) < 0) continue;
        if (compareBytes(prefix, head.lastAccount) > 0) continue;
        const page = this.#readPage(createKey(height, receipt, head.from), head);
        if (page === undefined) return undefined;
        for (const [row, bytes] of page.lines.entries())
          if (compareBytes(viewAccount(bytes), account) === 0)
            found.push({ receipt, line: head.from + row, bytes });
      }
    return found;
  }

  proveLine(height: bigint, receiptIndex: number, lineIndex: number): BlockEventProof | undefined {
    const block = this.readBlock(height);
    const pages = block?.receipts.find(({ index }) => index === receiptIndex)?.pages;
    const head = pages?.find(({ from, to }) => from <= lineIndex && lineIndex < to);
    if (block === undefined || head === undefined) return undefined;
    const receipt = this.#read(receiptField, createKey(height, receiptIndex));
    const page = this.#readPage(createKey(height, receiptIndex, head.from), head);
    if (receipt === undefined || page === undefined) return undefined;
    const { secret } = receipt;
    const [items = []] = saltEvents([page.lines], secret, { receiptIndex, lineIndex: head.from });
    const outer = listOuterRanges(head, { from: 0, to: receipt.lineCount });
    const findRoot = createRootFinder((from, to) =>
      from >= head.from && to <= head.to
        ? listRoot(items.slice(from - head.from, to - head.from))
        : page.outerRoots[outer.findIndex((range) => range.from === from && range.to === to)],
    );
    return {
      line: present(page.lines[lineIndex - head.from], 'the page has the line'),
      lineIndex,
      lineCount: receipt.lineCount,
      linePath: pathBy({ index: lineIndex, count: receipt.lineCount }, findRoot),
      txId: receipt.id,
      code: receipt.code,
      receiptIndex,
      receiptCount: block.receiptCount,
      receiptPath: receipt.path,
      header: block.header,
      ...(secret && { salt: items[lineIndex - head.from]?.slice(0, EVENT_SALT_BYTES) }),
    };
  }

  #readPage(key: Uint8Array, { from, to }: Range) {
    const page = this.#read(pageField, key);
    if (page === undefined) return undefined;
    const lines = unpackLines(page.packed, to - from, this.#records);
    return { outerRoots: page.outerRoots, lines };
  }

  #read<T>(field: Field<T>, key: Uint8Array): T | undefined {
    const payload = this.#records.read(key)?.payload;
    return payload && decode(field, payload, { maxBytes: MOST, maxItems: MOST });
  }
}
