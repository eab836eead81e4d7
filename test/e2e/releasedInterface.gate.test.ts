// A program written against a released version works with this one: nothing is gone from what the
// reference pages of that release promise. Today's pages are held to the code by `npm run docs`.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { byCommands, lacking, writeFiles } from '../released/commands.js';
import { BROKEN, CORRECTED } from '../released/exceptions.js';
import { broken, factsOf, PAGES } from '../released/promises.js';
import { commandsOf, fileOf, releases } from '../released/stored.js';

const TODAY = new URL('../../../docs/reference/', import.meta.url);

const nameOf = (what: string): string => what.replace(/: (gone|new|.* became .*)$/s, '');

const isStated = (release: string) => (what: string) =>
  BROKEN.some((one) => one.release === release && one.name === nameOf(what));

/** Releases up to 0.7.0 had no console API. */
const listPages = (release: string): readonly string[] =>
  PAGES.filter((page) => page !== 'console.md' || existsSync(fileOf(release, 'reference', page)));

for (const release of releases())
  for (const page of listPages(release))
    test(`${page} of ${release}: everything that it promised is there`, () => {
      const old = factsOf(page, readFileSync(fileOf(release, 'reference', page), 'utf8'));
      const now = factsOf(page, readFileSync(new URL(page, TODAY), 'utf8'));
      assert.ok(old.size > 5, 'the page was read');
      const found = broken(old, now);
      assert.deepEqual(
        found.filter((what) => !isStated(release)(what)),
        [],
      );
    });

/** A page with one change, and what the comparison says of it. */
const CHANGES: readonly (readonly [page: string, from: string, to: string, found: string])[] = [
  ['cli.md', '  --cursor <cursor>  go on from the page before\n', '', 'journal --cursor: gone'],
  [
    'cli.md',
    'account journal [options] [account]\n\n',
    'account journal [options] <account>\n\n',
    'arguments: one or none',
  ],
  ['rpc.md', '| `raw` | boolean |', '| `bytes` | boolean |', 'chain_header(raw): gone'],
  [
    'rpc.md',
    'boolean |  | also the bytes',
    'boolean | yes | also the bytes',
    'asks for chain_header',
  ],
  ['rpc.md', 'finalHash, ', '', 'node_status: result finalHash: gone'],
  ['errors.md', 'whoever sent it', 'the centre', 'code AMOUNT_GRAMMAR: whoever sent it became'],
  ['options.md', '`9100`', '`9200`', 'option rpc.port: 9100 became 9200'],
  ['options.md', '| `role` | `"full"`', '| `role` | needed', 'asks for option role'],
  ['metrics.md', '| `step` |', '|  |', 'metric busbar_votes_total: labels: step became'],
  [
    'parameters.md',
    '| `c` | `compensationPeriods` | whole number | 10',
    '| `c` | `x` | y | 9',
    'params c',
  ],
  ['parameters.md', '| 90 | 60 | 100 |', '| 90 | 70 | 100 |', 'validatorMinCredit: range: 60..100'],
  [
    'transactions.md',
    '| `market` | str',
    '| `first` | u64 |  |\n| `market` | str',
    'admit: fields',
  ],
  ['state.md', '## 1 account', '## 99 account', 'state 1 account: fields: gone'],
  ['lines.md', '`side`, `counterparty`', '`counterparty`, `side`', 'line 1 trade'],
];

test('what is taken away is found; better words and more of everything are not', () => {
  const [release = ''] = releases();
  const read = (page: string): string => readFileSync(fileOf(release, 'reference', page), 'utf8');
  for (const [page, from, to, found] of CHANGES) {
    const text = read(page);
    assert.ok(text.includes(from), `${page}: ${from}`);
    const all = broken(factsOf(page, text), factsOf(page, text.replace(from, to)));
    assert.ok(
      all.some((what) => what.includes(found)),
      `${page} without ${from}: ${all.join('; ')}`,
    );
  }
  const rpc = read('rpc.md');
  const more = rpc.replace('Result: chainId, name', 'Result: chainId, motto (in words), name');
  assert.deepEqual(broken(factsOf('rpc.md', rpc), factsOf('rpc.md', more)), []);
});

test("a change to a stable method of the console is found, and one to a view's is not", () => {
  const text = readFileSync(new URL('console.md', TODAY), 'utf8');
  const compare = (from: string, to: string): readonly string[] => {
    assert.ok(text.includes(from), from);
    return broken(factsOf('console.md', text), factsOf('console.md', text.replace(from, to)));
  };
  assert.ok(compare('### billing_zip', '### billing_archive').includes('billing_zip: gone'));
  assert.deepEqual(compare('`previewHash` | string |  |', '`previewHash` | string | yes |'), [
    'asks for billing_close(previewHash): new',
  ]);
  assert.deepEqual(compare('`[].openCents` | integer string', '`[].openCents` | number'), [
    'members_list: result [].openCents: integer string became number',
  ]);
  assert.deepEqual(compare('`closed`, `resumed`', '`closed`, `delayed`, `resumed`'), []);
  assert.deepEqual(compare('| `data_inspect` |', '| `data_look` |'), []);
});

test('a shared option that is removed or changed is found for each command that took it', () => {
  const text = readFileSync(new URL('cli.md', TODAY), 'utf8');
  const compare = (from: string | RegExp, to: string): readonly string[] =>
    broken(factsOf('cli.md', text), factsOf('cli.md', text.replace(from, to)));
  assert.deepEqual(compare(/(## busbar status\n.*?)--token, /s, '$1'), [
    'busbar status --token: gone',
  ]);
  const undescribed = compare(/^ {2}--wait .*\n/m, '');
  assert.ok(undescribed.length > 50 && undescribed.includes('busbar order submit --wait: gone'));
  assert.ok(compare('  --rpc <url>', '  --rpc [url]').includes('busbar why --rpc: < became ['));
});

for (const release of releases())
  test(`commands print about the examples of ${release} what they printed then`, async () => {
    const dir = mkdtempSync(join(tmpdir(), 'busbar-examples-'));
    try {
      const { files, offline } = commandsOf(release);
      writeFiles(dir, files);
      const corrected = CORRECTED.filter((one) => one.release === release);
      assert.deepEqual(
        (await lacking(byCommands(dir), offline)).map(nameOf),
        corrected.map(({ name }) => name),
      );
    } finally {
      rmSync(dir, { recursive: true, force: true });
    }
  });

test('every stated exception is one', () => {
  const all = releases().flatMap((release) =>
    listPages(release).flatMap((page) => {
      const old = factsOf(page, readFileSync(fileOf(release, 'reference', page), 'utf8'));
      const now = factsOf(page, readFileSync(new URL(page, TODAY), 'utf8'));
      return broken(old, now).map((what) => `${release} ${nameOf(what)}`);
    }),
  );
  const unused = BROKEN.filter(({ release, name }) => !all.includes(`${release} ${name}`));
  assert.deepEqual(unused, []);
});
