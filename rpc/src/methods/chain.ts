// chain_parameters, chain_supply, chain_validators, chain_committee: what holds for all of the
// chain.
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { networkOf } from '../../../state/src/draw.js';
import { grantedOf } from '../../../state/src/points/grants.js';
import { BALANCES, SUPPLY } from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import {
  accountText,
  bytes,
  count,
  flag,
  hash,
  integer,
  list,
  named,
  signed,
  stated,
  text,
} from './forms.js';
import { marketConfig, marketsNow } from './marketConfig.js';
import { method } from './method.js';
import { atTip, keptFor, notHere } from './read.js';
import type { NodeView } from './view.js';

const none = z.strictObject({});

const grants = z.object({
  paid: integer('points'),
  unpaid: integer('due, and not covered by the pool'),
});

const supply = stated({
  issued: integer('points, in all'),
  redeemed: integer('points, in all'),
  accounts: signed('available and locked money of all accounts'),
  arrears: integer('sum of what is owed'),
  pools: z.object({
    reward: signed('what the pool has'),
    grants: signed('what the pool has'),
    reserve: signed('what the pool has'),
    fees: signed('what was taken'),
  }),
  grants: z.object({
    registration: grants,
    cleanKwh: grants,
    verification: grants,
    block: grants,
  }),
});

const validator = z.object({
  id: accountText('its account'),
  publicKey: bytes('with which it signs', 32),
  beaconKey: bytes('of its part of the beacon; empty: none'),
  name: text('as genesis or its admission has it'),
  organisation: text('whose it is'),
  creditOf: accountText('whose credit counts; null: it validates no more').nullable(),
  status: z.enum(['active', 'suspended']),
  eligible: flag('whether it may be drawn'),
  credit: count('by which it is drawn'),
  correct: count('right verifications'),
  wrong: count('wrong verifications'),
  greenPpm: count('by how much green energy raises its weight in the draw, ppm'),
});

export const chainMethods = {
  chain_parameters: method({
    scope: 'read',
    household: true,
    summary: 'The chain parameters in force.',
    params: none,
    result: stated({
      version: count('of the rules'),
      chainId: hash('id of the chain'),
      name: text('of the chain'),
      demo: flag('whether it is for trying things out'),
      money: z.object({
        currency: text('in which prices are told'),
        priceDecimals: count('p: prices are integers in 10^-p currency per kWh'),
        gridCreditLimit: integer('how far the grid company may owe'),
      }),
      clock: z.object({
        wallStartMs: integer('wall time of the start'),
        chainStartMs: integer('chain time of the start'),
        rate: count('chain seconds in a second'),
      }),
      consensus: named<number | boolean>('by their names in parameters.md'),
      markets: list(marketConfig),
      paramsRoot: hash('of the parameters, as in headers'),
    }),
    run(view) {
      const { genesis, chain } = view;
      const { currency, priceDecimals, wallStartMs, chainStartMs, rate } = genesis;
      return {
        version: chain.version,
        chainId: chain.chainId,
        name: genesis.name,
        demo: genesis.demo,
        money: { currency, priceDecimals, gridCreditLimit: chain.gridCreditLimit },
        clock: { wallStartMs, chainStartMs, rate },
        consensus: chain.consensus,
        markets: marketsNow(view),
        paramsRoot: chain.paramsRoot,
        at: atTip(view),
      };
    },
    forHomes: 'same',
  }),
  chain_supply: method({
    scope: 'read',
    household: true,
    summary: 'Supply of points: issued, redeemed, and where they are now.',
    params: none,
    result: supply,
    run: (view) => supplyOf(view)(),
    forHomes: 'same',
  }),
  chain_validators: method({
    scope: 'read',
    household: true,
    summary: 'The validators at a height, in set order; default: those of the next block.',
    params: z.strictObject({ height: integer('height of the validator set').optional() }),
    result: stated({ height: integer('of the set'), validators: list(validator) }),
    async run(view, { height = view.tip().height + 1n }) {
      const set = (await view.validators(height)) ?? notHere('the set of that height');
      const now = new Map(networkOf(view.world()).validators.map((v) => [keyText(v.id), v]));
      const creditOf = (id: AccountId): string | null => {
        const own = now.get(keyText(id));
        return own === undefined ? null : printAccount(own.creditOf);
      };
      const validators = set.map((v) => ({
        id: printAccount(v.id),
        publicKey: v.publicKey,
        beaconKey: v.beaconKey,
        name: v.name,
        organisation: v.organisation,
        creditOf: creditOf(v.id),
        status: v.suspended ? ('suspended' as const) : ('active' as const),
        eligible: v.eligible,
        credit: v.credit,
        correct: v.correct,
        wrong: v.wrong,
        greenPpm: v.greenPpm,
      }));
      return { height, validators, at: atTip(view) };
    },
    forHomes: 'same',
  }),
  chain_committee: method({
    scope: 'read',
    summary: 'The committee at a height and round, including past ones, and what it follows from.',
    params: z.strictObject({
      height: integer('height of the block'),
      round: count('round; default 0').optional(),
    }),
    result: stated({
      height: integer('as asked for'),
      round: count('as asked for'),
      beacon: hash('in the header before, from which the seed is made'),
      seed: hash('from which it was drawn'),
      size: count('how many members it has'),
      eligible: list(
        z.object({ id: accountText('of a validator'), weight: integer('in the draw') }),
      ),
      members: list(accountText('ids')).describe('ids of the members'),
      order: list(accountText('ids')).describe('ids of all validators, in the order of the draw'),
      herald: accountText('who may add to the beacon at this height; null: nobody').nullable(),
      drawRoot: hash('of what was drawn from, as in the header'),
    }),
    async run(view, { height, round = 0 }) {
      const committee = await view.committee(height, round);
      if (committee === undefined) return notHere('the committee of that height');
      const print = (id: Uint8Array): string => printAccount(id as AccountId);
      return {
        ...committee,
        eligible: committee.eligible.map(({ id, weight }) => ({ id: print(id), weight })),
        members: committee.members.map(print),
        order: committee.order.map(print),
        herald: committee.herald === undefined ? null : print(committee.herald),
        at: atTip(view),
      };
    },
    forHomes: 'same',
  }),
};

/** The sums go over all accounts: once per height. */
const supplyOf = keptFor((view) => {
  let newest: z.output<typeof supply> | undefined;
  return () => {
    const at = atTip(view);
    if (newest?.at.height === at.height) return newest;
    const world = view.world();
    const { issued, redeemed } = present(world.get(SUPPLY, ''), 'supply is there from genesis');
    let [accounts, arrears] = [0n, 0n];
    for (const { value } of world.entries(BALANCES)) {
      accounts += value.available + value.locked;
      arrears += value.arrears;
    }
    const pools = poolsOf(view, world);
    newest = { issued, redeemed, accounts, arrears, pools, grants: grantedOf(world), at };
    return newest;
  };
});

function poolsOf({ chain }: NodeView, world: World) {
  const { reward, grants: granted, reserve, fees } = chain.system;
  const has = (id: AccountId): bigint => world.get(BALANCES, id)?.available ?? 0n;
  return { reward: has(reward), grants: has(granted), reserve: has(reserve), fees: has(fees) };
}
