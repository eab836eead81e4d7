// The dialogs of a member's page: moving out, the own supplier, and erasure.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { SHARING_PRICE_DECIMALS } from '../../../../../core/src/sharingTariff.js';
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';
import { unit, writeAmount } from '../../../show/numbers.js';
import { hrefOf } from '../../../source/route.js';
import { call } from '../../kit/api.js';
import { Field } from '../../kit/controls.js';
import { formatDate } from '../../kit/format.js';
import { FormSheet, Input, readDecimal, type Values } from '../../kit/formSheet.js';
import { Explained } from '../../kit/explained.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import type { Page } from './standing.js';
import { memberWords } from './words.js';

export const sheetWords = selectWords(consolePart, 'memberSheets');

export interface SheetProps {
  readonly page: Page;
  readonly onClose: () => void;
}

export function MoveOutSheet({ page, onClose }: SheetProps): JSX.Element {
  const words = sheetWords();
  const others = useQuery('members_list', {}).data?.filter(({ id }) => id !== page.id) ?? [];
  const [choice, setChoice] = useState('');
  const move = ({ day = '', name, address }: Values) => {
    const successor = name !== undefined || choice === '' ? undefined : Number(choice);
    return call('members_moveOut', {
      id: page.id,
      day,
      successor,
      successorName: name,
      successorAddress: address?.replaceAll('\r\n', '\n'),
    });
  };
  const title = `${words.moveOut}: ${page.details.name}`;
  return (
    <FormSheet title={title} verb={memberWords().save} onSubmit={move} onClose={onClose}>
      <Input
        label={memberWords().fields.to}
        name="day"
        type="date"
        hint={words.moveHint}
        isRequired
      />
      <Field label={words.successor}>
        <select onChange={({ currentTarget }) => setChoice(currentTarget.value)}>
          <option value="">{words.nobody}</option>
          <option value="new">{words.newMember}</option>
          {others.map(({ id, name, number }) => (
            <option key={id} value={id}>
              {name} ({number})
            </option>
          ))}
        </select>
      </Field>
      {choice === 'new' && (
        <>
          <Input label={words.newName} name="name" isRequired />
          <Field label={words.newAddress} hint={words.newAddressHint}>
            <textarea name="address" rows={2} defaultValue={page.details.address} />
          </Field>
        </>
      )}
      {page.closedUntil && (
        <p class="note">{words.closed({ day: formatDate(page.closedUntil) })}</p>
      )}
    </FormSheet>
  );
}

export function EndMeterSheet({ page, onClose }: SheetProps): JSX.Element {
  const words = sheetWords();
  const end = (values: Values) =>
    call('members_endMeter', {
      id: page.id,
      import: readDecimal(values.import, 3),
      export: readDecimal(values.export, 3),
    });
  const title = `${words.moveOut}: ${page.details.name}`;
  return (
    <FormSheet title={title} verb={memberWords().save} onSubmit={end} onClose={onClose}>
      <p>{words.endHint}</p>
      <Input label={words.import} name="import" type="decimal" />
      <Input label={words.export} name="export" type="decimal" />
    </FormSheet>
  );
}

export function SupplierSheet({ page, onClose }: SheetProps): JSX.Element {
  const words = sheetWords();
  const save = (values: Values) => {
    const [buy, sell = '0'] = [values.buy, values.sell].map((text) =>
      readDecimal(text, SHARING_PRICE_DECIMALS),
    );
    const prices = buy === undefined ? undefined : { buy, sell };
    return call('members_setSupplier', { id: page.id, prices });
  };
  const bind = (name: 'buy' | 'sell') => {
    const base = page.supplier?.[name].at(-1)?.base;
    const value = base === undefined ? '' : writeAmount(base, SHARING_PRICE_DECIMALS);
    return { name, value, label: `${words[name]} (${unit.value.currency})` };
  };
  return (
    <FormSheet title={words.supplier} verb={memberWords().save} onSubmit={save} onClose={onClose}>
      <p>{words.supplierHint}</p>
      <Input {...bind('buy')} type="decimal" hint={words.noSupplier} />
      <Input {...bind('sell')} type="decimal" />
    </FormSheet>
  );
}

export function EraseSheet({ page, onClose }: SheetProps): JSX.Element {
  const words = sheetWords();
  const query = useQuery('members_previewErasure', { id: page.id });
  const { data } = query;
  const erase = async ({ force, setAside }: Values): Promise<void> => {
    const deletesSetAside = setAside !== undefined;
    await call('members_erase', { id: page.id, force: force !== undefined, deletesSetAside });
    location.hash = hrefOf('members');
  };
  const isPossible = data?.obstacles.every(({ canForce }) => canForce) === true;
  return (
    <FormSheet
      {...{ title: `${words.erase}: ${page.details.name}`, verb: words.eraseNow, onClose }}
      isDisabled={!isPossible}
      onSubmit={erase}
    >
      {data === undefined && <Notice of={query} />}
      {data && <p>{words.deleted({ days: data.days })}</p>}
      {data && data.sourceFiles > 0 && <p>{words.sourcesReplaced({ files: data.sourceFiles })}</p>}
      {data?.profiles.map((name) => (
        <p key={name}>{words.profileDeleted({ name })}</p>
      ))}
      <p class="note">
        {data?.forgetsAccount ? words.remainsUntilExpiry : words.remains}{' '}
        {data !== undefined && data.backups > 0 && words.backups({ count: data.backups })}{' '}
        {data !== undefined && data.copies > 0 && words.copies({ count: data.copies })}
      </p>
      {data !== undefined && data.setAside.length > 0 && (
        <label class="switch field">
          <input type="checkbox" name="setAside" />
          {words.setAside({ folders: data.setAside.join(', ') })}
        </label>
      )}
      {data?.obstacles.map(({ reason }) => (
        <p key={JSON.stringify(reason)} class="note alarm">
          <Explained text={reason} />
        </p>
      ))}
      {isPossible && data.obstacles.length > 0 && (
        <label class="switch field">
          <input type="checkbox" name="force" required />
          {words.force}
        </label>
      )}
    </FormSheet>
  );
}
