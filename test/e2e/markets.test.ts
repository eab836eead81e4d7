// Every market on a real network of four processes, with households that trade it, until its first
// periods are settled: equal roots, energy and money conserved, balances moved by the bills to the
// unit (the checks of `busbar demo`, which ends with 1 where one fails).
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { PROGRAM } from '../../operator/src/installation.js';

interface Summary {
  readonly verification: { readonly homesDrawn: readonly number[]; readonly wrong: number };
  readonly gain: { readonly percent: string };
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
  /** In place of the fastest that the machine holds. */
  readonly rate?: number;
  readonly feeder?: string;
  /** In place of `--forecast-error 0`. */
  readonly flags?: readonly string[];
}

const USUAL: Part = { from: 45, periods: 3 };
const PARTS: Readonly<Record<string, Part>> = {
  // Households are drawn only in periods whose readings arrive early; one such period is enough.
  uniform: { ...USUAL, periods: 6 },
  continuous: USUAL,
  // The shipped forecast, in a run that ends while homes could still trade.
  call: { ...USUAL, rate: 180, flags: ['--unreliable', '1', '--homes', '8'] },
  'two-round': { ...USUAL, rate: 180 },
  // Its listings are approved by the validators' own nodes.
  bilateral: { ...USUAL, rate: 180 },
  neighbourhood: { from: 133, periods: 2 },
  // A period is an hour. At 180 it takes 68 s, but on a busy machine its homes sat the period out.
  reputation: { from: 7, periods: 1, rate: 120, feeder: 'thin' },
};

async function demo(market: string, part: Part): Promise<Summary> {
  const dir = mkdtempSync(join(tmpdir(), `busbar-${market}-`));
  try {
    const [from, periods] = [String(part.from), String(part.periods)];
    const args = [PROGRAM, 'demo', '--dir', join(dir, 'net'), '--market', market, '--json'];
    args.push('--from', from, '--periods', periods, ...(part.flags ?? ['--forecast-error', '0']));
    if (part.rate !== undefined) args.push('--rate', String(part.rate));
    if (part.feeder !== undefined) args.push('--feeder', part.feeder);
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
    let [out, said] = ['', ''];
    child.stdout.setEncoding('utf8').on('data', (part: string) => (out += part));
    child.stderr.setEncoding('utf8').on('data', (part: string) => (said += part));
    const status = await new Promise((resolve) => child.on('close', resolve));
    assert.equal(status, 0, `${market}: ${said}`);
    return JSON.parse(out) as Summary;
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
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

for (const [market, part] of Object.entries(PARTS))
  test(`${market}: ${part.periods} periods of a community on four processes`, async () => {
    const summary = await demo(market, part);
    const { checks, energy, periods, verification } = summary;
    const failed = checks.filter(({ ok }) => !ok);
    assert.deepEqual(failed, []);
    assert.equal(periods.length, part.periods);
    assert.ok(Number(energy.traded) > 0, `${energy.traded} of ${energy.bound} kWh`);
    assert.equal(verification.wrong, 0);
    if (market === 'uniform') assert.ok(verification.homesDrawn.some((homes) => homes > 0));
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
