// The billing period, the first day to bill, the pattern of invoice numbers, and the switches.
import type { JSX } from 'preact';
import { Section } from '../../../kit/section.js';
import { call } from '../../kit/api.js';
import { Field } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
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
    const changed = data.switches.filter(({ name }) => (values[name] !== undefined) !== data[name]);
    const months = PERIODS[period as Period];
    return call('billing_setSchedule', {
      ...(months !== data.months && { months }),
      ...(firstDay !== undefined && firstDay !== data.firstDay && { firstDay }),
      ...(numberPattern !== data.numberPattern && { numberPattern }),
      ...Object.fromEntries(changed.map(({ name }) => [name, !data[name]])),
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
        {data.switches.map(({ name, title, effect }) => (
          // The key renews a checkbox whose setting was changed elsewhere on the page.
          <label key={`${name} ${data[name]}`} class="switch field setting-switch">
            <input type="checkbox" name={name} defaultChecked={data[name]} />
            <span>
              <b>
                <Explained text={title} />
              </b>
              <small class="quiet below">
                <Explained text={effect} />
              </small>
            </span>
          </label>
        ))}
      </SaveForm>
    </Section>
  );
}
