// The console's explorer in the web UI of a node or demo. No register stands behind such a page, so
// the browser answers the explorer's queries from the node's JSON-RPC, with the reader's token.
import type { JSX } from 'preact';
import {
  EXPLORER_QUERIES,
  type ExplorerQuery,
} from '../../../../community/src/explorer/queries.js';
import { type ErrorCode, ProtocolError } from '../../../../core/src/errors.js';
import { explainError } from '../../../../messages/src/explainedError.js';
import { connection, Failure } from '../../console/kit/api.js';
import { ExplorerView } from '../../console/views/explorer/explorer.js';
import { words } from '../../console/views/explorer/words.js';
import { Lead } from '../../kit/lead.js';
import { call, Refused } from '../../source/call.js';
import { who } from '../../source/who.js';

const callNode: typeof call = (name, params) =>
  call(name, params).catch((error: unknown) => {
    if (!(error instanceof Refused)) throw error;
    const code = error.code === 'AWAY' ? 'RPC_UNREACHABLE' : (error.code as ErrorCode);
    throw new ProtocolError(code, error.message);
  });

connection.answer = async (name, params) => {
  try {
    const query = EXPLORER_QUERIES[name as ExplorerQuery];
    return await query({ client: { call: callNode } }, params as never);
  } catch (error) {
    throw error instanceof ProtocolError ? new Failure(error.code, explainError(error)) : error;
  }
};

/** The node would withhold other households' data from any other token, and leave only gaps. */
export function NodeExplorer(): JSX.Element {
  if (who.value?.mayOversee) return <ExplorerView />;
  return (
    <>
      <Lead isWords>{words().title}</Lead>
      <p>{words().notForHomes}</p>
    </>
  );
}
