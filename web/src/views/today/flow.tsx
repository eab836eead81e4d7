// What flows now, as one band: on the left where power comes from, on the right where it goes, as
// wide as it is strong. It moves only when the numbers do.
import type { MyFlow, MyPeriod } from '../../../../home/src/my/my.js';
import { Drawing } from '../../kit/drawing.js';
import { paintOf, type Source, sourceNames, SOURCES } from '../../kit/sources.js';
import { power } from '../../show/numbers.js';
import { estimateNeighboursW, sharesNow } from './shares.js';
import { todayWords } from './words.js';

/** `undecided`: neighbours or the grid, which only the settlement of a metered period decides. */
type Place = Source | 'home' | 'undecided';

const findName = (place: Place): string =>
  place === 'undecided' ? todayWords().undecided : sourceNames()[place];

interface End {
  readonly place: Place;
  readonly watts: number;
}

interface Ribbon {
  readonly from: Place;
  readonly to: Place;
  readonly watts: number;
}

/** Less is not worth a line of its own, W. */
const LEAST_W = 15;

/** Both lists are served in order, so that no two ribbons cross. */
function ribbonsOf(from: readonly End[], to: readonly End[]): readonly Ribbon[] {
  const ribbons: Ribbon[] = [];
  const rest = to.map(({ watts }) => watts);
  for (const { place, watts } of from) {
    let left = watts;
    for (const [i, end] of to.entries()) {
      const part = Math.min(left, rest[i] as number);
      if (part < 1) continue;
      ribbons.push({ from: place, to: end.place, watts: part });
      left -= part;
      rest[i] = (rest[i] as number) - part;
    }
  }
  return ribbons;
}

interface Ends {
  readonly from: readonly End[];
  readonly to: readonly End[];
}

function endsOf(flow: MyFlow, rest: Place): Ends {
  const { used, left } = sharesNow(flow);
  const roof = Math.max(Number(flow.roofW ?? 0), 0);
  const battery = Number(flow.batteryW ?? 0);
  const isMeasured = flow.roofW !== undefined;
  const out = left.neighbours + left.grid;
  // Without a meter on the roof all that is known of it is what leaves the home.
  const own: End[] = isMeasured
    ? [
        { place: 'roof', watts: roof },
        { place: 'battery', watts: Math.max(0, battery) },
      ]
    : [{ place: 'home', watts: out }];
  const usedW = SOURCES.reduce((sum, source) => sum + used[source], 0);
  const isReal = ({ watts }: End): boolean => watts >= LEAST_W;
  return {
    from: [
      ...own,
      { place: 'neighbours' as const, watts: used.neighbours },
      { place: rest, watts: used.grid },
    ].filter(isReal),
    to: [
      { place: 'home' as const, watts: usedW },
      { place: 'battery' as const, watts: Math.max(0, -battery) },
      { place: 'neighbours' as const, watts: left.neighbours },
      { place: rest, watts: left.grid },
    ].filter(isReal),
  };
}

const SIDE = 10;
/** Of the whole band, px. */
const BAND = 128;
/** Least room for a name and its figure. */
const LABEL = 40;
const BETWEEN = 8;

interface Placed extends End {
  readonly top: number;
  readonly height: number;
}

function stack(ends: readonly End[], scale: number): readonly Placed[] {
  let top = 0;
  return ends.map((end) => {
    const height = Math.max(3, end.watts * scale);
    const room = Math.max(height, LABEL);
    const placed = { ...end, top: top + (room - height) / 2, height };
    top += room + BETWEEN;
    return placed;
  });
}

const colourOf = (place: Place): string =>
  place === 'home' || place === 'undecided' ? 'var(--quiet)' : paintOf(place);

interface FlowProps {
  readonly flow: MyFlow;
  /** In a metered market, the periods of today; undefined in a market with contracts. */
  readonly shared: readonly MyPeriod[] | undefined;
}

export function Flow({ flow, shared }: FlowProps) {
  const estimateW = shared && estimateNeighboursW(flow, shared);
  const neighboursW = String(estimateW ?? flow.neighboursW);
  const rest = shared !== undefined && estimateW === undefined ? 'undecided' : 'grid';
  const { from, to } = endsOf({ ...flow, neighboursW }, rest);
  if (from.length === 0) return <p class="quiet">{todayWords().nothingFlows}</p>;
  const sumOf = (ends: readonly End[]): number => ends.reduce((sum, { watts }) => sum + watts, 0);
  const scale = BAND / Math.max(sumOf(from), sumOf(to));
  const [left, right] = [stack(from, scale), stack(to, scale)];
  const footOf = ({ top, height }: Placed): number => top + Math.max(height, (LABEL + height) / 2);
  const height = Math.max(...[...left, ...right].map(footOf));
  const text = (ends: readonly End[]): string =>
    ends.map(({ place, watts }) => `${findName(place)} ${power(watts)}`).join(', ');
  return (
    <>
      <Drawing
        label={`${text(from)} → ${text(to)}`}
        height={height}
        draw={(width) => (
          <>
            <Ribbons {...{ left, right, scale, width }} />
            {left.map((end) => (
              <Label key={end.place} end={end} edge={0} />
            ))}
            {right.map((end) => (
              <Label key={end.place} end={end} edge={width} />
            ))}
          </>
        )}
      />
      {estimateW !== undefined && <p class="small quiet">{todayWords().estimated}</p>}
    </>
  );
}

/** `edge`: 0, or the width of the drawing. */
function Label({ end, edge }: { readonly end: Placed; readonly edge: number }) {
  const isLeft = edge === 0;
  const { place, top, height, watts } = end;
  const at = isLeft ? SIDE + 10 : edge - SIDE - 10;
  const anchor = isLeft ? 'start' : 'end';
  const middle = top + height / 2;
  return (
    <g>
      <rect
        {...{ x: isLeft ? 0 : edge - SIDE, y: top, width: SIDE, height }}
        rx="3"
        fill={colourOf(place)}
      />
      <text x={at} y={middle - 3} text-anchor={anchor}>
        {findName(place)}
      </text>
      <text x={at} y={middle + 13} text-anchor={anchor} class="strong">
        {power(watts)}
      </text>
    </g>
  );
}

interface RibbonsProps {
  readonly left: readonly Placed[];
  readonly right: readonly Placed[];
  readonly scale: number;
  readonly width: number;
}

function Ribbons({ left, right, scale, width }: RibbonsProps) {
  const [starts, ends] = [new Map<Place, number>(), new Map<Place, number>()];
  const edge = (of: readonly Placed[], used: Map<Place, number>, place: Place, height: number) => {
    const top = (of.find((end) => end.place === place)?.top ?? 0) + (used.get(place) ?? 0);
    used.set(place, (used.get(place) ?? 0) + height);
    return top;
  };
  const middle = width / 2;
  return (
    <g>
      {ribbonsOf(left, right).map(({ from, to, watts }) => {
        const height = watts * scale;
        const [a, b] = [edge(left, starts, from, height), edge(right, ends, to, height)];
        const [x, y] = [SIDE, width - SIDE];
        const path =
          `M${x} ${a}C${middle} ${a} ${middle} ${b} ${y} ${b}V${b + height}` +
          `C${middle} ${b + height} ${middle} ${a + height} ${x} ${a + height}Z`;
        return <path key={`${from}-${to}`} d={path} fill={colourOf(from)} class="ribbon" />;
      })}
    </g>
  );
}
