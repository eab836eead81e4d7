// Whether an answer is what the document of rpc.discover says of it, to a program that knows
// nothing else: no field that it does not tell of, none missing, each in its form.
import assert from 'node:assert/strict';
import { z } from 'zod';
import { openRpc, type Schema } from '../../src/methods/openrpc.js';
import { METHODS } from '../../src/methods/table.js';

interface Told {
  readonly name: string;
  readonly params: readonly { readonly name: string; required: boolean; schema: Schema }[];
  readonly result: { readonly schema: Schema };
}

/** Later versions may answer more fields; this one tells of all that it answers. */
const closed = (schema: Schema): Schema =>
  JSON.parse(JSON.stringify(schema), (_, part) =>
    part?.type === 'object' && part.properties !== undefined
      ? { ...part, additionalProperties: false }
      : part,
  ) as Schema;

export const formOf = (schema: Schema): z.ZodType => z.fromJSONSchema(closed(schema) as never);

type Forms = ReadonlyMap<string, { readonly question: z.ZodType; readonly answer: z.ZodType }>;

function createForms(): Forms {
  const { methods } = openRpc(METHODS) as { readonly methods: readonly Told[] };
  return new Map(
    methods.map(({ name, params, result }) => {
      const properties = Object.fromEntries(params.map((one) => [one.name, one.schema]));
      const required = params.filter((one) => one.required).map((one) => one.name);
      const question = formOf({ type: 'object', properties, required });
      return [name, { question, answer: formOf(result.schema) }];
    }),
  );
}

/** Created on first use, because many processes load this module and check no answer. */
let forms: Forms | undefined;

/** `json`: as a client gets it, whatever its token lets it see; to `params`, if they are given. */
export function assertFits(method: string, json: unknown, params: unknown = undefined): void {
  forms ??= createForms();
  const { question, answer } = forms.get(method) ?? assert.fail(`no method ${method}`);
  const asked = params === undefined ? undefined : question.safeParse(params);
  for (const { error } of [answer.safeParse(json), asked ?? {}])
    if (error !== undefined) assert.fail(`${method}: ${z.prettifyError(error)}`);
}
