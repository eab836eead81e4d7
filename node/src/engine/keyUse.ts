// Looks for signatures of this node's key that another process made (consensus 8.3). Peers keep one
// link per key, and two nodes of one key do not talk to each other: each sees the other only in
// what third nodes pass on, which is certificates and final blocks, seldom a single vote.
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import type { Validator } from '../../../core/src/validators.js';
import {
  type Certificate,
  PREVOTE,
  signersOf,
  type VerifySignature,
  type VoteStep,
  type VoteSubject,
  voteBytes,
} from '../../../core/src/vote.js';
import type { Executor } from './executor.js';
import { placeOf } from './height.js';
import type { Log } from '../ports.js';
import type { Signed } from '../signer/keyWatch.js';
import type { Signer } from '../signer/signer.js';
import type { FinalBlock } from '../../../rpc/src/methods/view.js';

export interface KeyUseNeeds {
  readonly signer: Signer;
  readonly executor: Pick<Executor, 'at'>;
  readonly chainId: Hash;
  readonly log: Log;
  readonly signatures: { readonly verify: VerifySignature };
  /** Who votes at a height near the one under way. */
  readonly set: (height: bigint) => readonly Validator[];
  /** The height that was final when this process came; undefined: nobody has said yet. */
  readonly decidedBefore: () => bigint | undefined;
  /** This process is the newer of the two: it must not sign any more. */
  readonly onNewer: (error: ProtocolError) => void;
}

/** Heights above a final one that may have been signed by then (consensus 8.4). */
const UNDER_WAY = 2n;
/**
 * So many more heights pass without a signature: who still runs signs there, and is seen before
 * this process signs beside it. A certificate may lack one of the others, three in a row hardly do.
 */
const LOOKING = 3n;

const signedOf = ({ height, round, step, blockHash }: VoteSubject): Signed => ({
  height,
  round,
  step: step === PREVOTE ? 'prevote' : 'precommit',
  blockHash,
});

const inUse = (): ProtocolError =>
  new ProtocolError('KEY_IN_USE', "another process is signing with this node's key");

export class KeyUse {
  readonly #needs: KeyUseNeeds;

  constructor(needs: KeyUseNeeds) {
    this.#needs = needs;
  }

  /** A vote of the own key, its signature verified. */
  vote(vote: VoteSubject): void {
    this.#look(signedOf(vote));
  }

  /** Any certificate that came; its signatures may not have been verified. */
  certificate(certificate: Certificate): void {
    const { signer, chainId, signatures, set } = this.#needs;
    const validators = set(certificate.height);
    const place = placeOf(validators, signer.publicKey);
    if (place === undefined) return;
    const at = signersOf(certificate, validators.length)?.indexOf(place) ?? -1;
    const signature = certificate.signatures[at];
    if (signature === undefined) return;
    const { height, round, blockHash } = certificate;
    const vote = { height, round, blockHash, step: certificate.step as VoteStep };
    // Mostly it is an own one: only a strange one is worth the look at its signature.
    if (!signer.watch.isForeign(signedOf(vote))) return;
    if (signatures.verify(signer.publicKey, voteBytes(chainId, vote), signature)) this.vote(vote);
  }

  /** Its proposer has signed it, or no validator would have voted for it. */
  final({ block, certificate }: Pick<FinalBlock, 'block' | 'certificate'>): void {
    this.certificate(certificate);
    const { height, round, proposer } = block.head;
    if (!equalBytes(proposer, this.#needs.signer.publicKey)) return;
    this.#look({ height, round, step: 'proposal', blockHash: block.hash });
  }

  /** Another process has answered with this key, and was there before. */
  proven(): void {
    const { signer, log, onNewer } = this.#needs;
    signer.watch.yield();
    const error = inUse();
    log.error({ code: error.code }, error.message);
    onNewer(error);
  }

  /** A newer process looked whether somebody has this key: it will sign nothing. */
  heard(): void {
    const { signer, executor } = this.#needs;
    signer.watch.heard(executor.at.parent.height);
  }

  /**
   * The signature may be older than this process: of a node that was moved, its folder copied
   * before it was stopped. Then nobody else runs, but the sign-state lacks what was signed last.
   */
  #distrust(mayBeOld: bigint): void {
    const { signer, log } = this.#needs;
    if (signer.last !== undefined && signer.last.height > mayBeOld) return;
    const height = mayBeOld + LOOKING;
    log.warn(
      { height: `${height}` },
      'the sign-state is older than the chain: signing only at later heights',
    );
    signer.found(height);
    signer.watch.founded(mayBeOld);
  }

  #look(seen: Signed): void {
    const { signer, log, onNewer, decidedBefore } = this.#needs;
    if (!signer.watch.isForeign(seen)) return;
    // Before enough have told how far they were, any signature may be an old one.
    const mayBeOld = (decidedBefore() ?? seen.height) + UNDER_WAY;
    if (seen.height <= mayBeOld) return this.#distrust(mayBeOld);
    const before = signer.watch.tell(seen.height);
    const isNewer = signer.watch.note(seen);
    const now = isNewer ? 'newer' : 'older';
    if (now === before) return;
    const error = inUse();
    const { height, round, step } = seen;
    log.error({ code: error.code, height: `${height}`, round, step }, error.message);
    if (isNewer) onNewer(error);
  }
}
