// chain_confirmation and chain_countersignatures: which periods the households have confirmed, and
// the signatures that a statement carries (confirmation 5, 9).
import { z } from 'zod';
import { least } from '../../../core/src/amount.js';
import { rankNeighbours } from '../../../core/src/countersigning.js';
import { MAX_KNOWN_NEIGHBOURS } from '../../../core/src/countersigningLimits.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import { marketOf } from '../../../state/src/chain.js';
import { countConfirmed, listDraws } from '../../../state/src/confirmation/report.js';
import {
  COUNTERSIGNATURES,
  COUNTERSIGNING,
  ROSTERS,
} from '../../../state/src/confirmation/tables.js';
import type { World } from '../../../state/src/world.js';
import {
  account,
  accountText,
  bytes,
  count,
  flag,
  integer,
  list,
  marketId,
  stated,
} from './forms.js';
import { method } from './method.js';
import { atTip } from './read.js';

const MAX_DAYS = 4000n;
const MAX_PERIODS = 96;

function readRoster(world: World) {
  const id = world.get(COUNTERSIGNING, '')?.roster;
  return id && world.get(ROSTERS, id.number);
}

/** The signatures of the newest checkpoint that has more than half as many as the best one. */
function selectSignatures(world: World, id: AccountId) {
  const roster = readRoster(world);
  const all = (roster ? rankNeighbours(roster, id) : [])
    .slice(0, MAX_KNOWN_NEIGHBOURS)
    .flatMap((one) => world.get(COUNTERSIGNATURES, one.account) ?? []);
  const heights = [...new Set(all.map(({ checkpoint }) => checkpoint.height))];
  const groups = heights
    .sort((a, b) => Number(b - a))
    .map((height) => all.filter(({ checkpoint }) => checkpoint.height === height));
  const most = Math.max(...groups.map(({ length }) => length));
  return groups.find(({ length }) => 2 * length > most) ?? [];
}

const draw = z.object({
  number: integer('number of its tally'),
  market: marketId,
  period: integer('delivery period'),
  start: integer('start of delivery, chain ms'),
  isConfirmed: flag('whether more than half of its verifiers have countersigned'),
  verifiers: list(
    z.object({
      account: accountText('the household'),
      weightPpm: count('its weight in the draw'),
      hasSigned: flag('whether its countersignature covers the period'),
      hasReviewed: flag("whether it reviewed the period's negotiated terms before delivery"),
    }),
  ),
});

export const confirmationMethods = {
  chain_confirmation: method({
    scope: 'read',
    household: true,
    summary: 'Counts the periods that households have confirmed, and lists who was drawn.',
    params: z.strictObject({
      from: integer(
        'a time in the first UTC day to count, chain ms; default: yesterday',
      ).optional(),
      to: integer('a time in the last UTC day to count, chain ms; default: today').optional(),
      periods: count(`how many of the newest periods to list, up to ${MAX_PERIODS}`).optional(),
    }),
    result: stated({
      checkpointMinutes: count('time between checkpoints; 0: households do not countersign'),
      checkpoint: z
        .object({ height: integer('block height'), time: integer('chain ms') })
        .nullable()
        .describe('the newest checkpoint'),
      candidates: count("households on the day's roster"),
      settled: count('periods of those days that were settled while households countersigned'),
      confirmed: count("those of them that are confirmed, by the operator's count"),
      periods: list(draw).describe('newest first'),
    }),
    run(view, { from, to = view.tip().timeMs, periods = 0 }) {
      const world = view.world();
      const lastDay = least(to, view.tip().timeMs) / CHAIN_DAY_MS;
      const firstDay = from === undefined ? lastDay - 1n : from / CHAIN_DAY_MS;
      if (lastDay - firstDay >= MAX_DAYS || periods > MAX_PERIODS)
        throw new ProtocolError(
          'TOO_LARGE',
          `ask for at most ${MAX_DAYS} days and ${MAX_PERIODS} periods`,
        );
      const { minutes = view.chain.consensus.checkpointMinutes, checkpoint } =
        world.get(COUNTERSIGNING, '') ?? {};
      return {
        checkpointMinutes: minutes,
        checkpoint: checkpoint ? { height: checkpoint.height, time: checkpoint.timeMs } : null,
        candidates: minutes === 0 ? 0 : (readRoster(world)?.candidates.length ?? 0),
        ...countConfirmed(world, firstDay, lastDay),
        periods: listDraws(world, periods).map(({ verifiers, ...one }) => ({
          start: one.period * (marketOf(view.chain, one.market)?.periodMs ?? 0n),
          verifiers: verifiers.map(({ account, weight, hasSigned, hasReviewed }) => ({
            account: printAccount(account),
            weightPpm: weight,
            hasSigned,
            hasReviewed,
          })),
          ...one,
        })),
        at: atTip(view),
      };
    },
    forHomes: 'same',
  }),
  chain_countersignatures: method({
    scope: 'read',
    household: true,
    summary:
      `Returns the signatures of up to ${MAX_KNOWN_NEIGHBOURS} of a household's neighbours on ` +
      'one recent checkpoint.',
    params: z.strictObject({ account: account('the household, which selects the neighbours') }),
    result: stated({
      height: integer('height of the checkpoint; absent: nobody has signed').optional(),
      signatures: list(
        z.object({
          publicKey: bytes("the neighbour's key", 32),
          tx: bytes('its signed transaction `countersign`'),
        }),
      ),
    }),
    run(view, asked) {
      const all = selectSignatures(view.world(), asked.account);
      const signatures = all.map(({ publicKey, tx }) => ({ publicKey, tx }));
      return { ...(all[0] && { height: all[0].checkpoint.height }), signatures, at: atTip(view) };
    },
    forHomes: 'same',
  }),
};
