// What a node says of the port for homes: where homes reach it, who has an invitation, and how a
// home with a one-time key asks to join (joining 2, 3).
import { z } from 'zod';
import {
  type HomeInvitations,
  type HomeNodeView,
  joinRequest,
  type JoinRequest,
} from '../../../rpc/src/methods/invitationForm.js';
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type PublicKey, printAccount } from '../../../core/src/ids.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { isPlainNumber } from '../../../core/src/meterNumber.js';
import { supports } from '../../../core/src/rules.js';
import type { VerifySignature } from '../../../core/src/vote.js';
import type { Method, Methods } from '../../../rpc/src/server/method.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { KEYS } from '../../../state/src/schema.js';
import { MARKETS } from '../../../state/src/tables/chain.js';
import type { World } from '../../../state/src/world.js';
import { resolveName } from '../health/peerNames.js';
import { Invitations } from './invitations.js';
import { recordSeenHeights } from '../backup/seenHeights.js';

export interface HomePortOptions {
  readonly name: string;
  readonly dataDir: string;
  readonly genesis: Genesis;
  readonly publicKey: PublicKey;
  /** Where the port was asked to listen. */
  readonly listen: string;
  /** By which homes reach the port; undefined: it follows from where the node listens. */
  readonly address: string | undefined;
  /** Where other nodes reach this one, if that is known. */
  readonly peerAddress: string | undefined;
  /** Other nodes that serve homes. */
  readonly others: () => readonly HomeNodeView[];
  /** The newest final state. */
  readonly world: () => World;
  /** The rules version in force; that of the genesis file unless given. */
  readonly version?: () => number;
  /** Of signatures; pure JavaScript unless given. */
  readonly verify?: VerifySignature;
}

/** Hosts that stand for every address of a machine. */
const EVERYWHERE = /^\/(ip4\/0\.0\.0\.0|ip6\/::)\//;

export class HomePort implements HomeInvitations {
  readonly invitations: Invitations;
  readonly #options: HomePortOptions;
  #listening = '';

  constructor(options: HomePortOptions) {
    this.#options = options;
    const { dataDir, genesis, verify } = options;
    this.invitations = new Invitations({ dataDir, chainId: genesis.chainId, verify });
  }

  /** Where the port is, once it is open. */
  opened(address: string): void {
    this.#listening = address;
  }

  nodes(): readonly HomeNodeView[] {
    const world = this.#options.world();
    return [this.own(), ...this.#options.others()].map((node) => ({
      ...node,
      name: resolveName(world, node.publicKey as PublicKey, node.name),
    }));
  }

  /** Throws CONFIG. */
  own(): HomeNodeView {
    const { name, publicKey } = this.#options;
    return { name, publicKey, address: this.#address() };
  }

  #address(): string {
    const { address, listen, peerAddress } = this.#options;
    if (address !== undefined) return address;
    // Once it is open, it names one of the addresses of the machine.
    if (!EVERYWHERE.test(listen)) return this.#listening;
    const host = /^(\/[^/]+\/[^/]+)\/tcp\//.exec(peerAddress ?? '')?.[1];
    if (host === undefined || EVERYWHERE.test(`${host}/`))
      throw new ProtocolError(
        'CONFIG',
        'this node does not know the address at which homes can reach it. Set homes.address in ' +
          'its node.toml, for example to /dns4/node.example/tcp/9200, and restart it',
        { option: 'homes.address' },
      );
    return `${host}/tcp/${this.#listening.split('/').at(-1)}`;
  }

  invite: HomeInvitations['invite'] = (invitations, expiresMs) =>
    this.invitations.invite(invitations, expiresMs);
  list: HomeInvitations['list'] = () => this.invitations.list();
  withdraw: HomeInvitations['withdraw'] = (number) => this.invitations.withdraw(number);

  /** A home has come with its own key. */
  arrived(home: PublicKey): void {
    const world = this.#options.world();
    const isOnChain = (key: Uint8Array): boolean => world.get(KEYS, key as PublicKey) !== undefined;
    this.invitations.settle(home, isOnChain);
  }

  /** During a restore, these methods record which blocks the homes have seen. */
  recordHeights(methods: Methods): Methods {
    return recordSeenHeights(methods, this.#options.dataDir);
  }

  /** What a one-time key may call. */
  guestMethods(invitation: string): Readonly<Record<string, Method>> {
    const key = fromHex(invitation) as PublicKey;
    return {
      community: { scope: 'read', params: z.strictObject({}), call: () => this.#describe() },
      join: {
        scope: 'trade',
        params: joinRequest,
        call: (_, params) => this.#join(key, params as JoinRequest),
      },
    };
  }

  /** What a household must know before it sends its meter number. */
  #describe(): { readonly name: string; readonly storesReadings: boolean } {
    const markets = this.#options.world().entries(MARKETS);
    const storesReadings = markets.some(({ value }) => takesMeters(value));
    return { name: this.#options.genesis.name, storesReadings };
  }

  #join(key: PublicKey, request: JoinRequest) {
    const { wallStartMs, chainStartMs, rate, demo } = this.#options.genesis;
    const version = this.#options.version?.() ?? this.#options.genesis.format;
    if (!isPlainNumber(request.number) && !supports(version, 'bindHashedMeter'))
      throw new ProtocolError(
        'NOT_SUPPORTED',
        `this chain follows version ${version} of the rules, whose meter numbers have at most 12 ` +
          'digits and no letters. Ask the operator to upgrade the chain: busbar upgrade --help',
      );
    const { number } = this.invitations.join(key, request);
    const world = this.#options.world();
    const home = world.get(KEYS, request.home as PublicKey);
    const isComplete = home && world.get(KEYS, request.meter as PublicKey);
    return {
      number: BigInt(number),
      /** Set once home and meter are on the chain: the home goes on with its own key. */
      account: isComplete ? printAccount(home.account) : null,
      clock: { wallStartMs, chainStartMs, rate: BigInt(rate) },
      demo,
    };
  }
}
