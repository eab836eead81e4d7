// Says beside a link for another person where it does not open, and how to change that.
import type { JSX } from 'preact';
import { consolePart } from '../../../../messages/generated/console.js';
import { selectWords } from '../../show/language.js';
import type { SharedLink } from './ownLink.js';

const words = selectWords(consolePart, 'linkReach');

export const LinkReach = ({ reach }: Pick<SharedLink, 'reach'>): JSX.Element | null =>
  reach === 'public' ? null : (
    <p class={reach === 'network' ? 'note' : 'note alarm'}>
      {words()[reach]} {words().publish}
    </p>
  );
