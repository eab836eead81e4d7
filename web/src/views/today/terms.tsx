// The prices on which the home trades. It never goes past them.
import { useState } from 'preact/hooks';
import type { MyRemark, MyTerms } from '../../../../home/src/my/my.js';
import { Sheet } from '../../kit/sheet.js';
import { sentenceOf } from '../../kit/refusalNote.js';
import { wordsOf } from '../../show/language.js';
import { withoutTrading } from '../../show/withoutTrading.js';
import { readAmount, unit, writeAmount } from '../../show/numbers.js';
import { my, type Refused } from '../../source/call.js';
import { findOut } from '../../source/who.js';

interface TermsWords {
  readonly title: string;
  readonly sellFrom: string;
  readonly buyUpTo: string;
  readonly whatever: string;
  readonly preferGreen: string;
  readonly onlyGreen: string;
  readonly reserve: string;
  readonly save: string;
  readonly saved: string;
  readonly noAmount: string;
  readonly remarks: Readonly<Record<MyRemark, string>>;
}

const tradingWords = wordsOf<TermsWords>({
  en: {
    title: 'My preferences',
    sellFrom: 'Minimum selling price per kWh',
    buyUpTo: 'Maximum buying price per kWh',
    whatever: 'whenever better than the grid',
    preferGreen: 'Prefer green energy',
    onlyGreen: 'Buy green energy only',
    reserve: 'Always leave on my account',
    save: 'Save',
    saved: 'Saved. The change applies from the next bid.',
    noAmount: 'This is not a valid amount. Enter a number such as 0.15.',
    remarks: {
      nobodyBuys: 'No neighbour will pay this price: the grid charges less.',
      sellNeverLimits: 'This limit has no effect: the grid pays more.',
      buyNeverLimits: 'This limit has no effect: the grid charges less.',
      nobodySells: 'No neighbour will accept this price: the grid pays more.',
    },
  },
  zh: {
    title: '我的条件',
    sellFrom: '卖给邻居的最低价（每 kWh）',
    buyUpTo: '向邻居购买的最高价（每 kWh）',
    whatever: '只要比电网划算',
    preferGreen: '优先绿色电力',
    onlyGreen: '只买绿色电力',
    reserve: '账户中始终保留',
    save: '保存',
    saved: '已保存，从下一次出价起生效。',
    noAmount: '这不是金额。请写成 0.15 这样。',
    remarks: {
      nobodyBuys: '没有邻居会付这个价格：电网更便宜。',
      sellNeverLimits: '此价格不起作用：电网付得更多。',
      buyNeverLimits: '此价格不起作用：电网更便宜。',
      nobodySells: '没有邻居会接受这个价格：电网付得更多。',
    },
  },
  de: {
    title: 'Meine Preise',
    sellFrom: 'An Nachbarn verkaufen ab, je kWh',
    buyUpTo: 'Von Nachbarn kaufen bis, je kWh',
    whatever: 'sobald besser als das Netz',
    preferGreen: 'Grünen Strom bevorzugen',
    onlyGreen: 'Nur grünen Strom kaufen',
    reserve: 'Immer auf dem Konto lassen',
    save: 'Speichern',
    saved: 'Gespeichert. Es gilt ab dem nächsten Gebot.',
    noAmount: 'Das ist kein Betrag. Schreiben Sie zum Beispiel 0,15.',
    remarks: {
      nobodyBuys: 'Diesen Preis zahlt niemand: Das Netz verlangt weniger.',
      sellNeverLimits: 'Dieser Preis begrenzt nichts: Das Netz zahlt mehr.',
      buyNeverLimits: 'Dieser Preis begrenzt nichts: Das Netz verlangt weniger.',
      nobodySells: 'Diesen Preis nimmt niemand an: Das Netz zahlt mehr.',
    },
  },
});

const words = withoutTrading(tradingWords, {
  en: {
    sellFrom: 'Give to neighbours from this price per kWh',
    buyUpTo: 'Take from neighbours up to this price per kWh',
    onlyGreen: 'Green energy only',
    saved: 'Saved. The change applies to coming periods.',
  },
  zh: {
    sellFrom: '给邻居供电的最低价（每 kWh）',
    buyUpTo: '从邻居取电的最高价（每 kWh）',
    onlyGreen: '只用绿色电力',
    saved: '已保存，对之后的时段生效。',
  },
  de: {
    sellFrom: 'An Nachbarn abgeben ab, je kWh',
    buyUpTo: 'Von Nachbarn beziehen bis, je kWh',
    onlyGreen: 'Nur grünen Strom',
    saved: 'Gespeichert. Es gilt für die kommenden Zeiträume.',
  },
});

interface AmountProps {
  readonly name: string;
  readonly label: string;
  readonly value: string | null;
  readonly decimals: number;
}

const Amount = ({ name, label, value, decimals }: AmountProps) => (
  <label class="field">
    <span>{label}</span>
    <input
      name={name}
      inputMode="decimal"
      autocomplete="off"
      defaultValue={value === null ? '' : writeAmount(value, decimals)}
      placeholder={name === 'reserve' ? '' : words().whatever}
    />
  </label>
);

interface TermsProps {
  readonly terms: MyTerms;
  readonly onClose: () => void;
}

export function TermsSheet({ terms, onClose }: TermsProps) {
  const [said, say] = useState<readonly string[]>([]);
  const { title, sellFrom, buyUpTo, onlyGreen, reserve, save, saved, noAmount, remarks } = words();
  const { priceDecimals } = unit.value;
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    const read = (name: string, decimals: number): string | null | undefined =>
      readAmount(String(form.get(name) ?? ''), decimals);
    const from = read('sellFrom', priceDecimals);
    const upTo = read('buyUpTo', priceDecimals);
    const left = read('reserve', priceDecimals + 3);
    if (from === undefined || upTo === undefined || left === undefined) return say([noAmount]);
    try {
      const isGreen = form.has('onlyGreen');
      const prices = { sellFrom: from, buyUpTo: upTo, reserve: left ?? '0' };
      const preferGreen = form.has('preferGreen');
      // A switch that was never touched says nothing: the chain's default stays.
      const isStated = preferGreen || terms.preferGreen !== undefined;
      const green = { onlyGreen: isGreen, ...(isStated && { preferGreen }) };
      const answer = await my('my_terms', { ...prices, ...green });
      say([saved, ...answer.remarks.map((remark) => remarks[remark])]);
      await findOut();
    } catch (error) {
      say([sentenceOf(error as Refused)]);
    }
  };
  return (
    <Sheet title={title} onClose={onClose}>
      <form onSubmit={submit}>
        <Amount name="sellFrom" label={sellFrom} value={terms.sellFrom} decimals={priceDecimals} />
        <Amount name="buyUpTo" label={buyUpTo} value={terms.buyUpTo} decimals={priceDecimals} />
        <Amount name="reserve" label={reserve} value={terms.reserve} decimals={priceDecimals + 3} />
        <label class="switch field">
          <input
            type="checkbox"
            role="switch"
            name="preferGreen"
            defaultChecked={terms.preferGreen}
          />
          {words().preferGreen}
        </label>
        <label class="switch field">
          <input type="checkbox" role="switch" name="onlyGreen" defaultChecked={terms.onlyGreen} />
          {onlyGreen}
        </label>
        <div role="status">
          {said.map((text) => (
            <p key={text} class="field">
              {text}
            </p>
          ))}
        </div>
        <div class="actions">
          <button type="submit">{save}</button>
        </div>
      </form>
    </Sheet>
  );
}
