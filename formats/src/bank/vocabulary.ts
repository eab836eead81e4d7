// The column names and cell values that banks use in their CSV exports, in the form that
// `normalise` gives them. What follows from them is decided in columns.ts and propose.ts.
import { words } from '../table/wordList.js';

/** Lower case, without accents, a unit in brackets, or punctuation other than the slash. */
export const normalise = (cell: string): string =>
  cell
    .slice(0, MAX_NAME_CHARS)
    .normalize('NFKD')
    .toLowerCase()
    .replace(/\p{M}|\([^()]*\)/gu, '')
    .replace(/ß/g, 'ss')
    .replace(/[^\p{L}\p{N}/]+/gu, ' ')
    .replace(/ ?\/ ?/g, '/')
    .trim();
/** No column name or keyword is longer. */
const MAX_NAME_CHARS = 100;

const listNames = (text: string): readonly string[] => words(text).map(normalise);
const collectNames = (text: string): ReadonlySet<string> => new Set(listNames(text));

/** Columns that hold nothing but money received. */
export const CREDIT_COLUMNS =
  listNames(`gutschrift, haben, eingang, credit, 收入, paid in, money in,
  credit amount, inflow, deposit, deposits, 收入金额, 贷方发生额`);
export const DEBIT_COLUMNS = collectNames(`belastung, lastschrift, soll, ausgang, debit, debet,
  支出, paid out, money out, debit amount, outflow, withdrawal, withdrawals, 支出金额, 借方发生额`);

/**
 * In both lists the first name that a file has is used. Add names only at the end: amount and date
 * identify a payment on the chain, so the same file must always give the same columns.
 */
export const AMOUNT_COLUMNS = [
  ...listNames(`betrag, umsatz, amount, montant, bedrag, importe, importo, kwota, gutschrift, haben,
    eingang, credit, 金额`),
  ...CREDIT_COLUMNS,
  ...listNames('buchungsbetrag, transaction amount, 交易金额'),
];
export const DATE_COLUMNS = listNames(`buchungstag, buchungsdatum, buchung, booking date, date,
  datum, date comptable, boekdatum, completed date, fecha, data, 交易日期, 日期, valuta,
  wertstellung, posting date, posted date, transaction date, boekingsdatum, 交易时间`);

export const DIRECTION_COLUMNS = collectNames(`direction, richtung, sens, debit/credit,
  credit/debit, debet/credit, credit/debet, debit credit, credit debit, credit debit indicator,
  cdtdbtind, d/c, c/d, dr/cr, cr/dr, in/out, soll/haben, haben/soll, s/h, soll haben kennzeichen,
  af bij, af/bij, bij/af, 收/支, 收支, 借贷标志, 借/贷`);
/** Columns that give the direction at some banks, and only the kind of payment at others. */
export const TYPE_COLUMNS = collectNames(`type, typ, tipo, art, soort, transaction type, umsatzart,
  umsatztyp, buchungsart, transaktionstyp, type d'opération, 类型, 交易类型`);
export const INCOMING = collectNames(`h, haben, c, cr, crdt, credit, bij, in, incoming, inflow,
  income, received, deposit, topup, top up, eingang, zahlungseingang, einnahme, einzahlung,
  gutschrift, überweisungsgutschrift, dauerauftragsgutschrift, bijschrijving, abono, ingreso,
  entrata, accredito, 收入, 收, 贷, 转入`);
export const OUTGOING = collectNames(`s, soll, d, dr, dbit, debit, debet, af, out, outgoing,
  outflow, expense, sent, withdrawal, ausgang, zahlungsausgang, ausgabe, auszahlung, belastung,
  afschrijving, cargo, uscita, addebito, 支出, 支, 借, 转出`);

export const STATUS_COLUMNS = collectNames(`status, state, transaction status, payment status,
  buchungsstatus, statut, état, estado, stato, 状态, 交易状态, 当前状态`);
