// What a home reports of its neighbours' signatures and of the confirmed periods (confirmation 9).
import { formatCount } from '../../../core/src/plural.js';

/** What a home knows of the others' signatures, and of the periods of yesterday and today. */
export interface Confirmation {
  readonly neighbours: number;
  readonly signers: number;
  readonly settled: number;
  readonly confirmed: number;
}

export const describeConfirmation = ({
  signers,
  neighbours,
  confirmed,
  settled,
}: Confirmation): string =>
  `${signers} of ${formatCount(neighbours, 'neighbour')} signed the same history` +
  (settled === 0 ? '' : `; ${confirmed} of ${settled} periods since yesterday are confirmed`);
