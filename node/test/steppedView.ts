// Puts a FakeView on the stepped clock (docs/decisions/0067): it makes a block when a transaction
// waits or a boundary has passed, as a node does.
import { toHex } from '../../core/src/bytes.js';
import type { Tx } from '../../core/src/tx.js';
import { Stepper } from '../../lab/src/stepping/stepper.js';
import { cursorOf } from '../../state/src/boundary/cursor.js';
import { nextBoundaryMs } from '../../state/src/boundary/stamp.js';
import type { FakeView } from './fakeView.js';

/** The fields of a genesis file whose chain can be stepped from `timeMs` on. */
export const describeSteppedChain = (timeMs: number): object => ({
  time: timeMs,
  clock: { wallStartMs: timeMs, chainStartMs: timeMs, rate: 1 },
  consensus: { maxIdleMs: 900_000 },
});

/** `listTxs` returns further transactions for each block. A halted chain lets the clock run on. */
export function stepView(
  view: FakeView,
  listTxs: () => readonly Tx[] = () => [],
  isHalted: () => boolean = () => false,
): Stepper {
  const stepper = new Stepper(Number(view.tip().timeMs));
  Object.assign(view, { isStepped: true, chainNowMs: () => BigInt(stepper.nowMs) });
  const findDueMs = (): number =>
    isHalted()
      ? Number.POSITIVE_INFINITY
      : Number(nextBoundaryMs(view.chain, view.tip().timeMs) ?? Number.POSITIVE_INFINITY);

  function makeBlocks(needsBlock: boolean): void {
    const { height, timeMs } = view.tip();
    const nowMs = BigInt(stepper.nowMs);
    const isWanted = height === 0n || (needsBlock && timeMs < nowMs) || findDueMs() <= nowMs;
    if (!isWanted && view.pending.size === 0) return;
    view.block(nowMs > timeMs ? nowMs : timeMs + 1n, listTxs());
    while (cursorOf(view.world()).unfinished) view.block(view.tip().timeMs + 1n);
  }

  stepper.addProcess({
    moveTo: async () => undefined,
    async settle(needsBlock) {
      if (!isHalted()) makeBlocks(needsBlock);
      const [chain, height] = [toHex(view.chain.chainId), Number(view.tip().height)];
      return { nodes: [{ chain, height, isWaiting: false, inputs: 0 }], dueMs: findDueMs() + 1 };
    },
  });
  return stepper;
}
