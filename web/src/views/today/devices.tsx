// The home's devices: how each stands, and what it does now.
import type {
  BatteryReason,
  CarReason,
  GeneratorReason,
} from '../../../../home/src/agent/devices/plan.js';
import type { MyDevices } from '../../../../home/src/my/my.js';
import { Section } from '../../kit/section.js';
import { wordsOf } from '../../show/language.js';
import { energy, percent, power } from '../../show/numbers.js';
import { useMy } from '../../source/live.js';

interface DeviceWords {
  readonly both: string;
  readonly battery: string;
  readonly car: string;
  readonly silent: string;
  readonly unplugged: string;
  readonly plugged: string;
  readonly needs: (kWh: string) => string;
  readonly batteryDoes: Readonly<Record<BatteryReason, string>>;
  readonly carDoes: Readonly<Record<CarReason, string>>;
  readonly devices: string;
  readonly heatPump: string;
  readonly appliance: string;
  readonly generator: string;
  readonly loadDoes: Readonly<Record<CarReason, string>>;
  readonly generatorDoes: Readonly<Record<GeneratorReason, string>>;
}

const words = wordsOf<DeviceWords>({
  en: {
    both: 'Battery and car',
    battery: 'Battery',
    car: 'Car',
    silent: 'No report',
    unplugged: 'Not plugged in',
    plugged: 'Plugged in',
    needs: (kWh) => `Needs ${kWh}`,
    batteryDoes: {
      surplus: 'Stores the roof’s surplus',
      cheap: 'Charges while energy is cheap',
      reserve: 'Fills up its reserve',
      house: 'Supplies your home',
      dear: 'Exports while the price is high',
      neighbours: 'Sells spare energy to neighbours',
      promise: 'Delivers what was agreed with neighbours',
      full: 'Full',
      empty: 'Down to its reserve',
      saves: 'Keeps its charge for dearer hours',
      sells: 'Idle, because exporting pays more now',
      idle: 'Idle',
    },
    carDoes: {
      surplus: 'Charges with the roof’s surplus',
      cheap: 'Charges while energy is cheap',
      bought: 'Charges with energy from neighbours',
      due: 'Charges to be ready in time',
      waits: 'Waits for cheaper energy',
      ready: 'Charged enough',
      away: 'Not expected at home now',
    },
    devices: 'Devices',
    heatPump: 'Heat pump',
    appliance: 'Appliance',
    generator: 'Generator',
    loadDoes: {
      surplus: 'Runs on the roof’s surplus',
      cheap: 'Runs while energy is cheap',
      bought: 'Runs on energy from neighbours',
      due: 'Runs to finish in time',
      waits: 'Waits for cheaper energy',
      ready: 'Finished',
      away: 'Not due to run',
    },
    generatorDoes: {
      house: 'Supplies your home',
      promise: 'Delivers what was agreed with neighbours',
      dear: 'Exports while the price is high',
      idle: 'Off, because running would not pay',
    },
  },
  zh: {
    both: '电池与汽车',
    battery: '电池',
    car: '汽车',
    silent: '没有报告',
    unplugged: '未插枪',
    plugged: '已插枪',
    needs: (kWh) => `还需 ${kWh}`,
    batteryDoes: {
      surplus: '正在储存屋顶余电',
      cheap: '趁电价低时充电',
      reserve: '正在补足备用电量',
      house: '正在为家中供电',
      dear: '趁电价高时送电',
      neighbours: '正在把多余的电卖给邻居',
      promise: '正在交付与邻居约定的电量',
      full: '已充满',
      empty: '只剩备用电量',
      saves: '留着电量，等电价高时再用',
      sells: '待机：现在送电更划算',
      idle: '待机',
    },
    carDoes: {
      surplus: '正在用屋顶余电充电',
      cheap: '趁电价低时充电',
      bought: '正在用邻居的电充电',
      due: '正在充电，以便按时出发',
      waits: '等待更低的电价',
      ready: '电量已足够',
      away: '预计此时不在家',
    },
    devices: '设备',
    heatPump: '热泵',
    appliance: '家电',
    generator: '发电机',
    loadDoes: {
      surplus: '正在用屋顶余电运行',
      cheap: '趁电价低时运行',
      bought: '正在用邻居的电运行',
      due: '正在运行，以便按时完成',
      waits: '等待更低的电价',
      ready: '已完成',
      away: '此时无需运行',
    },
    generatorDoes: {
      house: '正在为家中供电',
      promise: '正在交付与邻居约定的电量',
      dear: '趁电价高时送电',
      idle: '已停机：现在发电不划算',
    },
  },
  de: {
    both: 'Batterie und Auto',
    battery: 'Batterie',
    car: 'Auto',
    silent: 'Keine Meldung',
    unplugged: 'Nicht angesteckt',
    plugged: 'Angesteckt',
    needs: (kWh) => `Braucht ${kWh}`,
    batteryDoes: {
      surplus: 'Speichert den Überschuss vom Dach',
      cheap: 'Lädt, solange Strom günstig ist',
      reserve: 'Füllt ihre Reserve auf',
      house: 'Versorgt Ihr Haus',
      dear: 'Speist ein, solange der Preis hoch ist',
      neighbours: 'Verkauft übrigen Strom an Nachbarn',
      promise: 'Liefert, was mit Nachbarn vereinbart ist',
      full: 'Voll',
      empty: 'Nur noch die Reserve',
      saves: 'Spart ihre Ladung für teurere Stunden',
      sells: 'Ruht, weil Einspeisen gerade mehr bringt',
      idle: 'Ruht',
    },
    carDoes: {
      surplus: 'Lädt mit dem Überschuss vom Dach',
      cheap: 'Lädt, solange Strom günstig ist',
      bought: 'Lädt mit Strom von Nachbarn',
      due: 'Lädt, um rechtzeitig bereit zu sein',
      waits: 'Wartet auf günstigeren Strom',
      ready: 'Genug geladen',
      away: 'Wird jetzt nicht zu Hause erwartet',
    },
    devices: 'Geräte',
    heatPump: 'Wärmepumpe',
    appliance: 'Haushaltsgerät',
    generator: 'Generator',
    loadDoes: {
      surplus: 'Läuft mit dem Überschuss vom Dach',
      cheap: 'Läuft, solange Strom günstig ist',
      bought: 'Läuft mit Strom von Nachbarn',
      due: 'Läuft, um rechtzeitig fertig zu sein',
      waits: 'Wartet auf günstigeren Strom',
      ready: 'Fertig',
      away: 'Muss jetzt nicht laufen',
    },
    generatorDoes: {
      house: 'Versorgt Ihr Haus',
      promise: 'Liefert, was mit Nachbarn vereinbart ist',
      dear: 'Speist ein, solange der Preis hoch ist',
      idle: 'Aus, weil sich der Betrieb gerade nicht lohnt',
    },
  },
});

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
  const needs = load.isDue && Number(load.needsWh) > 0 ? say.needs(energy(load.needsWh ?? 0)) : '';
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
  const plugged = Number(car?.needsWh) > 0 ? say.needs(energy(car?.needsWh ?? 0)) : say.plugged;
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
