// A large state is read from its image, and brought up to the newest block by the leaves that have
// changed since (decision 0039). The image only saves time: whatever is wrong with it, it goes, and
// the start reads all leaves.
import { existsSync, statSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { equalBytes, keyBytes, readU64be, u64be } from '../../../core/src/bytes.js';
import type { Header } from '../../../core/src/header.js';
import { caughtUp, type HeldState, imageOf, stateOfImage } from '../../../state/src/image.js';
import type { StateAt } from '../../../state/src/transition.js';
import { computeStateRoot } from '../../../state/src/sheets/prove.js';
import type { Log } from '../ports.js';
import type { BlockStore } from '../store/store.js';
import { imageIn, partOf, PieceReader, writePieces } from './file.js';

/** With more changed leaves than one for so many bytes of the image, reading all is as quick. */
const BYTES_FOR_CHANGE = 1000;
const FEW_CHANGES = 10_000;

export interface ImagePlace {
  readonly store: BlockStore;
  readonly dataDir: string;
}

/** Call it between two blocks, with the state of the newest. */
export async function saveImage(
  { store, dataDir }: ImagePlace,
  at: StateAt,
  signal?: AbortSignal,
): Promise<void> {
  const [{ height }, image] = [at.parent, imageOf(at)];
  store.changes.count = 0;
  function* pieces(): Generator<Uint8Array> {
    yield u64be(height);
    yield* image;
  }
  await writePieces(imageIn(dataDir), pieces(), signal);
  await store.changes.dropUpTo(height);
}

export async function dropImage({ store, dataDir }: ImagePlace): Promise<void> {
  store.changes.count = undefined;
  await rm(imageIn(dataDir), { force: true });
  await store.changes.dropUpTo(store.tip()?.height ?? 0n);
}

/** The state under the header of the tip; undefined where no image leads to it. */
export async function loadImage(
  place: ImagePlace,
  tip: Header,
  log: Pick<Log, 'info'>,
): Promise<HeldState | undefined> {
  // What a kill has left would hold the space that the next image needs.
  await rm(partOf(imageIn(place.dataDir)), { force: true }).catch(() => undefined);
  if (!existsSync(imageIn(place.dataDir))) return undefined;
  const found = await read(place, tip).catch((error: Error) => error.message);
  if (typeof found !== 'string') return found;
  log.info(
    { why: found },
    'the state checkpoint is unusable: loading the whole state from the store',
  );
  await dropImage(place);
  return undefined;
}

/** A text says why not. */
async function read({ store, dataDir }: ImagePlace, tip: Header): Promise<HeldState | string> {
  const most = FEW_CHANGES + statSync(imageIn(dataDir)).size / BYTES_FOR_CHANGE;
  const reader = new PieceReader(imageIn(dataDir));
  try {
    const changes = await store.changes.since(readU64be(reader.next()), { tip: tip.height, most });
    if (changes === undefined)
      return 'the checkpoint is too old, or another version has run since it was saved';
    // In the order in which they lie on the disk.
    const writes = [...changes.keys].sort().map((text) => {
      const [name, stored] = [keyBytes(text), store.state(keyBytes(text))];
      return {
        kind: name[0] as number,
        key: name.slice(1),
        value: stored && new Uint8Array(stored),
      };
    });
    const old = stateOfImage(() => reader.next());
    const state = caughtUp(old, writes);
    if (!equalBytes(computeStateRoot(state.tree), tip.stateRoot))
      return 'the checkpoint gives a different state root';
    store.changes.count = changes.count;
    return state;
  } finally {
    reader.close();
  }
}
