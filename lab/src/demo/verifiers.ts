// The homes of a demo as verifiers: after each draw they answer their duty as `busbar home` does,
// and at the end the chain is asked what came of it.
import { ProtocolError } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import { answerDuty, computeNextDrawMs } from '../../../client/src/agent/duty.js';
import type { Outbox } from '../../../client/src/agent/outbox.js';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import { DAY_MS } from '../../../core/src/time.js';
import { accountDuty } from '../../../rpc/src/methods/leaves/dutySchema.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { RpcClient } from '../network/client.js';
import type { NodePool } from './pool.js';

interface Homes {
  readonly market: MarketConfig;
  readonly wallets: readonly Wallet[];
  readonly clock: ChainClock;
  readonly pool: NodePool;
  readonly outbox: Outbox;
}

export class Verifiers {
  readonly #homes: Homes;
  readonly #genesis: Genesis;
  /** The homes look at their duties again once a block has reached this time, chain ms. */
  #dueMs = 0;

  constructor(homes: Homes, genesis: Genesis) {
    this.#homes = homes;
    this.#genesis = genesis;
  }

  /** `blockMs` is the time of the newest block that the homes know of. */
  async answer(blockMs: bigint): Promise<void> {
    const { market, wallets, clock, pool, outbox } = this.#homes;
    if (blockMs < this.#dueMs) return;
    const asked = wallets.map(({ account }) => ({ account }));
    const answers = await pool
      .reader()
      .batch('account_duty', asked)
      .catch((error: unknown) => {
        if (!(error instanceof ProtocolError)) throw error;
        return undefined;
      });
    if (answers === undefined) return;
    const hasDuties = this.#genesis.consensus.checkpointMinutes === 0;
    const areWilling = answers.every((one) => one.ok && one.result.isWilling);
    this.#dueMs =
      areWilling && !hasDuties ? Number(blockMs) + DAY_MS / 4 : computeNextDrawMs(market, blockMs);
    for (const [i, wallet] of wallets.entries()) {
      const answer = answers[i];
      if (answer?.ok !== true) continue;
      const options = { chain: this.#genesis, wallet, isWilling: true, nowMs: clock.now() };
      for (const parcel of answerDuty(accountDuty.parse(answer.result), options))
        outbox.add(parcel);
    }
  }
}

export interface Verification {
  /** For each period of the run; 0 where nothing was traded. */
  readonly homesDrawn: readonly number[];
  readonly ballots: number;
  readonly wrong: number;
  /** Duties whose ballots did not arrive in time. */
  readonly missed: number;
}

/** Undefined on a chain whose validators verify. */
export async function collectVerification(
  client: RpcClient,
  of: { readonly genesis: Genesis; readonly market: string; readonly periods: readonly bigint[] },
): Promise<Verification | undefined> {
  if (!supports(of.genesis.format, 'householdsVerify')) return undefined;
  const asked = of.periods.map((period) => ({ market: of.market, period: String(period) }));
  const answers = await client.batch('market_verification', asked);
  const list = (name: keyof Verification): readonly number[] =>
    answers.map((answer) => (answer.ok ? Number(answer.result[name]) : 0));
  const sum = (name: keyof Verification): number => list(name).reduce((a, b) => a + b, 0);
  return {
    homesDrawn: list('homesDrawn'),
    ballots: sum('ballots'),
    wrong: sum('wrong'),
    missed: sum('missed'),
  };
}

/** A row for the summary of the day; none where nobody was drawn. */
export function listVerificationFacts(
  found: Verification | undefined,
): readonly (readonly [string, string])[] {
  const drawn = found?.homesDrawn.filter((count) => count > 0) ?? [];
  if (found === undefined || drawn.length === 0) return [];
  const [least, most] = [Math.min(...drawn), Math.max(...drawn)];
  const homes = least === most ? `${most}` : `${least} to ${most}`;
  const ballots =
    found.ballots + found.missed === 0
      ? ''
      : `: ${found.ballots} ballots, ${found.wrong} wrong; ${found.missed} duties missed`;
  return [['verified by', `${homes} of the homes in each of ${drawn.length} periods${ballots}`]];
}
