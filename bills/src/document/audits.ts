// Who has audited a document (settlement 13.2), and whether a second node has the document too.
// Whatever that node sends is verified against the genesis file.
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import { supports } from '../../../core/src/rules.js';
import { verifyDescent } from '../../../light/src/history.js';
import { verifyTreeProof } from '../../../light/src/leaf.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { fetchHistoryProof } from '../../../rpc/src/client/given.js';
import { AUDITS, SEALS } from '../../../state/src/seals/tables.js';
import { type BillLeaf, type LeafName, Leaves, nameLeaf, type RunKey } from '../sharing/leaves.js';
import { type Caller, wayBeyond } from '../statement/build.js';
import { type KnownGenesis, verifyHeaders, type Way } from '../statement/check.js';
import { bytesOf } from '../statement/form.js';

/** Where the chain holds a document. */
export interface Anchor {
  readonly way: Way;
  readonly seal?: { readonly root: Hash; readonly number: number } | undefined;
  /** The run that booked its bill, and the leaf with the bill's hash. */
  readonly booking?: (RunKey & { readonly leaf: BillLeaf }) | undefined;
}

export interface Audit {
  readonly auditor: string;
  readonly role: string;
  /** Chain time. */
  readonly signedMs: bigint;
  readonly faults: number;
  readonly unchecked: number;
}

/** An audit covers a sealed document only if it came after the seal. */
export function listAudits(leaves: Leaves, { seal, booking }: Anchor): Audit[] {
  return (leaves.find(AUDITS, '')?.audits ?? [])
    .filter(({ market, runs, seals }) =>
      seal === undefined ? booking?.market === market && booking.run <= runs : seal.number <= seals,
    )
    .map(({ auditor, role, signedMs, faults, unchecked }) => ({
      auditor: printAccount(auditor),
      role,
      signedMs,
      faults,
      unchecked,
    }));
}

export type DatedAudit = Omit<Audit, 'signedMs'> & { readonly date: string };

/** `aheadMs`: what wall clocks are ahead of the chain's. The date is that of UTC. */
export const dateAudits = (audits: readonly Audit[], aheadMs: string): DatedAudit[] =>
  audits.map(({ signedMs, ...audit }) => ({
    ...audit,
    date: new Date(Number(signedMs + BigInt(aheadMs))).toISOString().slice(0, 10),
  }));

const refuseAnswer = (): never => {
  throw new ProtocolError('BAD_PROOF', 'the node sent a proof that fails; ask another node');
};

async function fetchProvedLeaves(node: Caller, tip: Way, names: LeafName[]): Promise<Leaves> {
  const leaves = new Leaves();
  if (names.length === 0) return leaves;
  const answer = await node.call('light_leaves', { height: `${tip.header.height}`, leaves: names });
  for (const [i, { kind, key }] of names.entries()) {
    const { value, proof } = answer.leaves[i] ?? refuseAnswer();
    const claim = { root: tip.header.stateRoot, kind: Number(kind), key: bytesOf(key, 'key') };
    const stored = value === null ? undefined : bytesOf(value, 'value');
    if (!verifyTreeProof({ ...claim, value: stored }, bytesOf(proof, 'proof'))) refuseAnswer();
    if (value !== null) leaves.add([{ kind, key, value, proof }]);
  }
  return leaves;
}

async function isAncestor(node: Caller, older: Way, tip: Way): Promise<boolean> {
  const [height, under] = [older.header.height, tip.header.height];
  if (height >= under) return equalBytes(older.hash, tip.hash);
  const link = { call: node.call.bind(node), name: 'the node' };
  const proof = await fetchHistoryProof(link, height, { height: under, hash: tip.hash });
  const id = { height, hash: older.hash };
  return verifyDescent(id, tip.header, proof ?? refuseAnswer()) === 'continued';
}

export interface Confirmation {
  /** The node's newest block. */
  readonly tip: Way;
  /** Not empty where the validators have signed two histories, or have lost blocks. */
  readonly faults: readonly Explanation[];
  readonly audits: readonly Audit[];
}

/**
 * Compares leaves rather than blocks where it can, because a restore loses idle blocks and harms no
 * document. Throws NOT_READY for a node that is behind, WRONG_CHAIN, BAD_PROOF.
 */
export async function confirmWithNode(
  node: Caller,
  anchor: Anchor,
  known: KnownGenesis,
): Promise<Confirmation> {
  const chainId = toHex(known.chainId);
  if ((await node.call('chain_parameters', {})).chainId !== chainId)
    throw new ProtocolError('WRONG_CHAIN', 'the node follows another chain than the genesis file');
  const { hops } = await wayBeyond(node, { chainId }, 0n);
  const tip = verifyHeaders({ what: 'node', chainId, hops }, known);
  const { seal, booking, way } = anchor;
  const ofSeals = [nameLeaf(AUDITS, ''), ...(seal ? [nameLeaf(SEALS, seal)] : [])];
  const leaves = await fetchProvedLeaves(node, tip, [
    ...(supports(tip.header.version, 'signAudit') ? ofSeals : []),
    ...(booking ? [{ kind: booking.leaf.kind, key: booking.leaf.key }] : []),
  ]);
  const isFound =
    seal === undefined && booking === undefined
      ? await isAncestor(node, way, tip)
      : (seal === undefined || leaves.find(SEALS, seal) !== undefined) &&
        (booking === undefined || leaves.findLeaf(booking.leaf)?.value === booking.leaf.value);
  if (isFound) {
    // After a restore, the same seal can have another number.
    const own = seal && { root: seal.root, number: leaves.read(SEALS, seal, 'its seal').number };
    return { tip, faults: [], audits: listAudits(leaves, { ...anchor, seal: own }) };
  }
  if (tip.header.height >= way.header.height)
    return { tip, faults: [explain('errors.verify.notAtNode')], audits: [] };
  const behind = `the node is at block ${tip.header.height}, before block ${way.header.height}`;
  throw new ProtocolError('NOT_READY', `${behind} of the proof; try later, or ask another node`);
}
