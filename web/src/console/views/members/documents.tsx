// A member's invoices and credit notes, the newest first: one row for each run, which unfolds to
// its documents and what can be done with them.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Section } from '../../../kit/section.js';
import { selectWords } from '../../../show/language.js';
import { formatCents, formatDate } from '../../kit/format.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { DocumentList, MailBadge, PaymentBadge } from '../billing/documents.js';
import { type DocumentRow, isStanding, type Letter, listLetters } from '../billing/letters.js';

const words = selectWords(consolePart, 'membersDocuments');

const FIRST_RUNS = 3;

const listRunLetters = (rows: readonly DocumentRow[]): Letter[] =>
  [...new Set(rows.map(({ run }) => run))]
    .sort((a, b) => b - a)
    .flatMap((run) => listLetters(rows.filter((row) => row.run === run)));

const needsAttention = ({ state, mail }: Letter): boolean =>
  state === 'overdue' || mail === 'failed' || mail === 'uncertain';

function LetterRow({ letter }: { readonly letter: Letter }): JSX.Element {
  const { documents, grossCents } = letter;
  const numbers = documents.filter(isStanding).map(({ number }) => number);
  const date = documents.at(-1)?.date;
  return (
    <details class="member-letter">
      <summary>
        <span class="member-letter-text">
          {date && formatDate(date)} <small class="quiet">{numbers.join(', ')}</small>
          <span class="below">
            <PaymentBadge {...letter} /> <MailBadge {...letter} />
          </span>
        </span>
        <span class="member-letter-sum">{formatCents(grossCents)}</span>
      </summary>
      <DocumentList rows={documents} />
    </details>
  );
}

export function MemberDocuments({ member }: { readonly member: number }): JSX.Element {
  const query = useQuery('billing_documents', { member });
  const [limit, setLimit] = useState(FIRST_RUNS);
  const all = listRunLetters(query.data ?? []);
  const shown = all.filter((letter, place) => place < limit || needsAttention(letter));
  return (
    <Section title={words().title}>
      {query.data === undefined && <Notice of={query} />}
      {query.data?.length === 0 && <p class="quiet">{words().empty}</p>}
      {shown.map((letter) => (
        <LetterRow key={letter.documents[0]?.run} letter={letter} />
      ))}
      {shown.length < all.length && (
        <button type="button" class="soft" data-reads onClick={() => setLimit(Infinity)}>
          {words().all} ({all.length})
        </button>
      )}
    </Section>
  );
}
