// The inputs of the meter's form.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { MyMethods } from '../../../../home/src/methodTypes.js';
import type { MeterRole } from '../../../../home/src/setup/methods.js';
import { TextField } from '../settings/fields.js';
import { EXAMPLES, type Field, isRequired, MODELS, SECRET } from './form.js';
import { SensorChoice } from './sensors.js';
import { meterWords } from './words.js';

type Devices = MyMethods['my_meter_choices']['result']['serialDevices'];

interface InputProps {
  readonly name: Field;
  readonly meter: MeterRole;
  readonly devices: Devices | undefined;
  readonly isAddOn: boolean;
}

const OPTIONS: Partial<Record<Field, Readonly<Record<string, string>>>> = {
  model: MODELS,
  unit: { kWh: 'kWh', Wh: 'Wh' },
};

export function MeterInput({ name, meter: role, devices, isAddOn }: InputProps): JSX.Element {
  const { fields, behindFields } = meterWords();
  const behind: Partial<Record<Field, string>> = role === 'home' ? {} : behindFields;
  const label = behind[name] ?? fields[name];
  const options = OPTIONS[name];
  if (name === 'port') return <PortInput label={label} devices={devices} />;
  if (isAddOn && name.endsWith('Sensor'))
    return <SensorChoice name={name} label={label} isRequired={isRequired(name, role)} />;
  if (name === 'swapped' || name === 'rtuOverTcp')
    return (
      <label class="switch field">
        <input type="checkbox" name={name} />
        {label}
      </label>
    );
  if (options !== undefined)
    return (
      <label class="field">
        <span>{label}</span>
        <select name={name}>
          {Object.entries(options).map(([value, text]) => (
            <option key={value} value={value}>
              {text}
            </option>
          ))}
        </select>
      </label>
    );
  return (
    <TextField
      name={name}
      label={label}
      example={role === 'home' || !name.endsWith('Path') ? EXAMPLES[name] : undefined}
      isRequired={isRequired(name, role)}
      isSecret={SECRET.has(name)}
    />
  );
}

function PortInput({ label, devices }: Pick<InputProps, 'devices'> & { readonly label: string }) {
  const [port, setPort] = useState('');
  const say = meterWords();
  return (
    <>
      <label class="field">
        <span>{label}</span>
        <input
          name="port"
          required
          value={port}
          placeholder={EXAMPLES.port}
          onInput={({ currentTarget }) => setPort(currentTarget.value)}
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
        />
      </label>
      {devices?.length === 0 && <p class="small quiet">{say.noDevices}</p>}
      {devices !== undefined && devices.length > 0 && (
        <fieldset class="options">
          <legend class="small quiet">{say.devices}</legend>
          {devices.map(({ path, isAccessible }) => (
            <label key={path}>
              <input
                type="radio"
                name="device"
                checked={path === port}
                onInput={() => setPort(path)}
              />
              <span>
                {path.replace('/dev/serial/by-id/', '')}
                {!isAccessible && <small class="alarm below">{say.denied}</small>}
              </span>
            </label>
          ))}
        </fieldset>
      )}
    </>
  );
}
