// Says when neighbours begin to confirm periods, for a home that has seen none confirmed yet.
import { homeNotesPart } from '../../../messages/generated/homeNotes.js';
import { selectWords } from '../show/language.js';
import { clock, shortDay } from '../show/numbers.js';

const words = selectWords(homeNotesPart, 'confirmations');

/** `beginsMs` is in chain ms. */
export const describeBeginning = (beginsMs: number): string =>
  words().begin({ day: shortDay(beginsMs), time: clock(beginsMs) });
