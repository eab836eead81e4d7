// The layout of the personal page, its hint and meters, and what it says without a valid link.
import type { JSX } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { Sun } from 'lucide-preact';
import { memberPart } from '../../../messages/generated/member.js';
import type { ResultOf } from '../console/kit/api.js';
import { Explained } from '../console/kit/explained.js';
import { formatDate } from '../console/kit/format.js';
import { useQuery } from '../console/kit/hooks.js';
import { Notice } from '../console/kit/notice.js';
import { LanguageChoice } from '../kit/languageChoice.js';
import { selectWords } from '../show/language.js';
import { unit } from '../show/numbers.js';
import { type Home, startCheck, stopCheck } from './books.js';
import { CheckFailure, Checks } from './checks.js';
import { EnergyView } from './energy.js';
import { EvccSettings } from './evcc.js';
import { Findings } from './findings.js';
import { Invoices } from './invoices.js';
import { forgetLink } from './link.js';
import { Balance, Payment } from './payment.js';
import { Prices } from './prices.js';

const words = selectWords(memberPart, 'page');

export const NoLink = (): JSX.Element => (
  <main class="personal closed">
    <h1>{words().noLink}</h1>
    <p>{words().askLink}</p>
    <LanguageChoice label={words().language} />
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
        <b>{words().spare({ from: hint.fromHour, until: hint.untilHour })}</b>
        <small class="quiet below">{words().advice({ date: formatDate(hint.lastDay) })}</small>
      </p>
    </section>
  );
}

function ConsentRequests({ consents }: ResultOf<'member_consents'>): JSX.Element {
  return (
    <>
      {consents.map(({ point, text, url }) => (
        <p key={point} class="note">
          <Explained text={text} />{' '}
          {url && (
            <a href={url} rel="noreferrer">
              {words().consentLink}
            </a>
          )}
        </p>
      ))}
    </>
  );
}

function describeDays({
  lastDay,
  startsOn,
}: Pick<Home['meters'][number], 'lastDay' | 'startsOn'>): string {
  if (lastDay !== undefined) return words().until({ date: formatDate(lastDay) });
  return startsOn ? words().startsOn({ date: formatDate(startsOn) }) : words().never;
}

function Meters({ home }: { readonly home: Home }): JSX.Element {
  return (
    <section class="section meters">
      <header>
        <h2>{words().meters}</h2>
      </header>
      {home.meters.length === 0 && <p class="quiet">{words().noMeter}</p>}
      <ul class="rows">
        {home.meters.map(({ number, name, direction, ...days }) => (
          <li key={`${number} ${direction}`}>
            <span>
              {name && `${name} · `}
              {words()[direction ?? 'meter']}
            </span>
            <small class="quiet">{describeDays(days)}</small>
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
  const consents =
    useQuery('member_consents', home.isSharing ? {} : undefined).data?.consents ?? [];
  const silent = meters.filter(({ lastDay, startsOn }) => lastDay === undefined && !startsOn);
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
        <LanguageChoice label={words().language} />
      </header>
      <main>
        <div class="alerts">
          <Findings home={home} />
          <CheckFailure />
          <ConsentRequests consents={consents} />
          {[...new Set(silent.map(({ number }) => number))].map((number) => (
            <p key={number} class="note">
              {words().silent({ meter: `${words().meter} ${number}` })}
            </p>
          ))}
        </div>
        <div class="money">
          <Balance home={home} />
          <Payment home={home} />
        </div>
        {range === undefined ? (
          <p class="lead words energy">
            <strong>{words().empty}</strong>{' '}
            {home.firstDay ? words().expired({ date: formatDate(home.firstDay) }) : words().soon}
          </p>
        ) : (
          <EnergyView zone={community.zone} range={range} firstDay={home.firstDay} />
        )}
        <div class="beside">
          <SpareHint />
          <Invoices home={home} />
          <Prices home={home} />
          <EvccSettings home={home} />
        </div>
        <div class="beneath">
          {(meters.length > 0 || consents.length === 0) && <Meters home={home} />}
          <Checks home={home} />
        </div>
      </main>
      <footer class="small quiet">
        {words()[home.isSharing ? 'keptValues' : 'keptBlocks'](home.retention)}{' '}
        {words().keptInvoices(home.retention)} {words().private}{' '}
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
