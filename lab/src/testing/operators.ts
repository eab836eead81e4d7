// The centre and the DSO of a test's chain, as far as they sign transactions.
import type { Money } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { parseAccount } from '../../../core/src/ids.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { Parcel } from '../../../client/src/agent/outbox.js';
import { type Secret, type Wallet, walletOf } from '../../../client/src/agent/wallet.js';
import { nodeBackend } from '../../../platform/src/crypto/backend.js';
import { GridProgram } from '../../../operator/src/grid/program.js';
import { deliverTx } from '../../../client/src/sending/delivery.js';
import type { Clock } from '../../../rpc/src/client/clock.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { newToken } from '../network/keys.js';
import type { TestGenesis } from './genesis.js';

export interface Operators {
  readonly chain: TestGenesis;
  readonly client: RpcClient;
  readonly clock: Clock;
}

const openWallet = ({ genesis }: TestGenesis, owner: Secret): Wallet =>
  walletOf({ name: '', owner, meter: owner }, { chainId: genesis.chainId, backend: nodeBackend() });

/** Issues or redeems what makes `wanted` available. Throws the chain's refusal. */
export async function setAvailable(
  { chain, client, clock }: Operators,
  account: string,
  wanted: bigint,
): Promise<void> {
  const { available, arrears } = await client.call('account_get', { account });
  // Money that is issued pays the arrears first.
  const missing = wanted - BigInt(available ?? 0) + (wanted > 0n ? BigInt(arrears ?? 0) : 0n);
  if (missing === 0n) return;
  const name = newToken();
  const body = {
    market: '',
    account: parseAccount(account),
    amount: (missing > 0n ? missing : -missing) as Money,
    reference: new TextEncoder().encode(name),
  };
  const from = BigInt(clock.wallMs());
  const until = from + BigInt(chain.genesis.consensus.maxTxWindowMs);
  const draft = { kind: missing > 0n ? 'issue' : 'redeem', body, name } as const;
  const signed = openWallet(chain, chain.centre).sign(draft, { from, until });
  const delivery = { ...signed, validFrom: from, validUntil: until, isRepeatable: true };
  await deliverTx(client, delivery, { wait: true });
}

/** In a market whose contracts the DSO signs, it does so, as in a community of `busbar setup`. */
export function attachDso({ chain, client, clock }: Operators): void {
  const market = present(chain.genesis.markets[0], 'the chain has a market');
  if (!hasTrait(market.mechanism, 'signsContracts')) return;
  const due: Parcel[] = [];
  const send = (parcel: Parcel): void => void due.push(parcel);
  const program = new GridProgram({ market, wallet: openWallet(chain, chain.grid), send });
  clock.attach?.({
    async takeTurn(hasNewBlocks) {
      if (hasNewBlocks) await program.watch(client, clock.wallMs());
      for (const { bytes } of due.splice(0)) await client.call('tx_submit', { bytes });
      return Number.POSITIVE_INFINITY;
    },
  });
}
