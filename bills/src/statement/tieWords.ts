// The words of a statement's section on ties, which the web UI shares.
import type { Language } from './words.js';

export const TIE_WORDS: Readonly<
  Record<Language, Readonly<Record<'title' | 'tie' | 'included', string>>>
> = {
  en: {
    title: 'Trade with other regions',
    tie: 'Tie',
    included: 'The totals for neighbours and fees include these amounts.',
  },
  de: {
    title: 'Handel mit anderen Regionen',
    tie: 'Kuppelleitung',
    included: 'Diese Beträge sind in den Summen für Nachbarn und Gebühren enthalten.',
  },
  zh: {
    title: '与其他区域的交易',
    tie: '联络线',
    included: '这些金额已计入邻居和费用的合计。',
  },
};
