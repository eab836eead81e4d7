// What `busbar verify` says last of a bill or an invoice: its audits, what a neighbour's node has,
// and the verdict with its exit status (docs/households/sharing-bill.md).
import {
  type Anchor,
  type Audit,
  confirmWithNode,
  type DatedAudit,
  dateAudits,
} from '../../../bills/src/document/audits.js';
import {
  decideVerdict,
  type Findings,
  type Trust,
  type Verdict,
} from '../../../bills/src/document/verify.js';
import { magnitude } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { supports } from '../../../core/src/rules.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { openClient } from '../../../operator/src/connection/client.js';
import { printLine, ReportedFailure } from '../../../platform/src/print.js';

export interface AskOptions {
  readonly rpc?: string;
  readonly token?: string;
  readonly json?: boolean;
}

/** `--json` lists all. */
const MAX_LISTED = 20;

export function printSome(label: string, lines: readonly string[]): void {
  for (const line of lines.slice(0, MAX_LISTED)) printLine(`${label.padEnd(11)}${line}`);
  if (lines.length > MAX_LISTED)
    printLine(`${label.padEnd(11)}and ${lines.length - MAX_LISTED} more; --json lists all`);
}

/** A file cannot know whether its amount is still open, so no verdict tells anybody to pay. */
export function describeIssued(cents: bigint, currency: string): string {
  const issued = `issued over ${printFixed(magnitude(cents), 2)} ${currency}`;
  return cents < 0n ? `${issued} in your favour` : issued;
}

export const NOT_KNOWN = formatEnglish(explain('errors.verify.notKnown'));

export interface Standing extends Pick<Findings, 'faults'> {
  /** Undefined on a chain whose rules have no signed audits. */
  readonly audits: readonly DatedAudit[] | undefined;
  /** The node that was asked, and its newest block. */
  readonly node?: { readonly url: string; readonly height: string };
}

/** Throws USAGE, what the node refuses, and as `confirmWithNode` does. */
export async function findStanding(
  { anchor, audits }: { readonly anchor: Anchor; readonly audits: readonly Audit[] },
  trust: Trust | undefined,
  { rpc, token }: AskOptions,
): Promise<Standing> {
  const known = trust !== undefined && 'genesis' in trust ? trust : undefined;
  const present = (all: readonly Audit[], { header }: Anchor['way']): Standing['audits'] => {
    if (trust === undefined || !supports(header.version, 'signAudit')) return undefined;
    return dateAudits(all, known?.community.aheadMs ?? '0');
  };
  if (rpc === undefined) return { faults: [], audits: present(audits, anchor.way) };
  if (known === undefined)
    throw new ProtocolError('USAGE', "--rpc needs --genesis FILE, to verify the node's answers");
  const client = openClient({ rpc, ...(token !== undefined && { token }) });
  const { tip, faults, ...found } = await confirmWithNode(client, anchor, known);
  const node = { url: rpc, height: String(tip.header.height) };
  return { faults, audits: present(found.audits, tip), node };
}

const count = (n: number, noun: string): string => `${n || 'no'} ${noun}${n === 1 ? '' : 's'}`;

export function printStanding({ audits, node, faults }: Standing): void {
  if (node !== undefined && faults.length === 0)
    printLine(`node       ${node.url} has it too, proved at block ${node.height}`);
  if (audits?.length === 0)
    printLine(
      node === undefined
        ? 'audit      none signed when this file was made; --rpc URL asks a node for a later one'
        : 'audit      none signed',
    );
  for (const { auditor, role, date, faults: found, unchecked } of audits ?? []) {
    const result = found === 0 ? 'no faults' : `FOUND ${count(found, 'fault')} in the books`;
    const open = unchecked === 0 ? '' : `, ${count(unchecked, 'matter')} not checked`;
    printLine(`audit      signed by ${auditor} (${role}) on ${date}: ${result}${open}`);
  }
}

export interface Outcome extends Findings {
  /** What the messages call the file. */
  readonly what: 'bill' | 'invoice';
  /** How many intervals differ from the member's own download. */
  readonly differing: number;
}

export const decideOutcome = (outcome: Outcome): Verdict =>
  outcome.differing > 0 ? 'invalid' : decideVerdict(outcome);

/** Returns for a valid file. Throws BAD_PROOF, CHECK_FAILED and PARTLY_VERIFIED. */
export function refuseUnlessValid(
  outcome: Omit<Outcome, 'faults'> & { readonly faults: readonly unknown[] },
  { json }: AskOptions,
): void {
  const { what, faults, unchecked, differing } = outcome;
  const Failure = json === true ? ReportedFailure : ProtocolError;
  const advice = 'ask your community for an explanation';
  if (faults.length > 0) throw new Failure('BAD_PROOF', `this ${what} is not valid; ${advice}`);
  if (differing > 0) {
    const where = count(differing, 'interval');
    throw new Failure('CHECK_FAILED', `this ${what} differs from your file in ${where}; ${advice}`);
  }
  const [first] = unchecked;
  if (first === undefined) return;
  const why = `this ${what} is only partly verified: ${formatEnglish(first)}`;
  throw new Failure('PARTLY_VERIFIED', why);
}
