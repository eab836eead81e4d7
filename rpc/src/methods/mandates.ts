// account_mandate, aggregator_mandates, aggregator_readings: who may bid for whom, and what an
// aggregator needs to do so.
import { z } from 'zod';
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId, printAccount } from '../../../core/src/ids.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import { supports } from '../../../core/src/rules.js';
import { marketOf } from '../../../state/src/chain.js';
import { takesMandates } from '../../../state/src/mandates/rules.js';
import { findMandate, MANDATED_SEALS, MANDATES } from '../../../state/src/mandates/tables.js';
import { ACCOUNTS, METERS, ORDERS } from '../../../state/src/schema.js';
import {
  account,
  accountText,
  count,
  cursor,
  integer,
  list,
  marketId,
  paged,
  side,
  stated,
} from './forms.js';
import { refused } from './hide.js';
import { readingsOf } from './leaves/reading.js';
import { registers } from './leaves/schemas.js';
import { method } from './method.js';
import { type Leaves, leavesAt } from './read.js';

const mandate = z.object({
  aggregator: accountText('the account that may bid'),
  market: marketId,
  energyWh: integer('most energy in one period'),
  sellFrom: integer('lowest selling price; null: it may not sell').nullable(),
  buyUpTo: integer('highest buying price; null: it may not buy').nullable(),
  untilMs: integer('end of the mandate, chain ms'),
});

const sealedBid = z.object({
  market: marketId,
  period: integer('delivery period'),
  side,
  energyWh: integer('energy of the bid'),
  limit: integer("the mandate's price limit when the bid was sealed"),
});

function showMandate({ read, timeMs }: Leaves, household: AccountId, only?: AccountId) {
  const found = findMandate(read, household, timeMs);
  if (found === undefined || (only && !equalBytes(found.aggregator, only))) return null;
  const { sellFrom = null, buyUpTo = null } = found;
  return { ...found, aggregator: printAccount(found.aggregator), sellFrom, buyUpTo };
}

function showSealedBid({ read }: Leaves, household: AccountId, aggregator: AccountId) {
  const sealed = read(MANDATED_SEALS, household);
  if (sealed === undefined || !equalBytes(sealed.aggregator, aggregator)) return null;
  const { market, period, limit } = sealed;
  const bid = read(ORDERS, { market, period, account: household });
  if (bid === undefined || bid.revealed || !equalBytes(bid.hash, sealed.hash)) return null;
  return { market, period, limit, side: bid.side, energyWh: bid.energyWh };
}

/** The household's market, if it takes mandates. */
function findMandateMarket({ read, chain }: Leaves, household: AccountId): string | null {
  const meter = read(ACCOUNTS, household)?.partner;
  const market = marketOf(chain, (meter && read(METERS, meter)?.market) ?? '');
  return market && supports(chain.version, 'mandate') && takesMandates(market) ? market.id : null;
}

const OWN = 'Without `operate`, a token can query only its own accounts.';

export const mandateMethods = {
  account_mandate: method({
    scope: 'read',
    household: true,
    summary: 'Returns the mandate that a household has given to an aggregator.',
    params: z.strictObject({ account: account("the household's account") }),
    result: stated({
      account: accountText("the household's account"),
      market: marketId.nullable().describe("the household's market; null: it takes no mandates"),
      mandate: mandate.nullable().describe('null: none is in force'),
    }),
    run(view, { account: household }) {
      const leaves = leavesAt(view);
      return {
        account: printAccount(household),
        market: findMandateMarket(leaves, household),
        mandate: showMandate(leaves, household),
        at: leaves.at,
      };
    },
    forHomes(answer, sight) {
      if (sight.meter(answer.account)) return answer;
      throw refused('the mandate of this household');
    },
    hidden: OWN,
  }),

  aggregator_mandates: method({
    scope: 'read',
    precedesReveal: () => true,
    household: true,
    summary: 'Lists the households that an aggregator may bid for, or has a bid to reveal for.',
    params: z.strictObject({
      aggregator: account("the aggregator's account"),
      cursor: cursor.optional(),
    }),
    result: paged({
      aggregator: accountText("the aggregator's account"),
      households: list(
        z.object({
          account: accountText("the household's account"),
          mandate: mandate.nullable().describe('null: it was revoked or has expired'),
          sealed: sealedBid.nullable().describe('the bid that waits to be revealed'),
          credit: count("the household's credit score").optional(),
        }),
      ),
    }),
    run(view, { aggregator, cursor: from = '0' }) {
      const [leaves, world] = [leavesAt(view), view.world()];
      const own = [...world.entries(MANDATES), ...world.entries(MANDATED_SEALS)].filter(
        ({ value }) => equalBytes(value.aggregator, aggregator),
      );
      const ids = [...new Map(own.map(({ key }) => [printAccount(key), key]))].sort(([a], [b]) =>
        a < b ? -1 : 1,
      );
      const end = Number.parseInt(from, 10) + RPC_PAGE;
      const households = ids.slice(end - RPC_PAGE, end).map(([name, id]) => ({
        account: name,
        mandate: showMandate(leaves, id, aggregator),
        sealed: showSealedBid(leaves, id, aggregator),
        credit: leaves.read(ACCOUNTS, id)?.credit,
      }));
      return {
        aggregator: printAccount(aggregator),
        households: households.filter((one) => one.mandate !== null || one.sealed !== null),
        ...(end < ids.length && { cursor: String(end) }),
        at: leaves.at,
      };
    },
    forHomes(answer, sight) {
      if (sight.meter(answer.aggregator)) return answer;
      throw refused('the mandates of this aggregator');
    },
    hidden: OWN,
  }),

  aggregator_readings: method({
    scope: 'read',
    household: true,
    summary: "Lists a household's newest readings for the aggregator that holds its mandate.",
    params: z.strictObject({
      aggregator: account("the aggregator's account"),
      account: account("the household's account"),
      from: integer('include periods that end at or after this time, chain ms').optional(),
    }),
    result: stated({
      aggregator: accountText("the aggregator's account"),
      readings: list(registers),
    }),
    run(view, { aggregator, account: household, from = 0n }) {
      const leaves = leavesAt(view);
      if (showMandate(leaves, household, aggregator) === null)
        throw new ProtocolError('NO_MANDATE', 'this household has given that account no mandate');
      const { readings } = readingsOf(leaves, { meter: printAccount(household), from });
      return { aggregator: printAccount(aggregator), readings, at: leaves.at };
    },
    forHomes(answer, sight) {
      if (sight.meter(answer.aggregator)) return answer;
      throw refused('the readings of this meter');
    },
    hidden: OWN,
  }),
};
