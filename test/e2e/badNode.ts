// A node from its options file, as `busbar start` runs it, but what it sends is not what it should
// be (node/test/liars.ts). BAD_NODE says how.
//   BAD_NODE=twoBlocks node dist/test/e2e/badNode.js start --config node.toml
import { parseArgs } from 'node:util';
import { present } from '../../core/src/assert.js';
import { createNodeClock } from '../../node/src/clock.js';
import { keyFileOf, loadOptions } from '../../node/src/config.js';
import { createLogger } from '../../node/src/health/log.js';
import { portLog } from '../../node/src/health/observe.js';
import { openGenesis } from '../../node/src/process/process.js';
import { startService } from '../../node/src/process/service.js';
import { readKeyFile } from '../../platform/src/keyfile.js';
import { readTokens } from '../../node/src/query/tokens.js';
import { uncounted } from '../../node/test/cluster.js';
import { losesVotes, twoBlocks } from '../../node/test/liars.js';

const HOW = { losesVotes: () => losesVotes, twoBlocks };
export type HowBad = keyof typeof HOW;

const { values } = parseArgs({ allowPositionals: true, options: { config: { type: 'string' } } });
const options = loadOptions(present(values.config, 'its options file'));
const { name, dataDir, listen, gossip, review } = options;
const genesis = openGenesis(present(options.genesis, 'a genesis file'), dataDir);
const seed = readKeyFile(keyFileOf(options), { allowPlain: true }).secret;
const { links } = (
  await startService({
    ...{ name, version: '', dataDir, genesis, seed, listen, gossip, review, peers: [] },
    rpc: {
      ...{ host: options.rpc.host, port: options.rpc.port, exposed: false, hosts: [] },
      tokens: readTokens(options.rpc.tokens),
    },
    verifyWorkers: 0,
    clock: createNodeClock(genesis),
    log: portLog(createLogger({ name, level: 'info' })),
    counters: uncounted,
    metrics: undefined,
    onFatal(error) {
      throw error;
    },
  })
).parts;
const how = HOW[process.env.BAD_NODE as HowBad];
const { broadcast } = how({ chainId: genesis.chainId, seed })({ ...links });
Object.assign(links, { broadcast });
