// Codes that a banking app scans: the EPC QR code (EPC069-12) and the Swiss QR bill (SIX
// Implementation Guidelines 2.3). Only an issued document that is paid by transfer has one.
import encodeQr from 'qr';
import { SwissQRBill } from 'swissqrbill/pdf';
import { printFixed } from '../../../../core/src/decimal.js';
import { computePayableCents, type PaymentRequest } from '../../../../bills/src/document/model.js';
import { createSwissAddress, formatName } from '../address.js';
import { SLIP_FONTS } from '../assets.js';
import { findSwissDefect, isSwiss } from '../defects.js';
import { loadFont } from '../fonts.js';
import { type Box, POINTS_PER_MM, type Sheet } from './sheet.js';

/** The limit of both standards. */
const MAX_CENTS = 99_999_999_999n;
const MAX_EPC_BYTES = 331;

const isPayable = ({ number, payment, community }: PaymentRequest, dueCents: bigint): boolean =>
  number !== '' &&
  payment.means === 'transfer' &&
  community.iban !== '' &&
  dueCents > 0n &&
  dueCents <= MAX_CENTS;

export function createEpcPayload(document: PaymentRequest): string | undefined {
  const { community, currency, payment } = document;
  const dueCents = computePayableCents(document);
  if (!isPayable(document, dueCents) || currency !== 'EUR' || isSwiss(community.iban))
    return undefined;
  const payload = [
    // Version 2 needs no BIC, and character set 1 is UTF-8.
    ...['BCD', '002', '1', 'SCT', '', formatName(community.name), community.iban],
    ...[`EUR${printFixed(dueCents, 2)}`, '', payment.reference],
  ].join('\n');
  return new TextEncoder().encode(payload).length <= MAX_EPC_BYTES ? payload : undefined;
}

/** The box includes the quiet zone. */
export function drawQrCode(sheet: Sheet, payload: string, box: Box): void {
  const rows = encodeQr(payload, 'raw', { ecc: 'medium', encoding: 'byte', border: 4 });
  sheet.fill(box, 'white', 1.5);
  const { pdf } = sheet;
  pdf.save().translate(box.x * POINTS_PER_MM, box.y * POINTS_PER_MM);
  pdf.scale((box.width * POINTS_PER_MM) / rows.length);
  for (const [y, row] of rows.entries())
    for (const dark of row.map(Number).join('').matchAll(/1+/g))
      pdf.rect(dark.index, y, dark[0].length, 1);
  pdf.fill('black').restore();
}

export function createSwissBill(document: PaymentRequest): SwissQRBill | undefined {
  const { community, currency, payment } = document;
  const dueCents = computePayableCents(document);
  const { iban } = community;
  if (!isPayable(document, dueCents) || !isSwiss(iban) || findSwissDefect(document) !== undefined)
    return undefined;
  const creditor = createSwissAddress(community, iban.slice(0, 2));
  if (creditor === undefined || (currency !== 'CHF' && currency !== 'EUR')) return undefined;
  // Without a debtor, the slip has a field to fill in by hand.
  const debtor = createSwissAddress(document.member, creditor.country);
  return new SwissQRBill(
    {
      currency,
      creditor: { ...creditor, account: iban },
      ...(debtor && { debtor }),
      // The library takes a number and prints two decimals, which is exact up to MAX_CENTS.
      amount: Number(printFixed(dueCents, 2)),
      reference: payment.reference,
      message: document.number,
    },
    { language: document.language === 'de' ? 'DE' : 'EN', fontName: 'Liberation Sans' },
  );
}

/** From the top of an A4 page, in mm. */
export const SWISS_BILL_TOP = 192;

export function drawSwissBill({ pdf }: Sheet, bill: SwissQRBill): void {
  pdf.registerFont('Liberation Sans', loadFont(SLIP_FONTS.regular) as unknown as Buffer);
  pdf.registerFont('Liberation Sans-Bold', loadFont(SLIP_FONTS.bold) as unknown as Buffer);
  // The library adds a page of its own if PDFKit's cursor is below the slip's upper edge.
  pdf.y = 0;
  pdf.save().fillColor('black');
  bill.attachTo(pdf);
  pdf.restore();
}
