// A chain whose four validators belong to households, and a first term that v2 wins.
import { toHex } from '../../core/src/bytes.js';
import { type CleanOptions, type CleanRun, cleanGenesis } from './clean.js';
import { person } from './harness.js';

export const TERM_MS = 3_600_000n;
const HOUSEHOLDS = { v1: 'coal', v2: 'shade', v3: 'idle', v4: 'roof' };
export const ELECTION_OPTIONS: CleanOptions = {
  homes: ['sun', ...Object.values(HOUSEHOLDS)],
  modules: { points: true },
  params: { grants: { block: '0.01' } },
  grants: '100',
};

export function createElectionGenesis(
  consensus: object = { electionHours: 1, electionMinKwh: 1 },
): object {
  const validators = Object.entries(HOUSEHOLDS).map(([name, home]) => ({
    name,
    organisation: name,
    publicKey: toHex(person(name).key),
    creditOf: toHex(person(home).key),
  }));
  return { ...cleanGenesis({ ...ELECTION_OPTIONS, consensus }), validators };
}

/** `shade` imports most, but buys all but 1 kWh of it with guarantees of origin. */
export function runFirstTerm(run: CleanRun): void {
  run.trade(1n, [{ seller: 'sun', buyer: 'shade', wh: 9000n }]);
  run.deliver(1n, { sun: [0n, 9000n], shade: [10_000n, 0n], roof: [2000n, 0n], coal: [3000n, 0n] });
  run.block(TERM_MS + 1000n);
  run.now();
}
