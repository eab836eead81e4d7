// Gathers the readings of a gateway's meters into `readings` transactions (meters-and-grid
// "Readings of many meters"). A reading is offered here once. If the chain does not have it
// afterwards, its forwarder sends it alone, and so learns why.
import { setTimeout as pause } from 'node:timers/promises';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { ChainMs, WattHour } from '../../../core/src/amount.js';
import { compareBytes } from '../../../core/src/bytes.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { countReadingsThatFit, type KeyHolder } from '../../../core/src/meters.js';
import type { Registers } from '../../../client/src/agent/past.js';
import { computeSequence, type Wallet, type Window } from '../../../client/src/agent/wallet.js';

/** A bound meter of the gateway. */
export interface Member {
  /** Place in the gateway's file. The first signs for all, so a restart changes no appointment. */
  readonly place: number;
  readonly publicKey: PublicKey;
  readonly keyHolder: KeyHolder;
  readonly wallet: Pick<Wallet, 'id' | 'sign'>;
}

export interface Offer {
  readonly member: Member;
  readonly registers: Registers;
  readonly window: Window;
  readonly maxTxBytes: number;
  /** How long it may wait for the readings of other meters, wall ms. */
  readonly waitMs: number;
  /** Wall ms between two questions to the node. */
  readonly turnMs: number;
}

interface Batch {
  readonly offers: Offer[];
  readonly sendNow: () => void;
  readonly done: Promise<void>;
}

/** The meters with one key holder. */
interface Group {
  readonly members: Map<number, Member>;
  /** The first that is fit to sign. */
  signer: Member | undefined;
}

/** For a batch of several meters, these codes say that its key cannot sign for the others. */
const UNFIT_SIGNER = new Set(['BAD_SIGNATURE', 'SUSPENDED', 'NO_GATEWAY', 'METER_ENDED']);

export class Batcher {
  readonly #client: Pick<RpcClient, 'call'>;
  readonly #groups = new Map<KeyHolder, Group>();
  /** By place: the place of the key that the chain is known to have as its gateway. */
  readonly #appointed = new Map<number, number>();
  readonly #unfit = new Set<number>();
  readonly #gathering = new Map<string, Batch>();
  #isClosed = false;

  constructor(client: Pick<RpcClient, 'call'>) {
    this.#client = client;
  }

  /** Adds a meter, or renews what is known of it. */
  join(member: Member): void {
    const { place, keyHolder } = member;
    for (const [holder, other] of this.#groups)
      if (holder !== keyHolder && other.members.delete(place) && other.signer?.place === place)
        this.#chooseSigner(other);
    const group = this.#groups.get(keyHolder) ?? { members: new Map(), signer: undefined };
    this.#groups.set(keyHolder, group);
    group.members.set(place, member);
    this.#considerSigner(group, member);
  }

  #considerSigner(group: Group, member: Member): void {
    const isFirst = member.place <= (group.signer?.place ?? member.place);
    if (isFirst && !this.#unfit.has(member.place)) group.signer = member;
  }

  #chooseSigner(group: Group): void {
    group.signer = undefined;
    for (const member of group.members.values()) this.#considerSigner(group, member);
  }

  /** A reading was not taken: its meter's appointment is checked again before the next one. */
  doubt({ place }: Member): void {
    this.#appointed.delete(place);
  }

  /** Sends nothing more, and ends all waiting. */
  close(): void {
    this.#isClosed = true;
    for (const batch of this.#gathering.values()) batch.sendNow();
  }

  /**
   * Resolves when the reading's transaction is final or given up; false: it has to go alone.
   * Throws ProtocolError where the node does not answer.
   */
  async carry(offer: Offer): Promise<boolean> {
    const { keyHolder } = offer.member;
    const group = this.#groups.get(keyHolder);
    if (keyHolder === 'home' || group?.signer === undefined || group.members.size < 2) return false;
    const { members, signer } = group;
    if (!(await this.#appoint(offer, signer)) || this.#isClosed) return false;
    const name = `${signer.place}/${offer.registers.endMs}`;
    const batch = this.#gathering.get(name) ?? this.#open(name, signer, offer);
    batch.offers.push(offer);
    if (batch.offers.length >= Math.min(members.size, countReadingsThatFit(offer.maxTxBytes)))
      batch.sendNow();
    await batch.done;
    return true;
  }

  /** Whether the signer is the meter's gateway already; if not, it is for the next reading. */
  async #appoint({ member, window }: Offer, signer: Member): Promise<boolean> {
    const { place, wallet } = member;
    if (place === signer.place || this.#appointed.get(place) === signer.place) return true;
    const body = { market: '', gatewayKey: signer.publicKey };
    const { bytes } = wallet.sign({ kind: 'appointGateway', body, name: '' }, window);
    const { code } = await this.#client.call('tx_submit', { bytes });
    if (code === 'GATEWAY_APPOINTED') this.#appointed.set(place, signer.place);
    return code === 'GATEWAY_APPOINTED';
  }

  #open(name: string, signer: Member, first: Offer): Batch {
    const offers: Offer[] = [];
    let onGathered = (): void => undefined;
    const gathered = new Promise<void>((resolve) => {
      onGathered = resolve;
    });
    const sendNow = (): void => {
      clearTimeout(timer);
      this.#gathering.delete(name);
      onGathered();
    };
    const timer = setTimeout(sendNow, first.waitMs);
    const batch = { offers, sendNow, done: gathered.then(() => this.#send(signer, first, offers)) };
    this.#gathering.set(name, batch);
    return batch;
  }

  async #send(signer: Member, first: Offer, offers: readonly Offer[]): Promise<void> {
    if (this.#isClosed) return;
    const { endMs } = first.registers;
    const rows = offers.toSorted((a, b) => compareBytes(a.member.wallet.id, b.member.wallet.id));
    const body = {
      market: '',
      endMs: BigInt(endMs) as ChainMs,
      sequence: computeSequence(endMs),
      meters: rows.map(({ member }) => member.wallet.id),
      importWh: rows.map(({ registers }) => registers.importWh as WattHour),
      exportWh: rows.map(({ registers }) => registers.exportWh as WattHour),
    };
    const { window } = offers.at(-1) ?? first;
    const { id, bytes } = signer.wallet.sign({ kind: 'readings', body, name: `${endMs}` }, window);
    const { status, code = '' } = await this.#client.call('tx_submit', { bytes });
    if (offers.length > 1 && UNFIT_SIGNER.has(code)) {
      this.#unfit.add(signer.place);
      for (const group of this.#groups.values()) this.#chooseSigner(group);
    }
    let isWaiting = status !== 'rejected';
    while (isWaiting && !this.#isClosed) {
      await pause(first.turnMs);
      const found = await this.#client.call('tx_get', { id });
      isWaiting = found.status === 'pending' || found.status === 'confirmed';
    }
  }
}
