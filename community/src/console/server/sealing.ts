// Seals the documents that an operator's action has issued, so that no route can forget it.
import { MINUTE_MS } from '../../../../core/src/time.js';
import { isSealDue, sealDocuments } from '../../billing/seals.js';
import { readSealVersion } from '../../invoices/sealTables.js';
import { checkNotDamaged } from '../../register/damage.js';
import type { OperatorContext, Route } from '../route.js';

const BOOK_SCOPES: readonly string[] = ['members', 'data', 'billing', 'bank'];

/** A stalled chain must not hold up every action. */
const RETRY_MS = 10 * MINUTE_MS;
let failed: { readonly version: string; readonly atMs: number } | undefined;

async function sealIfDue(office: OperatorContext): Promise<void> {
  if (!isSealDue(office.register)) return;
  const version = readSealVersion(office.register);
  if (failed?.version === version && performance.now() - failed.atMs < RETRY_MS) return;
  const failure = await sealDocuments(office);
  failed = failure && { version, atMs: performance.now() };
}

export async function runAndSeal(route: Route, context: OperatorContext, params: unknown) {
  if (route.describe === undefined) return route.run(context as never, params);
  // Checking the backup, and voting, stay possible.
  if (BOOK_SCOPES.includes(route.scope)) checkNotDamaged(context.register);
  // Long actions print and mail, and an upgrade or a restore leaves earlier documents unsealed.
  if (route.isLong === true) await sealIfDue(context);
  const result = await route.run(context as never, params);
  await sealIfDue(context);
  return result;
}
