// `busbar watch [TOPIC...]`: events of final blocks, a JSON document per line, each with the cursor
// from which the next call goes on. After a break it goes on by itself: nothing lost or told twice.
import type { Command } from 'commander';
import { ProtocolError } from '../../../core/src/errors.js';
import { followEvents } from '../../../rpc/src/client/follow.js';
import { countIn } from '../../../operator/src/arguments.js';
import {
  addressOf,
  type NodeAddress,
  type NodeOptions,
  openClient,
} from '../../../operator/src/connection/client.js';
import { printDiagnostic, printJson } from '../../../platform/src/print.js';
import { openSocket } from '../../../operator/src/connection/socket.js';
import { withNode } from '../options/node.js';
import { resolveFilter } from '../accounts/resolve.js';

interface WatchOptions extends NodeOptions {
  readonly cursor?: string;
  readonly count?: string;
}

const HELP = `
Topics: headers, blocks, market, market:ID, account, account:bb1..., account:MEMBER

Examples:
  $ busbar watch headers --dir ./net
  $ busbar watch market:spot account:bb1... --cursor 120:3 --dir ./net`;

export function register(program: Command): void {
  withNode(program.command('watch'))
    .argument('[topics...]', 'topics to watch; default: headers')
    .option('--cursor <cursor>', 'continue after this event; default: start at the next block')
    .option('--count <n>', 'stop after this many events')
    .option('--json', 'has no effect: every line is always a JSON document')
    .addHelpText('after', HELP)
    .action(watch);
}

async function watch(given: readonly string[], options: WatchOptions): Promise<void> {
  const count = options.count === undefined ? undefined : countIn(options.count, 'count');
  if (count === 0) throw new ProtocolError('USAGE', '--count: expected a number of 1 or more');
  const address = addressOf(options);
  // Following would try for ever: a wrong address or token is told of at once.
  await openClient(options).call('node_status', {});
  const resolveTopic = async (topic: string): Promise<string> => {
    const name = /^account:(?!bb1)(.+)$/.exec(topic)?.[1];
    return name === undefined ? topic : `account:${await resolveFilter(name, options)}`;
  };
  const topics = given.length === 0 ? ['headers'] : await Promise.all(given.map(resolveTopic));
  await follow(address, { topics, cursor: options.cursor, count });
}

interface Wanted {
  readonly topics: readonly string[];
  readonly cursor: string | undefined;
  readonly count: number | undefined;
}

/** Resolves after `count` events; without it, never. */
function follow(address: NodeAddress, { topics, cursor, count }: Wanted): Promise<void> {
  let left = count;
  /** Attempts to come back are many, and it is one thing to tell. */
  let isSaid = false;
  return new Promise((resolve, reject) => {
    const stop = followEvents({
      connect: () => openSocket(address),
      topics,
      cursor,
      onRefused: reject,
      onBreak(isNew) {
        if (!isNew) {
          if (!isSaid)
            printDiagnostic(
              'the connection to the node was lost; reconnecting to continue after the last event',
            );
          isSaid = true;
          return;
        }
        stop();
        const why = `${address.url} sends no events: check whether a proxy is blocking WebSockets`;
        reject(new ProtocolError('RPC_UNREACHABLE', why));
      },
      onEvent(event) {
        if (left === 0) return;
        isSaid = false;
        printJson(event);
        if (left === undefined || --left > 0) return;
        stop();
        resolve();
      },
    });
  });
}
