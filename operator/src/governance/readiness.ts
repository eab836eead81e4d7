// Finds the machines and homes that would stop under a newer rules version (consensus 8.6d).
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

export interface UnreadyProgram {
  readonly kind: 'machine' | 'home';
  /** A machine's name on the chain, or a household's account. */
  readonly name: string;
  /** The newest rules version that it has reported; null: none, as release 0.10.0 does. */
  readonly version: number | null;
  /** When a node last saw it, chain ms; null: never. */
  readonly seenMs: bigint | null;
}

/**
 * Machines come first. A program that has not reported is listed for every `target`, because its
 * release is unknown. The client needs the scope `operate`.
 */
export async function listUnreadyPrograms(
  client: Pick<RpcClient, 'call'>,
  target: number,
): Promise<readonly UnreadyProgram[]> {
  const { machines, homes } = await client.call('node_rules', {});
  return [
    ...machines.map((one) => ({ kind: 'machine' as const, ...one })),
    ...homes.map((one) => ({ kind: 'home' as const, name: one.account, ...one })),
  ]
    .filter(({ version }) => version === null || Number(version) < target)
    .map(({ kind, name, version, seenAt }) => ({
      kind,
      name,
      version: version === null ? null : Number(version),
      seenMs: seenAt === null ? null : BigInt(seenAt),
    }));
}
