// The phones of a household. The home listens in its network while there are any, or while one is
// waited for, and not otherwise. Decision 0031 says what a phone can know of the home, and the home
// of the phone.
import type { RequestListener } from 'node:http';
import type { Server } from 'node:https';
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { HomeEvents } from '../../../client/src/events.js';
import { createQuotas, type FindQuota } from '../../../rpc/src/server/memoryQuota.js';
import type { HomePaths } from '../folder/paths.js';
import { type Answer, portFor } from '../serve/listener.js';
import { ownAddresses, ownName } from './address.js';
import { PhoneBook } from './book.js';
import { fingerprintOf, type Identity, identityFor, watchCertificate } from './certificate.js';
import {
  createPhoneListener,
  type PairRequest,
  type PhoneDoorOptions,
  phoneServer,
} from './door.js';
import type { PhoneKeeper } from './methods.js';
import { Pairing } from './pairing.js';

/** This computer as others see it at home. */
export interface Network {
  /** Where it listens. */
  readonly host: string;
  /** Its addresses, the likeliest first. */
  readonly addresses: () => readonly string[];
  /** A name that stays when they change, if it has one. */
  readonly name: () => string | undefined;
}

const AT_HOME: Network = { host: '0.0.0.0', addresses: ownAddresses, name: ownName };

/** What a server needs to answer phones for the home. */
export interface PhoneRequests {
  readonly listener: RequestListener;
  isKnown(token: string): boolean;
  isPairing(): boolean;
}

/** The port of `busbar run`, so that a household has one address and one certificate. */
export interface SharedPort {
  /** `address` is https://HOST:PORT. Undefined if no other device can reach it. */
  locate(): { readonly address: string; readonly fingerprint: string } | undefined;
  attach(requests: PhoneRequests): void;
}

export interface PhonesOptions {
  /** With it, the home opens its own port only for phones that were paired there. */
  readonly sharedPort?: SharedPort | undefined;
  readonly paths: Pick<HomePaths, 'phones' | 'phonesKey'>;
  /** Hex: the page wants to know which chain it looks at. */
  readonly chainId: string;
  readonly answer: Answer;
  readonly events: Pick<HomeEvents, 'tell'>;
  readonly now?: () => number;
  /** Default: listens everywhere, for who is near. */
  readonly network?: Network;
}

/** The first port that is tried for a home; phones then know it by that port. */
const PHONE_PORT = 9443;

interface Opened {
  readonly server: Server;
  readonly port: number;
  identity: Identity;
}

