// The chains of `demo --paper` and of experiments, whose published results must repeat. Markets
// break ties by the chain id, and that covers the rules version and every setting. These chains
// therefore keep the settings of release 0.10.0, whatever a new community gets.
import type { Version } from '../../../core/src/rules.js';
import { priceDecimalsFor } from '../../../operator/src/genesis/prices.js';
import type { LocalGenesis } from './genesis.js';

export const PUBLISHED_VERSION: Version = 9;

/** Replaces the settings of the chain; its markets are the caller's concern. */
export function keepPublished(
  json: LocalGenesis,
  { retail, feedIn }: { readonly retail: string; readonly feedIn: string },
) {
  const {
    centreRetentionDays: _centre,
    nodeRetentionDays: _node,
    noticeDays: _notice,
    ...consensus
  } = json.consensus;
  const priceDecimals = priceDecimalsFor({ '--retail': retail, '--feed-in': feedIn });
  return { ...json, format: PUBLISHED_VERSION, money: { ...json.money, priceDecimals }, consensus };
}
