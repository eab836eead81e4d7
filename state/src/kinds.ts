// All transaction kinds in one table, and what every transaction must pass before its own rule:
// window, sender, replay, signature. Cheapest first (reliability D26).
import type { ChainMs } from '../../core/src/amount.js';
import { type VerifyBeacon, verifyBeacon } from '../../core/src/beaconKey.js';
import type { ErrorCode } from '../../core/src/errors.js';
import { supports } from '../../core/src/rules.js';
import { isReveal, type Tx, type TxKind } from '../../core/src/tx.js';
import { beaconKey } from './beacon/keys.js';
import type { Chain } from './chain.js';
import { countersign, review } from './confirmation/signatures.js';
import type { Ledger } from './ledger/ledger.js';
import { type Account, ACCOUNTS } from './schema.js';
import { ballot } from './markets/bilateral/ballot.js';
import { confirmListing } from './markets/bilateral/confirm.js';
import { list } from './markets/bilateral/list.js';
import { offer } from './markets/bilateral/offer.js';
import { offerRight, takeRight } from './markets/bilateral/sellOn.js';
import type { World } from './world.js';
import { limits } from './markets/metered/limits.js';
import { activate } from './markets/neighbourhood/activate.js';
import { auction } from './markets/neighbourhood/auction.js';
import { flex } from './markets/neighbourhood/flex.js';
import { forecast } from './markets/neighbourhood/forecast.js';
import { choose } from './markets/reputation/choose.js';
import { curtail, gridData } from './markets/reputation/gridCompany.js';
import { confirm, dispute, rate, resolve } from './markets/reputation/receipt.js';
import { sign } from './markets/reputation/sign.js';
import { sharingDay, sharingPoints } from './markets/sharing/days.js';
import { correctIndex, sharingIndex, sharingTariff } from './markets/sharing/prices.js';
import {
  sharingInvoices,
  sharingRun,
  sharingSources,
  sharingWithheld,
} from './markets/sharing/runs.js';
import { feeList, sealDocuments, signAudit } from './seals/rules.js';
import { approve, proposing, withdrawProposal } from './changes/change.js';
import { evidence } from './centres/evidence.js';
import { reclaim } from './centres/reclaim.js';
import { admit, readmit, suspend } from './tx/admit.js';
import { cancel, revealBid, sealBid } from './tx/bids.js';
import {
  isFormerCentre,
  isSuspended,
  isSuspendedForCredit,
  type TxRule,
  type VerifyTx,
} from './tx/context.js';
import { retireCertificate, transferCertificate } from './tx/certificates.js';
import { correct } from './tx/correct.js';
import { describeMeter } from './tx/describeMeter.js';
import { keepKey, replaceKey } from './tx/replaceKey.js';
import { replaceMeter } from './tx/replaceMeter.js';
import { bindHashedMeter, bindMeter, enrol } from './tx/meters.js';
import { greenPreference, source } from './sources/rules.js';
import { nickname } from './tx/nickname.js';
import { offerPoints, releasePoints, takePoints } from './tx/pointOffers.js';
import { issue, redeem, transfer } from './tx/points.js';
import { adjust, order, reduce } from './markets/openBook/order.js';
import { marketOrder } from './markets/openBook/marketOrder.js';
import { mandate, orderFor, revealFor, sealFor } from './mandates/rules.js';
import { appointGateway, readings } from './tx/gateway.js';
import { reading } from './tx/reading.js';
import { disputeIn, resolveIn } from './verification/disputes.js';
import { attest, volunteer } from './verification/households.js';
import { verify } from './verification/deliveries.js';
import { type BlockIds, isReplay } from './tx/replay.js';
import { unbindMeter } from './tx/unbind.js';
import { refuseForParking } from './parking/hold.js';
import { tieCommit, tieLock, tieRefund } from './ties/buyer.js';
import { tieHeader } from './ties/client.js';
import { tieOffer } from './ties/offers.js';
import { tieAccept, tieReceipt } from './ties/seller.js';
import { markInvoiced } from './retention/rules.js';
import { endLoan, isEndOfLoan } from './changes/lendCredit.js';
import { forget } from './forget/forget.js';

type Rules = { readonly [K in TxKind]: TxRule<K> };

