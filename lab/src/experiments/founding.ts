// The keys and the genesis of an experiment: those of a demo with one validator, and optionally the
// market of `busbar setup`. Keys follow from the seed, because ids decide who comes first among
// equal bids.
import { sumOf } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { utf8ToBytes } from '../../../core/src/bytes.js';
import { SIGNATURE_BYTES } from '../../../core/src/ed25519.js';
import { sha256 } from '../../../core/src/hash.js';
import { hasParam, MARKET_PARAMS, type Mechanism, topOf } from '../../../core/src/markets.js';
import type { Version } from '../../../core/src/rules.js';
import { type Secret, type Wallet, walletOf } from '../../../client/src/agent/wallet.js';
import { openCrypto } from '../../../platform/src/crypto/backend.js';
import { createSetupMarket, listSetupParams } from '../../../operator/src/genesis/setupMarket.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { genesisFor } from '../demo/prepare.js';
import type { HomeProfile, Profiles } from '../demo/profiles.js';
import { type LocalGenesis, makeGenesis, mechanismOf, periodMsOf } from '../network/genesis.js';
import { usualLayout } from '../network/layout.js';
import { keepPublished, PUBLISHED_VERSION } from '../network/published.js';

export interface MarketSetting {
  readonly mechanism: string;
  /** Decimal currency per kWh. */
  readonly retail: string;
  readonly feedIn: string;
  /** `setup`: the market that `busbar setup` writes. Absent: that of a demo of rules version 6. */
  readonly preset?: 'setup' | undefined;
  /** The rules version; absent: that of the published results. */
  readonly format?: Version | undefined;
  /** As a genesis file has them; they replace the defaults. */
  readonly params?: object | undefined;
  readonly modules?: object | undefined;
}

export interface Founded {
  readonly genesis: Genesis;
  /** In the order of the profiles. */
  readonly homes: readonly Wallet[];
  readonly grid: Wallet;
  readonly validator: Wallet;
}

/** Runs without a preset stay with this version, so that their results never change. */
const PLAIN_VERSION = 6;

/** Finds the rules version of a run in a file: later only if its parameters need that. */
export function findRunVersion({
  params,
  modules,
  preset,
}: Pick<MarketSetting, 'params' | 'modules' | 'preset'>): Version {
  const named = Object.keys({ ...params, ...modules });
  const needed = Object.values(MARKET_PARAMS).filter(({ file }) => named.includes(topOf(file)));
  const least = preset === undefined ? PLAIN_VERSION : PUBLISHED_VERSION;
  return Math.max(least, ...needed.map(({ broughtBy }) => broughtBy)) as Version;
}

/** What a demo of that version added to the defaults of the format. */
function listPlainParams(mechanism: Mechanism): object {
  const { anonymous: _, ...params } = listSetupParams(mechanism, PLAIN_VERSION);
  return { ...params, ...(hasParam(mechanism, 'creditOnly') && { creditOnly: true }) };
}

/** `busbar setup` funds no reward pool. */
function applyPreset(local: LocalGenesis, setting: MarketSetting) {
  const { retail, feedIn, params, preset, format = PUBLISHED_VERSION } = setting;
  const {
    consensus: { checkpointMinutes: _, ...consensus },
    ...kept
  } = keepPublished(local, setting);
  const json = { ...kept, format, layout: 'tree', consensus };
  const mechanism = mechanismOf(setting.mechanism);
  if (preset === undefined) {
    const plain = listPlainParams(mechanism);
    const markets = json.markets.map((one) => ({ ...one, params: { ...plain, ...one.params } }));
    return { ...json, markets };
  }
  const market = createSetupMarket({ mechanism, retail, feedIn });
  const markets = [{ ...market, params: { ...market.params, ...params } }];
  return { ...json, money: local.money, pools: {}, markets };
}

const NO_SIGNATURE = new Uint8Array(SIGNATURE_BYTES);

/** Throws GENESIS for parameters that no chain takes. */
export function found(profiles: Profiles, market: MarketSetting, seed: number): Founded {
  const crypto = openCrypto(() => undefined);
  const secretOf = (name: string): Secret => {
    const secret = sha256(utf8ToBytes(`experiment/${seed}/${name}`));
    return { seed: secret, publicKey: crypto.keyPair(secret).publicKey };
  };
  const keysOf = (name: string, of: string) => ({
    ...{ name, owner: secretOf(of), meter: secretOf(`${of}/meter`) },
  });
  const [grid, validator] = [keysOf('grid', 'grid'), keysOf('validator', 'validator')];
  const homes = profiles.homes.map(({ name }, i) => keysOf(name, `home/${i}`));
  const periodMs = periodMsOf(market.mechanism);
  const demo = genesisFor({ ...market, market: market.mechanism }, profiles);
  const isSetup = market.preset === 'setup';
  const local = makeGenesis({
    ...{ ...market, ...demo, name: 'experiment', rate: 1, wallStartMs: 0 },
    paper: {},
    isShow: true,
    centres: [{ name: 'centre', publicKey: secretOf('centre').publicKey, address: '' }],
    validators: [{ name: 'v1', publicKey: validator.owner.publicKey, address: '' }],
    grid: grid.owner.publicKey,
    layout: isSetup ? undefined : usualLayout(market.mechanism, homes.length),
    homes: homes.map(({ owner, meter }, i) => ({
      publicKey: owner.publicKey,
      meterPublicKey: meter.publicKey,
      meterNumber: String(i + 1).padStart(12, '0'),
      green: demo.green(i),
      connectionKw: demo.connectionKw(i),
    })),
  });
  const json = applyPreset(local, market);
  const markets = json.markets.map((one) => ({
    ...one,
    modules: { ...one.modules, ...market.modules },
  }));
  const accounts = json.accounts.map((account, i) => {
    const more = moneyFor(present(profiles.homes[i], 'a profile'), { ...profiles, periodMs });
    const balance = (Number(account.balance) + more) * Math.max(1, Number(market.retail));
    return { ...account, balance: String(Math.ceil(balance)) };
  });
  const genesis = readGenesis({ ...json, accounts, markets, peers: [] });
  const backend = {
    keyPair: (secret: Uint8Array) => ({ ...crypto.keyPair(secret), sign: () => NO_SIGNATURE }),
  };
  const wallet = (keys: typeof grid) => walletOf(keys, { chainId: genesis.chainId, backend });
  return { genesis, homes: homes.map(wallet), grid: wallet(grid), validator: wallet(validator) };
}

/** All devices of a home take no more, kW. */
const DEVICES_KW = 11;

/** At a price of 1 a kWh: however long the run, nobody stays out for want of money. */
function moneyFor(
  { importWh, devices }: HomeProfile,
  { periods, periodMs }: { readonly periods: number; readonly periodMs: number },
): number {
  const hours = (periods * periodMs) / 3_600_000;
  return Number(sumOf(importWh)) / 1000 + (devices === undefined ? 0 : DEVICES_KW * hours);
}
