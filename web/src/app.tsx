// The frame of the page: its views as tabs, what needs a person, and the view that the address
// names. Views are loaded when they are opened first.
import type { ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { HandCoins, House, ReceiptText, Scale, Settings, UsersRound, Wrench } from 'lucide-preact';
import { startPart } from '../../messages/generated/start.js';
import { Doubts } from './belief/doubts.js';
import { HomeChoice } from './homeChoice.js';
import { Away, Trouble } from './kit/trouble.js';
import { Parked } from './kit/parked.js';
import { KeyLink } from './keyLink.js';
import { loadWithWords, selectWords } from './show/language.js';
import { isMetered } from './show/withoutTrading.js';
import { attention } from './source/attention.js';
import { keptKey } from './source/ownKey.js';
import { renew } from './source/renew.js';
import { useMy } from './source/live.js';
import { hrefOf, route } from './source/route.js';
import { phoneCode } from './source/session.js';
import { isHomeAlone, who, whoTrouble } from './source/who.js';
import { Today } from './views/today/today.js';

const words = selectWords(startPart, 'app');

const TABS = {
  today: House,
  market: HandCoins,
  bill: ReceiptText,
  community: UsersRound,
  operate: Wrench,
  regulator: Scale,
} as const;

type Load = () => Promise<ComponentType>;

const LOADED: Readonly<Record<string, Load>> = {
  operate: async () => (await import('./views/operate/operate.js')).OperateView,
  regulator: async () => (await import('./views/regulator/regulator.js')).RegulatorView,
  explorer: async () => (await import('./views/explorer/explorer.js')).NodeExplorer,
  community: async () => (await import('./views/community/community.js')).CommunityView,
  bill: async () => (await import('./views/bill/bill.js')).BillView,
  energy: async () => (await import('./views/energy/energy.js')).EnergyView,
  trade: async () => (await import('./views/trade/trade.js')).TradeView,
  market: async () => (await import('./views/market/market.js')).MarketView,
  map: async () => (await import('./views/map/map.js')).MapView,
  settings: async () => (await import('./views/settings/settings.js')).SettingsView,
  meter: async () => (await import('./views/meter/meter.js')).MeterView,
  topup: async () => (await import('./views/topup/topup.js')).TopUpView,
  keys: async () => (await import('./views/keys/keys.js')).KeysView,
  attention: async () => (await import('./kit/attention.js')).Attention,
  provedBalance: async () => (await import('./kit/provedBalance.js')).ProvedBalance,
  keyNotice: async () => (await import('./views/keys/notice.js')).KeyNotice,
  phone: async () => (await import('./views/settings/thisPhone.js')).ThisPhone,
};

function View({ name }: { readonly name: string }) {
  const [loaded, take] = useState<{ readonly name: string; readonly Part: ComponentType }>();
  useEffect(() => {
    const load = LOADED[name];
    let isWanted = true;
    // Another view may be opened before this one is there.
    if (load !== undefined)
      void loadWithWords(load).then((Part) => isWanted && take({ name, Part }), renew);
    return () => {
      isWanted = false;
    };
  }, [name]);
  if (LOADED[name] === undefined) return <Today />;
  return loaded?.name === name ? <loaded.Part /> : null;
}

/** Most homes have nothing to report, so those texts are not part of the first view. */
function HomeAttention() {
  const abouts = useMy('my_home', {}).value?.attention.map(({ about }) => about) ?? [];
  useEffect(() => {
    attention.value = abouts;
  }, [abouts.join()]);
  return <div role="status">{abouts.length > 0 && <View name="attention" />}</div>;
}

function OfflineBalance() {
  const { attention: problems = [] } = useMy('my_home', {}).value ?? {};
  return problems.some(({ about }) => about === 'noNode') ? <View name="provedBalance" /> : null;
}

export function App() {
  const known = who.value;
  if (phoneCode.value !== '' || whoTrouble.value?.code === 'PHONE_UNKNOWN')
    return (
      <main class="page">
        <View name="phone" />
      </main>
    );
  // On the page of a node nobody's day can be told.
  const hasToday = known === undefined || known.home !== undefined;
  const isShown: Readonly<Record<string, boolean | undefined>> = {
    today: hasToday,
    operate: known?.mayOperate === true,
    // Beside a household's five tabs there is no room for it; Operate links to it there.
    regulator: known?.mayOversee === true && !hasToday,
  };
  const tabs = (Object.keys(TABS) as (keyof typeof TABS)[]).filter((name) => isShown[name] ?? true);
  const asked = route.value.view;
  /** Whoever trades for the reader has the key, not this page. */
  const isOthers = known?.home !== undefined && known.home.keeper !== 'browser';
  const first = tabs.find((name) => isShown[name]) ?? tabs[0] ?? 'settings';
  const view = Object.hasOwn(LOADED, asked) ? asked : hasToday ? 'today' : first;
  const hasHome = known?.home !== undefined || isHomeAlone.value;
  // A key is made before there is a link for its account.
  const isFirstKey = view === 'keys' && whoTrouble.value?.code === 'RPC_TOKEN';
  return (
    <div class="frame">
      <nav class="tabs" aria-label={words().views}>
        {tabs.map((name) => {
          const Icon = TABS[name];
          return (
            <a key={name} href={hrefOf(name)} aria-current={name === view ? 'page' : undefined}>
              <Icon aria-hidden="true" />
              {words()[name === 'market' && isMetered.value ? 'prices' : name]}
            </a>
          );
        })}
      </nav>
      <header class="top masthead">
        <bdi class="community">{known?.community}</bdi>
        {isOthers ? <HomeChoice of={known.home} /> : known !== undefined && <KeyLink />}
        <a class="icon" href={hrefOf('settings')} aria-label={words().settings}>
          <Settings />
        </a>
      </header>
      <main class="page household">
        <Away />
        {!isFirstKey && <Trouble of={whoTrouble.value} />}
        {known !== undefined && <Doubts hasDiagnosis={view === 'operate'} />}
        {hasHome && <HomeAttention />}
        {hasHome && <OfflineBalance />}
        {known !== undefined && view !== 'operate' && <Parked />}
        {keptKey.value !== null && !isOthers && <View name="keyNotice" />}
        {(known !== undefined || isFirstKey) && <View key={known?.home?.account} name={view} />}
      </main>
    </div>
  );
}
