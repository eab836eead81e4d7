// Submits a transaction for a command, and prints its outcome.
import { printAccount } from '../../../core/src/ids.js';
import type { TxKind } from '../../../core/src/tx.js';
import {
  type Actor,
  type NewTx,
  type SubmitOptions,
  submitTx,
} from '../../../operator/src/signing/submit.js';
import { formatMoney } from '../../../operator/src/connection/client.js';
import type { Submitted } from '../../../client/src/sending/delivery.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import { addGivenName } from '../../../operator/src/givenNames.js';

/** Many commands find the period themselves. */
function placeOf(body: { readonly market: string; readonly period?: bigint }) {
  const { market, period } = body;
  return {
    ...(market !== '' && { market }),
    ...(period !== undefined && { period: String(period) }),
  };
}

/** Hands in a transaction and prints what became of it, and what it is about. */
export async function submitAndPrint<K extends TxKind>(
  actor: Actor,
  tx: NewTx<K>,
  options: SubmitOptions,
): Promise<Submitted> {
  const done = await submitTx(actor, tx, options);
  const outcome = done.status === 'final' ? await tx.fetchOutcome?.(done.id) : undefined;
  const payment = ['transfer', 'issue', 'redeem'].includes(tx.kind) && {
    sum: formatMoney((tx.body as { amount: bigint }).amount, actor.scale),
  };
  const about = { ...placeOf(tx.body), ...tx.about, ...payment, ...outcome };
  const sender = printAccount(actor.account);
  if (options.json === true) printJson({ ...done, account: sender, sender, ...about });
  else {
    printLine(`${done.status}  ${done.id}${done.height ? `  in block ${done.height}` : ''}`);
    for (const [name, value] of Object.entries(about)) printLine(`${name} ${addGivenName(value)}`);
  }
  if (done.repeated)
    printDiagnostic(
      'This is the transaction of an earlier, equal command that had failed, so nothing is ' +
        'booked twice. If you meant a further one, run the command again.',
    );
  return done;
}
