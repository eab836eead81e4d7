// `busbar import` is killed between two writes of one file.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { addMember } from '../../community/src/register/members.js';
import { savePoint } from '../../community/src/register/points.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { createRegisterFolder, formatValues } from './registerFolder.js';

const POINTS = ['AT001', 'AT002', 'AT003'];
const DAYS = ['2026-04-01', '2026-04-02', '2026-04-03'];

/** Loaded before the program, it kills the process after the given write of a point's day. */
const createKillHook = (lastWrite: number): string => `
  const Module = require('node:module');
  const load = Module.prototype.require;
  let writes = 0;
  const watch = (statement) => ({
    run(...values) {
      const result = statement.run(...values);
      if (++writes === ${lastWrite}) process.kill(process.pid, 'SIGKILL');
      return result;
    },
  });
  Module.prototype.require = function (name) {
    const loaded = load.call(this, name);
    if (name !== '@photostructure/sqlite') return loaded;
    function DatabaseSync(...given) {
      const database = new loaded.DatabaseSync(...given);
      const prepare = database.prepare.bind(database);
      const value = (sql) => (sql.includes('INTO deliveries') ? watch(prepare(sql)) : prepare(sql));
      return Object.defineProperty(database, 'prepare', { value });
    }
    return { DatabaseSync };
  };`;

/** A register with three points, and an inbox with one file for each of three days. */
function createCommunity(t: TestContext) {
  const folder = createRegisterFolder(t);
  const member = addMember(folder.register, { name: 'Member 1' }).id;
  for (const id of POINTS) savePoint(folder.register, { id, direction: 'consumption', member });
  for (const [i, day] of DAYS.entries()) {
    const rows = { from: `${day}T00:00+02:00`, count: 96, kwh: `0.${i + 1}` };
    const points = Object.fromEntries(POINTS.map((id) => [id, rows]));
    folder.write(`inbox/${day}.csv`, formatValues(points));
  }
  const listDeliveries = () =>
    folder.register.all('SELECT day, point, hex(data) FROM deliveries ORDER BY day, point');
  return { ...folder, inbox: join(folder.root, 'inbox'), listDeliveries };
}

test('a killed import leaves whole files only, and a repeat completes it', async (t) => {
  const [whole, killed] = [createCommunity(t), createCommunity(t)];
  await whole.json('import', whole.inbox);
  assert.equal(whole.listDeliveries().length, POINTS.length * DAYS.length);

  const hook = killed.write('hook.cjs', createKillHook(POINTS.length + 2));
  const args = ['--require', hook, PROGRAM, 'import', killed.inbox, '--dir', killed.dir];
  const { signal, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  assert.equal(signal, 'SIGKILL', stderr);
  assert.deepEqual(killed.listDeliveries(), whole.listDeliveries().slice(0, POINTS.length));

  await killed.json('import', killed.inbox);
  assert.deepEqual(killed.listDeliveries(), whole.listDeliveries());
});
