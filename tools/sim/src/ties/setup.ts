// Draws the chains, regions and ties of a seed.
import { present } from '../../../../core/src/assert.js';
import { toHex } from '../../../../core/src/bytes.js';
import { printMinimal } from '../../../../core/src/decimal.js';
import { accountIdOf, type PublicKey } from '../../../../core/src/ids.js';
import type { Mechanism } from '../../../../core/src/markets.js';
import { hasTrait } from '../../../../core/src/mechanismTraits.js';
import { computeTieAccount } from '../../../../core/src/ties.js';
import type { Prng } from '../../../../lab/src/discreteEvents/prng.js';
import { type Genesis, readGenesis } from '../../../../state/src/genesis/genesis.js';
import { isSealOf, keyOfPerson, sealWith } from '../town/people.js';
import { SimChain } from './chain.js';
import { type End, PERIOD_MS, type Region, type Site, START_MONEY } from './scene.js';

export const MECHANISMS: readonly Mechanism[] = [
  ...(['call', 'uniform', 'two-round', 'continuous'] as const),
  ...(['bilateral', 'neighbourhood', 'reputation'] as const),
];
const HOMES = [0, 1, 2];
const [CENTRE, GRID, RELAY, SPARE, FIRST_VALIDATOR, FIRST_HOME] = [0, 1, 2, 3, 4, 10];

/** Few plans are possible, because reading a genesis file takes longer than a whole seed. */
interface Plan {
  readonly index: number;
  readonly mechanisms: readonly Mechanism[];
  readonly start: 'tree' | 'sheets' | 'version 5';
}

const findKey = ({ index }: Plan, role: number): PublicKey => keyOfPerson(100 * index + role);

const listRegions = (plan: Plan) =>
  plan.mechanisms.map((mechanism, place) => ({
    market: `region-${place}`,
    mechanism,
    retail: BigInt(300 + 20 * plan.index + 7 * place),
    feedIn: BigInt(80 - 10 * plan.index + 3 * place),
    homes: HOMES.map((home) => FIRST_HOME + 10 * place + 2 * home).map((role) => ({
      key: findKey(plan, role),
      meterKey: findKey(plan, role + 1),
    })),
  }));

function writeGenesis(plan: Plan): object {
  const regions = listRegions(plan);
  const name = (role: number) => ({ publicKey: toHex(findKey(plan, role)) });
  return {
    format: plan.start === 'version 5' ? 5 : 6,
    ...(plan.start === 'sheets' && { layout: 'sheets' }),
    name: `chain-${plan.index}`,
    demo: true,
    time: 0,
    money: { currency: 'EUR', priceDecimals: 3 },
    consensus: { maxBoundarySteps: 1024 },
    centres: [{ name: 'centre', ...name(CENTRE) }],
    validators: [0, 1, 2, 3].map((i) => ({
      name: `v${i}`,
      organisation: `o${i}`,
      ...name(FIRST_VALIDATOR + i),
    })),
    grid: name(GRID),
    accounts: regions.flatMap(({ homes, market }, place) =>
      homes.map(({ key, meterKey }, home) => ({
        publicKey: toHex(key),
        balance: printMinimal(START_MONEY, 6),
        node: 'street',
        pMaxImport: '1',
        pMaxExport: '1',
        green: home === 0,
        meter: { number: `${place}${home}`.padStart(12, '0'), publicKey: toHex(meterKey), market },
      })),
    ),
    pools: { reward: '100' },
    feeder: {
      nodes: ['grid', 'street'],
      lines: [{ id: 'line', from: 'grid', to: 'street', capacity: '100' }],
    },
    markets: regions.map(({ market, mechanism, retail, feedIn }) => ({
      id: market,
      mechanism,
      periodMs: Number(PERIOD_MS),
      params: {
        retail: printMinimal(retail, 3),
        feedIn: printMinimal(feedIn, 3),
        correctionDays: 1,
        ...(hasTrait(mechanism, 'signsContracts') && { disputeMs: 3_600_000 }),
      },
    })),
  };
}

const genesisByPlan = new Map<string, Genesis>();

function createSite(plan: Plan): Site {
  const text = JSON.stringify(plan);
  const genesis = genesisByPlan.get(text) ?? readGenesis(writeGenesis(plan));
  genesisByPlan.set(text, genesis);
  const chain = new SimChain(genesis, { sign: sealWith, verify: isSealOf });
  const site: Site = {
    name: `chain-${plan.index}`,
    chain,
    regions: [],
    inbox: [],
    haltedUntil: 0,
    relay: findKey(plan, RELAY),
    spare: findKey(plan, SPARE),
    fork: undefined,
  };
  for (const { market, homes, ...terms } of listRegions(plan)) {
    const at = { chainId: chain.id, market };
    const region: Region = { site, at, ...terms, homes: [], ends: [] };
    site.regions.push(region);
    for (const { key, meterKey } of homes)
      region.homes.push({
        region,
        key,
        meterKey,
        account: accountIdOf(chain.id, key),
        bills: new Map(),
        deals: [],
        importWh: 0n,
        exportWh: 0n,
        startMoney: START_MONEY,
        hasOrdered: false,
        isSuspended: false,
        eventsDue: 0,
      });
  }
  return site;
}

function createEnd(tie: string, region: Region): End {
  const end: Omit<End, 'peer'> = {
    tie,
    region,
    account: computeTieAccount(region.at, tie),
    terms: undefined,
    highestLimit: 0n,
    offers: [],
    purchases: [],
    balance: 0n,
    incoming: 0n,
    isClosed: false,
    isPaused: false,
    isFrozen: false,
    sawNewerRules: false,
    mustFreeze: false,
  };
  region.ends.push(end as End);
  return end as End;
}

export function drawNetwork(random: Prng): { sites: Site[]; ends: End[] } {
  const hasLocalTie = random.chance(0.3);
  const sites = (random.chance(0.3) ? [0, 1, 2] : [0, 1]).map((index) => {
    const first = random.below(MECHANISMS.length);
    const places = index === 0 && hasLocalTie ? [first, first + 3] : [first];
    const mechanisms = places.map((i) => present(MECHANISMS[i % MECHANISMS.length], 'in range'));
    const start = random.pick(['tree', 'tree', 'sheets', 'sheets', 'version 5'] as const);
    return createSite({ index, mechanisms, start });
  });
  const [first, second, third] = sites.map(({ regions }) => regions[0]);
  const pairs = [
    [first, second],
    [second, third],
    [first, sites[0]?.regions[1]],
    // A ring of three chains, or a second tie between two.
    random.chance(0.2) ? [first, third ?? second] : [],
  ];
  const ends = pairs.flatMap(([one, other], index) => {
    if (one === undefined || other === undefined) return [];
    const [a, b] = [createEnd(`tie-${index}`, one), createEnd(`tie-${index}`, other)];
    [a.peer, b.peer] = [b, a];
    return [a, b];
  });
  return { sites, ends };
}
