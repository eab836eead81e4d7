// How long does a node take to start after a year, and with how much memory?
//   npm run bench -- month [--homes 200] [--days 30] [--market call] [--dir DIR] [--phase NAME]
// Settled periods leave the state after 30 days, so the state of a year is that of a month. Homes
// trade for that long on the chain of `busbar setup`. Then the state is opened without a
// checkpoint, which is the slowest start.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { openStoredState } from '../../node/src/start.js';
import { withStore } from '../../node/src/store/stopped.js';
import { Community, genesisOf, openUnsynced, PERIODS_OF_DAY } from './support/community.js';
import { parseChoice, parseCount } from './support/options.js';
import { PHASE_OPTIONS, runPhases } from './support/phases.js';
import { chooseSetupChain } from './support/setupChain.js';
import { DRIVEN_MECHANISMS } from './support/traders.js';

const { values } = parseArgs({
  options: {
    homes: { type: 'string', default: '200' },
    days: { type: 'string', default: '30' },
    market: { type: 'string', default: 'call' },
    ...PHASE_OPTIONS,
  },
});
const homes = parseCount('homes', values.homes, [2, 100_000]);
const days = parseCount('days', values.days, [1, 400]);
const choices = chooseSetupChain(parseChoice('market', values.market, DRIVEN_MECHANISMS));

await runPhases(values, {
  async chain(dir) {
    if (existsSync(join(dir, 'chain'))) return {};
    const store = await openUnsynced(join(dir, 'chain'));
    const community = new Community(store, { homes, idle: true, ...choices });
    for (let day = 1; day <= days; day++) {
      for (let i = 0; i < PERIODS_OF_DAY; i++) await community.period();
      console.error(`day ${day} of ${days}`);
    }
    await store.compact(true);
    const storeMB = Math.round(store.rawSize() / 1e6);
    await store.close();
    return { storeMB };
  },
  async start(dir) {
    const genesis = genesisOf(homes, choices);
    await withStore(join(dir, 'chain'), (store) =>
      openStoredState(genesis, store, { log: console }),
    );
    return {};
  },
});
