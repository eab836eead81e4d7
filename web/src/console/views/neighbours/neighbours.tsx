// The machines that keep the books, and what the community has and lacks with this many.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { CircleCheck, CircleDashed, RefreshCw } from 'lucide-preact';
import { MIN_TOLERANT_SET } from '../../../../../core/src/validators.js';
import { Causes, describeState } from '../../../kit/diagnosis.js';
import { Section } from '../../../kit/section.js';
import { Sheet } from '../../../kit/sheet.js';
import { call, type ResultOf } from '../../kit/api.js';
import { Badge, Heading, Table } from '../../kit/controls.js';
import { formatTime } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { session } from '../../kit/session.js';
import { Command, InviteSheet } from './invite.js';
import { Ipv6Setting } from './ipv6.js';
import { Network } from './network.js';
import { RecoveryCopy } from './recovery.js';
import { BlockLink } from '../explorer/parts.js';
import { words } from './words.js';

type Listing = ResultOf<'neighbours_list'>;
type Machine = Listing['machines'][number];

/** A machine reports its height only every few seconds. */
const BEHIND_BLOCKS = 20n;

const quote = (path: string): string =>
  /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;

function Summary({ machines, dir, diagnosis }: Listing): JSX.Element {
  const text = words();
  const validators = machines.filter(({ isValidator }) => isValidator);
  const isShared = validators.length >= MIN_TOLERANT_SET;
  const full = machines.filter(({ role }) => role === 'full');
  const isReady = !isShared && validators.length + full.length >= MIN_TOLERANT_SET;
  const others = machines.length - 1;
  const growing = isReady ? text.ready : others > 0 ? text.checked({ count: others }) : text.alone;
  const calm = isShared ? text.shared({ count: validators.length }) : growing;
  const stages = [
    [text.members, true],
    [text.copy, others > 0],
    [text.together, isShared],
  ] as const;
  return (
    <>
      <p class="lead">{diagnosis ? describeState(diagnosis) : calm}</p>
      {diagnosis && <Causes diagnosis={diagnosis} />}
      {!isShared && validators.length > 1 && <p class="note">{text.fragile}</p>}
      <ol class="stages" aria-label={text.stages}>
        {stages.map(([{ title, text: detail }, isReached]) => (
          <li key={title} class={isReached ? 'reached' : ''}>
            {isReached ? <CircleCheck aria-hidden="true" /> : <CircleDashed aria-hidden="true" />}
            <b>
              <span class="sr">{isReached ? text.has : text.lacks}: </span>
              {title}
            </b>
            <small class="quiet">{detail}</small>
          </li>
        ))}
      </ol>
      {isReady && (
        <div class="note">
          <p>{text.promote}</p>
          <Command text={`busbar validator promote --dir ${quote(dir)}`} />
        </div>
      )}
    </>
  );
}

function RemoveSheet(props: { readonly machine: Machine; readonly onClose: () => void }) {
  const action = useAction();
  const { name, account } = props.machine;
  const remove = async (): Promise<void> => {
    await call('neighbours_remove', { account });
    props.onClose();
  };
  return (
    <Sheet title={name} onClose={props.onClose}>
      <p>{words().removeText}</p>
      <Notice of={action} />
      <div class="actions">
        <button type="button" disabled={action.isBusy} onClick={() => action.run(remove)}>
          {words().remove}
        </button>
      </div>
    </Sheet>
  );
}

/** Every action loads the list again. A timer would keep the session from expiring. */
function RefreshButton(): JSX.Element {
  const { run } = useAction();
  const refresh = () => run(async () => undefined);
  return (
    <button type="button" class="icon" aria-label={words().refresh} onClick={refresh}>
      <RefreshCw aria-hidden="true" />
    </button>
  );
}

function Machines({ machines }: Listing): JSX.Element {
  const [removed, setRemoved] = useState<Machine>();
  const text = words();
  const tip = machines[0]?.height ?? 0n;
  const renderName = ({ isOwn, label, name, role }: Machine) => (
    <span class="machine-name">
      <b>{isOwn ? text.own : name === label ? label : `${label} (${name})`}</b>
      <small class="quiet below">{text.roles[role]}</small>
    </span>
  );
  const renderState = ({ isOnline, isValidator, height }: Machine) => {
    if (!isOnline) return <Badge tone={isValidator ? 'alarm' : 'open'}>{text.offline}</Badge>;
    const isBehind = tip - height > BEHIND_BLOCKS;
    return <Badge tone={isBehind ? 'open' : 'good'}>{isBehind ? text.behind : text.online}</Badge>;
  };
  const renderHeight = (one: Machine) =>
    one.isOnline && one.height > 0n ? <BlockLink height={one.height} /> : '–';
  const renderActions = (one: Machine) =>
    one.role === 'full' && (
      <button type="button" class="soft" onClick={() => setRemoved(one)}>
        {text.remove}
      </button>
    );
  const actions = { title: text.actions, render: renderActions, isNumber: true };
  return (
    <Section title={text.list} aside={<RefreshButton />}>
      <Table
        {...{ label: text.title, rows: machines, empty: '' }}
        findKey={({ account }) => account}
        columns={[
          { title: text.name, render: renderName },
          { title: text.state, render: renderState },
          { title: text.height, render: renderHeight, isNumber: true, isMinor: true },
          ...(machines.some(({ role }) => role === 'full') ? [actions] : []),
        ]}
      />
      <p class="quiet small machine-sight">
        {session.value?.isSharing ? text.seesSums : text.seesAll}
      </p>
      {removed && <RemoveSheet machine={removed} onClose={() => setRemoved(undefined)} />}
    </Section>
  );
}

function Invitations({ invitations }: Listing): JSX.Element | null {
  const action = useAction();
  if (invitations.length === 0) return null;
  const withdraw = (label: string) => action.run(() => call('neighbours_withdraw', { label }));
  return (
    <Section title={words().invitations}>
      <ul class="rows">
        {invitations.map(({ label, name, expiresMs }) => (
          <li key={label}>
            <span>
              {name}
              <small class="quiet below">{words().until({ time: formatTime(expiresMs) })}</small>
            </span>
            <button type="button" class="soft" onClick={() => withdraw(label)}>
              {words().withdraw}
            </button>
          </li>
        ))}
      </ul>
      <Notice of={action} />
    </Section>
  );
}

export function NeighboursView(): JSX.Element {
  const query = useQuery('neighbours_list', {});
  const [isInviting, setInviting] = useState(false);
  const { data } = query;
  return (
    <>
      <Heading title={words().title}>
        <button type="button" disabled={data === undefined} onClick={() => setInviting(true)}>
          {words().invite}
        </button>
      </Heading>
      <Notice of={query} />
      {data && <Summary {...data} />}
      {data && <Machines {...data} />}
      {data && data.machines.length > 1 && <Network />}
      {data && <Invitations {...data} />}
      {data && <RecoveryCopy />}
      {data && data.ipv6 !== null && <Ipv6Setting isOn={data.ipv6} />}
      {data && isInviting && (
        <InviteSheet address={data.address} onClose={() => setInviting(false)} />
      )}
    </>
  );
}
