// What the home does next.
import type { MyPlan } from '../../../../client/src/my/my.js';
import { todayPart } from '../../../../messages/generated/today.js';
import { selectWords } from '../../show/language.js';
import { withoutTrading } from '../../show/withoutTrading.js';

const words = selectWords(todayPart, 'next');

export const nextWords = withoutTrading(words, selectWords(todayPart, 'nextMetered'));

/** Why a period has no order. */
export const describeQuiet = ({ why, program }: MyPlan): string =>
  why === 'owner' && program !== undefined
    ? nextWords().cancelled
    : nextWords().quiet[why ?? 'nothing'];
