// What the check of the books has found, at the top of the page until the member dismisses it.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ShieldAlert } from 'lucide-preact';
import { fillMessage } from '../../../messages/src/lookup.js';
import { memberPart } from '../../../messages/generated/member.js';
import { Explained } from '../console/kit/explained.js';
import { formatCents, formatDate, formatTime } from '../console/kit/format.js';
import { Sheet } from '../kit/sheet.js';
import { selectWords } from '../show/language.js';
import { acceptBooks, type Home, report, saveEvidence } from './books.js';
import { type Finding, isLostHistory, isWarning, listOpenFindings } from './check/memory.js';

const words = selectWords(memberPart, 'findings');

type Message = string | ((values: object) => string);

export function FindingText({ finding }: { readonly finding: Finding }): JSX.Element {
  const { kind, invoice, foundMs, accounts, details = [] } = finding;
  const facts =
    invoice && `${formatDate(invoice.date)}, ${formatCents(BigInt(invoice.grossCents))}`;
  const values = { invoice: `${invoice?.number} (${facts})`, ...accounts };
  return (
    <>
      {fillMessage(words()[kind] as Message, values)}{' '}
      {details.map((text) => (
        <span key={JSON.stringify(text)} class="below">
          <Explained text={text} />
        </span>
      ))}
      <small class="when">{formatTime(foundMs)}</small>
    </>
  );
}

const PATIENCE_MS = 30_000;

/** Without `home`, the link does not work, and the findings are shown all the same. */
export function Findings({ home }: { readonly home?: Home | undefined }): JSX.Element | null {
  const [isAsking, ask] = useState(false);
  const [isPatient, setPatient] = useState(home?.isSharing === true);
  useEffect(() => {
    const timer = setTimeout(() => setPatient(false), PATIENCE_MS);
    return () => clearTimeout(timer);
  }, []);
  const findings = listOpenFindings(report.value.memory);
  // Lost blocks may yet prove harmless. A check that never ends must not hide them.
  const isUndecided =
    isPatient && report.value.state === 'running' && findings.every(isLostHistory);
  if (findings.length === 0 || isUndecided) return null;
  const isIntact = findings.every(isWarning);
  const accept = (): void => {
    ask(false);
    if (home) acceptBooks(home);
  };
  return (
    <section class="note alarm findings" role="alert">
      <h2 class="sign">
        <ShieldAlert aria-hidden="true" />
        <b>{words()[isIntact ? 'warning' : 'title']}</b>
      </h2>
      <ul>
        {findings.map((finding) => (
          <li key={`${finding.kind} ${finding.invoice?.number}`}>
            <FindingText finding={finding} />
          </li>
        ))}
      </ul>
      <p>{words()[isIntact ? 'ask' : 'advice']}</p>
      <div class="actions">
        <button type="button" onClick={saveEvidence}>
          {words().save}
        </button>
        {home && (
          <button type="button" class="soft" onClick={() => ask(true)}>
            {words().dismiss}
          </button>
        )}
      </div>
      {isAsking && (
        <Sheet title={words().dismiss} onClose={() => ask(false)}>
          <p>{words().confirm}</p>
          <div class="actions">
            <button type="button" onClick={accept}>
              {words().accept}
            </button>
          </div>
        </Sheet>
      )}
    </section>
  );
}
