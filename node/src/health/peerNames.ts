// The one name of a machine: the one that the genesis file or the chain gives it. A machine that
// has neither is named by the first digits of its key.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { networkOf } from '../../../state/src/draw.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { ACCOUNTS, KEYS } from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';

/** Gives the name for a public key in hex. */
export type PeerNames = (key: string) => string;

/** Hex digits that tell the keys of a chain apart. */
const DIGITS = 8;
/** What `setup --join` and `setup --address` write, because they do not know the chain's name. */
const PLACEHOLDER = /^neighbour(-[0-9a-f]{6})?$/;

/** A full node's label stands in its account's `organisation`. */
function findChainName(world: World, key: string): string | undefined {
  const { validators, centres } = networkOf(world);
  const member = [...validators, ...centres].find(({ publicKey }) => toHex(publicKey) === key);
  const bytes = fromHex(key, 32) as PublicKey | undefined;
  const account = bytes && world.get(KEYS, bytes)?.account;
  return member?.name || (account && world.get(ACCOUNTS, account)?.organisation) || undefined;
}

/** `readWorld` knows the machines that came after genesis, once the store is open. */
export function peerNames(
  { centres, validators }: Pick<Genesis, 'centres' | 'validators'>,
  readWorld: () => World | undefined = () => undefined,
): PeerNames {
  const names = new Map([...centres, ...validators].map((m) => [toHex(m.publicKey), m.name]));
  return (key) => {
    const world = readWorld();
    return names.get(key) || (world && findChainName(world, key)) || key.slice(0, DIGITS);
  };
}

/** Replaces a placeholder by the chain's name. A name that an operator has chosen is kept. */
export const resolveName = (world: World, key: PublicKey, configured: string): string =>
  (PLACEHOLDER.test(configured) && findChainName(world, toHex(key))) || configured;
