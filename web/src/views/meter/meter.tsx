// How the meters of home, roof and battery are read: the newest value, and a form whose settings
// are tested before they are saved.
import { useState } from 'preact/hooks';
import type { Explanation } from '../../../../messages/src/explanation.js';
import type { MeterRole, MeterTrial } from '../../../../home/src/setup/methods.js';
import { useExplain } from '../../console/kit/explained.js';
import { sentenceOf } from '../../kit/refusalNote.js';
import { Section } from '../../kit/section.js';
import { Trouble } from '../../kit/trouble.js';
import { energy, time } from '../../show/numbers.js';
import { my, type Refused } from '../../source/call.js';
import { useMy } from '../../source/live.js';
import { hrefOf, route } from '../../source/route.js';
import { maySetUp } from '../../source/who.js';
import { Problem, takeForm, useAction } from '../settings/fields.js';
import { createTrial, KINDS, type Kind, listFields } from './form.js';
import { MeterInput } from './inputs.js';
import { SensorProblem } from './sensors.js';
import { meterWords } from './words.js';

const EVERY_MS = 1000;
/** After a restart the newest value may be days old. */
const MOMENT = { dateStyle: 'medium', timeStyle: 'medium' } as const;

const ROLES: readonly MeterRole[] = ['home', 'roof', 'battery'];

export function MeterView() {
  const { view, rest, query } = route.value;
  const role = ROLES.find((one) => one === query.get('of')) ?? 'home';
  const say = meterWords();
  return (
    <>
      <h1>{say.title}</h1>
      {maySetUp() ? (
        <>
          <nav class="choice" aria-label={say.title}>
            {ROLES.map((one) => (
              <a
                key={one}
                href={hrefOf(view, rest, { of: one })}
                aria-current={one === role ? 'page' : undefined}
              >
                {say.roles[one]}
              </a>
            ))}
          </nav>
          <OwnMeter key={role} of={role} />
        </>
      ) : (
        <p class="note">{say.elsewhere}</p>
      )}
    </>
  );
}

function OwnMeter({ of: role }: { readonly of: MeterRole }) {
  const { value, trouble, again } = useMy('my_meter', { of: role }, EVERY_MS);
  const hasReported = useMy('my_home', {}).value?.meterReported;
  const { refused, run } = useAction();
  const say = meterWords();
  if (value === undefined) return <Trouble of={trouble} />;
  const silence = hasReported === false && role === 'home' ? say.never : say.silent;
  const isSetUp = value.kind !== 'none';
  return (
    <>
      <Section title={say.now}>
        <p>{say.kinds[value.kind as Kind]}</p>
        {isSetUp && (
          <p class="quiet">
            {value.at === null ? silence : say.at({ time: time(value.at, MOMENT) })}
          </p>
        )}
        <Registers of={value} meter={role} />
        {role !== 'home' && <p class="small quiet field">{say.behind}</p>}
        {role !== 'home' && isSetUp && (
          <button
            type="button"
            class="soft field"
            onClick={() => run(() => my('my_meter_remove', { of: role }).then(again))}
          >
            {say.remove}
          </button>
        )}
        <Problem text={refused && sentenceOf(refused)} />
      </Section>
      <Section title={say.change}>
        <MeterForm trial={value.trial} meter={role} />
      </Section>
    </>
  );
}

interface RegistersProps {
  readonly of: Pick<MeterTrial, 'importWh' | 'exportWh'>;
  readonly meter: MeterRole;
}

function Registers({ of, meter }: RegistersProps) {
  if (of.importWh === null || of.exportWh === null) return null;
  const say = meterWords();
  const [taken, given] = meter === 'home' ? [say.imported, say.exported] : [say.taken, say.given];
  return (
    <ul class="rows">
      <li>
        {taken} <span class="figure">{energy(of.importWh, 3)}</span>
      </li>
      <li>
        {given} <span class="figure">{energy(of.exportWh, 3)}</span>
      </li>
    </ul>
  );
}

/** What became of the form as it is filled in now. */
type Progress = { readonly id: string } | { readonly refused: Refused } | 'saved' | undefined;

