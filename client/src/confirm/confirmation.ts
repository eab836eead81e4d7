// What a home reports of its neighbours' signatures and of the confirmed periods (confirmation 9).
import { formatCount } from '../../../core/src/plural.js';

export interface NamedNeighbour {
  readonly account: string;
  /** The name that the household chose; empty if it has none. */
  readonly nickname: string;
}

/** What a home knows of the others' signatures, and of the periods of yesterday and today. */
export interface Confirmation {
  readonly neighbours: number;
  readonly signers: number;
  readonly settled: number;
  readonly confirmed: number;
  /** While none is confirmed: the chain ms before which none can be. */
  readonly beginsMs?: number | undefined;
  /** Whose figures `settled` and `confirmed` are. */
  readonly countedBy: 'home' | 'operator';
  /** The known neighbours who have not signed for two days. */
  readonly missing: readonly NamedNeighbour[];
}

const SHOWN_ACCOUNT_CHARS = 12;

/** Anybody can choose a nickname, so the start of the account goes with it. */
export function nameNeighbour({ account, nickname }: NamedNeighbour): string {
  const start = `${account.slice(0, SHOWN_ACCOUNT_CHARS)}...`;
  return nickname === '' ? start : `${nickname} (${start})`;
}

/** `beginsAt` is `beginsMs` as a text. */
export function describeConfirmation(confirmation: Confirmation, beginsAt?: string): string {
  const { signers, neighbours, confirmed, settled, countedBy } = confirmation;
  const signed =
    neighbours === 0
      ? 'the home has seen no signature of a neighbour yet'
      : `${signers} of ${formatCount(neighbours, 'neighbour')} signed the same history`;
  if (beginsAt !== undefined)
    return `${signed}; confirmations of periods begin at ${beginsAt} at the earliest`;
  const source =
    countedBy === 'home' ? 'by signatures that this home verified' : "by the operator's count";
  return settled === 0
    ? signed
    : `${signed}; ${source}, ${confirmed} of ${settled} periods since yesterday are confirmed`;
}
