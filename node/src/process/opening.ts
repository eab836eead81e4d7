// What the machine refuses while a node starts (a port in use, a folder that cannot be made) is a
// matter of the option that asked for it: a refusal with its name, not a mistake of the program.
import { AssertionFailure } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { DEFAULT_RPC_PORT, NODE_EXPORTER_CLASH } from '../config.js';

/** Libraries put the reason into the middle of a text of many lines. */
const reasonOf = (cause: unknown): string => {
  const { message } = cause as Error;
  return /Error: (.*)/.exec(message)?.[1] ?? message.split('\n')[0] ?? '';
};

/** What `open` gives. Throws CONFIG with the name of the option where the machine refuses. */
export async function openFor<T>(option: string, open: () => T | Promise<T>): Promise<T> {
  try {
    return await open();
  } catch (cause) {
    if (cause instanceof ProtocolError || cause instanceof AssertionFailure) throw cause;
    const { code, port } = cause as NodeJS.ErrnoException & { readonly port?: number };
    const isExporters = option === 'rpc.port' && code === 'EADDRINUSE' && port === DEFAULT_RPC_PORT;
    const hint = isExporters ? `; ${NODE_EXPORTER_CLASH}` : '';
    throw new ProtocolError('CONFIG', `${option}: ${reasonOf(cause)}${hint}`, { option });
  }
}
