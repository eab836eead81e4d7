// What flows now: the home in the middle, and a line with an arrow to everything that gives or
// takes power. A line is as thick as its power; what is idle stays in its place, pale.
import { BatteryMedium, House, Sun, UsersRound, UtilityPole } from 'lucide-preact';
import type { MyFlow, MyPeriod } from '../../../../client/src/my/my.js';
import { todayPart } from '../../../../messages/generated/today.js';
import { Drawing } from '../../kit/drawing.js';
import { sourceNames } from '../../kit/sources.js';
import { selectWords } from '../../show/language.js';
import { power } from '../../show/numbers.js';
import { estimateNeighboursW } from './shares.js';

const words = selectWords(todayPart, 'flow');

const ICONS = { roof: Sun, battery: BatteryMedium, neighbours: UsersRound, grid: UtilityPole };
type Source = keyof typeof ICONS;

interface End {
  readonly source: Source;
  readonly name: string;
  /** Positive towards the home. */
  readonly watts: number;
}

/** Less is drawn as idle, W. */
const LEAST_W = 15;

/** `neighboursW` undefined: only the settlement will tell neighbours and grid apart. */
function listEnds(flow: MyFlow, neighboursW: number | undefined): readonly (readonly End[])[] {
  const create = (source: Source, watts: number, name = sourceNames()[source]): End => ({
    ...{ source, name },
    watts: Math.abs(watts) < LEAST_W ? 0 : watts,
  });
  const netW = Number(flow.importW) - Number(flow.exportW);
  const sharedW = Math.sign(netW) * Math.min(Math.abs(netW), neighboursW ?? 0);
  const own = [
    ...(flow.roofW === undefined ? [] : [create('roof', Number(flow.roofW))]),
    ...(flow.batteryW === undefined ? [] : [create('battery', Number(flow.batteryW))]),
  ];
  const outside =
    neighboursW === undefined && Math.abs(netW) >= LEAST_W
      ? [create('grid', netW, words().undecided)]
      : [create('neighbours', sharedW), create('grid', netW - sharedW)];
  return own.length > 0 ? [own, outside] : [outside.slice(0, 1), outside.slice(1)];
}

/** px */
const RADIUS = 26;
const ROW = 108;
const EDGE = 64;

interface FlowProps {
  readonly flow: MyFlow;
  /** The periods of today; undefined in a market in which only contracts count. */
  readonly shared: readonly MyPeriod[] | undefined;
}

export function Flow({ flow, shared }: FlowProps) {
  const estimateW = shared && estimateNeighboursW(flow, shared);
  const sides = listEnds(flow, shared ? estimateW : Number(flow.neighboursW));
  const ends = sides.flat();
  const rows = Math.max(...sides.map(({ length }) => length));
  const usedW = ends.reduce((sum, { watts }) => sum + watts, 0);
  const mostW = Math.max(2000, ...ends.map(({ watts }) => Math.abs(watts)));
  const { home } = sourceNames();
  // Without a meter on the roof, nobody knows what an exporting home uses.
  const used = usedW < 0 ? '' : power(usedW);
  const describe = ({ name, watts }: End): string =>
    `${watts < 0 ? `${home} → ${name}` : `${name} → ${home}`} ${power(Math.abs(watts))}`;
  const findY = (row: number, count: number): number =>
    RADIUS + 2 + (row + (rows - count) / 2) * ROW;
  const draw = (width: number) => {
    const hub = { x: sides[1]?.length ? width / 2 : width - EDGE, y: findY(0, 1) };
    return (
      <>
        {sides.map((side, i) =>
          side.map((end, row) => {
            const at = { x: i === 0 ? EDGE : width - EDGE, y: findY(row, side.length) };
            return <Spoke key={end.source} {...{ end, at, hub, mostW }} />;
          }),
        )}
        <Place at={hub} Icon={House} name={home} figure={used} />
      </>
    );
  };
  return (
    <div class="flow">
      <Drawing label={ends.map(describe).join(', ')} height={rows * ROW - 8} draw={draw} />
      {estimateW !== undefined && <p class="small quiet">{words().estimated}</p>}
    </div>
  );
}

interface Point {
  readonly x: number;
  readonly y: number;
}

interface SpokeProps {
  readonly end: End;
  readonly at: Point;
  readonly hub: Point;
  readonly mostW: number;
}

function Spoke({ end: { source, name, watts }, at, hub, mostW }: SpokeProps) {
  const [x, y] = [(at.x + hub.x) / 2, (at.y + hub.y) / 2];
  const width = watts === 0 ? 2 : 4 + (14 * Math.abs(watts)) / mostW;
  // The direction of the curve at its middle.
  const towardsHub = (Math.atan2(2 * (hub.y - at.y), hub.x - at.x) * 180) / Math.PI;
  const turn = `translate(${x} ${y}) rotate(${towardsHub + (watts < 0 ? 180 : 0)})`;
  return (
    <g class={watts === 0 ? 'idle' : source}>
      <path
        class="spoke"
        d={`M${at.x} ${at.y}C${x} ${at.y} ${x} ${hub.y} ${hub.x} ${hub.y}`}
        stroke-width={width}
      />
      {watts !== 0 && <path class="arrow" d="M-10-10L13 0L-10 10L-4 0z" transform={turn} />}
      <Place {...{ at, name }} Icon={ICONS[source]} figure={power(Math.abs(watts))} />
    </g>
  );
}

interface PlaceProps {
  readonly at: Point;
  readonly Icon: typeof House;
  readonly name: string;
  readonly figure: string;
}

const Place = ({ at: { x, y }, Icon, name, figure }: PlaceProps) => (
  <g transform={`translate(${x} ${y})`} text-anchor="middle">
    <circle r={RADIUS} />
    <Icon x={-12} y={-12} />
    <text y={RADIUS + 20} class="strong">
      {figure}
    </text>
    <text y={RADIUS + (figure === '' ? 20 : 37)}>{name}</text>
  </g>
);
