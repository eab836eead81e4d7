// The forms of the files in which a home saves a finding (light-clients 5.4).
import { toJson } from '../../../rpc/src/protocol/encode.js';
import { writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
export const FORK_FORM = 'busbar/fork/1';
export const AUDIT_FORM = 'busbar/audit/1';
export const TALLY_FORM = 'busbar/tally/1';

/** Also of a later release, or one that is cut short. */
export const isFindingText = (text: string): boolean =>
  /"form":\s*"busbar\/(fork|audit|tally)\//.test(text);

/** A failed check of the bills or of a tally, with the headers that lead to it. */
interface FailedCheck {
  readonly chainId: Uint8Array;
  readonly hops: readonly object[];
  readonly leaves: readonly object[];
  readonly input: object;
}

/** The content of the file from which `busbar verify` repeats the check. */
export const formatFinding = ({ chainId, hops, leaves, input }: FailedCheck): object => ({
  form: 'kind' in input ? TALLY_FORM : AUDIT_FORM,
  ...(toJson({ chainId, hops, leaves }) as object),
  input: writeTaggedJson(input),
});
