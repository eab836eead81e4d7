// Is there room on our lines? The feeder in one period, what was done where there was none, and
// for the operator whether the meters of homes add up to that of the feeder.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import { Lead } from '../../kit/lead.js';
import { Section } from '../../kit/section.js';
import { Trouble } from '../../kit/trouble.js';
import { clock, percent } from '../../show/numbers.js';
import { ask, call, Refused } from '../../source/call.js';
import { useAsked, useTold } from '../../source/live.js';
import { hrefOf, route } from '../../source/route.js';
import { who } from '../../source/who.js';
import type { Market } from '../market/props.js';
import { useLast, useNow } from '../market/time.js';
import { Happened, Meters } from './happened.js';
import { type Finding, isTight, type Lines, partOf } from './load.js';
import { Tree } from './tree.js';
import { mapWords } from './words.js';
import { hasTrait } from '../../../../core/src/mechanismTraits.js';

const EVERY_MS = 3000;

export function MapView() {
  const { value, trouble } = useTold('market_list', {}, 0);
  const nowMs = useNow();
  const checking = value?.value.markets.filter(({ params }) => params.security === true);
  const market = checking?.find(({ id }) => id === route.value.rest[0]) ?? checking?.[0];
  if (checking === undefined || nowMs === undefined) return <Trouble of={trouble} />;
  if (market === undefined) return <NoLines />;
  const running = Math.floor(nowMs / Number(market.periodMs));
  const asked = route.value.query.get('period') ?? '';
  const period = /^[0-9]{1,12}$/.test(asked) ? Math.min(Number(asked), running + 1) : running;
  return <OfPeriod {...{ market, period, running }} />;
}

const NoLines = () => <Lead isWords>{mapWords().noLines}</Lead>;

interface PeriodProps {
  readonly market: Market;
  readonly period: number;
  /** That in delivery. */
  readonly running: number;
}

async function allLines(asked: { market: string; period: string }): Promise<Lines> {
  const first = await call('market_lines', asked);
  const lines = [...first.lines];
  for (let { cursor } = first; cursor !== undefined;) {
    const page = await call('market_lines', { ...asked, cursor });
    lines.push(...page.lines);
    ({ cursor } = page);
  }
  return { ...first, lines };
}

/** The program of a home does not know the question. */
async function findingsIfAny(): Promise<readonly Finding[]> {
  if (who.value?.mayOperate !== true) return [];
  try {
    return (await ask<ResultOf<'meter_findings'>>('meter_findings', {})).findings;
  } catch (error) {
    if (error instanceof Refused && error.code === 'NO_METHOD') return [];
    throw error;
  }
}

function OfPeriod(props: PeriodProps) {
  const { account, mayOperate = false } = who.value ?? {};
  const asked = {
    ...{ market: props.market.id, period: String(props.period) },
    ...(account !== undefined && !mayOperate && { account }),
  };
  const { value, trouble } = useAsked(JSON.stringify(asked), () => allLines(asked), EVERY_MS);
  const last = useLast(value);
  const told = trouble === undefined ? last : value;
  const findings = useAsked('findings', findingsIfAny, EVERY_MS).value ?? [];
  const say = mapWords();
  if (trouble?.code === 'WRONG_MECHANISM') return <NoLines />;
  return (
    <>
      <Periods {...props} />
      <Trouble of={trouble} />
      {told !== undefined && (
        <>
          <Headline of={told} isOpen={props.period > props.running && !told.isMatched} />
          <Meters findings={findings.filter(({ fits }) => fits === false)} />
          <Section title={say.feeder}>
            {account === undefined ? (
              <Tree lines={told.lines} own={undefined} suspects={suspectsOf(findings)} />
            ) : (
              <OwnTree account={account} lines={told.lines} findings={findings} />
            )}
            <p class="small quiet">{say.counted}</p>
          </Section>
          <Happened of={told} isPairs={hasTrait(props.market.mechanism, 'signsContracts')} />
          <Meters findings={findings.filter(({ fits }) => fits !== false)} />
        </>
      )}
    </>
  );
}

const suspectsOf = (findings: readonly Finding[]) => findings.flatMap(({ suspects }) => suspects);

interface OwnTreeProps {
  readonly account: string;
  readonly lines: Lines['lines'];
  readonly findings: readonly Finding[];
}

function OwnTree({ account, lines, findings }: OwnTreeProps) {
  const own = useTold('account_get', { account }, 0).value?.value.connection?.node;
  return <Tree lines={lines} own={own} suspects={suspectsOf(findings)} />;
}

function Headline({ of, isOpen }: { readonly of: Lines; readonly isOpen: boolean }) {
  const { lines, cuts } = of;
  const say = mapWords();
  const tight = lines.filter(isTight).length;
  const fullest = lines.reduce((most, line) => Math.max(most, partOf(line)), 0);
  const notes = [
    tight === 0 ? say.room : say.tight({ n: tight }),
    ...(cuts.contracts === '0' ? [] : [say.eased]),
    ...(isOpen ? [say.open] : []),
    ...(lines[0]?.baseWh === null ? [say.noBase] : []),
  ];
  return (
    <>
      <Lead text={say.fullest}>{percent(fullest)}</Lead>
      <p class="quiet">{notes.join(' ')}</p>
    </>
  );
}

/** The one before and the one after, and the way back to now. */
function Periods({ market, period, running }: PeriodProps) {
  const near = [period - 1, period, period + 1].filter((one) => one <= running + 1);
  const shown = [...new Set([...near, running])].sort((a, b) => a - b);
  const { periods, now } = mapWords();
  return (
    <nav class="choice" aria-label={periods}>
      {shown.map((one) => (
        <a
          key={one}
          href={hrefOf('map', [market.id], one === running ? {} : { period: String(one) })}
          aria-current={one === period ? 'true' : undefined}
        >
          {one === running && `${now}, `}
          {clock(one * Number(market.periodMs))}
        </a>
      ))}
    </nav>
  );
}
