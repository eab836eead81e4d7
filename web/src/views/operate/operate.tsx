// Does anything need me? One sentence; below it what is wrong, who wants to join, how meters and
// nodes are.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import { findMessage } from '../../../../messages/src/lookup.js';
import { BlockMention } from '../../kit/blockMention.js';
import { Lead } from '../../kit/lead.js';
import { Section } from '../../kit/section.js';
import { isOnlySharing } from '../../kit/sharing.js';
import { Trouble } from '../../kit/trouble.js';
import { whole } from '../../show/numbers.js';
import { attention } from '../../source/attention.js';
import { liars } from '../../source/leave.js';
import { useTold } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import { Blocks } from './blocks.js';
import { Joining, useInvitations } from './joining.js';
import { Meters } from './meters.js';
import { ParkedSteps } from './parked.js';
import { operateWords } from './words.js';
import { useNodeClock } from '../market/time.js';

const SLOWLY_MS = 10_000;

export function OperateView() {
  const status = useTold('node_status', {});
  const why = useTold('node_why', {});
  const clock = useNodeClock();
  const { all: invitations, again } = useInvitations();
  const onlySharing = isOnlySharing();
  const waiting = invitations.filter(({ state }) => state === 'waiting');
  const node = status.value?.value;
  const causes = causesIn(why.value?.value);
  const isBlocked = why.value?.value.blocked === true;
  if (node === undefined || clock === undefined) return <Trouble of={status.trouble} />;
  const ageS = Math.max(0, (clock.now() - Number(node.time)) / clock.rate / 1000);
  const { well, blocked, needs, lastBlock, why: ofWhy } = operateWords();
  // The frame shows the home's warnings, and the nodes that failed verification, above this view.
  const count = causes.length + waiting.length + attention.value.length + liars.value.length;
  return (
    <>
      <Trouble of={status.trouble} />
      <Lead isWords>{isBlocked ? blocked : count > 0 ? needs({ count }) : well}</Lead>
      <p class="quiet">
        <BlockMention height={node.height.final}>
          {lastBlock({ seconds: whole(ageS), height: node.height.final })}
        </BlockMention>
      </p>
      {causes.length > 0 && (
        <Section title={ofWhy}>
          {causes.map((cause) => (
            <Cause key={cause.detail} cause={cause} />
          ))}
        </Section>
      )}
      <ParkedSteps />
      <p class="field">
        <a href={hrefOf('explorer')}>{operateWords().explorer}</a>
      </p>
      {!onlySharing && (
        <p class="field">
          <a href={hrefOf('regulator')}>{operateWords().regulator}</a>
        </p>
      )}
      {!onlySharing && <Joining invitations={invitations} again={again} />}
      <Meters />
      <Nodes height={Number(node.height.final)} />
      <Blocks height={Number(node.height.final)} />
    </>
  );
}

type Why = ResultOf<'node_why'>;
type CauseOf = Why['causes'][number];

/** What the chain waits for is in the list, too: that is no fault. */
const WORK: ReadonlySet<string> = new Set([
  ...['start', 'minBlock', 'work', 'build', 'proposal', 'execution', 'committeeCertificate'],
  ...['prevotes', 'precommits', 'block', 'apply', 'nothing'],
]);

const causesIn = (why: Why | undefined): readonly CauseOf[] =>
  (why?.causes ?? []).filter(({ code }) => !WORK.has(code));

function Cause({ cause: { code, detail } }: { readonly cause: CauseOf }) {
  const { cause, other } = operateWords();
  return (
    <div class="note alarm">
      <b>{findMessage(cause, code) ?? other}</b>
      <p class="small">{detail}</p>
    </div>
  );
}

/** Blocks. Nodes tell their height every few seconds: less than that is no delay. */
const FAR = 30;

/** Of a multiaddress: its key says nothing to people. */
const hostOf = (address: string): string => {
  const [, , host = address, , port] = address.split('/');
  return port === undefined ? host : `${host.includes(':') ? `[${host}]` : host}:${port}`;
};

function Nodes({ height }: { readonly height: number }) {
  const peers = useTold('node_peers', {}, SLOWLY_MS).value?.value.peers ?? [];
  const { value } = useTold('chain_validators', {}, SLOWLY_MS);
  const named = new Map(value?.value.validators.map(({ publicKey, name }) => [publicKey, name]));
  const { nodes, behind, upToDate } = operateWords();
  if (peers.length === 0) return null;
  return (
    <Section title={nodes}>
      <ul class="rows">
        {peers.map(({ publicKey, role, address, height: told }) => {
          const missing = height - Number(told);
          return (
            <li key={publicKey}>
              <span>
                <bdi>{named.get(publicKey) ?? role}</bdi>{' '}
                <span class="small quiet">{hostOf(address)}</span>
              </span>
              <span class="figure">
                {missing > FAR ? behind({ blocks: whole(missing) }) : upToDate}
              </span>
            </li>
          );
        })}
      </ul>
    </Section>
  );
}
