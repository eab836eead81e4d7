// `busbar setup --address` for a machine that has joined: changes where others reach it.
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  type AddressChange,
  type NewAddress,
  setAddress,
} from '../../../launcher/src/setup/address.js';
import { findDefaultDir, quoteForShell } from '../../../launcher/src/setup/defaultDir.js';
import { describeService, RESTART_ADVICE } from '../../../launcher/src/setup/service.js';
import { readIpv6 } from '../../../community/src/office/nodeFile.js';
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { FOUNDING, type SetUpOptions } from '../setup/command.js';
import { describeStart } from '../../../operator/src/startAdvice.js';

export type AddressOptions = SetUpOptions & { readonly address?: string };

export const readAddress = ({ address, host, port }: AddressOptions): NewAddress | undefined =>
  address === undefined ? undefined : { address, host, anyPorts: port === 0 };

/** Throws USAGE for an option that only a new or restored community takes. */
export function checkNoOthers(options: AddressOptions, flag: string): void {
  const others = [...FOUNDING, 'url', 'backups', 'restore'] as const;
  // --port 0 lets the system choose the ports, and --host says where --address listens.
  const isAllowed = (name: (typeof others)[number]): boolean =>
    name === 'host' ? options.address !== undefined : name === 'port' && options.port === 0;
  if (others.some((name) => options[name] !== undefined && !isAllowed(name)))
    throw new ProtocolError(
      'USAGE',
      `with ${flag}, give only --dir, --address, and --service or --no-service`,
    );
}

export const describePorts = (ports: AddressChange['ports']): readonly string[] =>
  ports === undefined
    ? [
        'This machine only dials out, so your router needs no change. If you forward two ports,',
        'homes can use it while the centre is off: run busbar setup --address NAME.',
      ]
    : [
        `In your router and firewall, forward the TCP ports ${ports.peers} (machines) and ` +
          `${ports.homes} (homes)`,
        'to this machine. busbar doctor then shows whether the other machines reach it.',
      ];

export async function runSetAddress(options: AddressOptions): Promise<void> {
  const given = present(readAddress(options), '--address was given');
  checkNoOthers(options, '--address');
  const dir = resolve(options.dir ?? findDefaultDir());
  const config = join(dir, 'node.toml');
  if (!existsSync(config))
    throw new ProtocolError(
      'NOT_FOUND',
      `${dir} holds no node: name its folder with --dir, or give --address together with --join`,
    );
  const { isChanged, ports } = await setAddress(config, given);
  const service = describeService(dir);
  const isService = options.service !== false && service.isAvailable() && service.isInstalled();
  const warnings = isService ? service.install() : [];
  for (const warning of warnings) printDiagnostic(warning);
  const isRestarted = isService && !warnings.includes(RESTART_ADVICE);
  if (options.json === true)
    return printJson({ dir, ports: ports ?? null, isChanged, isRestarted });
  for (const line of describePorts(ports)) printLine(line);
  if (readIpv6(config) === false)
    printLine('These ports accept only IPv4. For IPv6 too, repeat this command with --host ::');
  const start = describeStart(dir, `busbar start --dir ${quoteForShell(dir)}`);
  if (isChanged && !isRestarted) printLine(`To apply this, stop the node and start it: ${start}`);
}
