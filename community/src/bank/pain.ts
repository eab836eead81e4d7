// Writes a batch as ISO 20022 XML: pain.008.001.08 for direct debits, pain.001.001.09 for payouts,
// as the EPC's customer-to-PSP implementation guidelines (EPC130-08, EPC132-08) restrict them.
import { printFixed } from '../../../core/src/decimal.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { absCents, sumCents } from '../../../formats/src/bank/cents.js';
import { toSepaText } from '../../../formats/src/bank/sepaText.js';
import { splitStreet } from '../invoicePdf/address.js';
import type { BankAddress } from '../mandates/address.js';
import type { Community } from '../register/community.js';
import type { Amendment, Order, OrderDetails } from './orders.js';

export type BatchKind = 'debit' | 'payout';

export interface AccountHolder extends Pick<Community, 'name' | 'iban' | 'bic' | 'creditorId'> {
  /** Only where an order of the file needs addresses. */
  readonly address?: BankAddress | undefined;
  /** Absent from the files of release 0.8.0 and earlier. */
  readonly senderId?: string;
}

export interface BatchHead {
  readonly messageId: string;
  readonly kind: BatchKind;
  readonly createdMs: number;
  /** Of collection or execution. */
  readonly day: number;
  readonly community: AccountHolder;
}

const MAX_CHARS = { text: 140, street: 70, building: 16, postcode: 16, town: 35 };
const MINUTE_MS = 60_000;

/** `path` names nested elements. Without content nothing is written, as the schemas demand. */
function writeElement(path: string, ...children: readonly (string | undefined)[]): string {
  const content = children.join('');
  if (content === '') return '';
  return path.split('/').reduceRight((inner, name) => `<${name}>${inner}</${name}>`, content);
}

/** The apostrophe is the only character of the SEPA set that XML reserves. */
const writeText = (path: string, text = '', maxChars?: number): string =>
  writeElement(path, toSepaText(text).slice(0, maxChars).trim().replaceAll("'", '&apos;'));

/** A reference is checked when its mandate is read, and must stay as the bank knows it. */
const writeReference = (path: string, reference = ''): string =>
  writeElement(path, reference.replaceAll("'", '&apos;'));

const formatAmount = (cents: bigint): string => printFixed(absCents(cents), 2);

function writeParty(role: string, name: string, address: BankAddress | undefined): string {
  const { street, buildingNumber } = splitStreet(address?.street ?? '');
  return writeElement(
    role,
    writeText('Nm', name),
    writeElement(
      'PstlAdr',
      writeText('StrtNm', street, MAX_CHARS.street),
      writeText('BldgNb', buildingNumber, MAX_CHARS.building),
      writeText('PstCd', address?.postcode, MAX_CHARS.postcode),
      writeText('TwnNm', address?.town, MAX_CHARS.town),
      writeText('Ctry', address?.country),
    ),
  );
}

const writeBank = (role: string, bic = ''): string =>
  writeElement(
    `${role}Agt/FinInstnId`,
    writeText('BICFI', bic) || writeText('Othr/Id', 'NOTPROVIDED'),
  );

const writeCreditorId = (id = ''): string =>
  id && writeElement('Id/PrvtId/Othr', writeText('Id', id), writeText('SchmeNm/Prtry', 'SEPA'));

/** SMNDA, "same mandate, new debtor account", is valid whether or not the bank has changed too. */
const writeAmendment = (amendment: Amendment = {}): string =>
  writeElement(
    'AmdmntInfDtls',
    writeReference('OrgnlMndtId', amendment.reference),
    writeElement(
      'OrgnlCdtrSchmeId',
      writeText('Nm', amendment.creditorName),
      writeCreditorId(amendment.creditorId),
    ),
    amendment.hasNewAccount ? writeText('OrgnlDbtrAcct/Id/Othr/Id', 'SMNDA') : '',
  );

