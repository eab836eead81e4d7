// Checks the parameters of a request, and names the field of a form that is wrong.
import { z } from 'zod';
import { explainIssueCause } from '../../../../formats/src/files/schemaIssue.js';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { ProtocolError } from '../../../../core/src/errors.js';

const MAX_PARAM_CHARS = 100;

function explainParams(issue: z.core.$ZodIssue): ExplainedError {
  const field = explain('errors.console.field', {
    path: issue.path.join('.') || 'request',
    name: String(issue.path.findLast((step) => typeof step === 'string') ?? 'request'),
  });
  const why = explainIssueCause(issue);
  const unknown = issue.code === 'unrecognized_keys' ? issue.keys.slice(0, 1) : [];
  const param = [...issue.path, ...unknown].join('.').slice(0, MAX_PARAM_CHARS);
  const explanation = explain('errors.console.invalidField', { field, why });
  return new ExplainedError('USAGE', explanation, { param });
}

/** Throws USAGE. */
export function parseParams<Form extends z.ZodType>(form: Form, params: unknown): z.output<Form> {
  const parsed = form.safeParse(params, { reportInput: true });
  if (parsed.success) return parsed.data;
  throw explainParams(parsed.error.issues[0] as z.core.$ZodIssue);
}

/** The integer in the type that the schema may expect. */
function convertInteger(issue: z.core.$ZodIssue, value: unknown): bigint | number | undefined {
  const isText = typeof value === 'string' && /^-?\d{1,40}$/.test(value);
  if (issue.code === 'invalid_type' && issue.expected === 'bigint')
    return isText || Number.isSafeInteger(value) ? BigInt(value as string) : undefined;
  return isText && Number.isSafeInteger(Number(value)) ? Number(value) : undefined;
}

function findDescription(form: unknown, path: readonly PropertyKey[]): string | undefined {
  if (!(form instanceof z.ZodType)) return undefined;
  const [step, ...rest] = path;
  if (step === undefined && form.description !== undefined) return form.description;
  if ('innerType' in form.def) return findDescription(form.def.innerType, path);
  if (form instanceof z.ZodArray) return findDescription(form.element, rest);
  return form instanceof z.ZodObject ? findDescription(form.shape[String(step)], rest) : undefined;
}

/** For plain JSON, in which an integer is a number or a decimal string. Throws USAGE. */
export function parsePlainParams<Form extends z.ZodType>(
  form: Form,
  given: object,
): z.output<Form> {
  type Parent = Record<PropertyKey, unknown> | undefined;
  const listIssues = () => form.safeParse(given).error?.issues ?? [];
  const undoByPath = new Map<string, () => void>();
  for (const issue of listIssues()) {
    const [steps, key = ''] = [issue.path.slice(0, -1), issue.path.at(-1)];
    const parent = steps.reduce((inner, step) => inner?.[step] as Parent, given as Parent);
    const before = parent?.[key];
    const value = convertInteger(issue, before);
    if (parent === undefined || value === undefined) continue;
    parent[key] = value;
    // The issue of a union or a choice does not say whether a number would fit, so it is tried.
    if (issue.code !== 'invalid_type')
      undoByPath.set(issue.path.join('.'), () => Object.assign(parent, { [key]: before }));
  }
  if (undoByPath.size > 0) for (const { path } of listIssues()) undoByPath.get(path.join('.'))?.();
  const parsed = form.safeParse(given, { reportInput: true });
  if (parsed.success) return parsed.data;
  const issue = parsed.error.issues[0] as z.core.$ZodIssue;
  const error = explainParams(issue);
  // A script sees no label beside the field, so it gets the description, with the unit and scale.
  const about = issue.path.length === 0 ? undefined : findDescription(form, issue.path);
  throw about ? new ProtocolError(error.code, `${error.message}. ${about}`, error.data) : error;
}
