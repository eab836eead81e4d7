// reclaim: a centre or an elected validator that was silent takes its turn again (consensus 3.8).
import { RECLAIM_EVERY_MS } from '../../../core/src/limits.js';
import { heightIn } from '../changes/height.js';
import { isCentre, type TxRule } from '../tx/context.js';
import { STOOD_IN } from './tables.js';
import { standInOf } from './turns.js';

export const reclaim: TxRule<'reclaim'> = (context) => {
  const { world, timeMs, sender } = context;
  const found = standInOf(world, sender.publicKey);
  // Apart from centres, only validators that were elected are ever marked as silent.
  if (!isCentre(context) && found?.cause !== 'silent') return 'NOT_ALLOWED';
  if (found === undefined) return 'NOT_AWAY';
  const { returnedMs } = found;
  if (returnedMs > 0n && timeMs < returnedMs + RECLAIM_EVERY_MS) return 'TOO_SOON';
  const back = { cause: 'none', height: heightIn(world), returnedMs: timeMs } as const;
  return () => world.set(STOOD_IN, sender.publicKey, back);
};
