// Recognises the formats that meters send unasked by their marks. It reads no value: that remains
// the job of each kind's reader, with its checksums.
import { recogniseDlms } from './dlmsFrames.js';
import { SML_START } from './smlFile.js';

export interface Format {
  readonly kind: 'p1' | 'sml' | 'tic' | 'dlms';
  readonly name: string;
  /** The text has seven data bits, and arrived with its parity in the eighth. */
  readonly hasParityBit?: boolean;
  readonly isEncrypted?: boolean;
}

/** The maker's name, a blank line, and soon a line with an OBIS code. */
const P1 = /\/[A-Za-z]{3}[^\r\n]{0,100}\r?\n\r?\n[^!]{0,300}?[0-9]+\.[0-9]+\.[0-9]+[*0-9]{0,4}\(/;
/** The meter's address, in historic or in standard mode. */
const TIC = /\n(ADCO [0-9]{12} |ADSC\t[0-9]{12}\t).\r/;

export function recogniseFormat(bytes: Buffer): Format | undefined {
  if (bytes.includes(SML_START)) return { kind: 'sml', name: 'SML' };
  const dlms = recogniseDlms(bytes);
  if (dlms !== undefined) {
    const name = dlms.kind === 'p1' ? 'P1 telegrams' : 'DLMS';
    return { ...dlms, name: dlms.isEncrypted ? `encrypted ${name}` : name };
  }
  if (P1.test(bytes.toString('latin1'))) return { kind: 'p1', name: 'P1 telegrams' };
  // Node.js clears the eighth bit when it decodes ASCII.
  const text = bytes.toString('ascii');
  if (P1.test(text)) return { kind: 'p1', name: 'P1 telegrams', hasParityBit: true };
  return TIC.test(text) ? { kind: 'tic', name: 'Linky TIC' } : undefined;
}

/** Says what to change if `bytes` are in a format that these settings do not read. */
export function describeOtherFormat(bytes: Buffer, ownKind: string): string | undefined {
  const format = recogniseFormat(bytes);
  if (format === undefined) return undefined;
  const needsSetting = format.kind === 'p1' && (format.hasParityBit || format.isEncrypted);
  if (format.kind === ownKind && !needsSetting) return undefined;
  const bits = format.hasParityBit ? ' with the bits 7E1' : '';
  const key = format.isEncrypted ? ' with the DSO\'s key in "keyFile" (--key-file)' : '';
  return `this meter sends ${format.name}: use the kind ${format.kind}${bits}${key}`;
}
