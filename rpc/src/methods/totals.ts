// account_totals: running totals of a home at some moments (settlement 9). A bill of any span is
// the difference of two of them, and event_proof proves each.
import { z } from 'zod';
import { EXCESS_FIELDS, mapExcessFields } from '../../../core/src/excess.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { MAX_TOTALS } from '../../../core/src/limits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { BILL_KINDS, isLineOf } from '../../../core/src/receipt.js';
import { mapSharedFields, SHARED_TOTAL_FIELDS } from '../../../core/src/shared.js';
import { mapTieFields, TIE_TOTAL_FIELDS } from '../../../core/src/tieTotals.js';
import { backOf, TOTAL_FIELDS, TOTAL_NAMES, type Totals } from '../../../core/src/totals.js';
import { totalsSince } from '../../../core/src/upgrades.js';
import { firstPeriodFrom } from '../../../state/src/boundary/timing.js';
import { marketOf } from '../../../state/src/chain.js';
import { findFirstOpenPeriod } from '../../../state/src/totals/closing.js';
import { TOTALS } from '../../../state/src/totals/tables.js';
import { readerOf } from '../../../state/src/world.js';
import { account, flag, integer, list, marketId, signed, stated, text } from './forms.js';
import { receiptsAt } from './eventProof.js';
import { type BookedCorrection, gapCorrectionForm, listGapCorrections } from './gapCorrections.js';
import { refused } from './hide.js';
import { type LineAt, lineAt } from './lines.js';
import { meterOf } from './leaves/account.js';
import { method } from './method.js';
import { atTip, headerOf, knownMarket, notHere, readArchived } from './read.js';
import { showLine } from './show.js';
import type { NodeView, PlacedLine } from './view.js';

type Shape = { readonly [F in keyof Totals]: ReturnType<typeof integer> };
const sums = Object.fromEntries([
  ...TOTAL_NAMES.map((name) => [name, integer(TOTAL_FIELDS[name])]),
  ...TOTAL_NAMES.map((name) => [
    backOf(name),
    integer(`amount of \`${name}\` that corrections reversed`),
  ]),
]) as Shape;

const tieLine = z.object({
  place: lineAt.shape.place,
  tie: text('name of the tie'),
  ...mapTieFields((name) => integer(TIE_TOTAL_FIELDS[name])),
});

const sharedLine = z.object({
  place: lineAt.shape.place,
  ...mapSharedFields((name) => integer(SHARED_TOTAL_FIELDS[name])),
  ...mapExcessFields((name) => signed(EXCESS_FIELDS[name])),
});

const totalLine = lineAt.extend({
  market: marketId,
  period: integer('the newest delivery period included'),
  number: integer('sequence number of the event, from 1'),
  periods: integer('number of settled periods included'),
  late: integer('number of those that were settled after a newer period'),
  closed: flag(
    'a later period is settled, or a day has passed, so further corrections count later',
  ),
  ...sums,
  ties: list(tieLine)
    .describe('the part of these totals that went over each tie; absent: the household used none')
    .optional(),
  shared: sharedLine
    .describe(
      'the part of these totals that went through residual sharing, and their excess over ' +
        'the meter (settlement 12.8); absent: neither yet',
    )
    .optional(),
});

export const totalsMethods = {
  account_totals: method({
    scope: 'read',
    household: true,
    summary:
      "Returns a household's running totals at each given time, over all periods that began " +
      'before it.',
    params: z.strictObject({
      account: account("the household's account"),
      market: marketId.optional().describe("default: the market of the household's meter"),
      at: z.array(integer('chain ms')).min(1).max(MAX_TOTALS).describe('the times to query'),
    }),
    result: stated({
      market: marketId,
      markets: list(marketId).describe('all markets in which the household has totals'),
      since: integer('chain ms; the totals include no delivery period that began earlier')
        .nullable()
        .describe(
          'set if running totals began with a rules upgrade; null: they exist since genesis',
        ),
      lines: list(totalLine.nullable()).describe(
        'one entry for each time; null: nothing was settled',
      ),
      corrections: list(gapCorrectionForm.extend({ place: lineAt.shape.place }))
        .optional()
        .describe('corrections of long gaps between the first and last entry; absent: none'),
    }),
    async run(view, { account: of, at: moments, ...asked }) {
      const at = atTip(view);
      const world = view.world();
      const isIn = ({ id }: MarketConfig) => world.get(TOTALS, { market: id, account: of });
      const markets = view.chain.markets.filter(isIn).map(({ id }) => id);
      const own = meterOf(readerOf(world), of)?.meter;
      const id = asked.market ?? marketOf(view.chain, own?.market ?? '')?.id ?? markets[0];
      const market = knownMarket(view, id ?? notHere('a market of this account'));
      const lines = await Promise.all(
        moments.map((ms) => lineOf(view, { market, account: of }, ms)),
      );
      const [first = 0n, last = 0n] = [lines[0]?.number, lines.at(-1)?.number];
      const booked = listGapCorrections({ read: readerOf(world), chain: view.chain }, of).filter(
        (one) => one.market === market.id && first < one.number && one.number <= last,
      );
      const corrections = await Promise.all(booked.map((one) => locateCorrection(view, of, one)));
      const more = corrections.length > 0 && { corrections };
      return { market: market.id, markets, since: sinceOf(view), lines, ...more, at };
    },
    forHomes(answer, sight, { account: of }) {
      if (sight.meter(printAccount(of))) return answer;
      throw refused('the totals of this account');
    },
    hidden: 'Without `operate`, a token can query only its own accounts.',
  }),
};

