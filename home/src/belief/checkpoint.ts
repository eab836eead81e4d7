// Where belief begins when nothing is on the disk: a checkpoint that a person gave, of which a node
// fills in the rest, or the genesis file (light-clients 3.1).
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash, type Hash } from '../../../core/src/hash.js';
import { present } from '../../../core/src/assert.js';
import type { TrustedHeader } from '../../../light/src/believe.js';
import { trustedCheckpoint } from '../../../light/src/start.js';
import type { Checkpoint } from '../folder/settings.js';
import type { Nodes } from '../../../client/src/nodes.js';
import { askStart } from '../../../rpc/src/client/given.js';

export function beginAt(
  nodes: Pick<Nodes, 'ask'>,
  chainId: Hash,
  { height, hash }: Checkpoint,
): Promise<TrustedHeader> {
  const checkpoint = {
    chainId,
    height: BigInt(height),
    hash: asHash(present(fromHex(hash, 32), 'settings are checked when they are read')),
  };
  return nodes.ask(async (link) => {
    const { header, next } = await askStart(link, checkpoint).catch((error: ProtocolError) => {
      if (error.code !== 'CONFLICT') throw error;
      const what = `block ${height} of ${link.name} differs from this home's checkpoint`;
      throw new ProtocolError(
        'NOT_READY',
        `${what}: confirm the checkpoint with your operator, then run busbar home trust HEIGHT ` +
          'HASH',
      );
    });
    const found = trustedCheckpoint(checkpoint, header, next);
    if (!('code' in found)) return found;
    throw new ProtocolError(
      found.code,
      `the header of checkpoint ${height} failed verification: confirm the checkpoint's height ` +
        'and hash with your operator',
    );
  });
}
