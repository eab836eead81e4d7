// Decides which kind a community is.
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { Register } from '../register/database.js';
import { findSettings } from '../register/settings.js';
import { listRuns } from '../sharing/frozen.js';
import type { CommunityKind, Reader } from './kind.js';
import { PREPAID } from './prepaid.js';
import { SHARING } from './sharing.js';

export async function chooseKind({ register, client }: Reader): Promise<CommunityKind> {
  // Only a chain with a `sharing` market gives its register settings, which saves a request.
  if (findSettings(register) !== undefined) return SHARING;
  const { markets } = await client.call('chain_parameters', {});
  return markets.some(({ mechanism }) => hasTrait(mechanism, 'publishesBooks')) ? SHARING : PREPAID;
}

/** A run keeps the kind that closed it, even if the chain has since got a `sharing` market. */
export const chooseKindOfRun = (register: Register, run: number): CommunityKind =>
  listRuns(register).some((one) => one.run === run) ? SHARING : PREPAID;
