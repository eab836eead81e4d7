// What the state of a chain tells of changes of its rules (consensus 8.6): the leaf, for whoever
// has it with a proof, and from when on running totals are whole.
import { type ChainMs, largest } from './amount.js';
import { list, record, u32, u64, type ValueOf } from './codec/codec.js';
import { chainMs, market } from './fields.js';
import { MAX_MARKETS } from './limits.js';
import { supports } from './rules.js';

/** Each raises the version, so there are fewer than versions. */
const MAX_UPGRADES = 1000;

const upgradeField = record('upgrade', {
  /** Versions of the rules before and after; a program may not know them. */
  from: u32,
  to: u32,
  /** Of the first block by the new ones. */
  height: u64,
  /** Start of the first delivery period that opened under the new ones. */
  markets: list(record('first period', { market, startMs: chainMs }), MAX_MARKETS),
});

export const upgradesField = record('upgrades', { all: list(upgradeField, MAX_UPGRADES) });
export type Upgrades = ValueOf<typeof upgradesField>;

/** The only leaf of its kind has no key. */
export const UPGRADES_LEAF = { kind: 97, key: new Uint8Array(0) } as const;

const keepsTotals = (version: number): boolean => supports(version, 'keepsTotals');

/**
 * From when on all delivery periods are in the running totals (settlement 9.7); 0: from the
 * beginning of the chain, if it keeps any.
 */
export const totalsSince = (upgrades: Upgrades['all']): ChainMs =>
  upgrades
    .filter(({ from }) => !keepsTotals(from))
    .flatMap(({ markets }) => markets)
    .reduce((most, { startMs }) => largest(most, startMs), 0n as ChainMs);
