// A `sharing` market has no orders, live prices or accounts. In place of figures that would all be
// zero, its views say how it works and lead to the check of a bill.
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { wordsOf } from '../show/language.js';
import { hrefOf, route } from '../source/route.js';
import { who } from '../source/who.js';

const words = wordsOf({
  en: {
    how:
      'This community shares energy by the meter data of its grid operator. There are no orders ' +
      'or live figures: each member receives a bill afterwards.',
    check: 'Check a bill',
  },
  zh: {
    how: '本社区按电网公司的计量数据共享电量。这里没有订单和实时数据，每位成员事后会收到账单。',
    check: '核对账单',
  },
  de: {
    how:
      'Diese Gemeinschaft teilt Strom nach den Messdaten ihres Netzbetreibers. Es gibt keine ' +
      'Aufträge und keine laufenden Zahlen: Jedes Mitglied erhält nachträglich eine Rechnung.',
    check: 'Eine Rechnung prüfen',
  },
});

export const isSharing = ({ mechanism }: { readonly mechanism: string }): boolean =>
  hasTrait(mechanism, 'publishesBooks');

/** Whether the chain is known to have `sharing` markets and no others. */
export const isOnlySharing = (): boolean => who.value?.onlySharing === true;

export const SharingNote = () => (
  <>
    <p class="note">{words().how}</p>
    {route.value.view !== 'bill' && (
      <p class="actions">
        <a class="button soft" href={hrefOf('bill')}>
          {words().check}
        </a>
      </p>
    )}
  </>
);
