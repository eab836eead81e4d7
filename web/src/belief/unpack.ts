// Stands for msgpackr in browsers (tools/bundleWeb.ts): reads the few types that canonical bytes
// have (conventions "Bytes"), after core's scanner let them through, in a tenth of its size.

export type Unpacked = number | bigint | boolean | null | string | Uint8Array | Unpacked[];

interface Options {
  /** Byte strings get memory of their own. */
  readonly copyBuffers?: boolean;
}

/** Of the tags 0xc4 to 0xc6, 0xd9 to 0xdb and 0xdc to 0xdd: bytes that say the length. */
const BYTES = 0xc4;
const TEXT = 0xd9;
const ITEMS = 0xdc;

export class Unpackr {
  readonly #copies: boolean;
  #bytes: Uint8Array = new Uint8Array();
  #view: DataView = new DataView(this.#bytes.buffer);
  #at = 0;

  constructor({ copyBuffers = false }: Options) {
    this.#copies = copyBuffers;
  }

  unpack(bytes: Uint8Array): Unpacked {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    this.#at = 0;
    return this.#value();
  }

  #value(): Unpacked {
    const tag = this.#whole(1);
    if (tag <= 0x7f) return tag;
    if (tag >= 0xe0) return tag - 0x100;
    if (tag <= 0x9f) return this.#items(tag - 0x90);
    if (tag <= 0xbf) return this.#text(tag - 0xa0);
    if (tag === 0xc0) return null;
    if (tag <= 0xc3) return tag === 0xc3;
    if (tag < 0xcc) return this.#part(this.#whole(2 ** (tag - BYTES)));
    if (tag >= ITEMS) return this.#items(this.#whole(2 ** (tag - ITEMS + 1)));
    if (tag >= TEXT) return this.#text(this.#whole(2 ** (tag - TEXT)));
    return this.#integer(tag);
  }

  /** Unsigned, of one, two or four bytes. */
  #whole(width: number): number {
    let found = 0;
    for (let i = 0; i < width; i++) found = found * 256 + this.#view.getUint8(this.#at++);
    return found;
  }

  #integer(tag: number): number | bigint {
    const at = this.#at;
    const width = 2 ** (tag & 3);
    this.#at += width;
    if (tag === 0xcf) return this.#view.getBigUint64(at);
    if (tag === 0xd3) return this.#view.getBigInt64(at);
    this.#at = at;
    const found = this.#whole(width);
    return tag < 0xd0 ? found : found - 256 ** width;
  }

  #part(length: number): Uint8Array {
    const from = this.#at;
    this.#at += length;
    return this.#copies ? this.#bytes.slice(from, this.#at) : this.#bytes.subarray(from, this.#at);
  }

  /** ASCII: the scanner saw to that. */
  #text(length: number): string {
    let text = '';
    for (let i = 0; i < length; i++) text += String.fromCharCode(this.#whole(1));
    return text;
  }

  #items(count: number): Unpacked[] {
    return Array.from({ length: count }, () => this.#value());
  }
}
