// Topping up, in each language.
import { wordsOf } from '../../show/language.js';

export const topUpWords = wordsOf({
  en: {
    title: 'Top up your account',
    how:
      'Transfer the amount from your bank with this reference. Your operator adds it to your ' +
      'account when it appears on the bank statement.',
    transfer: 'Your transfer',
    amount: 'Amount',
    noAmount: 'Enter an amount such as 50 or 12.50.',
    to: 'To',
    reference: 'Reference',
    scan: 'Scan with your banking app',
    unknown: 'Ask your operator for the community’s bank account.',
    account: 'The community’s bank account',
    accountWhy: 'Enter it once, as your operator gave it to you.',
    holder: 'Account holder',
    save: 'Save',
    change: 'Change the bank account',
    wrongIban: 'This is not a valid IBAN. Check it for typing errors.',
    wrongName: 'Enter the account holder, with at most 70 characters.',
  },
  zh: {
    title: '为账户充值',
    how: '请从您的银行转账并填写此附言。款项出现在银行对账单上后，运营者会把它记入您的账户。',
    transfer: '您的转账',
    amount: '金额',
    noAmount: '请输入金额，例如 50 或 12.50。',
    to: '收款方',
    reference: '附言',
    scan: '用银行应用扫码',
    unknown: '请向运营者询问社区的银行账户。',
    account: '社区的银行账户',
    accountWhy: '按运营者提供的信息输入一次即可。',
    holder: '户名',
    save: '保存',
    change: '更改银行账户',
    wrongIban: '这不是有效的 IBAN，请检查是否输错。',
    wrongName: '请输入户名，最多 70 个字符。',
  },
  de: {
    title: 'Konto aufladen',
    how:
      'Überweisen Sie den Betrag mit diesem Verwendungszweck. Ihr Betreiber schreibt ihn gut, ' +
      'sobald er auf dem Kontoauszug steht.',
    transfer: 'Ihre Überweisung',
    amount: 'Betrag',
    noAmount: 'Geben Sie einen Betrag ein, etwa 50 oder 12,50.',
    to: 'An',
    reference: 'Verwendungszweck',
    scan: 'Mit der Banking-App scannen',
    unknown: 'Fragen Sie Ihren Betreiber nach dem Bankkonto der Gemeinschaft.',
    account: 'Das Bankkonto der Gemeinschaft',
    accountWhy: 'Geben Sie es einmal so ein, wie Ihr Betreiber es Ihnen genannt hat.',
    holder: 'Kontoinhaber',
    save: 'Speichern',
    change: 'Bankkonto ändern',
    wrongIban: 'Das ist keine gültige IBAN. Prüfen Sie sie auf Tippfehler.',
    wrongName: 'Geben Sie den Kontoinhaber mit höchstens 70 Zeichen ein.',
  },
});
