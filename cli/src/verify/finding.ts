// `busbar verify` for the file that a home saves with an alarm.
import { describeDifference, type Units } from '../../../client/src/audit/sentences.js';
import { AUDIT_FORM, FORK_FORM, TALLY_FORM } from '../../../client/src/verify/findingForms.js';
import { finding, type Repeated, repeatFinding } from '../../../client/src/verify/findings.js';
import type { OwnGenesis } from '../../../operator/src/connection/ownGenesis.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printJson, printLine, ReportedFailure } from '../../../platform/src/print.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';

export const isFinding = (json: unknown): boolean =>
  [AUDIT_FORM, TALLY_FORM, FORK_FORM].includes(String((json as { form?: unknown } | null)?.form));

function describe(found: Repeated, units: Units): { isConfirmed: boolean; lines: string[] } {
  const { height } = found.signed.header;
  if (found.kind === 'bill') {
    const lines = found.differences.map((one) => {
      const basis = one.isByOwnNotes
        ? "by the home's own notes, which nobody has signed"
        : "by signed data and the node's lists";
      return `  ${describeDifference(one, units)} (${basis})`;
    });
    const isConfirmed = lines.length > 0;
    const title = isConfirmed
      ? `The home's check of ${found.account} at block ${height} finds these differences again:`
      : `Not confirmed: this file shows no difference in the bills of ${found.account}.`;
    return { isConfirmed, lines: [title, ...lines] };
  }
  const { isConfirmed, kind } = found;
  const own = found.own.header.height;
  const confirmed =
    kind === 'fork'
      ? `The validators have signed two histories: this chain, up to block ${height}, lacks ` +
        `the block ${own} that they signed before.`
      : `Blocks were lost: the validators signed block ${own}, and then a block ${height} ` +
        'with a later time.';
  const open =
    `Not confirmed: the blocks ${own} and ${height} are signed, but this file shows no ` +
    'contradiction between them. The node may only have been behind.';
  return { isConfirmed, lines: [isConfirmed ? confirmed : open] };
}

/** A confirmed finding ends with CONFLICT or CHECK_FAILED, as a file with a wrong bill does. */
export async function reportFinding(
  { file, json }: { readonly file: string; readonly json: unknown },
  known: OwnGenesis,
  asJson: boolean,
): Promise<void> {
  const parsed = finding.safeParse(json);
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    throw new ProtocolError('FILE_FORMAT', `${file}: ${issue?.path.join('.')}: ${issue?.message}`);
  }
  const found = await repeatFinding(parsed.data, known);
  const { currency, chain, statement } = known;
  const wallAt = (chainMs: number): number => chainMs + Number(statement.community.aheadMs);
  const { isConfirmed, lines } = describe(found, {
    currency,
    priceDecimals: chain.priceDecimals,
    wallAt,
  });
  const block = { height: found.signed.header.height, hash: toHex(found.signed.hash) };
  const differences = found.kind === 'bill' ? found.differences : [];
  if (asJson) printJson(toJson({ finding: found.kind, repeated: isConfirmed, block, differences }));
  else for (const line of lines) printLine(line);
  if (!isConfirmed) return;
  throw new (asJson ? ReportedFailure : ProtocolError)(
    found.kind === 'bill' ? 'CHECK_FAILED' : 'CONFLICT',
    'the file is intact, and the check finds the same fault as the home. ' +
      'Show this file to the operator and to your neighbours',
  );
}
