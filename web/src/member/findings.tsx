// What the check of the books has found, at the top of the page until the member dismisses it.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ShieldAlert } from 'lucide-preact';
import { formatCents, formatDate, formatTime } from '../console/kit/format.js';
import { Sheet } from '../kit/sheet.js';
import { wordsOf } from '../show/language.js';
import { acceptBooks, type Home, report, saveEvidence } from './books.js';
import { type Finding, isLostHistory, listOpenFindings } from './check/memory.js';

const words = wordsOf({
  en: {
    title: 'The community’s books are not as this browser saw them',
    shorter: () => 'The record is shorter than on your last visit: its newest entries are gone.',
    altered: () => 'The record no longer contains what you saw earlier: it has been rewritten.',
    otherChain: () => 'This is a different record from the one of your link or your last visit.',
    vanished: (invoice: string) => `Invoice ${invoice} has disappeared.`,
    changed: (invoice: string) => `Invoice ${invoice} has been replaced by a different one.`,
    invalid: (invoice: string) => `Invoice ${invoice} does not match the record.`,
    advice:
      'Restoring an older backup can cause this. Keep your invoices, and ask the operator what ' +
      'happened before you pay.',
    save: 'Save the evidence',
    dismiss: 'I have had an explanation',
    confirm:
      'The page will accept the books as they are now. What it found stays listed under “Checks”.',
    accept: 'Accept the books',
  },
  de: {
    title: 'Die Bücher der Gemeinschaft sind nicht so, wie dieser Browser sie kennt',
    shorter: () =>
      'Die Aufzeichnung ist kürzer als bei Ihrem letzten Besuch: Die neuesten Einträge fehlen.',
    altered: () =>
      'Die Aufzeichnung enthält nicht mehr, was Sie gesehen haben: Sie wurde geändert.',
    otherChain: () =>
      'Das ist eine andere Aufzeichnung als in Ihrem Link oder beim letzten Besuch.',
    vanished: (invoice) => `Die Rechnung ${invoice} ist verschwunden.`,
    changed: (invoice) => `Die Rechnung ${invoice} wurde durch eine andere ersetzt.`,
    invalid: (invoice) => `Die Rechnung ${invoice} passt nicht zur Aufzeichnung.`,
    advice:
      'Das kann passieren, wenn eine ältere Sicherung eingespielt wird. Bewahren Sie Ihre ' +
      'Rechnungen auf, und fragen Sie den Betreiber, bevor Sie zahlen.',
    save: 'Belege speichern',
    dismiss: 'Es wurde mir erklärt',
    confirm:
      'Die Seite übernimmt dann den jetzigen Stand der Bücher. Der Befund bleibt unter „Prüfung“ ' +
      'stehen.',
    accept: 'Stand übernehmen',
  },
  zh: {
    title: '社区账本与本浏览器之前看到的不一致',
    shorter: () => '账本记录比您上次访问时短：最新的记录不见了。',
    altered: () => '账本记录不再包含您之前看到的内容：它已被改写。',
    otherChain: () => '这份账本记录与您的链接或上次访问时的不是同一份。',
    vanished: (invoice) => `账单 ${invoice} 不见了。`,
    changed: (invoice) => `账单 ${invoice} 已被另一份替换。`,
    invalid: (invoice) => `账单 ${invoice} 与账本记录不符。`,
    advice: '从较早的备份恢复可能导致这种情况。请保存好您的账单，付款前先向运营者询问。',
    save: '保存证据',
    dismiss: '我已得到解释',
    confirm: '本页面将接受账本的当前状态。发现的问题仍会列在“核验”中。',
    accept: '接受当前账本',
  },
});

export function FindingText({ finding }: { readonly finding: Finding }): JSX.Element {
  const { kind, invoice, foundMs } = finding;
  const facts =
    invoice && `${formatDate(invoice.date)}, ${formatCents(BigInt(invoice.grossCents))}`;
  return (
    <>
      {words()[kind](`${invoice?.number} (${facts})`)}{' '}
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
  const accept = (): void => {
    ask(false);
    if (home) acceptBooks(home);
  };
  return (
    <section class="note alarm findings" role="alert">
      <h2 class="sign">
        <ShieldAlert aria-hidden="true" />
        <b>{words().title}</b>
      </h2>
      <ul>
        {findings.map((finding) => (
          <li key={`${finding.kind} ${finding.invoice?.number}`}>
            <FindingText finding={finding} />
          </li>
        ))}
      </ul>
      <p>{words().advice}</p>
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
