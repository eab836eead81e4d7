// Proves the seal of a document for its PDF (settlement 13.1), with the member's earlier seals and
// the blocks that published them.
import type { Ancestors } from '../../../bills/src/document/history.js';
import type { BillingDocument, Printable } from '../../../bills/src/document/model.js';
import type { SealProof } from '../../../bills/src/document/seal.js';
import { fetchLeaves } from '../../../bills/src/sharing/assemble.js';
import { type LeafName, Leaves, nameLeaf } from '../../../bills/src/sharing/leaves.js';
import { wayBeyond } from '../../../bills/src/statement/build.js';
import { bytesOf } from '../../../bills/src/statement/form.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeHeader, type Header, headerHash } from '../../../core/src/header.js';
import { inclusionPath } from '../../../core/src/merkle.js';
import type { BlockId } from '../../../light/src/history.js';
import { AUDITS, FEE_LIST, SEALS } from '../../../state/src/seals/tables.js';
import { findSealedDocument, readSeal } from '../invoices/sealTables.js';
import type { Reader } from '../kinds/kind.js';
import { Cache } from '../register/cache.js';
import { fetchAncestor } from './ancestors.js';

type Hops = SealProof['hops'];
type SealedParts = Pick<Printable, 'seal' | 'footer' | 'logo'>;
export type LoadSeal = (document: BillingDocument, hops?: Hops) => Promise<SealedParts | undefined>;

/** A year of monthly invoices. A member who skips more needs one of those between. */
const MAX_EARLIER_SEALS = 12;
/** The block of the run's proofs, and a newer one for what the node can no longer prove there. */
const MAX_CACHED_BLOCKS = 2;

const AUDIT = nameLeaf(AUDITS, '');
const FEES = nameLeaf(FEE_LIST, '');

const SEALED = 'seals JOIN document_seals ON seal = seals.id JOIN documents ON number = document';
const OF_RUN = `SELECT DISTINCT root FROM ${SEALED} WHERE run = ?`;
const OF_MEMBER = `SELECT DISTINCT seal, root FROM ${SEALED}
  WHERE member = (SELECT member FROM documents WHERE number = ?) AND seal < ?
  ORDER BY seal DESC LIMIT ${MAX_EARLIER_SEALS}`;

function readTip(hops: Hops): BlockId & Pick<Header, 'chainId'> {
  const bytes = bytesOf(hops.at(-1)?.header ?? '', 'hops');
  const { height, chainId } = decodeHeader(bytes) as Header;
  return { height, chainId, hash: headerHash(bytes) };
}

/** Proves seals under one block, and requests each leaf and ancestor once. */
class SealProver {
  readonly #office: Reader;
  readonly #tip: BlockId;
  readonly #leaves = new Leaves();
  readonly #ancestors = new Map<bigint, Ancestors[number] | undefined>();

  constructor(office: Reader, tip: BlockId) {
    this.#office = office;
    this.#tip = tip;
  }

  async load(roots: readonly Hash[], more: readonly LeafName[] = []): Promise<this> {
    const names = roots.map((root) => nameLeaf(SEALS, { root }));
    const missing = names.filter((name) => this.#leaves.findLeaf(name) === undefined);
    const { client } = this.#office;
    this.#leaves.add(await fetchLeaves(client, this.#tip.height, [...more, ...missing]));
    return this;
  }

  /** Undefined if the block lacks the seal `own`. Earlier seals that it lacks are left out. */
  async prove(own: Hash, earlier: readonly Hash[], more: readonly LeafName[]) {
    if (this.#leaves.find(SEALS, { root: own }) === undefined) return undefined;
    const roots = [own, ...earlier];
    await this.load(roots);
    const times = new Set(
      roots.flatMap((root) => this.#leaves.find(SEALS, { root })?.sealedMs ?? []),
    );
    for (const timeMs of times)
      if (!this.#ancestors.has(timeMs))
        this.#ancestors.set(timeMs, await fetchAncestor(this.#office, timeMs, this.#tip));
    const names = [...roots.map((root) => nameLeaf(SEALS, { root })), ...more];
    return {
      leaves: names.flatMap((name) => this.#leaves.findLeaf(name) ?? []),
      ancestors: [...times].flatMap((timeMs) => this.#ancestors.get(timeMs) ?? []),
    };
  }
}

function skipOldBlock(error: unknown): undefined {
  if (!(error instanceof ProtocolError)) throw error;
}

/**
 * Proves a seal under the `hops` of the document's proof, so that one trusted header serves both. A
 * node proves only recent blocks, so all seals of the run are fetched with the first.
 */
export function openSeals(office: Reader, run: number): LoadSeal {
  const { register, client } = office;
  const listRoots = (sql: string, ...values: (string | number)[]): Hash[] =>
    register.all<{ root: Hash }>(sql, ...values).map(({ root }) => root);
  const provers = new Cache<Promise<SealProver>>(MAX_CACHED_BLOCKS);
  const fetchHops = async (): Promise<Hops> =>
    (await wayBeyond(client, await client.call('chain_parameters', {}), 0n)).hops;
  return async ({ number, lines }, given) => {
    const sealed = findSealedDocument(register, number);
    if (sealed === undefined) return undefined;
    const { root, items, footer, logo } = readSeal(register, sealed.seal);
    const more = lines.some(({ basis }) => basis !== undefined) ? [AUDIT, FEES] : [AUDIT];
    const prove = async (hops: Hops) => {
      const tip = readTip(hops);
      const prover = await provers.share(register, { key: Number(tip.height) }, () =>
        new SealProver(office, tip).load(listRoots(OF_RUN, run), [AUDIT, FEES]),
      );
      const proved = await prover.prove(root, listRoots(OF_MEMBER, number, sealed.seal), more);
      return proved && { chainId: toHex(tip.chainId), hops, ...proved };
    };
    const proved =
      (given && (await prove(given).catch(skipOldBlock))) ?? (await prove(await fetchHops()));
    if (proved === undefined) return undefined;
    const seal = {
      salt: toHex(sealed.salt),
      index: String(sealed.position),
      count: String(items.length),
      path: inclusionPath(items, sealed.position).map((hash) => toHex(hash)),
      ...proved,
    };
    return { seal, footer, logo };
  };
}
