// The node as one RPC call sees it (decision 0018). Whatever the call reads of stored blocks,
// before or after a wait, goes in slices and is charged to its client.
import type { NodeView } from '../../../rpc/src/methods/view.js';
import type { Pace } from '../../../rpc/src/server/budget.js';
import type { Archive } from '../store/archive.js';
import { beginSlice, type Resume, SLICE_MS, UNPACED } from '../store/reading.js';

interface Call {
  readonly archive: Archive;
  readonly resume: Resume;
  readonly pace: Pace;
}

function createCallerView(view: NodeView, { archive, resume, pace }: Call): NodeView {
  let sliceEndMs = performance.now() + SLICE_MS;
  /** Runs in the client's turn, and charges for what the caller does with the result. */
  const wait = <T>(query: (inTurn: Pace) => Promise<T> | T): Promise<T> =>
    pace.run(async () => {
      const inTurn: Pace = { run: UNPACED.run, spend: (...times) => pace.spend(...times) };
      await beginSlice(pace);
      const result = await resume(() => query(inTurn));
      await beginSlice(pace);
      sliceEndMs = performance.now() + SLICE_MS;
      return result;
    });
  const own: Partial<NodeView> = {
    shared: view,
    blockBytes: (height) => resume(() => view.blockBytes(height)),
    headerBytes: (height) => resume(() => view.headerBytes(height)),
    certificateBytes: (height) => resume(() => view.certificateBytes(height)),
    committeeCertificateBytes: (height) => resume(() => view.committeeCertificateBytes(height)),
    receiptsOf: (height) => resume(() => view.receiptsOf(height)),
    txStatus: (id) => resume(() => view.txStatus(id)),
    // Waiting for a result that is already there gives no way to others.
    readArchived: <T>(query: () => T) =>
      performance.now() < sliceEndMs
        ? archive.read(query, pace)
        : (wait(() => undefined).then(() => archive.read(query, pace)) as Promise<Awaited<T>>),
    scanBlocks: (step) => archive.scan(step, pace),
    historyPath: (height, count) => wait((inTurn) => view.historyPath(height, count, inTurn)),
    totalLine: (of) => wait((inTurn) => view.totalLine(of, inTurn)),
    totalHeights: (market, period) => wait(() => view.totalHeights(market, period)),
    validators: (height) =>
      height > view.tip().height ? view.validators(height) : wait(() => view.validators(height)),
    committee: (height, round) => wait(() => view.committee(height, round)),
  };
  return Object.setPrototypeOf(own, view);
}

/** `NodeView.runCall`. */
export const runCall = <T>(
  run: (view: NodeView) => T,
  { view, archive, pace = UNPACED }: { view: NodeView; archive: Archive; pace: Pace | undefined },
): T | Promise<Awaited<T>> =>
  archive.read((resume) => run(createCallerView(view, { archive, resume, pace })), pace);
