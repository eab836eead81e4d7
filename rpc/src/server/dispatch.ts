// From the text of a request to the text of its answer: JSON-RPC 2.0 with batches, notifications,
// params by name only. Knows nothing of sockets; hostile text ends as an error object, never as an
// exception (reliability F31). What it takes of the event loop is charged to the token (budget.ts).
import { ProtocolError } from '../../../core/src/errors.js';
import {
  RPC_MAX_BATCH,
  RPC_MAX_DEPTH,
  RPC_MAX_REPLY_BYTES,
  RPC_PATIENCE_MS,
  RPC_VITAL_US,
} from '../../../core/src/limits.js';
import { hasScope } from './access.js';
import { type Budget, Slices } from './budget.js';
import { toJson } from '../protocol/encode.js';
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
  refusal,
  resultText,
  Written,
} from '../protocol/envelope.js';
import { MEMORY_USED_UP, PENDING_CALL_BYTES, type RequestKind } from './memoryQuota.js';
import type { CallContext, Method, Methods } from './method.js';

export interface DispatchOptions {
  readonly methods: Methods;
  /** Told of our own bugs; the caller sees only "internal error". */
  readonly onBug?: (error: unknown, method: string) => void;
  /** Told of each call, for metrics: the method ("" where there is none of that name), its code. */
  readonly onCall?: (method: string, code: string) => void;
  /** Told of each request that was read: its time of the event loop, ms. */
  readonly onRequest?: (ms: number) => void;
  /** What a transaction or a question for status is charged with, us. */
  readonly vitalUs?: number;
  /** Of the answers of one batch. */
  readonly maxReplyBytes?: number;
}

/** JSON, as UTF-8 if it is large; undefined where only notifications came. */
export type ResponseBody = string | Buffer | undefined;

/** Answers the text of a request. */
export type Dispatch = (text: string, context: CallContext) => Promise<ResponseBody>;

type Answer = string | undefined;
type JsonObject = Readonly<Record<string, unknown>>;

/** Characters of a request that are read in a millisecond. */
const READ_PER_MS = 100_000;
/** Likewise its values: a megabyte of empty objects takes far longer than one long string. */
const VALUES_PER_MS = 4000;

/** Beyond this, responses leave the heap, where they may take two bytes a character, and linger. */
const MAX_TEXT_CHARS = 1 << 20;

const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Infinite if the JSON is nested more deeply than `levels`. */
function countValues(value: unknown, levels: number): number {
  if (typeof value !== 'object' || value === null) return 1;
  if (levels === 0) return Number.POSITIVE_INFINITY;
  let count = 1;
  for (const inner of Array.isArray(value) ? value : Object.values(value))
    count += countValues(inner, levels - 1);
  return count;
}

export function createDispatch(options: DispatchOptions): Dispatch {
  const table: Table = { methods: new Map(Object.entries(options.methods)), options };
  const { vitalUs = RPC_VITAL_US } = options;
  return async (text, context) => {
    const { reads, vital, reveals = reads } = context.session;
    const untilMs = vital.now() + RPC_PATIENCE_MS;
    vital.spend(text.length / READ_PER_MS);
    // Before anything is read: a megabyte of nonsense is work too.
    if (!vital.isFree() && !(await vital.turn(untilMs))) {
      options.onCall?.('', 'RPC_LIMIT');
      return faultText(null, vital.refusal());
    }
    const json = readJson(text, vital);
    if (json instanceof CallFault) return faultText(null, json.fault);
    const requests = Array.isArray(json) ? json : [json];
    if (requests.some(hasLongId)) {
      vital.spend(text.length / READ_PER_MS);
      keepIds(requests, text);
    }
    const isVital = requests.every((one) => methodOf(table, one)?.isVital === true);
    if (isVital) vital.spend((requests.length * vitalUs) / 1000);
    const isUrgent = requests.every((one) => precedesReveal(table, one));
    const budget = isUrgent ? reveals : reads;
    const kind = isUrgent ? 'urgent' : requests.length === 1 ? 'single' : 'batch';
    const slices = new Slices(budget, isVital);
    const work: Work = { table, context: { budget, ...context }, slices, kind, untilMs };
    const started = await startAll(work, requests);
    if (!Array.isArray(json)) return started[0];
    return joinBatch((await Promise.all(started)).filter((answer) => answer !== undefined));
  };
}

function joinBatch(answers: readonly (string | Buffer)[]): ResponseBody {
  if (answers.length === 0) return undefined;
  if (answers.every((answer) => typeof answer === 'string')) return `[${answers.join(',')}]`;
  const parts = [...answers.flatMap((answer, i) => [i === 0 ? '[' : ',', answer]), ']'];
  return Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : part)));
}

