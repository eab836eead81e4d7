// With `snapshotSync`, a running node without blocks tries its peers' snapshots before it asks for
// the first block (consensus 8.2j). It verifies one into a second store; its process then swaps the
// stores and starts it again. Whatever fails, the node syncs from the first block instead.
// A node whose next block has expired on its peers does the same (consensus 8.2m).
import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { PublicKey } from '../../../core/src/ids.js';
import type { SnapshotSyncView } from '../../../rpc/src/methods/networkForm.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { PeerNames } from '../health/peerNames.js';
import type { Links, Log, NodeClock } from '../ports.js';
import type { Signer } from '../signer/signer.js';
import { LAST_ROUND } from '../signer/signState.js';
import type { Pulse } from '../sync/pulse.js';
import { downloadSnapshot, isInterrupted, locateDownload } from './download.js';
import { dropStaged, stageSnapshot, withStaged } from './folder.js';
import type { Loaded } from './load.js';
import type { SignedBlock } from './read.js';
import { findDisbelief } from './trust.js';
import type { Executor } from '../engine/executor.js';
import type { RefusedBlock } from '../faults/refusedBlock.js';
import type { TrustedHeader } from '../../../light/src/believe.js';
import { World } from '../../../state/src/world.js';
import { hasRetention } from '../ownRetention.js';
import { followSetChanges } from './setChanges.js';
import { networkOf } from '../../../state/src/draw.js';
import { openStoredState } from '../start.js';
import { findExpiry, readRetention } from '../../../state/src/retention/expiry.js';

export interface SnapshotStartNeeds {
  readonly genesis: Genesis;
  readonly dataDir: string;
  readonly links: Pick<Links, 'connected' | 'request'>;
  /** Peers of another chain count as having no blocks. */
  readonly pulse: Pick<Pulse, 'tipOf'>;
  readonly signer: Pick<Signer, 'recent'>;
  readonly executor: Pick<Executor, 'at' | 'world'>;
  readonly refused: Pick<RefusedBlock, 'height'>;
  readonly snapshotSync?: boolean | undefined;
  readonly clock: NodeClock;
  readonly log: Pick<Log, 'info' | 'warn'>;
  readonly nameOf: PeerNames;
}

/** A shorter chain is synced in a few seconds. */
export const MIN_SNAPSHOT_HEIGHT = 256n;
/** Downloads from one peer whose link keeps failing. */
const MAX_ATTEMPTS = 3;
const RETRY_MS = 1000;
/** A node that has got no block either tries the snapshots again after this time. */
const AGAIN_MS = 600_000;
const LOG_EVERY_MS = 5000;

export class SnapshotStart {
  progress: SnapshotSyncView | undefined;
  /** Why the node syncs from the first block, although the chain is long. */
  failure: string | undefined;
  readonly #needs: SnapshotStartNeeds;
  readonly #stopping = new AbortController();
  #onStaged: (loaded: Loaded) => void = () => undefined;
  /** Resolves when a verified store waits for `installStaged`. */
  readonly staged = new Promise<Loaded>((resolve) => {
    this.#onStaged = resolve;
  });
  /** The verification under way, which has the second store open. */
  #staging: Promise<unknown> | undefined;
  /** The node's own height when it began to look for a snapshot. */
  fromHeight = 0n;
  #leastHeight = MIN_SNAPSHOT_HEIGHT;
  #notBeforeMs = Number.NEGATIVE_INFINITY;
  #loggedMs = Number.NEGATIVE_INFINITY;

  /** The caller holds the store's lock, so whatever is there was left by a kill. */
  constructor(needs: SnapshotStartNeeds) {
    this.#needs = needs;
    rmSync(locateDownload(needs.dataDir), { force: true });
    dropStaged(needs.dataDir);
  }

