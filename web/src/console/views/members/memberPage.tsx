// One member in the console: details, metering points, invoices and the personal link.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { ArrowLeft } from 'lucide-preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import { QrCode } from '../../../kit/qrCode.js';
import { Section } from '../../../kit/section.js';
import { LANGUAGE_NAMES } from '../../../../../messages/generated/languages.js';
import { selectWords } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { call, download } from '../../kit/api.js';
import { Heading } from '../../kit/controls.js';
import { formatDate, formatTime } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { LinkReach } from '../../kit/linkReach.js';
import { type SharedLink, shareLink } from '../../kit/ownLink.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { PointList, splitByNeed } from '../eda/points.js';
import { words as edaWords } from '../eda/words.js';
import { FreeLines } from '../fees/freeLines.js';
import { Membership } from '../fees/membership.js';
import { MemberEnergy } from '../energy/memberEnergy.js';
import { formatPrice } from '../tariffs/tariffTable.js';
import { MemberAccount } from './account.js';
import { MemberDocuments } from './documents.js';
import { MemberFacts } from './facts.js';
import { InviteSheet } from './joining.js';
import { MemberMandate } from './mandate.js';
import { MemberForm } from './memberForm.js';
import { EndMeterSheet, EraseSheet, MoveOutSheet, type SheetProps } from './memberSheets.js';
import { SupplierSheet, sheetWords } from './memberSheets.js';
import { PayOutSheet, pointsWords, TopUpSheet } from '../points/paymentSheets.js';
import { formatBalance, formatBill, type Page, StateBadge } from './standing.js';
import { memberWords } from './words.js';

const words = selectWords(consolePart, 'memberPage');

const SHEETS = {
  edit: MemberForm,
  moveOut: MoveOutSheet,
  endMeter: EndMeterSheet,
  supplier: SupplierSheet,
  topUp: TopUpSheet,
  payOut: PayOutSheet,
  erase: EraseSheet,
  invite: ({ page, onClose }: SheetProps) => (
    <InviteSheet name={page.details.name} onClose={onClose} />
  ),
};

interface PartProps {
  readonly page: Page;
  readonly open: (sheet: keyof typeof SHEETS) => void;
}

const SoftButton = ({ text, onClick }: { text: string; onClick: () => unknown }): JSX.Element => (
  <button type="button" class="soft" onClick={onClick}>
    {text}
  </button>
);

function Details({ page, open }: PartProps): JSX.Element {
  const { fields, meter } = memberWords();
  const { details, supplier, entry } = page;
  const isSharing = session.value?.isSharing === true;
  const always = [
    [fields.number, details.number],
    [fields.address, details.address],
    [fields.mail, details.mail],
    [fields.iban, details.iban.replace(/.{4}(?=.)/g, '$& ')],
    [fields.mandate, details.mandate],
  ];
  const optional = [
    [fields.mandateDate, details.mandateDate && formatDate(details.mandateDate)],
    [fields.vatId, details.vatId],
    [fields.language, details.language && LANGUAGE_NAMES[details.language]],
    [meter, isSharing ? '' : entry?.meters[0]],
  ];
  return (
    <Section title={words().details}>
      <dl class="facts">
        {[...always, ...optional.filter(([, value]) => value)].map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value || '–'}</dd>
          </div>
        ))}
        {isSharing && (
          <div>
            <dt>{sheetWords().supplier}</dt>
            <dd>
              {supplier && `${formatPrice(supplier.buy)} `}
              <button type="button" class="plain member-action" onClick={() => open('supplier')}>
                {supplier ? words().edit : words().enter}
              </button>
            </dd>
          </div>
        )}
      </dl>
    </Section>
  );
}

