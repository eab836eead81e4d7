// The forms of the settings. One button saves all that have changed, and the page asks before it
// drops their input. A new section needs only a `SaveForm` around its fields.
import { signal } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Editable } from '../../kit/access.js';
import type { Values } from '../../kit/formSheet.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { words } from './words.js';

const BUTTON_ID = 'save-settings';

/** Each form that has unsaved input, with the function that saves it. */
const unsaved = signal<ReadonlyMap<HTMLFormElement, () => Promise<void>>>(new Map());

function setUnsaved(form: HTMLFormElement, save: (() => Promise<void>) | undefined): void {
  const next = new Map(unsaved.value);
  if (save === undefined) next.delete(form);
  else next.set(form, save);
  unsaved.value = next;
}

export const hasUnsavedInput = (): boolean => unsaved.value.size > 0;

export const confirmLeaving = (): boolean => !hasUnsavedInput() || confirm(words().dropInput);

const readValues = (form: HTMLFormElement): Values =>
  Object.fromEntries(new FormData(form)) as Values;

interface SaveFormProps {
  /** Is called only if a field has changed. An unchecked checkbox is absent. */
  readonly save: (values: Values) => Promise<unknown>;
  readonly children: ComponentChildren;
}

export function SaveForm({ save, children }: SaveFormProps): JSX.Element {
  const element = useRef<HTMLFormElement>(null);
  const state = useRef({ save, stored: '' }).current;
  useLayoutEffect(() => {
    const form = element.current;
    state.save = save;
    if (form && !unsaved.peek().has(form)) state.stored = JSON.stringify(readValues(form));
  });
  const compare = (form: HTMLFormElement): void => {
    const values = readValues(form);
    const saveValues = async (): Promise<void> => {
      await state.save(values);
      state.stored = JSON.stringify(values);
      compare(form);
    };
    const isChanged = form.isConnected && JSON.stringify(values) !== state.stored;
    setUnsaved(form, isChanged ? saveValues : undefined);
  };
  return (
    <form
      ref={element}
      onInput={({ currentTarget }) => compare(currentTarget)}
      onSubmit={(event) => {
        event.preventDefault();
        document.getElementById(BUTTON_ID)?.click();
      }}
    >
      <Editable>
        <div class="fields">{children}</div>
        <input type="submit" hidden />
      </Editable>
    </form>
  );
}

/** Returns the function that ends the guard. */
function guardInput(): () => void {
  const here = location.href;
  const ending = new AbortController();
  // A link and the Back button both fire this before the router reads the new address.
  const askFirst = (): void => {
    if (location.href !== here && !confirmLeaving()) history.pushState(null, '', here);
  };
  addEventListener('popstate', askFirst, { signal: ending.signal });
  addEventListener('beforeunload', (event) => hasUnsavedInput() && event.preventDefault(), {
    signal: ending.signal,
  });
  return () => {
    ending.abort();
    unsaved.value = new Map();
  };
}

/** After a refusal, the refused form and those after it stay unsaved. */
export function SaveBar(): JSX.Element {
  const action = useAction();
  const [isSaved, setSaved] = useState(false);
  useEffect(guardInput, []);
  const saveAll = async (): Promise<void> => {
    if (![...unsaved.value.keys()].every((form) => form.reportValidity())) return;
    await action.run(async () => {
      setSaved(false);
      for (const save of unsaved.value.values()) await save();
      setSaved(true);
    });
  };
  return (
    <div class="save-bar" data-changes>
      <div class="actions save">
        <button type="button" id={BUTTON_ID} disabled={action.isBusy} onClick={saveAll}>
          {words().save}
        </button>
        <span role="status">{hasUnsavedInput() ? words().unsaved : isSaved && words().saved}</span>
      </div>
      <Notice of={action} />
    </div>
  );
}
