// The home's notices and warnings, each with the button that acknowledges it.
import type { JSX } from 'preact';
import { describeEntry, type ValueFormats } from '../../../client/src/notices/wording.js';
import type { MyMethods } from '../../../home/src/methodTypes.js';
import { noticesPart } from '../../../messages/generated/notices.js';
import { bindPart } from '../show/language.js';
import { clock, energy, price, shortDay } from '../show/numbers.js';
import { formatSmallMoney } from '../show/smallMoney.js';
import { my } from '../source/call.js';
import { useMy } from '../source/live.js';
import { maySetUp } from '../source/who.js';

type Entry = MyMethods['my_notices']['result']['notices'][number];

const words = bindPart(noticesPart);

const FORMATS: ValueFormats = {
  money: formatSmallMoney,
  price: (units) => price(units, 4),
  energy: (wh) => energy(wh, 3),
  time: (ms) => `${shortDay(ms)} ${clock(ms)}`,
  text: (text) => text,
};

/** The others appear as these are acknowledged. */
const MAX_SHOWN = 3;

function NoticeNote({ entry }: { readonly entry: Entry }): JSX.Element {
  const say = words();
  return (
    <p class="note alarm">
      <b>{say.levels[entry.level]}</b> {describeEntry(entry, say.kinds, FORMATS)}{' '}
      {maySetUp() && (
        <button type="button" onClick={() => my('my_acknowledge', { ids: [entry.id] })}>
          {say.acknowledge}
        </button>
      )}
    </p>
  );
}

export function Notices(): JSX.Element {
  const { notices = [] } = useMy('my_notices', {}).value ?? {};
  // Many small notices must not push a large debit off the page.
  const sorted = notices.toSorted((a, b) => Number(BigInt(b.amount) - BigInt(a.amount)));
  return (
    <>
      {sorted.slice(0, MAX_SHOWN).map((entry) => (
        <NoticeNote key={entry.id} entry={entry} />
      ))}
      {notices.length > MAX_SHOWN && (
        <p class="note">{words().more({ count: notices.length - MAX_SHOWN })}</p>
      )}
    </>
  );
}
