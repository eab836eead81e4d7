// The files of a store that is being written and compacted are those of one moment.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { u32be } from '../../core/src/bytes.js';
import { readPack, writePack, writeWhole } from '../src/backup/pack.js';
import { useStoreFiles } from '../src/backup/store.js';
import { openLevel } from '../src/store/level.js';

const root = mkdtempSync(join(tmpdir(), 'busbar-store-backup-'));
after(() => rmSync(root, { recursive: true }));
const ALL = { from: Uint8Array.of(0), to: Uint8Array.of(0xff) };

async function listKeys(file: string): Promise<Uint8Array[]> {
  const dir = `${file}.restored`;
  mkdirSync(join(dir, 'data', 'store'), { recursive: true });
  await readPack(file, ({ name }, content) => writeWhole(join(dir, name), content));
  const kv = await openLevel(join(dir, 'data', 'store'));
  const keys: Uint8Array[] = [];
  for await (const page of kv.pages(ALL)) keys.push(...page.map(([key]) => new Uint8Array(key)));
  await kv.close();
  return keys;
}

test('a backup has all earlier writes, though the files are replaced meanwhile', async () => {
  const kv = await openLevel(join(root, 'store'));
  let count = 0;
  const write = async (): Promise<void> => {
    for (let i = 0; i < 20; i++)
      await kv.write([{ key: u32be(count++), value: new Uint8Array(3000).fill(i) }], false);
  };
  for (let round = 0; round < 4; round++) {
    await write();
    const [file, before] = [join(root, `${round}.backup`), count];
    const compacting = round % 2 === 0 ? undefined : kv.compact(ALL);
    await useStoreFiles(root, async (files) => {
      await compacting;
      await write();
      await kv.compact(ALL);
      await writePack(file, files);
    });
    const written = Array.from({ length: before }, (_, i) => u32be(i));
    assert.deepEqual(await listKeys(file), written);
  }
  await kv.close();
});
