// Why no block is made (`why`), in words an operator can act on. What is wrong comes first, with
// what to do; then who is away; last what the machine waits for. Nobody is named who only has no
// vote to give: a chain that idles waits for nobody.
import { present } from '../../../core/src/assert.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import { accountIdOf, printAccount } from '../../../core/src/ids.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { faultyOf, quorumOf } from '../../../core/src/validators.js';
import { centresOf, standInOf } from '../../../state/src/centres/turns.js';
import { networkOf } from '../../../state/src/draw.js';
import { admittedNow } from '../net/admitted.js';
import type { Role } from '../config.js';
import { clockFaultOf } from './degraded.js';
import { CLOCK_CODES, explainClockProblem } from '../clockGuard/problem.js';
import { shortChain } from './otherChains.js';
import { expiryText } from './expiry.js';
import { explainDisagreement, explainOwnFault, explainParking } from '../faults/explainFaults.js';
import { unvotedText } from '../engine/ownVote.js';
import type { NodeParts } from '../parts.js';
import { peerNames } from './peerNames.js';
import type { ClockFault } from './peerClocks.js';
import { explainHandover } from './centreRole.js';
import { otherRole } from '../roles.js';
import { explainAbsentees } from './absentees.js';
import { diagnose } from './diagnosis.js';
import { explainLowDisk } from './disk.js';
import { type Absentee, joinNames, type Trouble } from './standing.js';
import { explainSnapshotSync, explainExpired } from './snapshotSync.js';
import { adviseSettingAside } from '../../../platform/src/trouble.js';
import { adviseUpgrade } from '../upgrades/advice.js';
import type { Cause } from '../../../rpc/src/methods/diagnosisForm.js';
import type { WhyView } from '../../../rpc/src/methods/view.js';
import { hasRetention } from '../ownRetention.js';
import { formatCount } from '../../../core/src/plural.js';

const MEANS: { readonly [code in ErrorCode]?: string } = {
  SIGN_STATE:
    'the sign-state (the record of what this node has signed) is lost, damaged or older than ' +
    'the chain: this node follows the chain without voting, and votes again a few blocks above ' +
    'the height that the other validators have reported',
  HISTORY_MISMATCH: "the older blocks do not lead to this node's snapshot: see history, below",
  SIGN_STATE_ASSERTED: "an operator asserted that no other process uses this node's key",
};

/**
 * consensus 8.4: a chain that stands still does not get to the height from which this node votes
 * again by itself. Where its vote is all that lacks, the operator has to speak for it: up to the
 * highest block that any validator has. undefined: others are missing too, who may know more.
 */
function wayOut({ signer, executor, pulse, standing }: NodeParts): string | undefined {
  const { validators } = networkOf(executor.world());
  const others = validators.filter(({ publicKey }) => !equalBytes(publicKey, signer.publicKey));
  const here = new Set(standing.peers().map(toHex));
  const isHeard = ({ publicKey }: (typeof others)[number]): boolean =>
    here.has(toHex(publicKey)) && pulse.tipOf(publicKey) > 0n;
  if (others.filter(isHeard).length < quorumOf(validators.length) - 1) return undefined;
  const tips = others.map(({ publicKey }) => pulse.tipOf(publicKey));
  const height = tips.reduce((a, b) => (a > b ? a : b), executor.at.parent.height);
  const away = others.filter((other) => !isHeard(other)).map(({ name }) => name);
  return (
    'the sign-state is lost or damaged, and the chain cannot continue without this node: stop ' +
    'the node, make sure that no other process uses its key, then run busbar keys ' +
    `assert-unused --height ${height}` +
    (away.length === 0 ? '' : ` (or the last height of ${away.join(', ')}, if that is higher)`)
  );
}

