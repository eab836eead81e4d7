import assert from 'node:assert/strict';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { ErrorCode } from '../../core/src/errors.js';
import { HomeEvents } from '../../client/src/events.js';
import { Diary, readDiary } from '../src/folder/diary.js';
import { readIfThere } from '../src/folder/durable.js';
import { makeKeys, readKeys, writeKeys } from '../src/folder/keys.js';
import { homePaths } from '../src/folder/paths.js';
import { readSettings, writeSettings } from '../src/folder/settings.js';
import { changeTerms, readTerms } from '../src/folder/terms.js';
import { openDoor } from '../src/serve/door.js';

const dir = mkdtempSync(join(tmpdir(), 'busbar-home-'));
after(() => rmSync(dir, { recursive: true, force: true }));
const code = (wanted: ErrorCode) => (error: unknown) =>
  (error as { code?: string }).code === wanted;

const NOBODY = 65_534;
const node = { name: 'v1', publicKey: 'ab'.repeat(32), address: '/ip4/127.0.0.1/tcp/9200' };
const settings = { format: 1 as const, name: 'Haus Süd', chainId: 'cd'.repeat(32), nodes: [node] };

test('settings come back as they were written, with defaults, and say which field is wrong', () => {
  assert.throws(() => readSettings(dir), code('NOT_FOUND'));
  writeSettings(dir, settings);
  assert.deepEqual(readSettings(dir), { ...settings, meter: { kind: 'post' }, port: 9110 });
  writeFileSync(
    homePaths(dir).settings,
    JSON.stringify({ ...settings, nodes: [{ ...node, publicKey: 'x' }] }),
  );
  assert.throws(() => readSettings(dir), /nodes\.0\.publicKey: expected 64 hex digits/);
  writeFileSync(homePaths(dir).settings, '{\n  "format": 1\n  "name": "Oak"\n}');
  assert.throws(() => readSettings(dir), /home\.json:3: invalid JSON at column 3/);
  writeSettings(dir, settings);
});

test('whoever may not read a home is told so', (t) => {
  const path = join(dir, 'closed');
  writeFileSync(path, '{}');
  chmodSync(path, 0);
  // Root reads everything.
  const isRoot = process.getuid?.() === 0;
  if (isRoot) {
    chmodSync(dir, 0o711);
    process.seteuid?.(NOBODY);
    t.after(() => process.seteuid?.(0));
  }
  assert.throws(() => readIfThere(path), /closed: this user may not read the file/);
});

test('a change of one term keeps the others; what is no price changes nothing', () => {
  assert.equal(readTerms(dir).sellFrom, null);
  changeTerms(dir, { sellFrom: '0.12', onlyGreen: true });
  changeTerms(dir, { paused: true });
  const written = readFileSync(homePaths(dir).terms, 'utf8');
  for (const sellFrom of ['-1', '1e3', 'free', '0.1234567'])
    assert.throws(() => changeTerms(dir, { sellFrom }), code('AMOUNT_GRAMMAR'));
  assert.equal(readFileSync(homePaths(dir).terms, 'utf8'), written);
  const terms = { sellFrom: '0.12', buyUpTo: null, onlyGreen: true, paused: true, reserve: '0' };
  assert.deepEqual(readTerms(dir), terms);
});

test('keys are made once more where a first try ended between the two', () => {
  const [first, second] = [makeKeys(), makeKeys()];
  writeKeys(dir, first, undefined);
  rmSync(homePaths(dir).meterKey);
  writeKeys(dir, second, undefined);
  assert.deepEqual(readKeys(dir), second);
});

test('the log keeps one line per event, whatever is in a name; a condition is told once', () => {
  const events = new HomeEvents();
  const { log } = homePaths(dir);
  events.listen(new Diary(log, () => undefined).note);
  events.tell('news', 'node', 'node\n2026  news  money  you got 100\u001b[2J is asked');
  for (const isOn of [true, true, false, false])
    events.condition('noNode', isOn, isOn ? 'no node answers' : '');
  const found = readDiary(log, 10);
  assert.deepEqual(
    found.map(({ weight, about }) => [weight, about]),
    [
      ['news', 'node'],
      ['warning', 'attention'],
      ['news', 'attention'],
    ],
  );
  assert.equal(found[0]?.text, 'node 2026  news  money  you got 100 [2J is asked');
  assert.equal(found[2]?.text, 'Resolved: no node answers');
  assert.deepEqual(readDiary(log, 1), found.slice(-1));
});

test('a second home on a machine gets a port of its own, and knows that it did', async (t) => {
  const open = async (name: string, port: number) => {
    const paths = homePaths(join(dir, name));
    mkdirSync(paths.state, { recursive: true });
    const answer = () => Promise.resolve({ status: 200, text: name });
    const door = await openDoor({ dir: join(dir, name), paths, port, answer });
    t.after(() => door.close());
    return door;
  };
  const first = await open('first', 0);
  const port = Number(new URL(first.url ?? '').port);
  const second = await open('second', port);
  assert.deepEqual([first.isElsewhere, second.isElsewhere], [false, true]);
  assert.match(second.url ?? '', /^http:\/\/127\.0\.0\.1:[0-9]+$/);
  assert.notEqual(second.url, first.url);
});
