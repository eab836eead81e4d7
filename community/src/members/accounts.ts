// What the centre does with the account of a member of a prepaid market.
import { randomBytes } from 'node:crypto';
import type { ChainMs } from '../../../core/src/amount.js';
import { toHex } from '../../../core/src/bytes.js';
import { checkKey, publicKeyOf } from '../../../core/src/ed25519.js';
import { accountIdOf, type PublicKey, parseAccount, printAccount } from '../../../core/src/ids.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { printFixed } from '../../../core/src/decimal.js';
import { formatPayoutReference } from '../../../formats/src/bank/payoutReference.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { moneyIn, parsePower } from '../../../operator/src/arguments.js';
import { UnknownOutcome } from '../../../client/src/sending/delivery.js';
import { computeUnitsPerCent } from '../bank/pointLedger.js';
import { redeemForTransfer } from '../bank/prepaid.js';
import { formatKey, type PointChange } from '../bank/submitChanges.js';
import { exchangeCash, readRecentAudit } from '../bank/topups.js';
import type { Register } from '../register/database.js';
import { requireMember } from '../office/memberForm.js';
import { type Member, updateMember } from '../register/members.js';
import type { Office } from '../register/office.js';
import { meterNumberIn } from './meterBinding.js';
import { bindMeter, endMeter, type RegisterOptions, type MeterWork } from './meterChanges.js';
import { type Actor, bytesOf, submitTx } from '../../../operator/src/signing/submit.js';

/** A reason is public for good, so the console offers no text in which a name could appear. */
const SUSPENSION_REASON = 'suspended by the operator';

export function requireAccount({ account, number }: Member): string {
  if (account !== '') return account;
  throw new ExplainedError('NOT_READY', explain('errors.members.notJoined', { number }));
}

export async function setSuspension(actor: Actor, member: Member, isOn: boolean): Promise<void> {
  const body = { market: '', account: parseAccount(requireAccount(member)) };
  const suspension = { kind: 'suspend', body: { ...body, reason: SUSPENSION_REASON } } as const;
  if (isOn) await submitTx(actor, suspension, { wait: true });
  else await submitTx(actor, { kind: 'readmit', body }, { wait: true });
}

export interface Payment {
  /** Of the member. */
  readonly id: number;
  /** A decimal, in the community's currency. */
  readonly amount: string;
  /** Hex. Repeating a payment with the same reference within a month moves nothing more. */
  readonly reference: string;
}

/** An earlier attempt had moved the points. */
type Repetition = { readonly isRepeated: boolean };

async function openPayment(office: Office, given: Payment, kind: PointChange['kind']) {
  const account = requireAccount(requireMember(office.register, given.id));
  const actor = await office.openCentre();
  const amount = moneyIn(given.amount, actor.scale, 'amount');
  if (amount === 0n) throw new ExplainedError('USAGE', explain('errors.members.zeroAmount'));
  return { actor, change: { kind, account, amount, reference: given.reference } };
}

export async function topUpInCash(office: Office, given: Payment): Promise<Repetition> {
  const { actor, change } = await openPayment(office, given, 'issue');
  return exchangeCash({ actor, register: office.register }, change);
}

/**
 * Pays points back without a request, as after a move or a mistaken top-up. By bank, the amount
 * becomes an open item for the next payout file, after `backUp`. Throws INSUFFICIENT_FUNDS.
 */
