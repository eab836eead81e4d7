// A form in a dialog that closes once its request has succeeded, and numbers as people type them.
import type { ComponentChildren, JSX } from 'preact';
import { printFixed } from '../../../../core/src/decimal.js';
import { consolePart } from '../../../../messages/generated/console.js';
import { Sheet } from '../../kit/sheet.js';
import { selectWords, languageWords } from '../../show/language.js';
import { readAmount } from '../../show/numbers.js';
import { Failure, type Progress } from './api.js';
import { Field, Form } from './controls.js';
import { useAction } from './hooks.js';
import { Notice } from './notice.js';

const words = selectWords(consolePart, 'formSheet');

/** A typed number with a decimal point; undefined for an empty field. Throws Failure. */
export function readDecimal(text: string | undefined, decimals: number): string | undefined {
  const units = readAmount(text ?? '', decimals);
  if (units === undefined)
    throw new Failure('USAGE', words().noNumber({ text: text ?? '', decimals }));
  return units === null ? undefined : printFixed(BigInt(units), decimals);
}

/** `text` has a decimal point, as the server writes numbers. */
export const writeDecimal = (text: string): string =>
  text.replace('.', languageWords().decimalMark);

interface InputProps {
  readonly label: string;
  readonly name: string;
  readonly value?: string | undefined;
  readonly hint?: string | undefined;
  readonly type?: 'text' | 'emails' | 'date' | 'decimal';
  readonly isRequired?: boolean;
}

export function Input(props: InputProps): JSX.Element {
  const { label, name, value = '', hint, type = 'text', isRequired = false } = props;
  // A browser's own check of an email field refuses addresses with a semicolon between them.
  const inputMode = type === 'emails' ? 'email' : type;
  const kind: object = type === 'decimal' || type === 'emails' ? { inputMode } : { type };
  return (
    <Field label={label} hint={hint}>
      <input name={name} defaultValue={value} required={isRequired} autocomplete="off" {...kind} />
    </Field>
  );
}

interface SelectProps extends Pick<InputProps, 'label' | 'name' | 'value' | 'hint' | 'isRequired'> {
  /** The text of each value. */
  readonly options: Readonly<Record<string, string>>;
  readonly onChange?: (value: string) => void;
}

/** A required one begins empty, so that nobody submits its first option by mistake. */
export const Select = ({
  label,
  name,
  value,
  hint,
  options,
  isRequired = false,
  onChange,
}: SelectProps): JSX.Element => (
  <Field label={label} hint={hint}>
    <select
      name={name}
      required={isRequired}
      onChange={({ currentTarget }) => onChange?.(currentTarget.value)}
    >
      {isRequired && <option value="">–</option>}
      {Object.entries(options).map(([option, text]) => (
        <option key={option} value={option} selected={option === value}>
          {text}
        </option>
      ))}
    </select>
  </Field>
);

export type Values = Readonly<Record<string, string>>;

interface FormSheetProps {
  readonly title: string;
  /** The text of the button. */
  readonly verb: string;
  readonly isDisabled?: boolean;
  /** It changes nothing, so an auditor can use it. */
  readonly isReading?: true;
  /** Resolving with false keeps the dialog open. */
  readonly onSubmit: (values: Values, onProgress: (progress: Progress) => void) => Promise<unknown>;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

export function FormSheet(props: FormSheetProps): JSX.Element {
  const { title, verb, isDisabled = false, isReading, onSubmit, onClose, children } = props;
  const action = useAction();
  const submit = (values: Values): void =>
    void action.run(async (onProgress) => {
      if ((await onSubmit(values, onProgress)) !== false) onClose();
    });
  return (
    <Sheet title={title} onClose={onClose} staysOpen>
      <Form onSubmit={submit} isReading={isReading}>
        {children}
        <div class="sheet-foot">
          <Notice of={action} />
          <div class="actions">
            <button type="submit" data-reads={isReading} disabled={isDisabled || action.isBusy}>
              {verb}
            </button>
            <button type="button" class="soft" data-reads={isReading} onClick={onClose}>
              {words().cancel}
            </button>
          </div>
        </div>
      </Form>
    </Sheet>
  );
}
