// The signed transactions of a home and its meter. What would be drawn at random (salt, nonce) is
// derived from the home's secret and a name: a run that goes on after a break makes the same bytes
// again, so it can open what it sealed and sends nothing twice.
import type { ChainMs, WattHour } from '../../../core/src/amount.js';
import { concatBytes, toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import {
  type AccountId,
  accountIdOf,
  type KeyPair,
  printAccount,
  type PublicKey,
} from '../../../core/src/ids.js';
import { type ListingTerms, listingBytes } from '../../../core/src/listing.js';
import { encodeLiveReadings } from '../../../core/src/liveReadings.js';
import { type BodyOf, buildTx, type TxKind } from '../../../core/src/tx.js';
import type { Registers } from './past.js';

export interface Signed {
  /** Hex. */
  readonly id: string;
  readonly bytes: string;
}

/** Half-open in chain ms; validUntil is the last. */
export interface Window {
  readonly from: bigint;
  readonly until: bigint;
}

export interface Draft<K extends TxKind = TxKind> {
  readonly kind: K;
  readonly body: BodyOf<K>;
  /** Tells it from others of its kind: the same name and body make the same bytes. */
  readonly name: string;
}

export interface Wallet {
  readonly name: string;
  /** bb1... */
  readonly account: string;
  readonly id: AccountId;
  readonly publicKey: PublicKey;
  sign<K extends TxKind>(draft: Draft<K>, window: Window): Signed;
  /** 16 bytes that nobody else can guess. */
  nonce(name: string): Uint8Array;
  /** The signature of a listing that the other party sends. */
  countersign(terms: ListingTerms): Uint8Array;
  /** What the meter shows, signed with its key. */
  read(market: string, registers: Registers, window: Window): Signed;
  /** Readings for the register, signed with the meter's key. */
  signLive(readings: readonly Registers[]): { readonly meter: string; readonly signature: string };
}

export interface Secret {
  /** 32 bytes. */
  readonly seed: Uint8Array;
  readonly publicKey: PublicKey;
  /** Of a key that has replaced a lost one; absent: the id is made of the key. */
  readonly account?: AccountId | undefined;
}

/** Who signs, and for whom its meter does. */
export interface WalletKeys {
  readonly name: string;
  readonly owner: Secret;
  readonly meter: Secret;
}

interface Signer {
  readonly chainId: Hash;
  readonly sender: AccountId;
  readonly keys: KeyPair;
  readonly seed: Uint8Array;
}

/** A demo of an earlier release goes on with the same bytes: the name in them stays. */
const derive = (seed: Uint8Array, what: string): Uint8Array =>
  sha256(concatBytes(utf8ToBytes(`busbar-demo/${what}/`), seed));

function signed<K extends TxKind>(signer: Signer, tx: Draft<K>, window: Window): Signed {
  const { kind, body, name } = tx;
  const draft = {
    kind,
    sender: signer.sender,
    validFrom: window.from as ChainMs,
    validUntil: window.until as ChainMs,
    salt: derive(signer.seed, `${kind}/${name}`).slice(0, 8),
    body,
  };
  const { id, bytes } = buildTx(signer.chainId, draft, (message) => signer.keys.sign(message));
  return { id: toHex(id), bytes: toHex(bytes) };
}

export interface WalletOptions {
  readonly chainId: Hash;
  readonly backend: { keyPair(seed: Uint8Array): KeyPair };
}

/** A reading has a number above that of the one before it: seconds, whatever a period lasts. */
export const computeSequence = (endMs: number): bigint => BigInt(Math.floor(endMs / 1000));

export function walletOf(home: WalletKeys, { chainId, backend }: WalletOptions): Wallet {
  const signerOf = ({ publicKey, seed, account }: Secret): Signer => ({
    chainId,
    sender: account ?? accountIdOf(chainId, publicKey),
    keys: backend.keyPair(seed),
    seed,
  });
  const owner = signerOf(home.owner);
  const meter = signerOf(home.meter);
  return {
    name: home.name,
    account: printAccount(owner.sender),
    id: owner.sender,
    publicKey: home.owner.publicKey,
    sign: (draft, window) => signed(owner, draft, window),
    nonce: (name) => derive(owner.seed, `nonce/${name}`).slice(0, 16),
    countersign: (terms) => owner.keys.sign(listingBytes(chainId, terms)),
    signLive(readings) {
      const rows = readings.map((one) => ({ ...one, endMs: BigInt(one.endMs) }));
      const signature = meter.keys.sign(encodeLiveReadings(chainId, meter.sender, rows));
      return { meter: printAccount(meter.sender), signature: toHex(signature) };
    },
    read(market, { endMs, importWh, exportWh }, window) {
      const registers = { importWh: importWh as WattHour, exportWh: exportWh as WattHour };
      const sequence = computeSequence(endMs);
      const body = { market, endMs: BigInt(endMs) as ChainMs, ...registers, sequence };
      return signed(meter, { kind: 'reading', body, name: String(endMs) }, window);
    },
  };
}
