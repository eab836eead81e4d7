// Checks one dropped file with the code of `busbar verify`. It runs in the worker.
import { FAR_FUTURE, NEVER } from '../../../light/src/follow.js';
import { dateAudits } from '../../../bills/src/document/audits.js';
import type { DocumentInputs } from '../../../bills/src/document/verify.js';
import type { KnownGenesis } from '../../../bills/src/statement/check.js';
import { knownGenesis } from '../../../bills/src/statement/known.js';
import {
  type CheckedPdf,
  type OpenedPdf,
  openPdf,
  verifyOpenedPdf,
} from '../../../community/src/invoicePdf/redraw.js';
import { isFindingText } from '../../../client/src/verify/findingForms.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { explain } from '../../../messages/src/explanation.js';
import { type GenesisOptions, readGenesis } from '../../../state/src/genesis/genesis.js';
import { checkProofs, isProofText } from './checkProofs.js';
import { checkDownload } from './checkDownload.js';
import { checkFinding } from './checkFinding.js';
import type { Community, Result, Task } from './results.js';

/** As in `busbar verify`. A year's invoice of ten metering points has about 2 MB. */
const MAX_PDF_BYTES = 16 << 20;
const MAX_GENESIS_BYTES = 64 << 20;

interface Trusted {
  readonly community: Community;
  readonly known: KnownGenesis;
}

/** Undefined for a text that is no genesis file of a format that this release knows. */
function openGenesis(text: string, options: GenesisOptions = {}): Trusted | undefined {
  try {
    const genesis = readGenesis(JSON.parse(text), options);
    const community = { chainId: toHex(genesis.chainId), name: genesis.name, genesis: text };
    // The verdict must not depend on the clock of the member's device.
    return { community, known: knownGenesis(genesis, FAR_FUTURE) };
  } catch (error) {
    if (error instanceof ProtocolError || error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Any invoice can name any chain; only that chain's genesis file shows whether it is true. */
function findTrust({ genesis, seal, proof }: DocumentInputs, task: Task): Trusted | undefined {
  if (genesis !== undefined) {
    const trusted = openGenesis(genesis);
    if (trusted !== undefined) return trusted;
    throw new ProtocolError('FILE_FORMAT', "the invoice's genesis file is damaged");
  }
  const named = seal ?? (proof?.kind === 'bill' ? proof.bill.invoice : proof?.statement.community);
  const found = task.communities.find(({ chainId }) => chainId === named?.chainId);
  return found && openGenesis(found.genesis, { checkedBefore: found.chainId });
}

/** Where validators have left, the command asks for a trusted header, which a member cannot get. */
async function verifyAtAnyAge(opened: OpenedPdf, known?: KnownGenesis): Promise<CheckedPdf> {
  try {
    return await verifyOpenedPdf(opened, known);
  } catch (error) {
    if (!(known && error instanceof ProtocolError && error.code === 'TRUST_EXPIRED')) throw error;
    const checked = await verifyOpenedPdf(opened, { ...known, trustingPeriodMs: Number(NEVER) });
    const unchecked = [...checked.unchecked, explain('errors.verify.formerValidators')];
    return { ...checked, unchecked };
  }
}

async function checkPdf(task: Task): Promise<Result> {
  if (task.file.size > MAX_PDF_BYTES) return { kind: 'obstacle', cause: 'tooLarge' };
  const opened = await openPdf(new Uint8Array(await task.file.arrayBuffer()));
  if (opened === 'foreign') return { kind: 'forgery', cause: opened };
  if (opened === 'template1') return { kind: 'obstacle', cause: opened };
  const trusted = findTrust(opened.inputs, task);
  const checked = await verifyAtAnyAge(opened, trusted?.known);
  const { document, faults, unchecked, limits, sums, notes, cancelledBy, history } = checked;
  const { header } = checked.anchor.way;
  return {
    kind: 'invoice',
    document,
    faults,
    unchecked,
    limits,
    sums,
    notes,
    cancelledBy,
    history,
    chainId: toHex(header.chainId),
    community: trusted?.community,
    printedMs: Number(header.time),
    notices: checked.bill?.notices ?? [],
    audits: trusted ? dateAudits(checked.audits, trusted.known.community.aheadMs) : [],
    account: checked.statement?.proved.account,
  };
}

async function checkText(task: Task): Promise<Result> {
  const { file, communities } = task;
  if (file.size > MAX_GENESIS_BYTES) return { kind: 'obstacle', cause: 'tooLarge' };
  const text = await file.text();
  if (isFindingText(text)) return checkFinding(text, communities);
  const community = openGenesis(text)?.community;
  if (community !== undefined) return { kind: 'genesis', community };
  if (isProofText(text)) return checkProofs(text, communities);
  if (/"busbar-(bill|statement|proof)\//.test(text))
    return { kind: 'obstacle', cause: 'statement' };
  const isGenesis = /^\s*\{/.test(text) && text.includes('"validators"');
  return isGenesis ? { kind: 'obstacle', cause: 'badGenesis' } : checkDownload(task);
}

function describeError(error: unknown): Result {
  // A folder, or a file that was moved since it was chosen.
  if (error instanceof DOMException) return { kind: 'obstacle', cause: 'unreadable' };
  if (!(error instanceof ProtocolError)) return { kind: 'obstacle', cause: 'failed' };
  if (error.code === 'UNKNOWN_TEMPLATE' || error.code === 'UNKNOWN_VERSION')
    return { kind: 'obstacle', cause: 'newer' };
  if (error.code === 'TOO_LARGE') return { kind: 'obstacle', cause: 'tooLarge' };
  return { kind: 'forgery', cause: error.code === 'FILE_FORMAT' ? 'damaged' : 'unsigned' };
}

/** Never rejects. */
export async function checkFile(task: Task): Promise<Result> {
  try {
    const start = await task.file.slice(0, 5).text();
    if (start === '') return { kind: 'obstacle', cause: 'empty' };
    return await (start === '%PDF-' ? checkPdf(task) : checkText(task));
  } catch (error) {
    return describeError(error);
  }
}
