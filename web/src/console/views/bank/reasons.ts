// Why an item is in no bank file, and why a bank returned it.
import { wordsOf } from '../../../show/language.js';

export const hindranceWords = wordsOf({
  en: {
    currency: 'not in euros',
    erased: 'member erased',
    iban: 'no IBAN',
    notSepa: 'account outside SEPA',
    mandate: 'no valid mandate',
    transfer: 'pays by transfer',
    unpaid: 'corrects an unpaid invoice',
  },
  de: {
    currency: 'nicht in Euro',
    erased: 'Mitglied gelöscht',
    iban: 'keine IBAN',
    notSepa: 'Konto außerhalb von SEPA',
    mandate: 'kein gültiges Mandat',
    transfer: 'zahlt per Überweisung',
    unpaid: 'korrigiert eine unbezahlte Rechnung',
  },
  zh: {
    currency: '非欧元',
    erased: '成员已删除',
    iban: '没有 IBAN',
    notSepa: '账户不在 SEPA 区',
    mandate: '没有有效的扣款授权',
    transfer: '自行转账',
    unpaid: '所更正的账单尚未支付',
  },
});

/** The common reason codes of the SEPA schemes. */
const returnWords = wordsOf<Readonly<Record<string, string>>>({
  en: {
    AC01: 'wrong IBAN',
    AC04: 'account closed',
    AC06: 'account blocked',
    AM04: 'insufficient funds',
    MD01: 'no mandate',
    MD06: 'the member objected',
    MS02: 'the member refused',
    MS03: 'no reason given',
  },
  de: {
    AC01: 'falsche IBAN',
    AC04: 'Konto aufgelöst',
    AC06: 'Konto gesperrt',
    AM04: 'keine Deckung',
    MD01: 'kein Mandat',
    MD06: 'Widerspruch des Mitglieds',
    MS02: 'vom Mitglied abgelehnt',
    MS03: 'ohne Angabe von Gründen',
  },
  zh: {
    AC01: 'IBAN 有误',
    AC04: '账户已注销',
    AC06: '账户已冻结',
    AM04: '余额不足',
    MD01: '没有授权',
    MD06: '成员提出异议',
    MS02: '成员拒付',
    MS03: '未说明原因',
  },
});

export const describeReturn = (code: string): string =>
  Object.hasOwn(returnWords(), code) ? (returnWords()[code] as string) : code;
