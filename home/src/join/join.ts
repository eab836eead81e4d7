// How a home joins (joining 3, 4): it asks with the one-time key until the operator has admitted
// it, and then goes on with its own. Whatever ends it in between, the same command goes on: the
// keys are in the folder, and the node knows them.
import { ProtocolError } from '../../../core/src/errors.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { type AccountId, accountIdOf, printAccount } from '../../../core/src/ids.js';
import { type Invitation, joinDigits } from '../../../core/src/joining.js';
import { readGenesis } from '../../../state/src/genesis/genesis.js';
import { writeDurably, writeJsonDurably } from '../folder/durable.js';
import { writeAccounts } from '../folder/keys.js';
import { keepMeterNumber } from '../folder/meterNumber.js';
import { homePaths } from '../folder/paths.js';
import { writeSettings } from '../folder/settings.js';
import { openLinks } from '../link/link.js';
import type { HomeNode, Link } from '../../../client/src/nodes.js';
import type { MeterSettings } from '../meters/settings.js';
import { proveAdmission } from './prove.js';
import { type Asking, askToJoin, type FirstReading, type JoinAnswer } from './request.js';

export interface JoinOptions extends Asking {
  readonly dir: string;
  /** Of the home, in its log and on its pages. */
  readonly name: string;
  readonly meter: MeterSettings;
  /** Registers of the meter now. */
  readonly read: (clock: JoinAnswer['clock'] | undefined) => Promise<FirstReading>;
  /** The home waits to be admitted. */
  readonly onWaiting: (request: { readonly number: string; readonly digits: string }) => void;
  /** No node answers for the moment. */
  readonly onTrouble: (why: string) => void;
  /** The node has answered a request. */
  readonly onAnswer?: () => void;
  /** Ends the wait for admission. */
  readonly signal?: AbortSignal;
}

/** Wall ms between two requests: the registers are to be fresh when the operator comes. */
const AGAIN_MS = 2000;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Gives the account. Throws what the node refuses, GENESIS, STORE_WRITE. */
export async function joinChain(options: JoinOptions): Promise<string> {
  const { invitation } = options;
  const nodes = nodesOf(invitation);
  if (nodes[0] === undefined)
    throw new ProtocolError('FILE_FORMAT', 'the invitation names no node');
  const finish = (): Promise<string> => settleHome({ ...options, chain: invitation });
  const wait = (): Promise<void> => {
    const house = { ...options.house, ...keepMeterNumber(options.dir, options.house.number) };
    return untilAdmitted({ ...options, house }, nodes.slice(0, 1));
  };
  if (!(await isAdmitted(options, nodes))) return wait().then(finish);
  const account = await finish().catch(ignoreCodes('NOT_ADMITTED'));
  if (account !== undefined) return account;
  // An admission takes several blocks, so the account can exist before its meter does.
  await wait().catch(ignoreCodes('INVITATION_USED', 'INVITATION_OVER'));
  return finish();
}

const ignoreCodes =
  (...codes: readonly string[]) =>
  (error: unknown): undefined => {
    if (error instanceof ProtocolError && codes.includes(error.code)) return undefined;
    throw error;
  };

export interface SettleOptions extends Pick<JoinOptions, 'dir' | 'name' | 'keys' | 'meter'> {
  /** As an invitation or a recovery file has it. */
  readonly chain: Pick<Invitation, 'chainId' | 'checkpoint' | 'nodes'>;
  /** home.json of a recovery file, of which only the nodes are replaced. */
  readonly restored?: object | undefined;
}

/** Writes the files of a home that is admitted; gives its account. */
export async function settleHome(options: SettleOptions): Promise<string> {
  const { chain, keys } = options;
  const { all, close } = await openLinks({ seed: keys.owner, nodes: nodesOf(chain) });
  try {
    return printAccount(await settle(options, all));
  } finally {
    await close();
  }
}

const nodesOf = ({ nodes }: Pick<Invitation, 'nodes'>): readonly HomeNode[] =>
  nodes.map(({ publicKey, address }) => ({ name: address, publicKey: toHex(publicKey), address }));

/** Whether the node knows the home by its own key already. */
async function isAdmitted({ keys }: JoinOptions, nodes: readonly HomeNode[]): Promise<boolean> {
  const { all, close } = await openLinks({ seed: keys.owner, nodes: nodes.slice(0, 1) });
  try {
    await all[0]?.call('node_status', {});
    return true;
  } catch {
    return false;
  } finally {
    await close();
  }
}

