// The home as a verifier of its neighbours' deliveries: what it sends for the duty that the chain
// shows, and when it has to look (verification 1, 5). The same duty always gives the same bytes.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { asHash } from '../../../core/src/hash.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import { judgeDelivery, sealVerdict } from '../../../core/src/verification.js';
import type { AccountDuty } from '../../../rpc/src/methods/leaves/dutySchema.js';
import type { Chain } from '../../../state/src/chain.js';
import { isUnbound } from '../../../state/src/tx/context.js';
import type { Parcel } from './outbox.js';
import type { Wallet } from './wallet.js';

export interface DutyOptions {
  readonly chain: Pick<Chain, 'chainId' | 'consensus'>;
  readonly wallet: Pick<Wallet, 'id' | 'sign'>;
  /** Whether the owner lets the home verify. */
  readonly isWilling: boolean;
  /** Chain ms. */
  readonly nowMs: number;
}

function signChoice(duty: AccountDuty, { chain, wallet, isWilling, nowMs }: DutyOptions): Parcel {
  const { maxTxWindowMs } = chain.consensus;
  // Windows overlap by half, so that the transaction never begins its life close to its end.
  const half = Math.floor(maxTxWindowMs / 2);
  const fromMs = Math.floor(nowMs / half) * half;
  const untilMs = fromMs + maxTxWindowMs;
  const body = { market: '', isWilling };
  const window = { from: BigInt(fromMs), until: BigInt(untilMs) };
  const signed = wallet.sign({ kind: 'volunteer', body, name: String(duty.missed) }, window);
  return { ...signed, kind: 'volunteer', fromMs, untilMs };
}

function signBallots(
  { market, period, until, salt, checks }: NonNullable<AccountDuty['latest']>,
  { chain, wallet }: DutyOptions,
): Parcel {
  const at = { market, period: period as PeriodIndex };
  const voter = { chainId: chain.chainId, account: wallet.id, salt: asHash(salt), ...at };
  const seals = checks.map((check) => sealVerdict(voter, check, judgeDelivery(check)));
  const untilMs = Number(until);
  const fromMs = Math.max(0, untilMs - chain.consensus.maxTxWindowMs);
  const draft = { kind: 'attest', body: { seals, ...at }, name: `${market}/${period}` } as const;
  const signed = wallet.sign(draft, { from: BigInt(fromMs), until: until - 1n });
  return { ...signed, kind: 'attest', fromMs, untilMs };
}

/** Before version 9, a household whose meter has ended stays until its home declines. */
export const mustLeaveRoster = (
  version: number,
  meter: { readonly market: string; readonly fromPeriod: bigint } | null,
): boolean => meter !== null && isUnbound(meter) && !supports(version, 'dropsLeavers');

/** A home that declines still sees a duty through that it has been drawn for. */
export function answerDuty(duty: AccountDuty, options: DutyOptions): readonly Parcel[] {
  if (!duty.isSupported) return [];
  const { latest } = duty;
  const isAsked = latest !== null && !latest.hasVoted && options.nowMs < Number(latest.until);
  return [
    ...(duty.isWilling === options.isWilling ? [] : [signChoice(duty, options)]),
    ...(isAsked ? [signBallots(latest, options)] : []),
  ];
}

/** The time of the market's first draw after a block, chain ms. */
export function computeNextDrawMs({ periodMs, params }: MarketConfig, blockMs: bigint): number {
  const offsetMs = params.readingDeadlineMs / 2n;
  return Number(((blockMs + periodMs - offsetMs) / periodMs) * periodMs + offsetMs);
}
