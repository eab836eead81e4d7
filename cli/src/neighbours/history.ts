// A centre bills and audits from old blocks, which a node that started from a snapshot gets later.
import { printDiagnostic } from '../../../platform/src/print.js';
import { pause } from '../../../operator/src/signing/submit.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

const POLL_MS = 250;
const PRINT_EVERY_MS = 10_000;
/** A node that has just started has no peer to ask for a moment. */
const PATIENCE_MS = 10_000;

/** Only warns if the check cannot finish: the lost centre may have had the only copy. */
export async function waitForHistory(client: RpcClient): Promise<void> {
  let workedMs = performance.now();
  for (let printedMs = Number.NEGATIVE_INFINITY; ; await pause(POLL_MS)) {
    const { snapshotSync } = await client.call('node_status', {});
    if (snapshotSync === undefined) return;
    const { step, done, total, code } = snapshotSync;
    if (code === undefined) workedMs = performance.now();
    else if (performance.now() - workedMs > PATIENCE_MS)
      return printDiagnostic(
        `This machine lacks the blocks before ${total} (${code}: see busbar why). As the centre ` +
          'it cannot prove or audit older bills until a machine that has them is connected.',
      );
    if (performance.now() - printedMs < PRINT_EVERY_MS) continue;
    printedMs = performance.now();
    printDiagnostic(`Waiting until this machine has all blocks (${step}: ${done} of ${total}).`);
  }
}
