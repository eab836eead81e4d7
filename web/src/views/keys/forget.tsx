// What can be done with the key that this browser has: a file of it, and forgetting it.
import { useState } from 'preact/hooks';
import { forgetKey } from '../../keys/key.js';
import { Sheet } from '../../kit/sheet.js';
import { keepKey, type KeptKey } from '../../source/ownKey.js';
import { saveFile } from '../../source/save.js';
import { keyWords } from './words.js';

function Save({ of }: { readonly of: KeptKey }) {
  const save = (): void => {
    saveFile(`${of.name}.json`, 'application/json', of.file);
    keepKey({ ...of, isOnlyHere: false });
  };
  return (
    <button type="button" class={of.isOnlyHere ? undefined : 'soft'} onClick={save}>
      {keyWords().save}
    </button>
  );
}

/** Until it is saved somewhere else. */
export const OnlyHere = ({ of }: { readonly of: KeptKey }) =>
  of.isOnlyHere ? <p class="note">{keyWords().onlyHere}</p> : null;

export function SaveAndForget({ of }: { readonly of: KeptKey }) {
  const [isAsking, ask] = useState(false);
  const { forget, forgetTitle, forgetWhat } = keyWords();
  return (
    <>
      <Save of={of} />
      <button type="button" class="soft" onClick={() => ask(true)}>
        {forget}
      </button>
      {isAsking && (
        <Sheet title={forgetTitle} onClose={() => ask(false)}>
          <p>{forgetWhat}</p>
          <div class="actions">
            <Save of={of} />
            <button type="button" onClick={() => void forgetKey(of)}>
              {forget}
            </button>
          </div>
        </Sheet>
      )}
    </>
  );
}
