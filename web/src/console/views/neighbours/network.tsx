// What the community survives: a picture of the machines' links, and what each failure costs.
import type { JSX } from 'preact';
import { Section } from '../../../kit/section.js';
import type { ResultOf } from '../../kit/api.js';
import { Badge, Table } from '../../kit/controls.js';
import { Explained } from '../../kit/explained.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { progressWords, SnapshotProgress } from './progress.js';
import { words } from './words.js';

type Machines = ResultOf<'neighbours_network'>['machines'];
type Machine = Machines[number];

const SIZE = 200;
const RADIUS = 80;
/** With more machines the lines would show nothing. */
const MAX_DRAWN = 10;

/** Machines are numbered as in the table, because their names may be long. */
function Picture({ machines }: { readonly machines: Machines }): JSX.Element {
  const text = words().network;
  const points = machines.map((machine, index) => {
    const angle = 2 * Math.PI * (index / machines.length - 3 / 8);
    const [x, y] = [SIZE / 2 + RADIUS * Math.cos(angle), SIZE / 2 + RADIUS * Math.sin(angle)];
    return { machine, x, y };
  });
  const lines = points.flatMap((from, index) =>
    points.slice(index + 1).flatMap((to) => {
      const link = from.machine.links.find((one) => one.publicKey === to.machine.publicKey);
      return link ? [{ from, to, isRelayed: link.isRelayed }] : [];
    }),
  );
  const nameClass = ({ isOnline, peerPort }: Machine): string =>
    !isOnline ? 'offline' : peerPort?.reach === 'reachable' ? 'reachable' : '';
  return (
    <figure class="machine-picture">
      <svg viewBox={`0 0 ${SIZE} ${SIZE}`} role="img" aria-label={text.picture}>
        {lines.map(({ from, to, isRelayed }) => (
          <path
            key={from.machine.publicKey + to.machine.publicKey}
            class={isRelayed ? 'relayed' : ''}
            d={`M${from.x} ${from.y}L${to.x} ${to.y}`}
          />
        ))}
        {points.map(({ machine, x, y }, index) => (
          <g key={machine.publicKey} class={nameClass(machine)}>
            <circle cx={x} cy={y} r="16" />
            <text x={x} y={y}>
              {index + 1}
            </text>
          </g>
        ))}
      </svg>
      <figcaption class="quiet small">{text.legend}</figcaption>
    </figure>
  );
}

function renderFailure({ isOnline, withoutIt }: Machine): JSX.Element {
  const text = words().network;
  if (!isOnline) return <Badge tone="alarm">{words().offline}</Badge>;
  if (!withoutIt.blocks) return <Badge tone="alarm">{text.stops}</Badge>;
  return withoutIt.homes ? (
    <Badge tone="good">{text.goesOn}</Badge>
  ) : (
    <Badge tone="open">{text.cutOff}</Badge>
  );
}

function describeReach({ isOnline, links, peerPort, homesPort }: Machine): string {
  const text = words().network;
  if (!isOnline) return '';
  if ([peerPort, homesPort].some((port) => port?.reach === 'unreachable')) return text.unreachable;
  // Without a link, nothing shows whether a port that the machine does not announce is open.
  if (peerPort === null) return links.length === 0 ? '' : text.dialsOut;
  return homesPort === null ? text.acceptsMachines : text.acceptsBoth;
}

export function Network(): JSX.Element {
  const query = useQuery('neighbours_network', {});
  const { data } = query;
  const text = words().network;
  const renderName = (machine: Machine) => (
    <span class="machine-name">
      <b>
        {(data?.machines.indexOf(machine) ?? 0) + 1} · {machine.title}
      </b>
      <small class="quiet below">{describeReach(machine)}</small>
      {machine.snapshotSync && <SnapshotProgress {...machine.snapshotSync} />}
    </span>
  );
  return (
    <Section title={text.title}>
      <Notice of={query} />
      {data === undefined ? (
        <p class="quiet">{text.checking}</p>
      ) : (
        <>
          <p>
            <Explained text={data.summary} />
          </p>
          <div class="machine-network">
            {data.machines.length <= MAX_DRAWN && <Picture machines={data.machines} />}
            <Table
              label={text.title}
              rows={data.machines}
              empty=""
              findKey={({ publicKey }) => publicKey}
              columns={[
                { title: words().name, render: renderName },
                { title: text.withoutIt, render: renderFailure },
              ]}
            />
          </div>
          {data.machines.some((one) => one.snapshotSync) && (
            <p class="note">{progressWords().notYetCopy}</p>
          )}
          {data.advice.map((advice) => (
            <p key={JSON.stringify(advice)} class="note machine-name">
              <Explained text={advice} />
            </p>
          ))}
        </>
      )}
    </Section>
  );
}
