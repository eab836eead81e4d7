// `busbar status`, `busbar why`: what a node says of itself.
import type { Command } from 'commander';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { type NodeOptions, openClient } from '../../../operator/src/connection/client.js';
import { hasStopped, readDiagnosis } from '../../../operator/src/doctor/diagnosis.js';
import { printJson, printLine, ReportedFailure } from '../../../platform/src/print.js';
import { withNode } from '../options/node.js';

interface StatusOptions extends NodeOptions {
  readonly json?: boolean;
}

const EXIT_HELP = `
Exit status: 0 if the node gets blocks or is catching up; 1 if the chain has halted, or the node is
cut off, cannot catch up, or does not respond.
`;

export function register(program: Command): void {
  withNode(program.command('status'))
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', `${EXIT_HELP}\nExample:\n  $ busbar status --dir ./net --node v1`)
    .action(status);
  withNode(program.command('why'))
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', `${EXIT_HELP}\nExample:\n  $ busbar why --dir ./net --node v1`)
    .action(why);
}

/** Where the cause is, and what to do. */
const WHY = ': run busbar why for details';

async function status(options: StatusOptions): Promise<void> {
  const s = await openClient(options).call('node_status', {});
  if (options.json === true) printJson(s);
  else await printStatus(s, options);
  if (hasStopped(s.trouble, s.degraded))
    throw new ReportedFailure('CHECK_FAILED', `no blocks reach this node (${s.trouble})${WHY}`);
}

async function printStatus(s: ResultOf<'node_status'>, options: StatusOptions): Promise<void> {
  printLine(`${s.name} (${s.roles.join(', ')}) ${s.version}`);
  printLine(`chain      ${s.chainId}`);
  printLine(`final      ${s.height.final}  ${s.finalHash}`);
  printLine(`confirmed  ${s.height.confirmed}`);
  printLine(`state      ${s.stateRoot}`);
  printLine(`rules      ${rulesText(s.rules)}`);
  printLine(`layout     ${s.layout}`);
  printLine(`time       ${new Date(Number(s.time)).toISOString()}`);
  await printFirstBlock(options);
  printLine(`peers      ${s.peers}${s.syncing ? '  catching up' : ''}`);
  if (s.snapshotSync !== undefined) {
    const { step, done, total, code } = s.snapshotSync;
    printLine(`snapshot   ${step}: ${done} of ${total}${code === undefined ? '' : WHY}`);
  }
  if (s.clockOffsetMs !== null) printLine(`clock      ${s.clockOffsetMs} ms ahead of its peers`);
  if (s.centresAway !== undefined) printLine(`away       ${s.centresAway.join(', ')}${WHY}`);
  if (s.votes !== '0')
    printLine(`votes      ${s.votes} awaited from this validator: run busbar changes`);
  if (s.trouble !== undefined) printLine(`trouble    ${s.trouble}${WHY}`);
  if (s.degraded.length > 0) printLine(`degraded   ${s.degraded.join(', ')}${WHY}`);
}

/** Prints nothing for a node that has all events. */
async function printFirstBlock(options: StatusOptions): Promise<void> {
  const kept = await openClient(options).call('chain_retention', {});
  if (kept.firstHeight === '1') return;
  const time = new Date(Number(kept.firstTime)).toISOString();
  printLine(`history    from block ${kept.firstHeight}, ${time}`);
}

function rulesText({ version, next }: ResultOf<'node_status'>['rules']): string {
  const ahead = next === null ? '' : `; version ${next.version} from height ${next.height} on`;
  return `version ${version}${ahead}`;
}

/** In a halt, only a round that has begun says anything; an idle node has not tried yet. */
const IN_ROUND = /^(proposal|execution|committeeCertificate|prevotes|precommits|block)$/;

async function why(options: StatusOptions): Promise<void> {
  const result = await openClient(options).call('node_why', {});
  if (options.json === true) printJson(result);
  else await printWhy(result, options);
  if (readDiagnosis(result).isStopped)
    throw new ReportedFailure('CHECK_FAILED', 'no blocks reach this node: see the causes above');
}

async function printWhy(result: ResultOf<'node_why'>, options: StatusOptions): Promise<void> {
  const { isStopped, summary, causes } = readDiagnosis(result);
  printLine(summary);
  await printFirstBlock(options);
  // The last of the node's causes says what consensus waits for.
  const waiting = result.causes.slice(-1).filter(({ code }) => !isStopped || IN_ROUND.test(code));
  for (const { code, detail } of [...causes, ...waiting]) printLine(`  ${code}: ${detail}`);
  for (const { detail } of result.notes ?? []) printLine(`note: ${detail}`);
}
