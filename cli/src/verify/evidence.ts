// Proofs as commands get them from a node, keep them in a file and tell people of them. Whether
// they hold is decided in client/src/verify/evidence.ts, by the genesis file on this machine.
import type { z } from 'zod';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import {
  checkEvidence,
  evidence,
  EVIDENCE_FORM,
  type KnownChain,
  lastHeader,
  type Shown,
} from '../../../client/src/verify/evidence.js';
import { leafQuestion, proven } from '../../../client/src/verify/proven.js';
import { METHODS } from '../../../rpc/src/methods/table.js';
import { present } from '../../../core/src/assert.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { GivenLeaf } from '../../../light/src/prove.js';
import type { OwnGenesis } from '../../../operator/src/connection/ownGenesis.js';
import { printLine } from '../../../platform/src/print.js';
import { readText } from '../../../formats/src/files/read.js';
import { writeText } from '../../../formats/src/files/write.js';
import { formatCount } from '../../../core/src/plural.js';

export type EvidenceJson = z.input<typeof evidence>;
type Question = NonNullable<EvidenceJson['question']>;

/** Throws FILE_FORMAT; where the file is damaged it names the field. */
export function readEvidence(json: unknown, file: string): z.output<typeof evidence> {
  const read = evidence.safeParse(json);
  if (read.success) return read.data;
  const [issue] = read.error.issues;
  const where = issue?.path.join('.') ?? '';
  throw new ProtocolError('FILE_FORMAT', `${file}: ${where}: ${issue?.message ?? 'no proof'}`);
}

const MAX_EVIDENCE_BYTES = 16 << 20;

/** Throws FILE_FORMAT unless the file is JSON that names its form. */
export function readProofFile(file: string): unknown {
  const text = readText(file, MAX_EVIDENCE_BYTES);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new ProtocolError('FILE_FORMAT', `${file}: invalid JSON`, { file });
  }
  if ((json as { readonly form?: unknown } | null)?.form === undefined)
    throw new ProtocolError(
      'FILE_FORMAT',
      `${file} is not a file of proofs: create one with busbar account show --proof --out FILE`,
      { file },
    );
  return json;
}

export const writeEvidence = (file: string, given: EvidenceJson): void =>
  writeText(file, `${JSON.stringify(given, null, 1)}\n`);

type Way = Pick<EvidenceJson, 'form' | 'chainId' | 'hops'>;

/** From genesis to the newest header of a node, or to that of a height. */
export async function askWay(client: RpcClient, known: KnownChain, height?: string): Promise<Way> {
  const chainId = toHex(known.chain.chainId);
  const asked = { fromHeight: '0', fromHash: chainId, ...(height && { toHeight: height }) };
  const { hops } = await client.call('light_path', asked);
  if (hops.length === 0)
    throw new ProtocolError(
      'NOT_READY',
      'the chain has no block yet: try again after the first block',
    );
  return { form: EVIDENCE_FORM, chainId, hops: hops as EvidenceJson['hops'] };
}

const bytesOf = (hex: string): Uint8Array => present(fromHex(hex), 'answers of a node are checked');

/** The answer of a method with all that proves it. Throws the code of what does not hold. */
export async function askProven(
  client: RpcClient,
  known: KnownChain,
  { method, params, height }: Question & { readonly height?: string },
): Promise<EvidenceJson> {
  const way = await askWay(client, known, height);
  const { header } = lastHeader(readEvidence(way, "the node's response"), known);
  const asked = present(METHODS[method], 'a known method').params.parse(params);
  const question = present(leafQuestion(known.chain, method, asked), 'leaves answer it');
  const leaves: ResultOf<'light_leaves'>['leaves'][number][] = [];
  await proven(question, { chain: known.chain, header }, async (keys, at) => {
    const wanted = keys.map(({ kind, key }) => ({ kind: String(kind), key: toHex(key) }));
    const found = await client.call('light_leaves', { leaves: wanted, height: String(at) });
    leaves.push(...found.leaves);
    return found.leaves.map(
      ({ kind, key, value, proof }): GivenLeaf => ({
        kind: Number(kind),
        key: bytesOf(key),
        value: value === null ? null : bytesOf(value),
        proof: bytesOf(proof),
      }),
    );
  });
  return { ...way, question: { method, params }, leaves };
}

/** Where and when it was so, and by whose word. */
export function provedAt({ signed }: Shown, { genesis, file }: OwnGenesis) {
  const { header, signers } = signed;
  return {
    height: String(header.height),
    time: new Date(Number(header.time)).toISOString(),
    signed: String(signers.length),
    validators: String(genesis.nextSet.length),
    genesis: file,
  };
}

export function printProved(shown: Shown, known: OwnGenesis): void {
  const { height, time, signed, validators, genesis } = provedAt(shown, known);
  const by = `signed by ${signed} of ${formatCount(validators, 'validator')} (${genesis})`;
  printLine(`proved     block ${height} of ${time}, ${by}`);
}

export const check = (given: EvidenceJson, known: KnownChain): Promise<Shown> =>
  checkEvidence(readEvidence(given, "the node's response"), known);
