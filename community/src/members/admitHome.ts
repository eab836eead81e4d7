// `busbar admit --requests`, `--request N`: homes that wait with an invitation (joining 4). What
// the household sent is checked here once more, so that a node cannot put other keys in its place.
// What is done already is left out: the command can be run again.
import type { ChainMs, WattHour } from '../../../core/src/amount.js';
import { verifyStrict } from '../../../core/src/ed25519.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  type AccountId,
  accountIdOf,
  parseAccount,
  printAccount,
  type PublicKey,
} from '../../../core/src/ids.js';
import { joinBytes, joinDigits, type JoinStatement } from '../../../core/src/joining.js';
import { isSameNumber } from '../../../core/src/meterNumber.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { moneyIn } from '../../../operator/src/arguments.js';
import { postRecentChanges } from '../bank/pointLedger.js';
import { useAnyRegister } from '../office/anyRegister.js';
import { type FactOptions, type Facts, factsIn, makeIn, makeOf } from './meterBinding.js';
import {
  checkHashing,
  createBinding,
  findHolder,
  type NumberOptions,
  prepareNumber,
} from './chainNumber.js';
import { type MeterBook, readMeterBook } from './meterBook.js';
import { isUnknownBus } from '../../../operator/src/grid/feeder.js';
import { replaceKey } from './replaceKey.js';
import { hasKind } from '../../../operator/src/connection/rulesOfChain.js';
import {
  accountAt,
  bytesOf,
  type Actor,
  finalTime,
  type SubmitOptions,
  submitTx,
} from '../../../operator/src/signing/submit.js';

type Waiting = ResultOf<'home_invitations'>['invitations'][number];
type Asked = NonNullable<Waiting['request']>;

/** What the operator typed stands before the invitation, and that before the household. */
export interface AdmitHomeOptions extends SubmitOptions, FactOptions, NumberOptions {
  readonly maxImportW: bigint | undefined;
  readonly maxExportW: bigint | undefined;
  readonly green: boolean | undefined;
  readonly gridNode: string | undefined;
  readonly market: string | undefined;
  readonly money: string | undefined;
  readonly importWh: bigint | undefined;
  readonly exportWh: bigint | undefined;
}

/** Registers that are older would be billed to the first periods. */
export const OLD_MS = 10 * 60_000;

export const digitsOf = (chainId: Uint8Array, { home, meter }: Asked): string =>
  joinDigits(chainId as never, bytesOf(home) as PublicKey, bytesOf(meter) as PublicKey);

const readSalt = ({ salt }: Asked): Uint8Array | undefined =>
  salt === undefined ? undefined : bytesOf(salt);

export const ageMs = ({ readMs }: Asked): number => Date.now() - Number(readMs);
export const kWh = (wh: string): string => (Number(wh) / 1000).toFixed(3);

async function waitingAt(client: RpcClient): Promise<readonly (Waiting & { request: Asked })[]> {
  const { invitations } = await client.call('home_invitations', {});
  return invitations.filter((one): one is Waiting & { request: Asked } => one.request !== null);
}

export type AdmissionRequest = Waiting & { readonly request: Asked; readonly digits: string };

/** Who waits, with the digits that the household reads out. */
export async function listRequests(client: RpcClient): Promise<readonly AdmissionRequest[]> {
  const waiting = await waitingAt(client);
  const { chainId } = await client.call('node_status', {});
  return waiting.map((one) => ({ ...one, digits: digitsOf(bytesOf(chainId), one.request) }));
}

