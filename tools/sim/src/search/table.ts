// What the machines of a replay share: keys, the set, the start of the height, and the blocks that
// the values of the model stand for.
import type { Hash } from '../../../../core/src/hash.js';
import type { AccountId, PublicKey } from '../../../../core/src/ids.js';
import { type Certificate, packCertificate, type VoteStep } from '../../../../core/src/vote.js';
import type { HeaderSummary, SignedVote, StartHeight } from '../../../../consensus/src/input.js';
import { FAULTY, NIL, roundOfBlock } from './height.js';
import type { Scenario } from './rules.js';

export const HEIGHT = 1n;
/** Nobody checks it: who may say what is the model's. */
export const SIGNATURE = new Uint8Array(64);
/** A block that nobody has: the faulty one votes for it where its vote must not count. */
export const NOWHERE = 255;

const bytes = (length: number, value: number): Uint8Array => new Uint8Array(length).fill(value);

export interface Table {
  readonly scenario: Scenario;
  readonly keys: readonly PublicKey[];
  /** Of every node, but for who it is. */
  readonly start: Omit<StartHeight, 'own'>;
}

/** The value of the model that a block hash stands for. */
export const valueOf = ({ blockHash }: { readonly blockHash: Uint8Array }): number =>
  blockHash[0] ?? NIL;
export const hashOf = (value: number): Hash => bytes(value === NIL ? 0 : 32, value) as Hash;

export function headerOf({ scenario, keys, start }: Table, value: number): HeaderSummary {
  const round = roundOfBlock(value);
  return {
    hash: hashOf(value),
    height: HEIGHT,
    round,
    timeMs: start.parent.timeMs + 1n,
    proposer: keys[scenario.proposers[round] as number] as PublicKey,
    parentHash: start.parent.hash,
  };
}

/** The committee is who has the credit for it: exactly as many as there are places. */
const creditOf = ({ committee }: Scenario, node: number): number =>
  committee.includes(node) ? 100 : 1;

export function createTable(scenario: Scenario): Table {
  const nodes = [0, 1, 2, FAULTY];
  const keys = nodes.map((node) => bytes(32, 100 + node) as PublicKey);
  const ids = nodes.map((node) => bytes(20, 1 + node) as AccountId);
  return {
    scenario,
    keys,
    start: {
      kind: 'startHeight',
      height: HEIGHT,
      set: nodes.map((node) => ({
        id: ids[node] as AccountId,
        publicKey: keys[node] as PublicKey,
      })),
      proposers: scenario.proposers.map((node) => keys[node] as PublicKey),
      draw: {
        beacon: bytes(32, 1) as Hash,
        records: nodes.map((node) => ({
          id: ids[node] as AccountId,
          credit: creditOf(scenario, node),
          correct: 0,
          wrong: 0,
          suspended: false,
        })),
        committeeRatioPpm: 200_000,
        validatorMinCredit: 90,
        committeeFloor: 2,
      },
      timing: {
        minBlockMs: 50,
        maxIdleMs: 1000,
        proposeTimeoutMs: 400,
        voteTimeoutMs: 200,
        timeoutGrowthMs: 100,
        timeoutCapMs: 3000,
        driftMs: 300,
        rate: 1,
      },
      parent: { hash: bytes(32, 254) as Hash, timeMs: 0n },
      sinceDecisionMs: 1_000_000,
    },
  };
}

export interface Subject {
  readonly step: VoteStep;
  readonly round: number;
  readonly value: number;
}

export const voteOf = (validatorIndex: number, { step, round, value }: Subject): SignedVote => ({
  step,
  height: HEIGHT,
  round,
  blockHash: hashOf(value),
  validatorIndex,
  signature: SIGNATURE,
});

export const certificateOf = (
  { step, round, value }: Subject,
  signers: readonly number[],
): Certificate =>
  packCertificate(
    { step, height: HEIGHT, round, blockHash: hashOf(value) },
    FAULTY + 1,
    signers.map((index) => ({ index, signature: SIGNATURE })),
  );
