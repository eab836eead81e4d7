// A proved answer as a file, for anybody who has the genesis file (light-clients 4.4).
import { askLeaves } from '../../../rpc/src/client/given.js';
import { EVIDENCE_FORM } from '../../../rpc/src/methods/leaves/provable.js';
import { proven } from '../../../client/src/verify/proven.js';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { type Json, toJson } from '../../../rpc/src/protocol/encode.js';
import type { Checking } from './checks.js';
import type { Task, Verdict } from './messages.js';
import { questionOf } from './question.js';

/** Of the newest block: a node soon forgets the states of older ones. */
export async function proofFile(
  { method, params }: Extract<Task, { is: 'file' }>,
  { home: { chain }, headers, node }: Checking,
): Promise<Verdict> {
  const chainId = toHex(chain.chainId);
  const { hops, at } = await node.call('light_path', { fromHeight: '0', fromHash: chainId });
  const { header, signers, validators } = await headers.at(node, BigInt(at.height));
  const question = present(questionOf(chain, method, params), 'what is proved has a question');
  const leaves: Json[] = [];
  await proven(question, { chain, header }, async (keys, height) => {
    const given = await askLeaves(node, height, keys);
    leaves.push(...given.map(toJson));
    return given;
  });
  const asked = { method, params: params as { readonly [name: string]: Json } };
  const value = { form: EVIDENCE_FORM, chainId, hops: hops as Json, question: asked, leaves };
  return { is: 'proved', value, height: at.height, signers, validators };
}
