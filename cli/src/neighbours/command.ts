// `busbar setup --join`: joins a community as a full node and starts it. It can be repeated.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { openClient } from '../../../operator/src/connection/client.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { awaitOwnNode, runInForeground, waitUntilUp, wantsService } from '../setup/command.js';
import { type AddressOptions, checkNoOthers, describePorts, readAddress } from './address.js';
import { checkAddress, setAddress } from '../../../launcher/src/setup/address.js';
import { NO_LISTEN } from '../../../core/src/peerAddress.js';
import { loadOptions } from '../../../node/src/config.js';
import { findDefaultDir, quoteForShell } from '../../../launcher/src/setup/defaultDir.js';
import { describeService } from '../../../launcher/src/setup/service.js';
import {
  findNeighbourPorts,
  joinCommunity,
  readInvitation,
  readJoined,
} from '../../../launcher/src/setup/join.js';
import { describeStart } from '../../../operator/src/startAdvice.js';

const NOTES = [
  'It checks every block itself. Once the community has four machines, the operator can make this',
  'one a validator. The billing then depends on it: leave it running.',
  'It fetches older blocks in the background. To see how far it is, run: busbar status',
  'To vote on proposals, run: busbar console',
];

/** Without a service it returns only once the node has stopped. */
export async function runJoin(text: string, options: AddressOptions): Promise<void> {
  checkNoOthers(options, '--join');
  const address = readAddress(options);
  if (address !== undefined) checkAddress(address);
  const invitation = readInvitation(text);
  const dir = resolve(options.dir ?? findDefaultDir());
  const config = join(dir, 'node.toml');
  const service = describeService(dir);
  if (options.service === true && !service.isAvailable())
    throw new ProtocolError('CONFIG', 'neither systemd nor launchd answers: use --no-service');
  if (!existsSync(config)) {
    printDiagnostic('Asking the centre to admit this machine.');
    await joinCommunity(invitation, { dir, ...(await findNeighbourPorts(options.port)) });
  }
  const { name, chainId } = readJoined(config, invitation);
  const change = address && (await setAddress(config, address));
  const hasNews = change !== undefined || loadOptions(config).listen === NO_LISTEN;
  const client = openClient({ config });
  const isUp = async (): Promise<boolean> =>
    (await client.call('node_status', {}).catch(() => undefined))?.chainId === chainId;
  const report = (runs: 'service' | 'foreground' | 'elsewhere'): void => {
    if (options.json === true) {
      printJson({ dir, chainId, name, runs });
      return;
    }
    printLine(`This machine now keeps a copy of the books of ${name}, in ${dir}.`);
    for (const line of [...NOTES, ...(hasNews ? describePorts(change?.ports) : [])])
      printLine(line);
    if (runs === 'service') printLine(`Its log: ${service.log}. To stop it: ${service.removal}`);
    const start = describeStart(dir, `busbar start --dir ${quoteForShell(dir)}`);
    if (runs === 'foreground')
      printLine(`It runs until you press Ctrl-C. To start it again: ${start}`);
  };
  if (options.service !== false && service.isInstalled() && service.isAvailable())
    service.refresh();
  if (await isUp()) {
    const isService = service.isInstalled();
    if (change?.isChanged && isService)
      for (const warning of service.install()) printDiagnostic(warning);
    else if (change?.isChanged) printDiagnostic('To apply --address, stop the node and start it.');
    return report(isService ? 'service' : 'elsewhere');
  }
  if (await wantsService(service, { ...options, dir })) {
    for (const warning of service.install()) printDiagnostic(warning);
    await waitUntilUp(isUp, service.log);
    return report('service');
  }
  await runInForeground(config, async () => {
    await awaitOwnNode(isUp);
    report('foreground');
  });
}
