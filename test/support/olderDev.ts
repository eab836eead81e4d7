// The folder of a `busbar dev` network as an earlier release made it: with the layout `tree`, and
// optionally an older rules version. No command founds such a chain.
import { readFileSync, writeFileSync } from 'node:fs';
import { MARKET_PARAMS } from '../../core/src/markets.js';
import { CONSENSUS_RANGES } from '../../core/src/params.js';
import { NEWEST_VERSION, supports, type Version } from '../../core/src/rules.js';
import { type DevOptions, openDevNetwork } from '../../lab/src/demo/devNetwork.js';
import type { LocalGenesis } from '../../lab/src/network/genesis.js';
import { networkPaths } from '../../operator/src/connection/networkPaths.js';

const omit = (all: object, names: readonly string[]): object =>
  Object.fromEntries(Object.entries(all).filter(([name]) => !names.includes(name)));

export async function foundOlderDev(
  dir: string,
  options: DevOptions,
  format: Version = NEWEST_VERSION,
): Promise<void> {
  await openDevNetwork(dir, options);
  const file = networkPaths(dir).genesis;
  const { consensus, validators, markets, ...rest }: LocalGenesis = JSON.parse(
    readFileSync(file, 'utf8'),
  );
  const laterConsensus = Object.entries(CONSENSUS_RANGES)
    .filter(([, { broughtBy }]) => broughtBy > format)
    .map(([name]) => name);
  const laterParams = Object.values(MARKET_PARAMS)
    .filter(({ broughtBy }) => broughtBy > format)
    .map((param) => param.file);
  const beacon = supports(format, 'hasHeralds') ? [] : ['beaconKey', 'beaconProof'];
  const older = {
    ...rest,
    format,
    layout: 'tree',
    consensus: omit(consensus, laterConsensus),
    validators: validators.map((validator) => omit(validator, beacon)),
    markets: markets.map((market) => ({ ...market, params: omit(market.params, laterParams) })),
  };
  writeFileSync(file, JSON.stringify(older));
}
