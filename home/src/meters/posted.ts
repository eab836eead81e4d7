// A meter that is told: another program (Home Assistant, a script, the device itself) posts both
// registers to the home as JSON. Where home.json names a key, the device has to sign what it posts:
// Ed25519 over the bytes of the body.
import { createPublicKey, verify } from 'node:crypto';
import { z } from 'zod';
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Meter, type MeterContext, type MeterShows, registerWh } from './meter.js';
import type { PostSettings } from './settings.js';

/** Templates write numbers as text. */
const register = z.union([z.number(), z.string().max(40)]).optional();
const form = z.strictObject({
  importKwh: register,
  importWh: register,
  exportKwh: register,
  exportWh: register,
  /** When they were read, UTC: ms since 1970, or 2026-06-21T12:00:00Z; now where it is missing. */
  time: z.union([z.number(), z.string().max(40)]).optional(),
});
type Posted = z.output<typeof form>;

const refuse = (why: string): ProtocolError => new ProtocolError('FILE_FORMAT', why);

/** A clock of a device may be ahead so much, wall ms. */
const AHEAD_MS = 60_000;

/** What stands before the key in an Ed25519 public key of this form. */
const SPKI_PREFIX = Buffer.from('302a300506032b6570032100', 'hex');

function isSigned(text: string, signature: string | undefined, key: string): boolean {
  const bytes = fromHex(signature ?? '', 64);
  if (bytes === undefined) return false;
  const der = Buffer.concat([SPKI_PREFIX, Buffer.from(key, 'hex')]);
  const publicKey = createPublicKey({ key: der, format: 'der', type: 'spki' });
  return verify(null, Buffer.from(text, 'utf8'), publicKey, bytes);
}

function parsed(text: string): Posted {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw refuse('the body is not JSON: expected {"importKwh": 1234.5, "exportKwh": 67.8}');
  }
  const found = form.safeParse(json);
  if (found.success) return found.data;
  const [issue] = found.error.issues;
  throw refuse(`${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'not a valid meter value'}`);
}

type Side = 'import' | 'export';
const MISSING: Readonly<Record<Side, string>> = {
  import: 'importKwh is missing: send the register of energy imported from the grid',
  export: 'exportKwh is missing: send the register of energy exported to the grid',
};

/** A home without a roof has one register, and a roof has one. */
function energyOf(posted: Posted, side: Side, needed: Side): bigint {
  const [kWh, wh] = [posted[`${side}Kwh`], posted[`${side}Wh`]];
  if (kWh !== undefined && wh !== undefined)
    throw refuse(`${side}: give the value either in kWh or in Wh`);
  if (kWh !== undefined) return registerWh(kWh, 'kWh', `${side}Kwh`);
  if (wh !== undefined) return registerWh(wh, 'Wh', `${side}Wh`);
  if (side !== needed) return 0n;
  throw refuse(MISSING[needed]);
}

function timeOf({ time }: Posted, { now, chainAt }: MeterContext): number {
  if (time === undefined) return now();
  const wallMs = typeof time === 'number' ? time : Date.parse(time);
  if (!Number.isFinite(wallMs)) throw refuse('time: expected ms since 1970, or RFC 3339');
  if (chainAt(wallMs - AHEAD_MS) > now())
    throw refuse("time: the value is in the future: check the sender's clock");
  return Math.min(chainAt(wallMs), now());
}

/** Whether a post says when it was read. Throws FILE_FORMAT. */
export const hasTime = (text: string): boolean => parsed(text).time !== undefined;

export function openPosted(
  { signedBy }: Pick<PostSettings, 'signedBy'>,
  context: MeterContext,
): Required<Pick<Meter, 'about' | 'post' | 'close'>> {
  const { needs: needed = 'import' } = context;
  return {
    about: `posted by another program${signedBy === undefined ? '' : ', signed'}`,
    post(text, signature): MeterShows {
      if (signedBy !== undefined && !isSigned(text, signature, signedBy))
        throw new ProtocolError(
          'BAD_SIGNATURE',
          'the signature (header x-signature, or first line of an MQTT message) does not match ' +
            'this body and the key in home.json',
        );
      const posted = parsed(text);
      const registers = {
        atMs: timeOf(posted, context),
        importWh: energyOf(posted, 'import', needed),
        exportWh: energyOf(posted, 'export', needed),
      };
      context.take(registers);
      return registers;
    },
    close: () => undefined,
  };
}
