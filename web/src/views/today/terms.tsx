// The prices on which the home trades. It never goes past them.
import { useState } from 'preact/hooks';
import type { MyTerms } from '../../../../client/src/my/my.js';
import { todayPart } from '../../../../messages/generated/today.js';
import { Sheet } from '../../kit/sheet.js';
import { sentenceOf } from '../../kit/refusalNote.js';
import { selectWords } from '../../show/language.js';
import { withoutTrading } from '../../show/withoutTrading.js';
import { readAmount, unit, writeAmount } from '../../show/numbers.js';
import { my, type Refused } from '../../source/call.js';
import { findOut } from '../../source/who.js';

const tradingWords = selectWords(todayPart, 'terms');

const words = withoutTrading(tradingWords, selectWords(todayPart, 'termsMetered'));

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
