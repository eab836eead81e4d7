// Opens a chain with a key, checks a transaction before it is signed, and prints what became of it.
import { dirname } from 'node:path';
import { type ChainMs, largest } from '../../../core/src/amount.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { type Field, MISFIT } from '../../../core/src/codec/codec.js';
import { textWire } from '../../../core/src/codec/text.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash } from '../../../core/src/hash.js';
import {
  type AccountId,
  accountIdOf,
  type KeyPair,
  parseAccount,
  printAccount,
  type PublicKey,
} from '../../../core/src/ids.js';
import { BODIES, type Tx, type TxKind } from '../../../core/src/tx.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { notOffered, payeeOf } from '../../../state/src/tx/offered.js';
import {
  type NodeOptions,
  openClient,
  type Parameters,
  type Scale,
  scaleOf,
  homeOf,
  computeScale,
} from '../connection/client.js';
import { type KeyOptions, openSigner, findHomeKey } from '../keys/keystore.js';
import { centreKeyIn, findNodeKey } from '../connection/ownNode.js';
import { askPhase, type PhaseQuestion } from './phaseText.js';
import { createRefusal, type Submitted } from '../../../client/src/sending/delivery.js';
import { type Sender, sendOnce, type UnsignedTx } from './sendOnce.js';
import { hasKind } from '../connection/rulesOfChain.js';
import { homePaths } from '../../../home/src/folder/paths.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { readGenesisJson } from '../genesis/genesisFile.js';
import { accountOfHome } from '../keys/keyInfo.js';

export { NotAccepted, type Submitted } from '../../../client/src/sending/delivery.js';

export interface SubmitOptions extends NodeOptions, KeyOptions {
  readonly wait?: boolean;
  readonly json?: boolean;
}

/** A chain to act on, with somebody to act as. */
export interface Actor extends Sender {
  readonly scale: Scale;
  /** Throws to refuse a transaction before it is signed. */
  readonly checkTx?: (tx: Pick<Tx, 'kind' | 'body'>) => Promise<void>;
}

export const bytesOf = (hex: string): Uint8Array => {
  const bytes = fromHex(hex);
  if (bytes === undefined) throw new ProtocolError('RPC_FAULT', 'the node returned invalid hex');
  return bytes;
};

/** A key that has replaced a lost one signs for the account of that. */
export async function accountOfPublicKey(
  { client, parameters }: Pick<Actor, 'client' | 'parameters'>,
  key: PublicKey,
): Promise<AccountId> {
  const found = hasKind(parameters, 'replaceKey')
    ? (await client.call('account_find', { publicKey: toHex(key) })).account
    : null;
  if (found !== null) return parseAccount(found);
  return accountIdOf(asHash(bytesOf(parameters.chainId)), key);
}

export async function openActor(
  options: SubmitOptions,
  client: RpcClient = openClient(options),
): Promise<Actor> {
  const parameters = await client.call('chain_parameters', {});
  const home = options.key === undefined ? homeOf(options) : undefined;
  if (home !== undefined) {
    const signer = await openSigner(findHomeKey(home, options), parameters.demo);
    return createHomeActor(home, { client, parameters, signer });
  }
  const key = options.key ?? findNodeKey(options);
  const signer = await openSigner({ ...options, key }, parameters.demo);
  return { ...(await createActor(client, parameters, signer)), keyFolder: key && dirname(key) };
}

/** The chain and the scale of amounts come from the home's genesis file, whatever a node says. */
export function createHomeActor(
  dir: string,
  parts: Pick<Actor, 'client' | 'parameters' | 'signer'>,
): Actor {
  const { genesis, keys } = homePaths(dir);
  const { chainId, ...money } = readGenesis(readGenesisJson(genesis));
  const scale = computeScale(money);
  return { ...parts, scale, chainId, account: accountOfHome(dir, chainId), keyFolder: keys };
}

export async function createActor(
  client: RpcClient,
  parameters: Parameters,
  signer: KeyPair,
): Promise<Actor> {
  const chainId = asHash(bytesOf(parameters.chainId));
  const account = await accountOfPublicKey({ client, parameters }, signer.publicKey);
  return { client, parameters, scale: scaleOf(parameters), chainId, signer, account };
}

/** For what a centre signs: on its machine its key is found. */
export const openCentre = async (options: SubmitOptions): Promise<Actor> => {
  const key = options.key ?? centreKeyIn(options);
  if (key === undefined && homeOf(options) !== undefined)
    throw new ProtocolError(
      'USAGE',
      "only the centre can sign this: run it on the centre's computer",
    );
  return openActor({ ...options, ...(key !== undefined && { key }) }, openClient(options));
};