/** Behind a hub, a node never hears the quorum that says when to vote again (consensus 8.4). */
function explainBehindHub({ options, executor, standing }: NodeParts): string | undefined {
  const { validators } = networkOf(executor.world());
  if (!options.dialsOutOnly || standing.peers().length >= quorumOf(validators.length))
    return undefined;
  return (
    'the sign-state is lost or damaged, and this node reaches too few validators to resume ' +
    'voting by itself. Start the others and update their program. If that is not possible, stop ' +
    'the node, make sure that no other process uses its key, then run busbar keys assert-unused ' +
    '--height H, where H is the newest block of any validator'
  );
}

/** consensus 8.6: what a node lacks to go on where the others do. */
function rulesText({ upgrades }: NodeParts): string {
  const { what, upgrade } = present(upgrades.fault, 'told of where there is one');
  const { height, version } = upgrade;
  const from = `from height ${height} the chain uses rules version ${version}`;
  return what === 'program'
    ? `${from}, but this program supports versions up to ${NEWEST_VERSION}: install a newer ` +
        'busbar and restart this node. Until then the node cannot pass that height'
    : `${from}, but this node has no approvals for that upgrade: copy the approval file from ` +
        'another node, and run busbar upgrade install on it. The node then continues ' +
        'automatically';
}

/** An upgrade that is ahead is no fault, and nobody should be surprised by it. */
function upgradeAhead({ upgrades, executor }: NodeParts): readonly Cause[] {
  const { next } = upgrades;
  if (next === undefined || upgrades.fault !== undefined) return [];
  const blocks = next.height - executor.at.parent.height;
  const detail = `rules version ${next.version} takes effect at height ${next.height}`;
  return [{ code: 'upgrade', detail: `${detail}, in ${formatCount(blocks, 'block')}` }];
}

/** consensus 8.2e: blocks that no node has any more, here or anywhere. */
function oldBlocks(parts: NodeParts): readonly Cause[] {
  const { sync, firstBlocks, executor, store, snapshotStart } = parts;
  if (snapshotStart.progress !== undefined) return [];
  const next = executor.at.parent.height + 1n;
  if (sync.lacking === next && hasRetention(executor))
    return [{ code: 'HISTORY_PRUNED', detail: explainExpired(parts, next) }];
  if (sync.lacking === next)
    return [
      {
        code: 'HISTORY_PRUNED',
        detail:
          `no connected node stores block ${next} any more: start from a snapshot instead, ` +
          'with busbar snapshot export on another node and busbar snapshot import on this one',
      },
    ];
  // The history may have arrived since the peers were asked.
  if (firstBlocks.lackedBy === undefined || store.firstBlock() === 1n) return [];
  const detail =
    'neither this node nor its ' +
    `${formatCount(firstBlocks.lackedBy, 'peer has', 'peers have')} the first blocks, so new ` +
    'nodes must start from a snapshot. The transactions of those blocks are gone; bills and ' +
    'proofs are still available';
  return [{ code: 'old blocks', detail }];
}

/** consensus 8.3: one of the two goes on. */
const twinText = (isNewer: boolean): string =>
  isNewer
    ? "another process is already signing with this node's key, so this process stops signing " +
      'and shuts down'
    : "another process was started later with this node's key: find it and stop it";

function clockText(
  { options, executor }: NodeParts,
  { isOwn, offsetMs, peers }: ClockFault,
): string {
  const nameOf = peerNames(options.genesis, () => executor.world());
  const names = peers.map((key) => nameOf(toHex(key))).join(', ');
  const by = (ms: bigint): string => `${(Number(ms) / 1000).toFixed(1)} s`;
  const [more, less] = isOwn ? ['ahead of', 'behind'] : ['behind', 'ahead of'];
  const place = offsetMs > 0n ? `${by(offsetMs)} ${more}` : `${by(-offsetMs)} ${less}`;
  return isOwn
    ? `the clock of this machine is ${place} those of ${names}: correct it, preferably with ` +
        'NTP. Until then this node rejects valid new blocks, and the other nodes reject its ' +
        'blocks'
    : `the clock of ${names} is ${place} that of this machine: its operator should correct it`;
}