function Points({ points }: Pick<Page, 'points'>): JSX.Element {
  const { fields, directions } = memberWords();
  const describe = ({
    name,
    direction,
    from,
    to,
    factor,
    fraction,
  }: Page['points'][number]): string =>
    [
      name,
      directions[direction],
      from && `${fields.from} ${formatDate(from)}`,
      to && `${fields.to} ${formatDate(to)}`,
      factor !== '100%' && factor,
      fraction !== '0%' && `${fields.fraction} ${fraction}`,
    ]
      .filter(Boolean)
      .join(' · ');
  return (
    <Section title={fields.points}>
      {points.length === 0 && <p class="quiet">{words().noPoints}</p>}
      <ul class="rows">
        {points.map((point) => (
          <li key={point.row}>
            <span>
              {point.id}
              <small class="quiet below">{describe(point)}</small>
            </span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

function PersonalLink({ page: { id, linkExpiresMs } }: Pick<PartProps, 'page'>): JSX.Element {
  const action = useAction();
  const [link, setLink] = useState<SharedLink>();
  const url = link?.url ?? '';
  const [isCopied, setCopied] = useState(false);
  const show = (next?: SharedLink): void => {
    setLink(next);
    setCopied(false);
  };
  const issue = async () => show(await shareLink((await call('members_issueLink', { id })).url));
  const revoke = () => call('members_revokeLink', { id }).then(() => show());
  const copy = () => navigator.clipboard.writeText(url).then(() => setCopied(true));
  const hasLink = linkExpiresMs !== undefined;
  return (
    <Section title={words().link}>
      <p class="quiet">
        {words().linkHint} {hasLink && words().valid({ time: formatTime(linkExpiresMs) })}
      </p>
      {link && (
        <div class="handover">
          <LinkReach reach={link.reach} />
          {['public', 'network'].includes(link.reach) && <QrCode text={url} label={words().link} />}
          <input
            readOnly
            aria-label={words().link}
            value={url}
            onFocus={({ currentTarget }) => currentTarget.select()}
          />
        </div>
      )}
      <div class="actions">
        {url === '' && (
          <SoftButton
            text={hasLink ? words().show : words().create}
            onClick={() => action.run(issue)}
          />
        )}
        {url && isSecureContext && (
          <SoftButton
            text={isCopied ? words().copied : words().copy}
            onClick={() => action.run(copy)}
          />
        )}
        {hasLink && <SoftButton text={words().revoke} onClick={() => action.run(revoke)} />}
      </div>
      <Notice of={action} />
    </Section>
  );
}

function Privacy({ page: { id }, open }: PartProps): JSX.Element {
  const action = useAction();
  const save = (format: 'pdf' | 'json') => () =>
    action.run(() => download('members_export', { id, format }));
  return (
    <Section title={words().privacy}>
      <p class="quiet">{words().exportHint}</p>
      <div class="actions">
        <SoftButton text={words().exportPdf} onClick={save('pdf')} />
        <SoftButton text={words().export} onClick={save('json')} />
        <SoftButton text={sheetWords().erase} onClick={() => open('erase')} />
      </div>
      <Notice of={action} />
    </Section>
  );
}

function Header({ page, open }: PartProps): JSX.Element {
  const action = useAction();
  const { id, entry, details } = page;
  const isSharing = session.value?.isSharing === true;
  const hasAccount = !isSharing && entry?.points !== undefined;
  const isSuspended = entry?.state === 'suspended';
  const toggle = () => action.run(() => call('members_suspend', { id, isSuspended: !isSuspended }));
  const canMove = entry !== undefined && entry.meters.length > 0 && entry.state !== 'movedOut';
  const { topUp, moveOut } = sheetWords();
  return (
    <>
      <Heading title={details.name || memberWords().unnamed}>
        {!isSharing && !hasAccount && (
          <SoftButton text={words().invite} onClick={() => open('invite')} />
        )}
        {hasAccount && <SoftButton text={topUp} onClick={() => open('topUp')} />}
        {hasAccount && <SoftButton text={pointsWords().payOut} onClick={() => open('payOut')} />}
        {hasAccount && (
          <SoftButton text={isSuspended ? words().readmit : words().suspend} onClick={toggle} />
        )}
        {canMove && (
          <SoftButton text={moveOut} onClick={() => open(isSharing ? 'moveOut' : 'endMeter')} />
        )}
        <button type="button" onClick={() => open('edit')}>
          {words().edit}
        </button>
      </Heading>
      {entry && <StateBadge state={entry.state} />}
      <Notice of={action} />
      {entry && (entry.lastBill || hasAccount) && (
        <dl class="figures">
          <div>
            <dt>{memberWords().balance}</dt>
            <dd>{formatBalance(entry)}</dd>
          </div>
          {entry.lastBill && (
            <div>
              <dt>{memberWords().lastBill}</dt>
              <dd>{formatBill(entry.lastBill.cents)}</dd>
            </div>
          )}
        </dl>
      )}
    </>
  );
}

export function MemberPage({ id }: { readonly id: number }): JSX.Element {
  const query = useQuery('members_get', { id });
  const [sheet, open] = useState<keyof typeof SHEETS>();
  const page = query.data;
  const Dialog = sheet && SHEETS[sheet];
  const atOperator = useQuery('eda_points', session.value?.offersEda ? { member: id } : undefined);
  const [due, others] = splitByNeed(atOperator.data?.points);
  // Their only points wait for a registration, so they must not be told to add one.
  const isWaiting = page?.points.length === 0 && due.length + others.length > 0;
  return (
    <div class="member-page">
      <a class="with-icon quiet" href={hrefOf('members')}>
        <ArrowLeft aria-hidden="true" />
        {memberWords().members}
      </a>
      {page === undefined ? (
        <Notice of={query} />
      ) : (
        <>
          <Header page={page} open={open} />
          <PointList title={edaWords().atOperator} rows={due} />
          <div class="columns">
            <div>
              <Details page={page} open={open} />
              {session.value?.isSharing && !isWaiting && <Points points={page.points} />}
              <PointList title={edaWords().atOperator} rows={others} />
              <MemberFacts page={page} />
              {page.hasExcessFractions && <p class="note alarm">{words().excess}</p>}
              <Membership member={id} />
              <MemberMandate member={id} />
            </div>
            <div>
              <MemberDocuments member={id} />
              <FreeLines member={id} />
              <MemberAccount member={id} />
              <PersonalLink page={page} />
              <Privacy page={page} open={open} />
            </div>
          </div>
          <MemberEnergy member={id} />
          {Dialog && <Dialog page={page} onClose={() => open(undefined)} />}
        </>
      )}
    </div>
  );
}
