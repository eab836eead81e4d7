// Kinds 190 to 198 of the state: ties, their offers and their contracts (docs/spec/ties.md). An end
// of a tie is keyed by its account. Leaves that other chains read name no household.
import { keyText } from '../../../core/src/bytes.js';
import {
  bool,
  list,
  optional,
  record,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import {
  account,
  chainMs,
  energyWh,
  hash,
  market,
  money,
  period,
  price,
  publicKey,
  side,
  signature,
} from '../../../core/src/fields.js';
import { MAX_TIE_HEADERS } from '../../../core/src/limits.js';
import { contractField, peerSetField, quoteField, tieName } from '../../../core/src/ties.js';
import { keyIs, keyOf, table } from '../table.js';
import { periodGroup } from '../tables/periods.js';

export const TIES = table({
  kind: 190,
  broughtBy: 6,
  visibility: 'public',
  key: keyIs(account),
  value: record('tie', {
    tie: tieName,
    market,
    peerChain: hash,
    peerMarket: market,
    exportW: u64,
    importW: u64,
    fee: price,
    limit: money,
    isClosed: bool,
    /** Locks made so far. */
    sequence: u64,
    /** What the open locks would add to the tie's balance. */
    lockedMoney: money,
    openLocks: u32,
    openSales: u32,
    exportedWh: energyWh,
    importedWh: energyWh,
    writtenOff: money,
  }),
  about: "key: the tie's account. This chain's end of a tie: its terms, open contracts and sums.",
});
export type Tie = ValueOf<typeof TIES.value>;

const peerHeader = record('header of the other chain', {
  height: u64,
  hash,
  time: chainMs,
  stateRoot: hash,
  historyRoot: hash,
});
export type PeerHeader = ValueOf<typeof peerHeader>;

export const TIE_CLIENTS = table({
  kind: 191,
  broughtBy: 6,
  visibility: 'public',
  key: keyIs(account),
  value: record('light client of a tie', {
    /** Oldest first; the last is the trusted header. */
    headers: list(peerHeader, MAX_TIE_HEADERS),
    nextSet: peerSetField,
    /** The newest rules version in a final header of the other chain. */
    peerVersion: u32,
    /** The height at which the other chain signed two histories; nil: it has not. */
    frozenAt: optional(u64),
    /** When a vote last ended a freeze. Headers up to this time do not freeze the tie again. */
    thawedMs: chainMs,
  }),
  about: "key: the tie's account. The verified headers and the validators of the other chain.",
});
export type TieClient = ValueOf<typeof TIE_CLIENTS.value>;

const contractKey = keyOf({ tie: account, contract: hash });

export const TIE_LOCKS = table({
  kind: 192,
  broughtBy: 6,
  visibility: 'public',
  name: 'lock of a tie',
  key: contractKey,
  value: contractField,
  group: (key) => keyText(key.tie),
  about: "key: the tie's account, contract id. A contract for which the buyer's money is locked.",
});

export const TIE_SALES = table({
  kind: 193,
  broughtBy: 6,
  visibility: 'public',
  name: 'acceptance of a tie',
  key: contractKey,
  value: contractField,
  group: (key) => keyText(key.tie),
  about: "key: the tie's account, contract id. An accepted contract, until its receipt is proved.",
});

export const TIE_BUYERS = table({
  kind: 194,
  broughtBy: 6,
  visibility: 'meter',
  key: contractKey,
  value: record('buyer of a lock', { account, lock: money }),
  about: "key: the tie's account, contract id. Whose money is locked, and how much with the fee.",
});

const byStart = (key: { readonly startMs: bigint }): string => key.startMs.toString();

export const TIE_OFFERS = table({
  kind: 195,
  broughtBy: 6,
  visibility: 'meter',
  key: keyOf({ startMs: chainMs, tie: account, key: publicKey }),
  value: record('offer on a tie', {
    account,
    side,
    quote: quoteField,
    signature,
    /** The tie's fee when the offer was made. */
    fee: price,
  }),
  group: byStart,
  about: "key: start of delivery, the tie's account, one-time key. A household's offer.",
});
export type TieOffer = ValueOf<typeof TIE_OFFERS.value>;

export const TIE_KEYS = table({
  kind: 196,
  broughtBy: 6,
  visibility: 'meter',
  key: keyOf({ startMs: chainMs, tie: account, account }),
  value: record('key of an offer', { key: publicKey }),
  group: byStart,
  about: "key: start of delivery, the tie's account, account. The key of the account's offer.",
});

export const TIE_POSITIONS = table({
  kind: 197,
  broughtBy: 6,
  visibility: 'meter',
  key: keyOf({ market, period, account }),
  value: record('position on ties', {
    side,
    /** Of firm contracts. */
    energyWh,
    amount: money,
    fees: money,
    /** Of a buyer's undecided locks. */
    pendingWh: energyWh,
    /** A seller's proceeds and collateral, until the period is billed. */
    lock: money,
    /** The period's prices and grid energy stay here, because a proof can outlast the period. */
    retail: price,
    feedIn: price,
    /** What the grid would have exchanged without ties; nil until the period is billed. */
    grid: optional(record('grid energy', { drawnWh: energyWh, fedWh: energyWh })),
  }),
  group: periodGroup,
  about: "key: market, period, account. The household's contracts over all ties.",
});
export type TiePosition = ValueOf<typeof TIE_POSITIONS.value>;

export const TIE_FLOWS = table({
  kind: 198,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ startMs: chainMs, tie: account }),
  value: record('flow of a tie', {
    exportWh: energyWh,
    importWh: energyWh,
    /** Imports that are locked and undecided. */
    pendingWh: energyWh,
  }),
  group: byStart,
  about: "key: start of delivery, the tie's account. The energy booked in a delivery period.",
});
export type TieFlow = ValueOf<typeof TIE_FLOWS.value>;

export const TIE_TABLES = [
  ...[TIES, TIE_CLIENTS, TIE_LOCKS, TIE_SALES, TIE_BUYERS],
  ...[TIE_OFFERS, TIE_KEYS, TIE_POSITIONS, TIE_FLOWS],
] as const;
