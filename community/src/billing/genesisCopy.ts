// The copy of the genesis file that a PDF carries, with which its reader verifies it alone.
import { MAX_EMBEDDED_GENESIS_CHARS } from '../../../bills/src/document/model.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Reader } from '../kinds/kind.js';

/**
 * These lists hold households' balances and meter numbers, the addresses of machines and the map of
 * the street. Members may read them, but an invoice also passes through mail servers and offices.
 * The chain id is a hash of the whole file, so no part can be left out.
 */
const PRIVATE_LISTS = ['accounts', 'peers', 'feeder'] as const;

const isEmpty = (value: unknown): boolean => Object.keys(value ?? {}).length === 0;

/** Undefined for a file that is large or private, which a member gives to the verifier once. */
export async function fetchGenesisCopy({ client }: Reader): Promise<string | undefined> {
  try {
    const { text, total } = await client.call('chain_genesis', {});
    if (Number(total) > MAX_EMBEDDED_GENESIS_CHARS) return undefined;
    const genesis: Readonly<Record<string, unknown>> = JSON.parse(text);
    return PRIVATE_LISTS.every((name) => isEmpty(genesis[name])) ? text : undefined;
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'NOT_FOUND') return undefined;
    throw error;
  }
}
