// The panel that says how a document is paid. For a direct debit it is the pre-notification.
import { magnitude } from '../../../../core/src/amount.js';
import { dayWritten } from '../../../../bills/src/statement/dates.js';
import { computePayableCents, type PaymentRequest } from '../../../../bills/src/document/model.js';
import { createEpcPayload, drawQrCode } from './paymentCode.js';
import { formatInGroups, formatMoney } from './presentation.js';
import { BODY, COLOURS, computeLeading, HEADING, PAGE, type Sheet, SMALL } from './sheet.js';
import type { PdfWords } from './words.js';

const PADDING = 4;
const CODE_SIZE = 29;
const LABEL_WIDTH = 29;

/** A letter passes through many hands, and members know their own account by its ends. */
const maskIban = (iban: string): string => iban && `${iban.slice(0, 4)} … ${iban.slice(-4)}`;

function listDetails(
  document: PaymentRequest,
  words: PdfWords,
): (readonly [label: string, value: string])[] {
  const { payment, community, member, language } = document;
  const reference = [words.reference, formatInGroups(payment.reference)] as const;
  const account = [words.yourAccount, maskIban(member.iban)] as const;
  if (payment.means === 'payout') return [account, reference];
  if (payment.means === 'transfer')
    return [[words.payee, community.name], ['IBAN', formatInGroups(community.iban)], reference];
  const { mandate, mandateDate } = payment;
  const signed =
    mandateDate && words.mandateOf({ mandate, date: dayWritten(language, mandateDate) });
  return [account, [words.mandate, signed || mandate], [words.creditorId, community.creditorId]];
}

export function drawPayment(sheet: Sheet, document: PaymentRequest): void {
  const { means, offsetCents } = document.payment;
  if (means === 'none' || document.number === '') return;
  const { words } = sheet;
  const code = createEpcPayload(document);
  const x = PAGE.left + PADDING + 1;
  const width = PAGE.right - x - PADDING - (code === undefined ? 0 : CODE_SIZE + PADDING);
  const amount = formatMoney(document, magnitude(computePayableCents(document)));
  const date = dayWritten(document.language, document.dueDate);
  // Payouts now follow the debits of the due date; documents of release 0.7.0 promised that date.
  const isLater = means === 'payout' && offsetCents !== undefined;
  const sentence = sheet.wrap(
    words[isLater ? 'payoutAfter' : means]({ amount, date }),
    width,
    BODY,
  );
  const details = listDetails(document, words)
    .map(([label, value]) => ({ label, lines: sheet.wrap(value, width - LABEL_WIDTH, BODY) }))
    .filter(({ lines }) => lines.length > 0);
  const lineCount = sentence.length + details.flatMap(({ lines }) => lines).length;
  const textHeight = computeLeading(HEADING) + 2 + lineCount * computeLeading(BODY);
  const height = Math.max(textHeight, code === undefined ? 0 : CODE_SIZE + 1) + 2 * PADDING;
  sheet.y += 4;
  sheet.reserve(height);
  const top = sheet.y;
  sheet.fill({ x: PAGE.left, y: top, width: PAGE.width, height }, COLOURS.tint, 2.5);
  let y = sheet.writeLines([words.means[means]], { x, y: top + PADDING }, HEADING);
  y = sheet.writeLines(sentence, { x, y: y + 0.5 }, BODY) + 1.5;
  for (const { label, lines } of details) {
    sheet.write(label, { x, y: y + 0.75 * computeLeading(BODY) }, SMALL);
    y = sheet.writeLines(lines, { x: x + LABEL_WIDTH, y }, BODY);
  }
  if (code !== undefined) {
    const corner = { x: PAGE.right - PADDING - CODE_SIZE, y: top + 3 };
    drawQrCode(sheet, code, { ...corner, width: CODE_SIZE, height: CODE_SIZE });
    const caption = { x: corner.x + CODE_SIZE / 2, y: corner.y + CODE_SIZE + 3.5 };
    sheet.write(words.scan, caption, { ...SMALL, size: 7, align: 'centre' });
  }
  sheet.y = top + height;
}
