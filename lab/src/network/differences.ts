// Everything in which the chains of `busbar dev` and `busbar/testing` differ from a new community.
// docs/developers/test-a-program.md states this list, and test/e2e/sameSettings.long.test.ts holds
// both kinds of chain to it.
import { type Mechanism, OFFSETS } from '../../../core/src/markets.js';

export interface Difference {
  readonly chains: readonly ('dev' | 'testing')[];
  /** Names of a chain's effective settings; a name covers all that begin with it and a dot. */
  readonly settings: readonly string[];
}

export const TEST_DIFFERENCES = {
  /** Only a demo chain takes unencrypted keys, and a clock that is fast or stepped. */
  'demo clock': { chains: ['dev', 'testing'], settings: ['demo', 'clock'] },
  /** A fast clock needs blocks more often, and empty blocks would slow a stepped one down. */
  'idle blocks': { chains: ['dev', 'testing'], settings: ['consensus.maxIdleMs'] },
  /** At the usual rate, a period lasts 2.5 seconds. */
  'quick blocks': {
    chains: ['dev'],
    settings: ['minBlockMs', 'proposeTimeoutMs', 'voteTimeoutMs', 'driftMs'].map(
      (name) => `consensus.${name}`,
    ),
  },
  /** At that rate, a phase of two minutes would end before a program has seen it begin. */
  'even phases': { chains: ['dev'], settings: ['market.offsets'] },
  /** A tried change of prices or of the DSO's fees applies within the session. */
  'no notice': { chains: ['dev'], settings: ['consensus.noticeDays'] },
  /** Two homes trade with each other wherever they are. */
  'one auction': { chains: ['testing'], settings: ['market.params.edges'] },
} as const satisfies Record<string, Difference>;

/** All in wall ms. */
export const QUICK_BLOCKS = {
  minBlockMs: 50,
  maxIdleMs: 2000,
  proposeTimeoutMs: 400,
  voteTimeoutMs: 200,
  driftMs: 300,
} as const;

/**
 * A block of many validators takes a machine longer, and there are fewer. Nobody is away while the
 * others are there, so to wait for each other costs nothing.
 */
const CROWD_BLOCKS = { minBlockMs: 500, proposeTimeoutMs: 5000, voteTimeoutMs: 5000 } as const;

/** On a stepped clock, wall time is chain time. */
export const STEPPED_BLOCKS = { maxIdleMs: 900_000 } as const;

export const listDevConsensus = (network: { isCrowd: boolean; isStepped: boolean }): object => ({
  ...QUICK_BLOCKS,
  ...(network.isCrowd && CROWD_BLOCKS),
  ...(network.isStepped && STEPPED_BLOCKS),
  noticeDays: 0,
});

/** The Demo offsets of parameters 4. */
export const listEvenPhases = (mechanism: Mechanism): Readonly<Record<string, number>> =>
  Object.fromEntries(
    OFFSETS[mechanism]
      .filter(({ isIdle }) => isIdle !== true)
      .map(({ name, demo }) => [name, demo]),
  );
