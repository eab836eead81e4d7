// `busbar meter gateway`: the operator reads the meters of a building and sends their readings
// (operator/src/meters/gateway.ts).
import type { Command } from 'commander';
import { timeText } from '../../../client/src/events.js';
import type { NodeOptions } from '../../../operator/src/connection/client.js';
import type { KeyOptions } from '../../../operator/src/keys/keystore.js';
import { untilSignal } from '../../../operator/src/signals.js';
import { printLine } from '../../../platform/src/print.js';
import { withNode } from '../options/node.js';
import { withPassword } from '../options/signing.js';

interface GatewayFlags extends NodeOptions, KeyOptions {
  readonly details?: boolean;
}

const HELP = `
The file lists each meter with its key file and its settings, in the form of "meter" in home.json:
  { "meters": [{ "key": "flat-1.json", "meter": { "kind": "dlt645", "port": "/dev/ttyUSB0" } }] }

Readings are kept in the directory FILE.state until they are in a final block, even if no node can
be reached for days.

Example:
  $ busbar meter gateway gateway.json --config node.toml --password-file password.txt`;

export function registerGateway(meter: Command): void {
  withPassword(withNode(meter.command('gateway')))
    .description('run a gateway that reads meters and submits their signed readings, until Ctrl-C')
    .argument('<file>', 'JSON file that lists the meters and their keys')
    .option('--details', 'show every value and reading, not only important events')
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
