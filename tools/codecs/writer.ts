// Prints the straight-line writer of a shape. In the printed code `d` is the DataView and `p` the
// position.
import type { Shape } from '../../core/src/codec/shape.js';
import {
  encodeRecordHead,
  MAX_BIN_BYTES,
  MAX_LIST_LENGTH,
  MAX_TEXT_LENGTH,
  MAX_WRITTEN_LIST_LENGTH,
} from './forms.js';
import { writeBin, writeText, writeU32, writeWide } from './runtime.js';

interface Printed {
  readonly code: string;
  /** The most bytes that the code overwrites. */
  readonly bytes: number;
}

const expect = (test: string): string => `if (!(${test})) return -1;`;

/** Prints the statements that write the variable `x`. Variables of its parts extend this name. */
function printWrite(shape: Shape, x: string): Printed {
  switch (shape.type) {
    case 'u64':
    case 'i64': {
      const sign = shape.type === 'u64' ? ' && d.getInt8(p + 1) >= 0' : '';
      const test = `typeof ${x} === 'bigint' && ${writeWide.name}(d, p, ${x})${sign}`;
      return { code: `${expect(test)} p += 9;`, bytes: 9 };
    }
    case 'u32': {
      const test = `typeof ${x} === 'number' && (p = ${writeU32.name}(d, p, ${x})) > 0`;
      return { code: expect(test), bytes: 5 };
    }
    case 'bool': {
      const code = `${expect(`typeof ${x} === 'boolean'`)} d.setUint8(p++, ${x} ? 0xc3 : 0xc2);`;
      return { code, bytes: 1 };
    }
    case 'bin': {
      const max = Math.min(shape.max, MAX_BIN_BYTES);
      const fits = `${x}.length >= ${shape.min} && ${x}.length <= ${max}`;
      const test = `${x} instanceof Uint8Array && ${fits}`;
      return { code: `${expect(test)} p = ${writeBin.name}(d, p, ${x});`, bytes: 2 + max };
    }
    case 'str':
      return printText(x, `typeof ${x} === 'string'`, shape.max);
    case 'words': {
      const tests = shape.words.map((word) => `${x} === ${JSON.stringify(word)}`);
      return printText(x, `(${tests.join(' || ')})`, MAX_TEXT_LENGTH);
    }
    case 'optional': {
      const absent = { code: 'd.setUint8(p++, 0xc0);', bytes: 1 };
      return printBranch(`${x} === undefined`, absent, printWrite(shape.inner, x));
    }
    case 'list':
      return printList(shape.inner, x, Math.min(shape.max, MAX_WRITTEN_LIST_LENGTH));
    case 'record':
      return printRecord(shape.parts, x);
    case 'extended': {
      const test = `${x}[${JSON.stringify(shape.added)}] === undefined`;
      return printBranch(test, printWrite(shape.old, x), printWrite(shape.longer, x));
    }
    case 'view':
    case 'other':
      return { code: 'return -1;', bytes: 0 };
  }
}

function printText(x: string, test: string, maxLength: number): Printed {
  const max = Math.min(maxLength, MAX_TEXT_LENGTH);
  const code = expect(
    `${test} && ${x}.length <= ${max} && (p = ${writeText.name}(d, p, ${x})) > 0`,
  );
  return { code, bytes: 1 + max };
}

function printBranch(test: string, yes: Printed, no: Printed): Printed {
  const code = `if (${test}) { ${yes.code} } else { ${no.code} }`;
  return { code, bytes: Math.max(yes.bytes, no.bytes) };
}

function printList(inner: Shape, x: string, max: number): Printed {
  const item = printWrite(inner, `${x}i`);
  const code = `${expect(`Array.isArray(${x}) && ${x}.length <= ${max}`)}
    if (${x}.length <= ${MAX_LIST_LENGTH}) d.setUint8(p++, 0x90 | ${x}.length);
    else { d.setUint8(p, 0xdc); d.setUint16(p + 1, ${x}.length); p += 3; }
    for (const ${x}i of ${x}) { ${item.code} }`;
  return { code, bytes: 3 + max * item.bytes };
}

function printRecord(parts: readonly (readonly [string, Shape])[], x: string): Printed {
  const lines = encodeRecordHead(parts.length).map((byte) => `d.setUint8(p++, ${byte});`);
  let bytes = lines.length;
  parts.forEach(([name, shape], i) => {
    const part = printWrite(shape, `${x}_${i}`);
    lines.push(`const ${x}_${i} = ${x}[${JSON.stringify(name)}]; ${part.code}`);
    bytes += part.bytes;
  });
  return { code: lines.join('\n'), bytes };
}

/** The source of a `GeneratedWriter`. */
export function printWriter(shape: Shape): string {
  const { code, bytes } = printWrite(shape, 'x');
  return `{ roomBytes: ${bytes}, write: function writeGenerated(d, p, x) {
    ${code}
    return p;
  } }`.replace(/^ +/gm, '');
}
