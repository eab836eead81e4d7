// Chooses how a meter number goes on the chain: as a salted hash whose opening the register keeps,
// or, on a chain without a retention, 12 digits as they are (meters-and-grid "Meter numbers").
import { randomBytes } from 'node:crypto';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import {
  computeMeterReference,
  hashMeterNumber,
  isPlainNumber,
  METER_SALT_BYTES,
} from '../../../core/src/meterNumber.js';
import { findFirstVersion } from '../../../core/src/rules.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import type { NodeOptions, Parameters } from '../../../operator/src/connection/client.js';
import { hasKind } from '../../../operator/src/connection/rulesOfChain.js';
import type { Actor, NewTx } from '../../../operator/src/signing/submit.js';
import { type MeterBook, readMeterBook, recordMeter, requireRegisterDir } from './meterBook.js';
import { hasRetention } from '../register/history.js';

export interface NumberOptions extends NodeOptions {
  /** Hashes a number of 12 digits too. */
  readonly hashNumber?: boolean;
}

/** A meter that a household is about to get. */
export interface NewMeter {
  readonly account: string;
  readonly number: string;
  /** Of the household, where the command knows it. */
  readonly name?: string;
  /** The one that the household chose, if any. */
  readonly salt?: Uint8Array | undefined;
}

export interface ChainNumber {
  /** What the state will hold: the plain number or the reference. */
  readonly stored: string;
  readonly numberHash: Hash | undefined;
  /** Why the register did not take a plain number, which is bound all the same. */
  readonly registerError?: ProtocolError | undefined;
}

/** Throws NOT_SUPPORTED where the rules of the chain cannot bind a number by its hash. */
export function requireHashedNumbers(parameters: Parameters, number: string): void {
  if (hasKind(parameters, 'bindHashedMeter')) return;
  throw new ExplainedError(
    'NOT_SUPPORTED',
    explain('errors.members.hashedNumbersUnsupported', {
      number,
      needed: String(findFirstVersion('bindHashedMeter')),
      version: parameters.version,
    }),
  );
}

/** The household to which the number is bound now, in any spelling, plain or hashed. */
export async function findHolder(client: RpcClient, book: MeterBook, number: string) {
  for (const meter of book.listStored(number)) {
    try {
      const { participant } = await client.call('meter_readings', { meter });
      return { participant, stored: meter };
    } catch (error) {
      if (!(error instanceof ProtocolError) || error.code !== 'NOT_FOUND') throw error;
    }
  }
  return undefined;
}

/** What `meter_readings` takes for an account, or for a number as printed. Throws NOT_FOUND. */
export async function resolveMeter(client: RpcClient, text: string, options: NodeOptions) {
  if (/^(bb1|~)/.test(text)) return text;
  const holder = await findHolder(client, readMeterBook(options), text);
  if (holder !== undefined) return holder.stored;
  if (isPlainNumber(text)) return text;
  throw new ProtocolError(
    'NOT_FOUND',
    `meter ${text.slice(0, 80)} was not found. A hashed number is known only to the register: ` +
      "give the centre's folder with --dir, or the household's account",
  );
}

const listSharingMarkets = ({ parameters }: Actor): readonly string[] =>
  parameters.markets
    .filter(({ mechanism }) => hasTrait(mechanism, 'publishesBooks'))
    .map(({ id }) => id);

/** Whether the number will be hashed. Throws NOT_SUPPORTED or USAGE where it cannot be. */
export async function checkHashing(
  actor: Actor,
  number: string,
  options: NumberOptions,
): Promise<boolean> {
  const isAsked = options.hashNumber === true || listSharingMarkets(actor).length > 0;
  if (isPlainNumber(number) && !isAsked && !(await hasRetention(actor.client))) return false;
  requireHashedNumbers(actor.parameters, number);
  requireRegisterDir(options);
  return true;
}

/**
 * Records the number in the register before it is bound, so that no hash is ever without its
 * opening. The chain cannot see that two hashes are of one number; this throws METER_BOUND instead.
 */
export async function prepareNumber(
  actor: Actor,
  meter: NewMeter,
  options: NumberOptions,
): Promise<ChainNumber> {
  const { number, account } = meter;
  const isHashed = await checkHashing(actor, number, options);
  const holder = await findHolder(actor.client, readMeterBook(options), number);
  // The chain itself refuses a plain number that is bound as such.
  if (
    holder !== undefined &&
    holder.participant !== account &&
    (isHashed || holder.stored !== number)
  )
    throw new ExplainedError(
      'METER_BOUND',
      explain('errors.members.meterBound', { number, account: holder.participant }),
    );
  if (!isHashed) {
    const registerError = recordMeter(options, { ...meter, stored: number, salt: undefined });
    return { stored: number, numberHash: undefined, registerError };
  }
  const salt = meter.salt ?? new Uint8Array(randomBytes(METER_SALT_BYTES));
  const numberHash = hashMeterNumber(actor.chainId, number, salt);
  const stored = computeMeterReference(numberHash);
  recordMeter(options, { ...meter, stored, salt });
  return { stored, numberHash };
}

/** The meters of a sharing market are enrolled in no market: they send live readings. */
export function createBinding(
  actor: Actor,
  { stored, numberHash }: ChainNumber,
  given: Omit<BodyOf<'bindMeter'>, 'number'>,
): NewTx<'bindMeter' | 'bindHashedMeter'> {
  const body = listSharingMarkets(actor).includes(given.market) ? { ...given, market: '' } : given;
  return numberHash === undefined
    ? { kind: 'bindMeter', body: { number: stored, ...body } }
    : { kind: 'bindHashedMeter', body: { numberHash, ...body } };
}
