// Where this node found validators whom neither the genesis file nor its options name (consensus
// 1.4a): those that came later. After a power cut in the whole street they find each other again.
import { join } from 'node:path';
import { isPeerAddress } from '../../../core/src/peerAddress.js';
import { fromHex } from '../../../core/src/bytes.js';
import { MAX_PEERS } from '../../../core/src/limits.js';
import { swapText } from '../../../platform/src/directory.js';
import type { PeerAddress, PeerInfo } from './transport.js';
import type { Log } from '../ports.js';
import { readTextFile } from '../../../platform/src/textFile.js';

/** Parts of an address such as /ip4/10.0.0.1/tcp/9000, without the key that may follow. */
const PLACE_PARTS = 5;

/** What the file says; one that is not there or damaged says nothing. */
function peersIn(file: string): readonly PeerAddress[] {
  try {
    const lines = readTextFile(file).split('\n').slice(0, MAX_PEERS);
    return lines.flatMap((line) => {
      const [key = '', address = ''] = line.split(' ');
      return fromHex(key, 32) !== undefined && isPeerAddress(address) ? [{ key, address }] : [];
    });
  } catch {
    return [];
  }
}

export const MET_PEERS_FILE = 'met-peers';

export class MetPeers {
  readonly #file: string;
  readonly #log: Pick<Log, 'warn'>;
  readonly #named: ReadonlySet<string>;
  #met: readonly PeerAddress[];

  /** `named`: whom the node looks for anyway. */
  constructor(dataDir: string, named: readonly PeerAddress[], log: Pick<Log, 'warn'>) {
    this.#file = join(dataDir, MET_PEERS_FILE);
    this.#log = log;
    this.#named = new Set(named.map(({ key }) => key));
    this.#met = peersIn(this.#file).filter(({ key }) => !this.#named.has(key));
  }

  get all(): readonly PeerAddress[] {
    return this.#met;
  }

  /** A link stands. Who dialled knows where the other one listens. */
  note({ key, address: dialled, direction, isRelayed }: PeerInfo): void {
    const address = dialled.split('/').slice(0, PLACE_PARTS).join('/');
    if (direction === 'outbound' && !isRelayed) this.remember({ key, address });
  }

  remember({ key, address }: PeerAddress): void {
    if (this.#named.has(key) || !isPeerAddress(address)) return;
    if (this.#met.some((peer) => peer.key === key && peer.address === address)) return;
    const others = this.#met.filter((peer) => peer.key !== key);
    this.#met = [{ key, address }, ...others].slice(0, MAX_PEERS);
    const text = this.#met.map((peer) => `${peer.key} ${peer.address}\n`).join('');
    try {
      swapText(this.#file, text);
    } catch (cause) {
      this.#log.warn({ error: String(cause) }, "could not save a validator's address");
    }
  }
}
