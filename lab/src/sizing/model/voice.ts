// Signs and sends what the machine of a simulated node asks for, as node/src/engine/outbound.ts
// does: every message goes from its signer to each peer, and nobody passes on that of another.
import { voteBytes } from '../../../../core/src/vote.js';
import type { Resend, SignOpen, SignProposal, SignVote } from '../../../../consensus/src/effect.js';
import type { Input } from '../../../../consensus/src/input.js';
import type { Snapshot } from '../../../../consensus/src/port.js';
import type { SizedBlock } from './chain.js';
import { DISK_MS, SIGNATURE_MS } from './costs.js';
import type { Said } from './frames.js';
import type { Station } from './station.js';

export class Voice {
  readonly #station: Station;
  /** The last at which this node has signed, and what it may have to repeat of it. */
  #height = 0n;
  readonly #proposals = new Map<number, Said>();
  #open: Said | undefined;
  /** Its lock is on the disk, and stands for the precommit (consensus 6.1a). */
  #isLockWritten = false;
  #status: { readonly of: string; readonly frame: Said } | undefined;

  constructor(station: Station) {
    this.#station = station;
  }

  #signs(height: bigint, diskMs: number): void {
    this.#station.work(SIGNATURE_MS + diskMs);
    if (height === this.#height) return;
    this.#height = height;
    this.#proposals.clear();
    this.#open = undefined;
  }

  /** This and the next two give what is fed back to the machine. */
  proposal(effect: SignProposal, block: SizedBlock): Input | undefined {
    const station = this.#station;
    this.#signs(effect.height, DISK_MS);
    const frame = station.frames.proposal(effect, block);
    this.#proposals.set(effect.round, frame);
    station.send(frame);
    station.send(station.frames.block(block));
    return frame.input;
  }

  vote({ step, height, round, blockHash }: SignVote): Input {
    const station = this.#station;
    const { chain } = station.run;
    this.#signs(height, this.#isLockWritten ? 0 : DISK_MS);
    this.#isLockWritten = false;
    const bytes = voteBytes(chain.id, { step, height, round, blockHash });
    const signature = chain.sign(station.index, height, bytes);
    const vote = { step, height, round, blockHash, validatorIndex: station.index, signature };
    station.send(station.frames.vote(vote));
    return { kind: 'vote', vote };
  }

  open(effect: SignOpen): Input | undefined {
    this.#signs(effect.height, 0);
    this.#open = this.#station.frames.open(effect);
    this.#station.send(this.#open);
    return this.#open.input;
  }

  lock(): void {
    this.#station.work(DISK_MS);
    this.#isLockWritten = true;
  }

  /** The status, then what was sent at this height (consensus 3.6c). */
  resend(effect: Resend, at: Snapshot): void {
    const station = this.#station;
    const { frames } = station;
    const to = effect.to === undefined ? undefined : Number(effect.to);
    const of = `${at.height} ${at.round} ${at.step} ${at.lockRound}`;
    if (this.#status?.of !== of) this.#status = { of, frame: frames.status(at, at.height - 1n) };
    station.send(this.#status.frame, to);
    if (effect.height !== this.#height) return;
    if (effect.open && this.#open !== undefined) station.send(this.#open, to);
    const proposal = effect.proposal && this.#proposals.get(effect.proposal.round);
    if (proposal !== undefined) station.send(proposal, to);
    for (const vote of effect.votes) station.send(frames.vote(vote), to);
    for (const { certificateKind, certificate } of effect.certificates)
      station.send(frames.certificate(certificateKind, certificate), to);
  }
}
