// What all proposals to the validators have in common (consensus 8.5): the key of the node that the
// options name signs, and who proposes learns what has to happen next.
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import type { TxKind } from '../../../core/src/tx.js';
import { SHOWN_DIGITS } from '../../../operator/src/governance/changeList.js';
import { centreKeyIn, ownNode } from '../../../operator/src/connection/ownNode.js';
import { confirmed } from '../../../platform/src/askLine.js';
import { printDiagnostic, printJson, printLine } from '../../../platform/src/print.js';
import {
  type Actor,
  type NewTx,
  openActor,
  type SubmitOptions,
} from '../../../operator/src/signing/submit.js';
import { submitAndPrint } from '../printing/submit.js';

/** To act as the node that the options name; in the folder of a network, as its centre. */
export function openNode(options: SubmitOptions): Promise<Actor> {
  const key = options.key ?? ownNode(options)?.key ?? centreKeyIn(options);
  return openActor({ ...options, ...(key !== undefined && { key }) });
}

/** Hands it in, and says what it is about and whose approval it takes. */
export async function propose<K extends TxKind>(
  actor: Actor,
  tx: NewTx<K>,
  options: SubmitOptions,
): Promise<void> {
  const { id } = await submitAndPrint(actor, tx, options);
  printDiagnostic(await describeNextStep(actor, id));
}

/** Says what is about to be proposed and asks, unless --yes was given. Throws USAGE. */
export async function confirmProposal(
  summary: string,
  { yes }: { readonly yes?: boolean },
): Promise<void> {
  if (yes === true) return;
  for (const line of summary.split('\n')) printDiagnostic(line);
  if ((await confirmed('Type yes to propose this: ')) !== true)
    throw new ProtocolError('USAGE', 'nothing was proposed: type yes, or give --yes');
}

export interface PreviewOptions extends SubmitOptions {
  readonly dryRun?: boolean;
  readonly ask?: boolean;
  readonly yes?: boolean;
}

/** The output of --dry-run. */
export function printUnsent(
  preview: Readonly<Record<string, string>>,
  options: PreviewOptions,
): void {
  if (options.json === true) return printJson({ status: 'not sent', ...preview });
  printLine('not sent');
  for (const [name, value] of Object.entries(preview)) printLine(`${name} ${value}`);
}

/** Sends a proposal for a market. With --ask, it shows the proposal and asks first. */
export async function previewAndPropose<K extends 'terms' | 'closeMarket' | 'withdrawTerms'>(
  actor: Actor,
  tx: NewTx<K>,
  options: PreviewOptions,
): Promise<void> {
  const preview = { market: tx.body.market, period: String(tx.body.period), ...tx.about };
  const lines = Object.entries(preview).map(([name, value]) => `${name} ${value}`);
  if (options.dryRun === true) return printUnsent(preview, options);
  if (options.ask === true) {
    printDiagnostic('Proposing:');
    for (const line of lines) printDiagnostic(`  ${line}`);
  }
  if (options.ask === true && (await confirmed('Type yes to send the proposal: ')) !== true)
    throw new ProtocolError(
      'USAGE',
      'the proposal was not sent: type yes at a terminal, or leave out --ask',
    );
  await propose(actor, tx, options).catch((error: unknown) => {
    if (tx.kind !== 'terms' || !(error instanceof ProtocolError) || error.code !== 'NOT_FOUND')
      throw error;
    throw new ProtocolError(
      'NOT_FOUND',
      'the chain has no feeder: have one approved first with busbar grid feeder, or open the ' +
        'market with --module security=off',
    );
  });
}

/** A validator approves what it proposes. */
export async function describeNextStep({ client, account }: Actor, id: string): Promise<string> {
  const { quorum } = await client.call('chain_changes', { open: true });
  const { validators } = await client.call('chain_validators', {});
  const own = validators.some((one) => one.id === printAccount(account)) ? 1n : 0n;
  const missing = BigInt(quorum) - own;
  if (missing === 0n) return 'The proposal needs no further approval.';
  const who = missing === 1n ? 'one more validator' : `${missing} more validators`;
  const also = `busbar approve ${id.slice(0, SHOWN_DIGITS)}`;
  return `The proposal needs the approval of ${who}: ${also}. See busbar changes for the votes.`;
}
