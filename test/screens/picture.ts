// Compares screenshots, and stores them as small PNG files with a palette.
import { crc32, deflateSync } from 'node:zlib';
import type { PNGWithMetadata } from 'pngjs';

/** By so many of 255 levels may a stored colour differ from the drawn one. */
const PALETTE_ERROR = 8;
/** Less than the contrast of a hairline. */
const TOLERANCE = 14;
/** Browsers smooth edges differently, so the tolerance grows with the contrast around a pixel. */
const EDGE_TOLERANCE = 0.25;
const MAX_COLOURS = 256;

/** Whether the channel at `offset` of `one` lies outside what `other` has within one pixel. */
function isForeign(one: PNGWithMetadata, other: PNGWithMetadata, offset: number): boolean {
  const value = one.data[offset] ?? 0;
  let [low, high] = [255, 0];
  for (let y = -1; y <= 1; y++)
    for (let x = -1; x <= 1; x++) {
      const near = other.data[offset + 4 * (y * other.width + x)];
      low = Math.min(low, near ?? low);
      high = Math.max(high, near ?? high);
    }
  return Math.max(low - value, value - high) > TOLERANCE + EDGE_TOLERANCE * (high - low);
}

/** Returns undefined if the two differ only as the smoothing of edges does. */
export function describeDifference(
  stored: PNGWithMetadata,
  drawn: PNGWithMetadata,
): string | undefined {
  const { width, height, data } = drawn;
  if (stored.width !== width || stored.height !== height)
    return `its size is ${width} x ${height}, not ${stored.width} x ${stored.height}`;
  for (let offset = 0; offset < data.length; offset++) {
    if (Math.abs((data[offset] ?? 0) - (stored.data[offset] ?? 0)) <= TOLERANCE) continue;
    if (isForeign(stored, drawn, offset) || isForeign(drawn, stored, offset))
      return `it differs from x ${(offset >> 2) % width}, y ${Math.floor(offset / 4 / width)} on`;
  }
  return undefined;
}

const splitColour = (colour: number): number[] => [colour >> 16, (colour >> 8) & 255, colour & 255];

/** Colours that fill an area stay exact; those of edges share an entry with similar ones. */
function createPalette({ data }: PNGWithMetadata): {
  palette: number[][];
  indexes: Map<number, number>;
} {
  const counts = new Map<number, number>();
  for (let offset = 0; offset < data.length; offset += 4) {
    const colour = data.readUIntBE(offset, 3);
    counts.set(colour, (counts.get(colour) ?? 0) + 1);
  }
  const palette: number[][] = [];
  const indexes = new Map<number, number>();
  for (const [colour, count] of [...counts].sort(([, a], [, b]) => b - a)) {
    const channels = splitColour(colour);
    const errors = palette.map((entry) =>
      Math.max(...entry.map((value, i) => Math.abs(value - (channels[i] ?? 0)))),
    );
    const least = Math.min(...errors);
    const isNew = palette.length < MAX_COLOURS && (least > PALETTE_ERROR || count > 1500);
    indexes.set(colour, isNew ? palette.push(channels) - 1 : errors.indexOf(least));
  }
  return { palette, indexes };
}

function encodeChunk(type: string, body: Buffer): Buffer {
  const chunk = Buffer.concat([Buffer.alloc(4), Buffer.from(type), body, Buffer.alloc(4)]);
  chunk.writeUInt32BE(body.length);
  chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
  return chunk;
}

/** Encodes the top `height` rows. pngjs reads files with a palette, but cannot write them. */
export function encodePicture(picture: PNGWithMetadata, height: number = picture.height): Buffer {
  const { width, data } = picture;
  const { palette, indexes } = createPalette(picture);
  // Each row begins with its filter type, which stays 0.
  const rows = Buffer.alloc((width + 1) * height);
  for (let pixel = 0; pixel < width * height; pixel++)
    rows[pixel + Math.floor(pixel / width) + 1] = indexes.get(data.readUIntBE(4 * pixel, 3)) ?? 0;
  const header = Buffer.from([0, 0, 0, 0, 0, 0, 0, 0, 8, 3, 0, 0, 0]);
  header.writeUInt32BE(width);
  header.writeUInt32BE(height, 4);
  return Buffer.concat([
    Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
    encodeChunk('IHDR', header),
    encodeChunk('PLTE', Buffer.from(palette.flat())),
    encodeChunk('IDAT', deflateSync(rows, { level: 9 })),
    encodeChunk('IEND', Buffer.alloc(0)),
  ]);
}
