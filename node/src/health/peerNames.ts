// What people call a node: logs and `why` name peers as the genesis file does, or as the chain does
// now; others by the first digits of their key.
import { toHex } from '../../../core/src/bytes.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';

/** Gives the name for a public key in hex. */
export type PeerNames = (key: string) => string;

type Named = Pick<Genesis, 'centres'> & {
  readonly validators: readonly Pick<Genesis['validators'][number], 'publicKey' | 'name'>[];
};

/** Hex digits that tell the keys of a chain apart. */
const DIGITS = 8;

/** `now`: validators that came later have their names there. */
export function peerNames({ centres, validators }: Named, now?: () => Named): PeerNames {
  const names = new Map([...centres, ...validators].map((m) => [toHex(m.publicKey), m.name]));
  const later = (key: string): string | undefined =>
    now?.().validators.find(({ publicKey }) => toHex(publicKey) === key)?.name;
  return (key) => names.get(key) || later(key) || key.slice(0, DIGITS);
}
