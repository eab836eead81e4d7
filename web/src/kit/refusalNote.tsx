// Explains a refusal that any view can meet, in the reader's language.
import { wordsOf } from '../show/language.js';
import type { Refused } from '../source/call.js';
import { REFUSALS } from './refusals.js';

const words = wordsOf<Readonly<Record<string, string>>>(REFUSALS);

/** Only a faulty program meets the other codes. The sentence names the code for a bug report. */
const others = wordsOf({
  en: (code: string) => `That did not work. Nothing was changed. Tell your operator: ${code}.`,
  zh: (code: string) => `没有成功。没有任何改变。请告诉运营者：${code}。`,
  de: (code: string) =>
    `Das hat nicht geklappt. Nichts wurde geändert. Sagen Sie Ihrem Betreiber: ${code}.`,
});

export const sentenceOf = ({ code }: Pick<Refused, 'code'>): string =>
  words()[code] ?? others()(code);

export const RefusalNote = ({ of }: { readonly of: Refused }) => (
  <p class="note" role="status">
    {sentenceOf(of)}
  </p>
);
