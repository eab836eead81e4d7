// Are we better together? The part of our energy that came from neighbours, what it saved all homes
// together, and who checks the books. Sums alone: nobody's own figures are shown to another.
import { useState } from 'preact/hooks';
import { supports } from '../../../../core/src/rules.js';
import { LEAST_HOMES } from '../../../../rpc/src/methods/releasedTotals.js';
import { Lead } from '../../kit/lead.js';
import { Section } from '../../kit/section.js';
import { SharingNote, isOnlySharing } from '../../kit/sharing.js';
import { Trouble } from '../../kit/trouble.js';
import { dayStart, energy, money, percent, whole } from '../../show/numbers.js';
import { keep, kept } from '../../source/kept.js';
import { useTold } from '../../source/live.js';
import { hrefOf, route } from '../../source/route.js';
import { useNow } from '../market/time.js';
import { Checkers } from './checkers.js';
import { Days } from './days.js';
import { Election } from './election.js';
import { type CommunitySum, edgesOf, type SpanName, SPANS, sumOf } from './sums.js';
import { communityWords } from './words.js';

const EVERY_MS = 10_000;

export function CommunityView() {
  const span = SPANS.find((name) => name === route.value.rest[0]) ?? 'week';
  const nowMs = useNow();
  const onlySharing = isOnlySharing();
  if (onlySharing)
    return (
      <>
        <SharingNote />
        <Checkers storesReadings={false} />
      </>
    );
  return nowMs === undefined ? null : <Over span={span} todayMs={dayStart(nowMs)} />;
}

interface OverProps {
  readonly span: SpanName;
  /** When today began, chain ms. */
  readonly todayMs: number;
}

function Over({ span, todayMs }: OverProps) {
  const edges = edgesOf(span, todayMs);
  const { value, trouble } = useTold('community_totals', { at: edges.map(String) }, EVERY_MS);
  // With too few homes the node gives only the empty sums of the days before the first bill.
  const hasSums = value !== undefined && Number(value.value.homes) >= LEAST_HOMES;
  const sum = hasSums ? sumOf(value.value.sums, edges) : undefined;
  const { spans, span: names, homes } = communityWords();
  return (
    <>
      <nav class="choice" aria-label={spans}>
        {SPANS.map((name) => (
          <a
            key={name}
            href={hrefOf('community', [name])}
            aria-current={name === span ? 'true' : undefined}
          >
            {names[name]}
          </a>
        ))}
      </nav>
      <Trouble of={trouble} />
      {value !== undefined && sum === undefined && <NoSums homes={Number(value.value.homes)} />}
      {value !== undefined && sum !== undefined && (
        <Sums of={sum} homes={homes({ count: value.value.homes })} />
      )}
      <Election />
      <Checkers />
    </>
  );
}

function NoSums({ homes }: { readonly homes: number }) {
  const version = Number(useTold('chain_parameters', {}, 0).value?.value.version);
  const { few, none, oldRules } = communityWords();
  const isOld = !supports(version, 'keepsTotals');
  return <p class="quiet">{isOld ? oldRules : homes === 0 ? none : few}</p>;
}

function Sums({ of, homes }: { readonly of: CommunitySum; readonly homes: string }) {
  const { shared, nothing, together, sharedKwh, fromGrid, toGrid, saved, lost } = communityWords();
  const rows = [
    [sharedKwh, energy(of.sharedWh)],
    [fromGrid, energy(of.fromGridWh)],
    ...(of.toGridWh === undefined ? [] : [[toGrid, energy(of.toGridWh)] as const]),
    of.saved < 0n ? [lost, money(-of.saved)] : [saved, money(of.saved)],
  ] as const;
  if (of.part === undefined) return <Lead isWords>{nothing}</Lead>;
  return (
    <>
      <Lead text={shared}>{percent(of.part)}</Lead>
      <p class="quiet">{homes}</p>
      {of.days.length > 1 && <Days days={of.days} />}
      <Section title={together}>
        <ul class="rows">
          {rows.map(([label, figure]) => (
            <li key={label}>
              <span>{label}</span>
              <span class="figure">{figure}</span>
            </li>
          ))}
        </ul>
      </Section>
      <Carbon sharedWh={of.sharedWh} />
    </>
  );
}

const KEPT = 'busbar.co2';
const G_PER_KG = 1000;

/** By the figure of the reader's own supplier: those of others are of other grids. */
function Carbon({ sharedWh }: { readonly sharedWh: bigint }) {
  const [grams, take] = useState(kept(KEPT) ?? '');
  const { co2, co2Less, co2Ask, co2Label } = communityWords();
  const kg = (Number(sharedWh) / 1000) * (Number(grams) / G_PER_KG);
  return (
    <Section title={co2}>
      {kg >= 0.5 && <p>{co2Less({ kg: whole(kg) })}</p>}
      <p class="small quiet">{co2Ask}</p>
      <label class="field">
        <span>{co2Label}</span>
        <input
          type="number"
          min="0"
          max="2000"
          value={grams}
          onInput={({ currentTarget }) => {
            keep(KEPT, currentTarget.value);
            take(currentTarget.value);
          }}
        />
      </label>
    </Section>
  );
}
