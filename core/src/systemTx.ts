// System transactions: how a block names the boundary steps that it takes.
import { encode, oneOf, record, u32, type ValueOf } from './codec/codec.js';
import { hash, market, period } from './fields.js';

/** Identity of a boundary transaction (consensus 5a.1d). */
export const systemTxField = record('system transaction', {
  /** parked: the step hit a bug and was not executed (from rules version 6). */
  tag: oneOf('system', 'parked'),
  chainId: hash,
  market,
  period,
  step: u32,
  part: u32,
});
export type SystemTx = ValueOf<typeof systemTxField>;
export const encodeSystemTx = (tx: SystemTx): Uint8Array => encode(systemTxField, tx);
