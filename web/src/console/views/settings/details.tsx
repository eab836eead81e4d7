// What invoices say about the community: its details, its logo, and a prepaid market's VAT.
import type { JSX } from 'preact';
import { Section } from '../../../kit/section.js';
import { LANGUAGE_NAMES } from '../../../../../messages/generated/languages.js';
import { call, type ResultOf, uploadFile } from '../../kit/api.js';
import { Field, FileDrop } from '../../kit/controls.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { SaveForm } from './saveForm.js';
import { words } from './words.js';
import { readDecimal, Select, type Values, writeDecimal } from '../../kit/formSheet.js';
import { PERCENT_DECIMALS } from '../tariffs/tariffTable.js';

type Settings = ResultOf<'settings_get'>;

const SmallBusiness = ({ value }: { readonly value: boolean | undefined }): JSX.Element => (
  <Select
    label={words().fields.isSmallBusiness}
    name="isSmallBusiness"
    value={String(value ?? '')}
    options={{
      ...(value === undefined && { '': '–' }),
      true: words().exempt,
      false: words().notExempt,
    }}
  />
);

export function Details({ details }: Pick<Settings, 'details'>): JSX.Element {
  const { fields, optional, creditorHint, holderHint, senderHint } = words();
  const renderInput = (name: keyof typeof fields, hint?: string, type = 'text'): JSX.Element => (
    <Field label={fields[name]} hint={hint}>
      <input name={name} type={type as 'text'} defaultValue={String(details[name] ?? '')} />
    </Field>
  );
  // Only what has changed is sent, so that the audit log names it.
  const save = (values: Readonly<Record<string, string>>) => {
    const isSmallBusiness = values.isSmallBusiness && values.isSmallBusiness === 'true';
    const all = Object.entries({ ...values, isSmallBusiness, dueDays: Number(values.dueDays) });
    const changed = all.filter(
      ([name, value]) => (details[name as keyof typeof fields] ?? '') !== value,
    );
    return call('settings_save', Object.fromEntries(changed));
  };
  return (
    <Section title={words().community}>
      <p class="quiet">{words().communityHint}</p>
      <SaveForm save={save}>
        {renderInput('name')}
        {renderInput('mail', undefined, 'email')}
        {renderInput('vatId', optional)}
        <SmallBusiness value={details.isSmallBusiness} />
        {renderInput('inputVatFrom', words().inputVatHint, 'date')}
        {renderInput('iban')}
        {renderInput('holder', holderHint)}
        {renderInput('creditorId', creditorHint)}
        {renderInput('bic', optional)}
        {renderInput('debitSenderId', senderHint)}
        {renderInput('payoutSenderId', senderHint)}
        {renderInput('country')}
        <Field label={fields.language}>
          <select name="language">
            {Object.entries(LANGUAGE_NAMES).map(([name, label]) => (
              <option key={name} value={name} lang={name} selected={name === details.language}>
                {label}
              </option>
            ))}
          </select>
        </Field>
        {renderInput('dueDays', undefined, 'number')}
        <Field label={fields.address}>
          <textarea name="address" rows={3} defaultValue={details.address} />
        </Field>
        <Field label={fields.footer} hint={optional}>
          <textarea name="footer" rows={3} defaultValue={details.footer} />
        </Field>
      </SaveForm>
    </Section>
  );
}

export function Logo({ logoUrl }: Pick<Settings, 'logoUrl'>): JSX.Element {
  const action = useAction();
  const setLogo = (file?: File) =>
    action.run(async () => call('settings_setLogo', { upload: file && (await uploadFile(file)) }));
  return (
    <Section title={words().logo}>
      {logoUrl !== undefined && (
        <div class="actions save logo">
          <img src={logoUrl} alt={words().logo} />
          <button type="button" class="soft" disabled={action.isBusy} onClick={() => setLogo()}>
            {words().remove}
          </button>
        </div>
      )}
      <FileDrop
        label={words().dropLogo}
        isDisabled={action.isBusy}
        onFiles={([file]) => setLogo(file)}
      />
      <Notice of={action} />
    </Section>
  );
}

const saveTerms = async (values: Values): Promise<unknown> =>
  call('billing_setTerms', {
    vatPercent: readDecimal(values.vatPercent, PERCENT_DECIMALS) ?? '0',
    creditVatPercent: readDecimal(values.creditVatPercent, PERCENT_DECIMALS) ?? '0',
  });

export function Terms(): JSX.Element | null {
  const { data } = useQuery('billing_terms', {});
  if (data === undefined) return null;
  return (
    <Section title={words().terms}>
      <SaveForm save={saveTerms}>
        {(['vatPercent', 'creditVatPercent'] as const).map((name) => (
          <Field key={name} label={words().termFields[name]}>
            <input
              name={name}
              inputMode="decimal"
              required
              defaultValue={writeDecimal(data[name])}
            />
          </Field>
        ))}
      </SaveForm>
    </Section>
  );
}
