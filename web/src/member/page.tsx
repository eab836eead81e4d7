// The layout of the personal page, its hint and meters, and what it says without a valid link.
import type { JSX } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { Sun } from 'lucide-preact';
import { formatDate } from '../console/kit/format.js';
import { useQuery } from '../console/kit/hooks.js';
import { Notice } from '../console/kit/notice.js';
import { LANGUAGES, type Language, language, speak, wordsOf } from '../show/language.js';
import { unit } from '../show/numbers.js';
import { type Home, startCheck, stopCheck } from './books.js';
import { CheckFailure, Checks } from './checks.js';
import { EnergyView } from './energy.js';
import { EvccSettings } from './evcc.js';
import { Findings } from './findings.js';
import { Balance, Invoices } from './invoices.js';
import { forgetLink } from './link.js';
import { Prices } from './prices.js';

const words = wordsOf({
  en: {
    language: 'Language',
    noLink: 'This page needs a valid personal link',
    askLink:
      'Open the link in your latest invoice mail. If that brings you here, the link has expired ' +
      'or was withdrawn: ask your community’s operator for a new one. Nothing is lost.',
    away: 'Your community’s computer does not respond. Please try again later.',
    spare: (from: number, until: number) =>
      `Neighbours usually have power to spare from ${from}:00 to ${until}:00.`,
    advice: (date: string) =>
      `A good time for the washing machine or the car. Based on the days up to ${date}.`,
    empty: 'No meter values yet',
    soon: 'Your figures appear here as soon as the first values arrive.',
    meters: 'Your meters',
    meter: 'Meter',
    consumption: 'Consumption',
    generation: 'Feed-in',
    until: (date: string) => `values up to ${date}`,
    never: 'has never reported',
    silent: (meter: string) =>
      `${meter} has never reported a value. If it should have by now, tell the operator.`,
    noMeter: 'No meter is registered for you yet. Ask the operator.',
    private: 'Anybody who has your link can see this page. The operator can replace the link.',
    forget: 'Forget the link on this device',
  },
  de: {
    language: 'Sprache',
    noLink: 'Diese Seite braucht einen gültigen persönlichen Link',
    askLink:
      'Öffnen Sie den Link aus Ihrer letzten Rechnungs-Mail. Führt er hierher, ist er abgelaufen ' +
      'oder widerrufen: Bitten Sie den Betreiber Ihrer Gemeinschaft um einen neuen. Nichts ging ' +
      'verloren.',
    away: 'Der Rechner Ihrer Gemeinschaft antwortet nicht. Bitte versuchen Sie es später erneut.',
    spare: (from, until) => `Von ${from} bis ${until} Uhr haben Ihre Nachbarn meist Strom übrig.`,
    advice: (date) => `Eine gute Zeit für Waschmaschine oder Auto. Stand: ${date}.`,
    empty: 'Noch keine Messwerte',
    soon: 'Ihre Zahlen erscheinen hier, sobald die ersten Werte eintreffen.',
    meters: 'Ihre Zähler',
    meter: 'Zähler',
    consumption: 'Bezug',
    generation: 'Einspeisung',
    until: (date) => `Werte bis ${date}`,
    never: 'hat noch nie gemeldet',
    silent: (meter) =>
      `${meter} hat noch nie einen Wert gemeldet. Erwarten Sie schon einen, sagen Sie es dem ` +
      'Betreiber.',
    noMeter: 'Für Sie ist noch kein Zähler eingetragen. Fragen Sie den Betreiber.',
    private: 'Wer Ihren Link hat, kann diese Seite sehen. Der Betreiber kann ihn ersetzen.',
    forget: 'Link auf diesem Gerät vergessen',
  },
  zh: {
    language: '语言',
    noLink: '此页面需要有效的个人链接',
    askLink:
      '请打开最近一封账单邮件中的链接。如果仍来到此页，说明链接已过期或被撤销：' +
      '请向社区运营者索取新链接。没有任何损失。',
    away: '社区的计算机没有响应，请稍后再试。',
    spare: (from, until) => `邻居通常在 ${from} 点到 ${until} 点有富余的电。`,
    advice: (date) => `这是洗衣或给汽车充电的好时段。数据截至 ${date}。`,
    empty: '还没有电表数据',
    soon: '第一批数据到达后，会显示在这里。',
    meters: '您的电表',
    meter: '电表',
    consumption: '用电',
    generation: '上网',
    until: (date) => `数据截至 ${date}`,
    never: '从未上报',
    silent: (meter) => `${meter} 从未上报过数据。如果此时本应已有数据，请告知运营者。`,
    noMeter: '还没有为您登记电表。请询问运营者。',
    private: '任何拥有您链接的人都能看到此页面。运营者可以更换链接。',
    forget: '在此设备上忘记链接',
  },
});

