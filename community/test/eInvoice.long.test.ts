// E-invoices against the schema and the Schematron of EN 16931, as PyPI's factur-x carries them.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { renderPdf } from '../src/invoicePdf/render.js';
import { CASES, createLine, createPrintable, INVALID_CASES, MEMBER } from './printables.js';

const python = process.env.BUSBAR_INVOICE_PYTHON ?? '';
const skip = python === '' && 'set BUSBAR_INVOICE_PYTHON to a Python with factur-x and saxonche';
const SCRIPT = fileURLToPath(new URL('../../../community/test/checkEInvoices.py', import.meta.url));

test('every kind of document passes EN 16931, and a wrong total does not', { skip }, async (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-e-invoice-'));
  t.after(() => rmSync(dir, { recursive: true }));
  const valid = {
    ...CASES,
    oddText: { member: { ...MEMBER, name: '<b>&"=1+1\u0007 张', address: '', mail: '' } },
    threeRates: {
      lines: [
        createLine(),
        createLine({ vatPpm: 100_000n, netCents: -35n }),
        createLine({ vatPpm: 0n, vatCategory: 'E', microUnits: 0n, netCents: 0n }),
      ],
    },
  };
  const invalid = { ...INVALID_CASES, wrong: { netCents: 1n } };
  const files: string[] = [];
  for (const [name, changes] of Object.entries({ ...valid, ...invalid })) {
    const file = join(dir, `${name}.pdf`);
    writeFileSync(file, await renderPdf(createPrintable(changes)));
    files.push(file);
  }
  const printed = execFileSync(python, [SCRIPT, ...files], { encoding: 'utf8', stdio: 'pipe' });
  const faults = JSON.parse(printed) as Record<string, string[]>;
  for (const name of Object.keys(valid)) assert.deepEqual(faults[name], [], name);
  for (const name of Object.keys(invalid)) assert.ok(faults[name]?.length, name);
  assert.match(String(faults.wrong), /BR-CO-10/);
});
