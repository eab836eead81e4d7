// Headers and certificates that a light client must not believe (light-clients 3.2), from clumsy to
// what a third of the validators could sign together; and honest ones that it must.
import { sha256 } from '../../../../core/src/hash.js';
import { encodeHeader, type Header, headerHash } from '../../../../core/src/header.js';
import { faultyOf, quorumOf, sortById } from '../../../../core/src/validators.js';
import {
  encodeCertificate,
  PRECOMMIT,
  PREVOTE,
  type VoteSubject,
} from '../../../../core/src/vote.js';
import {
  believeHeader,
  type GivenHeader,
  type TrustedHeader,
} from '../../../../light/src/believe.js';
import { BEACONS, type Member, rootOf, signedBy } from './chain.js';
import { type Attempt, flipped, type Scene } from './forgery.js';

interface Moment {
  readonly trusted: TrustedHeader;
  readonly height: number;
  readonly head: Header;
  readonly set: readonly Member[];
  readonly given: GivenHeader;
}

/** A header that the client would believe: the next, or one that is far but well known. */
function momentOf({ chain, chance }: Scene): Moment {
  const from = chance.between(1, chain.headers.length - 2);
  const isNear = (height: number): boolean => chain.setOf(height) === chain.setOf(from + 1);
  const far = chance.between(from + 1, chain.headers.length - 1);
  const height = isNear(far) ? far : from + 1;
  const { head, bytes } = chain.at(height);
  const certificate = encodeCertificate(chain.commitOf(height));
  const set = chain.setOf(height);
  const given = { header: bytes, certificate, set, beaconListRoot: BEACONS };
  return { trusted: chain.trustedAt(from), height, head, set, given };
}

const believes = ({ options }: Scene, { trusted, head }: Moment, given: GivenHeader): boolean =>
  believeHeader(given, trusted, head.time, options).code === 'ok';

const placesOf = (set: readonly unknown[]): number[] => set.map((_, place) => place);

const commit = (head: Header): VoteSubject => ({
  step: PRECOMMIT,
  height: head.height,
  round: 0,
  blockHash: headerHash(encodeHeader(head)),
});

/** A header of a state in which the forger is rich. */
const lieOf = (head: Header, { chance }: Scene): Header => ({
  ...head,
  stateRoot: sha256(Uint8Array.of(chance.below(256), chance.below(256))),
});

/** With a certificate over `subject`, by some places of its set. */
const signed = (
  scene: Scene,
  { head, set, subject }: { head: Header; set: readonly Member[]; subject?: VoteSubject },
  places: readonly number[],
): GivenHeader => {
  const { chainId } = scene.chain;
  const certificate = signedBy({ chainId, set, subject: subject ?? commit(head) }, places);
  const bytes = { header: encodeHeader(head), certificate: encodeCertificate(certificate) };
  return { ...bytes, set, beaconListRoot: BEACONS };
};

/** The true header with a certificate over something else. */
const misSigned =
  (change: (subject: VoteSubject, scene: Scene) => VoteSubject): Attempt =>
  (scene) => {
    const moment = momentOf(scene);
    const { head, set } = moment;
    const subject = change(commit(head), scene);
    return believes(scene, moment, signed(scene, { head, set, subject }, placesOf(set)));
  };

const altered =
  (part: 'header' | 'certificate' | 'beaconListRoot'): Attempt =>
  (scene) => {
    const moment = momentOf(scene);
    const { given } = moment;
    return believes(scene, moment, { ...given, [part]: flipped(given[part], scene.chance) });
  };

export const HONEST_HEADERS: Readonly<Record<string, Attempt>> = {
  header: (scene) => {
    const moment = momentOf(scene);
    return believes(scene, moment, moment.given);
  },
  'header signed by a quorum and no more': (scene) => {
    const moment = momentOf(scene);
    const { head, set } = moment;
    const places = scene.chance.shuffle(placesOf(set)).slice(0, quorumOf(set.length));
    return believes(scene, moment, signed(scene, { head, set }, places));
  },
};

export const FORGED_HEADERS: Readonly<Record<string, Attempt>> = {
  'bit of a header': altered('header'),
  'bit of a certificate': altered('certificate'),
  'bit of the beacon keys': altered('beaconListRoot'),
  'false header with a true certificate': (scene) => {
    const moment = momentOf(scene);
    const header = encodeHeader(lieOf(moment.head, scene));
    return believes(scene, moment, { ...moment.given, header });
  },
  'false header signed by one too few': (scene) => {
    const moment = momentOf(scene);
    const { set } = moment;
    const places = scene.chance.shuffle(placesOf(set)).slice(0, quorumOf(set.length) - 1);
    const head = lieOf(moment.head, scene);
    return believes(scene, moment, signed(scene, { head, set }, places));
  },
  'validators that nobody elected, with a third of the true ones': (scene) => {
    const moment = momentOf(scene);
    const { trusted } = moment;
    const faulty = faultyOf(trusted.nextSet.length);
    const bought = scene.chance.shuffle(trusted.nextSet as readonly Member[]).slice(0, faulty);
    const set = sortById([...scene.strangers, ...bought]);
    const head = { ...lieOf(moment.head, scene), setRoot: rootOf(set), nextSetRoot: rootOf(set) };
    return believes(scene, moment, signed(scene, { head, set }, placesOf(set)));
  },
  'one true validator under many ids': (scene) => {
    const moment = momentOf(scene);
    const [one] = scene.chance.shuffle(moment.trusted.nextSet as readonly Member[]) as [Member];
    const set = sortById(scene.strangers.map(({ id }) => ({ ...one, id })));
    const head = { ...lieOf(moment.head, scene), setRoot: rootOf(set) };
    return believes(scene, moment, signed(scene, { head, set }, placesOf(set)));
  },
  'set that the header does not name': (scene) => {
    const moment = momentOf(scene);
    const head = lieOf(moment.head, scene);
    const given = signed(scene, { head, set: sortById(scene.strangers) }, [0]);
    return believes(scene, moment, given);
  },
  'prevotes for a commit': misSigned((subject) => ({ ...subject, step: PREVOTE })),
  'commit of another height': misSigned((subject) => ({ ...subject, height: subject.height + 1n })),
  'commit of another block': misSigned((subject, { chain, chance }) => ({
    ...subject,
    blockHash: chance.pick(chain.headers.slice(0, Number(subject.height) - 1)).hash,
  })),
};
