// `busbar dev`: a network on this machine until a signal; with --live its homes trade.
import { resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { accountIdOf, printAccount } from '../../../core/src/ids.js';
import type { Community } from '../../../lab/src/demo/community.js';
import { type Desk, openDesk } from '../../../lab/src/demo/desk.js';
import { type DevOptions, openDevNetwork } from '../../../lab/src/demo/devNetwork.js';
import { FEEDER_HELP } from '../../../lab/src/demo/feederOption.js';
import { liveProfiles, openLive } from '../../../lab/src/demo/live.js';
import { READY_MS } from '../../../lab/src/demo/prepare.js';
import { showPage } from '../../../operator/src/connection/showPage.js';
import { MARKET_ID } from '../../../lab/src/network/genesis.js';
import { clientOf, type NodeEndpoint } from '../../../lab/src/network/client.js';
import { type EndpointFile, homeKeyPath, writeHomeKeys } from '../../../lab/src/network/files.js';
import { type Network, type RunningNetwork, runNetwork } from '../../../lab/src/network/network.js';
import { slownessOf } from '../../../lab/src/network/pace.js';
import { isValidator } from '../../../lab/src/network/plan.js';
import { runSteppedDev } from '../../../lab/src/stepping/steppedDev.js';
import { untilSignal } from '../../../operator/src/signals.js';
import { printDiagnostic, printJson, printLine, printTable } from '../../../platform/src/print.js';
import { createPaperOption } from '../options/genesis.js';
import { wholeOption } from '../../../operator/src/arguments.js';
import { networkPaths } from '../../../operator/src/connection/networkPaths.js';

const EXAMPLES = `
The directory contains the keys, genesis file, logs and data; run the command again with the same
--dir to continue the network. DIR/endpoints.json lists the nodes' addresses and tokens, and
DIR/homes.json lists the homes. The homes' keys are DIR/keys/home-1.json, DIR/keys/home-1-meter.json
and so on.

With --live the homes trade automatically, and the centre tops up what they spend. Only home-1 does
not trade, so that you can use it. DIR/homes.log records what the other homes did and why.

With --step the clock stands still until a program calls dev_advance at the address in
DIR/control.json, which also takes dev_snapshot and dev_revert. Real homes cannot join it.

With more than 7 validators, all nodes share one process and one log, DIR/centre/node.log. With 25
validators, five are drawn to verify each block first: "busbar committee --dir DIR" shows them.

Example:
  $ busbar dev --dir dev-data --rate 60
  $ busbar dev --dir test-data --step --validators 1 --centres-validate
  $ busbar dev --dir town --live --market two-round
  $ busbar dev --dir hill --live --market reputation --feeder thin
  $ busbar dev --dir lot --validators 25
  $ busbar dev --dir city --homes 1000
  $ busbar account show --key dev-data/keys/home-1.json --dir dev-data`;

interface Options extends DevOptions {
  readonly dir: string;
  readonly restart: boolean;
  readonly open: boolean;
  readonly json?: boolean;
}

/** An answer of a busy node, wall ms. */
const CALL_MS = 5000;

export function register(program: Command): void {
  program
    .command('dev')
    .option('--dir <dir>', 'directory of the network', 'dev-data')
    .option(
      '--rate <n>',
      'speed of chain time, as a multiple of real time',
      wholeOption('--rate', { min: 1, max: 100_000 }),
    )
    .addOption(new Option('--step', 'move the clock only when a program says so').conflicts('rate'))
    .option(
      '--validators <n>',
      'number of validators, in addition to centre and standby (default: 4)',
      wholeOption('--validators', { min: 1, max: 60 }),
    )
    .option(
      '--centres-validate',
      'make the centre and its standby two of the validators, so four nodes run instead of six',
    )
    .option(
      '--homes <n>',
      'number of accounts with a meter (default: 20)',
      wholeOption('--homes', { min: 1, max: 1000 }),
    )
    .option('--market <mechanism>', 'market mechanism (default: call)')
    .addOption(createPaperOption('market'))
    .option('--feeder <file>', FEEDER_HELP)
    .option(
      '--live',
      'let all homes except home-1 trade continuously, with simulated load and generation',
    )
    .option('--no-restart', 'do not restart processes that stop')
    .option('--no-open', 'with --live, do not open the web UI in a browser')
    .option('--json', 'print the endpoints as one JSON document')
    .addHelpText('after', EXAMPLES)
    .action(dev);
}

async function dev(options: Options): Promise<void> {
  const dir = resolve(options.dir);
  const signal = untilSignal();
  const stop = new AbortController();
  void signal.then(() => stop.abort());
  const network = await openDevNetwork(dir, options);
  writeHomeKeys(dir, network.homes);
  const running = await runNetwork(network, {
    restart: options.restart,
    logLevel: 'info',
    note: printDiagnostic,
    readyMs: READY_MS,
  });
  let desk: Desk | undefined;
  try {
    const files = await Promise.race([running.ready, signal]);
    if (typeof files === 'string') return;
    if (running.stepper === undefined) announce(running.network, files, options);
    if (options.live === true) desk = await showDesk(network, options);
    const openHomes = desk && bindHomes(running, desk);
    if (running.stepper !== undefined) {
      const onListening = (): void => announce(running.network, files, options);
      return await runSteppedDev(running, { openHomes, onListening, stop: stop.signal });
    }
    if (network.plan.isCrowd) void tellSlowness(running, stop.signal);
    const homes = openHomes?.();
    await homes?.run(stop.signal).finally(() => homes.stop());
    await signal;
  } finally {
    await desk?.close();
    await running.stop();
  }
}

function announce(network: Network, files: readonly EndpointFile[], { json }: Options): void {
  if (json === true) printJson(files);
  else printUp(network, files);
}

/** Later, and once. */
async function tellSlowness(
  { network: { plan }, endpoints }: RunningNetwork,
  stop: AbortSignal,
): Promise<void> {
  const client = clientOf(endpoints[0] as NodeEndpoint, CALL_MS);
  const validators = plan.nodes.filter(isValidator).length;
  const words = await slownessOf({ validators, client, stop });
  if (words !== undefined) printDiagnostic(words);
}

async function showDesk(network: Network, { open, json }: Options): Promise<Desk> {
  // Nobody bids for the first home: there is more to see at others.
  const [own, ...others] = liveProfiles(network).homes;
  const desk = await openDesk([...others, ...(own ? [own] : [])]);
  printDiagnostic(`Web UI of a home: ${desk.url}`);
  await showPage(desk.url, { open: open && json !== true });
  return desk;
}

function bindHomes({ network, endpoints, stepper }: RunningNetwork, desk: Desk): () => Community {
  return () => {
    const community = openLive({ network, endpoints, clock: stepper?.clock, say: printDiagnostic });
    desk.begin(network, community.keepers);
    return community;
  };
}

function printUp(
  { dir, plan, homes, genesis }: Network,
  files: readonly { name: string; role: string; pid: number; rpc: string }[],
): void {
  const pace = plan.isStepped ? 'stepped clock' : `rate ${plan.rate}`;
  printTable(`Market ${MARKET_ID} (${plan.market}), ${plan.homes} homes, ${pace}`, files, [
    { title: 'node', of: (f) => f.name },
    { title: 'role', of: (f) => f.role },
    { title: 'pid', of: (f) => String(f.pid), right: true },
    { title: 'JSON-RPC', of: (f) => f.rpc },
  ]);
  const [home] = homes;
  if (home !== undefined) {
    const account = printAccount(accountIdOf(genesis.chainId, home.owner.publicKey));
    printLine(`Account ${account} belongs to ${home.name}; to sign with it, use`);
    printLine(`  --key ${homeKeyPath(dir, home)} --dir ${dir}`);
  }
  printLine(`To open the web UI, run: busbar page --dir ${dir}`);
  printLine(
    plan.isStepped
      ? `To move the clock, call dev_advance at the address in ${networkPaths(dir).control}`
      : `To let your own home join, run: busbar invite NAME --dir ${dir}`,
  );
  printLine(
    `Access tokens are in ${networkPaths(dir).endpoints}. Ctrl-C stops the network; the same ` +
      'command resumes it.',
  );
}
