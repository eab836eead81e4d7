// Completes the check of a bill or a PDF with what this page's node has, for the page to show.
import { confirmWithNode, dateAudits } from '../../../bills/src/document/audits.js';
import { type CheckedDocument, describeUnproved } from '../../../bills/src/document/verify.js';
import { localiseNotice, type Notice } from '../../../bills/src/sharing/notices.js';
import type { Caller } from '../../../bills/src/statement/build.js';
import type { KnownGenesis } from '../../../bills/src/statement/check.js';
import type { Language } from '../../../bills/src/statement/words.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { supports } from '../../../core/src/rules.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { BillVerdict } from './messages.js';

export interface Asking {
  readonly known: KnownGenesis;
  readonly language: Language;
  readonly node: Caller;
}

export function refuseFile(why: ProtocolError | Explanation): BillVerdict {
  const fault =
    why instanceof ProtocolError
      ? explain('errors.common.untranslated', { code: why.code, text: why.message })
      : why;
  return { summary: '', faults: [fault], unchecked: [], limits: [], notices: [] };
}

interface Checked extends Omit<CheckedDocument, 'bill' | 'statement'> {
  readonly summary: string;
  readonly notices: readonly Notice[];
}

export async function createVerdict(checked: Checked, asking: Asking): Promise<BillVerdict> {
  const { known, language, node } = asking;
  const { summary, faults, unchecked, cancelledBy, anchor } = checked;
  const standing = cancelledBy
    ? explain('errors.verify.cancelled', cancelledBy)
    : explain('errors.verify.notKnown');
  const sum = unchecked.length > 0 ? describeUnproved(checked.sums) : undefined;
  const limits = [...(sum ? [sum] : []), standing, ...checked.limits, ...checked.notes];
  const notices = checked.notices.map((notice) => localiseNotice(notice, language));
  const verdict = { summary, faults, unchecked, limits, notices };
  if (faults.length > 0) return verdict;
  // The file's own proofs decide, so the verdict stands without the node.
  const confirmed = await confirmWithNode(node, anchor, known).catch((error: unknown) => {
    if (!(error instanceof ProtocolError)) throw error;
  });
  const { header } = confirmed?.tip ?? anchor.way;
  const audits = dateAudits((confirmed ?? checked).audits, known.community.aheadMs);
  return {
    ...verdict,
    faults: confirmed?.faults ?? [],
    isConfirmed: confirmed !== undefined,
    audits: supports(header.version, 'signAudit') ? audits : undefined,
  };
}
