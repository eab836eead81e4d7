// The member's balance and payment plan, with which their page opens, and a prepaid balance.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PlanPart } from '../../../bills/src/document/plan.js';
import { describePart, type Wording } from '../../../bills/src/templates/v4/plan.js';
import { magnitude } from '../../../core/src/amount.js';
import { planPart } from '../../../messages/generated/plan.js';
import { formatCents, formatDate } from '../console/kit/format.js';
import { useQuery } from '../console/kit/hooks.js';
import { defer } from '../kit/deferred.js';
import { Sheet } from '../kit/sheet.js';
import { bindPart } from '../show/language.js';
import { money } from '../show/numbers.js';
import type { Home } from './books.js';
import { words } from './invoiceWords.js';

const QrCode = defer(async () => (await import('../kit/qrCode.js')).QrCode);
const planWords = bindPart(planPart);

interface TransferProps {
  readonly payee: Pick<Home['community'], 'name' | 'holder' | 'iban'>;
  readonly reference: string;
}

const group = (text: string): string => text.replace(/\s/g, '').replace(/.{4}(?=.)/g, '$& ');

function Transfer({ payee, reference }: TransferProps): JSX.Element {
  const rows = [
    [words().payee, payee.holder || payee.name],
    ['IBAN', group(payee.iban) || words().askIban],
    [words().reference, group(reference)],
  ];
  return (
    <dl class="transfer">
      {rows.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function describePlan(owed: Home['owed']): string[] {
  const wording: Wording = { words: planWords(), formatMoney: formatCents, formatDate };
  const describe = (part: PlanPart): string => {
    const isCurrent = part.kind === 'requestedTransfer' && part.date >= owed.date;
    if (isCurrent) return describePart(owed, { ...part, kind: 'transfer' }, wording);
    if (!owed.undated.includes(part.kind)) return describePart(owed, part, wording);
    const amount = formatCents(magnitude(part.cents));
    return words()[part.cents > 0n ? 'debit' : 'payout']({ amount });
  };
  if (owed.parts.length === 0) return [wording.words.nothing];
  return owed.parts.map(describe);
}

/** One balance, with one button for all that the member must transfer. */
export function Payment({ home }: { readonly home: Home }): JSX.Element | null {
  const [isOpen, open] = useState(false);
  const code = useQuery('member_payment', isOpen ? {} : undefined).data?.code;
  const { balanceCents, parts, transfer, hasReturn } = home.owed;
  // A prepaid household's balance is its points.
  if (parts.length === 0 && (home.invoices.length === 0 || home.balance !== undefined)) return null;
  const pay = words().pay({ amount: formatCents(transfer?.cents ?? 0n) });
  const title = home.balance === undefined ? planWords().labels.balance : words().title;
  return (
    <section class="section owed">
      <h2>{balanceCents < 0n ? planWords().labels.credit : title}</h2>
      <p class="amount">{formatCents(magnitude(balanceCents))}</p>
      {hasReturn && <p class="small alarm">{words().returned}</p>}
      <p class="small quiet">{describePlan(home.owed).join(' ')}</p>
      {transfer && (
        <div class="pay">
          <button type="button" onClick={() => open(true)}>
            {pay}
          </button>
        </div>
      )}
      {transfer && isOpen && (
        <Sheet title={pay} onClose={() => open(false)}>
          <Transfer payee={home.community} reference={transfer.reference} />
          {code && <QrCode text={code} label={words().scan} />}
          {code && <p class="small quiet">{words().scan}</p>}
        </Sheet>
      )}
    </section>
  );
}

export function Balance({ home }: { readonly home: Home }): JSX.Element | null {
  const { balance, community } = home;
  if (balance === undefined) return null;
  return (
    <section class="section balance">
      <h2>{words().balance}</h2>
      <p class={`amount ${balance.units < 0n ? 'alarm' : ''}`}>{money(balance.units)}</p>
      <p class="small quiet">{words().topUp}</p>
      <Transfer payee={community} reference={balance.reference} />
    </section>
  );
}
