// A centre that `busbar setup` of any build has founded, in its own process on a skipping clock.
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type { WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import { accountIdOf, type KeyPair } from '../../../core/src/ids.js';
import { MARKET_ID } from '../../../lab/src/network/genesis.js';
import { keyFileOf, loadOptions } from '../../../node/src/config.js';
import { addressOf, openClient } from '../../../operator/src/connection/client.js';
import { openSigner } from '../../../operator/src/keys/keystore.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { until } from '../../../test/support/until.js';
import { BusbarUnderLoad } from '../load/busbar.js';
import { type RunningCommand, startCommand } from '../load/command.js';
import { fetchMetrics } from '../load/nodeWatch.js';
import { sodium } from '../load/offer.js';
import { admitHomes, formatFounding, listSetupArguments, sendAll } from '../load/setupNetwork.js';
import type { CentreCommands } from './centreProbe.js';
import { type Control, createControl } from './control.js';
import type { HomePlan } from './homeFolder.js';

export interface CentreOptions {
  readonly build: string;
  readonly dir: string;
  /** Chain time less real time. */
  readonly getOffsetMs: () => number;
}

export interface Founded {
  readonly plans: readonly Omit<HomePlan, 'dir'>[];
  /** Two accounts without a home program. */
  readonly bystanders: BusbarUnderLoad;
}

const createSeed = (): string => randomBytes(32).toString('hex');
const deriveKeys = (seed: string): KeyPair => sodium.keyPair(Buffer.from(seed, 'hex'));

export class Centre {
  readonly control: Control<CentreCommands>;
  readonly #options: CentreOptions;
  readonly #dir: string;
  readonly #socket: string;
  #process: RunningCommand | undefined;

  constructor(options: CentreOptions) {
    this.#options = options;
    this.#dir = join(options.dir, 'centre');
    this.#socket = join(options.dir, 'centre.sock');
    this.control = createControl(this.#socket);
  }

  get pid(): number {
    return present(this.#process, 'the centre runs').pid;
  }

  openClient(): RpcClient {
    return openClient({ dir: this.#dir });
  }

  async #run(args: readonly string[], ready?: RegExp): Promise<RunningCommand> {
    const { build, getOffsetMs } = this.#options;
    const probe = new URL('centreProbe.js', import.meta.url);
    probe.search = `${new URLSearchParams({ socket: this.#socket, offsetMs: `${getOffsetMs()}` })}`;
    const command = ['--import', probe.href, join(build, 'bin/busbar.js'), ...args];
    this.#process = await startCommand(command, ready, { core: 0 });
    // An unhandled rejection ends the benchmark.
    void this.#process.failed.then();
    return this.#process;
  }

  async found(market: 'call' | 'metered', homes: number): Promise<Founded> {
    const { output } = await this.#run(listSetupArguments(this.#dir, formatFounding(market)));
    const { chainId } = JSON.parse(output);
    const config = loadOptions(this.#dir);
    const key = await openSigner({ key: keyFileOf(config) }, false);
    const signer = { key, id: accountIdOf(fromHex(chainId) as Hash, key.publicKey) };
    const admit = async (owners: readonly string[]): Promise<BusbarUnderLoad> => {
      const accounts = this.#connect(fromHex(chainId) as Hash, owners.map(deriveKeys));
      await admitHomes(accounts, signer);
      return accounts;
    };
    const all = Array.from({ length: homes }, () => ({ owner: createSeed(), meter: createSeed() }));
    const members = await admit(all.map(({ owner }) => owner));
    const bindings = all.map(({ meter }, index) =>
      members.signAs(signer, 'bindMeter', {
        market: MARKET_ID,
        participant: present(members.homes[index], 'a home').id,
        number: `${index + 1}`.padStart(12, '0'),
        meterKey: deriveKeys(meter).publicKey,
        importWh: 0n as WattHour,
        exportWh: 0n as WattHour,
      }),
    );
    await sendAll(members, bindings);
    const bystanders = await admit([createSeed(), createSeed()]);
    await Promise.all([members.stop(), bystanders.stop()]);
    // This is how its service runs it. Only a start sizes the heap for 1,000 households.
    await this.restart();
    const address = present(config.homes.listen, 'the centre serves homes');
    const node = { name: 'centre', publicKey: toHex(key.publicKey), address };
    const genesisFile = join(this.#dir, 'genesis.json');
    const plans = all.map((seeds, index) => ({ index, seeds, genesisFile, chainId, node }));
    return { plans, bystanders };
  }

  #connect(chainId: Hash, keys: readonly KeyPair[]): BusbarUnderLoad {
    const { getOffsetMs } = this.#options;
    return new BusbarUnderLoad({
      chainId,
      keys,
      pids: [],
      validators: [addressOf({ dir: this.#dir })],
      get clockOffsetMs() {
        return getOffsetMs();
      },
      stop: async () => undefined,
    });
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.#run(['start', '--config', join(this.#dir, 'node.toml')], /node is up/);
  }

  async stop(): Promise<void> {
    await this.#process?.stop();
  }

  /** Maps each series, with its labels, to its value. */
  async readMetrics(): Promise<ReadonlyMap<string, number>> {
    const { url, token } = addressOf({ dir: this.#dir });
    const text = await until('the centre serves its metrics', () => fetchMetrics(url, token));
    const samples = [...text.matchAll(/^(busbar_.*) (\S+)$/gm)];
    return new Map(samples.map(([, series, value]) => [`${series}`, Number(value)]));
  }
}
