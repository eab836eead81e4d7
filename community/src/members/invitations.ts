// Invites households, and lists those that wait for admission (joining 2 to 4).
import { randomBytes } from 'node:crypto';
import { ProtocolError } from '../../../core/src/errors.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { isPlainNumber } from '../../../core/src/meterNumber.js';
import { DAY_MS } from '../../../core/src/time.js';
import { type Invited, invite } from '../../../rpc/src/client/inviting.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { moneyIn } from '../../../operator/src/arguments.js';
import { type Parameters, scaleOf } from '../../../operator/src/connection/client.js';
import type { Office } from '../register/office.js';
import { bytesOf } from '../../../operator/src/signing/submit.js';
import { digitsOf, OLD_MS } from './admitHome.js';
import { requireHashedNumbers } from './chainNumber.js';
import type { Member as Invitee } from './memberFile.js';
import { listMembers } from '../register/members.js';
import { normaliseName } from '../register/normaliseName.js';

const SECRET_BYTES = 32;

/** Refuses now what would be refused at the admission. */
export function checkInvitee(invitee: Invitee, parameters: Parameters): Invitee {
  const { name, market, money, number } = invitee;
  if (number !== undefined && !isPlainNumber(number)) requireHashedNumbers(parameters, number);
  if (money !== undefined) moneyIn(money, scaleOf(parameters), `${name}: money`);
  if (market === undefined) return invitee;
  const ids = parameters.markets.map(({ id }) => id);
  const found = ids.find((id) => id.toLowerCase() === market.toLowerCase());
  if (found !== undefined) return { ...invitee, market: found };
  throw new ProtocolError(
    'UNKNOWN_MARKET',
    `${name}: there is no market ${market}; the markets are ${ids.join(', ')}`,
  );
}

export function inviteHomes(
  client: RpcClient,
  invitees: readonly Invitee[],
  { days, address }: { readonly days: number; readonly address?: string | undefined },
): Promise<readonly Invited[]> {
  const plans = invitees.map(({ name, maxImportW, maxExportW, ...plan }) => ({
    name,
    plan: {
      ...plan,
      ...(maxImportW !== undefined && { maxImportW: String(maxImportW) }),
      ...(maxExportW !== undefined && { maxExportW: String(maxExportW) }),
    },
  }));
  return invite(client, plans, {
    expiresMs: Date.now() + days * DAY_MS,
    address,
    secrets: invitees.map(() => new Uint8Array(randomBytes(SECRET_BYTES))),
  });
}

/** A node that serves no homes has none. */
export async function fetchInvitations(client: RpcClient) {
  try {
    return (await client.call('home_invitations', {})).invitations;
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'CONFIG') return [];
    throw error;
  }
}

export interface JoinRequest {
  /** Of the invitation. */
  readonly number: number;
  readonly name: string;
  /** The six digits that the household reads out. */
  readonly digits: string;
  readonly meter: string;
  readonly maxImportW: bigint;
  readonly maxExportW: bigint;
  readonly importWh: bigint;
  readonly exportWh: bigint;
  readonly readMs: number;
  /** The admission then needs what the meter shows now. */
  readonly isReadingOld: boolean;
  /** The opening balance as a decimal; empty for none. */
  readonly money: string;
  /** The markets in which its meter can be enrolled. */
  readonly markets: readonly string[];
}

export async function listJoinRequests({ client }: Pick<Office, 'client'>): Promise<JoinRequest[]> {
  const { chainId, markets } = await client.call('chain_parameters', {});
  const open = markets.filter(takesMeters).map(({ id }) => id);
  return (await fetchInvitations(client)).flatMap(({ number, name, plan, request }) => {
    if (request === null) return [];
    const readMs = Number(request.readMs);
    return {
      number: Number(number),
      name,
      digits: digitsOf(bytesOf(chainId), request),
      maxImportW: BigInt(plan.maxImportW ?? request.maxImportW),
      maxExportW: BigInt(plan.maxExportW ?? request.maxExportW),
      importWh: BigInt(request.importWh),
      exportWh: BigInt(request.exportWh),
      meter: request.number,
      readMs,
      isReadingOld: Date.now() - readMs > OLD_MS,
      money: plan.money ?? '',
      markets: plan.market === undefined ? open : [plan.market],
    };
  });
}

/** An invitation holds the name too. Those of a namesake cannot be told apart, and stay. */
export async function withdrawInvitations(
  { register, client }: Office,
  name: string,
): Promise<void> {
  const isSame = (other: { readonly name: string }): boolean =>
    normaliseName(other.name) === normaliseName(name);
  if (listMembers(register).some(isSame)) return;
  for (const { number } of (await fetchInvitations(client)).filter(isSame))
    await client.call('home_withdraw', { number });
}
