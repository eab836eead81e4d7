// Inviting a home, and admitting it once its six digits match
// (docs/operators/households-and-meters.md).
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { consolePart } from '../../../../../messages/generated/console.js';
import { QrCode } from '../../../kit/qrCode.js';
import { Section } from '../../../kit/section.js';
import { Sheet } from '../../../kit/sheet.js';
import { selectWords } from '../../../show/language.js';
import { amountText, unit, WH_DECIMALS, writeAmount } from '../../../show/numbers.js';
import { saveFile } from '../../../source/save.js';
import { type Address, AddressFields, AddressTest } from '../../kit/addressFields.js';
import { call, type ResultOf } from '../../kit/api.js';
import { formatTime } from '../../kit/format.js';
import { FormSheet, Input, readDecimal, Select, type Values } from '../../kit/formSheet.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { sheetWords } from './memberSheets.js';
import { memberWords } from './words.js';

const words = selectWords(consolePart, 'membersJoining');

type Invitations = ResultOf<'members_invitations'>;
type Request = Invitations['requests'][number];

/** The household is often on the phone while it asks to join. */
const POLL_MS = 4000;
/** Polling for ever would keep an unattended session from expiring. */
const POLL_FOR_MS = 15 * 60_000;

export function InviteSheet(props: { name?: string; onClose: () => void }): JSX.Element {
  const { name, onClose } = props;
  const [made, setMade] = useState<ResultOf<'members_invite'>>();
  const [used, setUsed] = useState<Address>();
  const query = useQuery('members_invitations', {});
  const address = query.data?.address;
  const invite = async (values: Values): Promise<false> => {
    const [maxImport, maxExport] = [values.maxImport, values.maxExport].map((text) =>
      readDecimal(text, WH_DECIMALS),
    );
    const given = { name: values.name ?? '', money: readDecimal(values.money, 2) };
    const { host, port } = values;
    const typed = host === undefined ? undefined : { host, port: Number(port) };
    setUsed(typed);
    setMade(await call('members_invite', { ...given, address: typed, maxImport, maxExport }));
    return false;
  };
  if (made !== undefined)
    return (
      <Sheet title={words().ready({ name: made.name })} onClose={onClose} staysOpen>
        <p>{words().only({ until: formatTime(made.expiresMs) })}</p>
        <div class="handover">
          <QrCode text={made.text.toUpperCase()} label={words().ready({ name: made.name })} />
        </div>
        <div class="actions">
          <button type="button" onClick={() => saveFile(made.fileName, 'text/plain', made.file)}>
            {words().save}
          </button>
        </div>
        {used && <AddressTest {...used} purpose="homes" />}
      </Sheet>
    );
  return (
    <FormSheet title={words().invite} verb={words().create} onSubmit={invite} onClose={onClose}>
      <Input label={words().name} name="name" value={name} isRequired />
      <div class="fields">
        <Input label={words().maxImport} name="maxImport" type="decimal" hint={words().optional} />
        <Input label={words().maxExport} name="maxExport" type="decimal" />
        <Input label={`${words().money} (${unit.value.currency})`} name="money" type="decimal" />
      </div>
      {address && <AddressFields address={address} purpose="homes" hint={words().hostHint} />}
    </FormSheet>
  );
}

function AdmitSheet({ request, onClose }: { request: Request; onClose: () => void }): JSX.Element {
  const { number, digits, markets, isReadingOld } = request;
  const admit = (values: Values) => {
    const read = (name: string) => readDecimal(values[name], WH_DECIMALS);
    return call('members_admit', {
      number,
      digits,
      market: values.market,
      maxImport: read('maxImport'),
      maxExport: read('maxExport'),
      import: read('import'),
      export: read('export'),
    });
  };
  const bind = (name: 'maxImport' | 'maxExport') => ({
    name,
    label: words()[name],
    value: writeAmount(request[`${name}W`], WH_DECIMALS),
  });
  const title = `${words().admit}: ${request.name}`;
  return (
    <FormSheet title={title} verb={words().admit} onSubmit={admit} onClose={onClose}>
      <p>{words().compare}</p>
      <p class="digits field">{digits}</p>
      <label class="switch">
        <input type="checkbox" required />
        {words().same}
      </label>
      <p class="quiet field">
        {memberWords().meter} {request.meter}
        {request.money && ` · ${words().money} ${amountText(request.money)}`}
      </p>
      {isReadingOld && <p class="note">{words().old}</p>}
      <div class="fields">
        {isReadingOld && (
          <Input label={sheetWords().import} name="import" type="decimal" isRequired />
        )}
        {isReadingOld && (
          <Input label={sheetWords().export} name="export" type="decimal" isRequired />
        )}
        <Input {...bind('maxImport')} type="decimal" isRequired />
        <Input {...bind('maxExport')} type="decimal" isRequired />
        {markets.length > 1 && (
          <Select
            {...{ label: words().market, name: 'market' }}
            options={Object.fromEntries(markets.map((id) => [id, id]))}
          />
        )}
      </div>
    </FormSheet>
  );
}

function useInvitations(): Pick<Invitations, 'requests' | 'open'> {
  const { data } = useQuery('members_invitations', {});
  const [polled, setPolled] = useState<Invitations>();
  useEffect(() => {
    setPolled(undefined);
    if (data === undefined || data.open.length + data.requests.length === 0) return;
    // A failed look changes nothing, and the next one follows.
    const look = () => call('members_invitations', {}).then(setPolled, () => {});
    const timer = setInterval(() => document.hasFocus() && look(), POLL_MS);
    const end = setTimeout(() => clearInterval(timer), POLL_FOR_MS);
    return () => {
      clearInterval(timer);
      clearTimeout(end);
    };
  }, [data]);
  return polled ?? data ?? { requests: [], open: [] };
}

export function Joining(): JSX.Element | null {
  const { requests, open } = useInvitations();
  const action = useAction();
  const [chosen, setChosen] = useState<Request>();
  if (requests.length + open.length === 0) return null;
  const renderWithdrawal = (number: number, text: string): JSX.Element => (
    <button
      type="button"
      class="soft"
      onClick={() => action.run(() => call('members_withdrawInvitation', { number }))}
    >
      {text}
    </button>
  );
  return (
    <div class="joining">
      <Section title={words().joining}>
        <ul class="rows">
          {requests.map((request) => (
            <li key={request.number}>
              <span>
                <b>{request.name}</b>
                <small class="quiet below">{words().asks}</small>
              </span>
              <span class="digits">{request.digits}</span>
              <span class="actions">
                {renderWithdrawal(request.number, words().decline)}
                <button type="button" onClick={() => setChosen(request)}>
                  {words().admit}
                </button>
              </span>
            </li>
          ))}
          {open.map(({ number, name, expiresMs }) => (
            <li key={number}>
              <span>
                {name}
                <small class="quiet below">
                  {words().invited({ until: formatTime(expiresMs) })}
                </small>
              </span>
              {renderWithdrawal(number, words().withdraw)}
            </li>
          ))}
        </ul>
        <Notice of={action} />
      </Section>
      {chosen && <AdmitSheet request={chosen} onClose={() => setChosen(undefined)} />}
    </div>
  );
}