async function untilAdmitted(options: JoinOptions, nodes: readonly HomeNode[]): Promise<void> {
  const { invitation, keys } = options;
  const { all, close } = await openLinks({ seed: invitation.secret, nodes });
  const link = all[0] as Link;
  let before: JoinAnswer | undefined;
  try {
    for (;;) {
      options.signal?.throwIfAborted();
      const answer = await askOnce(options, link, before);
      if (answer !== undefined) options.onAnswer?.();
      if (answer?.account != null) return;
      if (answer !== undefined && before === undefined) {
        const [home, meter] = [publicKeyOf(keys.owner), publicKeyOf(keys.meter)];
        const digits = joinDigits(invitation.chainId, home, meter);
        options.onWaiting({ number: answer.number, digits });
      }
      before = answer ?? before;
      await pause(AGAIN_MS);
    }
  } finally {
    await close();
  }
}

/** No node answers, or it has much to do: all who wait have one part of its time. */
const PASSES: ReadonlySet<string> = new Set(['RPC_UNREACHABLE', 'RPC_LIMIT']);

/** undefined: no node answers now. */
async function askOnce(
  options: JoinOptions,
  link: Link,
  before: JoinAnswer | undefined,
): Promise<JoinAnswer | undefined> {
  const reading = await options.read(before?.clock);
  try {
    return await askToJoin(link, options, reading);
  } catch (error) {
    const { code, message } = error as ProtocolError;
    if (code === 'NOT_ADMITTED')
      throw new ProtocolError(
        'INVITATION_OVER',
        `${link.name} does not know this invitation: ask the operator for a new one`,
      );
    if (!PASSES.has(code)) throw error;
    options.onTrouble(message);
    return undefined;
  }
}

/** The first node may be off when a home is recovered. If none answers, its failure is shown. */
async function findAnswering(links: readonly Link[]): Promise<Link> {
  for (const link of links.length > 1 ? links : [])
    if (await link.call('node_status', {}).catch(() => undefined)) return link;
  if (links[0] !== undefined) return links[0];
  throw new ProtocolError('FILE_FORMAT', 'the recovery file names no node: use a newer one');
}

/** The files of the folder, home.json last: with it the home has joined. */
async function settle(options: SettleOptions, links: readonly Link[]): Promise<AccountId> {
  const { dir, name, chain, keys, meter, restored } = options;
  const { chainId, checkpoint: found } = chain;
  const link = await findAnswering(links);
  const checkpoint =
    found.height > 0n ? { height: String(found.height), hash: toHex(found.hash) } : undefined;
  const text = await genesisText(link);
  const genesis = readGenesis(JSON.parse(text));
  if (toHex(genesis.chainId) !== toHex(chainId))
    throw new ProtocolError('GENESIS', `${link.name} sent the genesis file of a different chain`);
  writeDurably(homePaths(dir).genesis, text);
  const own = { owner: publicKeyOf(keys.owner), meter: publicKeyOf(keys.meter) };
  const ids = await proveAdmission({ dir, chainId: toHex(chainId), checkpoint, links, ...own });
  const inherited = (whose: keyof typeof own): AccountId | undefined => {
    const id = ids[whose];
    return id === undefined || equalBytes(id, accountIdOf(chainId, own[whose])) ? undefined : id;
  };
  writeAccounts(dir, { owner: inherited('owner'), meter: inherited('meter') });
  const { nodes: told } = await link.call('home_nodes', {});
  const nodes = together(nodesOf(chain), told);
  if (restored !== undefined) writeJsonDurably(homePaths(dir).settings, { ...restored, nodes });
  else
    writeSettings(dir, {
      format: 1,
      name,
      chainId: toHex(chainId),
      nodes,
      ...(checkpoint && { checkpoint }),
      meter,
    });
  return ids.owner;
}

/** The addresses of the invitation have served already, and no node can talk them away. */
function together(invited: readonly HomeNode[], told: readonly HomeNode[]): HomeNode[] {
  const nameOf = ({ publicKey, name }: HomeNode): string =>
    told.find((node) => node.publicKey === publicKey)?.name ?? name;
  const isNew = ({ publicKey }: HomeNode): boolean =>
    !invited.some((node) => node.publicKey === publicKey);
  const known = invited.map((node) => ({ ...node, name: nameOf(node).slice(0, 64) }));
  return [...known, ...told.filter(isNew).map((node) => ({ ...node }))];
}

/** A genesis file takes about 600 bytes an account. */
const MAX_GENESIS_CHARS = 64 * 1024 * 1024;

async function genesisText(link: Link): Promise<string> {
  const parts: string[] = [];
  for (let from = 0, total = 1; from < total;) {
    const part = await link.call('chain_genesis', { from: String(from) });
    total = Math.min(Number(part.total), MAX_GENESIS_CHARS);
    if (part.text === '') break;
    parts.push(part.text);
    from += part.text.length;
  }
  return parts.join('');
}
