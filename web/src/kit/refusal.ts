// Why something was refused that somebody did, in a sentence of the reader's language.
import { wordsOf } from '../show/language.js';
import type { Refused } from '../source/call.js';
import { TRADE_REFUSALS } from './tradeRefusals.js';
import { sentenceOf } from './refusalNote.js';

const words = wordsOf<Readonly<Record<string, string>>>(TRADE_REFUSALS);

export const refusalOf = (of: Pick<Refused, 'code'>): string => words()[of.code] ?? sentenceOf(of);
