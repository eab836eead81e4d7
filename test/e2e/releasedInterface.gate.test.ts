// A program written against the last release works with this build: nothing is gone from what its
// reference pages promise. Today's pages are held to the code by `npm run docs`.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { byCommands, lacking, writeFiles } from '../released/commands.js';
import { BROKEN } from '../released/exceptions.js';
import { broken, factsOf, PAGES } from '../released/promises.js';
import { commandsOf, fileOf, findLastRelease } from '../released/stored.js';
import { createTempFolder } from '../support/tempFolder.js';

const TODAY = new URL('../../../docs/reference/', import.meta.url);
const RELEASE = findLastRelease();

const covers = (name: string, what: string): boolean =>
  what.startsWith(`${name}: `) || what.startsWith(`${name} --`);

const listUnstated = (found: readonly string[]): readonly string[] =>
  found.filter((what) => !BROKEN.some((name) => covers(name, what)));

const read = (page: string): string => readFileSync(fileOf(RELEASE, 'reference', page), 'utf8');

function comparePage(page: string): readonly string[] {
  const old = factsOf(page, read(page));
  assert.ok(old.size > 5, 'the page was read');
  return broken(old, factsOf(page, readFileSync(new URL(page, TODAY), 'utf8')));
}

function compareExamples(): Promise<readonly string[]> {
  const dir = createTempFolder('examples');
  const { files, offline } = commandsOf(RELEASE);
  writeFiles(dir, files);
  return lacking(byCommands(dir), offline);
}

for (const page of PAGES)
  test(`${page} of ${RELEASE}: everything that it promised is there`, () => {
    assert.deepEqual(listUnstated(comparePage(page)), []);
  });

/** A page with one change, and what the comparison says of it. */
const CHANGES: readonly (readonly [page: string, from: string, to: string, found: string])[] = [
  [
    'cli.md',
    '  --cursor <cursor>  show the next page',
    '  show the next page',
    'journal --cursor: gone',
  ],
  [
    'cli.md',
    'account journal [options] [account]\n\n',
    'account journal [options] <account>\n\n',
    'arguments: one or none',
  ],
  ['rpc.md', '| `raw` | boolean |', '| `bytes` | boolean |', 'chain_header(raw): gone'],
  [
    'rpc.md',
    'boolean |  | include the raw bytes',
    'boolean | yes | include the raw bytes',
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

test(`commands print about the examples of ${RELEASE} what they printed then`, async () => {
  assert.deepEqual(listUnstated(await compareExamples()), []);
});

test('every stated exception is one, and is in the changelog', async () => {
  const all = [...PAGES.flatMap(comparePage), ...(await compareExamples())];
  assert.deepEqual(
    BROKEN.filter((name) => !all.some((what) => covers(name, what))),
    [],
  );
  const [, newest = ''] = readFileSync('CHANGELOG.md', 'utf8').split('\n## ');
  for (const name of BROKEN) {
    const word = name.replace(': default', '').split(' ').at(-1);
    assert.ok(newest.includes(`${word}\``), name);
  }
});