export async function payOut(
  office: Office,
  given: Payment & { readonly means: 'cash' | 'bank' },
  backUp: () => Promise<unknown>,
): Promise<Repetition> {
  const { register, client } = office;
  const { actor, change } = await openPayment(office, given, 'redeem');
  const audit = await readRecentAudit(actor);
  const isRedeemed = audit.times.has(formatKey(change));
  const { available = '0' } = await client.call('account_get', { account: change.account });
  const unitsPerCent = computeUnitsPerCent(actor.parameters);
  if (!isRedeemed && BigInt(available) < change.amount) {
    const most = printFixed(BigInt(available) / unitsPerCent, 2);
    throw new ExplainedError('INSUFFICIENT_FUNDS', explain('errors.points.aboveBalance', { most }));
  }
  if (given.means === 'cash') return exchangeCash({ actor, register }, change);
  const number = formatPayoutReference(bytesOf(given.reference));
  const cents = -change.amount / unitsPerCent;
  const open = [{ change, number, isRedeemed, member: given.id, cents }];
  try {
    await redeemForTransfer(register, { actor, audit, open }, backUp);
  } catch (error) {
    // No request on the chain stands behind the row, so nothing would ever take it up again.
    const sql = 'DELETE FROM bank_payouts WHERE number = ? AND NOT isRedeemed';
    if (!(error instanceof UnknownOutcome)) register.transact(() => register.run(sql, number));
    throw error;
  }
  return { isRepeated: isRedeemed };
}

/** Throws NOT_FOUND, and NOT_READY for a member without an account. */
export async function openMeterWork(office: Office, id: number): Promise<MeterWork> {
  const participant = parseAccount(requireAccount(requireMember(office.register, id)));
  return { actor: await office.openCentre(), participant };
}

export const endMemberMeter = async (
  office: Office,
  id: number,
  last: RegisterOptions,
): Promise<void> =>
  endMeter(await openMeterWork(office, id), { ...last, dir: office.register.dir, wait: true });

/** Registers are decimals in kWh, and capacities in kW. */
export interface GatewayMeter {
  readonly id: number;
  /** Hex; the gateway holds the secret key. */
  readonly publicKey: string;
  readonly number: string;
  readonly import: string;
  readonly export: string;
  /** Needed where several markets take meters. */
  readonly market?: string | undefined;
  /** One of the two is needed for a member without an account. */
  readonly maxImport?: string | undefined;
  readonly maxExport?: string | undefined;
}

const SEED_BYTES = 32;

/**
 * A household behind a gateway signs nothing, so nobody keeps the key of its account. It can get
 * one later, like a household that has lost its own (joining 4.4).
 */
async function admitWithoutKey(register: Register, actor: Actor, given: GatewayMeter) {
  const body = {
    market: '',
    publicKey: publicKeyOf(new Uint8Array(randomBytes(SEED_BYTES))),
    role: 'prosumer' as const,
    organisation: '',
    pMaxImportW: parsePower(given.maxImport ?? '0'),
    pMaxExportW: parsePower(given.maxExport ?? '0'),
    green: false,
    node: '',
    expiresMs: 0n as ChainMs,
    commitment: undefined,
  };
  if (body.pMaxImportW + body.pMaxExportW === 0n)
    throw new ExplainedError('USAGE', explain('errors.members.noCapacity'));
  await submitTx(actor, { kind: 'admit', body }, { wait: true });
  const account = printAccount(accountIdOf(actor.chainId, body.publicKey));
  updateMember(register, { ...requireMember(register, given.id), account });
}

/** Admits a member who has no account yet. After a failure, it can be repeated. */
export async function bindGatewayMeter(office: Office, given: GatewayMeter): Promise<void> {
  const { register } = office;
  const actor = await office.openCentre();
  const markets = actor.parameters.markets.filter(takesMeters).map(({ id }) => id);
  const market = given.market ?? (markets.length > 1 ? undefined : (markets[0] ?? ''));
  if (market === undefined) {
    const why = explain('errors.members.chooseMarket', { markets: markets.join(', ') });
    throw new ExplainedError('USAGE', why);
  }
  const key = bytesOf(given.publicKey) as PublicKey;
  if (!checkKey(key)) throw new ExplainedError('BAD_KEY', explain('errors.meters.badKey'));
  const number = meterNumberIn(given.number);
  if (requireMember(register, given.id).account === '')
    await admitWithoutKey(register, actor, given);
  await bindMeter(await openMeterWork(office, given.id), {
    dir: register.dir,
    wait: true,
    keyHolder: 'operator',
    publicKey: toHex(key),
    number,
    market,
    import: given.import,
    export: given.export,
  });
}
