// Creating the debit file and the payout file, and the files that wait for a statement.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { wordsOf } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { call, download, type ResultOf } from '../../kit/api.js';
import { Field, Form } from '../../kit/controls.js';
import { formatCents } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { WaitingFiles } from './files.js';
import { hindranceWords } from './reasons.js';

const words = wordsOf({
  en: {
    debit: (n: number) => `to collect by ${n} direct ${n === 1 ? 'debit' : 'debits'}`,
    payout: (n: number) => `to pay out in ${n} ${n === 1 ? 'transfer' : 'transfers'}`,
    create: { debit: 'Create debit file', payout: 'Create payout file' },
    date: { debit: 'Collect on', payout: 'Pay on' },
    missing: { iban: "the community's IBAN", creditorId: 'the creditor identifier from your bank' },
    lacks: 'Still missing:',
    settings: 'Open the settings',
    leftOut: { debit: 'Not collected by debit', payout: 'Cannot be paid out by file' },
    retries: (n: number) => `Returned before and now tried again: ${n}.`,
    unsent: (n: number) => `Not sent yet: ${n}. Members need their invoice before the debit.`,
    transfers: 'Also collect invoices that asked for a transfer',
    nothing: 'There is nothing to collect or pay out.',
    requests: (n: number) => `requested by members as payouts (${n})`,
    accept: 'Accept the requests',
    restored:
      'The community was restored from a backup, which may lack later payments and bank files. ' +
      'Drop all statements since the backup, assign what did not match, and look for waiting ' +
      'orders in your online banking. Otherwise money could be collected or paid twice.',
    checked: 'The open items are correct',
  },
  de: {
    debit: (n: number) => `mit ${n} ${n === 1 ? 'Lastschrift' : 'Lastschriften'} einzuziehen`,
    payout: (n: number) => `mit ${n} ${n === 1 ? 'Überweisung' : 'Überweisungen'} auszuzahlen`,
    create: { debit: 'Lastschriftdatei erstellen', payout: 'Auszahlungsdatei erstellen' },
    date: { debit: 'Einziehen am', payout: 'Auszahlen am' },
    missing: { iban: 'die IBAN der Gemeinschaft', creditorId: 'die Gläubiger-ID' },
    lacks: 'Es fehlt noch:',
    settings: 'Einstellungen öffnen',
    leftOut: { debit: 'Nicht per Lastschrift', payout: 'Nicht per Datei auszahlbar' },
    retries: (n: number) => `Zuvor zurückgebucht und nun erneut versucht: ${n}.`,
    unsent: (n: number) => `Noch nicht versendet: ${n}. Die Rechnung muss vor dem Einzug ankommen.`,
    transfers: 'Auch Rechnungen einziehen, die um Überweisung baten',
    nothing: 'Es gibt nichts einzuziehen oder auszuzahlen.',
    requests: (n: number) => `von Mitgliedern zur Auszahlung angefordert (${n})`,
    accept: 'Anforderungen annehmen',
    restored:
      'Die Gemeinschaft wurde aus einer Sicherung wiederhergestellt. Spätere Zahlungen und ' +
      'Bankdateien können fehlen. Legen Sie alle Auszüge seit der Sicherung ab, ordnen Sie den ' +
      'Rest zu und prüfen Sie wartende Aufträge im Online-Banking. Sonst könnte Geld doppelt ' +
      'eingezogen oder ausgezahlt werden.',
    checked: 'Die offenen Posten stimmen',
  },
  zh: {
    debit: (n: number) => `待扣款，共 ${n} 笔`,
    payout: (n: number) => `待付款，共 ${n} 笔`,
    create: { debit: '生成扣款文件', payout: '生成付款文件' },
    date: { debit: '扣款日期', payout: '付款日期' },
    missing: { iban: '社区的 IBAN', creditorId: '债权人识别号' },
    lacks: '尚缺：',
    settings: '打开设置',
    leftOut: { debit: '不通过扣款收取', payout: '无法通过文件付款' },
    retries: (n: number) => `其中 ${n} 笔曾被退回，本次重试。`,
    unsent: (n: number) => `有 ${n} 份账单尚未发送。成员应在扣款前收到账单。`,
    transfers: '原本要求转账的账单也一并扣款',
    nothing: '目前没有需要扣款或付款的款项。',
    requests: (n: number) => `成员申请提现，共 ${n} 笔`,
    accept: '接受申请',
    restored:
      '社区已从备份恢复，可能缺少之后的收付款和银行文件。请导入备份之后的所有对账单，' +
      '指定未匹配的款项，并在网上银行查看待执行的指令，以免重复扣款或付款。',
    checked: '未结款项已核对无误',
  },
});

type Kind = 'debit' | 'payout';
type Plan = ResultOf<'bank_plan'>;

