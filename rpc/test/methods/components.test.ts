// rpc.discover with `components`: the same interface, with names for code generators.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Schema } from '../../src/methods/openrpc.js';
import { fixture } from '../server/fixture.js';

test('components change no meaning, and a title names one schema', async (t) => {
  const { server, ask } = await fixture();
  t.after(() => server.close());
  const inline = (await ask('rpc.discover')).result;
  assert.doesNotMatch(JSON.stringify(inline), /"\$ref"/);
  const { components, ...named } = (await ask('rpc.discover', { components: true })).result as {
    readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
  };
  const titles = new Map<string, string>();
  const expand = (_: string, value: Schema | null): unknown => {
    const name = value?.$ref?.replace('#/components/schemas/', '');
    const schema = name === undefined ? value : components.schemas[name];
    if (typeof schema?.type !== 'string' && schema?.anyOf === undefined && !schema?.title)
      return schema;
    const { title = '', ...rest } = schema;
    // `info` has a title, and a field may be called so.
    if (typeof title !== 'string' || title === 'Busbar') return schema;
    assert.match(title, /^[A-Z][A-Za-z0-9]+$/);
    assert.equal(titles.get(title) ?? JSON.stringify(rest), JSON.stringify(rest), title);
    titles.set(title, JSON.stringify(rest));
    return rest;
  };
  assert.deepEqual(JSON.parse(JSON.stringify(named, expand)), inline);
  for (const name of ['AccountGetResult', 'AccountGetResultCreditValue', 'StateAt'])
    assert.ok(name in components.schemas, name);
  assert.ok(titles.has('AccountGetParamAccount'));
});
