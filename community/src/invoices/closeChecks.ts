// What a close of any market checks last: that it issues what its preview showed, and that the
// treasurer has answered its questions (docs/operators/invoices.md).
import { toHex, utf8ToBytes } from '../../../core/src/bytes.js';
import { sha256 } from '../../../core/src/hash.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import type { Issued } from './issue.js';
import type { BillingFinding, Rehearsal } from './rehearsal.js';

const HASH_CHARS = 16;
const MAX_NAMED_MEMBERS = 10;
const MAX_NAMED_DOUBTS = 10;

/** Something that is allowed, but is usually a mistake. */
export interface Question {
  readonly kind: 'noAddress' | 'price' | 'exposed';
  readonly text: Explanation;
}

export interface CloseConsent {
  /** The `hash` of the preview that the treasurer saw. */
  readonly previewHash?: string | undefined;
  readonly allowNoAddress?: boolean | undefined;
  readonly allowUnusualPrices?: boolean | undefined;
  /** Publishes sums that show members' values, on a chain whose rules cannot withhold them. */
  readonly allowExposure?: boolean | undefined;
  /** Closes a prepaid market's run without waiting for the households' confirmation. */
  readonly allowUnconfirmed?: boolean | undefined;
}

/** It leaves out what changes by itself between preview and close: numbers, dates and balances. */
export function hashIssued(issued: readonly Issued[]): string {
  const hashes = issued.flatMap(({ documents }) =>
    documents.map(({ side, from, to, corrects, community, member, lines, vat, prepaidCents }) => {
      const parties = [community, { ...member, iban: '' }];
      const content = [side, from, to, corrects, parties, lines, vat, prepaidCents];
      return toHex(sha256(utf8ToBytes(writeTaggedJson(content))));
    }),
  );
  return toHex(sha256(utf8ToBytes(hashes.join('')))).slice(0, HASH_CHARS);
}

function askForAddresses(issued: readonly Issued[]): Question[] {
  const lacking = issued.filter(({ member }) => member.address.trim() === '');
  const all = [...new Map(lacking.map(({ member }) => [member.id, member.name])).values()];
  if (all.length === 0) return [];
  const names = all.slice(0, MAX_NAMED_MEMBERS).join(', ');
  const text = explain('errors.invoices.noAddress', { count: all.length, names });
  return [{ kind: 'noAddress', text }];
}

interface Result extends Pick<Rehearsal, 'issued' | 'doubts'> {
  readonly findings?: readonly Pick<BillingFinding, 'kind'>[];
}

export function listQuestions({ issued, doubts = [], findings = [] }: Result): Question[] {
  const text = explain('errors.priceDoubts.question', {
    doubts: doubts.slice(0, MAX_NAMED_DOUBTS),
  });
  return [
    ...askForAddresses(issued),
    ...(doubts.length > 0 ? [{ kind: 'price', text } as const] : []),
    ...(findings.some(({ kind }) => kind === 'exposed')
      ? [{ kind: 'exposed', text: explain('errors.invoices.exposed') } as const]
      : []),
  ];
}

/** Throws CONFLICT for another result than the preview's, and CHECK_FAILED for open questions. */
export function checkConsent(result: Result, consent: CloseConsent): void {
  if (consent.previewHash !== undefined && consent.previewHash !== hashIssued(result.issued))
    throw new ExplainedError('CONFLICT', explain('errors.invoices.previewOutdated'));
  const isAllowed = {
    noAddress: consent.allowNoAddress,
    price: consent.allowUnusualPrices,
    exposed: consent.allowExposure,
  };
  const open = listQuestions(result).filter(({ kind }) => isAllowed[kind] !== true);
  if (open.length === 0) return;
  const questions = open.map(({ text }) => text);
  throw new ExplainedError('CHECK_FAILED', explain('errors.invoices.unconfirmed', { questions }), {
    findings: [...new Set(open.map(({ kind }) => kind))].join(' '),
  });
}
