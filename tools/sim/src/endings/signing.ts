// Bad days of those who sign: a validator has lost what it signed, a centre signs two things.
import { present } from '../../../../core/src/assert.js';
import { STOOD_IN } from '../../../../state/src/centres/tables.js';
import { Town } from '../town/town.js';
import { type Ending, expect } from './ending.js';
import { goesOn } from './goesOn.js';
import { approve } from './members.js';

const TEN_MINUTES_MS = 600_000;

export const lostSignState: Ending = {
  name: 'a validator that the quorum needs has lost its sign-state',
  rules: 'consensus 8.4',
  promise: 'it signs from height T + 3 on; where that takes its vote, on the word of an operator',
  play(seed) {
    const town = new Town({ seed, validators: 4 });
    town.blocks(2);
    const loser = present(town.nodes[2], 'a validator');
    town.restart(loser, loser.loseSignState);
    const tip = town.chain.length;
    town.until('it signs', () => loser.signed() !== undefined);
    const later = Number(loser.signed()?.height ?? 0n) - tip;
    expect(later >= 3, `it signed ${later} heights after the tip`);
    // At the worst moment: it has voted on the next block, and nobody will know of it again.
    town.until('it votes', () => Number(loser.signed()?.height) === town.chain.length + 1);
    town.stop(3);
    town.restart(loser, loser.loseSignState);
    // With its vote that block may still become final.
    town.pass(60_000);
    const { length } = town.chain;
    town.pass(TEN_MINUTES_MS);
    expect(town.chain.length === length && loser.signed() === undefined, 'nobody signs for it');
    town.restart(loser, () => loser.vouch(BigInt(length)));
    town.blocks(1);
    return `it signed ${later} heights later; once needed, it waited for the word; ${goesOn(town)}`;
  },
};

export const lyingCentre: Ending = {
  name: 'a centre shows some one block, and others another one',
  rules: 'consensus 6.2b',
  promise: 'it is away at once and no centre any more, until the validators reinstate it',
  play(seed) {
    const town = new Town({ seed, validators: 4, liars: [4] });
    const [centre = 0, standby = 0] = town.centres;
    const cause = (): string | undefined => town.state.get(STOOD_IN, town.keyOf(centre))?.cause;
    town.until('it is found out', () => cause() === 'evidence');
    const { length } = town.chain;
    const how = goesOn(town);
    const code = town.refusal(centre, 'suspend', { account: town.idOf(0), reason: '' });
    expect(code === 'NOT_ALLOWED', `it can still suspend somebody: ${code}`);
    approve(town, town.do(standby, 'reinstate', { centre: town.idOf(centre) }), standby);
    town.until('it has its office back', () => cause() === 'none');
    return `found out by block ${length}; ${how}; then it was reinstated`;
  },
};
