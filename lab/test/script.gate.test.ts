// meters-and-grid "Co-simulation": scripts as people have them, what the sweep refuses and how it
// says so, open lines, and a flow that can be checked by hand. None of it needs OpenDSS.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { ProtocolError } from '../../core/src/errors.js';
import { MAX_DSS_DEPTH } from '../../core/src/limits.js';
import type { Feeder } from '../src/powerFlow/feeder.js';
import { powerIn } from '../src/powerFlow/shape.js';
import { openSweep } from '../src/powerFlow/sweep/engine.js';
import { unbalanceOf } from '../src/powerFlow/unbalance.js';
import { demandIn, flowsOf, within } from './engines.js';

const folder = mkdtempSync(join(tmpdir(), 'feeder-'));
test.after(() => rmSync(folder, { recursive: true }));
function write(name: string, content: string | Buffer): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return path;
}

const BASE = `New Circuit.C basekv=(0.23 3 sqrt *) z1=[0 0]
New Line.A bus1=SourceBus bus2=A r1=.5 x1=0 r0=.5 x0=0 c1=0 c0=0
New Load.A bus1=A.1 phases=1 kv=.23 kw=4.4 pf=1
`;
const open = (more = ''): Feeder => openSweep({ path: 'f.dss', text: BASE + more }, 'wide');
const firstFlow = async (feeder: Feeder) =>
  (await flowsOf(feeder, [demandIn(feeder, 0)]))[0] ?? assert.fail();
const near = within(1e-5);

test('by hand: 4.4 kW behind half an ohm are 20 A at 220 V', async () => {
  const flow = await firstFlow(open());
  near(flow.lowVolts[0], 220, 'volts');
  near(flow.amps[0], 20, 'amps');
  near(flow.lossKw, 0.2, 'losses');
  near(flow.sourceKw, 4.6, 'source');
  const { pvur, vuf } = unbalanceOf(flow.phasors);
  near(pvur, 100 * (1 - 220 / (680 / 3)), 'PVUR');
  near(vuf, (100 * 10) / 680, 'VUF');
});

for (const cut of ['Open Line.B 1', 'Open Line.B 2', 'Disable Line.B', 'Edit Line.B enabled=no'])
  test(`${cut}: who is behind it has no supply, and the others do not notice`, async () => {
    const beyond = 'New Line.B A B r1=1 c1=0 c0=0\nNew Line.C B C\nNew Load.C bus1=C kv=.4 kw=9';
    const feeder = open(`${beyond}\n${cut}`);
    const flow = await firstFlow(feeder);
    const supplied = feeder.customers.map(({ isSupplied }) => isSupplied);
    assert.deepEqual([supplied, flow.lowVolts[1], flow.highVolts[1]], [[true, false], 0, 0]);
    near(flow.sourceKw, 4.6, 'source');
  });

test('a load that the feeder cannot carry has no flow, and its time is named', async () => {
  const feeder = open('Edit Load.A kw=900');
  await assert.rejects(flowsOf(feeder, [demandIn(feeder, 125)]), {
    code: 'FEEDER_DIVERGES',
    message: /at 02:05/,
  });
});

test('a step takes the mean of a shape, which begins again at its end', () => {
  const shape = { intervalMinutes: 2, p: [1, 2, 4], isActual: false };
  const at = (fromMinute: number) =>
    powerIn({ kw: 10, kvar: 5, shape }, { fromMinute, minutes: 5 });
  assert.deepEqual(
    [at(0), at(5)],
    [
      { kw: 20, kvar: 10 },
      { kw: 20, kvar: 10 },
    ],
  );
  assert.deepEqual(at(2), { kw: 26, kvar: 13 });
});