const LanguageChoice = (): JSX.Element => (
  <select
    aria-label={words().language}
    value={language.value}
    onChange={({ currentTarget }) => speak(currentTarget.value as Language)}
  >
    {Object.entries(LANGUAGES).map(([code, name]) => (
      <option key={code} value={code} lang={code}>
        {name}
      </option>
    ))}
  </select>
);

export const NoLink = (): JSX.Element => (
  <main class="personal closed">
    <h1>{words().noLink}</h1>
    <p>{words().askLink}</p>
    <LanguageChoice />
    <Findings />
  </main>
);

function SpareHint(): JSX.Element | null {
  const hint = useQuery('member_spare', {}).data?.hint;
  if (hint === undefined) return null;
  return (
    <section class="section hint">
      <Sun aria-hidden="true" />
      <p>
        <b>{words().spare(hint.fromHour, hint.untilHour)}</b>
        <small class="quiet below">{words().advice(formatDate(hint.lastDay))}</small>
      </p>
    </section>
  );
}

function Meters({ home }: { readonly home: Home }): JSX.Element {
  return (
    <section class="section meters">
      <header>
        <h2>{words().meters}</h2>
      </header>
      {home.meters.length === 0 && <p class="quiet">{words().noMeter}</p>}
      <ul class="rows">
        {home.meters.map(({ number, direction, lastDay }) => (
          <li key={`${number} ${direction}`}>
            <span>{words()[direction ?? 'meter']}</span>
            <small class="quiet">
              {lastDay === undefined ? words().never : words().until(formatDate(lastDay))}
            </small>
            <small class="quiet number">{number}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Content({ home }: { readonly home: Home }): JSX.Element {
  const { community, member, range, meters } = home;
  useEffect(() => {
    document.title = community.name;
    startCheck(home);
    return stopCheck;
  }, [home, community.name]);
  const silent = meters.filter(({ lastDay }) => lastDay === undefined);
  return (
    <div class="personal">
      <header class="letterhead">
        {community.logo && <img src={community.logo} alt="" />}
        <div>
          <h1>{community.name}</h1>
          <p class="quiet small">
            {member.name} · {member.number}
          </p>
        </div>
        <LanguageChoice />
      </header>
      <main>
        <div class="alerts">
          <Findings home={home} />
          <CheckFailure />
          {[...new Set(silent.map(({ number }) => number))].map((number) => (
            <p key={number} class="note">
              {words().silent(`${words().meter} ${number}`)}
            </p>
          ))}
        </div>
        {range === undefined ? (
          <p class="lead words energy">
            <strong>{words().empty}</strong> {words().soon}
          </p>
        ) : (
          <EnergyView zone={community.zone} range={range} />
        )}
        <div class="beside">
          <SpareHint />
          <Balance home={home} />
          <Invoices home={home} />
          <Prices home={home} />
          <EvccSettings home={home} />
        </div>
        <div class="beneath">
          <Meters home={home} />
          <Checks home={home} />
        </div>
      </main>
      <footer class="small quiet">
        {words().private}{' '}
        <button type="button" class="plain" onClick={forgetLink}>
          {words().forget}
        </button>
      </footer>
    </div>
  );
}

export function Page(): JSX.Element {
  const query = useQuery('member_home', {});
  const fresh = query.data;
  // Every download loads the queries again, which must not start another check.
  const home = useMemo(() => {
    if (fresh === undefined) return undefined;
    const { currency, priceDecimals, zone } = fresh.community;
    unit.value = { currency, priceDecimals, timeZone: zone };
    return fresh;
  }, [fresh === undefined]);
  if (home !== undefined) return <Content home={home} />;
  const isAway = query.failure?.code === 'RPC_UNREACHABLE';
  return (
    <main class="personal closed">
      {isAway ? <h1>{words().away}</h1> : <Notice of={query} />}
      <Findings />
    </main>
  );
}
