// Shows the home's alarms, and takes the block from which it verifies again after a restore.
import type { JSX } from 'preact';
import { recoveryPart } from '../../../../messages/generated/recovery.js';
import { sentenceOf } from '../../kit/refusalNote.js';
import { Section } from '../../kit/section.js';
import { selectWords } from '../../show/language.js';
import { my } from '../../source/call.js';
import { keep } from '../../source/kept.js';
import { useMy } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import { BELIEVED } from '../../source/session.js';
import { maySetUp } from '../../source/who.js';
import { Problem, readField, TextField, takeForm, useAction } from '../settings/fields.js';
import { BillAlarm, ChainAlarm, Checks } from './alarms.js';

const words = selectWords(recoveryPart, 'trust');

async function trust(block: { height: string; hash: string }): Promise<void> {
  await my('my_trust', block);
  // This browser verifies the chain too, and remembers a block that may be lost.
  keep(BELIEVED, null);
  location.hash = hrefOf('today');
  location.reload();
}

export function TrustView(): JSX.Element {
  const { isBusy, refused, run } = useAction();
  const say = words();
  const alarms = useMy('my_alarms', {}).value;
  const { bill, chain } = alarms ?? {};
  const submit = (event: SubmitEvent): void => {
    const form = takeForm(event);
    const read = (name: string): string => readField(form, name)?.toLowerCase() ?? '';
    run(() => trust({ height: read('height'), hash: read('hash') }));
  };
  return (
    <>
      <h1>{say.title}</h1>
      {bill && <BillAlarm alarm={bill} isHalted={alarms?.confirmation !== undefined} />}
      {chain && <ChainAlarm alarm={chain} accept={trust} />}
      {alarms && <Checks {...alarms} />}
      {maySetUp() && (
        <Section title={say.block}>
          <p class="quiet">{say.why}</p>
          <form onSubmit={submit}>
            <TextField name="height" label={say.height} isRequired />
            <TextField name="hash" label={say.hash} isRequired />
            <p class="small quiet field">{say.after}</p>
            <Problem
              text={refused && (refused.code === 'USAGE' ? say.wrong : sentenceOf(refused))}
            />
            <div class="actions">
              <button type="submit" aria-busy={isBusy}>
                {say.save}
              </button>
            </div>
          </form>
        </Section>
      )}
    </>
  );
}
