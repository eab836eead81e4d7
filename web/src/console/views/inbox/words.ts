// The words of the inbox.
import { consolePart } from '../../../../../messages/generated/console.js';
import { selectWords } from '../../../show/language.js';

export const words = selectWords(consolePart, 'inbox');
