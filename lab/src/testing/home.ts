// A home of a test: the folder that `busbar home join` would leave, and the real home program.
import { toHex } from '../../../core/src/bytes.js';
import { present } from '../../../core/src/assert.js';
import { MONEY_MORE } from '../../../core/src/decimal.js';
import { makeFolder, writeJsonDurably } from '../../../home/src/folder/durable.js';
import { writeKeys } from '../../../home/src/folder/keys.js';
import { Notebook } from '../../../home/src/folder/notebook.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { writeSettings } from '../../../home/src/folder/settings.js';
import { markRestored } from '../../../home/src/programs/eventLog.js';
import { ProgramTokens } from '../../../home/src/programs/tokens.js';
import { type Program, startHome } from '../../../home/src/run/program.js';
import type { Clock } from '../../../rpc/src/client/clock.js';
import type { HomeKeys } from '../network/keys.js';
import type { TestGenesis } from './genesis.js';
import { createLocalHost } from './localHost.js';
import { TestMeter } from './meter.js';
import type { TestNode } from './node.js';

export interface HomeSetting {
  readonly dir: string;
  readonly chain: TestGenesis;
  readonly node: Pick<TestNode, 'homesAddress' | 'homeListener'>;
  readonly clock: Clock;
  readonly log: (line: string) => void;
}

export interface RunningHome {
  readonly keys: HomeKeys;
  readonly dir: string;
  readonly program: Program;
  readonly meter: TestMeter;
  readonly url: string;
  readonly token: string;
}

/** Currency. */
const DAILY_LIMIT = 1000n;

/** Returns the token of a program. */
function writeFolder(keys: HomeKeys, { dir, chain, node }: HomeSetting): string {
  const paths = homePaths(dir);
  const { chainId, priceDecimals } = chain.genesis;
  writeKeys(dir, { owner: keys.owner.seed, meter: keys.meter.seed }, undefined);
  writeJsonDurably(paths.genesis, chain.json);
  writeSettings(dir, {
    format: 1,
    name: keys.name,
    port: 0,
    chainId: toHex(chainId),
    nodes: [
      { name: 'centre', publicKey: toHex(chain.centre.publicKey), address: node.homesAddress },
    ],
    meter: { kind: 'post' },
  });
  makeFolder(paths.state);
  const dailyLimit = DAILY_LIMIT * 10n ** BigInt(priceDecimals + MONEY_MORE);
  return new ProgramTokens(paths.programs).add({ name: 'test', dailyLimit }).token;
}

/** The home must be paused, and its folder restored. */
export function noteRevert({ dir }: RunningHome): void {
  markRestored(new Notebook(homePaths(dir).programRecords));
}

export async function startTestHome(keys: HomeKeys, setting: HomeSetting): Promise<RunningHome> {
  const { dir, chain, node, clock, log } = setting;
  const token = writeFolder(keys, setting);
  const { periodMs } = present(chain.genesis.markets[0], 'the chain has a market');
  const meter = new TestMeter((asked) => program.answer(asked), clock, Number(periodMs));
  // Workers take their turns in this order, so the home has the meter's value in its own.
  clock.attach?.(meter);
  const program: Program = await startHome({
    dir,
    clock,
    echo: ({ text }) => log(`${keys.name}: ${text}`),
    createHost: (seed) => createLocalHost(seed, () => node.homeListener),
  });
  return { keys, dir, program, meter, token, url: present(program.url, 'the home has a port') };
}
