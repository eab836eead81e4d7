// The statements, bills and PDFs that releases saved verify with today's build, and the templates
// that they were written in have not changed (CONTRIBUTING.md).
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import * as verifyCommand from '../../cli/src/commands/verify.js';
import { runCommand } from '../../cli/test/run.js';
import { readInvoicePdf } from '../../community/src/invoicePdf/read.js';
import { PDF_WRITERS } from '../../community/src/invoicePdf/redraw.js';
import { renderPdf } from '../../community/src/invoicePdf/render.js';
import { openBooks } from '../../bills/src/sharing/books.js';
import { BILL_TEMPLATES, renderBill } from '../../bills/src/sharing/page.js';
import { BILL_WORDS } from '../../bills/src/sharing/words.js';
import { embeddedIn } from '../../bills/src/statement/markup.js';
import { STATEMENT_TEMPLATES, statementPage } from '../../bills/src/statement/page.js';
import { PART_WORDS, WORDS } from '../../bills/src/statement/words.js';
import {
  NEWEST_TEMPLATE,
  renderTemplateTag,
  TEMPLATE_VERSIONS,
} from '../../bills/src/templates/versions.js';
import { pdfMessages as PDF_WORDS } from '../../messages/generated/all/pdf.js';
import { openCrypto } from '../../platform/src/crypto/backend.js';
import { listArchives, releases, unpackArchive } from '../released/stored.js';
import * as templates from '../released/templates.js';

// Native commitments verify a bill several times faster; node/test compares both implementations.
openCrypto(() => undefined);

const root = mkdtempSync(join(tmpdir(), 'busbar-documents-'));
after(() => rmSync(root, { recursive: true, force: true }));

function unpack(release: string, archive: string): string {
  const dir = mkdtempSync(join(root, 'saved-'));
  unpackArchive(release, `documents/${archive}`, dir);
  return dir;
}

const verify = (dir: string, name: string) =>
  runCommand([verifyCommand], ['verify', join(dir, name), '--genesis', join(dir, 'genesis.json')]);

function verifyContent(dir: string, name: string, content: string | Uint8Array) {
  writeFileSync(join(dir, name), content);
  return verify(dir, name);
}

/** Changes every word of the newest template, as a later release might. */
function rewordNewest(): () => void {
  const all = [WORDS, PART_WORDS, BILL_WORDS, PDF_WORDS].flatMap((words) => Object.values(words));
  const before = all.map((words) => ({ ...words }));
  for (const words of all)
    for (const [name, text] of Object.entries(words))
      if (typeof text === 'string') words[name] = `${text}!`;
  return () => {
    for (const [i, words] of all.entries()) Object.assign(words, before[i]);
  };
}

for (const release of releases())
  for (const archive of listArchives(release, 'documents'))
    test(`the ${archive} documents of ${release} verify, whatever today's words are`, async (t) => {
      t.after(rewordNewest());
      const dir = unpack(release, archive);
      const names = readdirSync(dir).filter((name) => !/^(genesis|partly)\.json$/.test(name));
      const verdicts = join(dir, 'partly.json');
      const partly: string[] = existsSync(verdicts)
        ? JSON.parse(readFileSync(verdicts, 'utf8'))
        : [];
      for (const language of ['en', 'de', 'zh'])
        assert.ok(names.some((name) => name.endsWith(`-${language}.html`)));
      for (const name of names) {
        const { code, out, message } = await verify(dir, name);
        const expected = partly.includes(name) ? 'PARTLY_VERIFIED' : undefined;
        assert.equal(code, expected, `${name}: ${message}\n${out}`);
      }
    });

const PAGES = [
  { archive: 'prepaid', name: 'statement-de.html', word: 'Sie zahlen', render: statementPage },
  { archive: 'sharing', name: 'bill-de.html', word: 'Mitgliedsnummer', render: renderBill },
] as const;
const NEWEST_TAG = renderTemplateTag(NEWEST_TEMPLATE);

for (const { archive, name, word, render } of PAGES)
  test(`${name}: an altered word or version is reported in each template`, async () => {
    const dir = unpack('a219cf1', archive);
    const saved = readFileSync(join(dir, name), 'utf8');
    const fresh = render(JSON.parse(embeddedIn(saved) ?? '') as never, 'de');
    const check = (html: string) => verifyContent(dir, 'page.html', html);
    assert.ok(fresh.includes(NEWEST_TAG));
    assert.equal((await check(fresh)).code, undefined);
    for (const page of [saved, fresh.replace('</h1>', `</h1>${word}`)]) {
      const { code, out, message } = await check(page.replace(word, 'Geschenk'));
      assert.equal(code, 'BAD_PROOF');
      assert.match(out + message, /Geschenk/);
    }
    const withVersion = (version: string): string =>
      fresh.replace(NEWEST_TAG, NEWEST_TAG.replace(/\d+/, version));
    assert.equal((await check(withVersion('1'))).code, 'BAD_PROOF');
    assert.equal((await check(withVersion('two'))).code, 'FILE_FORMAT');
    // A newer template may come with fields that this build does not know.
    const newer = await check(withVersion('99').replace('{"form"', '{"new":"","form"'));
    assert.equal(newer.code, 'UNKNOWN_TEMPLATE');
    assert.match(newer.message, /version 99.*install a newer release/);
  });

test('a PDF names its template, and one of a newer template is refused', async () => {
  const { createPrintable } = await import('../../community/test/printables.js');
  const dir = unpack('a219cf1', 'sharing');
  const bill = JSON.parse(embeddedIn(readFileSync(join(dir, 'bill-en.html'), 'utf8')) ?? '');
  const pdf = Buffer.from(await renderPdf({ ...createPrintable(), proof: { kind: 'bill', bill } }));
  assert.equal((await readInvoicePdf('new.pdf', new Uint8Array(pdf))).template, NEWEST_TEMPLATE);
  const newer = pdf.toString('latin1').replace(`obj\n(${NEWEST_TEMPLATE})\n`, 'obj\n(9)\n');
  const { code } = await verifyContent(dir, 'newer.pdf', Buffer.from(newer, 'latin1'));
  assert.equal(code, 'UNKNOWN_TEMPLATE');
});

const FROZEN: Readonly<Record<string, templates.FrozenTemplate>> = JSON.parse(
  readFileSync(templates.TEMPLATES_FILE, 'utf8'),
);
const ADVICE = 'a released template never changes: change the newest one (CONTRIBUTING.md)';

for (const version of TEMPLATE_VERSIONS.filter((one) => one !== NEWEST_TEMPLATE))
  test(`template ${version} has the files and writes the pages of its release`, async (t) => {
    t.after(rewordNewest());
    const { release, files, pages } = FROZEN[version] ?? assert.fail('run recordTemplates.js');
    assert.deepEqual(templates.digestSources(version), files, ADVICE);
    const imports = templates
      .readSources(version)
      .flatMap(([, text]) => templates.listImports(text));
    const ofNewest =
      /\/((statement|sharing)\/(page|words|notices|correctionText)|newest|all\/\w+)\.js$/;
    assert.deepEqual(
      imports.filter((path) => ofNewest.test(path)),
      [],
    );
    const variations = await templates.listVariations(release, mkdtempSync(join(root, 'varied-')), {
      statementPage: STATEMENT_TEMPLATES[version],
      renderBill: (bill, language) => BILL_TEMPLATES[version](openBooks(bill), language),
      writePdf: version === 1 ? undefined : PDF_WRITERS[version],
    });
    for (const [name, digest] of Object.entries(pages))
      assert.equal(await variations[name]?.(), digest, `${name}: ${ADVICE}`);
  });
