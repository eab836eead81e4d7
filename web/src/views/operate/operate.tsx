// Does anything need me? One sentence; below it what is wrong, who wants to join, how meters and
// nodes are.
import { BlockMention } from '../../kit/blockMention.js';
import {
  Causes,
  describeState,
  healthWords,
  SignedBlocks,
  Validators,
} from '../../kit/diagnosis.js';
import { Lead } from '../../kit/lead.js';
import { Section } from '../../kit/section.js';
import { isOnlySharing } from '../../kit/sharing.js';
import { Trouble } from '../../kit/trouble.js';
import { whole } from '../../show/numbers.js';
import { attention } from '../../source/attention.js';
import { liars } from '../../source/leave.js';
import { useTold } from '../../source/live.js';
import { hrefOf } from '../../source/route.js';
import { Joining, useInvitations } from './joining.js';
import { Meters } from './meters.js';
import { ParkedSteps } from './parked.js';
import { operateWords } from './words.js';
import { useNodeClock } from '../market/time.js';

const SLOWLY_MS = 10_000;
const SIGNERS_MS = 5000;

export function OperateView() {
  const status = useTold('node_status', {});
  const why = useTold('node_why', {});
  const clock = useNodeClock();
  const { all: invitations, again } = useInvitations();
  const onlySharing = isOnlySharing();
  const waiting = invitations.filter(({ state }) => state === 'waiting');
  const node = status.value?.value;
  const signers = useTold('chain_signers', {}, SIGNERS_MS).value?.value;
  // The last state that the node reported may be wrong by now.
  if (['AWAY', 'RPC_UNREACHABLE'].includes(why.trouble?.code ?? ''))
    return <Lead isWords>{healthWords().states.silent}</Lead>;
  if (node === undefined || clock === undefined || why.value === undefined)
    return <Trouble of={status.trouble ?? why.trouble} />;
  const { diagnosis } = why.value.value;
  const ageS = Math.max(0, (clock.now() - Number(node.time)) / clock.rate / 1000);
  const { well, needs, lastBlock } = operateWords();
  // The frame shows the home's warnings, and the nodes that failed verification, above this view.
  const { notices } = diagnosis;
  const count = notices.length + waiting.length + attention.value.length + liars.value.length;
  const calm = count > 0 ? needs({ count }) : well;
  return (
    <>
      <Trouble of={status.trouble} />
      <Lead isWords>{diagnosis.cause ? describeState(diagnosis) : calm}</Lead>
      <p class="quiet">
        <BlockMention height={node.height.final}>
          {lastBlock({ seconds: whole(ageS), height: node.height.final })}
        </BlockMention>
      </p>
      <Causes diagnosis={diagnosis} />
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
      {diagnosis && <Validators diagnosis={diagnosis} signers={signers} />}
      <Nodes height={Number(node.height.final)} />
      <SignedBlocks signers={signers} Link={BlockMention} />
    </>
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
