// Whether the rules that a chain follows now have a kind of transaction: a command that sends
// several says so before the first.
import { ProtocolError } from '../../../core/src/errors.js';
import { findFirstVersion, supports } from '../../../core/src/rules.js';
import type { TxKind } from '../../../core/src/tx.js';
import type { Parameters } from './client.js';

export function hasKind({ version }: Parameters, kind: TxKind): boolean {
  return supports(Number(version ?? 1), kind);
}

/** Throws NOT_SUPPORTED. */
export function needKind({ parameters }: { readonly parameters: Parameters }, kind: TxKind): void {
  if (hasKind(parameters, kind)) return;
  const since = findFirstVersion(kind);
  throw new ProtocolError(
    'NOT_SUPPORTED',
    `the transaction was not sent: ${kind} needs rules version ${since}, but this chain ` +
      `follows version ${parameters.version}. Its validators can upgrade it: see busbar upgrade ` +
      '--help',
  );
}
