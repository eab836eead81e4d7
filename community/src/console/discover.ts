// The OpenRPC document of the console's API, from the table that serves it.
import { fileURLToPath } from 'node:url';
import type { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import {
  createDocument,
  describeParams,
  discoverParams,
  REFUSAL,
  type Schema,
} from '../../../rpc/src/methods/openrpc.js';
import type { Route } from './route.js';
import { ROUTES } from './routeTable.js';

export { discoverParams };

/** The title of the schema of every result that is a file. */
export const FILE_LINK = 'FileLink';

const DESCRIPTION =
  'Parameters are passed by name. Amounts are exact: a field whose name ends in Cents, Wh or Ppm ' +
  'is in that unit, and any other amount names its unit in its description. Only methods with ' +
  'x-stable keep their parameters and results in later releases. Errors have a code in data.code.';

/** The routes that a token can call. */
export const listPublicRoutes = (): (readonly [string, Route])[] =>
  Object.entries<Route>(ROUTES).filter(([, { scope }]) => scope !== 'page');

function describeAccess({ scope, describe, isExport, needsPassword, needsNoScope }: Route): string {
  if (needsNoScope) return 'Scope: any.';
  const isReading = describe === undefined || isExport === true;
  const scopes = isReading && scope !== 'read' ? `\`${scope}\` or \`read\`` : `\`${scope}\``;
  if (!needsPassword) return `Scope: ${scopes}.`;
  const when = needsPassword === true ? '' : ', for some parameters,';
  return `Scope: ${scopes} and${when} \`sensitive\`.`;
}

type Schemas = Readonly<Record<string, Schema>>;

let resultSchemas: Schemas | undefined;

/** By method. The build derives them from the types of the routes (tools/consoleApi). */
export function readResultSchemas(): Schemas {
  const file = fileURLToPath(import.meta.resolve('#resultSchemas'));
  resultSchemas ??= JSON.parse(readTextFile(file)) as Schemas;
  return resultSchemas;
}

export function describeMethods(results: Schemas = readResultSchemas()) {
  return listPublicRoutes().map(([name, route]) => ({
    name,
    summary: route.summary,
    description: describeAccess(route),
    tags: [{ name: route.scope }] as const,
    paramStructure: 'by-name',
    params: describeParams(route),
    result: {
      name: 'result',
      schema: present(results[name], `${name} has a schema: run npm run build`),
    },
    errors: [REFUSAL],
    'x-stable': route.isStable === true,
    'x-long': route.isLong === true,
  }));
}

export type ConsoleMethod = ReturnType<typeof describeMethods>[number];

export const describeConsole = (options: z.output<typeof discoverParams>): unknown =>
  createDocument({ title: 'Busbar console', description: DESCRIPTION }, describeMethods(), options);
