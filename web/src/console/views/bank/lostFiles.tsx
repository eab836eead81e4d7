// Points to the unassigned sums of bank files that a restored register lacks.
import type { JSX } from 'preact';
import { consolePart } from '../../../../../messages/generated/console.js';
import type { Explanation } from '../../../../../messages/src/explanation.js';
import { selectWords } from '../../../show/language.js';
import { hrefOf } from '../../../source/route.js';
import { Explained } from '../../kit/explained.js';

const words = selectWords(consolePart, 'bankUnmatched');

export function LostFiles(props: {
  readonly bookings: readonly Explanation[];
}): JSX.Element | null {
  if (props.bookings.length === 0) return null;
  return (
    <div class="note alarm">
      {props.bookings.map((text) => (
        <p key={JSON.stringify(text)}>
          <Explained text={text} />
        </p>
      ))}
      <div class="actions">
        <a class="button soft" href={hrefOf('bank')}>
          {words().toLostFile}
        </a>
      </div>
    </div>
  );
}
