// docs/operators: what the node warns of is on the page of the log, with what to do, and each field
// of the genesis file on its own page.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

const SOURCE = join('node', 'src');
const CALL = /\blog\.(?:warn|error)\(([\s\S]*?)\);/g;
const TEXT = /'([^'\n]*)'/g;
/** Texts that a call names are where they are made. */
const TABLE = /const TEXTS: [\s\S]*?\n\};/;

function messages(): readonly string[] {
  const files = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' });
  return files
    .filter((name) => name.endsWith('.ts'))
    .flatMap((name) => {
      const text = readFileSync(join(SOURCE, name), 'utf8');
      const calls = [...text.matchAll(CALL)].map(([, inside = '']) => inside);
      const table = name.endsWith('standing.ts') ? (TABLE.exec(text)?.[0] ?? '') : '';
      return [...calls, table.replace("'cut off'", '')].flatMap((part) =>
        [...part.matchAll(TEXT)].map(([, message = '']) => message),
      );
    });
}

test('every warning and error of a node is on the page of the log', () => {
  const page = readFileSync(join('docs', 'operators', 'log.md'), 'utf8');
  const all = messages();
  assert.ok(all.length >= 15, `${all.length} found`);
  assert.ok(all.includes('the chain has halted'));
  const missing = all.filter((message) => message.includes(' ') && !page.includes(message));
  assert.deepEqual(missing, [], 'docs/operators/log.md: say what an operator does');
});

const GENESIS = join('state', 'src', 'genesis');
const NAMES = /(?:object_\('\w+', |Fields\(value, path, |const [A-Z_]+ = )\[([^\]]*)\]/g;
/** Refused, unless they say what holds anyway. */
const EMPTY = ['role', 'subsidy'];

test('every field of the genesis file is on its page', () => {
  const page = readFileSync(join('docs', 'operators', 'several-machines.md'), 'utf8');
  const sources = readdirSync(GENESIS).map((name) => readFileSync(join(GENESIS, name), 'utf8'));
  const names = sources.flatMap((text) =>
    [...text.matchAll(NAMES)].flatMap(([, list = '']) =>
      [...list.matchAll(/'(\w+)'/g)].map(([, name = '']) => name),
    ),
  );
  assert.ok(names.includes('gridCreditLimit') && names.includes('pMaxImport'));
  const missing = names.filter((name) => !EMPTY.includes(name) && !page.includes(name));
  assert.deepEqual(missing, [], 'docs/operators/several-machines.md');
});
