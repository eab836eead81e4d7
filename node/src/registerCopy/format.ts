// The encrypted copy of the register as nodes see it (docs/operators/backup.md): pieces that are
// named by their SHA-256, and a manifest that lists them. The manifest is stored like a piece, and
// its name is the copy's id.
import { createHash } from 'node:crypto';
import { toHex } from '../../../core/src/bytes.js';
import {
  bin,
  bool,
  list,
  oneOf,
  optional,
  record,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { MAX_COPY_ERASURES, MAX_COPY_PIECES, MAX_FORMER_COPIES } from '../../../core/src/limits.js';
import { readMessage } from '../net/wire.js';

export const COPY_PROTOCOL = '/busbar/register-copy/1';
/** So much of an erasure's mark is enough to recognise it. */
export const ERASURE_PREFIX_BYTES = 8;

const name = bin({ length: 32 });

export const manifestField = record('register copy', {
  /** By the centre's clock. It is shown, and decides nothing but ties. */
  madeMs: u64,
  /** The first bytes of each erased member's mark, joined. A mark identifies nobody. */
  erasures: bin({ maxLength: MAX_COPY_ERASURES * ERASURE_PREFIX_BYTES }),
  /** The last one describes the others. There are none while the centre has no recovery code. */
  pieces: list(record('piece', { name, bytes: u32 }), MAX_COPY_PIECES),
});
export type Manifest = ValueOf<typeof manifestField>;

export const HOLDER_STATES = ['ready', 'incomplete', 'noRoom', 'declined'] as const;

const heldField = record('held copy', { id: name, madeMs: u64, erasures: u32, pieces: u32 });
const reportField = record('holder report', {
  state: oneOf(...HOLDER_STATES),
  held: optional(heldField),
  formerCopies: u32,
});
export type HolderReport = ValueOf<typeof reportField>;

/** With a report it asks for an offer, with a name for that piece, and otherwise for a list. */
export const requestField = record('copy request', {
  report: optional(reportField),
  piece: optional(name),
});

export const offerField = record('copy offer', {
  id: optional(name),
  /** Whether the offered copy descends from the reported one, which is then of no more use. */
  follows: bool,
});

export const listField = record('copies', { ids: list(name, MAX_FORMER_COPIES + 2) });

export const readManifest = (bytes: Uint8Array | undefined): Manifest | undefined =>
  bytes && readMessage(manifestField, bytes);

export const computePieceName = (bytes: Uint8Array): string =>
  createHash('sha256').update(bytes).digest('hex');

export function listErasurePrefixes({ erasures }: Manifest): string[] {
  return toHex(erasures).match(new RegExp(`.{${2 * ERASURE_PREFIX_BYTES}}`, 'g')) ?? [];
}
