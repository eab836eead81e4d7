// The internal price game with buyers who prefer or require green energy (energy-sources 3). The
// price stays that of the game; only the shares and the pairs change.
import { type GreenRole, pairShares, restrictShares, wantsGreen } from '../green.js';
import { type GameContract, gameContracts, type GameResult } from './game.js';

export interface GreenPlayers {
  /** By buyer. */
  readonly demand: readonly bigint[];
  readonly sellers: readonly (GreenRole | undefined)[];
  readonly buyers: readonly (GreenRole | undefined)[];
}

export function listGreenContracts(
  result: GameResult,
  players: GreenPlayers,
): readonly GameContract[] {
  if (!players.buyers.some(wantsGreen)) return gameContracts(result);
  const shares = restrictShares(
    { mostWh: result.sale, sharesWh: result.inside, roles: players.sellers },
    { mostWh: players.demand, sharesWh: result.shares, roles: players.buyers },
  );
  return pairShares(shares, players);
}
