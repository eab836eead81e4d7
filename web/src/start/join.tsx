// Joins with an invitation: as a household, or as a machine that checks the books.
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { printFixed } from '../../../core/src/decimal.js';
import { Failure } from '../console/kit/api.js';
import { Field, Form } from '../console/kit/controls.js';
import { useAction } from '../console/kit/hooks.js';
import { readAmount, WH_DECIMALS } from '../show/numbers.js';
import { callStep, type ResultOf, takeStep } from './api.js';
import { readSmallFile, Screen, Submit, TextOrFile, words } from './parts.js';

type Inspected = ResultOf<'inspectInvitation'>;

const MAX_INVITATION_BYTES = 16 * 1024;

/** A request that is taken back leaves its invitation here, also after a reload. */
export const homeInvitation = signal('');

function readRegister(typed = ''): string {
  const wattHours = readAmount(typed, WH_DECIMALS);
  if (wattHours === undefined) throw new Failure('USAGE', words().join.noRegister({ typed }));
  return printFixed(BigInt(wattHours ?? 0), WH_DECIMALS);
}

/** A used invitation no longer says which notice applies, so both are shown. */
function Privacy({ community }: Inspected): JSX.Element {
  const text = words().join;
  return (
    <section class="note">
      <h2>{text.privacy}</h2>
      {community?.storesReadings !== false && <p>{text.privacyPrepaid}</p>}
      {community?.storesReadings !== true && <p>{text.privacySharing}</p>}
    </section>
  );
}

function Meter(props: { readonly inspected: Inspected; readonly onBack: () => void }): JSX.Element {
  const { name, community } = props.inspected;
  const action = useAction();
  const text = words().join;
  const join = (values: Readonly<Record<string, string>>) =>
    action.run(() =>
      takeStep('join', {
        invitation: homeInvitation.value,
        number: values.number ?? '',
        import: readRegister(values.import),
        export: readRegister(values.export),
      }),
    );
  return (
    <Screen
      title={community ? text.joinName({ name: community.name }) : words().choice.join}
      about={name && text.invited({ name })}
    >
      <Privacy {...props.inspected} />
      <Form onSubmit={join}>
        <Field label={text.number} hint={text.numberHint}>
          <input name="number" required maxLength={64} autocomplete="off" spellcheck={false} />
        </Field>
        <div class="fields">
          <Field label={text.import} hint={text.importHint}>
            <input name="import" required inputMode="decimal" autocomplete="off" />
          </Field>
          <Field label={text.export} hint={text.exportHint}>
            <input name="export" inputMode="decimal" autocomplete="off" />
          </Field>
        </div>
        <Submit of={action} verb={text.ask}>
          <button type="button" class="soft" onClick={props.onBack}>
            {words().common.back}
          </button>
        </Submit>
      </Form>
    </Screen>
  );
}

export function Join(): JSX.Element {
  const action = useAction();
  const [inspected, setInspected] = useState<Inspected>();
  const text = words().join;
  const inspect = (file?: File) =>
    action.run(async () => {
      if (file) homeInvitation.value = await readSmallFile(file, MAX_INVITATION_BYTES);
      setInspected(await callStep('inspectInvitation', { invitation: homeInvitation.value }));
    });
  if (inspected !== undefined)
    return <Meter inspected={inspected} onBack={() => setInspected(undefined)} />;
  return (
    <Screen title={words().choice.join} about={text.about} back="#">
      <Form onSubmit={() => inspect()}>
        <TextOrFile
          drop={text.drop}
          paste={text.paste}
          text={homeInvitation.value}
          onText={(typed) => {
            homeInvitation.value = typed;
          }}
          onFile={inspect}
        />
        <Submit of={action} verb={words().common.continue} />
      </Form>
    </Screen>
  );
}

export function JoinAsNeighbour(): JSX.Element {
  const action = useAction();
  const text = words().neighbour;
  const join = ({ invitation = '' }: Readonly<Record<string, string>>) =>
    action.run(() => takeStep('joinAsNeighbour', { invitation }));
  return (
    <Screen title={words().choice.neighbour} about={text.about} back="#">
      <Form onSubmit={join}>
        <Field label={text.invitation} hint={text.hint}>
          <textarea name="invitation" required rows={5} spellcheck={false} autocomplete="off" />
        </Field>
        <Submit of={action} verb={text.join} />
      </Form>
    </Screen>
  );
}
