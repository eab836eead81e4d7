// What the books lack, and a button that asks before it prints despite a missing statement.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { language } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { call, type Progress } from '../../kit/api.js';
import { FormSheet } from '../../kit/formSheet.js';
import type { Action } from '../../kit/hooks.js';
import { words } from './words.js';

export function Caveats({ texts }: { readonly texts: readonly string[] }): JSX.Element | null {
  if (texts.length === 0) return null;
  return (
    <div class="note small">
      <b>{words().pdf.caveats}</b>
      {texts.map((text) => (
        <p key={text}>{text}</p>
      ))}
    </div>
  );
}

interface Props {
  readonly label: string;
  readonly days: Readonly<Record<'from' | 'to', string>>;
  readonly action: Action;
  readonly isPrimary?: true;
  readonly print: (
    acceptsObstacles: boolean,
    show: (progress: Progress) => void,
  ) => Promise<unknown>;
}

export function PrintButton({ label, days, action, isPrimary, print }: Props): JSX.Element {
  const [asked, ask] = useState<readonly string[]>();
  const begin = (): Promise<unknown> =>
    action.run(async (show) => {
      const found = await call('reports_caveats', { ...days, language: language.value });
      if (found.needsConsent) ask(found.caveats);
      else await print(false, show);
    });
  return (
    <>
      <button
        type="button"
        class={isPrimary ? '' : 'soft'}
        disabled={action.isBusy}
        data-reads
        onClick={begin}
      >
        {label}
      </button>
      {asked && (
        <FormSheet
          title={label}
          verb={words().view.despite}
          isReading
          onSubmit={(_, show) => print(true, show)}
          onClose={() => ask(undefined)}
        >
          <Caveats texts={asked} />
          <p>
            <a href={hrefOf('bank')}>{words().view.toBank}</a>
          </p>
        </FormSheet>
      )}
    </>
  );
}
