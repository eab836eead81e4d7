// Bad days of the clocks, and days on which there is nothing to do.
import { equalBytes } from '../../../../core/src/bytes.js';
import { MISSED_TURNS } from '../../../../core/src/limits.js';
import { HOUR_MS } from '../../../../core/src/time.js';
import { Town } from '../town/town.js';
import { type Ending, expect } from './ending.js';
import { goesOn, seconds } from './goesOn.js';
import { admit } from './members.js';

function setClocks(town: Town, nodes: readonly number[], skewMs: number): void {
  for (const { index, conditions } of town.nodes)
    if (nodes.includes(index)) conditions.skewMs = skewMs;
}

/** Only some are wrong: when the centre proposes again once its clock is right. */
function someAreOff(town: Town): string {
  const [centre = 0] = town.centres;
  setClocks(town, [0, centre], HOUR_MS);
  town.blocks(MISSED_TURNS);
  goesOn(town);
  setClocks(town, [0, centre], 0);
  const { proposer } = town.newest;
  expect(!equalBytes(proposer, town.keyOf(centre)), 'others propose for it');
  const isBack = (): boolean => equalBytes(town.newest.proposer, town.keyOf(centre));
  const { length } = town.chain;
  town.until('the centre proposes again', isBack, HOUR_MS);
  return `${town.chain.length - length} blocks`;
}

function allAreOff(town: Town): string {
  const all = town.nodes.map(({ index }) => index);
  setClocks(town, all, HOUR_MS);
  goesOn(town);
  setClocks(town, all, 0);
  const { timeMs: from } = town.newest;
  const { length } = town.blocks(8);
  const steps = town.newest.timeMs - from;
  expect(steps === BigInt(length), `${length} blocks took ${steps} ms`);
  const isLevel = (): boolean => town.newest.timeMs <= town.cluster.queue.now();
  const waitedMs = town.until('the clocks catch up', isLevel, 2 * HOUR_MS);
  return `level after ${Math.round(waitedMs / 60_000)} min`;
}

export const clocks: Ending = {
  name: 'clocks are an hour off, and back',
  rules: 'consensus 5.3, 5.4',
  promise: 'others stand in for a centre; once all go back, steps of 1 ms until they catch up',
  play(seed) {
    // Fewer blocks in the hour that has to pass.
    const town = new Town({ seed, validators: 4, consensus: { maxIdleMs: 120_000 } });
    const some = someAreOff(town);
    return `the centre proposed again after ${some}; all back: ${allAreOff(town)}; ${goesOn(town)}`;
  },
};

export const idle: Ending = {
  name: 'nobody does anything for an hour',
  rules: 'consensus 3.7b',
  promise: 'a block every maxIdleMs, and the next transaction is as quick as ever',
  play(seed) {
    const town = new Town({ seed, validators: 4, consensus: { maxIdleMs: 120_000 } });
    const { maxIdleMs } = town.cluster.world.timing;
    const before = town.chain.length;
    town.pass(HOUR_MS);
    const blocks = town.chain.slice(before);
    const due = HOUR_MS / maxIdleMs;
    expect(Math.abs(blocks.length - due) <= due / 20, `${blocks.length} blocks, not ${due}`);
    expect(
      blocks.every(({ header }) => header.round === 0),
      'one needed another round',
    );
    const from = town.cluster.queue.now();
    admit(town, 9);
    const tookMs = town.cluster.queue.now() - from;
    expect(tookMs < 2000, `a transaction took ${seconds(tookMs)}`);
    return `${blocks.length} blocks of one round each, then an admission took ${tookMs} ms`;
  },
};
