// The chain of a test: that of `busbar setup`, marked as a demo, with the homes already admitted.
import { MARKETS } from '../../../launcher/src/setup/answers.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { Secret } from '../../../client/src/agent/wallet.js';
import { createSetupGenesis } from '../../../operator/src/genesis/setupMarket.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { GENERATED_START_MS } from '../demo/generate.js';
import { STEPPED_BLOCKS } from '../network/differences.js';
import { accountOf, CONNECTION_KW, feederOf, periodMsOf } from '../network/genesis.js';
import { type HomeKeys, newHomes, newSecret } from '../network/keys.js';
import { genesisHome } from '../network/local.js';
import type { TestChainOptions } from './types.js';

export interface TestGenesis {
  readonly json: object;
  readonly genesis: Genesis;
  readonly centre: Secret;
  readonly grid: Secret;
  readonly homes: readonly HomeKeys[];
}

/** Each home is a whole program with its own sockets. `busbar dev --live` simulates more. */
const MAX_TEST_HOMES = 50;

const TEST_MARKETS = MARKETS.filter((one) => !hasTrait(one, 'publishesBooks'));

function checkNames(names: readonly string[]): void {
  const isValid =
    Array.isArray(names) &&
    names.length <= MAX_TEST_HOMES &&
    new Set(names).size === names.length &&
    names.every((name) => typeof name === 'string' && name.length >= 1 && name.length <= 64);
  if (isValid) return;
  throw new ProtocolError(
    'USAGE',
    `homes: expected up to ${MAX_TEST_HOMES} different names, such as ['seller', 'buyer']`,
    { limit: MAX_TEST_HOMES },
  );
}

/** Throws USAGE, GENESIS. */
export function createTestGenesis(options: TestChainOptions<string>): TestGenesis {
  const { retail = '0.30', feedIn = '0.08', start = new Date(GENERATED_START_MS) } = options;
  checkNames(options.homes);
  const { market: mechanism = 'call' } = options;
  if (!TEST_MARKETS.includes(mechanism))
    throw new ProtocolError('USAGE', `market: expected one of ${TEST_MARKETS.join(', ')}`);
  for (const [name, price] of Object.entries({ retail, feedIn }))
    if (typeof price !== 'string')
      throw new ProtocolError('USAGE', `${name}: expected a price in quotes, such as '0.30'`);
  if (!(start instanceof Date && start.getTime() > 0))
    throw new ProtocolError('USAGE', 'start: expected a Date after 1970');
  const startMs = start.getTime() - (start.getTime() % periodMsOf(mechanism));
  const [centre, grid, homes] = [newSecret(), newSecret(), newHomes(options.homes)];
  const members = homes.map((home) => ({
    ...genesisHome(home, true),
    connectionKw: CONNECTION_KW,
  }));
  const json = {
    ...createSetupGenesis({
      name: 'test',
      currency: 'EUR',
      market: { mechanism, retail, feedIn },
      centre: toHex(centre.publicKey),
      grid: toHex(grid.publicKey),
      consensus: STEPPED_BLOCKS,
    }),
    demo: true,
    time: startMs,
    clock: { wallStartMs: startMs, chainStartMs: startMs, rate: 1 },
    accounts: members.map((member, i) => accountOf(member, { mechanism }, i)),
    ...(hasTrait(mechanism, 'needsFeeder') && { feeder: feederOf(members) }),
  };
  return { json, genesis: readGenesis(json), centre, grid, homes };
}
