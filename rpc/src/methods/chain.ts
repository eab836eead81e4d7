// chain_parameters, chain_supply, chain_validators, chain_committee: what holds for all of the
// chain.
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { LAYOUTS } from '../../../core/src/sheets.js';
import { networkOf } from '../../../state/src/draw.js';
import { grantedOf } from '../../../state/src/points/grants.js';
import { BALANCES, SUPPLY } from '../../../state/src/schema.js';
import { findLayout, measureSwitch } from '../../../state/src/sheets/layout.js';
import type { World } from '../../../state/src/world.js';
import { centreFields, listCentres } from './centres.js';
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
  unpaid: integer('grants that were due but that the pool could not cover'),
});

const supply = stated({
  issued: integer('total points issued'),
  redeemed: integer('total points redeemed'),
  accounts: signed('available and locked money of all accounts'),
  arrears: integer('total arrears'),
  pools: z.object({
    reward: signed('balance of the pool'),
    grants: signed('balance of the pool'),
    reserve: signed('balance of the pool'),
    fees: signed('total fees collected'),
  }),
  grants: z.object({
    registration: grants,
    cleanKwh: grants,
    verification: grants,
    block: grants,
  }),
});

const validator = z.object({
  id: accountText("the validator's account"),
  publicKey: bytes("the validator's signing key", 32),
  beaconKey: bytes("the validator's randomness beacon key; empty: none"),
  name: text('name from the genesis file or the admission'),
  organisation: text('the organisation that runs the validator'),
  creditOf: accountText(
    'account whose credit score counts; null: no longer a validator',
  ).nullable(),
  status: z.enum(['active', 'suspended']),
  eligible: flag('whether the validator can be drawn for a committee'),
  credit: count('credit score that weights the draw'),
  correct: count('correct verifications'),
  wrong: count('incorrect verifications'),
  greenPpm: count('increase of the draw weight for green energy, ppm'),
});

export const chainMethods = {
  chain_parameters: method({
    scope: 'read',
    precedesReveal: () => true,
    household: true,
    summary: 'Returns the chain parameters in force.',
    params: none,
    result: stated({
      version: count('rules version'),
      chainId: hash('chain id'),
      name: text('name of the chain'),
      demo: flag('whether this is a demo chain'),
      money: z.object({
        currency: text('currency of prices'),
        priceDecimals: count('p: prices are integers in 10^-p currency per kWh'),
        gridCreditLimit: integer("the most that the grid operator's account may owe"),
      }),
      clock: z.object({
        wallStartMs: integer('real time at which the chain starts'),
        chainStartMs: integer('chain time at which the chain starts'),
        rate: count('seconds of chain time per real second'),
        steppedMs: integer(
          'chain time now; present only if the clock is stepped, and so does not follow real time',
        ).optional(),
      }),
      lastRevert: z
        .object({
          count: count('number of reverts since the chain was started'),
          time: integer('the time that was restored, chain ms'),
          height: integer('the newest block that was restored'),
        })
        .describe('present once a stepped chain has been reverted to a snapshot')
        .optional(),
      consensus: named<number | boolean>('named as in parameters.md'),
      markets: list(marketConfig),
      paramsRoot: hash('of the parameters, as in headers'),
      layout: z.enum(LAYOUTS).describe('how the state is held'),
      layoutSwitch: z
        .object({
          moved: count('accounts that the switch has dealt with'),
          accounts: count('all accounts'),
        })
        .describe('present while a switch to sheets is under way')
        .optional(),
    }),
    run(view) {
      const { genesis, chain, lastRevert: revert } = view;
      const layoutSwitch = measureSwitch(view.world());
      const { currency, priceDecimals, wallStartMs, chainStartMs, rate } = genesis;
      const stepped = view.isStepped === true && { steppedMs: view.chainNowMs() };
      return {
        version: chain.version,
        chainId: chain.chainId,
        name: genesis.name,
        demo: genesis.demo,
        money: { currency, priceDecimals, gridCreditLimit: chain.gridCreditLimit },
        clock: { wallStartMs, chainStartMs, rate, ...stepped },
        ...(revert && {
          lastRevert: {
            count: revert.count,
            time: BigInt(revert.timeMs),
            height: BigInt(revert.height),
          },
        }),
        consensus: chain.consensus,
        markets: marketsNow(view),
        paramsRoot: chain.paramsRoot,
        layout: findLayout(view.world()),
        ...(layoutSwitch && { layoutSwitch }),
        at: atTip(view),
      };
    },
    forHomes: 'same',
  }),
  chain_supply: method({
    scope: 'read',
    household: true,
    summary: 'Returns the supply of points: issued, redeemed, and where they are now.',
    params: none,
    result: supply,
    run: (view) => supplyOf(view)(),
    forHomes: 'same',
  }),
  chain_validators: method({
    scope: 'read',
    household: true,
    summary: 'Lists the validators at a height, in set order; by default those of the next block.',
    params: z.strictObject({ height: integer('height of the validator set').optional() }),
    result: stated({
      height: integer('height of the validator set'),
      validators: list(validator),
      ...centreFields,
    }),
    async run(view, { height = view.tip().height + 1n }) {
      const set = (await view.validators(height)) ?? notHere('the validator set at that height');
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
      return { height, validators, ...listCentres(view), at: atTip(view) };
    },
    forHomes: 'same',
  }),
  chain_committee: method({
    scope: 'read',
    summary:
      'Returns the committee of a height and round, including past ones, with the inputs of ' +
      'its draw.',
    params: z.strictObject({
      height: integer('height of the block'),
      round: count('round; default 0').optional(),
    }),
    result: stated({
      height: integer('as requested'),
      round: count('as requested'),
      beacon: hash('beacon value in the previous header, from which the seed derives'),
      seed: hash('seed of the draw'),
      size: count('number of committee members'),
      eligible: list(
        z.object({
          id: accountText("the validator's account"),
          weight: integer('weight in the draw'),
        }),
      ),
      members: list(accountText('ids')).describe('ids of the members'),
      order: list(accountText('ids')).describe('ids of all validators, in the order of the draw'),
      herald: accountText(
        'the randomness beacon contributor at this height; null: none',
      ).nullable(),
      drawRoot: hash("hash of the draw's inputs, as in the header"),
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
