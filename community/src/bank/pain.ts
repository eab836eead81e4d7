// Writes a batch as ISO 20022 XML: pain.008.001.08 for direct debits, pain.001.001.09 for payouts.
import { Document } from 'sepa';
import { printFixed } from '../../../core/src/decimal.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Community } from '../register/community.js';
import { absCents } from '../../../formats/src/bank/cents.js';
import type { Order } from './orders.js';

export type BatchKind = 'debit' | 'payout';
export type AccountHolder = Pick<Community, 'name' | 'iban' | 'bic' | 'creditorId'>;

export interface BatchHead {
  readonly messageId: string;
  readonly kind: BatchKind;
  readonly createdMs: number;
  /** Of collection or execution. */
  readonly day: number;
  readonly community: AccountHolder;
}

const MAX_NAME_CHARS = 70;
const MAX_TEXT_CHARS = 140;
const SPELLINGS: Readonly<Record<string, string>> = {
  ä: 'ae',
  ö: 'oe',
  ü: 'ue',
  Ä: 'Ae',
  Ö: 'Oe',
  Ü: 'Ue',
  ß: 'ss',
  æ: 'ae',
  Æ: 'Ae',
  œ: 'oe',
  Œ: 'Oe',
  ø: 'o',
  Ø: 'O',
  ł: 'l',
  Ł: 'L',
  đ: 'd',
  Đ: 'D',
  ı: 'i',
  þ: 'th',
  Þ: 'Th',
  ð: 'd',
  '&': '+',
  '’': "'",
  '–': '-',
};

/** In the Latin character set that every SEPA bank accepts. Other scripts leave nothing. */
export const toSepaText = (text: string): string =>
  [...text.normalize('NFC')]
    .map((char) => SPELLINGS[char] ?? char)
    .join('')
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/[^A-Za-z0-9/?:().,'+-]+/g, ' ')
    .trim();

/** A name is mandatory, so one without a Latin letter gives way to `fallback`. */
export function toSepaName(name: string, fallback: string): string {
  const text = toSepaText(name);
  return (/[A-Za-z]/.test(text) ? text : toSepaText(fallback)).slice(0, MAX_NAME_CHARS).trim();
}

/** The library prints dates in the machine's zone, so they are given to it in that zone. */
const toLocalDate = (day: string): Date => new Date(`${day}T12:00:00`);

export function writePain(head: BatchHead, orders: readonly Order[]): string {
  const { name, iban, bic, creditorId } = head.community;
  const isDebit = head.kind === 'debit';
  const document = new Document(isDebit ? 'pain.008.001.08' : 'pain.001.001.09');
  document.grpHdr.id = head.messageId;
  document.grpHdr.created = new Date(head.createdMs);
  document.grpHdr.initiatorName = name;
  const info = document.createPaymentInfo();
  const [own, other] = isDebit
    ? (['creditor', 'debtor'] as const)
    : (['debtor', 'creditor'] as const);
  info[`${own}Name`] = name;
  info[`${own}IBAN`] = iban;
  // The BIC is optional, and the library refuses one from another country than the IBAN's.
  info[`${own}BIC`] = bic.slice(4, 6) === iban.slice(0, 2) ? bic : '';
  info[isDebit ? 'collectionDate' : 'requestedExecutionDate'] = toLocalDate(formatDay(head.day));
  info.creditorId = creditorId;
  info.batchBooking = true;
  // Since November 2016 the first debit of a mandate may be marked as recurrent too.
  info.sequenceType = 'RCUR';
  document.addPaymentInfo(info);
  for (const order of orders) {
    const transaction = info.createTransaction();
    transaction.end2endId = order.endToEndId;
    // The library takes only numbers, and prints them and their sum rounded to cents.
    transaction.amount = Number(printFixed(absCents(order.cents), 2));
    transaction[`${other}Name`] = order.name;
    transaction[`${other}IBAN`] = order.iban;
    transaction.mandateId = order.mandate;
    if (isDebit) transaction.mandateSignatureDate = toLocalDate(order.mandateDate);
    // As text, because sepa 3.0.0 misspells an element of the structured reference.
    transaction.remittanceInfo = order.text.slice(0, MAX_TEXT_CHARS);
    info.addTransaction(transaction);
  }
  return document.toString();
}