const MASTER = `! Straße\nCompile (Sub Folder\\BASE.DSS)\nredirect "..\\More.txt"\nShow Voltages\n`;
const ENCODINGS: Readonly<Record<string, (text: string) => Buffer>> = {
  'UTF-8 with a mark': (text) => Buffer.from(`\ufeff${text}`),
  'Latin-1': (text) => Buffer.from(text, 'latin1'),
  'UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'UTF-16, high byte first': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
};
for (const [name, encode] of Object.entries(ENCODINGS))
  test(`files from Windows, in ${name}`, () => {
    const saved = (path: string, text: string) =>
      write(path, encode(text.replaceAll('\n', '\r\n')));
    saved('sub folder/base.dss', BASE.toUpperCase());
    saved('shapes/day.csv', 'time,kW\n1, 0.5\n2, 1.5\n\n');
    const shape = 'New Loadshape.S mult=(file=Shapes\\Day.CSV, col=2, header=yes)';
    saved('more.txt', `${shape}\nEdit Load.a\n~daily = s`);
    const [customer] = openSweep({ path: saved('Master.dss', MASTER) }, 'wide').customers;
    assert.deepEqual([customer?.name, customer?.kw, customer?.shape?.p], ['a', 4.4, [0.5, 1.5]]);
  });

function refusalOf(run: () => unknown): ProtocolError {
  try {
    run();
  } catch (error) {
    if (error instanceof ProtocolError) return error;
    throw error;
  }
  return assert.fail('it is taken');
}

/** The last line is to blame; the words begin with its element. */
const UNSUPPORTED: Readonly<Record<string, RegExp>> = {
  'New Line.Loop A SourceBus': /Line.Loop: .* loop/,
  'New Line.Self A A': /Line.Self: .* loop/,
  'New Line.One A.1 B.1 phases=1\nNew Line.Three B C': /Line.Three: .* some phases/,
  'New Line.Four A B phases=4': /Line.Four: .* 4 phases/,
  'New Line.G A B geometry=g': /Line.G: .* geometry=g/,
  'New Linecode.K basefreq=60\nNew Line.B A B K r1=2': /Line.B: .* on top of a line code/,
  'New Line.B A B\nEdit Line.B basefreq=50': /Line.B: .* basefreq=50/,
  'New Line.B like=A bus1=A bus2=B': /Line.B: .* like= of a line without/,
  'New Line.B A B c1=0 rmatrix=(1|0 1|0 0 1)': /Line.B: .* rmatrix after sequence/,
  'New RegControl.R transformer=t': /RegControl.R: .* regcontrol/,
  'New Storage.S bus1=A': /Storage.S: .* storage/,
  'New Reactor.R bus1=A': /Reactor.R: .* reactor/,
  'New Vsource.Two bus1=A': /Vsource.Two: .* second source/,
  'Edit Load.A conn=delta': /Load.A: .* delta/,
  'Edit Load.A bus1=A.1.2': /Load.A: .* between phases/,
  'Edit Load.A bus1=A.4': /Load.A: .* other than the phases/,
  'Edit Load.A model=2': /Load.A: .* model=2/,
  'Edit Load.A xfkva=50': /Load.A: .* xfkva/,
  'Edit Load.A colour=red': /Load.A: .* unknown property colour/,
  'New Generator.G bus1=A model=3': /Generator.G: .* model=3/,
  'New PVSystem.P bus1=A effcurve=e': /PVSystem.P: .* effcurve/,
  'New Capacitor.C bus1=A bus2=B': /Capacitor.C: .* bus2/,
  'New Capacitor.C bus1=A kvar=[10 20]': /Capacitor.C: .* kvar/,
  'New Transformer.T windings=3': /Transformer.T: .* windings=3/,
  'New Transformer.T buses=[A B] conns=[wye delta]': /Transformer.T: .* delta winding/,
  'New Transformer.T buses=[A B.1.2.3.4]': /Transformer.T: .* neutral/,
  'New Loadshape.S\nEdit Load.A daily=S\nEdit Loadshape.S hour=(1 2)': /Loadshape.S: .* hour/,
  'New Loadshape.S\nEdit Load.A daily=S\nEdit Loadshape.S npts=3 mult=(1 2)': /fewer values than/,
  'New Loadshape.S mult=(1 2)\nEdit Load.A daily=S\nEdit Loadshape.S npts=1': /npts=1 after/,
  'New Transformer.T kvs=[.4 .4] windings=2': /Transformer.T: .* windings= after/,
  'New Linecode.K nphases=1 r1=1\nNew Line.B A B K phases=3': /Line.B: .* more phases/,
  'Open Line.A 1 2': /Line.A: .* single conductors/,
  'Set LoadModel=Admittance': /loadmodel=Admittance/,
  'Set DefaultBaseFrequency=50': /defaultbasefrequency=50/,
  'Solve year=5': /year=5/,
  Reduce: /command reduce/,
};
const MALFORMED: Readonly<Record<string, RegExp>> = {
  'Edit Load.A kw=1,5kW': /Load.A: pf=5kW: expected a number/,
  'Edit Load.A kv=0': /above 0/,
  'Edit Load.A kw=(1 0 /)': /expected a number/,
  'Edit Load.A pf=1.2': /-1 to 1/,
  'Edit Load.A daily=none_such': /no loadshape.none_such/,
  'Edit Load.B kw=1': /no Load.B/,
  'New Load.a bus1=A': /already defined at f.dss:3/,
  'New Generator.G 1 A.1\nNew Generator.H like=G bus1=A.2': /drops the neutral/,
  'New Line.B bus1=A': /Line.B: bus2 is missing/,
  'New Line.B A B units=yards': /units=yards/,
  'New Line.B A B rmatrix=(1|2)': /3 rows/,
  'BatchEdit "Load.(" kw=1': /regular expression/,
};
for (const [code, cases] of Object.entries({
  FEEDER_UNSUPPORTED: UNSUPPORTED,
  FILE_FORMAT: MALFORMED,
}))
  for (const [lines, words] of Object.entries(cases))
    test(`${code}: ${lines.split('\n').at(-1)}`, () => {
      const { message, code: actual } = refusalOf(() => open(lines));
      assert.equal(actual, code, message);
      assert.ok(message.startsWith(`f.dss:${3 + lines.split('\n').length}: `), message);
      assert.match(message, words);
      assert.equal(message.endsWith('use --engine opendss'), code === 'FEEDER_UNSUPPORTED');
    });

