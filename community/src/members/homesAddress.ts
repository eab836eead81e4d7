// The address at which households reach the centre, as the console's invitations name it. The node
// cannot know it behind a router or in a container, so the operator may correct it.
import { z } from 'zod';
import { loadOptions } from '../../../node/src/config.js';
import { formatAddress } from '../neighbours/hosts.js';
import { defineMeta } from '../register/database.js';
import type { Office } from '../register/office.js';

export interface HomesAddress {
  readonly host: string;
  readonly port: number;
}

const correctionSchema = z.object({
  /** `homes.address` at the time. A new one, as after a move, ends the correction. */
  replaces: z.string(),
  address: z.string(),
});

type Centre = Pick<Office, 'config' | 'register'>;

const META = defineMeta('homesAddress', correctionSchema);

const readConfigured = (config: string): string => loadOptions(config).homes.address ?? '';

export function findCorrectedAddress({ config, register }: Centre): string | undefined {
  const correction = register.readMeta(META);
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
