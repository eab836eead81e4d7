// A member's invoices and credit notes, the newest first, each with its PDF.
import type { JSX } from 'preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import { Section } from '../../../kit/section.js';
import { selectWords } from '../../../show/language.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { DocumentList } from '../billing/documents.js';

const words = selectWords(consolePart, 'membersDocuments');

export function MemberDocuments({ member }: { readonly member: number }): JSX.Element {
  const query = useQuery('billing_documents', { member });
  return (
    <Section title={words().title}>
      {query.data ? <DocumentList rows={query.data} /> : <Notice of={query} />}
      {query.data?.length === 0 && <p class="quiet">{words().empty}</p>}
    </Section>
  );
}
