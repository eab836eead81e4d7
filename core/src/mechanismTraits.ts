// The properties of each market mechanism. Code outside a mechanism's own folder asks for a
// property instead of comparing names, so a new mechanism declares here how the rest of Busbar
// treats it.
import type { Mechanism } from './mechanisms.js';

export type Trait =
  /** Nobody bids: the market shares metered energy at a price that is known in advance. */
  | 'sharesByMeter'
  /** The market has no meters, orders or prices of its own: a centre publishes its books. */
  | 'publishesBooks'
  /** Bids are submitted as hashes and revealed later. */
  | 'sealsBids'
  /** The side and energy of a sealed bid are public before the reveal. */
  | 'declaresSide'
  /** Trades are paid as contracted, not as delivered. */
  | 'paysByContract'
  /** An order trades as soon as it arrives. */
  | 'tradesAtOnce'
  /** The market publishes reference prices to which bidders adjust their quotes. */
  | 'publishesReferences'
  /** Two parties negotiate each contract, and validators review it. */
  | 'negotiatesContracts'
  /** A buyer chooses whose energy it takes. */
  | 'letsBuyersChoose'
  /** The mechanism numbers and stores its own contracts. */
  | 'ownsContracts'
  /** The parties and the DSO sign each matched contract. */
  | 'signsContracts'
  /** A delivery period has several bidding rounds. */
  | 'hasBiddingRounds'
  /** Participants are ranked by a reputation of this market. */
  | 'ranksByReputation'
  /** Households act as auctioneers along a trading graph. */
  | 'hasAuctioneers'
  /** A household whose meter deviates from its bid is flagged, even if the bid did not trade. */
  | 'flagsDeviations'
  /** Trades can be checked against the capacity of the feeder's branches. */
  | 'checksBranches'
  /** The market cannot run without a feeder, on which the DSO may curtail contracts. */
  | 'needsFeeder'
  /** The DSO publishes the network fees and subsidies, instead of the genesis file. */
  | 'takesDsoPrices';

const TRAITS: { readonly [M in Mechanism]: readonly Trait[] } = {
  call: ['sealsBids', 'declaresSide', 'paysByContract'],
  'two-round': ['publishesReferences'],
  uniform: [],
  continuous: ['tradesAtOnce'],
  neighbourhood: [
    'sealsBids',
    'ownsContracts',
    'hasAuctioneers',
    'flagsDeviations',
    'checksBranches',
  ],
  reputation: [
    'sealsBids',
    'letsBuyersChoose',
    'ownsContracts',
    'signsContracts',
    'hasBiddingRounds',
    'ranksByReputation',
    'checksBranches',
    'needsFeeder',
    'takesDsoPrices',
  ],
  bilateral: ['negotiatesContracts', 'letsBuyersChoose'],
  metered: ['sharesByMeter'],
  sharing: ['publishesBooks'],
};

/** Returns false for a missing or unknown mechanism, which an RPC response or a file may name. */
export function hasTrait(mechanism: string | undefined, trait: Trait): boolean {
  if (mechanism === undefined || !Object.hasOwn(TRAITS, mechanism)) return false;
  return TRAITS[mechanism as Mechanism].includes(trait);
}

/** Whether meters can be enrolled in the market. */
export const takesMeters = ({ mechanism }: { readonly mechanism?: string }): boolean =>
  !hasTrait(mechanism, 'publishesBooks');

/**
 * Whether neighbours share metered energy at the market's `price`: all of it in `metered`, and what
 * contracts leave in a market with residual sharing.
 */
export const hasPool = (market: { readonly mechanism: string; readonly params: object }): boolean =>
  hasTrait(market.mechanism, 'sharesByMeter') ||
  ('residualSharing' in market.params && market.params.residualSharing === true);
