// Copies between buffers that make no view of each span, and a buffer that is used again and again.

export const createView = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** Copies a span of `source` to `at` in `target`, and returns the end of the copy. */
export function copySpan(
  source: DataView,
  from: number,
  to: number,
  target: DataView,
  at: number,
): number {
  const shift = at - from;
  let i = from;
  for (; i + 4 <= to; i += 4) target.setInt32(i + shift, source.getInt32(i, true), true);
  for (; i < to; i++) target.setUint8(i + shift, source.getUint8(i));
  return to + shift;
}

export class Scratch {
  bytes = new Uint8Array(0);
  view = createView(this.bytes);

  /** Grows the buffer to at least `end` bytes, and keeps its contents. */
  reserve(end: number): void {
    if (end <= this.bytes.length) return;
    const larger = new Uint8Array(2 * end);
    larger.set(this.bytes);
    this.bytes = larger;
    this.view = createView(larger);
  }
}
