// Connects what a node knows about the other machines with its transport and its peers' requests.
import { present } from '../../../core/src/assert.js';
import type { NetworkView } from '../../../rpc/src/methods/networkForm.js';
import { MetPeers } from '../net/metPeers.js';
import type { PeerAddress, PeerInfo, Transport } from '../net/transport.js';
import type { PeerEvents, RunningParts } from '../parts.js';
import type { Log } from '../ports.js';
import { MachineDirectory } from './directory.js';
import { RulesReports } from './rulesReports.js';
import { NetworkSurvey } from './survey.js';

export interface MeshOptions {
  readonly dataDir: string;
  readonly address?: string | undefined;
  readonly log: Log;
}

export class Mesh {
  readonly directory: MachineDirectory;
  readonly #named: readonly PeerAddress[];
  readonly #met: MetPeers;
  #transport: Transport | undefined;
  #survey: NetworkSurvey | undefined;
  #rules: RulesReports | undefined;

  /** `named`: the peers of the genesis file and the options. */
  constructor({ dataDir, address, log }: MeshOptions, named: readonly PeerAddress[]) {
    this.#named = named;
    this.#met = new MetPeers(dataDir, named, log);
    this.directory = new MachineDirectory({
      address,
      onAddress: (peer, isOwnWord) => {
        if (isOwnWord) this.#met.remember(peer);
        this.#transport?.hear(peer);
      },
    });
  }

  /** Whom the node dials when it starts. */
  listPeers(): readonly PeerAddress[] {
    return [...this.#named, ...this.#met.all];
  }

  noteConnected(peer: PeerInfo): void {
    this.#met.note(peer);
    this.directory.noteConnected(peer.key);
    this.#rules?.noteConnected();
  }

  /** Returns the same events, with answers to the requests about machines. */
  beside<T extends Pick<PeerEvents, 'onRequest'>>(events: T): T {
    const onRequest: PeerEvents['onRequest'] = (peer, bytes) =>
      this.directory.answer(bytes) ??
      this.#survey?.answer(bytes) ??
      this.#rules?.answer(peer, bytes) ??
      events.onRequest(peer, bytes);
    return { ...events, onRequest };
  }

  attach(parts: RunningParts, transport: Transport): void {
    const { directory } = this;
    this.#transport = transport;
    this.#survey = new NetworkSurvey({ parts, transport, directory, named: this.#named });
    this.#rules = new RulesReports(parts);
  }

  get rules(): RulesReports {
    return present(this.#rules, 'the node has started');
  }

  survey(): Promise<NetworkView> {
    return present(this.#survey, 'the node has started').run();
  }
}
