// The address at which households reach the centre, as the console's invitations name it. The node
// cannot know it behind a router or in a container, so the operator may correct it.
import { loadOptions } from '../../../node/src/config.js';
import { formatAddress } from '../neighbours/hosts.js';
import type { Office } from '../register/office.js';

export interface HomesAddress {
  readonly host: string;
  readonly port: number;
}

interface Correction {
  /** `homes.address` at the time. A new one, as after a move, ends the correction. */
  readonly replaces: string;
  readonly address: string;
}

type Centre = Pick<Office, 'config' | 'register'>;

const META = 'homesAddress';

const readConfigured = (config: string): string => loadOptions(config).homes.address ?? '';

export function findCorrectedAddress({ config, register }: Centre): string | undefined {
  const correction = register.readMeta<Correction>(META);
  return correction?.replaces === readConfigured(config) ? correction.address : undefined;
}

/** Null where node.toml leaves the address to the node. */
export function findHomesAddress(centre: Centre): HomesAddress | null {
  const address = findCorrectedAddress(centre) ?? readConfigured(centre.config);
  const [, , host, , port] = address.split('/');
  return host === undefined ? null : { host, port: Number(port) };
}

/** It holds for all later invitations. Throws USAGE. */
export function correctHomesAddress({ config, register }: Centre, given: HomesAddress): void {
  const correction = { replaces: readConfigured(config), address: formatAddress(given) };
  register.transact(() => register.writeMeta(META, correction));
}
