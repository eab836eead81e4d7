// The console's menu: one place for each of the treasurer's jobs, and the tabs within a place.
import type { JSX } from 'preact';
import { CalendarDays, House, Landmark, ReceiptText } from 'lucide-preact';
import { Settings, Tag, UsersRound } from 'lucide-preact';
import { consolePart } from '../../../messages/generated/console.js';
import { selectWords } from '../show/language.js';
import { hrefOf } from '../source/route.js';
import { session } from './kit/session.js';

/** A place opens with its first tab, and has its name. */
const JOBS = [
  { Icon: House, tabs: ['overview', 'energy', 'accounts'] },
  { Icon: UsersRound, tabs: ['members'] },
  { Icon: CalendarDays, tabs: ['data', 'inbox', 'eda'] },
  { Icon: Tag, tabs: ['tariffs'] },
  { Icon: ReceiptText, tabs: ['billing'] },
  { Icon: Landmark, tabs: ['bank', 'points', 'ties'] },
] as const;
const SETTINGS = { Icon: Settings, tabs: ['settings', 'backups', 'access', 'experts'] } as const;

type Place = (typeof JOBS)[number] | typeof SETTINGS;
type Tab = Place['tabs'][number];
export type ViewName = Tab | 'neighbours' | 'explorer' | 'alarms';

const words = selectWords(consolePart, 'frame');

export const isOffered = (view: ViewName): boolean =>
  (view !== 'ties' || session.value?.hasTies === true) &&
  (view !== 'eda' || session.value?.offersEda === true) &&
  (view !== 'points' || session.value?.isSharing === false);

function findTab(view: ViewName): Tab {
  if (view === 'alarms') return 'overview';
  return view === 'neighbours' || view === 'explorer' ? 'experts' : view;
}

const findPlace = (view: ViewName): Place =>
  JOBS.find(({ tabs }) => tabs.some((tab) => tab === findTab(view))) ?? SETTINGS;

export function Menu({ view }: { readonly view: ViewName }): JSX.Element {
  const renderLink = (place: Place): JSX.Element => (
    <a
      key={place.tabs[0]}
      href={hrefOf(place.tabs[0])}
      aria-current={place === findPlace(view) ? 'page' : undefined}
    >
      <place.Icon aria-hidden="true" />
      <span>{words()[place.tabs[0]]}</span>
    </a>
  );
  return (
    <header class="side">
      <strong>{session.value?.community}</strong>
      <nav aria-label={words().views}>
        <div>{JOBS.map(renderLink)}</div>
        {renderLink(SETTINGS)}
      </nav>
    </header>
  );
}

export function Tabs({ view }: { readonly view: ViewName }): JSX.Element | null {
  const tabs = findPlace(view).tabs.filter(isOffered);
  if (tabs.length < 2) return null;
  return (
    <div class="place-tabs">
      {tabs.map((tab) => (
        <a key={tab} href={hrefOf(tab)} aria-current={tab === findTab(view) ? 'page' : undefined}>
          {words()[tab === 'settings' ? 'general' : tab]}
        </a>
      ))}
    </div>
  );
}
