// The dispatcher against the examples of the JSON-RPC 2.0 specification (section 7). This interface
// takes params by name only, so the examples with positional params are refused as such.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { AssertionFailure } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { RPC_MAX_BATCH, RPC_MAX_DEPTH } from '../../../core/src/limits.js';
import { createDispatch } from '../../src/server/dispatch.js';
import { type CallContext, type Methods } from '../../src/server/method.js';
import { freeBudget } from './fixture.js';

const seen: string[] = [];
const bugs: unknown[] = [];
const METHODS: Methods = {
  subtract: {
    scope: 'read',
    params: z.strictObject({ minuend: z.number(), subtrahend: z.number() }),
    call: (_, { minuend, subtrahend }) => Number(minuend) - Number(subtrahend),
  },
  update: {
    scope: 'read',
    params: z.strictObject({}),
    call: async () => {
      seen.push('update');
      return 'done';
    },
  },
  refuse: {
    scope: 'read',
    params: z.strictObject({}),
    call(): never {
      throw new ProtocolError('NOT_FOUND', 'nothing there', { height: '5' });
    },
  },
  break: {
    scope: 'operate',
    params: z.strictObject({}),
    call(): never {
      throw new AssertionFailure('secret of the program');
    },
  },
};

const budgets = { reads: freeBudget(), vital: freeBudget() };
const contextOf = (...scopes: string[]): CallContext =>
  ({
    session: { scopes: new Set(scopes), accounts: new Set(), ...budgets },
  }) as unknown as CallContext;
const context = contextOf('read');
const operator = contextOf('read', 'operate');
const dispatch = createDispatch({ methods: METHODS, onBug: (bug) => bugs.push(bug) });

async function ask(text: string, as = context): Promise<unknown> {
  const answer = await dispatch(text, as);
  return answer === undefined ? undefined : JSON.parse(String(answer));
}
const faultOf = (answer: unknown) => (answer as { error: { code: number } }).error.code;
const invalid = {
  jsonrpc: '2.0',
  id: null,
  error: { code: -32600, message: 'expected an object' },
};

test('call with named parameters, in any order', async () => {
  const one =
    '{"jsonrpc": "2.0", "method": "subtract", "params": {"subtrahend": 23, "minuend": 42},"id": 3}';
  assert.deepEqual(await ask(one), { jsonrpc: '2.0', result: '19', id: 3 });
  const other =
    '{"jsonrpc": "2.0", "method": "subtract", "params": {"minuend": 42, "subtrahend": 23},"id": 4}';
  assert.deepEqual(await ask(other), { jsonrpc: '2.0', result: '19', id: 4 });
});

test('positional parameters are invalid params', async () => {
  const answer = await ask('{"jsonrpc":"2.0","method":"subtract","params":[42,23],"id":1}');
  assert.equal(faultOf(answer), -32602);
});

test('a notification is done and not answered', async () => {
  seen.length = 0;
  assert.equal(await ask('{"jsonrpc": "2.0", "method": "update", "params": {}}'), undefined);
  assert.equal(await ask('{"jsonrpc": "2.0", "method": "foobar"}'), undefined);
  assert.equal(await ask('{"jsonrpc": "2.0", "method": "refuse"}'), undefined);
  assert.deepEqual(seen, ['update']);
});

test('call of a method that is not there', async () => {
  assert.deepEqual(await ask('{"jsonrpc": "2.0", "method": "foobar", "id": "1"}'), {
    jsonrpc: '2.0',
    error: { code: -32601, message: 'unknown method' },
    id: '1',
  });
  for (const name of ['toString', '__proto__', 'constructor'])
    assert.equal(faultOf(await ask(`{"jsonrpc":"2.0","method":"${name}","id":1}`)), -32601);
});

test('invalid JSON, also within a batch', async () => {
  for (const text of [
    '{"jsonrpc": "2.0", "method": "foobar, "params": "bar", "baz]',
    '[{"jsonrpc": "2.0", "method": "sum", "params": [1,2,4], "id": "1"},{"jsonrpc": "2.0","method"',
    '',
  ])
    assert.deepEqual(await ask(text), {
      jsonrpc: '2.0',
      id: null,
      error: { code: -32700, message: 'invalid JSON' },
    });
});

test('invalid request objects', async () => {
  assert.equal(faultOf(await ask('{"jsonrpc": "2.0", "method": 1, "params": "bar"}')), -32600);
  assert.equal(faultOf(await ask('{"method": "update", "id": 1}')), -32600);
  assert.equal(faultOf(await ask('{"jsonrpc":"2.0","method":"update","id":{"a":1}}')), -32600);
  assert.equal(faultOf(await ask('[]')), -32600);
  assert.deepEqual(await ask('[1]'), [invalid]);
  assert.deepEqual(await ask('[1,2,3]'), [invalid, invalid, invalid]);
});

