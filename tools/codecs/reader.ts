// Prints the straight-line reader of a shape. In the printed code `b` is the bytes, `p` the
// position and `t` a temporary. A read beyond the span leaves `p` beyond it, which the end checks.
import { encodeWire } from '../../core/src/codec/codec.js';
import { MAX_DEPTH } from '../../core/src/codec/scan.js';
import type { Shape } from '../../core/src/codec/shape.js';
import { encodeRecordHead, MAX_LIST_LENGTH, MAX_TEXT_LENGTH } from './forms.js';
import { readBin, readText, readWide, readWord } from './runtime.js';

interface Place {
  /** The variable that receives the value. Variables of its parts extend this name. */
  readonly x: string;
  readonly depth: number;
  /** The statement that gives up. */
  readonly giveUp: string;
}

const printMatch = (bytes: Iterable<number>): string =>
  [...bytes].map((byte, i) => `b[p + ${i}] === ${byte}`).join(' && ');

function printRead(shape: Shape, place: Place): string {
  const { x, depth, giveUp } = place;
  const expect = (test: string): string => `if (!(${test})) ${giveUp}`;
  if (depth > MAX_DEPTH) return giveUp;
  switch (shape.type) {
    case 'u64':
    case 'i64':
      return `${expect(shape.type === 'u64' ? 'b[p] === 0xd3 && b[p + 1] < 0x80' : 'b[p] === 0xd3')}
        ${x} = ${readWide.name}(b, p + 1); p += 9;`;
    case 'u32':
      return `t = b[p++];
        if (t < 0x80) ${x} = t;
        else if (t === 0xcc && b[p] >= 0x80) ${x} = b[p++];
        else if (t === 0xcd && b[p] > 0) { ${x} = (b[p] << 8) | b[p + 1]; p += 2; }
        else if (t === 0xce && (b[p] | b[p + 1]) > 0) {
          ${x} = ${readWord.name}(b, p) >>> 0; p += 4;
        } else ${giveUp}`;
    case 'bool':
      return `t = b[p++]; ${expect('t === 0xc2 || t === 0xc3')} ${x} = t === 0xc3;`;
    case 'bin':
      return `t = b[p + 1];
        ${expect(`b[p] === 0xc4 && t >= ${shape.min} && t <= ${shape.max}`)}
        ${x} = ${readBin.name}(b, p + 2, t); p += 2 + t;`;
    case 'view':
      return `${expect(printMatch([0xc4, shape.length]))}
        ${x} = b.subarray(p + 2, p + ${2 + shape.length}); p += ${2 + shape.length};`;
    case 'str':
      return `t = b[p] - 0xa0; ${expect(`t >= 0 && t <= ${Math.min(shape.max, MAX_TEXT_LENGTH)}`)}
        ${x} = ${readText.name}(b, p + 1, t); ${expect(`${x} !== undefined`)} p += 1 + t;`;
    case 'words':
      return `${shape.words.map((word) => printWord(word, x)).join('')}${giveUp}`;
    case 'optional':
      return `if (b[p] === 0xc0) { ${x} = undefined; p++; }
        else { ${printRead(shape.inner, place)} }`;
    case 'list':
      return `t = b[p++] - 0x90; ${expect(`t >= 0 && t <= ${Math.min(shape.max, MAX_LIST_LENGTH)}`)}
        ${x} = [];
        for (let n = t; n > 0; n--) {
          let ${x}i; ${printRead(shape.inner, { x: `${x}i`, depth: depth + 1, giveUp })}
          ${x}.push(${x}i);
        }`;
    case 'record':
      return printRecord(shape.parts, place);
    case 'extended':
      return printEither(shape.old, shape.longer, place);
    case 'other':
      return giveUp;
  }
}

function printWord(word: string, x: string): string {
  const bytes = encodeWire(word);
  return `if (${printMatch(bytes)}) { ${x} = ${JSON.stringify(word)}; p += ${bytes.length}; }
    else `;
}

function printRecord(parts: readonly (readonly [string, Shape])[], place: Place): string {
  const { x, depth, giveUp } = place;
  const head = encodeRecordHead(parts.length);
  const reads = parts.map(
    ([, part], i) =>
      `let ${x}_${i}; ${printRead(part, { x: `${x}_${i}`, depth: depth + 1, giveUp })}`,
  );
  const members = parts.map(([name], i) => `${JSON.stringify(name)}: ${x}_${i}`);
  return `if (!(${printMatch(head)})) ${giveUp} p += ${head.length};
    ${reads.join('\n')}
    ${x} = { ${members.join(', ')} };`;
}

/** Reads the second shape from the same position where the first gives up. */
function printEither(first: Shape, second: Shape, { x, depth, giveUp }: Place): string {
  const [a, b] = [`${x}a`, `${x}b`];
  return `${x}Done: {
      const ${x}From = p;
      ${x}First: {
        let ${a}; ${printRead(first, { x: a, depth, giveUp: `break ${x}First;` })}
        ${x} = ${a};
        break ${x}Done;
      }
      p = ${x}From;
      let ${b}; ${printRead(second, { x: b, depth, giveUp })}
      ${x} = ${b};
    }`;
}

/** The source of a `GeneratedReader`. */
export function printReader(shape: Shape): string {
  const body = printRead(shape, { x: 'x', depth: 0, giveUp: 'return undefined;' });
  return `function readGenerated(b, p, end) {
    let t, x; ${body}
    return p === end ? x : undefined;
  }`.replace(/^ +/gm, '');
}
