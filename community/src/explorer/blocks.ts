// Blocks as the explorer shows them, with the draw of their committee (consensus 4).
import { txRootOf } from '../../../core/src/block.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { ChainSource } from './source.js';
import { describeTrades, listMatches } from './trades.js';
import { createPartyFinder, type FindParty } from './parties.js';
import { findCode, summariseTransaction } from './transactions.js';
import { explainExpired, fetchHistory } from '../register/history.js';

const MAX_ROWS = 15;
/** An idle chain consists mostly of empty blocks; one page looks at so many. */
const MAX_HEADERS = 200n;

/** One block, or a run of empty blocks from `lowest` to `height`. */
export interface BlockRow {
  readonly height: bigint;
  readonly lowest: bigint;
  readonly timeMs: number;
  readonly count: number;
  /** Of the block's first page of transactions. */
  readonly tradeCount: number;
  /** Of the block's first page of transactions, each kind once; for a step, its name. */
  readonly kinds: readonly string[];
}

/** The newest blocks up to height `from`, by default the tip. */
export async function listBlocks(
  { client }: ChainSource,
  params: { readonly from?: string | undefined },
) {
  const from = params.from === undefined ? undefined : BigInt(params.from);
  const tip = BigInt((await client.call('node_status', {})).height.final);
  const emptyRoot = toHex(txRootOf({ systemTxs: [], txs: [] }));
  const top = from === undefined || from > tip ? tip : from;
  const { firstHeight, firstMs } = await fetchHistory(client);
  const rows: BlockRow[] = [];
  let height = top;
  for (; height >= firstHeight && top - height < MAX_HEADERS && rows.length < MAX_ROWS; height--) {
    const { txRoot, time } = await client.call('chain_header', { height: String(height) });
    const row = {
      height,
      lowest: height,
      timeMs: Number(time),
      count: 0,
      tradeCount: 0,
      kinds: [],
    };
    const last = rows.at(-1);
    if (txRoot !== emptyRoot) {
      const block = await client.call('chain_block', { height: String(height) });
      const kinds = block.transactions.map(({ kind, body }) =>
        kind === 'system' ? `step:${body.step}` : kind,
      );
      const [count, tradeCount] = [
        Number(block.transactionCount),
        listMatches(block.receipts).length,
      ];
      rows.push({ ...row, count, tradeCount, kinds: [...new Set(kinds)] });
    } else if (last?.count === 0) rows[rows.length - 1] = { ...last, lowest: height };
    else rows.push(row);
  }
  return {
    tip,
    rows,
    older: height >= firstHeight ? height : null,
    /** The time of the oldest block, if earlier ones are gone. */
    firstMs: firstHeight > 1n ? Number(firstMs) : undefined,
  };
}

/** The validators in the order of the draw. */
export async function describeDraw(
  { client }: ChainSource,
  { header, commitCertificate }: ResultOf<'chain_block'>,
  findParty: FindParty,
) {
  const { height, round } = header;
  const { validators } = await client.call('chain_validators', { height });
  const { order, eligible, members } = await client.call('chain_committee', { height, round });
  const weights = new Map(eligible.map(({ id, weight }) => [id, BigInt(weight)]));
  const total = [...weights.values()].reduce((sum, weight) => sum + weight, 0n) || 1n;
  const bitmap = fromHex(commitCertificate?.bitmap ?? '') ?? [];
  const draw = [];
  for (const id of order) {
    const index = validators.findIndex((one) => one.id === id);
    const party = await findParty(id);
    draw.push({
      party: { ...party, name: party.name || (validators[index]?.name ?? '') },
      weightPpm: Number(((weights.get(id) ?? 0n) * 1_000_000n) / total),
      isDrawn: members.includes(id),
      hasSigned: (((bitmap[index >> 3] ?? 0) >> (index & 7)) & 1) === 1,
    });
  }
  return draw;
}

/** With one page of its transactions. Throws NOT_FOUND. */
export async function describeBlock(
  source: ChainSource,
  { height, from = '0' }: { readonly height: string; readonly from?: string | undefined },
) {
  const { client, given } = source;
  const block = await client
    .call('chain_block', { height, cursor: from })
    .catch((error: unknown) => explainExpired(client, given?.zone ?? 'UTC', error));
  const findParty = createPartyFinder(source);
  const { account } = await client.call('account_find', { publicKey: block.header.proposer });
  const transactions = [];
  for (const tx of block.transactions)
    transactions.push(await summariseTransaction({ client, findParty }, tx, findCode(tx, block)));
  const { time, round, stateRoot, parentHash } = block.header;
  return {
    height: BigInt(block.header.height),
    timeMs: Number(time),
    round: Number(round),
    tip: BigInt(block.at.height),
    hashes: { block: block.hash, parent: parentHash, state: stateRoot },
    proposer: account === null ? null : await findParty(account),
    draw: await describeDraw(source, block, findParty),
    ...(await describeTrades(findParty, listMatches(block.receipts))),
    transactions,
    count: Number(block.transactionCount),
    next: block.cursor === undefined ? null : Number(block.cursor),
  };
}
