// What a long run must have exercised: a run that passes because nothing happened is a failure.
import type { Coverage } from '../coverage.js';
import { PROTOCOL_STEPS } from './run.js';
import { MECHANISMS } from './setup.js';

/** From this many seeds on, the rarest case is expected many times. */
export const SEEDS_FOR_COVERAGE = 1000;

const CLOSED = ['TIE_CLOSED', 'TIE_FROZEN', 'TIE_PAUSED'];
const PARTY = ['TIE_OFFER_USED', 'NO_ORDER', 'SUSPENDED', 'ARREARS', 'QUANTITY_LIMIT'];
const TERMS = ['TIE_DEADLINE', 'TIE_CAPACITY', 'TIE_LIMIT', 'INSUFFICIENT_FUNDS', 'PRICE_BOUNDS'];
const PROOF = ['BAD_PROOF', 'TIE_HEADER_MISSING', 'TIE_FROZEN'];

const REFUSALS = {
  tieOffer: [...CLOSED, 'TIE_DEADLINE', 'PRICE_BOUNDS', 'WRONG_SIDE', 'WRONG_PERIOD'],
  tieLock: [...CLOSED, ...PARTY, ...TERMS, 'BAD_SIGNATURE', 'NOT_ALLOWED'],
  tieAccept: [...CLOSED, ...PARTY, ...TERMS, ...PROOF, 'TIE_MISMATCH', 'DUPLICATE_ORDER'],
  tieCommit: [...PROOF, 'NOT_FOUND', 'CONFLICT'],
  tieRefund: [...PROOF, 'NOT_FOUND', 'TIE_UNDECIDED'],
  tieReceipt: [...PROOF, 'NOT_FOUND', 'TIE_UNDECIDED'],
  tieHeader: ['NOT_NEWER', 'TIE_FROZEN'],
  writeOffTie: ['TIE_OPEN'],
  tie: ['TIE_FROZEN'],
  closeTie: [],
  issue: ['TIE_LIMIT'],
  redeem: [],
  promote: [],
  leave: [],
  layout: [],
  order: [],
  revealBid: [],
};

const FORGERIES = [
  ...['too few signatures', 'signatures of strangers', 'certificate of another header'],
  ...['set of strangers', 'wrong set', 'wrong next set', 'wrong history path', 'wrong ancestor'],
  ...['header of another chain', 'header from the future', 'step out of turn', 'stale proof'],
  ...['old proof', 'proof of another contract', "proof of another end's leaf", 'wrong period'],
  ...['proof under unknown rules', 'proof under an uncertified header', 'altered contract'],
  ...['offer signed for another end', "transfer to an end's account"],
];

const REQUIRED: readonly string[] = [
  ...Object.entries(REFUSALS).flatMap(([kind, codes]) =>
    ['OK', ...codes].map((code) => `${kind} ${code}`),
  ),
  ...FORGERIES.map((name) => `forged: ${name}`),
  ...MECHANISMS.flatMap((mechanism) => [`bought in ${mechanism}`, `sold in ${mechanism}`]),
  ...PROTOCOL_STEPS.flatMap((step) =>
    ['same', 'other'].map((which) => `${which} chain halts after ${step}`),
  ),
  ...['metered', 'substitute', 'corrected'].map((quality) => `bill with a contract: ${quality}`),
  ...['message dropped', 'message delayed', 'message repeated', '2 chains', '3 chains'],
  ...['contract within a chain', 'contract between chains', 'upgrade from version 5'],
  ...['second history', 'end frozen', 'end paused', 'forged: header after the trust has expired'],
  ...['on one chain only: a lie', 'on one chain only: written off'],
  ...['commit after settlement', 'commit after correctionDays'],
  ...['sold locally and over a tie', 'unused local purchase'],
];

export const listUnexercised = (coverage: Coverage): string[] =>
  REQUIRED.filter((name) => coverage.get(name) === 0);
