// What owners and operators of a paper's run do by hand: they sign a transaction with their own
// key and submit it, as the commands of `busbar` do.
import { type Draft, type Wallet, walletOf } from '../../../../client/src/agent/wallet.js';
import { present } from '../../../../core/src/assert.js';
import type { TxKind } from '../../../../core/src/tx.js';
import { openCrypto } from '../../../../platform/src/crypto/backend.js';
import type { HomeKeys } from '../../network/keys.js';
import type { Stage } from './paper.js';

/** How long such a transaction is valid, before and after it is signed, in chain ms. */
const VALID_MS = 300_000;

export const openWallet = (
  { network }: Stage,
  keys: Pick<HomeKeys, 'name' | 'owner' | 'meter'>,
): Wallet =>
  walletOf(keys, { chainId: network.genesis.chainId, backend: openCrypto(() => undefined) });

export const findWallet = ({ community }: Stage, home: string): Wallet =>
  present(
    community.wallets.find(({ name }) => name === home),
    'a home of the cast',
  );

/** Returns the transaction's id. It is submitted once the transaction `after` is final. */
export function submitByHand<K extends TxKind>(
  { community }: Stage,
  wallet: Wallet,
  { after, ...draft }: Omit<Draft<K>, 'name'> & { readonly after?: string },
): string {
  const fromMs = Math.floor(community.clock.now());
  const untilMs = fromMs + VALID_MS;
  const window = { from: BigInt(fromMs - VALID_MS), until: BigInt(untilMs) };
  const signed = wallet.sign({ ...draft, name: `hand/${fromMs}` }, window);
  community.outbox.add({
    ...signed,
    kind: 'transaction',
    fromMs,
    untilMs,
    ...(after && { after }),
  });
  return signed.id;
}
