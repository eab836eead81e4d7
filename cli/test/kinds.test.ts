// Every kind of transaction has a command that sends it, or is sent by nodes themselves: a person
// never has to write one by hand.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { TX_KINDS } from '../../core/src/tx.js';

const SOURCE = join('cli', 'src');
const textIn = (paths: readonly string[]): string =>
  paths
    .filter((path) => path.endsWith('.ts'))
    .map((path) => readFileSync(path, 'utf8'))
    .join('\n');
const text = textIn(
  [
    SOURCE,
    join('operator', 'src'),
    join('community', 'src'),
    join('client', 'src', 'agent'),
    join('client', 'src', 'confirm'),
  ].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  ),
);
const NODE = join('node', 'src');
const ofNodes = textIn(
  readdirSync(NODE, { recursive: true, encoding: 'utf8' }).map((name) => join(NODE, name)),
);

for (const kind of TX_KINDS)
  test(`${kind} is sent by a command, or by nodes`, () => {
    if (ofNodes.includes(`.send('${kind}'`) || text.includes(`sends('${kind}'`)) return;
    if (new RegExp(`createParcel\\(\\s*'${kind}'`).test(text)) return;
    const sends = new RegExp(`kind: '${kind}'|of \\[.*'${kind}'.*\\] as const|, '${kind}'\\],`);
    assert.match(text, sends);
  });
