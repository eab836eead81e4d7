// Joins the frames of a stream to DLMS messages: first the segments of HDLC or M-Bus, then the
// blocks of a general block transfer.
import type { WireCounts } from '../meter.js';
import { readLength } from './axdr.js';
import { APDU_TAGS, type DlmsFrame, findApdu, findFrame, HDLC_FLAG } from './dlmsFrames.js';

export interface DlmsMessage {
  readonly link: DlmsFrame['link'];
  readonly apdu: Buffer;
}

/** The longest messages of household meters have about 700 bytes. */
export const MAX_MESSAGE_BYTES = 8192;
const LAST_BLOCK = 0x80;
const NO_BYTES = Buffer.alloc(0);

/** Collects the consecutive parts of one message. */
class Parts {
  #bytes: Buffer = NO_BYTES;
  #count = 0;

  clear(): void {
    this.#bytes = NO_BYTES;
    this.#count = 0;
  }

  /** Returns the message with its last part. `index` counts from 0, where parts are numbered. */
  add(part: Buffer, isLast: boolean, index = this.#count): Buffer | undefined {
    if (index === 0) this.clear();
    const fits = index === this.#count && this.#bytes.length + part.length <= MAX_MESSAGE_BYTES;
    const joined = Buffer.concat([this.#bytes, part]);
    this.#bytes = joined;
    this.#count++;
    if (isLast || !fits) this.clear();
    return isLast && fits ? joined : undefined;
  }
}

export class DlmsMessages {
  readonly #counts: WireCounts;
  readonly #segments = new Parts();
  readonly #blocks = new Parts();
  #unread: Buffer = NO_BYTES;

  constructor(counts: WireCounts) {
    this.#counts = counts;
  }

  /** Returns the messages that end in these bytes. */
  read(more: Buffer): DlmsMessage[] {
    const bytes = Buffer.concat([this.#unread, more]);
    const messages: DlmsMessage[] = [];
    let at = 0;
    while (at < bytes.length) {
      const frame = findFrame(bytes, at);
      if (frame === 'incomplete') break;
      if (typeof frame === 'object') {
        this.#counts.good++;
        const apdu = this.#join(frame);
        if (apdu !== undefined) messages.push({ link: frame.link, apdu });
        at = frame.end;
        continue;
      }
      if (frame === 'damaged') this.#counts.damaged++;
      if (bytes[at] !== HDLC_FLAG) this.#skipByte();
      at++;
    }
    this.#unread = bytes.subarray(at);
    return messages;
  }

  /** A stray byte may be a lost frame, and the parts of two messages must never be joined. */
  #skipByte(): void {
    this.#counts.strayBytes++;
    this.#segments.clear();
    this.#blocks.clear();
  }

  #join({ link, payload, isLast, segment }: DlmsFrame): Buffer | undefined {
    const joined = this.#segments.add(payload, isLast, segment);
    const apdu = joined && findApdu(link, joined);
    if (apdu?.[0] !== APDU_TAGS.block) return apdu;
    // A block has its tag, a control byte, its number from 1, an acknowledgement and a length.
    const length = readLength(apdu, 6);
    if (length === undefined || length.end + length.value !== apdu.length) return undefined;
    const isLastBlock = (apdu.readUInt8(1) & LAST_BLOCK) !== 0;
    return this.#blocks.add(apdu.subarray(length.end), isLastBlock, apdu.readUInt16BE(2) - 1);
  }
}