/** null: all periods are in them. */
export const sinceOf = ({ chain }: NodeView): bigint | null => totalsSince(chain.upgrades) || null;

interface Home {
  readonly market: MarketConfig;
  readonly account: AccountId;
}

/** The newest line of the delivery periods that began before a moment. */
async function lineOf(view: NodeView, { market, account: of }: Home, ms: bigint) {
  const period = (firstPeriodFrom(market, ms) - 1n) as PeriodIndex;
  if (period < 0n) return null;
  // Asked first, so that a line which is stored meanwhile cannot follow one that is called closed.
  const isPast = period < findFirstOpenPeriod({ world: view.world(), chain: view.chain }, market);
  const found = await view.totalLine({ market: market.id, account: of, period });
  if (found === undefined) return null;
  const { height, receipt, line } = found;
  const closed = found.isClosed || isPast;
  const { lines, time } = await readArchived(view, () => ({
    lines: readBillLines(view, of, height).filter((one) => one.receipt === receipt),
    time: headerOf(view, height).head.time,
  }));
  const own = lines.find((one) => one.line === line);
  const { fields } = showLine(present(own, 'the index names a line that is there').bytes);
  const shown = fields as unknown as Omit<z.output<typeof totalLine>, keyof LineAt | 'closed'>;
  const total = { account: of, market: market.id, number: shown.number };
  const printPlace = (index: number): string => `${height}:${receipt}:${index}`;
  const ties = listParts(lines, total, 'tieTotal').map((one) => ({
    place: printPlace(one.index),
    tie: String(one.fields.tie),
    ...mapTieFields((name) => one.fields[name] as bigint),
  }));
  const [shared] = listParts(lines, total, 'sharedTotal').map((one) => ({
    place: printPlace(one.index),
    ...mapSharedFields((name) => one.fields[name] as bigint),
    ...mapExcessFields((name) => one.fields[name] as bigint),
  }));
  const parts = { ...(ties.length > 0 && { ties }), ...(shared && { shared }) };
  return { place: printPlace(line), height, time, closed, ...shown, ...parts };
}

async function locateCorrection(view: NodeView, of: AccountId, correction: BookedCorrection) {
  const { height, market, number } = correction;
  const lines = await readArchived(view, () => readBillLines(view, of, height));
  const [found] = listParts(lines, { account: of, market, number }, 'gapCorrection');
  const { receipt, index } = present(found, 'the block has the event');
  return { place: `${height}:${receipt}:${index}`, ...correction };
}

function readBillLines(view: NodeView, of: AccountId, height: bigint): readonly PlacedLine[] {
  const indexed = view.bills?.readBillLines(of, height);
  if (indexed !== undefined) return indexed;
  const found: PlacedLine[] = [];
  for (const [receipt, { lines }] of receiptsAt(view, height).entries())
    for (const [line, bytes] of lines.entries())
      if (BILL_KINDS.some((kind) => isLineOf(bytes, kind, of)))
        found.push({ receipt, line, bytes });
  return found;
}

export const ANY_ACCOUNT = new Uint8Array(0);

interface Total {
  readonly account: AccountId;
  readonly market: string;
  readonly number: bigint;
}

/** The events of a kind that give a part of a `total` event. */
function listParts(lines: readonly PlacedLine[], total: Total, kind: (typeof BILL_KINDS)[number]) {
  return lines
    .filter(({ bytes }) => isLineOf(bytes, kind, total.account))
    .map(({ receipt, line, bytes }) => ({ receipt, index: line, fields: showLine(bytes).fields }))
    .filter(({ fields }) => fields.market === total.market && fields.number === total.number);
}
