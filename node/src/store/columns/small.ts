// MessagePack integers of up to 32 bits, read and written in place.

/** Bytes of the integer that begins with a tag; 0 if the tag is that of something else. */
export function measureSmall(tag: number): number {
  if (tag < 0x80 || tag >= 0xe0) return 1;
  if (tag >= 0xcc && tag <= 0xce) return 1 + (1 << (tag - 0xcc));
  return tag >= 0xd0 && tag <= 0xd2 ? 1 + (1 << (tag - 0xd0)) : 0;
}

/** The first byte of a value's canonical, shortest encoding. */
export function computeSmallTag(value: number): number {
  if (value >= -32 && value < 128) return value & 0xff;
  const size = value < 0 ? -2 * value - 1 : value;
  return (value < 0 ? 0xd0 : 0xcc) + (size < 0x100 ? 0 : size < 0x1_0000 ? 1 : 2);
}

export function readSmall(row: Buffer, at: number): number {
  const tag = row[at] as number;
  const width = measureSmall(tag) - 1;
  if (width === 0) return (tag << 24) >> 24;
  return tag < 0xd0 ? row.readUIntBE(at + 1, width) : row.readIntBE(at + 1, width);
}

/** Returns where the integer ends. */
export function writeSmall(out: Buffer, at: number, value: number): number {
  const tag = computeSmallTag(value);
  const width = measureSmall(tag) - 1;
  out[at] = tag;
  if (width === 0) return at + 1;
  return value < 0 ? out.writeIntBE(value, at + 1, width) : out.writeUIntBE(value, at + 1, width);
}
