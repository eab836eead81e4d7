// Invitations for homes (joining 2): whoever invites makes the one-time keys, the node gets their
// public halves, and each household a text that nobody else may see.
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { publicKeyOf } from '../../../core/src/ed25519.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { INVITATION, MAX_INVITATION_NODES } from '../../../core/src/joining.js';
import type { ParamsOf, RpcClient } from './typedClient.js';

type Plan = ParamsOf<'home_invite'>['invitations'][number]['plan'];

/** For whom, and what is taken over when the home is admitted. */
export interface Invitee {
  readonly name: string;
  readonly plan: Plan;
}

export interface Invited {
  readonly number: string;
  readonly name: string;
  /** Of the invitation: whoever has it can join. */
  readonly text: string;
  /** UTC ms. */
  readonly expiresMs: number;
}

interface InviteOptions {
  readonly expiresMs: number;
  /** 32 bytes of chance for each. */
  readonly secrets: readonly Uint8Array[];
  /** Replaces the address that the responding node names for itself. */
  readonly address?: string | undefined;
}

const bytesOf = (hex: string): Uint8Array => fromHex(hex) as Uint8Array;

export async function invite(
  client: Pick<RpcClient, 'call'>,
  invitees: readonly Invitee[],
  { expiresMs, secrets, address: own }: InviteOptions,
): Promise<readonly Invited[]> {
  const { chainId, height, finalHash } = await client.call('node_status', {});
  const { numbers, nodes } = await client.call('home_invite', {
    expiresMs: String(expiresMs),
    invitations: invitees.map(({ name, plan }, i) => ({
      ...{ name, plan },
      publicKey: toHex(publicKeyOf(secrets[i] as Uint8Array)),
    })),
  });
  const common = {
    chainId: bytesOf(chainId) as Hash,
    checkpoint: { height: BigInt(height.final), hash: bytesOf(finalHash) as Hash },
    nodes: nodes.slice(0, MAX_INVITATION_NODES).map(({ publicKey, address }, i) => ({
      publicKey: bytesOf(publicKey) as PublicKey,
      address: i === 0 ? (own ?? address) : address,
    })),
    expiresMs: BigInt(expiresMs),
  };
  return invitees.map(({ name }, i) => ({
    number: numbers[i] ?? '',
    name,
    text: INVITATION.print({ ...common, secret: secrets[i] as Uint8Array }),
    expiresMs,
  }));
}

const LINE = 76;

/** What a household has to know before it joins (reliability D29). */
export const PRIVACY_NOTICE: readonly string[] = [
  'Before you join: where your data is stored depends on the market of your community.',
  '- In a sharing market, where you are invoiced afterwards, your meter number and readings go',
  '  only to the operator, who can erase them.',
  '- In any other market, all your readings and bills are stored on every node until they',
  '  expire, usually after 45 to 400 days. Anyone who runs a node can read them;',
  '  they cannot be deleted on request.',
  '  An older community may keep them, and your meter number, for good.',
];

/** What the household gets; `busbar home join` finds the invitation in it. */
export function invitationFile({ name, text, expiresMs }: Invited): string {
  const until = new Date(expiresMs).toISOString().slice(0, 10);
  const lines = [
    `Invitation for ${name.replace(/\p{Cc}/gu, ' ')}, until ${until}.`,
    'Anyone who has this file can join under this name, so keep it private.',
    'Open Busbar on the computer at home, choose "Join as a household", and drop this file there.',
    'In a terminal, run instead:  busbar home join THIS-FILE',
    '',
    ...PRIVACY_NOTICE,
    '',
    ...(text.match(new RegExp(`.{1,${LINE}}`, 'g')) ?? []),
  ];
  return `${lines.join('\n')}\n`;
}

/** For whom the file is; undefined: the text is that of a QR code, which does not say so. */
export const invitedIn = (file: string): string | undefined =>
  /^Invitation for (.+), until [0-9-]{10}\.\r?$/m.exec(file)?.[1]?.trim();

/** What that file may be called on any system. */
export function invitationName({ number, name }: Invited): string {
  const slug = name
    .normalize('NFC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 40);
  return `invitation-${number}-${slug}`;
}
