// The battery and the car: how each stands, and what it does now.
import type { BatteryReason, CarReason } from '../../../../home/src/agent/devices/plan.js';
import { Section } from '../../kit/section.js';
import { wordsOf } from '../../show/language.js';
import { energy, percent } from '../../show/numbers.js';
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
  },
});

const EVERY_MS = 5000;

export function Devices() {
  const { battery, car } = useMy('my_devices', {}, EVERY_MS).value ?? {};
  if (!battery && !car) return null;
  const say = words();
  const part = battery?.storedWh ? Number(battery.storedWh) / Number(battery.capacityWh) : 0;
  const plugged = Number(car?.needsWh) > 0 ? say.needs(energy(car?.needsWh ?? 0)) : say.plugged;
  return (
    <Section title={battery && car ? say.both : battery ? say.battery : say.car}>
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
      </ul>
    </Section>
  );
}