test('a mixed batch', async () => {
  const answer = await ask(`[
    {"jsonrpc": "2.0", "method": "subtract", "params": {"minuend": 7, "subtrahend": 1}, "id": "1"},
    {"jsonrpc": "2.0", "method": "update"},
    {"foo": "boo"},
    {"jsonrpc": "2.0", "method": "foo.get", "params": {"name": "myself"}, "id": "5"},
    {"jsonrpc": "2.0", "method": "update", "id": "9"} ]`);
  assert.deepEqual(answer, [
    { jsonrpc: '2.0', result: '6', id: '1' },
    {
      jsonrpc: '2.0',
      id: null,
      error: { code: -32600, message: 'expected a JSON-RPC 2.0 request' },
    },
    { jsonrpc: '2.0', error: { code: -32601, message: 'unknown method' }, id: '5' },
    { jsonrpc: '2.0', result: 'done', id: '9' },
  ]);
});

test('a batch of notifications only is not answered', async () => {
  const text = '[{"jsonrpc":"2.0","method":"update"},{"jsonrpc":"2.0","method":"update"}]';
  assert.equal(await ask(text), undefined);
});

test('unknown parameters are refused by name', async () => {
  const call = '{"jsonrpc":"2.0","method":"update","params":{"colour":1},"id":1}';
  assert.deepEqual(await ask(call), {
    jsonrpc: '2.0',
    id: 1,
    error: { code: -32602, message: 'unknown parameter', data: { param: 'colour' } },
  });
  const proto = '{"jsonrpc":"2.0","method":"update","params":{"__proto__":1},"id":1}';
  assert.equal(faultOf(await ask(proto)), -32602);
});

test('a refusal has the code of the registry, a bug says nothing', async () => {
  assert.deepEqual(await ask('{"jsonrpc":"2.0","method":"refuse","id":1}'), {
    jsonrpc: '2.0',
    id: 1,
    error: { code: -32000, message: 'nothing there', data: { height: '5', code: 'NOT_FOUND' } },
  });
  bugs.length = 0;
  assert.deepEqual(await ask('{"jsonrpc":"2.0","method":"break","id":1}', operator), {
    jsonrpc: '2.0',
    id: 1,
    error: { code: -32603, message: 'internal error' },
  });
  assert.equal(bugs.length, 1);
});

test('an id comes back as it was sent, however long', async () => {
  const idOf = async (id: string, params = '{"minuend":1,"subtrahend":1}') => {
    const call = `{"method":"subtract","params":${params},"jsonrpc":"2.0","id":${id}}`;
    const answer = String(await dispatch(call, context));
    const [of = ''] = String(await dispatch(`[${call},${call}]`, context)).split('},{');
    const [one, first] = [answer, of].map((text) => /"id":(.*?),"(result|error)"/.exec(text)?.[1]);
    assert.equal(one, first);
    return one;
  };
  const ids = ['1766072343123456789', '-9007199254740993', '0.1', '1e400', '12345678901234567.50'];
  for (const id of [...ids, '7', '"1766072343123456789"', 'null', '"a\\"1"'])
    assert.equal(await idOf(id), id);
  const tricky = '{"x":"\\\\\\",\\"id\\":5,","y":[-1.5e+3,{"id":2}]}';
  assert.equal(await idOf('9007199254740993', tricky), '9007199254740993');
  const long = `{"x":"${'\\"y'.repeat(250_000)}"}`;
  assert.equal(await idOf('9007199254740993', long), '9007199254740993');
});

test('a scope that the token lacks', async () => {
  const answer = await ask('{"jsonrpc":"2.0","method":"break","id":1}');
  assert.deepEqual((answer as { error: { data: unknown } }).error.data, {
    scope: 'operate',
    code: 'RPC_TOKEN',
  });
});

test('limits of batch and depth', async () => {
  const calls = Array.from({ length: RPC_MAX_BATCH + 1 }, () => ({}));
  assert.equal(faultOf(await ask(JSON.stringify(calls))), -32000);
  assert.equal(((await ask(JSON.stringify(calls.slice(1)))) as unknown[]).length, RPC_MAX_BATCH);
  const deep = (n: number): string => `${'['.repeat(n)}${']'.repeat(n)}`;
  assert.equal(faultOf(await ask(deep(RPC_MAX_DEPTH + 2))), -32000);
  assert.equal(faultOf(await ask(deep(300_000))), -32000);
});

test('answers that come after a wait count towards the size of a batch', async () => {
  const small = createDispatch({ methods: METHODS, maxReplyBytes: 10 });
  const batch = [1, 2].map((id) => ({ jsonrpc: '2.0', method: 'update', id }));
  const [first, second] = JSON.parse(String(await small(JSON.stringify(batch), context)));
  assert.deepEqual([first.result, second.error.data.code], ['done', 'RPC_LIMIT']);
});
