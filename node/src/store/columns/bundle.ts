// A bundle of blocks in columns (decision 0038). It has three tables, which are unpacked separately
// and only as far as a reader needs: headers with certificates, transactions, and receipts.
import { setImmediate as pause } from 'node:timers/promises';
import { present } from '../../../../core/src/assert.js';
import {
  blockField,
  commitHashOf,
  decodeBlock,
  decodeReceipts,
  receiptsField,
} from '../../../../core/src/block.js';
import { decode, encode, record, str } from '../../../../core/src/codec/codec.js';
import { hash } from '../../../../core/src/fields.js';
import type { Hash } from '../../../../core/src/hash.js';
import { decodeHeader, headerHash } from '../../../../core/src/header.js';
import { txIdOf } from '../../../../core/src/tx.js';
import type { BlockParts, Bundle } from '../parts.js';
import { Column } from './column.js';
import { ACCOUNT_BYTES } from './form.js';
import { AccountList, RowReader, RowWriter } from './rows.js';
import { isSealed, Seals } from './seals.js';
import { extendRecord } from '../../../../core/src/codec/extend.js';

/** The first byte. No Brotli stream, and so no bundle of the older format, begins with it. */
export const COLUMNS_MARK = 0x11;
/** Part of the format: a reader looks so far back for the bundle of a height. */
export const COLUMN_BLOCKS = 512;
const [HAS_BODY, HAS_COMMITTEE, HAS_RECEIPTS] = [1, 2, 4];

const HEAD_FIELDS = { id: hash, code: str(32) };
const receiptHead = extendRecord(
  record('receipt head', HEAD_FIELDS),
  record('receipt head', { ...HEAD_FIELDS, secret: hash }),
  'secret',
);

function unpackParts(parts: BlockParts) {
  const block = parts.block && present(decodeBlock(parts.block), 'a stored block decodes');
  const receipts = parts.receipts && present(decodeReceipts(parts.receipts, true), 'receipts');
  const header = present(block?.header ?? parts.header, 'a stored block has its header');
  return { ...parts, block, header, receipts };
}
type Unpacked = ReturnType<typeof unpackParts>;

function writeRows(table: RowWriter, rows: readonly Uint8Array[], omit?: Uint8Array): void {
  table.counts.putCount(rows.length);
  for (const row of rows) table.write(row, omit);
}

function readRows(table: RowReader): readonly Uint8Array[] {
  const rows: Uint8Array[] = [];
  for (let left = table.counts.takeCount(); left > 0; left--) rows.push(table.read());
  return rows;
}

function writeHead(table: RowWriter, one: Unpacked): void {
  const { block, header, certificate, committeeCertificate: committee, receipts } = one;
  table.counts.put(
    (block ? HAS_BODY : 0) | (committee ? HAS_COMMITTEE : 0) | (receipts ? HAS_RECEIPTS : 0),
  );
  if (block !== undefined) {
    table.write(block.parentCertificate);
    table.addKnown(commitHashOf(block.parentCertificate));
    writeRows(table, block.systemTxs);
  }
  table.write(header);
  table.addKnown(headerHash(header));
  table.write(certificate);
  if (committee !== undefined) table.write(committee);
}

function readHead(table: RowReader) {
  const flags = table.counts.take();
  const parentCertificate = flags & HAS_BODY ? table.read() : undefined;
  if (parentCertificate !== undefined) table.addKnown(commitHashOf(parentCertificate));
  const body = parentCertificate && { parentCertificate, systemTxs: readRows(table) };
  const header = table.read();
  table.addKnown(headerHash(header));
  const certificate = table.read();
  const committeeCertificate = flags & HAS_COMMITTEE ? table.read() : undefined;
  return { body, header, certificate, committeeCertificate, hasReceipts: flags & HAS_RECEIPTS };
}

/** The last receipts are those of the transactions, whose ids the block gives again. */
function writeReceipts(table: RowWriter, { block, receipts = [] }: Unpacked): void {
  const first = receipts.length - (block?.txs.length ?? 0);
  table.counts.putCount(receipts.length);
  receipts.forEach((receipt, i) => {
    const tx = block?.txs[i - first];
    const id = block && tx && txIdOf(block.head.chainId, tx);
    table.write(encode(receiptHead, receipt), id);
    writeRows(table, receipt.lines, id);
  });
}

