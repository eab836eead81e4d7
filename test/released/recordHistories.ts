// node dist/test/released/recordHistories.js CHECKOUT [--from SEED] [--seeds N] [--out FILE]
// Runs random histories through the built checkout of a release and through this build, and fails
// where a block differs. With --out it keeps them for test/e2e/releasedHistories.gate.test.ts.
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { toHex } from '../../core/src/bytes.js';
import type { Version } from '../../core/src/rules.js';
import { runSeed, type ScenarioOptions } from '../../state/test/whole/scenario.js';
import {
  buildBlocks,
  findDifference,
  packHistories,
  type StateMachine,
  type StoredHistory,
} from './histories.js';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    from: { type: 'string', default: '1' },
    seeds: { type: 'string', default: '20' },
    out: { type: 'string' },
  },
});

const MODULES = [
  'core/src/rules',
  'core/src/tx',
  'state/src/genesis/genesis',
  'state/src/genesis/start',
  'state/src/transition',
  'state/src/versions/versions',
];
const load = (name: string): Promise<object> =>
  import(pathToFileURL(resolve(positionals[0] ?? '.', 'dist', `${name}.js`)).href);
const release: StateMachine & { readonly NEWEST_VERSION: Version } = Object.assign(
  {},
  ...(await Promise.all(MODULES.map(load))),
);

/**
 * Odd seeds begin under the release's own rules version, and even seeds under each older one in
 * turn. Two of three seeds use the layout `sheets` once their version has it: odd seeds from the
 * genesis file on, even seeds after an upgrade and a vote.
 */
function selectOptions(seed: number): ScenarioOptions {
  const newest = release.NEWEST_VERSION;
  const version = (seed % 2 === 1 ? newest : 1 + ((seed / 2) % (newest - 1))) as Version;
  const highestVersion = seed % 4 === 0 ? newest : version;
  return { version, highestVersion, hasTwin: seed % 3 !== 0, injectsBugs: false };
}

/** The history ends before a block at which the release throws: no chain has such a block. */
function record(seed: number): StoredHistory {
  const { history } = runSeed(seed, selectOptions(seed));
  const { genesis } = history;
  const blocks = history.blocks.map(({ timeMs, round, proposer, candidates, upgradeTo }) => ({
    timeMs: `${timeMs}`,
    round,
    proposer: toHex(proposer),
    candidates: candidates.map(({ bytes }) => toHex(bytes)),
    upgradeTo,
  }));
  const hashes: string[] = [];
  try {
    for (const hash of buildBlocks(release, { genesis, blocks })) hashes.push(hash);
  } catch (cause) {
    console.log(`seed ${seed}: the release throws at height ${hashes.length + 1}: ${cause}`);
  }
  return { seed, genesis, blocks: blocks.slice(0, hashes.length), hashes };
}

const kept: StoredHistory[] = [];
let [blocks, failed] = [0, 0];
for (let count = 1; count <= Number(values.seeds); count++) {
  const history = record(Number(values.from) + count - 1);
  const height = findDifference(history);
  if (height !== undefined) console.log(`seed ${history.seed}: block ${height} differs`);
  if (height !== undefined) failed += 1;
  // Earlier releases have kept histories that stay under their own versions.
  const isNew = selectOptions(history.seed).highestVersion === release.NEWEST_VERSION;
  if (values.out !== undefined && isNew) kept.push(history);
  blocks += history.hashes.length;
  if (count % 10 === 0 || count === Number(values.seeds))
    console.log(`${count} histories, ${blocks} blocks, ${failed} differ`);
}
if (values.out !== undefined) writeFileSync(values.out, packHistories(kept));
process.exitCode = failed > 0 ? 1 : 0;
