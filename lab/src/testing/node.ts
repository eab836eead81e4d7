// The validator of a test, in the test's process, with its real store and sockets.
import { join } from 'node:path';
import { present } from '../../../core/src/assert.js';
import type { ProtocolError } from '../../../core/src/errors.js';
import { NO_LISTEN } from '../../../core/src/peerAddress.js';
import { createNodeClock } from '../../../node/src/clock.js';
import { makeDirectory } from '../../../platform/src/directory.js';
import { createMetrics } from '../../../node/src/health/metrics.js';
import { countersOf } from '../../../node/src/health/observe.js';
import type { HomeListener } from '../../../node/src/homes/homes.js';
import { type Service, startService } from '../../../node/src/process/service.js';
import { SteppedClock } from '../../../node/src/stepping/steppedClock.js';
import { createSteppedNodes } from '../../../node/src/stepping/steppedNodes.js';
import { programVersion } from '../../../operator/src/installation.js';
import { SCOPES } from '../../../rpc/src/server/access.js';
import { newToken } from '../network/keys.js';
import type { Stepper } from '../stepping/stepper.js';
import type { TestGenesis } from './genesis.js';

export interface TestNodeOptions {
  readonly dir: string;
  readonly chain: TestGenesis;
  readonly stepper: Stepper;
  readonly log: (line: string) => void;
  readonly onFatal: (error: ProtocolError) => void;
}

const HOST = '127.0.0.1';

export class TestNode {
  readonly token = newToken();
  readonly dataDir: string;
  /** The system chooses both ports at the first start, and later starts keep them. */
  url = '';
  homesAddress = `/ip4/${HOST}/tcp/0`;
  readonly #options: TestNodeOptions;
  readonly #metrics = createMetrics('centre');
  #running: { readonly service: Service; readonly detach: () => void } | undefined;

  constructor(options: TestNodeOptions) {
    this.#options = options;
    this.dataDir = join(options.dir, 'node');
    makeDirectory(this.dataDir);
  }

  /** Undefined while the node is stopped. */
  get homeListener(): HomeListener | undefined {
    return this.#running?.service.homeListener;
  }

  async start(): Promise<void> {
    const { chain, stepper, log, onFatal } = this.#options;
    const clock = new SteppedClock(stepper.nowMs, stepper.lastRevert);
    const ignore = (): void => undefined;
    const warn = (data: object, text: string): void => log(`node: ${text} ${JSON.stringify(data)}`);
    const port = this.url === '' ? 0 : Number(new URL(this.url).port);
    const tokens = [{ token: this.token, scopes: SCOPES }];
    const service = await startService({
      name: 'centre',
      version: programVersion(),
      dataDir: this.dataDir,
      genesis: chain.genesis,
      genesisText: () => JSON.stringify(chain.json),
      seed: chain.centre.seed,
      listen: NO_LISTEN,
      gossip: 'direct',
      peers: [],
      rpc: { host: HOST, port, exposed: false, hosts: [HOST], tokens },
      homes: { listen: this.homesAddress },
      verifyWorkers: 0,
      review: true,
      clock: createNodeClock(chain.genesis, clock),
      log: { debug: ignore, info: ignore, warn, error: warn },
      counters: countersOf(this.#metrics),
      metrics: () => this.#metrics.expose(),
      onFatal,
    });
    this.url = service.rpcUrl;
    this.homesAddress = present(service.homesAddress, 'the node serves homes');
    const detach = stepper.addProcess(createSteppedNodes(clock, () => [service.parts]));
    this.#running = { service, detach };
  }

  async stop(): Promise<void> {
    const running = this.#running;
    this.#running = undefined;
    running?.detach();
    await running?.service.close();
  }
}