/** The JSON of a request, or what is wrong with it as a whole. */
function readJson(text: string, budget: Budget): unknown {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return new CallFault(fault(PARSE_ERROR, 'invalid JSON'));
  }
  const values = countValues(json, RPC_MAX_DEPTH);
  budget.spend(Math.min(values, text.length) / VALUES_PER_MS);
  if (values === Number.POSITIVE_INFINITY)
    return new CallFault(
      refusal('RPC_LIMIT', 'the request is nested too deeply', { limit: RPC_MAX_DEPTH }),
    );
  if (!Array.isArray(json)) return json;
  if (json.length === 0) return new CallFault(fault(INVALID_REQUEST, 'the batch is empty'));
  if (json.length > RPC_MAX_BATCH)
    return new CallFault(refusal('RPC_LIMIT', 'the batch is too long', { limit: RPC_MAX_BATCH }));
  return json;
}

const hasLongId = (request: unknown): request is JsonObject =>
  isObject(request) && typeof request.id === 'number' && !Number.isSafeInteger(request.id);

/** Strings, and numbers outside of them. */
const VALUES = /"(?:[^"\\]|\\.)*"|-?[0-9][-+.0-9eE]*/g;

/** Puts long ids back as they were written: read once more, with every number as a string. */
function keepIds(requests: readonly unknown[], text: string): void {
  const quoted = text.replace(VALUES, (value) => (value.startsWith('"') ? value : `"${value}"`));
  const written = [JSON.parse(quoted)].flat() as readonly JsonObject[];
  requests.forEach((request, i) => {
    if (hasLongId(request)) Object.assign(request, { id: new Written(String(written[i]?.id)) });
  });
}

interface Work {
  readonly table: Table;
  readonly context: CallContext & { readonly budget: Budget };
  readonly slices: Slices;
  readonly kind: RequestKind;
  /** When calls are refused whose turn has not come. A wait for memory postpones it. */
  untilMs: number;
}

/** Waits for the client's time and memory. Resolves with the refusal if one did not come. */
async function awaitTurn(work: Work): Promise<Fault | undefined> {
  const { context, slices, kind } = work;
  const { budget, claim } = context;
  for (let mustWait = slices.isFull() || !slices.isFree(); ; mustWait = !slices.isFree()) {
    if (mustWait && !(await slices.next(work.untilMs))) return budget.refusal();
    if (claim === undefined || claim.mayCall(kind)) return undefined;
    const sinceMs = budget.now();
    if (!(await slices.without(claim.waitToCall(kind))))
      return refusal('RPC_LIMIT', MEMORY_USED_UP, claim.describeLimit());
    work.untilMs += budget.now() - sinceMs;
  }
}

/** Starts all calls in order without waiting for each: a node may verify signatures together. */
async function startAll(
  work: Work,
  requests: readonly unknown[],
): Promise<readonly (ResponseBody | Promise<ResponseBody>)[]> {
  const { table, context, slices, kind } = work;
  const { claim } = context;
  let size = 0;
  const { maxReplyBytes = RPC_MAX_REPLY_BYTES } = table.options;
  const count = (text: Answer): ResponseBody => {
    if (text === undefined) return undefined;
    size += text.length;
    const body = size > MAX_TEXT_CHARS ? Buffer.from(text) : text;
    claim?.add(body.length);
    return body;
  };
  // Old blocks are answered after a wait, and may be as large as any.
  const checkLate = (request: unknown, text: Answer): Answer => {
    const method = methodOf(table, request);
    if (method?.isVital === true) return text;
    if (size > maxReplyBytes) return refuse(table, request, tooMuch(maxReplyBytes));
    if (claim === undefined || claim.mayKeep(text?.length ?? 0)) return text;
    // A client repeats a call that is refused with `retryAfterMs`, which only a read allows.
    const { limit, retryAfterMs } = claim.describeLimit();
    const data = { limit, ...(method?.scope === 'read' && { retryAfterMs }) };
    return refuse(table, request, refusal('RPC_LIMIT', MEMORY_USED_UP, data));
  };
  const countLate = (request: unknown, answer: Promise<Answer>): Promise<ResponseBody> => {
    claim?.add(PENDING_CALL_BYTES);
    return answer.then((text) => {
      claim?.add(-PENDING_CALL_BYTES);
      return count(checkLate(request, text));
    });
  };
  let why = slices.isFree() ? undefined : await awaitTurn(work);
  const started: (ResponseBody | Promise<ResponseBody>)[] = [];
  for (const request of requests) {
    if (size > maxReplyBytes) why ??= tooMuch(maxReplyBytes);
    if (why === undefined && (slices.isFull() || claim?.mayCall(kind) === false))
      why = await awaitTurn(work);
    else if (slices.isFull()) await slices.next(work.untilMs);
    const answer = why ? refuse(table, request, why) : performCall(table, request, context);
    started.push(answer instanceof Promise ? countLate(request, answer) : count(answer));
  }
  claim?.endCalls();
  // At once: who comes next in this turn of the loop is to see it.
  slices.end();
  table.options.onRequest?.(slices.spentMs);
  return started;
}

