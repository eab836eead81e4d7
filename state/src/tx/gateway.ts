// appointGateway and readings: a meter's key lets another key sign its readings, so that one
// signature carries those of many meters (meters-and-grid "Readings of many meters"). Each reading
// is judged and taken by the rule in reading.ts.
import type { WattHour } from '../../../core/src/amount.js';
import { compareBytes, equalBytes } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { AccountId } from '../../../core/src/ids.js';
import { MAX_CARRIED_PERIODS } from '../../../core/src/limits.js';
import type { KeyHolder } from '../../../core/src/meters.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { marketOf } from '../chain.js';
import { factsOf } from '../meters/registers.js';
import { GATEWAYS } from '../meters/tables.js';
import { ACCOUNTS, METERS, type Meter } from '../schema.js';
import {
  type CheckContext,
  enrolledFromMs,
  isSuspended,
  isUnbound,
  type TxRule,
  type Writes,
} from './context.js';
import { reading } from './reading.js';

export const appointGateway: TxRule<'appointGateway'> = ({ world }, { sender, body }) => {
  const meter = world.get(METERS, sender);
  if (meter === undefined) return 'UNKNOWN_METER';
  if (isUnbound(meter)) return 'METER_ENDED';
  if (factsOf(world, sender).keyHolder === 'home') return 'NOT_ALLOWED';
  const { gatewayKey } = body;
  const before = world.get(GATEWAYS, sender)?.gatewayKey;
  if (before !== undefined && equalBytes(before, gatewayKey)) return 'GATEWAY_APPOINTED';
  return () => world.set(GATEWAYS, sender, { gatewayKey });
};

interface Signer {
  readonly id: AccountId;
  readonly keyHolder: KeyHolder;
}

/** Both keys must have the same holder, or a reading would be marked with one who did not sign. */
function maySignFor({ world, sender }: CheckContext, signer: Signer, meter: AccountId): boolean {
  if (equalBytes(signer.id, meter)) return true;
  const appointed = world.get(GATEWAYS, meter)?.gatewayKey;
  if (appointed === undefined || !equalBytes(appointed, sender.publicKey)) return false;
  return signer.keyHolder !== 'home' && factsOf(world, meter).keyHolder === signer.keyHolder;
}

/** Filling a gap takes work for each of its periods, and one transaction's work is bounded. */
function endsLongGap({ chain }: CheckContext, meter: Meter, endMs: bigint): boolean {
  const periodMs = marketOf(chain, meter.market)?.periodMs ?? 0n;
  return (
    meter.endMs < enrolledFromMs(chain, meter) ||
    endMs - meter.endMs > MAX_CARRIED_PERIODS * periodMs
  );
}

interface Refusal {
  readonly code: ErrorCode;
  /** Whose receipt line reports it: a stranger must not write into a household's history. */
  readonly account: AccountId;
}

function judgeRow(
  context: CheckContext,
  { signer, body }: { readonly signer: Signer; readonly body: BodyOf<'readings'> },
  row: number,
): Refusal | Writes {
  const { world, timeMs } = context;
  const id = body.meters[row] as AccountId;
  const meter = world.get(METERS, id);
  const sender = world.get(ACCOUNTS, id);
  if (meter === undefined || sender === undefined || !maySignFor(context, signer, id))
    return { code: 'NO_GATEWAY', account: signer.id };
  const account = meter.participant;
  if (isSuspended(sender, timeMs)) return { code: 'SUSPENDED', account };
  const { endMs, sequence } = body;
  const importWh = body.importWh[row] as WattHour;
  const exportWh = body.exportWh[row] as WattHour;
  const shown = { endMs, importWh, exportWh, sequence };
  const found = reading({ ...context, sender }, { sender: id, body: shown });
  if (typeof found === 'string') return { code: found, account };
  return endsLongGap(context, meter, endMs) ? { code: 'READING_GAP', account } : found;
}

/** No meter is named twice, so no reading depends on another and all are judged before a write. */
const isWellFormed = ({ meters, importWh, exportWh }: BodyOf<'readings'>): boolean =>
  meters.length > 0 &&
  importWh.length === meters.length &&
  exportWh.length === meters.length &&
  meters.every((id, row) => row === 0 || compareBytes(meters[row - 1] as AccountId, id) < 0);

export const readings: TxRule<'readings'> = (context, { sender, body }) => {
  if (context.sender.role !== 'meter') return 'UNKNOWN_METER';
  const own = context.world.get(METERS, sender);
  if (own !== undefined && isUnbound(own)) return 'METER_ENDED';
  if (!isWellFormed(body)) return 'BAD_ENCODING';
  const batch = {
    signer: { id: sender, keyHolder: factsOf(context.world, sender).keyHolder },
    body,
  };
  const verdicts = body.meters.map((_, row) => judgeRow(context, batch, row));
  if (verdicts.every((one) => typeof one !== 'function')) return (verdicts[0] as Refusal).code;
  return (applying) => {
    for (const [row, verdict] of verdicts.entries()) {
      if (typeof verdict === 'function') verdict(applying);
      else {
        const fields = [body.endMs, row, verdict.code];
        applying.ledger.line({ kind: 'refusedReading', account: verdict.account, fields });
      }
    }
  };
};
