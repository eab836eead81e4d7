// chain_signers: whose signatures made the newest blocks final.
import { z } from 'zod';
import { isPruned } from '../../../core/src/errors.js';
import { decodeCertificate, signersOf } from '../../../core/src/vote.js';
import { count, integer, list, stated, text } from './forms.js';
import { method } from './method.js';
import { atTip, headerOf } from './read.js';
import type { NodeView } from './view.js';

/** About three hours of a quiet community. */
const COUNTED_BLOCKS = 100n;
const LISTED_BLOCKS = 5;

interface SignedBlock {
  readonly height: bigint;
  readonly round: number;
  readonly validators: readonly string[];
  readonly signers: readonly string[];
}

/** Returns undefined for a block from before this node's history. */
async function readSigners(view: NodeView, height: bigint): Promise<SignedBlock | undefined> {
  const bytes = view.certificateBytes(height);
  const certificate = bytes && decodeCertificate(bytes);
  if (certificate === undefined) return undefined;
  const set = await view.validators(height).catch((error: unknown) => {
    if (!isPruned(error)) throw error;
  });
  if (!set) return undefined;
  const validators = set.map(({ name }) => name);
  const indexes = signersOf(certificate, set.length) ?? [];
  const signers = indexes.flatMap((index) => validators[index] ?? []);
  return { height, round: certificate.round, validators, signers };
}

export const signerMethods = {
  chain_signers: method({
    scope: 'read',
    summary:
      `Lists the signers of the newest ${LISTED_BLOCKS} blocks, and counts those of the newest ` +
      `${COUNTED_BLOCKS}. A node keeps only the first signatures that complete a quorum.`,
    params: z.strictObject({}),
    result: stated({
      blocks: list(
        z.object({
          height: integer('block height'),
          time: integer('block time, chain ms'),
          round: count('round in which the block became final'),
          signers: list(text('names of the validators in its commit certificate')),
        }),
      ).describe('newest first'),
      validators: list(
        z.object({
          name: text('its name on the chain'),
          blocks: count('counted blocks at which it was a validator'),
          signed: count('those of them that have its signature'),
        }),
      ),
    }),
    async run(view) {
      const at = atTip(view);
      const counted: SignedBlock[] = [];
      for (let height = at.height; height > 0n && at.height - height < COUNTED_BLOCKS; height--) {
        const block = await readSigners(view, height);
        if (block === undefined) break;
        counted.push(block);
      }
      const blocks = counted.slice(0, LISTED_BLOCKS).map(({ height, round, signers }) => {
        const { time } = headerOf(view, height).head;
        return { height, time, round, signers };
      });
      const validators = (counted[0]?.validators ?? []).map((name) => ({
        name,
        blocks: counted.filter((block) => block.validators.includes(name)).length,
        signed: counted.filter((block) => block.signers.includes(name)).length,
      }));
      return { blocks, validators, at };
    },
    forHomes: 'same',
  }),
};
