// The console's frame: the community's name, the list of views, and the chosen view.
import type { ComponentType, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { consolePart } from '../../../messages/generated/console.js';
import { defer } from '../kit/deferred.js';
import { loadWithWords, selectWords } from '../show/language.js';
import { unit } from '../show/numbers.js';
import { renew } from '../source/renew.js';
import { route } from '../source/route.js';
import { useQuery } from './kit/hooks.js';
import { Notice } from './kit/notice.js';
import { session } from './kit/session.js';
import { Main } from './kit/access.js';
import { isOffered, Menu, Tabs, type ViewName } from './menu.js';

const VIEWS: Readonly<Record<ViewName, () => Promise<ComponentType>>> = {
  overview: async () => (await import('./views/overview/overview.js')).OverviewView,
  alarms: async () => (await import('./views/overview/alarms.js')).AlarmsView,
  energy: async () => (await import('./views/energy/energy.js')).EnergyView,
  accounts: async () => (await import('./views/energy/accounts.js')).AccountsView,
  members: async () => (await import('./views/members/members.js')).MembersView,
  data: async () => (await import('./views/data/data.js')).MeterDataView,
  inbox: async () => (await import('./views/inbox/inbox.js')).InboxView,
  eda: async () => (await import('./views/eda/eda.js')).EdaView,
  tariffs: async () => (await import('./views/tariffs/tariffs.js')).TariffsView,
  billing: async () => (await import('./views/billing/billing.js')).BillingView,
  bank: async () => (await import('./views/bank/bank.js')).BankView,
  points: async () => (await import('./views/points/points.js')).PointsView,
  ties: async () => (await import('./views/ties/ties.js')).TiesView,
  neighbours: async () => (await import('./views/neighbours/neighbours.js')).NeighboursView,
  explorer: async () => (await import('./views/explorer/explorer.js')).ExplorerView,
  settings: async () => (await import('./views/settings/settings.js')).SettingsView,
  backups: async () => (await import('./views/settings/settings.js')).BackupsView,
  access: async () => (await import('./views/settings/settings.js')).AccessView,
  experts: async () => (await import('./views/settings/settings.js')).ExpertsView,
};

const words = selectWords(consolePart, 'frame');

function View({ name }: { readonly name: ViewName }): JSX.Element | null {
  const [loaded, setLoaded] = useState<{ readonly Part: ComponentType }>();
  useEffect(
    () => void loadWithWords(VIEWS[name]).then((Part) => setLoaded({ Part }), renew),
    [name],
  );
  return loaded === undefined ? null : <loaded.Part />;
}

const EncryptSheet = defer(
  async () => (await import('./views/settings/backupSheets.js')).EncryptSheet,
);

export function Frame(): JSX.Element {
  const [hasAsked, setAsked] = useState(false);
  const query = useQuery('session', {});
  const { data } = query;
  useEffect(() => {
    if (data === undefined) return;
    const { currency, priceDecimals, zone } = data;
    unit.value = { currency, priceDecimals, timeZone: zone };
    document.title = data.community;
    session.value = data;
  }, [data]);
  const asked = route.value.view;
  const names = (Object.keys(VIEWS) as ViewName[]).filter(isOffered);
  const view = names.find((name) => name === asked) ?? 'overview';
  return (
    <div class="console">
      <Menu view={view} />
      <Main isReadOnly={session.value?.isReadOnly === true}>
        <Tabs view={view} />
        {data?.movedTo !== undefined && (
          <p class="note alarm" role="alert">
            {words().centreMoved({ name: data.movedTo })}
          </p>
        )}
        {data?.isReadOnly && <p class="note">{words().readOnly}</p>}
        {session.value === undefined ? <Notice of={query} /> : <View key={view} name={view} />}
        {data?.needsEncryption && !data.isReadOnly && !hasAsked && (
          <EncryptSheet onClose={() => setAsked(true)} />
        )}
      </Main>
    </div>
  );
}
