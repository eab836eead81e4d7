// One member in the console: details, metering points, invoices and the personal link.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { ArrowLeft } from 'lucide-preact';
import { QrCode } from '../../../kit/qrCode.js';
import { Section } from '../../../kit/section.js';
import { LANGUAGES, wordsOf } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { call, download } from '../../kit/api.js';
import { Heading } from '../../kit/controls.js';
import { formatDate, formatTime } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { formatPrice } from '../tariffs/tariffTable.js';
import { MemberDocuments } from './documents.js';
import { InviteSheet } from './joining.js';
import { MemberForm } from './memberForm.js';
import { EndMeterSheet, EraseSheet, MoveOutSheet, type SheetProps } from './memberSheets.js';
import { SupplierSheet, sheetWords, TopUpSheet } from './memberSheets.js';
import { formatBalance, formatBill, type Page, StateBadge } from './standing.js';
import { memberWords } from './words.js';

const words = wordsOf({
  en: {
    edit: 'Edit',
    details: 'Details',
    invite: 'Invite',
    suspend: 'Suspend',
    readmit: 'Readmit',
    noPoints: 'No metering point yet. Add one with “Edit”.',
    link: 'Personal link',
    linkHint: 'It opens this member’s own page without a password. Give it to nobody else.',
    create: 'Create link',
    show: 'Show link',
    copy: 'Copy',
    copied: 'Copied',
    revoke: 'Revoke',
    enter: 'Enter prices',
    excess: 'The fixed shares of all members add up to more than 100 %.',
    valid: (time: string) => `Valid until ${time}.`,
    privacy: 'Data protection',
    export: 'Export all data',
    exportHint: 'The export holds all that Busbar knows of this member. Give it only to them.',
  },
  de: {
    edit: 'Bearbeiten',
    details: 'Angaben',
    invite: 'Einladen',
    suspend: 'Sperren',
    readmit: 'Entsperren',
    link: 'Persönlicher Link',
    noPoints: 'Noch kein Zählpunkt. Fügen Sie unter „Bearbeiten“ einen hinzu.',
    linkHint: 'Er öffnet die eigene Seite dieses Mitglieds ohne Passwort. Geben Sie ihn nur ihm.',
    create: 'Link erstellen',
    show: 'Link anzeigen',
    copy: 'Kopieren',
    copied: 'Kopiert',
    revoke: 'Widerrufen',
    enter: 'Preise eintragen',
    excess: 'Die festen Anteile aller Mitglieder ergeben mehr als 100 %.',
    valid: (time) => `Gültig bis ${time}.`,
    privacy: 'Datenschutz',
    export: 'Alle Daten exportieren',
    exportHint:
      'Der Export enthält alles, was Busbar über das Mitglied weiß. Geben Sie ihn nur ihm.',
  },
  zh: {
    edit: '编辑',
    details: '资料',
    invite: '邀请',
    suspend: '暂停',
    readmit: '恢复',
    noPoints: '还没有计量点，可通过“编辑”添加。',
    link: '个人链接',
    linkHint: '此链接无需密码即可打开该成员的个人页面，请勿交给他人。',
    create: '创建链接',
    show: '显示链接',
    copy: '复制',
    copied: '已复制',
    revoke: '撤销',
    enter: '填写价格',
    excess: '所有成员的固定份额之和超过了 100%。',
    valid: (time) => `有效期至 ${time}。`,
    privacy: '数据保护',
    export: '导出全部数据',
    exportHint: '导出文件包含 Busbar 保存的该成员全部数据，请只交给本人。',
  },
});

const SHEETS = {
  edit: MemberForm,
  moveOut: MoveOutSheet,
  endMeter: EndMeterSheet,
  supplier: SupplierSheet,
  topUp: TopUpSheet,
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
  const { fields, vat, meter } = memberWords();
  const { details, supplier, entry } = page;
  const isSharing = session.value?.isSharing === true;
  const always = [
    [fields.number, details.number],
    [fields.address, details.address],
    [fields.mail, details.mail],
    [fields.iban, details.iban.replace(/.{4}(?=.)/g, '$& ')],
    [fields.mandate, details.mandate],
    [fields.vat, vat[details.vat]],
  ];
  const optional = [
    [fields.mandateDate, details.mandateDate && formatDate(details.mandateDate)],
    [fields.vatId, details.vatId],
    [fields.group, details.group],
    [fields.language, details.language && LANGUAGES[details.language]],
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
  const describe = ({ direction, from, to, factor }: Page['points'][number]): string =>
    [
      directions[direction],
      from && `${fields.from} ${formatDate(from)}`,
      to && `${fields.to} ${formatDate(to)}`,
      factor !== '100%' && factor,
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
  const [url, setUrl] = useState('');
  const [isCopied, setCopied] = useState(false);
  const show = (next: string): void => {
    setUrl(next);
    setCopied(false);
  };
  const issue = async () => show((await call('members_issueLink', { id })).url);
  const revoke = () => call('members_revokeLink', { id }).then(() => show(''));
  const copy = () => navigator.clipboard.writeText(url).then(() => setCopied(true));
  const hasLink = linkExpiresMs !== undefined;
  return (
    <Section title={words().link}>
      <p class="quiet">
        {words().linkHint} {hasLink && words().valid(formatTime(linkExpiresMs))}
      </p>
      {url && (
        <div class="handover">
          <QrCode text={url} label={words().link} />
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
  const save = () => action.run(() => download('members_export', { id }));
  return (
    <Section title={words().privacy}>
      <p class="quiet">{words().exportHint}</p>
      <div class="actions">
        <SoftButton text={words().export} onClick={save} />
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
          <div class="columns">
            <div>
              <Details page={page} open={open} />
              {session.value?.isSharing && <Points points={page.points} />}
              {page.hasExcessFractions && <p class="note alarm">{words().excess}</p>}
            </div>
            <div>
              <MemberDocuments member={id} />
              <PersonalLink page={page} />
              <Privacy page={page} open={open} />
            </div>
          </div>
          {Dialog && <Dialog page={page} onClose={() => open(undefined)} />}
        </>
      )}
    </div>
  );
}
