// market_settlement: what came of a delivery period for each meter.
import { z } from 'zod';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  CLOSED,
  OLD_SETTLEMENTS,
  periodGroup,
  type PeriodKey,
  PERIODS,
  SETTLEMENTS,
} from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import { account, count, cursor, integer, list, marketId, paged } from './forms.js';
import { settlementLine } from './leaves/schemas.js';
import { lineOf } from './leaves/settlement.js';
import { method } from './method.js';
import { pageFrom } from './page.js';
import { checkKept, knownMarket, leavesAt } from './read.js';
import type { NodeView } from './view.js';

const question = z.strictObject({
  market: marketId,
  period: integer('delivery period'),
  account: account("only this account's settlement").optional(),
  version: integer('version; default: the newest').optional(),
  cursor: cursor.optional(),
});

export const settlementMethods = {
  market_settlement: method({
    scope: 'read',
    household: true,
    summary: 'Returns the settlement of a delivery period, one entry for each account.',
    params: question,
    result: paged({
      market: marketId,
      period: integer('delivery period'),
      version: count('newest version of the settlement; 0: not settled yet'),
      lines: list(settlementLine).describe(
        'if a version is given: each entry in that version, or the one in force at that time',
      ),
    }),
    run(view, query) {
      const answer = settlementView(view, query);
      if (query.version === undefined || query.version <= BigInt(answer.version)) return answer;
      throw new ProtocolError('NOT_FOUND', 'this settlement has no such version');
    },
    forHomes: (answer, sight) => ({
      ...answer,
      lines: answer.lines.filter(({ account: of }) => sight.meter(of)),
    }),
    hidden: 'Without `operate`, a token gets only the entries of its own accounts.',
  }),
};

/** A correction keeps each entry that it replaces, so the entries of all homes need not be read. */
export const newestVersion = (world: World, key: PeriodKey): number =>
  world
    .entries(OLD_SETTLEMENTS, periodGroup(key))
    .reduce((most, { value }) => Math.max(most, value.version + 1), 1);

function settlementView(
  view: NodeView,
  { account: of, version, cursor: from, ...asked }: z.output<typeof question>,
) {
  const key = { market: knownMarket(view, asked.market).id, period: asked.period as PeriodIndex };
  const world = view.world();
  const { read, at } = leavesAt(view);
  if (read(CLOSED, key) === undefined) {
    if (read(PERIODS, key) === undefined) checkKept(view, key);
    return { ...key, version: 0, lines: [], at };
  }
  const all =
    of === undefined
      ? world.entries(SETTLEMENTS, periodGroup(key))
      : [{ key: { ...key, account: of } }];
  const { page, ...next } = pageFrom(all, from);
  const lines = page.flatMap((entry) => lineOf(read, entry.key, version) ?? []);
  return { ...key, version: newestVersion(world, key), lines, ...next, at };
}
