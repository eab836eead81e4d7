// Who decides a dispute (settlement 10.2).
import { supports } from '../../../core/src/rules.js';
import { ACCOUNTS } from '../schema.js';
import { type CheckContext, isCentre } from '../tx/context.js';

/** Whether the chain has a regulator that can sign. Versions before 6 let a centre suspend it. */
export const hasRegulator = ({ world, chain }: Pick<CheckContext, 'world' | 'chain'>): boolean =>
  world.get(ACCOUNTS, chain.regulator)?.status === 'active';

/** `payment` is that of the disputed contract: only `reputation` holds one. */
export function mayResolve(context: CheckContext, payment: 'held' | 'paid'): boolean {
  if (context.sender.role === 'regulator') return true;
  if (!isCentre(context)) return false;
  return supports(context.chain.version, 'disputesEverywhere')
    ? !hasRegulator(context)
    : payment === 'paid';
}