export class Phones {
  readonly #options: PhonesOptions;
  readonly #now: () => number;
  readonly #network: Network;
  readonly #book: PhoneBook;
  readonly #pairing: Pairing;
  readonly #findQuota: FindQuota;
  #opening: Promise<Opened> | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: PhonesOptions) {
    this.#options = options;
    this.#now = options.now ?? Date.now;
    this.#network = options.network ?? AT_HOME;
    const { paths, events } = options;
    this.#book = new PhoneBook(paths.phones, () =>
      events.tell('warning', 'phones', `${paths.phones} is damaged: add your phones again`),
    );
    this.#pairing = new Pairing(this.#now);
    this.#findQuota = createQuotas((message) => events.tell('warning', 'phones', message));
    const door = this.#doorOptions;
    options.sharedPort?.attach({
      listener: createPhoneListener(door),
      isKnown: door.isKnown,
      isPairing: () => this.#pairing.open !== undefined,
    });
    if (this.#needsOwnPort) this.#open().catch(this.#sayClosed);
  }

  get #needsOwnPort(): boolean {
    const { phones, port } = this.#book;
    return phones.length > 0 && (this.#options.sharedPort === undefined || port !== null);
  }

  get #doorOptions(): PhoneDoorOptions {
    return {
      answer: this.#options.answer,
      name: this.#network.name(),
      isKnown: (token) => this.#book.owner(token, this.#now()) !== undefined,
      selectQuota: (token) =>
        this.#findQuota(`the phone ${this.#book.owner(token, this.#now())?.name}`),
      pair: (pair) => this.#pair(pair),
    };
  }

  /** What the page and the commands ask. */
  readonly keeper: PhoneKeeper = {
    my_phones: async () => ({
      phones: this.#book.phones.map(({ id, name, sinceMs, seenMs }) => ({
        ...{ id, name, since: String(sinceMs), seen: String(seenMs) },
      })),
      ...(await this.#reached()),
      until: this.#pairing.open === undefined ? null : String(this.#pairing.open.untilMs),
    }),
    my_phone_add: async () => {
      const { address, named, fingerprint } = await this.#prepare();
      const { code, untilMs } = this.#pairing.begin();
      this.#closeLater(untilMs - this.#now());
      return { code, until: String(untilMs), fingerprint, link: `${named}/#code=${code}`, address };
    },
    my_phone_remove: async ({ id }) => {
      const { name } = this.#book.remove(id);
      this.#options.events.tell(
        'news',
        'phones',
        `the phone ${name} was removed and no longer has access`,
      );
      this.#closeLater(0);
      return { name };
    },
  };

  async close(): Promise<void> {
    clearTimeout(this.#timer);
    const opened = await this.#opening?.catch(() => undefined);
    this.#opening = undefined;
    if (opened === undefined) return;
    opened.server.closeAllConnections();
    await new Promise((done) => opened.server.close(done));
  }

  /** Returns where a new phone pairs. Throws NOT_READY. */
  async #prepare(): Promise<{ address: string; named: string; fingerprint: string }> {
    const { sharedPort } = this.#options;
    const shared = sharedPort?.locate();
    if (shared !== undefined) return { ...shared, named: shared.address };
    const [typed] = this.#network.addresses();
    if (typed === undefined || sharedPort !== undefined)
      throw new ProtocolError(
        'NOT_READY',
        'this computer is not on a home network: connect it to your router, then try again',
        { missing: 'network' },
      );
    const opened = await this.#open();
    return {
      address: `https://${typed}:${opened.port}`,
      named: `https://${this.#network.name() ?? typed}:${opened.port}`,
      fingerprint: fingerprintOf(await this.#renew(opened, false)),
    };
  }

  /** Where phones find the home, and how they know it. */
  async #reached() {
    const shared = this.#options.sharedPort?.locate();
    if (shared !== undefined) return shared;
    const opened = await this.#opening?.catch(() => undefined);
    const host = this.#network.name() ?? this.#network.addresses()[0];
    if (opened === undefined || host === undefined) return { address: null, fingerprint: null };
    const { port, identity } = opened;
    return { address: `https://${host}:${port}`, fingerprint: fingerprintOf(identity) };
  }

  #open(): Promise<Opened> {
    this.#opening ??= this.#listen().catch((error) => {
      this.#opening = undefined;
      throw error;
    });
    return this.#opening;
  }

  async #listen(): Promise<Opened> {
    const identity = await this.#identity(true);
    const server = phoneServer(this.#doorOptions, identity);
    const wanted = this.#book.port;
    const port = await portFor(server, this.#network.host, wanted ?? PHONE_PORT);
    if (port === undefined)
      throw new ProtocolError('NOT_READY', 'the home could not open a port for phones: try again', {
        missing: 'port',
      });
    if (wanted !== port) this.#book.port = port;
    if (wanted !== null && wanted !== port)
      this.#options.events.tell(
        'warning',
        'phones',
        `another program is using port ${wanted}, where your phones expect this home: pair ` +
          'them again',
      );
    const opened = { server, port, identity };
    const watch = watchCertificate({
      read: () => opened.identity,
      now: this.#now,
      renew: () => this.#renew(opened, true),
      onError: this.#sayClosed,
    }).unref();
    server.once('close', () => clearInterval(watch));
    this.#closeLater(DAY_MS);
    return opened;
  }

  /**
   * Phones know the home by its name, or by its address where it has none. A new address alone is
   * no reason for a new certificate: the owners of phones would learn to accept any.
   */
  #identity(isKnown: boolean): Promise<Identity> {
    const { name, addresses } = this.#network;
    const names = [name(), addresses()[0]].filter((one) => one !== undefined);
    const { paths, events } = this.#options;
    const onReplaced = (details: string): void =>
      void events.tell('news', 'phones', `the certificate for phones was replaced: ${details}`);
    return identityFor(paths.phonesKey, { names, isKnown, nowMs: this.#now(), onReplaced });
  }

  async #renew(opened: Opened, isKnown: boolean): Promise<Identity> {
    const identity = await this.#identity(isKnown);
    if (identity.cert !== opened.identity.cert) opened.server.setSecureContext(identity);
    opened.identity = identity;
    return identity;
  }

  #pair({ code, name }: PairRequest): object {
    this.#pairing.take(code);
    const { phone, token } = this.#book.add(name, this.#now());
    this.#options.events.tell(
      'news',
      'phones',
      `the phone ${phone.name} is paired and can open this home's web UI`,
    );
    return { token, chain: this.#options.chainId, phone: phone.id };
  }

  /** Looks after a while whether anybody still needs the door, and the certificate is good. */
  #closeLater(afterMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#look().catch(this.#sayClosed), afterMs);
    this.#timer.unref();
  }

  async #look(): Promise<void> {
    const { open } = this.#pairing;
    if (open !== undefined) return this.#closeLater(open.untilMs - this.#now());
    if (!this.#needsOwnPort) return this.close();
    await this.#renew(await this.#open(), true);
    this.#closeLater(DAY_MS);
  }

  readonly #sayClosed = (error: unknown): void => {
    const why = error instanceof Error ? error.message : String(error);
    this.#options.events.tell('warning', 'phones', `phones cannot reach this home: ${why}`);
  };
}
