// Shows an unfinished choice: how far its work has come, why it has failed, or what it has done.
import { Check, LoaderCircle, X } from 'lucide-preact';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Form } from '../console/kit/controls.js';
import { Explained } from '../console/kit/explained.js';
import { formatDate } from '../console/kit/format.js';
import { type Action, useAction } from '../console/kit/hooks.js';
import { saveFile } from '../source/save.js';
import { callStep, type Progress, takeStep } from './api.js';
import { Review } from './found.js';
import { homeInvitation } from './join.js';
import { Confirmation, Outcome, readOptional, Screen, Submit, words } from './parts.js';
import { StartOverLink } from './rescue.js';
import { RecoveryCodeField } from './restore.js';

type Status = NonNullable<Progress['status']>;

interface Props {
  readonly progress: Progress;
  readonly status: Status;
}

function Stages({ status: { stages, failure } }: Pick<Props, 'status'>): JSX.Element {
  const last =
    failure === undefined ? (
      <LoaderCircle class="turning" aria-hidden="true" />
    ) : (
      <X class="failed" aria-hidden="true" />
    );
  return (
    <ol class="stages" aria-live="polite">
      {stages.map((stage, i) => (
        <li key={stage} class="sign">
          {i < stages.length - 1 ? <Check aria-hidden="true" /> : last}
          {words().stages[stage]}
        </li>
      ))}
    </ol>
  );
}

const Notes = ({ notes }: { readonly notes: Status['notes'] }): JSX.Element => (
  <div role="status">
    {notes.map((note) => (
      <p key={JSON.stringify(note)} class="note">
        <Explained text={note} />
      </p>
    ))}
  </div>
);

function TakeBack({ progress, action }: { readonly progress: Progress; readonly action: Action }) {
  const { task, invitation, canTakeBack } = progress;
  const takeBack = () =>
    action.run(async () => {
      if (invitation !== undefined) homeInvitation.value = invitation;
      location.hash = task === 'unknown' ? '' : task;
      await takeStep('takeBack', {});
    });
  if (!canTakeBack) return null;
  return (
    <button type="button" class="soft" disabled={action.isBusy} onClick={takeBack}>
      {task === 'join' ? words().progress.correct : words().progress.startOver}
    </button>
  );
}

function Working({ progress, status }: Props): JSX.Element {
  const action = useAction();
  const { progress: text, titles } = words();
  const isWaiting = status.stages.at(-1) === 'admission';
  return (
    <Screen
      title={isWaiting ? text.readOut : titles[progress.task]}
      about={isWaiting ? text.readOutAbout : undefined}
    >
      {isWaiting && (
        <div class="note read-out">
          <p class="digits">{status.digits}</p>
          <p class="small quiet">{text.meter({ number: progress.meterNumber ?? '' })}</p>
        </div>
      )}
      <Stages status={status} />
      <Notes notes={[...status.notes, ...(status.delay ? [status.delay] : [])]} />
      <p class="small quiet field">{text.mayLeave}</p>
      <Outcome of={action} />
      <div class="actions">
        <TakeBack progress={progress} action={action} />
      </div>
    </Screen>
  );
}

const REMEDIES = {
  'without-neighbours': 'withoutNeighbours',
  'accept-loss': 'acceptsLoss',
} as const;

/** Offers the decision with which a restore can go on, and says what it costs. */
function Remedy({ name }: { readonly name: (typeof REMEDIES)[keyof typeof REMEDIES] }) {
  const action = useAction();
  const text = words().remedies;
  return (
    <section class="section">
      <h2>{text[name]}</h2>
      <p class="quiet">{text[`${name}About`]}</p>
      <Form onSubmit={() => action.run(() => takeStep('tryAgain', { [name]: true }))}>
        <Confirmation name="isSure" label={text[`${name}Sure`]} />
        <Submit of={action} verb={text[name]} />
      </Form>
    </section>
  );
}