function alarmText({ loop, options }: NodeParts): string {
  const { alarm } = loop;
  const at = `height ${alarm?.height ?? loop.context.height}`;
  return alarm?.what === 'certifiedInvalid'
    ? `a quorum signed the block at ${at}, but this node finds it invalid and does not sign ` +
        'it. Compare the program version and the state at the previous height with those of the ' +
        'other nodes (busbar status). If the others agree with each other, stop this node, ' +
        `${adviseSettingAside(options.dataDir)}, and start it with their version`
    : `a quorum signed two different blocks at ${at}: more validators signed twice than the ` +
        'chain tolerates. This node signs nothing at that height. Delete nothing: stop all ' +
        'nodes, find out which keys signed twice, and agree with the other operators on the ' +
        'block to keep';
}

function meaningOf(parts: NodeParts, code: ErrorCode): string {
  const { signer, executor, storeWatch, standing } = parts;
  if (code === 'STORE_DAMAGED' && storeWatch.damage) return storeWatch.damage.message;
  if (code === 'KEY_IN_USE')
    return twinText(signer.watch.tell(executor.at.parent.height) === 'newer');
  const clock = code === 'CLOCK_OFF' ? clockFaultOf(parts) : undefined;
  if (clock !== undefined) return clockText(parts, clock);
  const problem = parts.clockGuard.findProblem();
  if (problem && code === CLOCK_CODES[problem.doubt]) return explainClockProblem(problem);
  if (code === 'BACKUP_FAILING' && parts.blockLog?.trouble) return parts.blockLog.trouble;
  if (code === 'SAFETY_ALARM') return alarmText(parts);
  if (code === 'OWN_FAULT') return explainOwnFault(parts);
  if (code === 'UNKNOWN_VERSION') return rulesText(parts);
  const isStopped = standing.isQuorumGone() || standing.isSilent();
  const way = code === 'SIGN_STATE' && isStopped ? wayOut(parts) : undefined;
  const behindHub = code === 'SIGN_STATE' ? explainBehindHub(parts) : undefined;
  return way ?? behindHub ?? MEANS[code] ?? 'see docs/reference/errors.md';
}

/** Peers by the chain that they are on, where it is not this one. */
function otherChains({ links, otherChains, options, executor }: NodeParts): readonly Cause[] {
  const { genesis } = options;
  const nameOf = peerNames(genesis, () => executor.world());
  const names = new Map<string, string[]>();
  for (const key of links.connected()) {
    const chain = otherChains.chainOf(key);
    if (chain === undefined) continue;
    const id = shortChain(chain);
    names.set(id, [...(names.get(id) ?? []), nameOf(toHex(key))]);
  }
  return [...names].map(([chain, peers]) => ({
    code: 'WRONG_CHAIN',
    detail:
      `${peers.join(', ')}: on chain ${chain}..., this node on ${shortChain(genesis.chainId)}... ` +
      'All nodes need the same genesis file. On the node that has the wrong one: stop it, ' +
      'copy the right file, and start with an empty data directory (keep the keys)',
  }));
}

/** Nobody opens a link to a key that the chain does not know. */
function admission({ executor, options, signer, standing }: NodeParts): readonly Cause[] {
  const own = toHex(signer.publicKey);
  if (standing.peers().length > 0 || admittedNow(executor, options.genesis).includes(own))
    return [];
  const detail =
    `the key of this node, ${own}, is not admitted on the chain as of height ` +
    `${executor.at.parent.height}. If this is the right key file, ask the centre to admit it: ` +
    `busbar admit --public-key ${own} --role full`;
  return [{ code: 'NOT_ADMITTED', detail }];
}

const CUT_OFF =
  'no other node is connected. Ask whether the centre, or another machine that accepts ' +
  "connections, is running; otherwise check this machine's network";

