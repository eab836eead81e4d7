// A node without blocks gets the newest state from its peers (consensus 8.2f), before it starts: it
// connects with its own key, and asks one after the other until one gives what can be believed.
import { rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { PublicKey } from '../../../core/src/ids.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { peersOf } from '../query/answering.js';
import { keyFileOf, type NodeOptions } from '../config.js';
import { makeDirectory } from '../directory.js';
import { openLinks } from '../net/links.js';
import { createLibp2pTransport } from '../net/libp2p/adapter.js';
import { peerNames } from '../health/peerNames.js';
import type { Links } from '../ports.js';
import { readKeyFile } from '../signer/keyfile.js';
import { checkWithoutBlocks } from './folder.js';
import { readMessage, snapshotAnswer, snapshotRequest } from '../net/wire.js';

export interface FetchNeeds<T> {
  readonly options: NodeOptions;
  readonly genesis: Genesis;
  readonly password: string | undefined;
  /** Checks the whole file, and begins with it. */
  readonly take: (file: string) => Promise<T>;
  readonly onRefused: (peer: string, why: string) => void;
  readonly onPiece: (bytes: number, size: number) => void;
}

/** Until somebody is connected, and between two questions while a node makes its file, ms. */
const CONNECT_MS = 15_000;
const AGAIN_MS = 1000;
/** A large state takes a busy machine minutes, ms. */
const MAKING_MS = 900_000;
const FILE = 'fetched-snapshot';

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Throws PEER_REFUSED where no peer gave one, KEY_FILE, CONFIG, and what only `take` knows. */
export async function fetchFromPeers<T>(needs: FetchNeeds<T>): Promise<T> {
  const { options, genesis, take, onRefused } = needs;
  makeDirectory(options.dataDir);
  // Two processes that connect with one key would look like a node that signs twice.
  await checkWithoutBlocks(options.dataDir);
  const file = join(options.dataDir, FILE);
  const links = await connect(needs);
  const nameOf = peerNames(genesis);
  try {
    const asked = new Set<string>();
    for (const end = performance.now() + CONNECT_MS; ; ) {
      const peer = links.connected().find((key) => !asked.has(toHex(key)));
      if (peer === undefined && performance.now() > end) break;
      if (peer === undefined) {
        await pause(AGAIN_MS / 5);
        continue;
      }
      asked.add(toHex(peer));
      try {
        await fetchFrom(links, peer, { ...needs, file });
        return await take(file);
      } catch (error) {
        if (!(error instanceof ProtocolError) || !OF_PEER.has(error.code)) throw error;
        onRefused(nameOf(toHex(peer)), `${error.code}: ${error.message}`);
      }
    }
    throw new ProtocolError(
      'PEER_REFUSED',
      'no peer supplied a snapshot: check that the other nodes are connected and run this version',
    );
  } finally {
    rmSync(file, { force: true });
    await links.close();
  }
}

/** Failures that are the fault of one peer: the next one is asked. */
const OF_PEER: ReadonlySet<string> = new Set([
  ...['PEER_REFUSED', 'WIRE_FORMAT', 'WIRE_LIMIT'],
  ...['BAD_PROOF', 'FILE_FORMAT', 'NO_QUORUM', 'BAD_SIGNATURE', 'WRONG_CHAIN', 'CONFLICT'],
]);

async function connect<T>({ options, genesis, password }: FetchNeeds<T>) {
  const allowPlain = options.keys.allowPlain && genesis.demo;
  const open = { allowPlain, ...(password === undefined ? {} : { password }) };
  const seed = readKeyFile(keyFileOf(options), open).secret;
  const own = (options.peers ?? []).map(({ publicKey, address }) => ({ key: publicKey, address }));
  const peers = peersOf({ genesis, peers: own });
  const members = [...genesis.centres, ...genesis.validators].map((one) => one.publicKey);
  // Validators may all have changed since genesis: then the operator names one of today.
  const named = peers.map(({ key }) => fromHex(key) as PublicKey);
  return openLinks(
    {
      admitted: [...members, ...named],
      peers,
      create: (handlers) =>
        createLibp2pTransport({
          ...{ seed, listen: options.listen, members: members.map(toHex), handlers },
        }),
    },
    {
      onFrame: () => true,
      onTxs: () => 'ignore',
      onRequest: () => new Uint8Array(0),
      onConnected: () => undefined,
    },
  );
}

async function fetchFrom<T>(
  links: Pick<Links, 'request'>,
  peer: PublicKey,
  { file, onPiece }: FetchNeeds<T> & { readonly file: string },
): Promise<void> {
  const started = performance.now();
  const out = await open(file, 'w', 0o600);
  try {
    let done = 0;
    let height = 0n;
    for (;;) {
      const question = encode(snapshotRequest, { what: 'snapshot', from: BigInt(done) });
      const answer = readMessage(snapshotAnswer, await links.request(peer, question));
      if (answer === undefined)
        throw refused('the peer has no snapshot to offer, or runs an older version');
      if (height !== 0n && answer.height !== height)
        throw refused('the peer switched to a different snapshot during the download');
      if (answer.height === 0n) {
        if (performance.now() - started > MAKING_MS)
          throw refused('the peer did not finish its snapshot in time');
        await pause(AGAIN_MS);
        continue;
      }
      height = answer.height;
      await out.writeFile(answer.piece);
      done += answer.piece.length;
      onPiece(done, Number(answer.size));
      if (done >= Number(answer.size)) return;
      if (answer.piece.length === 0) throw refused("the peer's snapshot is truncated");
    }
  } finally {
    await out.close();
  }
}

const refused = (why: string): ProtocolError => new ProtocolError('PEER_REFUSED', why);