function Failed({ progress, status }: Props): JSX.Element {
  const action = useAction();
  const { task, canTakeBack } = progress;
  const { code, explanation, remedy = '' } = status.failure ?? {};
  const decision = REMEDIES[remedy as keyof typeof REMEDIES];
  const isInterrupted = explanation?.reason === 'errors.firstStart.interrupted';
  const asksForCode = remedy === 'recovery-code' || (isInterrupted && task === 'restoreCommunity');
  const isHopeless =
    canTakeBack &&
    (decision === 'acceptsLoss' ||
      /^(INVITATION_|FILE_FORMAT)/.test(code ?? '') ||
      (isInterrupted && task !== 'restoreCommunity'));
  const tryAgain = ({ recoveryCode }: Readonly<Record<string, string>>) =>
    action.run(() => takeStep('tryAgain', { recoveryCode: readOptional(recoveryCode) }));
  return (
    <Screen title={words().titles[task]}>
      <Stages status={status} />
      <Notes notes={status.notes} />
      <p class="note alarm" role="alert">
        {explanation && <Explained text={explanation} />}
      </p>
      <Form onSubmit={tryAgain}>
        {asksForCode && <RecoveryCodeField />}
        <Outcome of={action} />
        <div class="actions">
          {!isHopeless && (
            <button type="submit" disabled={action.isBusy}>
              {words().common.tryAgain}
            </button>
          )}
          <TakeBack progress={progress} action={action} />
        </div>
      </Form>
      {decision && <Remedy name={decision} />}
      <StartOverLink />
    </Screen>
  );
}

const Passphrase = ({ passphrase }: { readonly passphrase: string }): JSX.Element => (
  <section class="section">
    <h2>{words().done.passphrase}</h2>
    <p class="quiet">{words().done.passphraseAbout}</p>
    <p class="command field" role="status">
      <code class="secret">{passphrase}</code>
    </p>
    <Confirmation name="isNoted" label={words().done.isNoted} />
  </section>
);

function Done({ progress: { task }, status: { notes } }: Props): JSX.Element {
  const action = useAction();
  const [passphrase, setPassphrase] = useState<string>();
  const needsFile = task === 'join' && passphrase === undefined;
  const text = words().done;
  const finish = () => action.run(() => takeStep('finish', {}));
  const today = notes.find(({ reason }) => reason === 'errors.firstStart.confirmDate')?.values.day;
  const hasOpenStep = needsFile || today !== undefined;
  const save = () =>
    action.run(async () => {
      const file = await callStep('recoveryFile', {});
      saveFile(file.name, 'text/plain', file.text);
      setPassphrase(file.passphrase);
    });
  // The founder has seen all there is to see, and goes straight on to the console.
  const isBrief = (task === 'found' || task === 'unknown') && notes.length === 0;
  useEffect(() => void (isBrief && finish()), []);
  return (
    <Screen title={text[task]} about={task === 'unknown' ? undefined : text[`${task}About`]}>
      <Notes notes={notes} />
      <Form onSubmit={finish}>
        {passphrase !== undefined && <Passphrase passphrase={passphrase} />}
        <Outcome of={action} />
        <div class="actions">
          {typeof today === 'string' && (
            <button
              type="button"
              disabled={action.isBusy}
              onClick={() => action.run(() => takeStep('finish', { today }))}
            >
              {text.confirmDate({ today: formatDate(today) })}
            </button>
          )}
          {task === 'join' && (
            <button type="button" class={needsFile ? '' : 'soft'} onClick={save}>
              {text.saveFile}
            </button>
          )}
          <button type="submit" class={hasOpenStep ? 'soft' : ''} disabled={action.isBusy}>
            {hasOpenStep ? text.later : words().common.continue}
          </button>
        </div>
      </Form>
    </Screen>
  );
}

export function Unfinished({ progress }: Pick<Props, 'progress'>): JSX.Element {
  const { review, status = { stages: [], notes: [], isDone: false } } = progress;
  if (review !== undefined) return <Review review={review} />;
  const View = status.failure ? Failed : status.isDone ? Done : Working;
  return <View progress={progress} status={status} />;
}