/** The absent validators, and with `isBlocked` also those whose vote has not arrived. */
function listMissing(parts: NodeParts, isBlocked: boolean): readonly Absentee[] {
  const { standing, executor, machine, signer } = parts;
  const { validators } = networkOf(executor.world());
  const absent = standing.absent();
  const { step, missing } = machine.why();
  const isVoting = isBlocked && (step === 'prevote' || step === 'precommit');
  const silent = (isVoting ? missing : [])
    .flatMap((place) => validators[place] ?? [])
    .filter(({ publicKey }) => !equalBytes(publicKey, signer.publicKey))
    .filter(({ name }) => !absent.some((one) => one.name === name));
  return [...absent, ...silent.map(({ name }) => ({ name, reason: 'silent', isOwn: false }))];
}

/** The causes `missing` and `validator`, which the diagnosis merges into one. */
function explainMissing(parts: NodeParts, missing: readonly Absentee[]): readonly Cause[] {
  const { standing, executor } = parts;
  const { length } = networkOf(executor.world()).validators;
  if (missing.length === 0) return [];
  const needed = `${quorumOf(length)} of ${formatCount(length, 'validator')}`;
  return [
    { code: 'missing', detail: `a block needs ${needed}; missing: ${joinNames(missing)}` },
    ...explainAbsentees(standing.absent(), standing.isQuorumGone()),
  ];
}

/** How the lack of blocks shows on this node. */
function listSymptoms({ standing, executor }: NodeParts, trouble?: Trouble): readonly Cause[] {
  const { height } = executor.at.parent;
  const causes: Cause[] = [];
  if (trouble === 'cut off') causes.push({ code: 'peers', detail: CUT_OFF });
  if (trouble === 'behind') {
    const detail = `this node is at height ${height}, other nodes are at ${standing.toldHeight()}`;
    causes.push({ code: 'behind', detail });
  }
  if (standing.isSilent()) {
    const seconds = standing.silenceMs() / 1000n;
    const detail = height === 0n ? 'no block yet' : `no block for ${seconds} s`;
    causes.push({ code: 'still', detail });
  }
  return causes;
}

/** Centres for which others stand in: those that are barred, and those that are still offline. */
function listCentresAway({ executor, standing }: NodeParts): Record<'barred' | 'offline', Cause[]> {
  const world = executor.world();
  const isOffline = standing.createOfflineTest();
  const [barred, offline]: [Cause[], Cause[]] = [[], []];
  for (const { name, publicKey } of centresOf(world).away) {
    const standIn = standInOf(world, publicKey);
    const since = `since block ${standIn?.height}`;
    const account = printAccount(accountIdOf(executor.at.chain.chainId, publicKey));
    if (standIn?.cause === 'evidence') {
      const detail =
        `${name} has been barred from proposing blocks ${since} because its key signed ` +
        'twice. Find and stop any second machine with that key. Then propose its ' +
        `reinstatement to the validators: busbar reinstate ${account}`;
      barred.push({ code: 'centre', detail });
    } else if (isOffline(publicKey)) {
      const detail = `${name} has been offline ${since}. Start its node: it resumes automatically`;
      offline.push({ code: 'centre', detail });
    }
  }
  return { barred, offline };
}

function roleFault(parts: NodeParts, { roles, meantFor }: WhyOptions): readonly Cause[] {
  const handover = explainHandover(parts, meantFor);
  if (handover !== undefined) return [handover];
  const detail = otherRole(roles, meantFor);
  return detail === undefined ? [] : [{ code: 'CONFIG', detail }];
}

export interface WhyOptions {
  readonly degraded: readonly ErrorCode[];
  readonly roles: readonly string[];
  readonly meantFor?: Role;
}

function listFaults(parts: NodeParts, options: WhyOptions, isBlocked: boolean): readonly Cause[] {
  const { validators } = networkOf(parts.executor.world());
  const strangers = validators.filter((v) => parts.otherChains.chainOf(v.publicKey) !== undefined);
  // With a wrong genesis file a sign-state says nothing, and the way out of a lost one does harm.
  const isLost = strangers.length > faultyOf(validators.length);
  const causes: Cause[] = [
    ...otherChains(parts),
    ...roleFault(parts, options),
    ...admission(parts),
  ];
  for (const code of options.degraded)
    if (code !== 'SIGN_STATE' || !isLost) causes.push({ code, detail: meaningOf(parts, code) });
  causes.push(...explainDisagreement(parts, isBlocked), ...explainParking(parts));
  const clock = clockFaultOf(parts);
  if (clock !== undefined && !clock.isOwn)
    causes.push({ code: 'clock', detail: clockText(parts, clock) });
  return [...causes, ...explainLowDisk(parts.options.dataDir), ...oldBlocks(parts)];
}

