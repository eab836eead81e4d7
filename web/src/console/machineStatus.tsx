// The first view of a neighbour's machine: the chain's state, this machine's part in it, the open
// votes and the newest blocks.
import type { ComponentChildren, JSX } from 'preact';
import { consolePart } from '../../../messages/generated/console.js';
import {
  Causes,
  describeShare,
  describeState,
  type Diagnosis,
  SignedBlocks,
  type Signers,
  Validators,
} from '../kit/diagnosis.js';
import { Lead } from '../kit/lead.js';
import { Section } from '../kit/section.js';
import { selectWords } from '../show/language.js';
import { hrefOf } from '../source/route.js';
import { formatTime } from './kit/format.js';
import { Votes } from './views/tariffs/votes.js';

export const words = selectWords(consolePart, 'votingPage');

/** What the server of this page adds to `session`. */
export interface MachineSession {
  readonly name: string;
  readonly isValidator: boolean;
  readonly diagnosis: Diagnosis;
  readonly signers: Signers;
}

const BlockLink = (props: { height: string; children: ComponentChildren }): JSX.Element => (
  <a href={hrefOf('explorer', ['block', props.height])}>{props.children}</a>
);

export function MachineStatus({
  name,
  isValidator,
  diagnosis,
  signers,
}: MachineSession): JSX.Element {
  const text = words();
  const none = (
    <Section title={text.votes}>
      <p class="quiet">{text.none}</p>
    </Section>
  );
  return (
    <>
      <Lead isWords>{describeState(diagnosis)}</Lead>
      <Causes diagnosis={diagnosis} />
      <p class="machine-role">
        {(isValidator ? text.isValidator : text.isFullNode)({ name })}{' '}
        {isValidator && describeShare(signers, name)}
      </p>
      {signers.blocks.length > 0 && (
        <p class="quiet">{text.newest({ time: formatTime(Number(diagnosis.blockTime)) })}</p>
      )}
      <Votes whenEmpty={none} />
      <Validators diagnosis={diagnosis} signers={signers} />
      <SignedBlocks signers={signers} Link={BlockLink} />
    </>
  );
}
