// The member's invoices with their state and seal.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { FileSearch, CircleDashed, FileDown, ShieldAlert } from 'lucide-preact';
import { DAY_MS } from '../../../core/src/time.js';
import { download } from '../console/kit/api.js';
import { formatCents, formatDate, formatMonth } from '../console/kit/format.js';
import { useAction } from '../console/kit/hooks.js';
import { Notice } from '../console/kit/notice.js';
import { Sheet } from '../kit/sheet.js';
import { hasUnprovedFees, type Home, type Invoice, report } from './books.js';
import { words } from './invoiceWords.js';
import { magnitude } from '../../../core/src/amount.js';

const ICONS = {
  proved: FileSearch,
  unproved: CircleDashed,
  waiting: CircleDashed,
  broken: ShieldAlert,
  raised: ShieldAlert,
};
const FIRST_ROWS = 6;

function Seal({ invoice: { number, isCancellation }, home }: RowProps): JSX.Element | null {
  const [isOpen, open] = useState(false);
  const { seals, state } = report.value;
  const kind = seals[number] ?? (state === 'running' ? 'waiting' : 'unproved');
  // A cancellation has no proof of its own, but the browser notices if it changes.
  if (isCancellation && kind !== 'broken') return null;
  const Icon = ICONS[kind];
  const { title, text } = words().seals[kind];
  return (
    <>
      <button type="button" class={`plain seal ${kind}`} onClick={() => open(true)}>
        <Icon aria-hidden="true" />
        {title}
      </button>
      {isOpen && (
        <Sheet title={title} onClose={() => open(false)}>
          <p>{kind === 'proved' && !home.isSharing ? words().prepaidSeal : text}</p>
        </Sheet>
      )}
    </>
  );
}

function describeDays({ from, to }: Invoice): string {
  if (from === to) return formatDate(from);
  const isLast = new Date(Date.parse(to) + DAY_MS).getUTCDate() === 1;
  const isMonth = isLast && from === `${to.slice(0, 8)}01`;
  return isMonth ? formatMonth(from) : `${formatDate(from)} – ${formatDate(to)}`;
}

interface RowProps {
  readonly invoice: Invoice;
  readonly home: Home;
}

function Row({ invoice, home }: RowProps): JSX.Element {
  const { number, grossCents, openCents, isCorrection, isCancellation, isCancelled, state } =
    invoice;
  const action = useAction();
  const isCredit = grossCents < 0n;
  const kind = isCorrection ? 'correction' : isCredit ? 'credit' : 'invoice';
  return (
    <li class="invoice">
      <div>
        <b>{describeDays(invoice)}</b>
        <small class="quiet below">
          {words()[isCancellation ? 'cancellation' : kind]} {number}
        </small>
        <Seal invoice={invoice} home={home} />
      </div>
      <div class="figure">
        {formatCents(isCredit ? -grossCents : grossCents)}
        {isCredit && !isCancellation && !isCancelled && (
          <small class="below credit">{words().forYou}</small>
        )}
        <small class="below">
          {isCancelled || (isCancellation && state === 'paid') ? (
            words()[isCancelled ? 'cancelled' : 'setOff']
          ) : (
            <span class={`state ${state}`}>{words().states[state]}</span>
          )}
        </small>
        {openCents !== 0n && openCents !== grossCents && (
          <small class="quiet below">
            {formatCents(magnitude(openCents))} {openCents < 0n && words().forYou}
          </small>
        )}
      </div>
      <button
        type="button"
        class="icon"
        aria-label={words().pdf({ number })}
        title={words().pdf({ number })}
        disabled={action.isBusy}
        onClick={() => action.run(() => download('member_invoice', { number }))}
      >
        <FileDown />
      </button>
      <div class="more">
        {hasUnprovedFees(invoice) && !isCancellation && (
          <p class="small quiet">{words().fees({ amount: formatCents(invoice.feeCents) })}</p>
        )}
        <Notice of={action} />
      </div>
    </li>
  );
}

export function Invoices({ home }: { readonly home: Home }): JSX.Element {
  const [showsAll, showAll] = useState(false);
  const recent = home.invoices
    .filter(({ isCancelled, isCancellation }) => !isCancelled && !isCancellation)
    .filter(({ openCents }, i) => i < FIRST_ROWS || openCents !== 0n);
  const shown = showsAll ? home.invoices : recent;
  return (
    <section class="section invoices">
      <header>
        <h2>{words().title}</h2>
      </header>
      {home.invoices.length === 0 && <p class="quiet">{words().none}</p>}
      <ul>
        {shown.map((invoice) => (
          <Row key={invoice.number} invoice={invoice} home={home} />
        ))}
      </ul>
      {shown.length < home.invoices.length && (
        <button type="button" class="soft" onClick={() => showAll(true)}>
          {words().all}
        </button>
      )}
    </section>
  );
}
