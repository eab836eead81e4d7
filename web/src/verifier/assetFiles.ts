// The fonts of a PDF and the profiles of meter data, which the verifier's file holds.
// tools/bundleVerifier.ts puts this module in the place of community/src/invoicePdf/assetFiles.ts.
import { present } from '../../../core/src/assert.js';

/** In base64, by file name. */
export const assets = new Map<string, string>();

export function readAsset(name: string): Uint8Array {
  const text = present(assets.get(name.split('/').at(-1) ?? ''), 'the page holds every font');
  return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
}
