// The preview's questions about VAT: the community's exemption, and liable producers at 0 %.
import type { JSX } from 'preact';
import { hrefOf } from '../../../source/route.js';
import { call, type ResultOf } from '../../kit/api.js';
import { useAction } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { words } from './words.js';

type Props = Pick<ResultOf<'billing_preview'>['vatQuestions'], 'asksSmallBusiness'> & {
  /** The liable producers whose notes show no VAT. */
  readonly names: string;
  /** The answer changes the invoices, so the preview is outdated. */
  readonly onAnswer: () => unknown;
};

export function VatQuestions({ asksSmallBusiness, names, onAnswer }: Props): JSX.Element | null {
  const action = useAction();
  const texts = words().vatQuestions;
  if (!asksSmallBusiness && names === '') return null;
  const offer = (label: string, isSmallBusiness: boolean): JSX.Element => (
    <button
      type="button"
      class="button soft"
      disabled={action.isBusy}
      onClick={() => action.run(() => call('settings_save', { isSmallBusiness }).then(onAnswer))}
    >
      {label}
    </button>
  );
  return (
    <>
      <ul class="note rows attention decisions">
        {names !== '' && (
          <li>
            <span>
              {texts.untaxed}
              <small class="quiet below">{names}</small>
            </span>
            <a class="button soft" href={hrefOf(session.value?.isSharing ? 'tariffs' : 'settings')}>
              {texts.enterRate}
            </a>
          </li>
        )}
        {asksSmallBusiness && (
          <li>
            <span>
              {texts.smallBusiness}
              <small class="quiet below">{texts.smallBusinessHint}</small>
            </span>
            {offer(texts.applies, true)}
            {offer(texts.appliesNot, false)}
          </li>
        )}
      </ul>
      <Notice of={action} />
    </>
  );
}
