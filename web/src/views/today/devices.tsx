// The home's devices: how each stands, and what it does now.
import type { MyDevices } from '../../../../client/src/my/my.js';
import { todayPart } from '../../../../messages/generated/today.js';
import { Section } from '../../kit/section.js';
import { selectWords } from '../../show/language.js';
import { energy, percent, power } from '../../show/numbers.js';
import { useMy } from '../../source/live.js';

const words = selectWords(todayPart, 'devices');

const EVERY_MS = 5000;

function Row(props: {
  readonly name: string;
  readonly does: string | null;
  readonly figure: string;
}) {
  return (
    <li>
      <span class="what">
        {props.name}
        <span class="small quiet below">{props.does}</span>
      </span>
      <span class="figure">{props.figure}</span>
    </li>
  );
}

function Load({
  name,
  load,
}: {
  readonly name: string;
  readonly load: MyDevices['heatPump'] | undefined;
}) {
  if (!load) return null;
  const say = words();
  const needs =
    load.isDue && Number(load.needsWh) > 0 ? say.needs({ kWh: energy(load.needsWh ?? 0) }) : '';
  return (
    <Row
      name={name}
      does={load.reason && say.loadDoes[load.reason]}
      figure={load.isDue === null ? say.silent : needs}
    />
  );
}

export function Devices() {
  const { battery, car, heatPump, appliance, generator } =
    useMy('my_devices', {}, EVERY_MS).value ?? {};
  const hasOthers = Boolean(heatPump ?? appliance ?? generator);
  if (!battery && !car && !hasOthers) return null;
  const say = words();
  const part = battery?.storedWh ? Number(battery.storedWh) / Number(battery.capacityWh) : 0;
  const plugged =
    Number(car?.needsWh) > 0 ? say.needs({ kWh: energy(car?.needsWh ?? 0) }) : say.plugged;
  const title = battery && car ? say.both : battery ? say.battery : say.car;
  return (
    <Section title={hasOthers ? say.devices : title}>
      <ul class="rows">
        {battery && (
          <li>
            <span class="what">
              {say.battery}
              <span class="small quiet below">
                {battery.reason && say.batteryDoes[battery.reason]}
              </span>
              {battery.storedWh !== null && <progress value={part} aria-label={say.battery} />}
            </span>
            <span class="figure">
              {battery.storedWh === null
                ? say.silent
                : `${percent(part)} · ${energy(battery.storedWh)}`}
            </span>
          </li>
        )}
        {car && (
          <li>
            <span class="what">
              {say.car}
              <span class="small quiet below">
                {car.isPlugged && car.reason && say.carDoes[car.reason]}
              </span>
            </span>
            <span class="figure">
              {car.isPlugged === null ? say.silent : car.isPlugged ? plugged : say.unplugged}
            </span>
          </li>
        )}
        <Load name={say.heatPump} load={heatPump} />
        <Load name={say.appliance} load={appliance} />
        {generator && (
          <Row
            name={say.generator}
            does={generator.reason && say.generatorDoes[generator.reason]}
            figure={generator.powerW === null ? say.silent : power(Number(generator.powerW))}
          />
        )}
      </ul>
    </Section>
  );
}
