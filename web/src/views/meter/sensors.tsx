// The add-on's list of Home Assistant's energy sensors. A meter with tariffs has several for one
// direction, so each choice offers a further one.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { energy } from '../../show/numbers.js';
import { useMy } from '../../source/live.js';
import { meterWords } from './words.js';

/** Each request makes Home Assistant list all of its entities. */
const EVERY_MS = 60_000;

const useSensors = () => useMy('my_meter_sensors', {}, EVERY_MS);

export function SensorProblem(): JSX.Element | null {
  const { value, trouble } = useSensors();
  const say = meterWords();
  if (trouble !== undefined) return <p class="note alarm">{say.noSensorList}</p>;
  return value?.sensors.length === 0 ? <p class="note">{say.noSensors}</p> : null;
}

interface SensorChoiceProps {
  readonly name: string;
  readonly label: string;
  readonly isRequired: boolean;
}

export function SensorChoice({ name, label, isRequired }: SensorChoiceProps): JSX.Element {
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const sensors = [...(useSensors().value?.sensors ?? [])].sort((a, b) =>
    a.name.localeCompare(b.name),
  );
  const slots = [...chosen, ''].map((value, position) => ({ value, position }));
  const choose = (position: number, id: string): void =>
    setChosen(slots.map((one) => (one.position === position ? id : one.value)).filter(Boolean));
  return (
    <>
      <input type="hidden" name={name} value={chosen.join()} />
      {slots.map(({ value, position }) => (
        <label key={position} class="field">
          <span>{position === 0 ? label : meterWords().furtherSensor}</span>
          <select
            value={value}
            required={isRequired && position === 0}
            onInput={({ currentTarget }) => choose(position, currentTarget.value)}
          >
            <option value="">–</option>
            {sensors.map((one) => (
              <option key={one.id} value={one.id}>
                {one.name} ({one.energyWh === null ? '–' : energy(one.energyWh)})
              </option>
            ))}
          </select>
        </label>
      ))}
    </>
  );
}
