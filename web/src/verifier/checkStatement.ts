// Checks a prepaid statement, as JSON or as a page. It runs in the worker.
import { checkStatement, type KnownGenesis } from '../../../bills/src/statement/check.js';
import { sealOf } from '../../../bills/src/statement/page.js';
import { pageFaults } from '../../../bills/src/statement/pageFaults.js';
import type { ProofContent } from './results.js';

export function checkStatementFile(
  { json, html }: { readonly json: unknown; readonly html: string | undefined },
  known: KnownGenesis,
): ProofContent {
  const checked = checkStatement(json, known);
  const shown = html === undefined ? [] : pageFaults(html, checked.statement, sealOf(checked));
  const faults = [...checked.faults, ...shown];
  return faults.length > 0
    ? { kind: 'refused', faults }
    : { kind: 'statement', statement: checked.proved };
}
