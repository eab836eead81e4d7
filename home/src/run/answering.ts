// Loads a home's JSON-RPC methods when the first request arrives.
import type { HouseholdOptions } from '../serve/household.js';
import type { SetupKeeperOptions } from '../setup/keeper.js';
import type { OwnerOptions } from './owner.js';
import type { RunningHome } from './reception.js';

/** Most homes are never asked by other programs, and the schemas take memory. */
export function answering(
  asking: Omit<HouseholdOptions, 'keeper' | 'setup' | 'programs'>,
  owner: OwnerOptions,
  setup: Omit<SetupKeeperOptions, Exclude<keyof OwnerOptions, 'dir' | 'gauge'>>,
): RunningHome['rpc'] {
  let rpc: RunningHome['rpc'] | undefined;
  return async (...request) => {
    if (rpc !== undefined) return rpc(...request);
    const [{ household, proveBalance }, { keeperOf }, { createSetupKeeper }] = await Promise.all([
      import('../serve/household.js'),
      import('./owner.js'),
      import('../setup/keeper.js'),
    ]);
    const { createProgramAccess } = await import('../programs/serve.js');
    const keeper = keeperOf(owner);
    const programs = createProgramAccess({
      keeper,
      programs: owner.programs,
      events: owner.events,
      proveBalance: () => proveBalance(asking),
    });
    rpc ??= household(
      { ...asking, keeper, programs, setup: createSetupKeeper({ ...owner, ...setup }) },
      (bug) =>
        owner.events.tell(
          'warning',
          'program',
          `a request failed with an internal error: ${String(bug)}`,
        ),
    );
    return rpc(...request);
  };
}
