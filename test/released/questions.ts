// What a program may ask of a node over JSON-RPC, as calls with the answers that a release gave at
// the tip of a stored network. Asked of a node that runs alone, so that no block comes between.
import { assertFits } from '../../rpc/test/methods/fits.js';
import { toHex } from '../../core/src/bytes.js';
import { ProtocolError } from '../../core/src/errors.js';
import type { RpcClient } from '../../lab/src/network/client.js';
import type { StoredNetwork } from './opened.js';

export interface Asked {
  readonly method: string;
  readonly params: Readonly<Record<string, unknown>>;
  /** The result, or the code of the refusal. */
  readonly answer: unknown;
}

type Question = Pick<Asked, 'method' | 'params'>;

const MARKET = 'spot';
const GREEN_CERTIFICATES = '1';
/** Answers that tell of the process and its moment: of these only the form is kept. */
export const OF_THE_MOMENT: ReadonlySet<string> = new Set([
  'node_status',
  'node_peers',
  'node_why',
  'tx_submit',
  'events_subscribe',
]);

export async function ask(client: RpcClient, { method, params }: Question): Promise<Asked> {
  try {
    const answer = await client.callAny(method, params);
    assertFits(method, answer, params);
    return { method, params, answer };
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return { method, params, answer: error.code };
  }
}

/** Pages that follow a page are asked for with the cursor that it gave. */
async function pages(client: RpcClient, question: Question): Promise<readonly Asked[]> {
  const first = await ask(client, question);
  const { cursor } = (first.answer ?? {}) as { cursor?: unknown };
  if (typeof cursor !== 'string') return [first];
  const params = { ...question.params, cursor };
  return [first, await ask(client, { method: question.method, params })];
}

const ofNode: readonly Question[] = [
  'node_status',
  'node_peers',
  'node_why',
  'chain_parameters',
  'chain_supply',
  'chain_validators',
  'market_list',
  'offer_list',
  'right_list',
  'points_offers',
  'points_audit',
].map((method) => ({ method, params: {} }));

const ofAccount = (account: string): readonly Question[] => [
  { method: 'account_get', params: { account } },
  { method: 'account_get', params: { account, proof: true } },
  ...[
    'account_journal',
    'account_orders',
    'account_contracts',
    'credit_history',
    'certificate_list',
  ].map((method) => ({ method, params: { account } })),
  { method: 'meter_readings', params: { meter: account } },
];

const ofPeriod = (period: string, account: string): readonly Question[] => {
  const params = { market: MARKET, period };
  return [
    { method: 'market_period', params },
    { method: 'market_period', params: { ...params, account } },
    { method: 'market_settlement', params },
    { method: 'market_settlement', params: { ...params, account, version: '1' } },
    { method: 'market_book', params },
    { method: 'market_grid', params },
  ];
};

/** Each has a fault of its own; the code of the refusal is the answer. */
const REFUSED: readonly Question[] = [
  { method: 'chain_block', params: { height: '999999999' } },
  { method: 'chain_header', params: { height: 7 } },
  { method: 'account_get', params: { account: 'bb1' } },
  { method: 'market_period', params: { market: 'nowhere' } },
  { method: 'tx_submit', params: { bytes: '00' } },
  { method: 'tx_get', params: { id: '00'.repeat(32) } },
  { method: 'no_such_method', params: {} },
  { method: 'events_subscribe', params: { topics: ['blocks'] } },
];

interface BlockAnswer {
  readonly hash: string;
  readonly transactions: readonly { readonly id: string; readonly kind: string }[];
}

/** One of each: there are thousands that say the same. */
async function ofBlocks(client: RpcClient, tip: bigint): Promise<readonly Asked[]> {
  const out: Asked[] = [];
  for (const height of [2n, tip / 2n, tip - 1n, tip].map(String)) {
    const block = await ask(client, { method: 'chain_block', params: { height, raw: true } });
    const { hash, transactions } = block.answer as BlockAnswer;
    out.push(block, await ask(client, { method: 'chain_header', params: { hash, raw: true } }));
    const made = transactions.find(({ kind }) => kind !== 'system');
    if (made !== undefined)
      out.push(await ask(client, { method: 'tx_get', params: { id: made.id } }));
  }
  const next = { height: `${tip + 1n}` };
  out.push(await ask(client, { method: 'chain_committee', params: next }));
  return out;
}

async function ofContracts(client: RpcClient, asked: readonly Asked[]): Promise<readonly Asked[]> {
  const lists = asked.filter(({ method }) => method === 'account_contracts');
  const ids = lists.flatMap(({ answer }) => {
    const { contracts, signed, listings } = answer as Record<string, { id: string }[] | undefined>;
    return [contracts, signed, listings].flatMap((list) => list?.slice(0, 1) ?? []);
  });
  const unique = [...new Set(ids.map(({ id }) => id))].slice(0, 3);
  return Promise.all(unique.map((id) => ask(client, { method: 'contract_get', params: { id } })));
}

/** Everything that is asked of a stored network, with the answers of the build that runs. */
export async function askAll(net: StoredNetwork, client: RpcClient): Promise<readonly Asked[]> {
  const tip = BigInt(net.summary.stateRoots[0]?.height ?? 0);
  const [buyer = '', seller = ''] = net.summary.homes.map(({ account }) => account);
  const [period = ''] = net.summary.periods.map((one) => one.period);
  const questions = [
    ...ofNode,
    ...[buyer, seller].flatMap(ofAccount),
    ...ofPeriod(period, seller),
    { method: 'certificate_list', params: { serial: GREEN_CERTIFICATES, proof: true } },
    { method: 'proof_get', params: { kind: '1', key: toHex(net.key('centre').publicKey) } },
    ...REFUSED,
  ];
  const asked: Asked[] = [];
  for (const question of questions) asked.push(...(await pages(client, question)));
  return [...asked, ...(await ofBlocks(client, tip)), ...(await ofContracts(client, asked))];
}

/**
 * What of the old answer the new one lacks, each with its path. More fields are welcome; a list is
 * in the same order. `isForm`: values may differ, their types not.
 */
export function missing(old: unknown, now: unknown, isForm: boolean, path = ''): readonly string[] {
  if (typeof old !== 'object' || old === null) {
    const isSame = isForm && old !== null ? typeof old === typeof now : old === now;
    return isSame || (isForm && old === null) ? [] : [`${path}: ${old} became ${now}`];
  }
  if (typeof now !== 'object' || now === null) return [`${path}: gone`];
  if (Array.isArray(old) && !isForm && old.length !== (now as unknown[]).length)
    return [`${path}: ${old.length} entries became ${(now as unknown[]).length}`];
  return Object.entries(old).flatMap(([name, value]) => {
    const other = (now as Record<string, unknown>)[name];
    if (Array.isArray(old) && isForm && other === undefined) return [];
    return missing(value, other, isForm, `${path}.${name}`);
  });
}