/** The lines of a receipt are the rows after its head. */
function unpackReceipts(table: RowReader) {
  const receipts: { head: number; lines: number; holes: Uint8Array[] }[] = [];
  for (let left = table.counts.takeCount(); left > 0; left--) {
    const holes: Uint8Array[] = [];
    const [head, lines] = [table.unpack(holes), table.counts.takeCount()];
    for (let line = 0; line < lines; line++) table.unpack(holes);
    receipts.push({ head, lines, holes });
  }
  return receipts;
}

/** A receipt sorts its lines by account, so numbers in that order rise in small steps. */
async function numberAccounts(blocks: readonly Unpacked[]): Promise<AccountList> {
  const ids = new Set<string>();
  for (const { receipts = [] } of blocks) {
    for (const { lines } of receipts)
      for (const line of lines) {
        const at = line.indexOf(0xc4) + 2;
        if (line[at - 1] !== ACCOUNT_BYTES || at + ACCOUNT_BYTES > line.length) continue;
        ids.add(Buffer.from(line.buffer, line.byteOffset + at, ACCOUNT_BYTES).toString('latin1'));
      }
    await pause();
  }
  const accounts = new AccountList();
  for (const id of [...ids].sort()) accounts.findNumber(id);
  return accounts;
}

const readChainId = (header: Uint8Array | undefined): Hash =>
  present(header && decodeHeader(header), 'a stored header decodes').chainId;

/** Pauses after each block, so that consensus does not wait for a whole bundle. */
export async function packColumns(parts: readonly BlockParts[]): Promise<Uint8Array> {
  const blocks: Unpacked[] = [];
  const seals = new Seals(readChainId(parts[0] && unpackParts(parts[0]).header));
  for (const one of parts) {
    blocks.push(unpackParts(one));
    for (const tx of blocks.at(-1)?.block?.txs ?? []) seals.note(tx);
    await pause();
  }
  const accounts = await numberAccounts(blocks);
  const [heads, txs] = [new RowWriter(accounts), new RowWriter(accounts)];
  const receipts = new RowWriter(accounts, true);
  for (const one of blocks) {
    writeHead(heads, one);
    writeRows(txs, one.block?.txs.map((tx) => seals.toggle(tx)) ?? []);
    writeReceipts(receipts, one);
    await pause();
  }
  const out = new Column();
  out.put(COLUMNS_MARK);
  out.putCount(blocks.length);
  out.putSized(accounts.ids.written);
  for (const table of [heads, txs, receipts]) out.putSized(await table.pack());
  return out.written;
}

/** Reads a table block by block, up to the one that is asked for. */
class LazyTable<T> {
  readonly #blocks: T[] = [];
  readonly #open: () => RowReader;
  readonly #read: (table: RowReader) => T;
  #table: RowReader | undefined;

  constructor(open: () => RowReader, read: (table: RowReader) => T) {
    this.#open = open;
    this.#read = read;
  }

  get isOpen(): boolean {
    return this.#table !== undefined;
  }

  get table(): RowReader {
    this.#table ??= this.#open();
    return this.#table;
  }

  at(place: number): T {
    while (this.#blocks.length <= place) this.#blocks.push(this.#read(this.table));
    return this.#blocks[place] as T;
  }

  /** Reads the next block, unless the one at `place` is read. */
  findStep(place: number): (() => void) | undefined {
    return this.#blocks.length <= place ? () => this.at(this.#blocks.length) : undefined;
  }
}

export class ColumnBundle implements Bundle {
  readonly length: number;
  readonly #heads: LazyTable<ReturnType<typeof readHead>>;
  readonly #storedTxs: LazyTable<readonly Uint8Array[]>;
  readonly #storedReceipts: LazyTable<ReturnType<typeof unpackReceipts>>;
  readonly #txs: (readonly Uint8Array[] | undefined)[] = [];
  readonly #ids: (readonly Uint8Array[] | undefined)[] = [];
  #chainId: Hash | undefined;
  #seals: Seals | undefined;
  /** Blocks whose transactions `#seals` has noted. */
  #noted = 0;

