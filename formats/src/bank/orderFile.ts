// Reads a file of direct debits (ISO 20022 pain.008) or transfers (pain.001) as Busbar writes it:
// one payment block in euros. The rules: docs/operators/bank.md.
import { DAY_MS } from '../../../core/src/time.js';
import { explain } from '../../../messages/src/explanation.js';
import { createFileError } from '../files/fileError.js';
import { findElement, findText, listChildren, type XmlElement } from '../table/xml.js';
import { absCents, sumCents } from './cents.js';
import type { IsoMessage } from './isoMessages.js';
import { cleanText } from './transaction.js';

/** The message id of one of Busbar's files: BB, the day of its creation, and random digits. */
export const findFileId = (text: string): string | undefined =>
  /BB\d{8}[0-9A-F]{8}/.exec(text)?.[0];

interface Party {
  readonly name: string;
  readonly iban: string;
  readonly bic: string;
  readonly address:
    | Readonly<Record<'street' | 'postcode' | 'town' | 'country', string>>
    | undefined;
}

export interface FileOrder extends Party {
  readonly endToEndId: string;
  /** Positive for a direct debit. */
  readonly cents: bigint;
  readonly mandate: string;
  readonly mandateDate: string;
  readonly text: string;
  /** The earlier values of what has changed about the mandate. */
  readonly amendment:
    | (Readonly<Record<'reference' | 'creditorId' | 'creditorName', string>> & {
        readonly hasNewAccount: boolean;
      })
    | undefined;
}

export interface OrderFile {
  readonly messageId: string;
  readonly kind: 'debit' | 'payout';
  readonly createdMs: number;
  /** Of collection or execution. */
  readonly day: number;
  readonly community: Party & Readonly<Record<'creditorId' | 'senderId', string>>;
  readonly orders: readonly FileOrder[];
}

const read = (from: XmlElement | undefined, path: string): string =>
  cleanText(findText(from, path) ?? '');

function readParty(from: XmlElement | undefined, role: string): Party {
  const place = findElement(from, `${role}/PstlAdr`);
  const address = place && {
    street: `${read(place, 'StrtNm')} ${read(place, 'BldgNb')}`.trim(),
    postcode: read(place, 'PstCd'),
    town: read(place, 'TwnNm'),
    country: read(place, 'Ctry'),
  };
  return {
    name: read(from, `${role}/Nm`),
    iban: read(from, `${role}Acct/Id/IBAN`),
    bic: read(from, `${role}Agt/FinInstnId/BICFI`),
    address,
  };
}

/** 0 for anything but an amount within SEPA's limit. */
const parseCents = (text: string): bigint =>
  /^\d{1,12}\.\d\d$/.test(text) ? BigInt(text.replace('.', '')) : 0n;

function readOrder(order: XmlElement, isDebit: boolean): FileOrder {
  const mandate = findElement(order, 'DrctDbtTx/MndtRltdInf');
  const changes = findElement(mandate, 'AmdmntInfDtls');
  return {
    ...readParty(order, isDebit ? 'Dbtr' : 'Cdtr'),
    endToEndId: read(order, 'PmtId/EndToEndId'),
    cents: isDebit ? parseCents(read(order, 'InstdAmt')) : -parseCents(read(order, 'Amt/InstdAmt')),
    mandate: read(mandate, 'MndtId'),
    mandateDate: read(mandate, 'DtOfSgntr'),
    text: read(order, 'RmtInf/Ustrd'),
    amendment: changes && {
      reference: read(changes, 'OrgnlMndtId'),
      creditorId: read(changes, 'OrgnlCdtrSchmeId/Id/PrvtId/Othr/Id'),
      creditorName: read(changes, 'OrgnlCdtrSchmeId/Nm'),
      hasNewAccount: findElement(changes, 'OrgnlDbtrAcct') !== undefined,
    },
  };
}

function isIntact({ createdMs, day, orders }: OrderFile, controlSum: string): boolean {
  const ids = new Set(orders.map(({ endToEndId }) => endToEndId));
  return (
    Number.isInteger(createdMs) &&
    Number.isInteger(day) &&
    ids.size === Math.max(1, orders.length) &&
    orders.every((one) => one.cents !== 0n && /^[A-Z0-9-]{1,30}\.\d{1,4}$/.test(one.endToEndId)) &&
    absCents(sumCents(orders)) === parseCents(controlSum)
  );
}

/** Undefined for another message. Throws FILE_FORMAT for a foreign or changed file. */
export function readOrderFile({ file, root }: IsoMessage): OrderFile | undefined {
  const debits = findElement(root, 'CstmrDrctDbtInitn');
  const message = debits ?? findElement(root, 'CstmrCdtTrfInitn');
  if (message === undefined) return undefined;
  const [isDebit, messageId] = [debits !== undefined, read(message, 'GrpHdr/MsgId')];
  if (findFileId(messageId) !== messageId)
    throw createFileError({ file }, explain('errors.bankFile.foreignOrders'));
  const block = findElement(message, 'PmtInf');
  const found: OrderFile = {
    messageId,
    kind: isDebit ? 'debit' : 'payout',
    // The file has the machine's local time.
    createdMs: Date.parse(read(message, 'GrpHdr/CreDtTm')),
    day: Date.parse(read(block, isDebit ? 'ReqdColltnDt' : 'ReqdExctnDt/Dt')) / DAY_MS,
    community: {
      ...readParty(block, isDebit ? 'Cdtr' : 'Dbtr'),
      creditorId: read(block, 'CdtrSchmeId/Id/PrvtId/Othr/Id'),
      senderId: read(message, 'GrpHdr/InitgPty/Id/OrgId/Othr/Id'),
    },
    orders: listChildren(block, isDebit ? 'DrctDbtTxInf' : 'CdtTrfTxInf').map((order) =>
      readOrder(order, isDebit),
    ),
  };
  if (isIntact(found, read(message, 'GrpHdr/CtrlSum'))) return found;
  throw createFileError({ file }, explain('errors.bankFile.changedOrders'));
}
