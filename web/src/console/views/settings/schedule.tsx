// The billing period, the first day to bill, the pattern of invoice numbers, and the netting.
import type { JSX } from 'preact';
import { Section } from '../../../kit/section.js';
import { call } from '../../kit/api.js';
import { Field } from '../../kit/controls.js';
import { Input, Select, type Values } from '../../kit/formSheet.js';
import { useQuery } from '../../kit/hooks.js';
import { SaveForm } from './saveForm.js';
import { words } from './words.js';

const PERIODS = { month: 1, quarter: 3, halfYear: 6, year: 12 } as const;
type Period = keyof typeof PERIODS;

export function Schedule(): JSX.Element | null {
  const { data } = useQuery('billing_schedule', {});
  if (data === undefined) return null;
  const text = words().schedule;
  const save = (values: Values): Promise<void> => {
    const { period, firstDay, numberPattern, nextCount } = values;
    const netsDocuments = values.netsDocuments !== undefined;
    const months = PERIODS[period as Period];
    return call('billing_setSchedule', {
      ...(months !== data.months && { months }),
      ...(firstDay !== undefined && firstDay !== data.firstDay && { firstDay }),
      ...(numberPattern !== data.numberPattern && { numberPattern }),
      ...(netsDocuments !== data.netsDocuments && { netsDocuments }),
      ...(nextCount && { nextCount: Number(nextCount) }),
    });
  };
  const period = Object.entries(PERIODS).find(([, months]) => months === data.months)?.[0];
  return (
    <Section title={text.title}>
      <p class="quiet">{text.next({ number: data.nextNumber })}</p>
      <SaveForm save={save}>
        <Select label={text.period} name="period" value={period} options={words().periods} />
        {!data.hasRuns && (
          <Input
            label={text.firstDay}
            hint={text.firstDayHint}
            name="firstDay"
            type="date"
            value={data.firstDay}
          />
        )}
        <Input
          label={text.pattern}
          hint={text.patternHint({ example: 'RE{YYYY}{NNNN}' })}
          name="numberPattern"
          value={data.numberPattern}
        />
        <Field label={text.nextCount} hint={text.nextCountHint}>
          <input key={data.nextNumber} name="nextCount" type="number" min={1} />
        </Field>
        <label class="switch field setting-switch">
          <input type="checkbox" name="netsDocuments" defaultChecked={data.netsDocuments} />
          <span>
            <b>{text.nets}</b>
            <small class="quiet below">{text.netsHint}</small>
          </span>
        </label>
      </SaveForm>
    </Section>
  );
}