function MeterForm({ trial, meter: role }: Pick<OutcomeProps, 'trial' | 'meter'>) {
  const [chosen, choose] = useState<Kind>();
  const [progress, advance] = useState<Progress>();
  const [wantsBroker, wantBroker] = useState(true);
  const { serialDevices, broker, isAddOn = false } = useMy('my_meter_choices', {}).value ?? {};
  const kind = chosen ?? (isAddOn ? 'homeAssistant' : role === 'home' ? 'p1' : 'modbus');
  const choice = { kind, role, isAddOn, usesBroker: wantsBroker && typeof broker === 'string' };
  const say = meterWords();
  const refuse = (refused: Refused): void => advance({ refused });
  const test = (event: SubmitEvent): void => {
    my('my_meter_try', createTrial(choice, takeForm(event))).then(advance, refuse);
  };
  const save = (id: string): void =>
    void my('my_meter_save', { id }).then(() => advance('saved'), refuse);
  return (
    <form onSubmit={test} onInput={() => advance(undefined)}>
      <label class="field">
        <span>{say.kind}</span>
        <select value={kind} onInput={({ currentTarget }) => choose(currentTarget.value as Kind)}>
          {KINDS.map((name) => (
            <option key={name} value={name}>
              {say.kinds[name]}
            </option>
          ))}
        </select>
      </label>
      {broker && kind.startsWith('mqtt') && (
        <label class="switch field">
          <input
            type="checkbox"
            checked={wantsBroker}
            onInput={({ currentTarget }) => wantBroker(currentTarget.checked)}
          />
          {say.useBroker({ server: broker })}
        </label>
      )}
      {listFields(choice).map((name) => (
        <MeterInput key={name} name={name} meter={role} devices={serialDevices} isAddOn={isAddOn} />
      ))}
      {kind === 'homeAssistant' && <p class="small quiet field">{say.sensorHint}</p>}
      {kind === 'homeAssistant' && isAddOn && <SensorProblem />}
      <div class="actions">
        <button type="submit">{say.test}</button>
      </div>
      <div role="status">
        <Outcome progress={progress} trial={trial} meter={role} save={save} />
      </div>
    </form>
  );
}

interface OutcomeProps {
  readonly progress: Progress;
  readonly trial: MeterTrial | null;
  readonly meter: MeterRole;
  readonly save: (id: string) => void;
}

interface FaultProps {
  readonly what: string;
  /** In English. It is shown if there is no explanation, or until the translations have arrived. */
  readonly why: string | null;
  readonly explanation: unknown;
}

function Fault({ what, why, explanation }: FaultProps) {
  const translate = useExplain();
  const translated = explanation === undefined ? '' : translate(explanation as Explanation);
  return (
    <p class="note alarm">
      <b>{what}</b>
      <span class="small below" lang={translated ? undefined : 'en'}>
        {translated || why}
      </span>
    </p>
  );
}

function Outcome({ progress, trial, meter, save }: OutcomeProps) {
  const say = meterWords();
  if (progress === undefined) return null;
  if (progress === 'saved') return <p class="note">{say.saved}</p>;
  if ('refused' in progress) {
    const { code, message, data } = progress.refused;
    const explanation: unknown =
      typeof data.explanation === 'string' ? JSON.parse(data.explanation) : undefined;
    return (
      <Fault
        what={code === 'USAGE' ? say.invalid : sentenceOf({ code })}
        why={message}
        explanation={explanation}
      />
    );
  }
  if (trial?.id !== progress.id || trial.state === 'running')
    return <p class="note">{say.running}</p>;
  if (trial.state === 'failed')
    return <Fault what={say.failed} why={trial.problem} explanation={trial.explanation} />;
  return (
    <>
      {trial.problem !== null && (
        <Fault what={say.implausible} why={trial.problem} explanation={trial.explanation} />
      )}
      <div class="note">
        <b>{trial.importWh === null ? say.posted : say.passed}</b>
        <Registers of={trial} meter={meter} />
        <button type="button" class="field" onClick={() => save(trial.id)}>
          {say.save}
        </button>
      </div>
    </>
  );
}
