// JSON-RPC 2.0 for the operator's routes, with the errors of the node's JSON-RPC
// (docs/developers/console-api.md).
import { type ErrorCode, ProtocolError } from '../../../../core/src/errors.js';
import { RPC_MAX_REPLY_BYTES } from '../../../../core/src/limits.js';
import {
  type CallId,
  type Fault,
  fault,
  faultText,
  INTERNAL_ERROR,
  INVALID_PARAMS,
  INVALID_REQUEST,
  METHOD_NOT_FOUND,
  PARSE_ERROR,
  REFUSED,
  resultText,
} from '../../../../rpc/src/protocol/envelope.js';
import { readTaggedJson } from '../../../../rpc/src/protocol/taggedJson.js';
import type { Claim, RequestKind } from '../../../../rpc/src/server/memoryQuota.js';
import { logBug, type ServerOptions } from './app.js';
import type { CallOptions, Calls } from './calls.js';
import { checkOperation, checkRoute, type Grant } from './grants.js';
import { MAX_BATCH_CALLS } from './limits.js';
import { awaitRoom, checkResult } from './memory.js';
import type { Failure } from './messages.js';
import { parsePlainParams } from './params.js';
import { describeFailure, findRoute } from './perform.js';
import { writePlainJson } from './plainJson.js';

export interface RpcContext extends CallOptions {
  readonly calls: Calls;
  readonly claim: Claim;
  readonly log: ServerOptions['log'];
  /** The token's present rights. Throws RPC_TOKEN. */
  readonly requireGrant: () => Grant;
}

type JsonObject = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isId = (id: unknown): id is CallId =>
  id === null || typeof id === 'string' || typeof id === 'number';

const formatFailure = ({ code, message }: Failure): Fault =>
  fault(code === 'OWN_FAULT' ? INTERNAL_ERROR : REFUSED, message, { code });

export function formatError(error: unknown, log: ServerOptions['log']): Fault {
  if (error instanceof ProtocolError) {
    const number = error.data.param === undefined ? REFUSED : INVALID_PARAMS;
    return fault(number, error.message, { ...error.data, code: error.code });
  }
  const failure = describeFailure(error);
  logBug(log, failure);
  return formatFailure(failure);
}

const refuse = (number: number, message: string, code: ErrorCode = 'USAGE'): Fault =>
  fault(number, message, { code });

/** Resolves with the result's JSON, or with a fault. */
async function call(name: string, given: object, context: RpcContext): Promise<string | Fault> {
  const { calls, requireGrant } = context;
  const grant = requireGrant();
  if (name === 'rpc.discover') {
    const { describeConsole, discoverParams } = await import('../discover.js');
    return JSON.stringify(describeConsole(parsePlainParams(discoverParams, given)));
  }
  const route = findRoute(name);
  if (route?.access !== 'operator')
    return refuse(METHOD_NOT_FOUND, 'unknown method: rpc.discover lists them', 'NOT_FOUND');
  checkRoute(grant, route);
  const operation = { name, route, params: parsePlainParams(route.params, given) };
  const checkAccess = (): void => checkOperation(requireGrant(), operation);
  checkAccess();
  const initiator = { operator: grant.operator, token: grant.name, checkAccess };
  const reply = await calls.run(operation, initiator, context);
  return reply.kind === 'json' ? writePlainJson(readTaggedJson(reply.text)) : formatFailure(reply);
}

interface Turn extends RpcContext {
  readonly kind: RequestKind;
  /** The size of the batch's earlier responses. */
  readonly earlierBytes: number;
}

/** Throws RPC_LIMIT. */
async function callWithinLimits(name: string, given: object, turn: Turn): Promise<string | Fault> {
  const limit = RPC_MAX_REPLY_BYTES;
  if (turn.earlierBytes > limit)
    throw new ProtocolError('RPC_LIMIT', 'the responses to the batch are too large', { limit });
  await awaitRoom(turn.claim, turn.kind);
  const answer = await call(name, given, turn);
  if (typeof answer === 'string') checkResult(turn.claim, name, answer.length);
  return answer;
}

/** Undefined for a notification. */
async function answerOne(request: unknown, context: Turn): Promise<string | undefined> {
  const { jsonrpc, method, params = {}, id } = isObject(request) ? request : ({} as JsonObject);
  if (jsonrpc !== '2.0' || typeof method !== 'string' || !(id === undefined || isId(id))) {
    const example = '{"jsonrpc":"2.0","id":1,"method":"session"}';
    const why = refuse(INVALID_REQUEST, `expected a JSON-RPC 2.0 request, such as ${example}`);
    return faultText(isId(id) ? id : null, why);
  }
  const answer = isObject(params)
    ? await callWithinLimits(method, params, context).catch((error) =>
        formatError(error, context.log),
      )
    : refuse(INVALID_PARAMS, 'params must be an object with the parameters by name');
  if (id === undefined) return undefined;
  const text = typeof answer === 'string' ? resultText(id, answer) : faultText(id, answer);
  context.claim.add(text.length);
  return text;
}

function checkBatch({ length }: readonly unknown[], { key }: RpcContext): Fault | undefined {
  if (length === 0) return refuse(INVALID_REQUEST, 'the batch is empty');
  if (length > MAX_BATCH_CALLS)
    return fault(REFUSED, 'the batch is too long', { code: 'RPC_LIMIT', limit: MAX_BATCH_CALLS });
  if (key === undefined) return undefined;
  return refuse(INVALID_REQUEST, 'an Idempotency-Key belongs to one call: send no batch with it');
}

/** Undefined if only notifications came. The calls of a batch run one after the other. */
export async function answerRpc(text: string, context: RpcContext): Promise<string | undefined> {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return faultText(null, refuse(PARSE_ERROR, 'invalid JSON'));
  }
  if (!Array.isArray(json)) return answerOne(json, { ...context, kind: 'single', earlierBytes: 0 });
  const why = checkBatch(json, context);
  if (why !== undefined) return faultText(null, why);
  const answers: string[] = [];
  let earlierBytes = 0;
  for (const request of json) {
    const answer = await answerOne(request, { ...context, kind: 'batch', earlierBytes });
    if (answer !== undefined) answers.push(answer);
    earlierBytes += answer?.length ?? 0;
  }
  context.claim.endCalls();
  return answers.length === 0 ? undefined : `[${answers.join()}]`;
}
