// Households that countersign and review, the votes that go with it, and the check of tallies and
// their verifiers (confirmation 1 to 8).
import { equalBytes } from '../../../core/src/bytes.js';
import { drawPeriodVerifiers, isConfirmed } from '../../../core/src/countersigning.js';
import { supports } from '../../../core/src/rules.js';
import { newestValidators, validatorIn } from '../../src/changes/set.js';
import { LENT_CREDITS } from '../../src/changes/setTables.js';
import {
  ARRIVALS,
  CONFIRMED_DAYS,
  COUNTERSIGNATURES,
  COUNTERSIGNING,
  ROSTERS,
  TALLIES,
  TALLY_NUMBERS,
  TALLY_ROWS,
} from '../../src/confirmation/tables.js';
import { isParked } from '../../src/parking/hold.js';
import { periodGroup } from '../../src/schema.js';
import { VERIFIERS } from '../../src/verification/dutyTables.js';
import type { Coverage } from './coverage.js';
import { pickProposer } from './drawGovernance.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';
import type { Draft, Generators, Scene } from './scene.js';

const market = '';

function drawSignatures({ world, random }: Scene): readonly Draft<'countersign'>[] {
  const checkpoint = world.get(COUNTERSIGNING, '')?.checkpoint;
  if (checkpoint === undefined) return [];
  const { height, hash, tallies: until } = checkpoint;
  return world.entries(VERIFIERS).flatMap(({ key }) => {
    const hasSigned = world.get(COUNTERSIGNATURES, key)?.checkpoint.height === height;
    const since = random.chance(0.9) ? 0n : random.amount(0n, until);
    const body = { market, height, hash, since, until };
    return random.chance(hasSigned ? 0.01 : 0.3) ? [[key, body] as const] : [];
  });
}

function drawReviews({ world, random }: Scene): readonly Draft<'review'>[] {
  return world.entries(TALLIES).flatMap(({ key, value: { terms, number, roster, verifiers } }) => {
    if (terms.length === 0 || number !== undefined || roster === undefined) return [];
    const candidates = world.get(ROSTERS, roster.number)?.candidates ?? [];
    return random
      .some(verifiers, 0.5)
      .flatMap((index) => candidates[index] ?? [])
      .map(({ account }) => [account, { ...key, count: terms.length }] as const);
  });
}

export const CONFIRMATION_GENERATORS = {
  countersign: { rate: 0.6, finishes: true, draw: drawSignatures },
  review: { rate: 0.6, draw: drawReviews },
  countersigning: {
    rate: 0.5,
    draw(scene) {
      const { world, chain, random } = scene;
      const isOn =
        (world.get(COUNTERSIGNING, '')?.minutes ?? chain.consensus.checkpointMinutes) > 0;
      const minutes = random.pick(isOn ? [0, 5, 360] : [15, 60]);
      return random.chance(isOn ? 0.015 : 0.2) ? [[pickProposer(scene), { market, minutes }]] : [];
    },
  },
  lendCredit: {
    rate: 0.5,
    draw(scene) {
      const { world, chain, random } = scene;
      if (!random.chance(0.05)) return [];
      const machine = random.pick([...scene.validators, ...scene.listRole('full')]);
      const household = random.chance(0.9) ? scene.pickHome().id : machine;
      const body = { market, machine, household };
      if (!supports(chain.version, 'householdLendsCredit')) return [[pickProposer(scene), body]];
      const lender =
        world.get(LENT_CREDITS, machine)?.household ??
        validatorIn(newestValidators(world), machine)?.creditOf;
      if (lender !== undefined && !equalBytes(lender, machine) && random.chance(0.7))
        return [[lender, { market, machine, household: machine }]];
      const isOwn = household !== machine && random.chance(0.9);
      return [[isOwn ? household : pickProposer(scene), body]];
    },
  },
} satisfies Generators<'countersign' | 'review' | 'countersigning' | 'lendCredit'>;

export class ConfirmationCheck implements Check {
  readonly #coverage: Coverage;

  constructor(coverage: Coverage) {
    this.#coverage = coverage;
  }

  checkBlock({ world }: Observed): void {
    for (const { key, value } of world.entries(CONFIRMED_DAYS))
      ensure(value.confirmed <= value.settled, 'confirmation', () => `day ${key} counts too many`);
  }

  checkEnd({ world, chain }: Observed): void {
    const check = (isTrue: boolean, what: string): void =>
      ensure(isTrue, 'confirmation', () => what);
    for (const { key, value: tally } of world.entries(TALLIES)) {
      const name = periodGroup(key);
      const roster = tally.roster && world.get(ROSTERS, tally.roster.number);
      const drawn = roster ? drawPeriodVerifiers(chain, roster, key) : tally.verifiers;
      check(drawn.join() === tally.verifiers.join(), `${name} has other verifiers than the drawn`);
      const isOnce = (all: readonly number[]): boolean =>
        new Set(all).size === all.length && all.every((one) => drawn.includes(one));
      check(isOnce(tally.signed) && isOnce(tally.reviewed), `${name} counts a stranger`);
      if (isConfirmed(tally)) this.#coverage.count('confirmed period');
      for (const { part } of tally.parts) this.#coverage.count(`tally with ${part}`);
    }
    for (const { value } of world.entries(TALLY_NUMBERS))
      check(world.get(TALLIES, value) !== undefined, `${periodGroup(value)} leaves its number`);
    for (const { key } of [...world.entries(TALLY_ROWS), ...world.entries(ARRIVALS)]) {
      const at = { market: key.market, period: key.period };
      const hasTally = world.get(TALLIES, at) !== undefined;
      check(hasTally || isParked(world, at), `${periodGroup(at)} leaves rows without a tally`);
    }
  }
}
