// A TypeScript program that was written against the last release still compiles: no export, member,
// parameter or choice is lost, and nothing new is required. This includes the parameters and
// results of the node's methods and of the console's stable methods.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { BROKEN_TYPES } from '../released/exceptions.js';
import { findLastRelease, unpackArchive } from '../released/stored.js';
import { compareTypes, TYPES_ARCHIVE } from '../released/types.js';
import { createTempFolder } from '../support/tempFolder.js';

const RELEASE = findLastRelease();

function unpackTypes(): string {
  const dir = createTempFolder('released-types');
  unpackArchive(RELEASE, TYPES_ARCHIVE, dir);
  return dir;
}

test(`today's types serve every program that was written against ${RELEASE}`, () => {
  const errors = compareTypes(RELEASE, unpackTypes()).split('\n').filter(Boolean);
  const changes = errors.map((line) => /Type '\["([^"]*)"\]'/.exec(line)?.[1] ?? line);
  assert.deepEqual(changes, BROKEN_TYPES);
});

/** Each edit of the release makes today's type look like a change. Allowed ones report nothing. */
const EDITS: readonly (readonly [file: string, from: string, to: string, found?: string])[] = [
  ['sdk', 'export {', 'export type Lost = 1;\nexport {', "no exported member 'Lost'"],
  ['types', 'readonly locked:', 'readonly lost: 1; readonly locked:', '.lost is gone'],
  ['types', 'readonly memo?:', 'readonly note?: 1; readonly memo?:', '.note is gone'],
  ['types', 'readonly to:', 'readonly to?:', '.to lost undefined'],
  ['types', "readonly side: 'buy' | 'sell';", '', '.side is required'],
  ['types', 'filledPrice: Amount | null', 'filledPrice: Amount', '.filledPrice has a new type'],
  ['types', "'placed' |", "'placed' | 'parked' |", '.state lost parked'],
  ['home', "type: 'price';", "type: 'price'; readonly tariff: 1;", '.tariff is gone'],
  ['node/types', 'readonly store?:', 'readonly cache?: 1; readonly store?:', '.cache is gone'],
  ['consoleMethods.generated', 'readonly beforeId?', 'readonly afterId?', '.afterId is gone'],
  ['consoleMethods.generated', 'sentence: string', 'sentence: 1', '.sentence has a new type'],
  ['../../rpc/src/methods/table', 'raw: ', 'rawBytes: ', '.rawBytes is gone'],
  ['types', " | 'revealed'", ''],
  ['types', 'readonly isFinal: boolean;', ''],
  ['transport', 'readonly maxBusyMs?: number | undefined;', ''],
  ['consoleMethods.generated', 'readonly data_inspect:', 'readonly data_look:'],
];

test('what a program can lose is reported, and what is only added is not', () => {
  const dir = unpackTypes();
  for (const [name, from, to] of EDITS) {
    const file = join(dir, 'dist/sdk/src', `${name}.d.ts`);
    const text = readFileSync(file, 'utf8');
    assert.ok(text.includes(from), `${name}: ${from}`);
    writeFileSync(file, text.replace(from, to));
  }
  const errors = compareTypes(RELEASE, dir);
  const expected = EDITS.flatMap(([, , , found]) => found ?? []);
  for (const found of expected) assert.ok(errors.includes(found), `${found} in:\n${errors}`);
  assert.doesNotMatch(errors, /revealed|isFinal|maxBusyMs|data_look/);
});
