// Every market on a real network of four nodes, with households that trade it, until its first
// periods are settled: equal roots, energy and money conserved, balances moved by the bills to the
// unit (the checks of `busbar demo`, which ends with 1 where one fails).
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import type { DemoConfirmation } from '../../lab/src/demo/signers.js';
import { PROGRAM } from '../../operator/src/installation.js';
import { createTempFolder } from '../support/tempFolder.js';

interface Summary {
  readonly confirmation: DemoConfirmation;
  readonly verification: { readonly homesDrawn: readonly number[]; readonly wrong: number };
  readonly gain: { readonly percent: string; readonly beyondSharing: string };
  readonly validators: readonly { readonly credit: number }[];
  readonly energy: { readonly traded: string; readonly bound: string };
  readonly checks: readonly {
    readonly name: string;
    readonly ok: boolean;
    readonly detail: string;
  }[];
  readonly periods: readonly { readonly trades: number; readonly void: boolean }[];
  readonly feeder?: {
    readonly limited: number;
    readonly curtailed: string;
    readonly refund: string;
    readonly lines: readonly { readonly id: string; readonly fee: string }[];
    readonly meters: readonly { readonly fits: boolean | null }[];
  };
  readonly auctioneers?: readonly {
    readonly matched: string;
    readonly results: { readonly agreed: number; readonly differed: number };
  }[];
}

interface Part {
  /** First delivery period of the day: there is sun, and somebody has too little of it. */
  readonly from: number;
  readonly periods: number;
  readonly feeder?: string;
  /** In place of `--forecast-error 0`. */
  readonly flags?: readonly string[];
}

const USUAL: Part = { from: 45, periods: 3 };
const PARTS: Readonly<Record<string, Part>> = {
  continuous: USUAL,
  uniform: USUAL,
  // The shipped forecast, in a run that ends while homes could still trade.
  call: { ...USUAL, flags: ['--unreliable', '1', '--homes', '8'] },
  'two-round': USUAL,
  // Its listings are approved by the validators' own nodes.
  bilateral: USUAL,
  neighbourhood: { from: 133, periods: 2 },
  // A period is an hour.
  reputation: { from: 7, periods: 1, feeder: 'thin' },
};

async function demo(market: string, part: Part): Promise<Summary> {
  const dir = join(createTempFolder(market), 'net');
  const args = ['demo', '--dir', dir, '--market', market, '--json'];
  args.push('--from', String(part.from), '--periods', String(part.periods));
  args.push(...(part.flags ?? ['--forecast-error', '0']));
  if (part.feeder !== undefined) args.push('--feeder', part.feeder);
  if (market !== 'call') args.push('--one-process');
  const { stdout } = await promisify(execFile)(process.execPath, [PROGRAM, ...args]);
  return JSON.parse(stdout) as Summary;
}

/** A sunny noon behind a line that is too thin (market-reputation 1.9). */
function assertCongested({ feeder }: Summary): void {
  const { limited = 0, curtailed, refund, lines = [], meters = [] } = feeder ?? {};
  const dear = lines.filter(({ fee }) => Number(fee) > 0).map(({ id }) => id);
  const told = JSON.stringify(feeder);
  assert.deepEqual(dear, ['old-cable'], told);
  assert.ok(limited > 0 && Number(curtailed) > 0 && Number(refund) > 0, told);
  assert.ok(
    meters.every(({ fits }) => fits !== false),
    told,
  );
}

function assertAuctioned({ auctioneers = [] }: Summary): void {
  const told = JSON.stringify(auctioneers);
  const sum = (of: 'agreed' | 'differed'): number =>
    auctioneers.reduce((all, { results }) => all + results[of], 0);
  assert.ok(auctioneers.filter(({ matched }) => Number(matched) > 0).length > 1, told);
  assert.ok(sum('agreed') > 0 && sum('differed') === 0, told);
}

function assertConfirmed({ confirmation, periods }: Summary): void {
  const { neighbours, settled } = confirmation;
  assert.ok(neighbours > 0 && settled >= periods.length, JSON.stringify(confirmation));
  const all = { neighbours, signers: neighbours, settled, confirmed: settled, alarms: [] };
  assert.deepEqual(confirmation, all);
}

for (const [market, part] of Object.entries(PARTS))
  test(`${market}: ${part.periods} periods of a community on four nodes`, async () => {
    const summary = await demo(market, part);
    const { checks, energy, periods, verification } = summary;
    const failed = checks.filter(({ ok }) => !ok);
    assert.deepEqual(failed, []);
    assert.equal(periods.length, part.periods);
    assert.ok(Number(energy.traded) > 0, `${energy.traded} of ${energy.bound} kWh`);
    assert.equal(verification.wrong, 0);
    assertConfirmed(summary);
    assert.ok(verification.homesDrawn.length > 0);
    assert.ok(verification.homesDrawn.every((homes) => homes > 0));
    if (market === 'call') {
      assert.ok(Number(summary.gain.percent) >= 98, `${summary.gain.percent} %`);
      assert.ok(
        (summary.validators[0]?.credit ?? 100) < 100,
        'the unreliable home kept its credit',
      );
    }
    if (market === 'reputation') assertCongested(summary);
    if (market === 'neighbourhood') assertAuctioned(summary);
  });

test('with --cheat, homes catch the centre, and busbar verify repeats their finding', async () => {
  const flags = ['--cheat', '--homes', '8'];
  const { confirmation } = await demo('metered', { from: 45, periods: 6, flags });
  const { alarms, confirmed, settled, signers, neighbours } = confirmation;
  const shown = JSON.stringify(confirmation);
  assert.ok(confirmed > 0 && confirmed < settled, shown);
  assert.equal(signers, neighbours - alarms.length, shown);
  for (const subject of ["the grid's charge", 'the sum of the pool']) {
    const { file } = alarms.find(({ text }) => text.startsWith(subject)) ?? assert.fail(shown);
    const args = [PROGRAM, 'verify', file, '--dir', dirname(file)];
    await assert.rejects(promisify(execFile)(process.execPath, args), { stderr: /CHECK_FAILED/ });
  }
});

test('with the devices of `npm start`, bidding earns more than sharing', async () => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'));
  const flags = `${scripts.start.split(' demo ')[1]} --homes 6 --validators 1`.split(' ');
  const { gain } = await demo('call', { from: 81, periods: 6, flags });
  assert.ok(Number(gain.beyondSharing) > 0, gain.beyondSharing);
});

// A busy machine may lose bids at a fixed rate, so this asserts only what holds at any speed.
test('a demo with --rate runs on the real clock', async () => {
  const args = ['demo', '--dir', createTempFolder('markets'), '--json', '--rate', '900'];
  args.push('--from', '45', '--periods', '1', '--homes', '4', '--validators', '1');
  const run = promisify(execFile)(process.execPath, [PROGRAM, ...args]);
  const { stdout, stderr } = await run.catch((failure) => failure);
  assert.match(stderr, /busbar invite NAME/);
  const { rate, checks } = JSON.parse(stdout) as Summary & { rate: number };
  assert.equal(rate, 900);
  const held = checks.filter(({ name }) => /state root|money is conserved/.test(name));
  assert.deepEqual(
    held.map(({ ok }) => ok),
    [true, true],
  );
});
