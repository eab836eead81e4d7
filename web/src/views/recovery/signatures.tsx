// What the home has verified of its neighbours' signatures and of the confirmed periods.
import type { JSX } from 'preact';
import type { Confirmation } from '../../../../client/src/confirm/confirmation.js';
import { recoveryPart } from '../../../../messages/generated/recovery.js';
import { selectWords } from '../../show/language.js';

const words = selectWords(recoveryPart, 'alarm');

export function Signatures(confirmation: Confirmation): JSX.Element {
  return <p>{words().signed(confirmation)}</p>;
}
