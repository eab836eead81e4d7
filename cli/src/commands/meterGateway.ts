// `busbar meter gateway`: the operator reads the meters of a building and sends their readings
// (operator/src/meters/gateway.ts).
import type { Command } from 'commander';
import { timeText } from '../../../home/src/events.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import type { KeyOptions } from '../../../operator/src/signing/keystore.js';
import { untilSignal } from '../../../operator/src/signals.js';
import { printLine } from '../../../operator/src/print.js';
import { withNode } from '../options/node.js';
import { withPassword } from '../options/signing.js';

interface GatewayFlags extends NodeOptions, KeyOptions {
  readonly details?: boolean;
}

const HELP = `
The file names each meter with its key file and its settings, as "meter" of home.json has them:
  { "meters": [{ "key": "flat-1.json", "meter": { "kind": "dlt645", "port": "/dev/ttyUSB0" } }] }
Readings wait in the folder FILE.state until a final block has them, also over days without a node.

Example:
  $ busbar meter gateway gateway.json --config node.toml --password-file password.txt`;

export function registerGateway(meter: Command): void {
  withPassword(withNode(meter.command('gateway')))
    .description('read meters, sign their readings and send them, until Ctrl-C')
    .argument('<file>', 'JSON file that names the meters and their keys')
    .option('--details', 'show every value and every reading, not just the news')
    .addHelpText('after', HELP)
    .action(gateway);
}

async function gateway(file: string, options: GatewayFlags): Promise<void> {
  const { startGateway } = await import('../../../operator/src/meters/gateway.js');
  const running = await startGateway(file, {
    ...options,
    say(weight, text) {
      if (weight !== 'detail' || options.details === true)
        printLine(`${timeText(Date.now())}  ${text}`);
    },
  });
  try {
    await Promise.race([untilSignal(), running.failed]);
  } finally {
    await running.close();
  }
}
