// An erasure empties the register's log while the continuous backup may be doing the same.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { GENEROUS_MS, until } from '../../test/support/until.js';
import { Register } from '../src/register/database.js';

/** Its checkpoint waits for its own reader, again and again, until a file appears. */
const OTHER = `
  import { DatabaseSync } from '@photostructure/sqlite';
  import { existsSync } from 'node:fs';
  const [reader, writer] = [0, 1].map(() => new DatabaseSync(process.argv[1]));
  writer.exec('INSERT INTO t VALUES (1); PRAGMA busy_timeout = 500');
  reader.exec('BEGIN; SELECT * FROM t');
  console.log('reading');
  while (!existsSync(process.argv[2])) writer.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  reader.exec('ROLLBACK');`;

test("emptying the log waits for another connection's checkpoint", async (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'busbar-log-'));
  const [path, end] = [join(dir, 'a.db'), join(dir, 'end')];
  const register = new Register(path, Date.now);
  register.exec('PRAGMA journal_mode = WAL; PRAGMA busy_timeout = 0; CREATE TABLE t (n)');
  const other = spawn(process.execPath, ['--input-type=module', '-e', OTHER, path, end]);
  t.after(() => {
    other.kill();
    rmSync(dir, { recursive: true });
  });
  await once(other.stdout, 'data');
  const isLockedOut = () => register.get<{ log: number }>('PRAGMA wal_checkpoint')?.log === -1;
  await until('the other checkpoint', isLockedOut);
  register.exec(`PRAGMA busy_timeout = ${GENEROUS_MS}`);
  writeFileSync(end, '');
  assert.ok(register.emptyLog(GENEROUS_MS));
});
