// The name of a community's chain in a form that neighbours can compare aloud.

/** 128 bits, so that not even a founder can make two genesis files with one fingerprint. */
const DIGITS = 32;

/** The beginning of a chain id, which is given in hex, in groups of four. */
export const formatFingerprint = (chainId: string): string =>
  chainId
    .slice(0, DIGITS)
    .toUpperCase()
    .replace(/.{4}(?=.)/g, '$& ');
