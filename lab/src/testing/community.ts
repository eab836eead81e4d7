// The validator and the homes of a test on one stepped clock, in a temporary folder.
import { join } from 'node:path';
import { createScratchFolder } from '../../../platform/src/scratch.js';
import { createClient, type RpcClient } from '../../../rpc/src/client/typedClient.js';
import { ChainControl, type Saved, type SteppedChain } from '../stepping/control.js';
import { Snapshots } from '../stepping/snapshots.js';
import { Stepper } from '../stepping/stepper.js';
import type { TestGenesis } from './genesis.js';
import { noteRevert, type RunningHome, startTestHome } from './home.js';
import type { MeterState } from './meter.js';
import { TestNode } from './node.js';
import { attachDso } from './operators.js';

type Meters = readonly MeterState[];

export class TestCommunity implements SteppedChain<Meters> {
  readonly chain: TestGenesis;
  readonly stepper: Stepper;
  readonly node: TestNode;
  readonly homes: RunningHome[] = [];
  /** Aborts when the community is closed, or with the fault after which it cannot go on. */
  readonly ending = new AbortController();
  readonly #folder = createScratchFolder('busbar-test-');
  #snapshots: Snapshots<Saved<Meters>> | undefined;
  readonly #log: (line: string) => void;
  readonly #fail = (error: unknown): void => {
    this.ending.abort(error);
    void this.stepper.stop();
  };

  constructor(chain: TestGenesis, log: (line: string) => void) {
    this.chain = chain;
    this.#log = log;
    this.stepper = new Stepper(Number(chain.genesis.wallStartMs));
    const { stepper } = this;
    this.node = new TestNode({ dir: this.#folder.path, chain, stepper, log, onFatal: this.#fail });
    process.once('exit', this.#folder.remove);
  }

  get client(): RpcClient {
    return createClient({ url: this.node.url, token: this.node.token });
  }

  get memory(): Meters {
    return this.homes.map(({ meter }) => meter.state);
  }

  async start(): Promise<ChainControl<Meters>> {
    const { chain, node, stepper, homes } = this;
    const { clock } = stepper;
    await node.start();
    await this.stepper.makeBlock();
    for (const [i, keys] of chain.homes.entries()) {
      const dir = join(this.#folder.path, `home-${i + 1}`);
      const setting = { dir, chain, clock, node, log: this.#log };
      const home = await startTestHome(keys, setting);
      home.program.failed.catch(this.#fail);
      homes.push(home);
    }
    attachDso({ chain, clock, client: this.client });
    await this.#catchUp();
    stepper.run(this.ending.signal).catch(this.#fail);
    const paths = [node.dataDir, ...homes.map(({ dir }) => dir)];
    this.#snapshots = new Snapshots(paths);
    return new ChainControl(this, this.#snapshots);
  }

  /** A home takes its meter's value only in the turn after it has first seen the chain. */
  async #catchUp(): Promise<void> {
    await this.stepper.makeBlock();
    await this.stepper.makeBlock();
  }

  async pause(work: () => void, meters: Meters): Promise<void> {
    const reopenNode = async (): Promise<void> => {
      await this.node.stop();
      const { lastRevert } = this.stepper;
      work();
      if (this.stepper.lastRevert !== lastRevert) for (const home of this.homes) noteRevert(home);
      for (const [i, state] of meters.entries()) this.homes[i]?.meter.restore(state);
      await this.node.start();
    };
    const pauseAll = this.homes.reduce(
      (inner, { program }) =>
        () =>
          program.pause(inner),
      reopenNode,
    );
    await this.stepper.hold(pauseAll);
    await this.#catchUp();
  }

  async close(): Promise<void> {
    await this.stepper.stop();
    await Promise.all(this.homes.splice(0).map(({ program }) => program.close()));
    await this.node.stop();
    this.#snapshots?.close();
    this.#folder.remove();
    process.off('exit', this.#folder.remove);
  }
}
