// node dist/test/released/recordTemplates.js COMMIT CHECKOUT VERSION
// Freezes a template version: its files in this repository, and the pages that the built checkout
// of the release writes.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { digestSources, listVariations, TEMPLATES_FILE } from './templates.js';

const [release = '', checkout = '', version = ''] = process.argv.slice(2);
const load = (name: string) => import(pathToFileURL(resolve(checkout, 'dist', name)).href);
const { statementPage } = await load('bills/src/statement/page.js');
const { renderBill } = await load('bills/src/sharing/page.js');
const { renderPdf: writePdf } = await load('community/src/invoicePdf/render.js');

const dir = mkdtempSync(join(tmpdir(), 'busbar-keep-'));
try {
  const all = existsSync(TEMPLATES_FILE) ? JSON.parse(readFileSync(TEMPLATES_FILE, 'utf8')) : {};
  const variations = await listVariations(release, dir, { statementPage, renderBill, writePdf });
  const pages: Record<string, string> = {};
  for (const [name, digest] of Object.entries(variations)) pages[name] = await digest();
  all[version] = { release, files: digestSources(Number(version)), pages };
  writeFileSync(TEMPLATES_FILE, `${JSON.stringify(all, null, 2)}\n`);
} finally {
  rmSync(dir, { recursive: true, force: true });
}