const RULES: Rules = {
  admit,
  suspend,
  readmit,
  enrol,
  bindMeter,
  bindHashedMeter,
  issue,
  redeem,
  transfer,
  sealBid,
  revealBid,
  order,
  marketOrder,
  mandate,
  orderFor,
  sealFor,
  revealFor,
  reduce,
  adjust,
  cancel,
  reading,
  readings,
  appointGateway,
  correct,
  activate,
  forecast,
  flex,
  auction,
  choose,
  sign,
  confirm,
  dispute: disputeIn(dispute),
  resolve: resolveIn(resolve),
  rate,
  gridData,
  curtail,
  offer,
  list,
  listWithSource: list,
  ballot,
  confirmListing,
  offerRight,
  takeRight,
  offerPoints,
  takePoints,
  releasePoints,
  transferCertificate,
  retireCertificate,
  limits,
  unbindMeter,
  nickname,
  source,
  greenPreference,
  approve,
  withdrawProposal,
  upgrade: proposing('upgrade'),
  join: proposing('join'),
  leave: proposing('leave'),
  newKey: proposing('newKey'),
  promote: proposing('promote'),
  replace: proposing('replace'),
  handOver: proposing('handOver'),
  reinstate: proposing('reinstate'),
  appoint: proposing('appoint'),
  election: proposing('election'),
  feeder: proposing('feeder'),
  layout: proposing('layout'),
  evidence,
  reclaim,
  beaconKey,
  terms: proposing('terms'),
  closeMarket: proposing('closeMarket'),
  withdrawTerms: proposing('withdrawTerms'),
  leastNotice: proposing('leastNotice'),
  retry: proposing('retry'),
  unwind: proposing('unwind'),
  verify,
  volunteer,
  attest,
  countersign,
  review,
  countersigning: proposing('countersigning'),
  lendCredit: (context, tx) =>
    (isEndOfLoan(context, tx.body) ? endLoan : proposing('lendCredit'))(context, tx),
  describeMeter,
  replaceMeter,
  replaceKey,
  keepKey,
  forget,
  sharingTariff,
  sharingIndex,
  correctIndex,
  sharingPoints,
  sharingDay,
  sharingInvoices,
  sharingSources,
  sharingWithheld,
  sharingRun,
  tie: proposing('tie'),
  closeTie: proposing('closeTie'),
  writeOffTie: proposing('writeOffTie'),
  tieHeader,
  tieOffer,
  tieLock,
  tieAccept,
  tieCommit,
  tieRefund,
  tieReceipt,
  sealDocuments,
  signAudit,
  markInvoiced,
  feeList,
  retention: proposing('retention'),
};

const ruleOf = (kind: TxKind): TxRule<TxKind> => RULES[kind] as unknown as TxRule<TxKind>;

export type { VerifyTx };

export interface TxEnv {
  readonly world: World;
  readonly chain: Chain;
  /** Time of the block, or the chain clock of the node that asks. */
  readonly timeMs: ChainMs;
  readonly verify: VerifyTx;
  /** Of beacon keys; a shell remembers what it has seen. */
  readonly verifyBeacon?: VerifyBeacon | undefined;
  /** Of the block that the transaction is tried in. */
  readonly ids?: BlockIds;
  readonly isScreening?: boolean;
}

/**
 * What a suspended account has begun it ends (market-reputation 1.14). A validator still counts:
 * without its votes a chain could not mend itself (consensus 1.5).
 */
const GOES_ON: ReadonlySet<TxKind> = new Set([
  'revealBid',
  'revealFor',
  'mandate',
  'sign',
  'confirm',
  'dispute',
  'rate',
  'releasePoints',
  'approve',
  'withdrawProposal',
  'verify',
  'volunteer',
  'attest',
  'countersign',
  'review',
  // Else a centre would suspend an auditor who has found a fault.
  'signAudit',
  // Else a centre would suspend first, and replace the key then.
  'keepKey',
]);

/** A household that is suspended for its credit still shares, so it still sets its terms. */
const setsPoolTerms = (env: TxEnv, { kind, sender }: Tx): boolean =>
  (kind === 'limits' || kind === 'greenPreference') &&
  supports(env.chain.version, 'limitsEverywhere') &&
  isSuspendedForCredit(env, sender);

/** A centre must not be able to keep a household's credit by suspending the household. */
const isOpenToSuspended = (env: TxEnv, sender: Account, tx: Tx): boolean =>
  GOES_ON.has(tx.kind) ||
  setsPoolTerms(env, tx) ||
  (tx.kind === 'lendCredit' && isEndOfLoan({ chain: env.chain, sender }, tx.body));

