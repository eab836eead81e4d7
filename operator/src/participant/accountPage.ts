// What commands have in common that list things of an account: which account is meant, the scale of
// its chain, and how a list goes on.
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import {
  homeOf,
  type NodeOptions,
  openClient,
  type Parameters,
  type Scale,
  scaleOf,
} from '../connection/client.js';
import { accountOfHome, publicKeyIn } from '../keys/keyInfo.js';
import { accountOfPublicKey, bytesOf } from '../signing/submit.js';

export interface PageOptions extends NodeOptions {
  readonly key?: string;
  readonly cursor?: string;
  readonly json?: boolean;
}

export interface AccountAt {
  readonly client: RpcClient;
  readonly parameters: Parameters;
  readonly scale: Scale;
  /** Parameters of a page: the account, and where to go on. */
  readonly page: { readonly account: string; readonly cursor?: string };
}

/** `given` is an account id. */
export async function openAccount(
  given: string | undefined,
  options: PageOptions,
): Promise<AccountAt> {
  const client = openClient(options);
  const parameters = await client.call('chain_parameters', {});
  const account = given ?? (await accountOfKey({ client, parameters }, options));
  const { cursor } = options;
  const page = { account, ...(cursor !== undefined && { cursor }) };
  return { client, parameters, scale: scaleOf(parameters), page };
}

/** The account of a key file, or of the home that is asked; no secret is touched. */
export async function accountOfKey(
  chain: Pick<AccountAt, 'client' | 'parameters'>,
  options: PageOptions,
): Promise<string> {
  if (options.key !== undefined)
    return printAccount(await accountOfPublicKey(chain, publicKeyIn(options.key)));
  const home = homeOf(options);
  if (home === undefined)
    throw new ProtocolError(
      'USAGE',
      "no account was named: give a member's name, an account id, or --key FILE",
    );
  return printAccount(accountOfHome(home, asHash(bytesOf(chain.parameters.chainId))));
}
