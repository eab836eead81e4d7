// A simulated node without its sign-state (consensus 8.4): it follows and signs nothing until a
// height that it provably has not signed, or until an operator has given his word.
import { NIL } from '../../../../core/src/vote.js';
import type { SignMark } from '../../../../consensus/src/input.js';
import { LISTEN_MS, Listener } from '../../../../node/src/engine/listen.js';
import { LAST_ROUND } from '../../../../node/src/signer/signState.js';
import type { Disk } from '../disk.js';
import type { SignStateRecord } from '../watch.js';
import { later, type Life, tipOf } from './life.js';

const LOOK_AGAIN_MS = 500;

/** What is wrong with the sign-state. */
type Doubt = 'lost' | 'vouched';
const DOUBT = 'doubt';

function keep(disk: Disk, marks: readonly SignMark[], doubt?: Doubt): void {
  disk.write('signState', { marks } satisfies SignStateRecord);
  disk.write(DOUBT, doubt);
  disk.sync('signState');
  disk.sync(DOUBT);
}

const foundedAt = (height: bigint): readonly SignMark[] => [
  { height, round: LAST_ROUND, step: 'precommit', blockHash: NIL },
];

export const loseSignState = (disk: Disk): void => keep(disk, [], 'lost');
export const vouch = (disk: Disk, height: bigint): void => keep(disk, foundedAt(height), 'vouched');

function listen(life: Life): Listener {
  const { world, queue } = life.needs;
  const after = (ms: number, run: () => void): (() => void) => {
    queue.after(ms, run);
    return () => undefined;
  };
  const validators = () => world.at(BigInt(tipOf(life) + 1)).set.map(({ publicKey }) => publicKey);
  const listener = new Listener({ timers: { after }, validators });
  life.doubt = listener;
  return listener;
}

/**
 * Begins the first height of a process: at once where nothing is in doubt. `marks`: what its key
 * has signed, if not what the disk says.
 */
export function beginInDoubt(life: Life, begin: (marks?: readonly SignMark[]) => void): void {
  const { disk } = life.needs;
  const doubt = disk.read<Doubt>(DOUBT);
  if (doubt === undefined) return begin();
  const listener = listen(life);
  if (doubt === 'lost') {
    begin([]);
    return waitForSafeHeight(life, listener);
  }
  later(life, LISTEN_MS, () => {
    const [founded] = disk.read<SignStateRecord>('signState')?.marks ?? [];
    life.doubt = undefined;
    begin(founded?.round === LAST_ROUND ? [listener.unsignedAt(founded.height + 1n)] : undefined);
  });
}

function waitForSafeHeight(life: Life, listener: Listener): void {
  const safe = listener.safeHeight();
  if (safe === undefined)
    return later(life, LOOK_AGAIN_MS, () => waitForSafeHeight(life, listener));
  keep(life.needs.disk, foundedAt(safe - 1n));
  life.doubt = undefined;
}
