// Gives an account that has lost its key another one (meters-and-grid "A lost key"). For a home the
// same command is run twice: it announces the key, and days later puts it in.
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type AccountId, printAccount, type PublicKey } from '../../../core/src/ids.js';
import { needKind } from '../../../operator/src/connection/rulesOfChain.js';
import { type Actor, finalTime, submitTx } from '../../../operator/src/signing/submit.js';
import { timeOf } from '../../../operator/src/chainTime.js';

export interface NewKey {
  readonly account: AccountId;
  readonly publicKey: PublicKey;
}

/** `from`, `until`: when the command has to be run again, UTC. */
export type Replaced =
  | { readonly state: 'replaced' }
  | { readonly state: 'announced'; readonly from: string; readonly until: string };

const DONE: Replaced = { state: 'replaced' };

/** undefined: nothing is announced. `isDue`: it can be put in. Throws NOT_FOUND, KEY_KEPT. */
async function standingOf(actor: Actor, { account, publicKey }: NewKey) {
  const found = await actor.client.call('account_get', { account: printAccount(account) });
  if (found.publicKey === toHex(publicKey)) return { told: DONE, isDue: false };
  const change = found.keyChange;
  if (change?.publicKey !== toHex(publicKey)) return undefined;
  const [from, until] = [timeOf(actor, change.fromMs), timeOf(actor, change.untilMs)];
  if (change.objected)
    throw new ProtocolError(
      'KEY_KEPT',
      `the replacement was refused because somebody used the old key of ${found.account} to ` +
        'object. If the old home program is still running, stop it, and start again with another ' +
        `key or after ${until}. If the key was stolen, suspend the account and pay out its ` +
        'balance',
    );
  const isDue = (await finalTime(actor.client)) >= BigInt(change.fromMs);
  return { told: { state: 'announced', from, until } satisfies Replaced, isDue };
}

/** Takes the next step, if one is due. `before`: what has to be done when the key is put in. */
export async function replaceKey(
  actor: Actor,
  key: NewKey,
  before?: () => Promise<unknown>,
): Promise<Replaced> {
  needKind(actor, 'replaceKey');
  const standing = await standingOf(actor, key);
  if (standing !== undefined && !standing.isDue) return standing.told;
  if (standing !== undefined) await before?.();
  await submitTx(actor, { kind: 'replaceKey', body: { market: '', ...key } }, { wait: true });
  const after = await standingOf(actor, key);
  if (after !== undefined) return after.told;
  throw new ProtocolError(
    'NOT_READY',
    'another replacement key has been announced in the meantime: see busbar account show',
  );
}

export const replacedText = (told: Replaced): string =>
  told.state === 'replaced'
    ? 'the key was replaced: the old key is no longer valid'
    : 'the new key was announced, and the holder of the old key can object. To complete the ' +
      `replacement, repeat this command between ${told.from} and ${told.until}`;