/**
 * Chain time now, ms: an idle chain makes few blocks, so the newest final time may lie behind the
 * clock by more than a phase.
 */
export async function chainNow({ client, parameters }: Actor): Promise<bigint> {
  return computeChainNow(parameters, await finalTime(client));
}

export function computeChainNow({ clock }: Parameters, final: bigint): bigint {
  const { wallStartMs, chainStartMs, rate, steppedMs } = clock;
  if (steppedMs !== undefined) return largest(BigInt(steppedMs), final);
  const byClock = BigInt(chainStartMs) + (BigInt(Date.now()) - BigInt(wallStartMs)) * BigInt(rate);
  // A test chain whose clock stands elsewhere goes by its blocks.
  return byClock > final && byClock - final < FAR_MS ? byClock : final;
}
const FAR_MS = 86_400_000n;

export interface NewTx<K extends TxKind> extends UnsignedTx<K> {
  /**
   * What it is about, by name, beside market and period: people and programs are told the same.
   * `account` is the one that the command acts on, where that is not the sender.
   */
  readonly about?: Readonly<Record<string, string>>;
  /** What came of it, printed in the same way if the command has waited for its block. */
  readonly fetchOutcome?: (id: string) => Promise<Readonly<Record<string, string>>>;
}

export const finalTime = async (client: RpcClient): Promise<ChainMs> =>
  BigInt((await client.call('node_status', {})).time) as ChainMs;

export const pause = (ms: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, ms));

export async function submitTx<K extends TxKind>(
  actor: Actor,
  tx: NewTx<K>,
  options: SubmitOptions,
): Promise<Submitted> {
  if (tx.kind !== 'terms') checkMarket(actor, tx.body);
  checkTexts(tx);
  await actor.checkTx?.(tx as Pick<Tx, 'kind' | 'body'>);
  await checkOffered(actor, tx as Pick<Tx, 'kind' | 'body'>);
  try {
    return await sendOnce(actor, { ...tx, body: composed(tx.body) }, options.wait === true);
  } catch (error) {
    throw await withPhase(actor.client, tx, error);
  }
}

async function withPhase(client: RpcClient, tx: PhaseQuestion, error: unknown): Promise<unknown> {
  if (!(error instanceof ProtocolError) || error.code !== 'WRONG_PHASE') return error;
  const text = await askPhase(client, tx);
  return text === undefined ? error : new ProtocolError(error.code, text, error.data);
}

/** Also what is too long for the name of a market, which no transaction can carry. */
function checkMarket({ parameters }: Actor, { market }: { readonly market: string }): void {
  if (market === '' || parameters.markets.some(({ id }) => id === market)) return;
  throw new ProtocolError('UNKNOWN_MARKET', `unknown market ${market}`);
}

/** Letters have one spelling, whatever a keyboard sends. */
const composed = <T extends object>(body: T): T =>
  Object.fromEntries(
    Object.entries(body).map(([name, value]) => [
      name,
      typeof value === 'string' ? value.normalize('NFC') : (value as unknown),
    ]),
  ) as T;

/** For people: a letter beyond ASCII is two to four bytes. */
const textFormOf = ({ name }: Field<unknown>): string =>
  name.endsWith('any letters')
    ? name.replace(/^str/, 'text').replace(',', ' bytes,')
    : `${name} ASCII characters`;

/** Text of people that its field cannot carry: the encoding takes it for granted. */
function checkTexts<K extends TxKind>({ kind, body }: NewTx<K>): void {
  const fields: Readonly<Record<string, Field<unknown>>> = BODIES[kind].parts ?? {};
  for (const [name, value] of Object.entries(composed(body))) {
    const field = fields[name];
    if (typeof value !== 'string' || field?.fromWire(textWire(value)) !== MISFIT) continue;
    throw new ProtocolError('USAGE', `${name}: not a ${textFormOf(field)}`);
  }
}

async function checkOffered({ client }: Actor, tx: Pick<Tx, 'kind' | 'body'>): Promise<void> {
  const payee = payeeOf(tx);
  const found = payee && (await accountAt(client, payee));
  const code = notOffered(tx, found?.roles[0]);
  if (code !== undefined) throw createRefusal(code, 'unsent');
}

/** undefined: the chain does not know it. */
export async function accountAt(
  client: RpcClient,
  id: AccountId,
): Promise<ResultOf<'account_get'> | undefined> {
  try {
    return await client.call('account_get', { account: printAccount(id) });
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'NOT_FOUND') return undefined;
    throw error;
  }
}
