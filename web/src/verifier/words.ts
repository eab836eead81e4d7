// The verifier's text, in the reader's language.
import { verifierPart } from '../../../messages/generated/verifier.js';
import { bindPart } from '../show/language.js';

export const words = bindPart(verifierPart);

/** Others wrote these names, and a control character could reverse the text around them. */
export const cleanText = (text: string): string => text.replace(/\p{C}/gu, ' ');
