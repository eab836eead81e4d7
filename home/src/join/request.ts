// What a home asks with its one-time key, again and again until it is admitted (joining 3): each
// time with the registers as they are then, signed by both of its keys.
import { z } from 'zod';
import { joinRequest } from '../../../rpc/src/methods/invitationForm.js';
import type { WattHour } from '../../../core/src/amount.js';
import { publicKeyOf, sign } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Invitation, joinBytes } from '../../../core/src/joining.js';
import type { HomeKeys } from '../folder/keys.js';
import type { Link } from '../../../client/src/nodes.js';

/** What stands on the meter, and what the house is connected with. */
export interface House {
  /** As printed on the meter. */
  readonly number: string;
  /** For the hash of a number that is not plain. */
  readonly salt?: Uint8Array;
  readonly maxImportW: bigint;
  readonly maxExportW: bigint;
  readonly green: boolean;
}

export interface FirstReading {
  readonly importWh: bigint;
  readonly exportWh: bigint;
  /** UTC ms. */
  readonly readMs: number;
}

const answer = z.object({
  /** Of the request, by which the operator names it. */
  number: z.string(),
  /** null: not admitted yet. */
  account: z.string().nullable(),
  clock: z.object({ wallStartMs: z.string(), chainStartMs: z.string(), rate: z.string() }),
  demo: z.boolean(),
});
export type JoinAnswer = z.output<typeof answer>;

export interface Asking {
  readonly invitation: Invitation;
  readonly keys: HomeKeys;
  readonly house: House;
}

/** Throws what the node refuses: INVITATION_USED, INVITATION_OVER, NOT_ADMITTED ... */
export async function askToJoin(
  link: Pick<Link, 'callAny' | 'name'>,
  { invitation, keys, house }: Asking,
  reading: FirstReading,
): Promise<JoinAnswer> {
  const fields = {
    home: publicKeyOf(keys.owner),
    meter: publicKeyOf(keys.meter),
    ...house,
    importWh: reading.importWh as WattHour,
    exportWh: reading.exportWh as WattHour,
    readMs: BigInt(reading.readMs),
  };
  const statement = { invitation: publicKeyOf(invitation.secret), ...fields };
  const bytes = joinBytes(invitation.chainId, statement);
  const request = {
    ...fields,
    homeSignature: sign(keys.owner, bytes),
    meterSignature: sign(keys.meter, bytes),
  };
  const given = await link.callAny('join', z.encode(joinRequest, request as never));
  const parsed = answer.safeParse(given);
  if (parsed.success) return parsed.data;
  throw new ProtocolError(
    'RPC_FAULT',
    `${link.name} did not respond like a Busbar node: check its address with the operator`,
  );
}
