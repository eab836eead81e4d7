// Invites neighbours' machines (joining 5.1). What the operator calls a machine stays in the
// register, because it is often a person's name; the chain knows only a label such as machine-2.
import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { DAY_MS } from '../../../core/src/time.js';
import { toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import { asHash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { MACHINE_INVITATION } from '../../../core/src/joining.js';
import { NO_LISTEN } from '../../../core/src/peerAddress.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { keyFileOf, loadOptions } from '../../../node/src/config.js';
import { MachineInvitations } from '../../../node/src/machines/invitations.js';
import { accountsOf } from '../../../operator/src/connection/allPages.js';
import { createMachineLabel } from '../../../operator/src/governance/handOver.js';
import type { Office } from '../register/office.js';
import { defineMeta, type Register } from '../register/database.js';
import { readKeyInfo } from '../../../operator/src/keys/keyInfo.js';
import { bytesOf } from '../../../operator/src/signing/submit.js';
import { formatAddress, normaliseHost } from './hosts.js';

export const INVITATION_LIFE_MS = 7 * DAY_MS;
const MAX_OPEN_INVITATIONS = 20;

const invitedMachineSchema = z.object({
  label: z.string(),
  name: z.string(),
  /** The public half of the one-time key, in hex. */
  key: z.string(),
});
export type InvitedMachine = Readonly<z.infer<typeof invitedMachineSchema>>;
const META = defineMeta('machines', z.array(invitedMachineSchema));

export const listInvited = (register: Register): readonly InvitedMachine[] =>
  register.readMeta(META) ?? [];

/** By label: the label, which all machines and alerts use, with the operator's name beside it. */
export const mapMachineNames = (register: Register): ReadonlyMap<string, string> =>
  new Map(
    listInvited(register).map(({ label, name }) => [label, name ? `${label} (${name})` : label]),
  );

export const findOwnKey = (config: string): PublicKey =>
  readKeyInfo(keyFileOf(loadOptions(config))).publicKey as PublicKey;

const openStore = (config: string): MachineInvitations =>
  new MachineInvitations(loadOptions(config).dataDir);

/** When an invitation was last made, used or withdrawn; 0 if there never was one. */
export const findInvitationMs = (config: string): number => openStore(config).findChangeMs();

/** Those that have neither been used nor expired. */
export function listOpenInvitations({ config, register }: Office) {
  const store = openStore(config);
  return listInvited(register).flatMap(({ label, name, key }) => {
    const stored = store.find(key);
    const isOpen = stored && stored.usedBy === undefined && stored.expiresMs > register.now();
    return isOpen ? [{ label, name, expiresMs: stored.expiresMs }] : [];
  });
}

/** Where other machines probably reach the centre; the operator can correct it. */
export function suggestAddress({ config, publicUrl }: Office): { host: string; port: number } {
  const { listen, homes, console: site } = loadOptions(config);
  const ofPages = normaliseHost(new URL(publicUrl).hostname);
  const host = site?.url === undefined ? (homes.address?.split('/')[2] ?? '') : ofPages;
  return { host, port: listen === NO_LISTEN ? 0 : Number(listen.split('/').at(-1)) };
}

export interface NewMachine {
  readonly name: string;
  /** The name or IP address under which the machine reaches the centre. */
  readonly host: string;
  readonly port: number;
}

/** The secret is stored nowhere, so the text can be shown only once. */
export async function inviteMachine(office: Office, machine: NewMachine) {
  const { config, register, client } = office;
  const { listen, gossip } = loadOptions(config);
  if (listen === NO_LISTEN || gossip !== 'direct')
    throw new ExplainedError('CONFIG', explain('errors.neighbours.notListening'));
  const centre = { publicKey: findOwnKey(config), address: formatAddress(machine) };
  const chainId = asHash(bytesOf((await client.call('node_status', {})).chainId));
  // A register from a backup may lack machines that the chain has admitted since.
  const onChain = (await accountsOf(client)).map(({ organisation }) => organisation);
  if (listOpenInvitations(office).length >= MAX_OPEN_INVITATIONS)
    throw new ExplainedError(
      'TOO_LARGE',
      explain('errors.neighbours.tooManyInvitations', { max: MAX_OPEN_INVITATIONS }),
    );
  const secret = new Uint8Array(randomBytes(32));
  const key = toHex(publicKeyOf(secret));
  const expiresMs = register.now() + INVITATION_LIFE_MS;
  register.transact(() => {
    const invited = listInvited(register);
    const labels = [...onChain, ...invited.map(({ label }) => label)];
    const label = createMachineLabel(labels);
    register.writeMeta(META, [...invited, { label, name: machine.name, key }]);
    openStore(config).write(key, { label, expiresMs });
  });
  return { text: MACHINE_INVITATION.print({ chainId, centre, secret }), expiresMs };
}

/** Ends the invitation and forgets the name. The label is never given out again. */
export function forgetMachine({ config, register }: Office, label: string): void {
  register.transact(() => {
    const invited = listInvited(register);
    for (const one of invited) if (one.label === label) openStore(config).remove(one.key);
    const forget = (one: InvitedMachine) => (one.label === label ? { ...one, name: '' } : one);
    register.writeMeta(META, invited.map(forget));
  });
}

export function withdrawInvitation(office: Office, label: string): void {
  if (!listOpenInvitations(office).some((one) => one.label === label))
    throw new ExplainedError('NOT_FOUND', explain('errors.neighbours.invitationGone'));
  forgetMachine(office, label);
}
