// A sharing community whose documents are sealed and printed, and the tools of somebody who forges
// its PDFs.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { deflateSync } from 'node:zlib';
import { PNG } from 'pngjs';
import type { BillingDocument, Printable } from '../../bills/src/document/model.js';
import { openPrinter } from '../../community/src/billing/printable.js';
import { sealDocuments } from '../../community/src/billing/seals.js';
import { type PdfObject, readObjects } from '../../community/src/invoicePdf/objects.js';
import { listDocuments } from '../../community/src/invoices/documents.js';
import { writeCommunity, writeLogo } from '../../community/src/register/community.js';
import { COMMUNITY, createLogo } from '../../community/test/printables.js';
import * as verifyCommand from '../src/commands/verify.js';
import { type Ran, runCommand } from './run.js';
import { FLAT_TARIFF, SharingCommunity } from './sharingCommunity.js';

export const TARIFF = FLAT_TARIFF.replace('\n', '\nvat = "20"\ncreditVat = "13"\n');

export class SealedCommunity {
  readonly base: SharingCommunity;
  readonly genesis: string;

  private constructor(base: SharingCommunity) {
    this.base = base;
    this.genesis = base.write(JSON.stringify(base.genesis), 'json');
  }

  /** Member 2 also generates. Run 1 is the first two days of April. */
  static async start(language: 'en' | 'zh' = 'en'): Promise<SealedCommunity> {
    const members = [['1C'], ['2C', '2G'], ['3C'], []];
    const community = new SealedCommunity(
      await SharingCommunity.start({ members, tariff: TARIFF, currency: 'EUR' }),
    );
    const { register } = community.base;
    const { address, country, vatId, iban } = COMMUNITY;
    writeCommunity(register, { address, country, vatId, iban, language, footer: 'Thank you.' });
    writeLogo(register, PNG.sync.write(createLogo()));
    community.importDay('2025-04-01');
    await community.close('2025-04-02');
    return community;
  }

  get office() {
    const { register, actor } = this.base;
    return { register, client: actor.client, openCentre: async () => actor };
  }

  importDay(day: string): void {
    const kwh = { '1C': '50', '2C': '10', '2G': '70', '3C': '30' };
    this.base.import(
      ...Object.entries(kwh).map(([point, noon]) => ({ day, point, kwh: { 12: noon } })),
    );
  }

  /** Closes one more day, and returns the run's corrections. */
  async close(day: string): Promise<Printable[]> {
    this.importDay(day);
    const { run } = await this.base.close(day);
    assert.equal(await sealDocuments(this.office), undefined);
    return (await this.print(run)).filter(
      ({ proof }) => proof?.kind === 'bill' && proof.bill.invoice.kind === 'correction',
    );
  }

  async print(run: number): Promise<Printable[]> {
    const printer = await openPrinter(this.office, run);
    return Promise.all(listDocuments(this.base.register, { run }).map(printer.load));
  }

  /** The options that name this community's node as a neighbour's. */
  get rpc(): string[] {
    const [{ rpc }] = JSON.parse(readFileSync(this.base.node.file('endpoints.json'), 'utf8'));
    return ['--rpc', rpc, '--token', 'home'];
  }

  verify(file: Uint8Array | string, ...options: string[]): Promise<Ran> {
    const path = this.base.node.file('given');
    writeFileSync(path, file);
    return runCommand([verifyCommand], ['verify', path, '--genesis', this.genesis, ...options]);
  }
}

export const changeDocument = (
  printable: Printable,
  change: Partial<BillingDocument>,
): Printable => ({ ...printable, document: { ...printable.document, ...change } });

/** Writes a PDF again with a right table of offsets, and with another level of compression. */
export async function rewritePdf(
  pdf: Uint8Array,
  change: (object: PdfObject) => PdfObject = (object) => object,
): Promise<Buffer> {
  const { frame, objects } = (await readObjects(pdf)) ?? assert.fail('not as PDFKit writes it');
  const headerBytes = frame.indexOf('<<');
  let text = Buffer.from(pdf.subarray(0, headerBytes)).toString('latin1');
  const offsets: string[] = [];
  const given = Buffer.from(pdf).toString('latin1');
  for (const object of objects) {
    const { id, head, stream } = change(object);
    offsets[id - 1] = `${String(text.length).padStart(10, '0')} 00000 n \n`;
    if (stream === undefined) {
      // A string may hold any byte, which the reader's decoding does not give back.
      const from = given.indexOf(`\n${id} 0 obj\n`) + `\n${id} 0 obj\n`.length;
      const kept = head === object.head ? given.slice(from, from + head.length) : head;
      text += `${id} 0 obj\n${kept}\nendobj\n`;
      continue;
    }
    const packed = Buffer.from(
      head.includes('FlateDecode') ? deflateSync(stream, { level: 9 }) : stream,
    );
    const sized = head.replace('\n/Length\n', `\n/Length ${packed.length}\n`);
    text += `${id} 0 obj\n${sized}\nstream\n${packed.toString('latin1')}\nendstream\nendobj\n`;
  }
  const table = `xref\n0 ${offsets.length + 1}\n0000000000 65535 f \n${offsets.join('')}`;
  const trailer = `trailer\n${frame.slice(headerBytes)}\nstartxref\n${text.length}\n%%EOF\n`;
  return Buffer.from(text + table + trailer, 'latin1');
}

/** The page of one PDF around the attachments of another. */
export async function swapPage(page: Uint8Array, attached: Uint8Array): Promise<Buffer> {
  const isFile = ({ head }: PdfObject): boolean => head.includes('/Type /EmbeddedFile');
  const files = (await readObjects(attached))?.objects.filter(isFile) ?? [];
  return rewritePdf(page, (one) => (isFile(one) ? { ...(files.shift() ?? one), id: one.id } : one));
}