/**
 * Why the transaction cannot stand in a block of that time on this state, or what writes it there:
 * called at once, with its place in the chain.
 */
export function judgeTx(env: TxEnv, tx: Tx): ErrorCode | ((ledger: Ledger, place: bigint) => void) {
  const { world, chain, timeMs } = env;
  const { maxTxWindowMs, maxTxBytes } = chain.consensus;
  if (!supports(chain.version, tx.kind)) return 'NOT_SUPPORTED';
  if (tx.bytes.length > maxTxBytes) return 'TOO_LARGE';
  if (tx.validUntil < tx.validFrom) return 'EXPIRED';
  if (tx.validUntil - tx.validFrom > BigInt(maxTxWindowMs)) return 'WINDOW_TOO_LONG';
  if (timeMs < tx.validFrom) return 'NOT_YET_VALID';
  if (timeMs > tx.validUntil) return 'EXPIRED';
  const sender = world.get(ACCOUNTS, tx.sender);
  if (sender === undefined) return 'UNKNOWN_SENDER';
  if (isReplay(world, env.ids, tx)) return 'DUPLICATE_TX';
  if (!env.verify(sender.publicKey, tx)) return 'BAD_SIGNATURE';
  if (isSuspended(sender, timeMs) && !isOpenToSuspended(env, sender, tx)) return 'SUSPENDED';
  const held = refuseForParking(world, tx);
  if (held !== undefined) return held;
  const { verify, verifyBeacon: verifies = verifyBeacon } = env;
  const writes = ruleOf(tx.kind)(
    { chain, world, timeMs, sender, verify, verifyBeacon: verifies, isScreening: env.isScreening },
    tx,
  );
  if (writes === 'NOT_ALLOWED' && isFormerCentre(env, tx.sender)) return 'CENTRE_MOVED';
  if (typeof writes === 'string') return writes;
  return (ledger, place) =>
    writes({ chain, world, timeMs, sender, verify, verifyBeacon: verifies, ledger, place });
}

/** Why the transaction cannot stand in such a block, or undefined. */
export function checkTx(env: TxEnv, tx: Tx): ErrorCode | undefined {
  const found = judgeTx(env, tx);
  return typeof found === 'string' ? found : undefined;
}

export interface Admission {
  readonly world: World;
  readonly chain: Chain;
  /** Chain clock of the node. */
  readonly nowMs: bigint;
  /** Time of the final block whose state `world` is. */
  readonly tipMs: bigint;
  /** A window may begin this far ahead of the clock (consensus 3.7). */
  readonly driftMs: bigint;
  /** Proofs of beacon keys are checked, too. */
  readonly verifyBeacon?: VerifyBeacon;
  /** The signature is not verified yet, so commitments are not added up (market-sharing 5). */
  readonly isScreening?: boolean;
}

const believed = (): boolean => true;

/**
 * Why a node does not take a transaction into its mempool: what would refuse it in a block stamped
 * now. Signatures are the caller's, who learns through `verify` which ones the rule asks for. A
 * reveal has to be valid by the final state too: nobody may pass on a price before `closeOrders` is
 * final (settlement 2.2).
 */
export function admissionRefusal(
  a: Admission,
  tx: Tx,
  verify: VerifyTx = believed,
): ErrorCode | undefined {
  // After clocks were set back, blocks are ahead of them until they catch up (consensus 5.3).
  const nowMs = a.nowMs > a.tipMs ? a.nowMs : a.tipMs + 1n;
  const soon = tx.validFrom > nowMs && tx.validFrom <= nowMs + a.driftMs;
  const timeMs = (soon ? tx.validFrom : nowMs) as ChainMs;
  const { isScreening = false } = a;
  const { world, chain, verifyBeacon = believed } = a;
  const env = { world, chain, verify, verifyBeacon, timeMs, isScreening };
  const refusal = checkTx(env, tx);
  if (refusal !== undefined) return refusal;
  if (!isReveal(tx)) return undefined;
  const window = { validFrom: a.tipMs as ChainMs, validUntil: a.tipMs as ChainMs };
  return checkTx({ ...env, timeMs: a.tipMs as ChainMs }, { ...tx, ...window }) === 'WRONG_PHASE'
    ? 'WRONG_PHASE'
    : undefined;
}