  constructor(packed: Uint8Array) {
    const stored = new Column(packed.subarray(1));
    this.length = stored.takeCount();
    const accounts = stored.takeSized();
    const [heads, txs, receipts] = [stored.takeSized(), stored.takeSized(), stored.takeSized()];
    this.#heads = new LazyTable(() => new RowReader(heads, accounts), readHead);
    this.#storedTxs = new LazyTable(() => new RowReader(txs, accounts), readRows);
    this.#storedReceipts = new LazyTable(
      () => new RowReader(receipts, accounts, true),
      unpackReceipts,
    );
  }

  get isLarge(): boolean {
    return this.#storedTxs.isOpen || this.#storedReceipts.isOpen;
  }

  txIds(place: number): readonly Uint8Array[] {
    this.#chainId ??= readChainId(this.#heads.at(0).header);
    const chainId = this.#chainId;
    this.#ids[place] ??= this.#restoreTxs(place).map((tx) => txIdOf(chainId, tx));
    return this.#ids[place];
  }

  part(place: number, name: keyof BlockParts): Uint8Array | undefined {
    const head = this.#heads.at(place);
    if (name === 'receipts') return head.hasReceipts ? this.#restoreReceipts(place) : undefined;
    if (name !== 'block') return head[name]?.slice();
    const { body, header } = head;
    return body && encode(blockField, { header, txs: this.#restoreTxs(place), ...body });
  }

  findStep(name: keyof BlockParts, place: number): (() => void) | undefined {
    const head = this.#heads.findStep(place);
    if (head !== undefined) return head;
    if (name === 'block') return this.#findTxStep(place);
    if (name !== 'receipts' || !this.#heads.at(place).hasReceipts) return undefined;
    const receipts = this.#storedReceipts.findStep(place);
    if (receipts !== undefined) return receipts;
    // The holes are for the ids of transactions.
    const hasHoles = this.#storedReceipts.at(place).some(({ holes }) => holes.length > 0);
    return hasHoles ? this.#findTxStep(place) : undefined;
  }

  /** A sealed bid may be revealed in any later block. */
  #findTxStep(place: number): (() => void) | undefined {
    const txs = this.#storedTxs.findStep(place);
    if (txs !== undefined || this.#noted === this.length) return txs;
    const hasSeals = this.#storedTxs.at(place).some(isSealed);
    return hasSeals ? () => this.#findSeals(this.#noted + 1) : undefined;
  }

  #restoreTxs(place: number): readonly Uint8Array[] {
    this.#txs[place] ??= this.#storedTxs
      .at(place)
      .map((tx) => (isSealed(tx) ? this.#findSeals().toggle(tx) : tx));
    return this.#txs[place];
  }

  /** The seals, with the transactions of the first `count` blocks at least. */
  #findSeals(count = this.length): Seals {
    this.#seals ??= new Seals(readChainId(this.#heads.at(0).header));
    for (; this.#noted < count; this.#noted++)
      for (const tx of this.#storedTxs.at(this.#noted)) this.#seals.note(tx);
    return this.#seals;
  }

  #restoreReceipts(place: number): Uint8Array {
    const stored = this.#storedReceipts.at(place);
    const { table } = this.#storedReceipts;
    const receipts = stored.map(({ head, lines, holes }, i) => {
      if (holes.length > 0) {
        const id = present(this.txIds(place).at(i - stored.length), 'a hole has its transaction');
        for (const hole of holes.splice(0)) hole.set(id);
      }
      const bytes = table.getRow(head);
      const { id, code, secret } = decode(receiptHead, bytes, { maxBytes: bytes.length });
      return {
        id,
        code,
        secret,
        lines: Array.from({ length: lines }, (_, n) => table.getRow(head + 1 + n)),
      };
    });
    return encode(receiptsField, receipts);
  }
}
