// Splits a statement's proof in two: from each event to its block, which is the household's own,
// and from those blocks to a signed header. A run's statements share that second part, their
// anchor. It needs only headers, so a node can renew it after the blocks have expired.
import { decodeEventProof, encodeEventProof } from '../../../core/src/eventProof.js';
import { upgradesAt, wayBeyond, type Caller } from '../../../bills/src/statement/build.js';
import { bytesOf, type Statement } from '../../../bills/src/statement/form.js';
import type { Ancestors } from '../../../bills/src/document/history.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, headerHash } from '../../../core/src/header.js';
import { explain } from '../../../messages/src/explanation.js';
import { fetchHistoryProof } from '../../../rpc/src/client/given.js';
import { toHex } from '../../../core/src/bytes.js';

type Proof = Statement['proof'];

export interface Anchor extends Pick<Proof, 'hops' | 'upgrades'> {
  /** Of the last of `hops`. */
  readonly height: bigint;
  /** By height. */
  readonly blocks: Readonly<Record<string, Ancestors[number]>>;
}

type EventProof = NonNullable<ReturnType<typeof decodeEventProof>>;

function refuse(): never {
  throw new ExplainedError('FILE_FORMAT', explain('errors.retention.damagedProof'));
}

function mapEvents(
  { marks, ties, corrections }: Proof,
  change: (event: EventProof) => EventProof,
): Pick<Proof, 'marks' | 'ties' | 'corrections'> {
  const map = (hex: string): string => {
    if (hex === '') return hex;
    const event = change(decodeEventProof(bytesOf(hex, 'proof')) ?? refuse());
    return toHex(encodeEventProof(event, event));
  };
  return {
    marks: marks.map(({ market, lines, shared }) => ({
      market,
      lines: lines.map(map),
      ...(shared && { shared: shared.map(map) }),
    })),
    ...(ties && { ties: ties.map(({ first, last }) => ({ first: map(first), last: map(last) })) }),
    ...(corrections && { corrections: corrections.map(map) }),
  };
}

/** Each event then has its block's height in `historyCount`. These are added to `heights`. */
export function detachAnchor(statement: Statement, heights: Set<string>): Statement {
  const events = mapEvents(statement.proof, (event) => {
    const { height } = decodeHeader(event.header) ?? refuse();
    heights.add(String(height));
    return { ...event, header: new Uint8Array(0), historyCount: height, historyPath: [] };
  });
  return { ...statement, proof: { hops: [], ...events } };
}

export function attachAnchor(statement: Statement, anchor: Anchor): Statement {
  // A statement of days before the chain kept totals has no proof.
  if (statement.proof.marks.length === 0) return statement;
  const events = mapEvents(statement.proof, (event) => {
    const { header, path } = anchor.blocks[String(event.historyCount)] ?? refuse();
    return {
      ...event,
      header: bytesOf(header, 'header'),
      historyCount: anchor.height - 1n,
      historyPath: path.map((hex) => bytesOf<Hash>(hex, 'path')),
    };
  });
  return { ...statement, proof: { hops: anchor.hops, upgrades: anchor.upgrades, ...events } };
}

/** Under the newest header. Undefined if the node cannot prove one of the blocks. */
export async function fetchAnchor(
  client: Caller,
  heights: Iterable<string>,
): Promise<Anchor | undefined> {
  const { hops, height } = await wayBeyond(client, await client.call('chain_parameters', {}), 0n);
  const upgrades = await upgradesAt(client, height);
  const tip = { height, hash: headerHash(bytesOf(hops.at(-1)?.header ?? '', 'hops')) };
  const link = { call: client.call.bind(client), name: 'the node' };
  const blocks: Record<string, Ancestors[number]> = {};
  for (const at of heights) {
    const proof = await fetchHistoryProof(link, BigInt(at), tip);
    if (proof === undefined) return undefined;
    blocks[at] = { header: toHex(proof.header), path: proof.path.map((hash) => toHex(hash)) };
  }
  return { hops, upgrades, height, blocks };
}

/** Undefined if the node lacks one of the headers, or has another in its place. */
export async function renewAnchor(client: Caller, old: Anchor): Promise<Anchor | undefined> {
  const heights = Object.keys(old.blocks);
  const anchor = await fetchAnchor(client, heights);
  const isSame = heights.every((at) => anchor?.blocks[at]?.header === old.blocks[at]?.header);
  return isSame ? anchor : undefined;
}
