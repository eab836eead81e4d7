// State of the mandates that households give to aggregators (aggregators 1, 3).
import { optional, record, type ValueOf } from '../../../core/src/codec/codec.js';
import {
  account,
  chainMs,
  energyWh,
  hash,
  market,
  period,
  price,
} from '../../../core/src/fields.js';
import type { AccountId } from '../../../core/src/ids.js';
import { keyIs, table } from '../table.js';
import type { ReadLeaf } from '../world.js';

export const MANDATES = table({
  kind: 175,
  broughtBy: 6,
  visibility: 'meter',
  key: keyIs(account),
  value: record('mandate', {
    aggregator: account,
    market,
    energyWh,
    sellFrom: optional(price),
    buyUpTo: optional(price),
    untilMs: chainMs,
  }),
  about: 'key: household. The account that may bid for it, and within which limits.',
});
export type Mandate = ValueOf<typeof MANDATES.value>;

/** The household's mandate, unless it has expired. */
export function findMandate(
  read: ReadLeaf,
  household: AccountId,
  timeMs: bigint,
): Mandate | undefined {
  const found = read(MANDATES, household);
  return found !== undefined && timeMs < found.untilMs ? found : undefined;
}

export const MANDATED_SEALS = table({
  kind: 176,
  broughtBy: 6,
  visibility: 'meter',
  key: keyIs(account),
  value: record('sealed bid of an aggregator', {
    aggregator: account,
    market,
    period,
    hash,
    /** The mandate's price limit for the bid's side when it was sealed. */
    limit: price,
  }),
  about: 'key: household. The last bid that an aggregator sealed for it, until that is revealed.',
});

export const MANDATE_TABLES = [MANDATES, MANDATED_SEALS] as const;
