// The few functions of sodium-native (libsodium) that the node uses; the package has no types.
declare module 'sodium-native' {
  export function crypto_sign_seed_keypair(
    publicKey: Uint8Array,
    secretKey: Uint8Array,
    seed: Uint8Array,
  ): void;
  export function crypto_sign_detached(
    signature: Uint8Array,
    message: Uint8Array,
    secretKey: Uint8Array,
  ): void;
  export function crypto_sign_verify_detached(
    signature: Uint8Array,
    message: Uint8Array,
    publicKey: Uint8Array,
  ): boolean;
  export const crypto_secretstream_xchacha20poly1305_STATEBYTES: number;
  export const crypto_secretstream_xchacha20poly1305_TAG_MESSAGE: number;
  export function crypto_secretstream_xchacha20poly1305_init_push(
    state: Uint8Array,
    header: Uint8Array,
    key: Uint8Array,
  ): void;
  export function crypto_secretstream_xchacha20poly1305_init_pull(
    state: Uint8Array,
    header: Uint8Array,
    key: Uint8Array,
  ): void;
  export function crypto_secretstream_xchacha20poly1305_push(
    state: Uint8Array,
    encrypted: Uint8Array,
    plain: Uint8Array,
    additional: null,
    tag: number,
  ): number;
  /** Throws for a message that was changed or is out of order. */
  export function crypto_secretstream_xchacha20poly1305_pull(
    state: Uint8Array,
    plain: Uint8Array,
    tag: Uint8Array,
    encrypted: Uint8Array,
    additional: null,
  ): number;
  export const crypto_box_SEALBYTES: number;
  export function crypto_box_seed_keypair(
    publicKey: Uint8Array,
    secretKey: Uint8Array,
    seed: Uint8Array,
  ): void;
  export function crypto_box_seal(
    sealed: Uint8Array,
    plain: Uint8Array,
    publicKey: Uint8Array,
  ): void;
  export function crypto_box_seal_open(
    plain: Uint8Array,
    sealed: Uint8Array,
    publicKey: Uint8Array,
    secretKey: Uint8Array,
  ): boolean;
  export function crypto_hash_sha256(output: Uint8Array, input: Uint8Array): void;
}