  /** Never resolves once a snapshot is staged. `isStuck`: the peers lack the next block. */
  async run(isStuck = false): Promise<void> {
    const { clock, log, signer, executor, snapshotSync } = this.#needs;
    if (snapshotSync !== true && !(isStuck && hasRetention(executor))) return;
    // A snapshot from beyond a refused block would replace the honest state with the false one.
    if (this.#needs.refused.height !== undefined) return;
    this.fromHeight = executor.at.parent.height;
    this.#leastHeight = isStuck ? this.fromHeight + 1n : MIN_SNAPSHOT_HEIGHT;
    // A snapshot would cost a validator its sign-state (signer/olderState.ts). It would then vote
    // only after more blocks, which never come if the chain is waiting for its vote.
    if (!isStuck && signer.recent.some(({ round }) => round !== LAST_ROUND)) return;
    if (clock.monotonicMs() < this.#notBeforeMs || this.#listPeers().length === 0) return;
    const loaded = await this.#tryPeers();
    if (loaded !== undefined) this.#onStaged(loaded);
    if (loaded !== undefined || this.#stopping.signal.aborted) return new Promise(() => undefined);
    this.progress = undefined;
    this.#notBeforeMs = clock.monotonicMs() + AGAIN_MS;
    if (!isStuck)
      log.warn({ error: this.failure }, 'no snapshot could be used: syncing from the first block');
  }

  /** When it resolves, the staged store is closed. It does not wait for a peer's answer. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#staging?.catch(() => undefined);
  }

  /** Those whose chain is long enough, the longest first. */
  #listPeers(): readonly PublicKey[] {
    const { links, pulse } = this.#needs;
    return links
      .connected()
      .filter((peer) => pulse.tipOf(peer) >= this.#leastHeight)
      .sort((a, b) => Number(pulse.tipOf(b) - pulse.tipOf(a)));
  }

  async #tryPeers(): Promise<Loaded | undefined> {
    const { links, log, nameOf } = this.#needs;
    const attempts = new Map<string, number>();
    const count = (peer: PublicKey): number => attempts.get(toHex(peer)) ?? 0;
    while (!this.#stopping.signal.aborted) {
      const peer = this.#listPeers().find((one) => count(one) < MAX_ATTEMPTS);
      // Without any peer there would be no blocks either, so the node waits for one.
      if (peer === undefined && links.connected().length > 0) return undefined;
      try {
        if (peer !== undefined) return await this.#take(peer);
      } catch (error) {
        if (peer === undefined || this.#stopping.signal.aborted) break;
        const [name, { message }] = [nameOf(toHex(peer)), error as Error];
        attempts.set(toHex(peer), isInterrupted(error) ? count(peer) + 1 : MAX_ATTEMPTS);
        this.failure = `${name}: ${message}`;
        log.info({ peer: name, error: message }, "could not use a peer's snapshot");
        if (!isInterrupted(error)) continue;
      }
      await sleep(RETRY_MS, undefined, { ref: false });
    }
    return undefined;
  }

  async #take(peer: PublicKey): Promise<Loaded> {
    const { genesis, dataDir, links, log, nameOf, executor } = this.#needs;
    const [file, { signal }] = [locateDownload(dataDir), this.#stopping];
    log.info({ peer: nameOf(toHex(peer)) }, 'asking a peer for a snapshot');
    this.#loggedMs = this.#needs.clock.monotonicMs();
    this.#report('download', 0, 0);
    try {
      const onPiece = (bytes: number, size: number): void => this.#report('download', bytes, size);
      const to = await downloadSnapshot(links, peer, { file, onPiece, signal });
      const { height, hash, timeMs: time } = executor.at.parent;
      const own = { height, hash, time, nextSet: networkOf(executor.world()).validators };
      const from = await followSetChanges(links, peer, { chainId: genesis.chainId, from: own, to });
      this.#report('verify', 0, 0);
      const staging = stageSnapshot(dataDir, file, {
        genesis,
        believe: (signed) => this.#checkHeader(signed, from),
        onPart: (part, parts) => this.#report('verify', part, parts),
      }).then((loaded) => this.#checkOwnExpired().then(() => loaded));
      this.#staging = staging;
      return await staging;
    } finally {
      rmSync(file, { force: true });
    }
  }

  /** The snapshot replaces the node's blocks, so its own state must show that they have expired. */
  async #checkOwnExpired(): Promise<void> {
    const { genesis, dataDir, executor, log } = this.#needs;
    if (this.fromHeight === 0n) return;
    const { at } = await withStaged(dataDir, (store) => openStoredState(genesis, store, { log }));
    const state = { world: new World(at.base), chain: at.chain };
    // A centre would keep them longer, but nothing needs them, and it has no other way forward.
    const { beforeMs } = findExpiry(state, at.parent.timeMs, readRetention(state).nodeDays);
    if (executor.at.parent.timeMs < beforeMs) return;
    dropStaged(dataDir);
    throw new ProtocolError('CONFLICT', 'it would replace blocks that this node has to keep');
  }

  #checkHeader(signed: SignedBlock, from: TrustedHeader): void {
    const { genesis, clock } = this.#needs;
    const { height } = signed.block.head;
    const code = findDisbelief(signed, { chain: genesis, from, now: clock.chainNowMs() });
    if (code === 'TOO_LITTLE_OVERLAP' || code === 'TRUST_EXPIRED')
      throw new ProtocolError(
        code,
        'the validators have changed in a way that the peer does not prove',
      );
    if (code !== undefined) throw new ProtocolError(code, `block ${height} is refused: ${code}`);
    // A peer that is not repaired yet has a state that no node can start on (consensus 5.4b).
    if (height <= (genesis.annulled?.at(-1)?.lastHeight ?? 0n))
      throw new ProtocolError('CONFLICT', `block ${height} is not after the annulled blocks`);
  }

  /** Throws once the node is stopping. */
  #report(step: 'download' | 'verify', done: number, total: number): void {
    const { clock, log } = this.#needs;
    this.#stopping.signal.throwIfAborted();
    this.progress = { step, done: BigInt(done), total: BigInt(total) };
    if (clock.monotonicMs() - this.#loggedMs < LOG_EVERY_MS) return;
    this.#loggedMs = clock.monotonicMs();
    log.info({ step, done, total }, 'fetching a snapshot');
  }
}
