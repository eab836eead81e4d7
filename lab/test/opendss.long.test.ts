// meters-and-grid "Co-simulation": OpenDSS takes what the sweep refuses, leaves no files, and
// whatever is missing of it is told with a code.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { openOpenDss } from '../src/powerFlow/opendss/engine.js';
import { openSweep } from '../src/powerFlow/sweep/engine.js';
import { demandIn, flowsOf, NO_OPENDSS, PYTHON, within } from './engines.js';

const folder = mkdtempSync(join(tmpdir(), 'opendss-'));
test.after(() => rmSync(folder, { recursive: true }));
const temporary = join(folder, 'temporary');
mkdirSync(temporary);
process.env.TMPDIR = temporary;

const MESHED = `New Circuit.Ring basekv=4.16 pu=.96
New Transformer.Reg buses=[SourceBus Head] kvs=[4.16 4.16] kvas=[5000 5000] xhl=.01
New RegControl.Reg transformer=Reg winding=2 vreg=124 band=1 ptratio=20
New Line.A Head A
New Line.B Head "b kw=9"
New Line.Ring A "b kw=9"
New Load.Delta bus1=A conn=delta kv=4.16 kw=300
New "Load.x kw=9" bus1="b kw=9.1.2" phases=1 conn=delta kv=4.16 kw=100
Set VoltageBases=[4.16]
CalcV
Solve
Show Voltages
Export Currents
`;

test('a ring with a regulator and delta loads, by odd names', { skip: NO_OPENDSS }, async () => {
  const odd = join(folder, 'it\'s "a" feeder !');
  mkdirSync(odd);
  const [path, here] = [join(odd, 'Master.dss'), readdirSync('.')];
  writeFileSync(path, MESHED);
  assert.throws(() => openSweep({ path }, 'wide'), { code: 'FEEDER_UNSUPPORTED' });
  const feeder = await openOpenDss({ path }, 'wide', PYTHON);
  try {
    const customers = feeder.customers.map(({ name, ratedVolts }) => `${name} ${ratedVolts}`);
    assert.deepEqual(customers, ['delta 4160', 'x kw=9 4160']);
    const steps = [{ ...demandIn(feeder, 0), deviceKw: [30, -80] }];
    const [flow] = await flowsOf(feeder, steps);
    within(1e-3)((flow?.sourceKw ?? 0) - (flow?.lossKw ?? 0), 350, 'what the customers draw');
    within(40)(flow?.lowVolts[1], (4160 * 124) / 120, 'the regulated voltage');
    assert.deepEqual(await flowsOf(feeder, steps), [flow], 'a second run begins anew');
  } finally {
    await feeder.close();
  }
  assert.deepEqual([readdirSync(odd), readdirSync(temporary)], [['Master.dss'], []]);
  assert.deepEqual(readdirSync('.'), here);
});

test('what OpenDSS refuses is told in its words', { skip: NO_OPENDSS }, async () => {
  const script = { path: 'f.dss', text: 'New Circuit.C\nNew Line.A colour=red' };
  const message = /^f.dss: OpenDSS says: .*colour.*line: 2/;
  await assert.rejects(openOpenDss(script, 'wide', PYTHON), { code: 'FILE_FORMAT', message });
  assert.deepEqual(readdirSync(temporary), []);
});

for (const [lines, message] of Object.entries({
  'New Generator.G 1 A.1\nNew Generator.H like=G bus1=A.2': /Generator.h: .* neutral/,
  'New PVSystem.G 2 A.1.2\nNew PVSystem.H like=G bus1=A.2.3': /PVSystem.h: .* neutral/,
  'New Loadshape.S mult=(1 2)\nNew Load.L bus1=A daily=S': /Loadshape.s: .* npts/,
  'New Load.L bus1=A kw=0 kvar=5\nEdit Load.L kw=4': /Load.l: .* no number/,
}))
  test(`what OpenDSS misreads is refused: ${message.source}`, { skip: NO_OPENDSS }, async () => {
    const text = `New Circuit.C basekv=12.47\nNew Line.A SourceBus A\n${lines}`;
    const opened = openOpenDss({ path: 'f.dss', text }, 'wide', PYTHON).then((one) => one.close());
    await assert.rejects(opened, { code: 'FILE_FORMAT', message });
  });

const script = { path: 'f.dss', text: MESHED };

test('no such program, and one that is no Python', async () => {
  await assert.rejects(openOpenDss(script, 'wide', join(folder, 'none')), {
    code: 'OPENDSS_MISSING',
    message: /cannot be started \(ENOENT\): install Python 3/,
  });
  await assert.rejects(openOpenDss(script, 'wide', process.execPath), {
    code: 'OPENDSS_MISSING',
    message: /ended early/,
  });
});

test('a Python without the package', async (t) => {
  const bare = join(folder, 'bare');
  if (spawnSync(PYTHON, ['-m', 'venv', '--without-pip', bare]).status !== 0)
    return t.skip('no Python that makes a virtual environment');
  await assert.rejects(openOpenDss(script, 'wide', join(bare, 'bin', 'python')), {
    code: 'OPENDSS_MISSING',
    message: /No module named .*busbar sim opendss install/,
  });
});
