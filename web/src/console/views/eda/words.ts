// The words of the conversation with the grid operator.
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';

export const words = selectWords(consolePart, 'eda');
