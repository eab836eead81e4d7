// Reads what a bank rejected, and which payees it could not match, from a payment status report
// (ISO 20022 pain.002, version 03 on).
import { findElement, listChildren, type XmlElement } from '../table/xml.js';
import { type IsoMessage, readId } from './isoMessages.js';

export interface Rejection {
  /** The id of the file, as its sender gave it. */
  readonly messageId: string;
  /** Of a payment block; empty if the whole file is rejected. */
  readonly blockId: string;
  /** Undefined if a whole file or block is rejected; empty if the bank does not repeat the id. */
  readonly endToEndId: string | undefined;
  readonly mandate: string;
  /** The bank's reason, such as AC01; may be empty. */
  readonly code: string;
}

const readCode = (element: XmlElement | undefined): string =>
  readId(element, 'StsRsnInf/Rsn/Cd', 'StsRsnInf/Rsn/Prtry');

/**
 * A file or block counts as rejected as a whole only if the report lists nothing below it: freeing
 * an order that the bank still executes would collect it twice. Undefined for another message.
 */
export function readRejections({ root }: IsoMessage): Rejection[] | undefined {
  const report = findElement(root, 'CstmrPmtStsRpt');
  if (report === undefined) return undefined;
  const group = findElement(report, 'OrgnlGrpInfAndSts');
  const messageId = readId(group, 'OrgnlMsgId');
  const groupStatus = readId(group, 'GrpSts');
  const whole = { messageId, blockId: '', endToEndId: undefined, mandate: '' };
  const blocks = listChildren(report, 'OrgnlPmtInfAndSts');
  if (blocks.length === 0)
    return groupStatus === 'RJCT' ? [{ ...whole, code: readCode(group) }] : [];
  return blocks.flatMap((block): Rejection[] => {
    const blockId = readId(block, 'OrgnlPmtInfId');
    const status = readId(block, 'PmtInfSts') || groupStatus;
    const code = readCode(block) || readCode(group);
    const transactions = listChildren(block, 'TxInfAndSts');
    if (transactions.length === 0) return status === 'RJCT' ? [{ ...whole, blockId, code }] : [];
    return transactions
      .filter((one) => (readId(one, 'TxSts') || status) === 'RJCT')
      .map((one) => ({
        messageId,
        blockId,
        endToEndId: readId(one, 'OrgnlEndToEndId'),
        mandate: readId(
          one,
          'OrgnlTxRef/MndtRltdInf/MndtId',
          'OrgnlTxRef/MndtRltdInf/DrctDbtMndt/MndtId',
        ),
        code: readCode(one) || code,
      }));
  });
}

/** The bank's verification of a payee found another name. That alone does not reject the payout. */
export interface PayeeMismatch {
  /** Empty if the report does not say which payout it means. */
  readonly endToEndId: string;
  /** The bank's remark, which for a close match may be the holder's name. */
  readonly remark: string;
}

/** No match, a close match, and a file or block that was verified with mismatches. */
const MISMATCH_STATUSES: readonly string[] = ['RVNM', 'RVMC', 'RVCM'];

export function readPayeeMismatches({ root }: IsoMessage): PayeeMismatch[] {
  const report = findElement(root, 'CstmrPmtStsRpt');
  if (report === undefined) return [];
  const isMismatch = (element: XmlElement): boolean =>
    MISMATCH_STATUSES.includes(readId(element, 'TxSts', 'PmtInfSts', 'OrgnlGrpInfAndSts/GrpSts'));
  const blocks = listChildren(report, 'OrgnlPmtInfAndSts');
  const checked = blocks
    .flatMap((block) => listChildren(block, 'TxInfAndSts'))
    .filter((one) => readId(one, 'TxSts') !== '');
  if (checked.length === 0 && [report, ...blocks].some(isMismatch))
    return [{ endToEndId: '', remark: '' }];
  return checked.filter(isMismatch).map((one) => ({
    endToEndId: readId(one, 'OrgnlEndToEndId'),
    remark: readId(one, 'StsRsnInf/AddtlInf'),
  }));
}
