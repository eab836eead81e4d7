// A centre admits the machine that presents an invitation as a full node (joining 5.2).
import type { ChainMs } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import { checkKey } from '../../../core/src/ed25519.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { type MachineAnswer, machineAnswer, machineRequest } from '../../../core/src/joining.js';
import { KEYS } from '../../../state/src/schema.js';
import { OwnTxs } from '../conduct/ownTx.js';
import type { Guests } from '../net/transport.js';
import { readMessage } from '../net/wire.js';
import type { NodeParts } from '../parts.js';
import { MachineInvitations } from './invitations.js';

export class MachineAdmission implements Guests {
  readonly #invitations: MachineInvitations;
  readonly #readGenesis: (() => string) | undefined;
  #node: { readonly parts: NodeParts; readonly ownTxs: OwnTxs } | undefined;

  constructor(dataDir: string, readGenesis: (() => string) | undefined) {
    this.#invitations = new MachineInvitations(dataDir);
    this.#readGenesis = readGenesis;
  }

  /** The port opens before the node's parts exist; until then, guests are told to wait. */
  attach(parts: NodeParts): void {
    const submit = (bytes: Uint8Array) => parts.intake.submit(bytes);
    this.#node = { parts, ownTxs: new OwnTxs({ ...parts, log: parts.options.log, submit }) };
  }

  isInvited(guest: string): boolean {
    return this.#invitations.find(guest) !== undefined;
  }

  async answer(guest: string, bytes: Uint8Array): Promise<Uint8Array> {
    const key = readMessage(machineRequest, bytes)?.publicKey;
    const status = key === undefined ? 'refused' : await this.#admit(guest, key);
    const genesis = status === 'admitted' ? (this.#readGenesis?.() ?? '') : '';
    return encode(machineAnswer, { status, genesis: new TextEncoder().encode(genesis) });
  }

  async #admit(guest: string, publicKey: PublicKey): Promise<MachineAnswer['status']> {
    if (this.#node === undefined) return 'waiting';
    const invitation = this.#invitations.find(guest);
    if (invitation === undefined) return 'expired';
    const { label, expiresMs, usedBy } = invitation;
    const key = toHex(publicKey);
    if (usedBy !== undefined && usedBy !== key) return 'used';
    const hasAccount = this.#node.parts.executor.world().get(KEYS, publicKey) !== undefined;
    if (hasAccount) return usedBy === undefined ? 'refused' : 'admitted';
    if (expiresMs <= Date.now()) return 'expired';
    // The console has seen the one-time key, so that key must never become a node's.
    if (key === guest || !checkKey(publicKey)) return 'refused';
    if (usedBy === undefined) this.#invitations.write(guest, { ...invitation, usedBy: key });
    await this.#node.ownTxs.send('admit', {
      market: '',
      publicKey,
      role: 'full',
      organisation: label,
      node: '',
      green: false,
      pMaxImportW: 0n,
      pMaxExportW: 0n,
      expiresMs: 0n as ChainMs,
      commitment: undefined,
    });
    return 'waiting';
  }
}