const tooMuch = (limit: number): Fault =>
  refusal('RPC_LIMIT', 'the responses to the batch are too large', { limit });

const methodOf = ({ methods }: Table, request: unknown): Method | undefined =>
  isObject(request) ? methods.get(request.method as string) : undefined;

function precedesReveal(table: Table, request: unknown): boolean {
  const method = methodOf(table, request);
  if (method?.precedesReveal === undefined) return method?.isVital === true;
  const { params } = request as JsonObject;
  return method.precedesReveal(isObject(params) ? params : {});
}

function refuse(table: Table, request: unknown, why: Fault): Answer {
  const name = methodOf(table, request) ? String((request as JsonObject).method) : '';
  table.options.onCall?.(name, 'RPC_LIMIT');
  const id = isObject(request) ? idOf(request) : null;
  return id === undefined ? undefined : faultText(id === BAD_ID ? null : id, why);
}

const BAD_ID: unique symbol = Symbol('bad id');

/** undefined: a notification. */
function idOf(request: JsonObject): CallId | undefined | typeof BAD_ID {
  if (!Object.hasOwn(request, 'id')) return undefined;
  const { id } = request;
  if (typeof id === 'string' || typeof id === 'number' || id === null) return id;
  return id instanceof Written ? id : BAD_ID;
}

interface Table {
  readonly methods: ReadonlyMap<string, Method>;
  readonly options: DispatchOptions;
}

function performCall(table: Table, request: unknown, context: CallContext) {
  if (!isObject(request)) return faultText(null, fault(INVALID_REQUEST, 'expected an object'));
  const given = idOf(request);
  const { jsonrpc, method: name, params } = request;
  const id: CallId = given === undefined || given === BAD_ID ? null : given;
  if (given === BAD_ID || jsonrpc !== '2.0' || typeof name !== 'string')
    return faultText(id, fault(INVALID_REQUEST, 'expected a JSON-RPC 2.0 request'));
  const answer = answerCall(table, { name, params, id }, context);
  if (given !== undefined) return answer;
  // A notification is carried out, but nobody is told.
  return typeof answer === 'string' ? undefined : answer.then(() => undefined);
}

interface Call {
  readonly name: string;
  readonly params: unknown;
  readonly id: CallId;
}

function answerCall(table: Table, call: Call, context: CallContext): string | Promise<string> {
  const { id, name } = call;
  const method = table.methods.get(name);
  const observe = (code: string): void => table.options.onCall?.(method ? name : '', code);
  const fail = (error: unknown): string => {
    const why = faultOf(error, (bug) => table.options.onBug?.(bug, name));
    observe(String(why.data?.code ?? why.code));
    return faultText(id, why);
  };
  const finish = (result: unknown): string => {
    const text = resultText(id, method?.print?.(result as never) ?? JSON.stringify(toJson(result)));
    observe('OK');
    return text;
  };
  try {
    const result = start(method, call, context);
    return result instanceof Promise ? result.then(finish).catch(fail) : finish(result);
  } catch (error) {
    return fail(error);
  }
}

/** A fault on its way to the answer. */
class CallFault extends Error {
  readonly fault: Fault;

  constructor(why: Fault) {
    super(why.message);
    this.fault = why;
  }
}

const badParams = (message: string, param?: string): CallFault =>
  new CallFault(fault(INVALID_PARAMS, message, param === undefined ? undefined : { param }));

function faultOf(error: unknown, onBug: (bug: unknown) => void): Fault {
  if (error instanceof CallFault) return error.fault;
  if (error instanceof ProtocolError) return refusal(error.code, error.message, error.data);
  onBug(error);
  return fault(INTERNAL_ERROR, 'internal error');
}

function start(method: Method | undefined, call: Call, context: CallContext): unknown {
  if (method === undefined) throw new CallFault(fault(METHOD_NOT_FOUND, 'unknown method'));
  if (!hasScope(context.session.scopes, method.scope))
    throw new ProtocolError('RPC_TOKEN', `the token lacks the scope ${method.scope}`, {
      scope: method.scope,
    });
  const params = call.params === undefined ? {} : call.params;
  if (!isObject(params)) throw badParams('params must be an object with the parameters by name');
  return method.call(context, method.quick?.(params) ?? checked(method, params));
}

function checked(method: Method, params: JsonObject): Record<string, unknown> {
  for (const name of Object.keys(params)) {
    if (!Object.hasOwn(method.params.shape, name))
      throw badParams('unknown parameter', name.slice(0, 64));
  }
  const parsed = method.params.safeParse(params);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const param = String(issue?.path[0] ?? '').slice(0, 64);
  throw badParams(issue?.message ?? 'invalid value', param);
}
