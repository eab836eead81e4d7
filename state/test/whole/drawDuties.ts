// Households that volunteer and vote on deliveries, and the check that they are drawn and judged as
// the specification says (verification 2 to 6).
import { equalBytes } from '../../../core/src/bytes.js';
import { MAX_VERIFIERS_PER_CONTRACT } from '../../../core/src/limits.js';
import { judgeDelivery, sealVerdict, VERDICTS } from '../../../core/src/verification.js';
import { isParked } from '../../src/parking/hold.js';
import { CLOSED, periodGroup, TRADES } from '../../src/schema.js';
import { BALLOT_DEADLINES, VERIFIER_DUTIES, VERIFIERS } from '../../src/verification/dutyTables.js';
import { ensure } from './history.js';
import type { Check, Observed } from './observed.js';
import type { Draft, Generators, Scene } from './scene.js';

function drawBallots({ world, chain, random }: Scene): readonly Draft<'attest'>[] {
  return world.entries(BALLOT_DEADLINES).flatMap(({ key: at }) =>
    world.entries(VERIFIER_DUTIES, periodGroup(at)).flatMap(({ key, value }) => {
      if (value.seals.length > 0 && random.chance(0.9)) return [];
      const voter = { chainId: chain.chainId, salt: value.salt, ...key };
      const seals = value.checks.map((check) => {
        if (random.chance(0.05)) return random.bytes(32);
        const verdict = random.chance(0.9) ? judgeDelivery(check) : random.pick(VERDICTS);
        return sealVerdict(voter, check, verdict);
      });
      return [[key.account, { ...at, seals }] as const];
    }),
  );
}

export const DUTY_GENERATORS: Generators<'volunteer' | 'attest'> = {
  volunteer: {
    rate: 0.2,
    draw: ({ homes, world, random }) =>
      homes.flatMap(({ id }): readonly Draft<'volunteer'>[] => {
        const isWilling = world.get(VERIFIERS, id)?.isWilling !== true;
        return random.chance(isWilling ? 0.5 : 0.01) ? [[id, { market: '', isWilling }]] : [];
      }),
  },
  attest: { rate: 0.7, finishes: true, draw: drawBallots },
};

export class DutyCheck implements Check {
  checkBlock({ world }: Observed): void {
    for (const { key: at } of world.entries(BALLOT_DEADLINES)) {
      const verifiers = new Map<bigint, number>();
      for (const { key, value } of world.entries(VERIFIER_DUTIES, periodGroup(at))) {
        const name = (): string => `a verifier of ${periodGroup(at)}`;
        ensure(value.outcome === 'open', 'duties', () => `${name()} is judged too early`);
        for (const { index, deliveredWh, contractWh } of value.checks) {
          const trade = world.get(TRADES, { ...at, index });
          const parties = trade === undefined ? [] : [trade.seller, trade.buyer];
          const isParty = parties.some((party) => equalBytes(party, key.account));
          ensure(!isParty, 'duties', () => `${name()} is party to contract ${index}`);
          ensure(deliveredWh <= contractWh, 'duties', () => `${name()} learns too much`);
          verifiers.set(index, (verifiers.get(index) ?? 0) + 1);
        }
      }
      const most = Math.max(...verifiers.values());
      ensure(most <= MAX_VERIFIERS_PER_CONTRACT, 'duties', () => `${most} verify one contract`);
    }
  }

  checkEnd({ world }: Observed): void {
    for (const { key, value } of world.entries(VERIFIER_DUTIES)) {
      const at = { market: key.market, period: key.period };
      const isOver = value.outcome !== 'open' && world.get(CLOSED, at) !== undefined;
      ensure(isOver || isParked(world, at), 'duties', () => `${periodGroup(at)} leaves a duty`);
    }
  }
}
