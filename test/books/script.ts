// Makes an action as a nervous script would: through JSON-RPC, three times under one idempotency
// key. If it happens more than once, or JSON changes an amount, the books differ from the model.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { findCall } from '../../community/src/access/apiCalls.js';
import { hashToken } from '../../community/src/access/links.js';
import { SCOPES } from '../../community/src/access/scopes.js';
import type { Route } from '../../community/src/console/route.js';
import { Calls, type Reply } from '../../community/src/console/server/calls.js';
import { Jobs } from '../../community/src/console/server/jobs.js';
import type { LogEntry } from '../../community/src/console/server/messages.js';
import { isChange } from '../../community/src/console/server/operations.js';
import { writePlainJson } from '../../community/src/console/server/plainJson.js';
import { answerRpc } from '../../community/src/console/server/rpc.js';
import type { Office } from '../../community/src/register/office.js';
import { readTaggedJson } from '../../rpc/src/protocol/taggedJson.js';
import { MemoryQuota } from '../../rpc/src/server/memoryQuota.js';

const GRANT = { name: 'script', operator: 'treasurer', scopes: SCOPES, isReadOnly: false };

/** The thread for long work has the real clock, and the test keeps its uploads elsewhere. */
export const isScriptable = (route: Route, params: object): boolean =>
  isChange(route) && route.isLong !== true && route.scope !== 'page' && !('upload' in params);

/** Returns the result with its `bigint`s, which the stored reply has. */
export async function callRepeatedly(office: Office, method: string, params: object) {
  const bugs: LogEntry[] = [];
  const log = (entry: LogEntry): void => void bugs.push(entry);
  const jobs = new Jobs({ config: office.config, seed: new Uint8Array() });
  const calls = new Calls({ forOperator: office, ...office }, jobs, log);
  const key = randomUUID();
  const claim = new MemoryQuota({ client: 'script' }).tryToAdmit(0) ?? assert.fail();
  const context = {
    calls,
    claim,
    log,
    key,
    requireGrant: () => GRANT,
    waitMs: undefined,
    onReplay() {},
  };
  const text = writePlainJson({ jsonrpc: '2.0', id: 1, method, params });
  const send = async () => JSON.parse((await answerRpc(text, context)) ?? '');
  const [first, ...repeats] = [...(await Promise.all([send(), send()])), await send()];
  assert.deepEqual([repeats, bugs], [[first, first], []]);
  if (first.error) throw Object.assign(new Error(first.error.message), first.error.data);
  const reply = readTaggedJson(findCall(office.register, hashToken(key))?.reply ?? '') as Reply;
  return reply.kind === 'json' ? readTaggedJson(reply.text) : assert.fail(reply.message);
}