async function requestOf(actor: Actor, number: number): Promise<Waiting & { request: Asked }> {
  const found = (await waitingAt(actor.client)).find((one) => one.number === String(number));
  if (found === undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.members.noRequest', { number }));
  const { homeSignature, meterSignature, ...fields } = found.request;
  const statement = {
    ...fields,
    invitation: bytesOf(found.publicKey),
    ...{ home: bytesOf(fields.home), meter: bytesOf(fields.meter) },
    ...{ maxImportW: BigInt(fields.maxImportW), maxExportW: BigInt(fields.maxExportW) },
    ...{ importWh: BigInt(fields.importWh), exportWh: BigInt(fields.exportWh) },
    readMs: BigInt(fields.readMs),
    salt: readSalt(found.request),
  } as unknown as JoinStatement;
  const bytes = joinBytes(actor.chainId, statement);
  const isSigned =
    verifyStrict(statement.home, bytes, bytesOf(homeSignature)) &&
    verifyStrict(statement.meter, bytes, bytesOf(meterSignature));
  if (isSigned) return found;
  throw new ExplainedError('BAD_SIGNATURE', explain('errors.members.badSignatures', { number }));
}

/** What has happened during an admission, or needs the operator's attention. */
export type AdmissionEvent =
  | {
      readonly kind: 'request';
      readonly name: string;
      readonly meter: string;
      readonly digits: string;
    }
  | { readonly kind: 'unknownBus'; readonly bus: string }
  | { readonly kind: 'admitted' }
  | { readonly kind: 'issued'; readonly money: string; readonly currency: string }
  | { readonly kind: 'notRegistered'; readonly error: ProtocolError }
  | { readonly kind: 'bound'; readonly market: string };

/** The operator's part in an admission, at a terminal or in the console. */
export interface AdmissionDialog {
  readonly report: (event: AdmissionEvent) => void;
  /** Whether the household reads out these digits. */
  readonly confirm: (digits: string) => Promise<boolean>;
}

/** Admits a home, binds its meter, and gives it what it begins with. */
export async function admitRequest(
  actor: Actor,
  number: number,
  { dialog, ...options }: AdmitHomeOptions & { readonly dialog: AdmissionDialog },
) {
  const found = await requestOf(actor, number);
  const { request, plan, name } = found;
  checkNumber(found);
  await checkHashing(actor, request.number, options);
  const facts = factsOf(actor, found, options);
  // The household has made the key of its meter.
  const described = factsIn(actor, options, 'home');
  const home = accountIdOf(actor.chainId, bytesOf(request.home) as PublicKey);
  await checkFree(actor, home, { request, book: readMeterBook(options) });
  const { report } = dialog;
  const bus = facts.admission.node;
  if (await isUnknownBus(actor, bus)) report({ kind: 'unknownBus', bus });
  const digits = await compareDigits(actor, found, dialog);
  if ((await accountAt(actor.client, home)) === undefined) {
    const body = { ...facts.admission, publicKey: bytesOf(request.home) as PublicKey };
    await submitTx(actor, { kind: 'admit', body }, { ...options, wait: true });
    report({ kind: 'admitted' });
  }
  const money = options.money ?? plan.money;
  const fromMs = await finalTime(actor.client);
  if (money !== undefined && (await issue(actor, home, { money, options })))
    report({ kind: 'issued', money, currency: actor.parameters.money.currency });
  if (await bind(actor, home, { number, market: facts.market, options, report }))
    report({ kind: 'bound', market: facts.market });
  if (described !== undefined) await describe(actor, home, described);
  // The binding has made the household a member.
  if (money !== undefined)
    await useAnyRegister(options, (register) => postRecentChanges(actor.client, register, fromMs));
  return { account: printAccount(home), number: String(number), name, digits };
}

/** Gives them; throws USAGE where the operator says that the household reads others. */
async function compareDigits(
  { chainId }: Actor,
  { name, request }: Waiting & { request: Asked },
  { report, confirm }: AdmissionDialog,
): Promise<string> {
  const digits = digitsOf(chainId, request);
  report({ kind: 'request', name, meter: request.number, digits });
  if (await confirm(digits)) return digits;
  throw new ExplainedError('USAGE', explain('errors.members.otherDigits'));
}

/** The keys of a request take the place of those that a household has lost (joining 4.4). */
export async function admitAgain(
  actor: Actor,
  number: number,
  options: SubmitOptions &
    FactOptions & { readonly account: string; readonly dialog: AdmissionDialog },
) {
  const found = await requestOf(actor, number);
  const { request, name } = found;
  const home = parseAccount(options.account);
  const { meter } = await actor.client.call('account_get', { account: options.account });
  const holder = await findHolder(actor.client, readMeterBook(options), request.number);
  if (meter?.participant !== options.account || holder?.participant !== options.account)
    throw new ProtocolError(
      'USAGE',
      `the household entered meter ${request.number}, which does not belong to account ` +
        `${options.account}: find its owner with busbar meter show ${request.number}`,
    );
  const facts = { keyHolder: 'home' as const, ...makeIn(options, makeOf(meter)) };
  const digits = await compareDigits(actor, found, options.dialog);
  const isOfGateway = meter.keyHolder === 'operator';
  const keyOf = (hex: string): PublicKey => bytesOf(hex) as PublicKey;
  // The meter first: with its own key the home goes on, and looks for that of its meter.
  const told = await replaceKey(
    actor,
    { account: home, publicKey: keyOf(request.home) },
    async () => {
      if (isOfGateway) return;
      await replaceKey(actor, { account: parseAccount(meter.id), publicKey: keyOf(request.meter) });
      await describe(actor, home, facts);
    },
  );
  return { name, digits, isOfGateway, told };
}

/** The meter may still be that of who lived there before, or of a key that is lost. */
async function checkFree(
  { client, parameters }: Actor,
  home: AccountId,
  { request, book }: { readonly request: Asked; readonly book: MeterBook },
) {
  const { number, ...shown } = request;
  const holder = await findHolder(client, book, number);
  if (holder === undefined || holder.participant === printAccount(home)) return;
  throw new ExplainedError(
    'METER_BOUND',
    explain('errors.members.meterTaken', {
      number,
      account: holder.participant,
      importKwh: kWh(shown.importWh),
      exportKwh: kWh(shown.exportWh),
      canReplaceKey: hasKind(parameters, 'replaceKey'),
    }),
  );
}

function checkNumber({ plan, request }: Waiting & { request: Asked }): void {
  if (plan.number === undefined || isSameNumber(plan.number, request.number)) return;
  throw new ExplainedError(
    'USAGE',
    explain('errors.members.otherMeter', { entered: request.number, invited: plan.number }),
  );
}

/** What the transactions say of the house. Throws USAGE where nobody knows it. */
function factsOf(
  { parameters }: Actor,
  { plan, request }: Waiting & { request: Asked },
  options: AdmitHomeOptions,
) {
  const watts = (which: 'maxImportW' | 'maxExportW'): bigint =>
    options[which] ?? BigInt(plan[which] ?? request[which]);
  const [maxImport, maxExport] = [watts('maxImportW'), watts('maxExportW')];
  if (maxImport === 0n && maxExport === 0n)
    throw new ExplainedError('USAGE', explain('errors.members.noCapacity'));
  const markets = parameters.markets.filter(takesMeters).map(({ id }) => id);
  // With only `sharing` markets, the meter is enrolled in none.
  const only = markets.length > 1 ? undefined : (markets[0] ?? '');
  const market = options.market ?? plan.market ?? only;
  if (market === undefined)
    throw new ExplainedError(
      'USAGE',
      explain('errors.members.chooseMarket', { markets: markets.join(', ') }),
    );
  const admission = {
    market: '',
    role: 'prosumer' as const,
    // On the chain a name would stand for good: it stays with the operator.
    organisation: '',
    pMaxImportW: maxImport as WattHour,
    pMaxExportW: maxExport as WattHour,
    green: options.green ?? plan.green ?? request.green,
    node: options.gridNode ?? plan.gridNode ?? '',
    expiresMs: 0n as ChainMs,
    commitment: undefined,
  };
  return { admission, market };
}

interface BindOptions {
  readonly number: number;
  readonly market: string;
  readonly options: AdmitHomeOptions;
  readonly report: AdmissionDialog['report'];
}

/** False where the home has its meter already. The registers are those of this moment. */
async function bind(
  actor: Actor,
  home: AccountId,
  { number, market, options, report }: BindOptions,
) {
  if ((await accountAt(actor.client, home))?.meter != null) return false;
  const { request, name } = await requestOf(actor, number);
  const isTyped = options.importWh !== undefined || options.exportWh !== undefined;
  if (!isTyped && ageMs(request) > OLD_MS)
    throw new ExplainedError(
      'EXPIRED',
      explain('errors.members.readingOld', { minutes: Math.round(ageMs(request) / 60_000) }),
    );
  const body = {
    market,
    participant: home,
    meterKey: bytesOf(request.meter) as PublicKey,
    importWh: (options.importWh ?? BigInt(request.importWh)) as WattHour,
    exportWh: (options.exportWh ?? BigInt(request.exportWh)) as WattHour,
  };
  const meter = {
    account: printAccount(home),
    name,
    number: request.number,
    salt: readSalt(request),
  };
  const onChain = await prepareNumber(actor, meter, options);
  if (onChain.registerError) report({ kind: 'notRegistered', error: onChain.registerError });
  await submitTx(actor, createBinding(actor, onChain, body), { ...options, wait: true });
  return true;
}

/** Nothing where that was done before. */
async function describe(actor: Actor, participant: AccountId, facts: Facts): Promise<void> {
  if ((await accountAt(actor.client, participant))?.meter?.keyHolder !== 'unknown') return;
  const body = { market: '', participant, ...facts };
  await submitTx(actor, { kind: 'describeMeter', body }, { wait: true });
}

const SALT_BYTES = 8;

interface IssueOptions {
  /** Decimal. */
  readonly money: string;
  readonly options: AdmitHomeOptions;
}

/** False where the home has its money, or a meter, already. */
async function issue(actor: Actor, account: AccountId, { money, options }: IssueOptions) {
  const amount = moneyIn(money, actor.scale, 'money');
  // Where the chain stands still and the operator tries again, it is the same transaction.
  const fromMs = await finalTime(actor.client);
  const found = await accountAt(actor.client, account);
  if (amount === 0n || found?.meter != null || found?.available !== '0') return false;
  const body = { market: '', account, amount, reference: new Uint8Array(0) };
  const once = { salt: account.slice(0, SALT_BYTES), fromMs };
  await submitTx(actor, { kind: 'issue', body, once }, { ...options, wait: true });
  return true;
}
