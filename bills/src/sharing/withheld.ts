// The references of a run's withheld intervals, as bills carry them and the chain hashes them
// (market-sharing 3.6a, 4.9).
import { equalBytes, utf8ToBytes } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import { hashSalted } from '../../../core/src/sharingCommitments.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import type { Reference } from '../../../market/src/sharing/references.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { SHARING_WITHHELD } from '../../../state/src/markets/sharing/tables.js';
import { bytesOf } from '../statement/form.js';
import type { Bill, WithheldSide } from './bill.js';
import { formatDay } from './calendar.js';
import type { Leaves } from './leaves.js';

/** By the number of the interval. */
export type References = ReadonlyMap<number, Reference>;

/** Each as interval:part, or interval:part:generation. */
export const formatReferences = (references: References): string =>
  [...references]
    .map(([at, { part, generation }]) => [at, part, generation ?? []].flat().join(':'))
    .join(' ');

export const parseReferences = (text: string): References =>
  new Map(
    text.split(' ').map((entry) => {
      const [at, part = 0n, generation] = entry.split(':').map(BigInt);
      return [Number(at), { part, generation }];
    }),
  );

export const hashWithheld = ({ salt, days }: Pick<WithheldSide, 'salt' | 'days'>): Hash =>
  hashSalted(
    bytesOf(salt, 'withheld.salt'),
    utf8ToBytes(days.map(({ day, references }) => `${day} ${references}\n`).join('')),
  );

export interface SideDay {
  readonly run: number;
  readonly direction: Direction;
  readonly day: number;
}

/** Empty for a day of which nothing is withheld. */
export function findReferences(
  sides: readonly WithheldSide[] | undefined,
  { run, direction, day }: SideDay,
): References {
  const side = sides?.find((one) => Number(one.run) === run && one.direction === direction);
  const found = side?.days.find((one) => one.day === formatDay(day));
  return found === undefined ? new Map() : parseReferences(found.references);
}

/** The chain has one hash for each run and direction, so all members get the same references. */
export const checkWithheld = ({ invoice, withheld = [] }: Bill, leaves: Leaves): Explanation[] =>
  withheld.flatMap((side) => {
    const leaf = leaves.find(SHARING_WITHHELD, { market: invoice.market, run: Number(side.run) });
    const hash = leaf?.[side.direction as Direction];
    const isBooked = hash !== undefined && equalBytes(hash, hashWithheld(side));
    return isBooked ? [] : [explain('errors.bills.otherReferences', { run: side.run })];
  });
