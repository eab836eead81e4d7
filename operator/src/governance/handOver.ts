// Builds the proposal that gives the centre's role to another key (consensus 8.5o).
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { accountIdOf, type PublicKey, parseAccount, printAccount } from '../../../core/src/ids.js';
import { accountsOf } from '../connection/allPages.js';
import { hasKind } from '../connection/rulesOfChain.js';
import type { Actor, NewTx } from '../signing/submit.js';

export interface NewCentre {
  readonly publicKey: PublicKey;
  readonly gridKey?: PublicKey | undefined;
}

/** Throws NOT_SUPPORTED. */
export function requireKind({ parameters }: Actor, kind: 'replace' | 'handOver'): void {
  if (hasKind(parameters, kind)) return;
  throw new ProtocolError(
    'NOT_SUPPORTED',
    'this proposal needs rules version 7: see busbar upgrade --help',
  );
}

/** The first label of the form machine-N that is above all those in use. */
export function createMachineLabel(labels: readonly string[]): string {
  const numbers = labels.map((label) => Number(/^machine-([0-9]{1,9})$/.exec(label)?.[1] ?? 0));
  return `machine-${Math.max(1, ...numbers) + 1}`;
}

/** A new centre that is no validator also takes the old one's place among the validators. */
export async function createHandover(
  actor: Actor,
  { publicKey, gridKey }: NewCentre,
): Promise<NewTx<'handOver'>> {
  requireKind(actor, 'handOver');
  const { validators, centres } = await actor.client.call('chain_validators', {});
  const account = printAccount(accountIdOf(actor.chainId, publicKey));
  const [old] = centres;
  if (old === undefined || centres.some((centre) => centre.account === account))
    throw new ProtocolError('ALREADY_ADMITTED', 'this machine is a centre already');
  const accounts = await accountsOf(actor.client);
  const seat = validators.find(({ id }) => id === account);
  const name =
    seat?.name ??
    (accounts.find((one) => one.account === account)?.organisation ||
      createMachineLabel(accounts.map(({ organisation }) => organisation)));
  const takesSeat = seat === undefined && validators.some(({ id }) => id === old.account);
  return {
    kind: 'handOver',
    body: { market: '', from: parseAccount(old.account), publicKey, name, gridKey, takesSeat },
    about: { from: old.name, to: name, publicKey: toHex(publicKey) },
  };
}
