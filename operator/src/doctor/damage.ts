// Says what the checks of stored data have found, for `doctor`, the log and the console.
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Damage } from '../../../node/src/backup/damage.js';

const MAX_NAMES = 5;

/** One sentence for what was repaired, and one for what remains. `names` are those of the files. */
export function explainDamage(damage: Damage, names = damage.remaining): Explanation[] {
  const { subject, repaired, remaining } = damage;
  const count = remaining.length;
  if (subject === 'backup')
    return [explain('errors.damage.backup', { files: repaired, lostPoints: count })];
  const shown = [...names.slice(0, MAX_NAMES), ...(names.length > MAX_NAMES ? ['…'] : [])].join(
    ', ',
  );
  const done =
    subject === 'store' || subject === 'register'
      ? explain(`errors.damage.repaired.${subject}`)
      : explain(`errors.damage.repaired.${subject}`, { count: repaired });
  const left =
    subject === 'imports'
      ? explain('errors.damage.remaining.imports', { count, names: shown })
      : explain(`errors.damage.remaining.${subject === 'store' ? 'store' : 'files'}`, {
          names: shown,
        });
  return [...(repaired > 0 ? [done] : []), ...(count > 0 ? [left] : [])];
}