test('what is out of service, or only looks on, is not refused', async () => {
  const idle = 'New Storage.S enabled=no\nNew Monitor.M Line.A\nPlot Profile\nBuscoords none.txt';
  near((await firstFlow(open(idle))).sourceKw, 4.6, 'source');
});

test('files that are missing, go round, go too deep or hold no number', () => {
  const of = (path: string) => refusalOf(() => openSweep({ path }, 'wide'));
  assert.equal(of(join(folder, 'none.dss')).code, 'NOT_FOUND');
  assert.equal(of(folder).code, 'FILE_FORMAT');
  assert.match(of(write('empty.dss', '')).message, /no New Circuit/);
  assert.match(of(write('a.dss', '\nRedirect b.dss')).message, /a.dss:2: .*b.dss: file not found/);
  write('b.dss', 'Redirect A.DSS');
  assert.match(of(join(folder, 'a.dss')).message, /b.dss:1: .*a.dss redirects to itself/i);
  for (let i = 0; i <= MAX_DSS_DEPTH; i++) write(`${i}.dss`, `Redirect ${i + 1}.dss`);
  assert.equal(of(join(folder, '0.dss')).code, 'TOO_LARGE');
  write('values.txt', '1\nn/a\n');
  const shaped = write('c.dss', `${BASE}New Loadshape.S csvfile=values.txt\nLoad.A.daily=S`);
  assert.match(of(shaped).message, /values.txt:2: Loadshape.S: expected a number/);
});

test('a line of 20,000 pieces is no deeper than the stack', async () => {
  const pieces = Array.from({ length: 20_000 }, (_, i) => `New Line.P${i} A${i || ''} A${i + 1} W`);
  const wire = 'New Linecode.W r1=1e-5 r0=1e-5 x1=0 x0=0 c1=0 c0=0';
  const feeder = open([wire, ...pieces, 'Edit Load.A bus1=A20000.1 kw=4.32'].join('\n'));
  near((await firstFlow(feeder)).amps[0], 20, 'amps');
});
