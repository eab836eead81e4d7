// Keys of a local network. The nodes' keys are files of the node; those of homes and meters stay
// with whoever runs the network (a node never holds users' keys), in DIR/homes.json.
import { randomBytes } from 'node:crypto';
import { fromHex, toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { sha256 } from '../../../core/src/hash.js';
import type { Secret, WalletKeys } from '../../../client/src/agent/wallet.js';

export interface HomeKeys extends WalletKeys {
  /** 12 digits. */
  readonly meterNumber: string;
}

export const newSecret = (): Secret => secretOf(new Uint8Array(randomBytes(32)));

/** Returns a source of keys that anybody can derive from `label`, for simulations only. */
export function deriveSecrets(label: string): () => Secret {
  let count = 0;
  return () => secretOf(sha256(utf8ToBytes(`busbar-demo/keys/${label}/${count++}`)));
}

/** For JSON-RPC. */
export const newToken = (): string => randomBytes(16).toString('hex');

export const secretOf = (seed: Uint8Array): Secret => ({ seed, publicKey: publicKeyOf(seed) });

export const newHomes = (names: readonly string[], drawSecret = newSecret): readonly HomeKeys[] =>
  names.map((name, i) => ({
    name,
    owner: drawSecret(),
    meterNumber: String(i + 1).padStart(12, '0'),
    meter: drawSecret(),
  }));

interface StoredHome {
  readonly name: string;
  readonly secret: string;
  readonly publicKey: string;
  readonly meter: { readonly number: string; readonly secret: string; readonly publicKey: string };
}

/** As it stands in DIR/homes.json: plain, for demo networks. */
export const storeHomes = (homes: readonly HomeKeys[]): readonly StoredHome[] =>
  homes.map(({ name, owner, meterNumber, meter }) => ({
    name,
    secret: toHex(owner.seed),
    publicKey: toHex(owner.publicKey),
    meter: { number: meterNumber, secret: toHex(meter.seed), publicKey: toHex(meter.publicKey) },
  }));

/** Throws FILE_FORMAT where the file is not one that storeHomes wrote. */
export function loadHomes(json: unknown): readonly HomeKeys[] {
  const refuse = (): never => {
    throw new ProtocolError(
      'FILE_FORMAT',
      'homes.json: not the list of homes of a local network; restore the file, or create a new ' +
        'network in another directory',
    );
  };
  const secret = (text: unknown): Secret => {
    const seed = typeof text === 'string' ? fromHex(text, 32) : undefined;
    return seed === undefined ? refuse() : secretOf(seed);
  };
  if (!Array.isArray(json)) return refuse();
  return json.map((home: Partial<StoredHome> | null) => {
    const { name, meter } = home ?? {};
    if (typeof name !== 'string' || typeof meter?.number !== 'string') return refuse();
    return {
      name,
      owner: secret(home?.secret),
      meterNumber: meter.number,
      meter: secret(meter.secret),
    };
  });
}
