// What the key of a node makes it on its chain. Its options only say what somebody meant.
import { equalBytes } from '../../core/src/bytes.js';
import type { PublicKey } from '../../core/src/ids.js';
import type { StoreRole } from '../../platform/src/trouble.js';
import type { Role } from './config.js';

interface Keyed {
  readonly publicKey: PublicKey;
}

/** Centres in their order, and validators: of a genesis file, or of a state. */
export interface Posts {
  readonly centres: readonly Keyed[];
  readonly validators: readonly Keyed[];
}

export function rolesIn({ centres, validators }: Posts, key: PublicKey): readonly string[] {
  const isOwn = ({ publicKey }: Keyed): boolean => equalBytes(publicKey, key);
  const roles: string[] = [];
  const centre = centres.findIndex(isOwn);
  if (centre >= 0) roles.push(centre === 0 ? 'centre' : 'standby');
  if (validators.some(isOwn)) roles.push('validator');
  return roles.length === 0 ? ['full'] : roles;
}

export function findStoreRole(posts: Posts, key: PublicKey): StoreRole {
  const isOwn = ({ publicKey }: Keyed): boolean => equalBytes(publicKey, key);
  if (posts.validators.every(isOwn)) return 'sole';
  return posts.centres.some(isOwn) ? 'centre' : 'other';
}

/** Where the options mean another node than the one with this key; undefined: they agree. */
export const otherRole = (roles: readonly string[], meant: Role = 'full'): string | undefined =>
  meant === 'full' || roles.includes(meant)
    ? undefined
    : `the configuration sets role = "${meant}", but the key belongs to a node with the role ` +
      `${roles.join(', ')}: correct keys.file, or use the genesis file that names this key`;
