// What a set of validators tolerates (consensus 1.1b, 4): how many may be away, what the largest
// organisation can do alone, and how often a committee would fall into bad hands.
import { type Candidate, isEligible, weightOf } from '../../../core/src/draw.js';
import { baseCommittee, committeeQuorum } from '../../../core/src/select.js';
import { faultyOf, quorumOf } from '../../../core/src/validators.js';
import { type Finding, warning } from './finding.js';
import { type Odds, oddsOfBad, oneIn } from './odds.js';
import { formatCount } from '../../../core/src/plural.js';

/** A validator, as the genesis file has it or as the chain has it by now. */
export interface Seat extends Candidate {
  readonly organisation: string;
}

export interface Tolerance {
  readonly validators: number;
  readonly quorum: number;
  /** So many may be away, or bad. */
  readonly faulty: number;
  readonly organisation: { readonly name: string; readonly validators: number };
}

export function toleranceOf(seats: readonly Pick<Seat, 'organisation'>[]): Tolerance {
  const shares = new Map<string, number>();
  for (const { organisation } of seats)
    shares.set(organisation, (shares.get(organisation) ?? 0) + 1);
  const [name, validators] = [...shares].reduce(
    (most, one) => (one[1] > most[1] ? one : most),
    ['', 0],
  );
  const n = seats.length;
  const organisation = { name, validators };
  return { validators: n, quorum: quorumOf(n), faulty: faultyOf(n), organisation };
}

export interface Committee {
  readonly members: number;
  /** That most of a committee is bad, where as many validators are as the set tolerates. */
  readonly odds: Odds | undefined;
}

export interface DrawParams {
  readonly committeeRatioPpm: number;
  readonly validatorMinCredit: number;
}

/** Of the first round; undefined where everybody is in it. The bad ones weigh most. */
export function committeeOf(seats: readonly Seat[], params: DrawParams): Committee | undefined {
  const members = baseCommittee(seats.length, params.committeeRatioPpm);
  if (members >= seats.length) return undefined;
  const weights = seats
    .filter((seat) => isEligible(seat, params.validatorMinCredit))
    .map((seat) => BigInt(weightOf(seat)))
    .sort((a, b) => (a < b ? 1 : a > b ? -1 : 0));
  const bad = faultyOf(seats.length);
  const drawn = weights.map((weight, place) => ({ weight, isBad: place < bad }));
  const odds = oddsOfBad(drawn, { places: members, least: committeeQuorum(members) });
  return { members, odds };
}

export function communityFindings(seats: readonly Seat[]): readonly Finding[] {
  const { validators, quorum, faulty, organisation } = toleranceOf(seats);
  const found: Finding[] = [];
  if (faulty === 0)
    found.push(
      warning(
        'validators',
        validators === 1
          ? 'the chain has only one validator, so it stops while that validator is offline'
          : `all ${validators} validators are needed, so the chain stops while any of them ` +
              'is offline',
        'run at least 4 validators, in different households',
      ),
    );
  const { name, validators: held } = organisation;
  if (faulty > 0 && held > faulty)
    found.push(
      warning(
        'organisation',
        `${name || 'one organisation'} runs ${held} of ${validators} validators, and can ` +
          `${held >= quorum ? 'finalise any block' : 'stop the chain'} alone`,
        `let it run at most ${faulty}, or add validators run by other organisations`,
      ),
    );
  return found;
}

/** For people, where nothing is wrong with it. */
export function communityLine(seats: readonly Seat[], params: DrawParams): string {
  const { validators, quorum, faulty } = toleranceOf(seats);
  const away = faulty === 0 ? 'none' : faulty === 1 ? 'one' : `any ${faulty}`;
  const count = formatCount(validators, 'validator');
  const line = `${count}, a block needs ${quorum}: ${away} may be offline`;
  const committee = committeeOf(seats, params);
  if (committee?.odds === undefined || committee.odds.part === 0n) return line;
  const often = `${committee.odds.isExact ? '' : 'at most '}once in ${oneIn(committee.odds)} draws`;
  return (
    `${line}. If that many were malicious, they would control a committee ${often}, which ` +
    'only delays a block'
  );
}
