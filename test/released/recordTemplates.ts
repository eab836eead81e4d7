// node dist/test/released/recordTemplates.js COMMIT CHECKOUT VERSION
// Freezes a template version: its files in this repository, and the pages that the built checkout
// of the release writes.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { digestPages, digestSources, TEMPLATES_FILE } from './templates.js';

const [release = '', checkout = '', version = ''] = process.argv.slice(2);
const load = (name: string) => import(pathToFileURL(resolve(checkout, 'dist/rpc/src', name)).href);
const { statementPage } = await load('statement/page.js');
const { renderBill } = await load('sharing/page.js');

const dir = mkdtempSync(join(tmpdir(), 'busbar-keep-'));
try {
  const all = existsSync(TEMPLATES_FILE) ? JSON.parse(readFileSync(TEMPLATES_FILE, 'utf8')) : {};
  const pages = digestPages(release, dir, { statementPage, renderBill });
  all[version] = { release, files: digestSources(Number(version)), pages };
  writeFileSync(TEMPLATES_FILE, `${JSON.stringify(all, null, 2)}\n`);
} finally {
  rmSync(dir, { recursive: true, force: true });
}
