// Checks a result of the console's API against the schema that `rpc.discover` publishes for it.
import assert from 'node:assert/strict';
import { z } from 'zod';
import { formOf } from '../../rpc/test/methods/fits.js';
import { readResultSchemas } from '../src/console/discover.js';

const forms = new Map<string, z.ZodType>();

/** A field that the schema does not name fails too. */
export function assertPublishedResult(method: string, json: unknown): void {
  const schema = readResultSchemas()[method];
  assert.ok(schema, `${method} has no schema: npm run build`);
  const form = forms.get(method) ?? formOf(schema);
  forms.set(method, form);
  const { error } = form.safeParse(json);
  if (error) assert.fail(`${method} differs from its schema:\n${z.prettifyError(error)}`);
}
