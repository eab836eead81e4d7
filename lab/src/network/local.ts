// What `dev` and `demo` share: options of the command line, and a network from them, new or found
// in its directory. What a directory holds is never changed: an option that contradicts it is
// refused.
import { isDeepStrictEqual } from 'node:util';
import { ProtocolError } from '../../../core/src/errors.js';
import { findPaperMarket } from '../../../operator/src/genesis/papers.js';
import { beaconJsonOf } from '../../../operator/src/keys/beaconClaim.js';
import {
  CONNECTION_KW,
  type GenesisHome,
  type GenesisOptions,
  isCrowd,
  type LocalGenesis,
  makeGenesis,
} from './genesis.js';
import { deriveSecrets, type HomeKeys, newHomes, newToken } from './keys.js';
import { type Layout, usualLayout } from './layout.js';
import { createNetwork, type Network, type NewNetwork, openNetwork, withKeys } from './network.js';
import { defaultRateOf, isValidator, listenAddress, type NetworkKind, newPlan } from './plan.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';

export interface LocalOptions {
  readonly kind: NetworkKind;
  readonly market: string | undefined;
  readonly rate: number | undefined;
  /** Absent: as the directory has it, and for a new network false. */
  readonly isStepped?: boolean | undefined;
  /** All nodes share a process, however few they are. */
  readonly isOneProcess?: boolean | undefined;
  readonly validators: number | undefined;
  readonly homes: number | undefined;
  /** Centre and standby are validators, too: two machines less. */
  readonly centresValidate?: boolean | undefined;
  /** The number of the paper whose bare rules the market has. */
  readonly paper?: string | undefined;
  /** A feeder; absent: lines that carry anything, or the streets of a neighbourhood. */
  readonly layout?: Layout | undefined;
  /** Households get a grant for each delivery that they verify. */
  readonly paysVerifiers?: boolean;
  readonly countersigns?: boolean;
}

export const DEFAULT_VALIDATORS = 4;
export const DEFAULT_HOMES = 20;
const CROWD_RATE = 60;

/** What the new network's genesis takes from the kind of run. */
export interface NewGenesis {
  /** Of the chain; absent: the kind of the network. */
  readonly name?: string;
  /** Its keys follow from its name. By default, only those of a stepped demo do. */
  readonly isRepeatable?: boolean;
  readonly names: readonly string[];
  /** Green by index. */
  readonly green: (index: number) => boolean;
  /** By index; that of a usual home where it is left out. */
  readonly connectionKw?: (index: number) => number;
  readonly retail: string;
  readonly feedIn: string;
  readonly currency: string;
  readonly minOrder?: string;
  readonly params?: object | undefined;
  readonly offsets?: GenesisOptions['offsets'];
  /** Changes the genesis file before it is read. */
  readonly amend?: ((genesis: LocalGenesis) => object) | undefined;
  readonly wallStartMs: number;
  readonly chainStartMs: number;
  /** In place of the default of the market. A stepped clock ignores it and `wallStartMs`. */
  readonly rate: number;
}

/** The network of a directory, or undefined; throws CONFIG where an option contradicts it. */
export function findNetwork(dir: string, wanted: LocalOptions): Network | undefined {
  const found = openNetwork(dir);
  if (found === undefined) return undefined;
  const { plan } = found;
  const validators = plan.nodes.filter(isValidator).length;
  const has = { paper: 'none', ...plan, validators };
  const isStepped = wanted.rate === undefined ? wanted.isStepped : false;
  if (isStepped !== undefined && isStepped !== (plan.isStepped ?? false))
    throw new ProtocolError(
      'CONFIG',
      `${dir} was created with ${plan.isStepped ? 'a stepped clock' : `rate ${plan.rate}`}: keep ` +
        'that setting, or choose another directory with --dir',
      { name: 'rate' },
    );
  if (wanted.isOneProcess === true && plan.isCrowd !== true)
    throw new ProtocolError(
      'CONFIG',
      `${dir} was created without --one-process: leave it out, or choose another directory`,
    );
  for (const name of ['kind', 'market', 'rate', 'validators', 'homes', 'paper'] as const)
    if (wanted[name] !== undefined && wanted[name] !== has[name])
      throw new ProtocolError(
        'CONFIG',
        `${dir} was created with ${name} ${has[name]}: keep that setting, or choose another ` +
          'directory with --dir',
        { name },
      );
  // A demo goes on with the machines that it has.
  if (wanted.kind === 'dev' && wanted.centresValidate && !plan.nodes.some((one) => one.validates))
    throw new ProtocolError(
      'CONFIG',
      `${dir} was created with centres that do not validate: choose another directory with ` +
        '--dir',
    );
  if (wanted.layout !== undefined && !isOn(found, wanted.layout))
    throw new ProtocolError(
      'CONFIG',
      `${dir} was created with another feeder, or with none: keep that setting, or choose ` +
        'another directory with --dir',
    );
  return found;
}