export const BOOKED = collectNames(`book, booked, completed, complete, posted, settled, cleared,
  executed, gebucht, umsatz gebucht, abgeschlossen, ausgeführt, geboekt, voltooid, comptabilisé,
  exécuté, terminé, completado, contabilizzato, eseguito, 成功, 交易成功, 已入账, 已收钱, 已存入零钱`);
export const NOT_BOOKED = collectNames(`pending, pdng, scheduled, processing, cancelled, canceled,
  reverted, reversed, refunded, declined, rejected, failed, vorgemerkt, umsatz vorgemerkt,
  ausstehend, storno, storniert, abgelehnt, geannuleerd, in behandeling, en attente, annulé,
  rejeté, pendiente, 处理中, 失败, 交易失败, 交易关闭, 已撤销, 已退款, 已全额退款`);
/** Columns in which the bank describes a booking in its own words. */
export const REMARK_COLUMNS = collectNames(`info, buchungsinfo, buchungstext, umsatztext, vorgang,
  vorgangsart, transaktionsart, geschäftsvorfall, booking text, booking type, payment type,
  mutatiesoort, transactietype`);
/** Beginnings of words that mark a booking as cancelled or returned, besides NOT_BOOKED. */
export const REVERSAL_STEMS = listNames(`storn, gutschriftstorn, gutschriftsstorn, rücklast,
  ruecklast, rücküberw, rueckueberw, rückbuch, rueckbuch, rückgabe, rueckgabe, rückruf, rueckruf,
  zurück, zurueck, retour, widerruf, ungebucht, nicht, not booked, not completed, not executed,
  unpaid, return, revers, refund, recall, cancel, chargeback, terugboek, annul, rejet`);

/** In the title of a column of balances, or in the text of a row that states one. */
export const BALANCE_WORD = /balance|saldo|solde|kontostand|egyenleg|zustatek|остаток|余额|残高/;

export const CURRENCY_COLUMN =
  /(^| )(currency|ccy|wae?hrung|devise|munt|muntsoort|moneda|divisa|waluta|币种|货币)$/;
/** Marks the currency that the payer sent, which the bank may have converted. */
export const FOREIGN_COLUMN = /origin|foreign|fremd|ursprung|oorspr|local|source|instructed/;

/** The bank's own number for a transaction. */
export const ID_COLUMNS = collectNames('id, transaction id, transaktions id, volgnr, 交易单号');

export const OWN_IBAN_COLUMNS = collectNames(`own, own iban, own account, account, account number,
  account iban, iban/bban, iban kontoinhaber, auftragskonto, iban auftragskonto, auftraggeberkonto,
  iban auftraggeberkonto, eigene iban, konto, rekening, rekeningnummer, compte, numéro de compte,
  本方账号`);
export const PAYER_IBAN_COLUMNS = collectNames(`payer, payer iban, payer account, debtor iban,
  sender iban, counterparty, counterparty iban, counterparty account, partner iban,
  kontonummer/iban,
  iban zahlungsbeteiligter, iban zahlungspflichtiger, gegenkonto, iban gegenkonto, tegenrekening,
  tegenrekening iban/bban, rekeningnummer tegenpartij, rekening tegenpartij, compte contrepartie,
  对方账号`);
/** The first that a file has is used: a plain "name" may also be that of the account's owner. */
export const PAYER_NAME_COLUMNS = listNames(`payer name, debtor name, sender name, source name,
  counterparty name, partner name, partnername, zahlungspflichtiger, zahlungspflichtige*r,
  name zahlungsbeteiligter, begünstigter/zahlungspflichtiger, beguenstigter/zahlungspflichtiger,
  auftraggeber/empfänger, auftraggeber/begünstigter, auftraggeber, naam tegenpartij,
  naam tegenrekening, naam/omschrijving, nom contrepartie, 对方户名, 交易对方, 对方, payer,
  counterparty, name, naam, nom`);
