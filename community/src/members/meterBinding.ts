// Binds a meter to a home, and tells the chain what it is: who holds its key, in which steps it
// counts, where it rolls over (meters-and-grid "Who vouches").
import type { WattHour } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  type AccountId,
  accountIdOf,
  printAccount,
  type PublicKey,
} from '../../../core/src/ids.js';
import { MAX_RESOLUTION_WH, MIN_WRAP_WH } from '../../../core/src/limits.js';
import { METER_NUMBER_FORM, parseMeterNumber } from '../../../core/src/meterNumber.js';
import type { KeyHolder } from '../../../core/src/meters.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { MAX_REGISTER_WH } from '../../../state/src/meters/registers.js';
import { energyIn, pointed, wholeNumber } from '../../../operator/src/arguments.js';
import { ENERGY_DECIMALS } from '../../../operator/src/connection/client.js';
import { accountNamed, givenKey, type GivenKey } from '../../../operator/src/keys/keyInfo.js';
import { hasKind, needKind } from '../../../operator/src/connection/rulesOfChain.js';
import {
  type Actor,
  bytesOf,
  openCentre,
  submitAndPrint,
  type SubmitOptions,
  submitTx,
} from '../../../operator/src/signing/submit.js';
import { createBinding, type NumberOptions, prepareNumber } from './chainNumber.js';

export interface MakeOptions {
  readonly resolution?: string;
  readonly rollsOver?: string;
}

export interface FactOptions extends MakeOptions {
  readonly keyHolder?: KeyHolder;
}

export type Facts = Pick<BodyOf<'describeMeter'>, 'keyHolder' | 'resolutionWh' | 'wrapWh'>;
type Make = Omit<Facts, 'keyHolder'>;

/** As a meter of DL/T 645 counts; it does no harm to one that counts finer, or further. */
const USUAL_MAKE = { resolutionWh: 10n, wrapWh: 1_000_000_000n } as Make;

/** As an answer tells it; the usual one where nothing was said. */
export function makeOf(meter: { readonly resolutionWh: string; readonly wrapWh?: string }): Make {
  const [resolutionWh, wrapWh] = [meter.resolutionWh, meter.wrapWh].map((wh) => BigInt(wh ?? 0));
  return resolutionWh === 0n ? USUAL_MAKE : ({ resolutionWh, wrapWh } as Make);
}

/** Throws USAGE, AMOUNT_GRAMMAR. */
export function makeIn({ resolution, rollsOver }: MakeOptions, unless: Make): Make {
  const step = resolution === undefined ? undefined : wholeNumber('--resolution', resolution);
  if (step !== undefined && (step < 1n || step > MAX_RESOLUTION_WH))
    throw new ProtocolError('USAGE', `--resolution: expected 1 to ${MAX_RESOLUTION_WH} Wh`);
  const wrapWh =
    rollsOver === undefined ? unless.wrapWh : energyIn(pointed(rollsOver), 'rolls-over');
  if (wrapWh === 0n || (wrapWh >= MIN_WRAP_WH && wrapWh <= MAX_REGISTER_WH))
    return { resolutionWh: (step ?? unless.resolutionWh) as WattHour, wrapWh };
  const [from, to] = [MIN_WRAP_WH, MAX_REGISTER_WH].map((wh) => printMinimal(wh, ENERGY_DECIMALS));
  throw new ProtocolError('USAGE', `--rolls-over: expected 0, or ${from} to ${to} kWh`);
}

/** undefined: the chain keeps none, and nobody asked for any. Throws NOT_SUPPORTED, USAGE. */
export function factsIn(actor: Actor, options: FactOptions, holder: KeyHolder): Facts | undefined {
  const { keyHolder = holder } = options;
  const facts = { keyHolder, ...makeIn(options, USUAL_MAKE) };
  if (isDescribed(options)) needKind(actor, 'describeMeter');
  return hasKind(actor.parameters, 'describeMeter') ? facts : undefined;
}

export const isDescribed = ({ keyHolder, resolution, rollsOver }: FactOptions): boolean =>
  (keyHolder ?? resolution ?? rollsOver) !== undefined;

/** Throws USAGE. */
export function meterNumberIn(text: string): string {
  const number = parseMeterNumber(text);
  if (number !== undefined) return number;
  throw new ProtocolError('USAGE', `--number: expected ${METER_NUMBER_FORM}`);
}

export interface BindOptions extends SubmitOptions, GivenKey, FactOptions, NumberOptions {
  readonly number: string;
  readonly market: string;
  readonly import: string;
  readonly export: string;
}

/** Nothing is said of the meter unless something was typed. */
export async function bindMeter(whose: string, options: BindOptions): Promise<void> {
  const number = meterNumberIn(options.number);
  const actor = await openCentre(options);
  const participant = accountNamed(whose, actor.chainId);
  const facts = isDescribed(options) ? factsIn(actor, options, 'unknown') : undefined;
  const isNamed = options.publicKey !== undefined || options.keyOf !== undefined;
  const before = isNamed ? undefined : await meterBefore(actor, participant);
  const meterKey = before?.publicKey ?? givenKey(options);
  const body = {
    market: options.market || (before?.market ?? ''),
    ...{ participant, meterKey },
    importWh: energyIn(options.import, 'import'),
    exportWh: energyIn(options.export, 'export'),
  };
  const account = before?.account ?? printAccount(accountIdOf(actor.chainId, meterKey));
  const about = { account, participant: printAccount(participant), number };
  const onChain = await prepareNumber(actor, { account: about.participant, number }, options);
  // What is said of a meter needs the meter, and only a final hash counts as bound.
  const wait = facts !== undefined || onChain.numberHash !== undefined || options.wait === true;
  await submitAndPrint(
    actor,
    { about, ...createBinding(actor, onChain, body) },
    { ...options, wait },
  );
  if (facts === undefined) return;
  const described = { market: '', participant, ...facts };
  await submitTx(actor, { kind: 'describeMeter', body: described }, options);
}

/** Key and market of the meter that a home had, for the one that takes its place. */
async function meterBefore({ client }: Actor, home: AccountId) {
  const { meter } = await client.call('account_get', { account: printAccount(home) });
  if (meter === null) return undefined;
  const { publicKey } = await client.call('account_get', { account: meter.id });
  if (publicKey === null) return undefined;
  const key = bytesOf(publicKey) as PublicKey;
  return { account: meter.id, publicKey: key, market: meter.previousMarket };
}

/** Many meters show whole kWh, and their readings are finer: a part of one is no step back. */
export function chooseLastRegister(
  typed: string | undefined,
  known: string | undefined,
  name: string,
): WattHour {
  const newest = BigInt(known ?? 0) as WattHour;
  const shown = typed === undefined ? newest : energyIn(pointed(typed), name);
  return shown < newest && newest - shown < 1000n ? newest : shown;
}
