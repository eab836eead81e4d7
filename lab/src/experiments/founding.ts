// The keys and the genesis of an experiment: those of a demo with one validator, and optionally the
// market of `busbar setup`. Keys follow from the seed, because ids decide who comes first among
// equal bids.
import { sumOf } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { utf8ToBytes } from '../../../core/src/bytes.js';
import { SIGNATURE_BYTES } from '../../../core/src/ed25519.js';
import { sha256 } from '../../../core/src/hash.js';
import { MARKET_PARAMS, topOf } from '../../../core/src/marketParams.js';
import type { Version } from '../../../core/src/rules.js';
import { type Secret, type Wallet, walletOf } from '../../../client/src/agent/wallet.js';
import { openCrypto } from '../../../platform/src/crypto/backend.js';
import {
  createSetupMarket,
  findSetupPriceDecimals,
} from '../../../operator/src/genesis/setupMarket.js';
import { type Genesis, readGenesis } from '../../../state/src/genesis/genesis.js';
import { genesisFor } from '../demo/prepare.js';
import type { HomeProfile, Profiles } from '../demo/profiles.js';
import { makeGenesis, mechanismOf, periodMsOf } from '../network/genesis.js';
import { usualLayout } from '../network/layout.js';

export interface MarketSetting {
  readonly mechanism: string;
  /** Decimal currency per kWh. */
  readonly retail: string;
  readonly feedIn: string;
  /** `setup`: the market that `busbar setup` writes. Absent: that of a demo of rules version 6. */
  readonly preset?: 'setup' | undefined;
  /** The rules version; absent: the newest. */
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

/** What an experiment changes of it. */
interface GenesisFile {
  readonly money: object;
  readonly accounts: readonly { readonly balance: string }[];
  readonly pools: object;
  readonly markets: readonly { readonly params: object; readonly modules?: object }[];
}

/** Runs without a preset stay with this version, so that their results never change. */
const PLAIN_VERSION = 6;

/** Finds the rules version of a run without a preset: later only if its parameters need that. */
export function findPlainVersion({
  params,
  modules,
}: Pick<MarketSetting, 'params' | 'modules'>): Version {
  const named = Object.keys({ ...params, ...modules });
  const needed = Object.values(MARKET_PARAMS).filter(({ file }) => named.includes(topOf(file)));
  return Math.max(PLAIN_VERSION, ...needed.map(({ broughtBy }) => broughtBy)) as Version;
}

/** Replaces what `busbar setup` writes differently from a demo. It funds no reward pool. */
function applySetup(
  json: GenesisFile,
  { mechanism, retail, feedIn, params }: MarketSetting,
): GenesisFile {
  const wanted = { mechanism: mechanismOf(mechanism), retail, feedIn };
  const market = createSetupMarket(wanted);
  return {
    ...json,
    money: { ...json.money, priceDecimals: findSetupPriceDecimals(wanted) },
    pools: {},
    markets: [{ ...market, params: { ...market.params, ...params } }],
  };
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
  const plain = makeGenesis({
    ...{ ...market, ...demo, name: 'experiment', rate: 1, wallStartMs: 0 },
    defaultsVersion: PLAIN_VERSION,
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
  }) as GenesisFile;
  const json = isSetup ? applySetup(plain, market) : plain;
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