const LeftOut = ({ kind, plan }: { readonly kind: Kind; readonly plan: Plan }): JSX.Element => (
  <details>
    <summary>
      {words().leftOut[kind]}: {plan.leftOut.length}
    </summary>
    <ul class="rows small">
      {plan.leftOut.map(({ number, name, cents, hindrance }) => (
        <li key={number}>
          <span>
            <bdi>{name}</bdi> <span class="quiet">{hindrance && hindranceWords()[hindrance]}</span>
          </span>
          <span class="figure">{formatCents(cents < 0n ? -cents : cents)}</span>
        </li>
      ))}
    </ul>
  </details>
);

const Missing = ({ plan }: { readonly plan: Plan }): JSX.Element => (
  <p class="note">
    {words().lacks} {plan.missing.map((name) => words().missing[name]).join(', ')}.{' '}
    <a href={hrefOf('settings')}>{words().settings}</a>
  </p>
);

interface RunProps {
  readonly run?: number | undefined;
}

function NewFile({ kind, run }: RunProps & { readonly kind: Kind }): JSX.Element | null {
  const [includesTransfers, setIncludesTransfers] = useState(false);
  const params = { kind, run, includesTransfers };
  const query = useQuery('bank_plan', params);
  const action = useAction();
  const plan = query.data;
  if (plan === undefined) return query.failure ? <Notice of={query} /> : <div />;
  if (plan.count + plan.leftOut.length === 0) return <Notice of={action} />;
  const create = ({ date }: Readonly<Record<string, string>>): void =>
    void action.run(async (show) => {
      const { id } = await call('bank_file_create', { ...params, date });
      await download('bank_file_download', { id }, show);
    });
  return (
    <div class="bank-block">
      {plan.count > 0 && (
        <p>
          <b class="bank-sum">{formatCents(plan.cents)}</b> {words()[kind](plan.count)}
        </p>
      )}
      {plan.retries > 0 && <p class="small quiet">{words().retries(plan.retries)}</p>}
      {kind === 'debit' && plan.unsent > 0 && <p class="note">{words().unsent(plan.unsent)}</p>}
      {plan.count > 0 && plan.missing.length > 0 && <Missing plan={plan} />}
      {plan.count > 0 && plan.missing.length === 0 && !plan.isHeld && (
        <Form key={plan.earliestDate} onSubmit={create}>
          <div class="bank-form">
            <Field label={words().date[kind]}>
              <input
                type="date"
                name="date"
                required
                min={plan.earliestDate}
                defaultValue={plan.earliestDate}
              />
            </Field>
            <button type="submit" disabled={action.isBusy}>
              {words().create[kind]}
            </button>
          </div>
        </Form>
      )}
      {plan.leftOut.length > 0 && <LeftOut kind={kind} plan={plan} />}
      {(includesTransfers || plan.leftOut.some(({ hindrance }) => hindrance === 'transfer')) && (
        <label class="switch small">
          <input
            type="checkbox"
            checked={includesTransfers}
            onChange={() => setIncludesTransfers(!includesTransfers)}
          />
          {words().transfers}
        </label>
      )}
      <Notice of={action} />
    </div>
  );
}

function Requests(): JSX.Element | null {
  const query = useQuery('bank_requests', {});
  const action = useAction();
  const { data } = query;
  if (!data?.count) return query.failure ? <Notice of={query} /> : null;
  const accept = (): void => void action.run((show) => call('bank_requests_accept', {}, show));
  return (
    <div class="bank-block">
      <p>
        <b class="bank-sum">{formatCents(data.cents)}</b> {words().requests(data.count)}
      </p>
      <div class="actions">
        <button type="button" disabled={action.isBusy} onClick={accept}>
          {words().accept}
        </button>
      </div>
      <Notice of={action} />
    </div>
  );
}

function RestoreHold({ run }: RunProps): JSX.Element | null {
  const { data } = useQuery('bank_summary', { run });
  const action = useAction();
  if (!data?.isHeld) return null;
  if (data.receivable.count + data.payable.count + data.toPayOut.count === 0) return null;
  const lift = (): void => void action.run(() => call('bank_hold_lift', {}));
  return (
    <div class="bank-block">
      <p class="note">{words().restored}</p>
      <div class="actions">
        <button type="button" disabled={action.isBusy} onClick={lift}>
          {words().checked}
        </button>
      </div>
      <Notice of={action} />
    </div>
  );
}

export function Collect({ run }: RunProps): JSX.Element {
  return (
    <>
      <div class="bank-blocks">
        <RestoreHold run={run} />
        {run === undefined && session.value?.isSharing === false && <Requests />}
        <NewFile kind="debit" run={run} />
        <NewFile kind="payout" run={run} />
        <WaitingFiles run={run} />
      </div>
      <p class="bank-nothing quiet">{words().nothing}</p>
    </>
  );
}
