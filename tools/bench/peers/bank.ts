// The bank application of the Cosmos SDK by itself, without consensus, mempool or network.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { timeSignatures } from '../load/offer.js';
import { buildGo, GO_TUNED } from './go.js';

/** CPU time of one transfer, in signature times. */
export async function measureBank(
  dir: string,
  accounts: number,
): Promise<Record<'checking' | 'executing', number>> {
  const program = buildGo('cometbft/bank');
  const stopTiming = timeSignatures();
  const env = { ...process.env, ...GO_TUNED };
  const { stdout } = await promisify(execFile)(program, [dir, `${accounts}`], { env });
  const [signatureUs, { checkingUs, executingUs }] = [stopTiming(), JSON.parse(stdout)];
  return { checking: checkingUs / signatureUs, executing: executingUs / signatureUs };
}
