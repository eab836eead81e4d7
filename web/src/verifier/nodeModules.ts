// What the readers of meter data take from Node.js. tools/bundleVerifier.ts puts this module in the
// place of each `node:` module that `formats` imports. Its only files are the shipped profiles.
import * as chardet from 'chardet';
import iconv from 'iconv-lite';
import { assets, readAsset } from './assetFiles.js';

export const basename = (path: string, ending = ''): string => {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return ending !== '' && name.endsWith(ending) ? name.slice(0, -ending.length) : name;
};

export const extname = (path: string): string => /(?<=.)\.[^.]*$/.exec(basename(path))?.[0] ?? '';
export const join = (...parts: readonly string[]): string => parts.join('/');
export const fileURLToPath = (url: string): string => url;

export const posix = {
  resolve: (folder: string, path: string): string =>
    decodeURI(new URL(encodeURI(path), `file://${folder}/`).pathname),
};

export const existsSync = (): boolean => false;
export const readdirSync = (): string[] => [...assets.keys()];
export const readBoundedFile = readAsset;

export const createRequire =
  () =>
  (name: string): unknown =>
    name === 'chardet' ? chardet : iconv;

export function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}

const CRC_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit++) value = value & 1 ? 0xedb88320 ^ (value >>> 1) : value >>> 1;
  return value;
});

export function crc32(bytes: Uint8Array, start = 0): number {
  let value = ~start;
  for (const byte of bytes) value = (CRC_TABLE[(value ^ byte) & 0xff] as number) ^ (value >>> 8);
  return ~value >>> 0;
}
