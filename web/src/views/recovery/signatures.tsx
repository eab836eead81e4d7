// What the home has verified of its neighbours' signatures and of the confirmed periods, and who is
// missing.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import {
  type Confirmation,
  type NamedNeighbour,
  nameNeighbour,
} from '../../../../client/src/confirm/confirmation.js';
import { recoveryPart } from '../../../../messages/generated/recovery.js';
import { describeBeginning } from '../../kit/confirmations.js';
import { sentenceOf } from '../../kit/refusalNote.js';
import { selectWords } from '../../show/language.js';
import { my } from '../../source/call.js';
import { Problem, useAction } from '../settings/fields.js';

const words = selectWords(recoveryPart, 'signatures');

function MissingNeighbour({ account, nickname }: NamedNeighbour): JSX.Element {
  const { isBusy, refused, run } = useAction();
  const [isGone, setGone] = useState(false);
  const name = nameNeighbour({ account, nickname });
  const forget = async (): Promise<void> => {
    await my('my_neighbour_gone', { account });
    setGone(true);
  };
  if (isGone) return <p role="status">{words().forgotten({ name })}</p>;
  return (
    <>
      <p>{words().missing({ name })}</p>
      <Problem text={refused && sentenceOf(refused)} />
      <div class="actions">
        <button type="button" aria-busy={isBusy} onClick={() => run(forget)}>
          {words().gone({ name })}
        </button>
      </div>
    </>
  );
}

export function Signatures(confirmation: Confirmation): JSX.Element {
  const { neighbours, settled, countedBy, beginsMs, missing } = confirmation;
  const say = words();
  const counted = countedBy === 'home' ? say.verified : say.told;
  const periods = settled > 0 && counted(confirmation);
  return (
    <>
      <p>
        {neighbours > 0 && say.signed(confirmation)}{' '}
        {beginsMs === undefined ? periods : describeBeginning(beginsMs)}
      </p>
      {missing.map((one) => (
        <MissingNeighbour key={one.account} {...one} />
      ))}
    </>
  );
}