/** What consensus waits for comes last. */
function describeProgress({ machine }: NodeParts, trouble?: Trouble): readonly Cause[] {
  const { lastRefusal, waitsFor, height, round, step, votes, quorum } = machine.why();
  const detail =
    waitsFor === 'work'
      ? `idle: block ${height} will be made once there is something to put into it`
      : `height ${height}, round ${round}, ${step}: ${votes} of ${formatCount(quorum, 'vote')}`;
  const waiting = { code: waitsFor, detail };
  if (lastRefusal === undefined || trouble === 'cut off') return [waiting];
  const refusal = `this node voted for no block (nil) in round ${lastRefusal.round}`;
  return [{ code: lastRefusal.code, detail: refusal }, waiting];
}

/** These record something that needs no remedy. */
const isNotice = ({ code }: Cause): boolean =>
  code === 'SIGN_STATE_ASSERTED' || code === 'old blocks';

export function whyView(parts: NodeParts, options: WhyOptions): WhyView {
  const { machine, standing, executor, signer } = parts;
  const trouble = standing.trouble();
  const validators = networkOf(executor.world()).validators.map(({ name, publicKey }) => ({
    name,
    isOwn: equalBytes(publicKey, signer.publicKey),
  }));
  const facts = { trouble, validators, blockTime: executor.at.parent.timeMs };
  // The advice for other causes would have the node catch up, or give up its store.
  const refusal = parts.refused.explain();
  if (refusal !== undefined) {
    const [faults, absent] = [[{ code: 'SAFETY_ALARM', detail: refusal }], standing.absent()];
    const diagnosis = diagnose({ ...facts, faults, absent, symptoms: [], notices: [] });
    return { blocked: true, diagnosis, causes: faults };
  }
  const isStopped = trouble === 'cut off' || trouble === 'halted' || standing.isQuorumGone();
  const blocked = isStopped || machine.why().round > 0;
  const { barred, offline } = listCentresAway(parts);
  const faults = [...listFaults(parts, options, blocked), ...barred];
  // Who has gone on by other rules is not missing.
  const missing = listMissing(parts, blocked && parts.upgrades.fault === undefined);
  const symptoms = [...listSymptoms(parts, trouble), ...offline];
  const notices = [
    ...upgradeAhead(parts),
    ...explainSnapshotSync(parts),
    ...unvotedText(parts),
    ...expiryText(parts),
  ];
  const progress = describeProgress(parts, trouble);
  // In a halt, the reason for a nil vote may be the only clue.
  const clues = trouble === 'halted' && !standing.isQuorumGone() ? progress.slice(0, -1) : [];
  const diagnosis = diagnose({
    ...facts,
    // A late vote proves nothing while blocks come, or while the absent ones explain the halt.
    absent: trouble === 'halted' && !standing.isQuorumGone() ? missing : standing.absent(),
    faults: faults.filter((cause) => !isNotice(cause)),
    symptoms,
    notices: [...faults.filter(isNotice), ...notices, ...clues],
  });
  const causes = [
    ...faults,
    // A node that is cut off cannot tell who else is.
    ...(trouble === 'cut off' ? [] : explainMissing(parts, missing)),
    ...symptoms,
    ...notices,
    ...progress,
  ];
  const advice = adviseUpgrade(executor.at.chain.version, parts.upgrades.next?.version);
  const notes = advice === undefined ? {} : { notes: [{ code: 'rules', detail: advice }] };
  return { blocked, diagnosis, causes, ...notes };
}