const isOn = ({ genesis, plan }: Network, { lines, places, plantsW = {} }: Layout): boolean =>
  isDeepStrictEqual(
    [genesis.feeder, genesis.accounts.map(({ node }) => node), plan.plantsW],
    [lines, places, plantsW],
  );

/** Unless it is given, a crowd has time for its blocks. */
export const rateOf = ({ market, rate, validators = 0 }: LocalOptions): number => {
  const usual = defaultRateOf(market);
  return rate ?? (isCrowd(validators) ? Math.min(CROWD_RATE, usual) : usual);
};

/** Makes a network in a directory. Throws USAGE for a market that is none, GENESIS. */
export const makeNetwork = async (
  dir: string,
  wanted: LocalOptions,
  fresh: NewGenesis,
): Promise<Network> => createNetwork(dir, await newNetwork(wanted, fresh));

/** Throws what `makeNetwork` would refuse, and writes nothing. */
export async function checkNetwork(wanted: LocalOptions, fresh: NewGenesis): Promise<Genesis> {
  return withKeys(await newNetwork(wanted, fresh)).genesis;
}

async function newNetwork(wanted: LocalOptions, fresh: NewGenesis): Promise<NewNetwork> {
  const { kind, market = 'call', validators = DEFAULT_VALIDATORS } = wanted;
  const { centresValidate = false, isStepped, isOneProcess } = wanted;
  const clock = isStepped ? { rate: 1, wallStartMs: fresh.chainStartMs } : { rate: fresh.rate };
  // Markets break ties by ids, which depend on the chain's id. That id covers all keys and ports in
  // the genesis file, so a demo repeats its result only with fixed keys and without ports there.
  const { isRepeatable = kind === 'demo' && isStepped === true } = fresh;
  const drawSecret = isRepeatable ? deriveSecrets(fresh.name ?? kind) : undefined;
  const homes = newHomes(fresh.names, drawSecret);
  const plan = await newPlan({
    kind,
    market,
    rate: clock.rate,
    isStepped,
    isOneProcess,
    ...{ validators, centresValidate },
    homes: homes.length,
    newToken,
  });
  const { layout = usualLayout(market, homes.length) } = wanted;
  return {
    plan: {
      ...plan,
      ...(wanted.paper !== undefined && { paper: wanted.paper }),
      ...(layout?.lines && { plantsW: layout.plantsW ?? {} }),
    },
    homes,
    drawSecret,
    genesisOf(nodes, grid) {
      const peers = nodes.map(({ node, secret }) => ({
        name: node.name,
        node,
        publicKey: secret.publicKey,
        address: isRepeatable ? '' : listenAddress(node),
        ...(isValidator(node) && { beacon: beaconJsonOf(secret.seed) }),
      }));
      const genesis = makeGenesis({
        ...fresh,
        ...clock,
        isStepped,
        name: fresh.name ?? kind,
        mechanism: market,
        paper: wanted.paper === undefined ? undefined : findPaperMarket(wanted.paper),
        isShow: kind === 'demo',
        paysVerifiers: wanted.paysVerifiers,
        countersigns: wanted.countersigns,
        layout,
        centres: peers.filter(({ node }) => node.role !== 'validator'),
        // Each on the credit of a home that trades, as long as there are some.
        validators: peers
          .filter(({ node }) => isValidator(node))
          .map((peer, i) => ({ ...peer, creditOf: homes[i]?.owner.publicKey })),
        grid: grid.publicKey,
        homes: homes.map((home, i) => ({
          ...genesisHome(home, fresh.green(i)),
          connectionKw: fresh.connectionKw?.(i) ?? CONNECTION_KW,
        })),
      });
      return fresh.amend?.(genesis) ?? genesis;
    },
  };
}

export const genesisHome = (home: HomeKeys, green: boolean): Omit<GenesisHome, 'connectionKw'> => ({
  publicKey: home.owner.publicKey,
  green,
  meterNumber: home.meterNumber,
  meterPublicKey: home.meter.publicKey,
});
