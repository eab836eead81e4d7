// Binds, replaces and ends a household's meter, for `busbar meter` and the console alike
// (docs/operators/households-and-meters.md). The caller says how a transaction is sent, and
// reported.
import type { ChainMs } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  type AccountId,
  accountIdOf,
  type PublicKey,
  printAccount,
} from '../../../core/src/ids.js';
import type { TxKind } from '../../../core/src/tx.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { energyIn, pointed } from '../../../operator/src/arguments.js';
import { timeOf } from '../../../operator/src/chainTime.js';
import { ENERGY_DECIMALS } from '../../../operator/src/connection/client.js';
import { needKind } from '../../../operator/src/connection/rulesOfChain.js';
import { type GivenKey, givenKey } from '../../../operator/src/keys/keyInfo.js';
import {
  type Actor,
  bytesOf,
  finalTime,
  type NewTx,
  type SubmitOptions,
  submitTx,
} from '../../../operator/src/signing/submit.js';
import { createBinding, type NumberOptions, prepareNumber } from './chainNumber.js';
import {
  chooseLastRegister,
  type FactOptions,
  factsIn,
  isDescribed,
  type MakeOptions,
  makeIn,
  makeOf,
  meterNumberIn,
  missedBy,
} from './meterBinding.js';
import { readMeterBook } from './meterBook.js';

export interface MeterWork {
  readonly actor: Actor;
  /** The household. */
  readonly participant: AccountId;
  /** By default `submitTx`. */
  readonly send?: (actor: Actor, tx: NewTx<TxKind>, options: SubmitOptions) => Promise<unknown>;
}

/** Throws NOT_FOUND, UNKNOWN_METER. */
export async function requireMeter({ actor, participant }: MeterWork, options: SubmitOptions) {
  const account = printAccount(participant);
  const { meter } = await actor.client.call('account_get', { account });
  if (meter === null)
    throw new ExplainedError('UNKNOWN_METER', explain('errors.meters.none', { account }));
  const number = readMeterBook(options).printNumber(meter.number ?? '');
  return { meter, about: { account, number } };
}

/** The key and market of a household's last meter, which the next one takes over. */
async function findEarlierMeter({ client }: Actor, home: AccountId) {
  const { meter } = await client.call('account_get', { account: printAccount(home) });
  if (meter === null) return undefined;
  const { publicKey } = await client.call('account_get', { account: meter.id });
  if (publicKey === null) return undefined;
  const key = bytesOf(publicKey) as PublicKey;
  return { account: meter.id, publicKey: key, market: meter.previousMarket };
}

/** Registers are decimals in kWh, here and below. */
export interface RegisterOptions extends SubmitOptions {
  readonly import?: string | undefined;
  readonly export?: string | undefined;
}

/** What a guess misses is billed to the wrong party, so only a demo may guess. Throws USAGE. */
function requireRegisters({ parameters }: Actor, given: RegisterOptions): void {
  if (!parameters.demo && (given.import === undefined || given.export === undefined))
    throw new ExplainedError('USAGE', explain('errors.meters.noRegisters'));
}

export interface BindOptions extends RegisterOptions, GivenKey, FactOptions, NumberOptions {
  readonly number: string;
  readonly market: string;
}

/** The meter is described only if the options say something about it. */
export async function bindMeter(work: MeterWork, options: BindOptions): Promise<void> {
  const { actor, participant, send = submitTx } = work;
  const number = meterNumberIn(options.number);
  requireRegisters(actor, options);
  const facts = isDescribed(options) ? factsIn(actor, options, 'unknown') : undefined;
  const isNamed = options.publicKey !== undefined || options.keyOf !== undefined;
  const before = isNamed ? undefined : await findEarlierMeter(actor, participant);
  const meterKey = before?.publicKey ?? givenKey(options);
  const body = {
    market: options.market || (before?.market ?? ''),
    participant,
    meterKey,
    importWh: energyIn(options.import ?? '0', 'import'),
    exportWh: energyIn(options.export ?? '0', 'export'),
  };
  const account = before?.account ?? printAccount(accountIdOf(actor.chainId, meterKey));
  const about = { account, participant: printAccount(participant), number };
  const onChain = await prepareNumber(actor, { account: about.participant, number }, options);
  // A description needs the meter, and only a final hash counts as bound.
  const wait = facts !== undefined || onChain.numberHash !== undefined || options.wait === true;
  await send(actor, { about, ...createBinding(actor, onChain, body) }, { ...options, wait });
  if (facts === undefined) return;
  const described = { market: '', participant, ...facts };
  await submitTx(actor, { kind: 'describeMeter', body: described }, options);
}

export interface ReplaceOptions extends SubmitOptions, MakeOptions, NumberOptions {
  readonly number: string;
  /** By default now. */
  readonly atMs?: ChainMs | undefined;
  readonly oldImport: string;
  readonly oldExport: string;
  readonly import: string;
  readonly export: string;
}

export async function replaceMeter(work: MeterWork, options: ReplaceOptions): Promise<void> {
  const { actor, participant, send = submitTx } = work;
  needKind(actor, 'replaceMeter');
  const { meter, about } = await requireMeter(work, options);
  const number = meterNumberIn(options.number);
  const fields = {
    market: '',
    participant,
    atMs: options.atMs ?? (await finalTime(actor.client)),
    finalImportWh: chooseLastRegister(options.oldImport, meter.importWh, 'old-import'),
    finalExportWh: chooseLastRegister(options.oldExport, meter.exportWh, 'old-export'),
    firstImportWh: energyIn(pointed(options.import), 'import'),
    firstExportWh: energyIn(pointed(options.export), 'export'),
    ...makeIn(options, makeOf(meter)),
  };
  const onChain = await prepareNumber(actor, { account: about.account, number }, options);
  const body = { number: onChain.stored, ...fields };
  const reported = { ...about, number, replaces: about.number };
  const wait = onChain.numberHash !== undefined || options.wait === true;
  try {
    await send(actor, { kind: 'replaceMeter', body, about: reported }, { ...options, wait });
  } catch (error) {
    if (!(error instanceof ProtocolError) || !error.code.startsWith('READING_')) throw error;
    const printKwh = (wh = '0'): string => printMinimal(BigInt(wh), ENERGY_DECIMALS);
    throw new ExplainedError(
      error.code,
      explain('errors.meters.notReplaced', {
        importKwh: printKwh(meter.importWh),
        exportKwh: printKwh(meter.exportWh),
        time: timeOf(actor, meter.endMs),
      }),
    );
  }
}

/** The registers default to the newest reading, unless the meter has missed a deadline since. */
export async function endMeter(work: MeterWork, options: RegisterOptions): Promise<void> {
  const { actor, participant, send = submitTx } = work;
  const { meter, about } = await requireMeter(work, options);
  if (missedBy(meter, actor.parameters, await finalTime(actor.client)) > 0n)
    requireRegisters(actor, options);
  const body = {
    market: '',
    participant,
    importWh: chooseLastRegister(options.import, meter.importWh, 'import'),
    exportWh: chooseLastRegister(options.export, meter.exportWh, 'export'),
  };
  await send(actor, { kind: 'unbindMeter', body, about }, options);
}
