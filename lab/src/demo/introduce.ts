// Homes of a local network take the names of its files, under which neighbours then see them on
// bills and in markets.
import { supports } from '../../../core/src/rules.js';
import type { Parcel } from '../../../client/src/agent/outbox.js';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';

export function introductions(
  wallets: readonly Wallet[],
  { format, consensus, chainStartMs }: Genesis,
  nowMs: number,
): readonly Parcel[] {
  if (!supports(format, 'nickname')) return [];
  const { maxTxWindowMs } = consensus;
  // A new chain has still to begin, and the newest block may be a little behind the clock.
  const fromMs = Math.floor(Math.max(nowMs, Number(chainStartMs)) - maxTxWindowMs / 2);
  const untilMs = fromMs + maxTxWindowMs;
  const window = { from: BigInt(fromMs), until: BigInt(untilMs) };
  return wallets.map((wallet) => {
    const body = { market: '', name: wallet.name };
    const signed = wallet.sign({ kind: 'nickname', body, name: `name/${fromMs}` }, window);
    return { ...signed, kind: 'transaction', fromMs, untilMs };
  });
}