function writeOrder(head: BatchHead, order: Order, index: number): string {
  const { address, bic, amendment } = JSON.parse(order.details) as OrderDetails;
  const id = writeElement(
    'PmtId',
    writeText('InstrId', `${head.messageId}.0.${index}`),
    writeText('EndToEndId', order.endToEndId),
  );
  const amount = `<InstdAmt Ccy="EUR">${formatAmount(order.cents)}</InstdAmt>`;
  const role = head.kind === 'debit' ? 'Dbtr' : 'Cdtr';
  const rest = [
    writeParty(role, order.name, address),
    writeText(`${role}Acct/Id/IBAN`, order.iban),
    writeText('RmtInf/Ustrd', order.text, MAX_CHARS.text),
  ];
  if (head.kind === 'payout') {
    const bank = bic && writeBank(role, bic);
    return writeElement('CdtTrfTxInf', id, writeElement('Amt', amount), bank, ...rest);
  }
  const mandate = writeElement(
    'DrctDbtTx/MndtRltdInf',
    writeReference('MndtId', order.mandate),
    writeText('DtOfSgntr', order.mandateDate),
    writeText('AmdmntInd', String(amendment !== undefined)),
    writeAmendment(amendment),
  );
  return writeElement('DrctDbtTxInf', id, amount, mandate, writeBank(role, bic), ...rest);
}

function writePaymentBlock(head: BatchHead, totals: string, orders: readonly Order[]): string {
  const { name, iban, bic, creditorId, address } = head.community;
  const isDebit = head.kind === 'debit';
  const role = isDebit ? 'Cdtr' : 'Dbtr';
  return writeElement(
    'PmtInf',
    writeText('PmtInfId', `${head.messageId}.0`),
    writeText('PmtMtd', isDebit ? 'DD' : 'TRF'),
    writeText('BtchBookg', 'true'),
    totals,
    writeElement(
      'PmtTpInf',
      writeText('SvcLvl/Cd', 'SEPA'),
      // Since November 2016 the first debit of a mandate may be marked as recurrent too.
      isDebit ? writeText('LclInstrm/Cd', 'CORE') + writeText('SeqTp', 'RCUR') : '',
    ),
    writeText(isDebit ? 'ReqdColltnDt' : 'ReqdExctnDt/Dt', formatDay(head.day)),
    writeParty(role, name, address),
    writeText(`${role}Acct/Id/IBAN`, iban),
    // The BIC is optional, and one from another country than the IBAN's is usually a mistake.
    writeBank(role, bic.slice(4, 6) === iban.slice(0, 2) ? bic : ''),
    writeText('ChrgBr', 'SLEV'),
    isDebit ? writeElement('CdtrSchmeId', writeCreditorId(creditorId)) : '',
    orders.map((order, index) => writeOrder(head, order, index)).join(''),
  );
}

/** The same batch gives the same bytes, also if release 0.7.0 created it. */
export function writePain(head: BatchHead, orders: readonly Order[]): string {
  const isDebit = head.kind === 'debit';
  const schema = isDebit ? 'pain.008.001.08' : 'pain.001.001.09';
  const localMs = head.createdMs - new Date(head.createdMs).getTimezoneOffset() * MINUTE_MS;
  const totals =
    writeText('NbOfTxs', String(orders.length)) +
    writeText('CtrlSum', formatAmount(sumCents(orders)));
  const body = writeElement(
    isDebit ? 'CstmrDrctDbtInitn' : 'CstmrCdtTrfInitn',
    writeElement(
      'GrpHdr',
      writeText('MsgId', head.messageId),
      writeText('CreDtTm', new Date(localMs).toISOString().replace(/\.\d+Z$/, '')),
      totals,
      writeElement(
        'InitgPty',
        writeText('Nm', head.community.name),
        writeText('Id/OrgId/Othr/Id', head.community.senderId),
      ),
    ),
    writePaymentBlock(head, totals, orders),
  );
  const namespace = `urn:iso:std:iso:20022:tech:xsd:${schema}`;
  return (
    `<?xml version="1.0" encoding="UTF-8"?><Document xmlns="${namespace}" ` +
    'xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" ' +
    `xsi:schemaLocation="${namespace} ${schema}.xsd">${body}</Document>`
  );
}
