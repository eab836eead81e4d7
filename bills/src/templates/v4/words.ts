// The text of statements, bills and payment plans in template 4, where it differs from template 3.
// It is released and never changes.
import type { Language } from '../v1/page.js';
import type { BalanceWords } from './balanceLines.js';
import type { PlanWords } from './plan.js';

export const BALANCE_WORDS: Readonly<Record<Language, BalanceWords>> = {
  en: {
    title: 'Your account',
    opening: 'Opening balance',
    topUp: 'Top-up',
    payout: 'Payout by the operator',
    ownPayout: 'Payout that you requested',
    sent: ({ account }) => `Transfer to ${account}`,
    received: ({ account }) => `Transfer from ${account}`,
    bills: 'Electricity bills',
    other: 'Other changes',
    closing: 'Closing balance',
    note:
      'A balance includes money that is locked for orders, but no debts. Each line is ' +
      'rounded on its own.',
    otherNote:
      'Other changes are what the lines above do not explain: energy paid in advance, bills ' +
      'still owed or paid late, grants, or a booking that is missing here. If you cannot ' +
      'place the amount, ask your operator.',
  },
  de: {
    title: 'Ihr Konto',
    opening: 'Anfangssaldo',
    topUp: 'Aufladung',
    payout: 'Auszahlung durch den Betreiber',
    ownPayout: 'Von Ihnen angeforderte Auszahlung',
    sent: ({ account }) => `Überweisung an ${account}`,
    received: ({ account }) => `Überweisung von ${account}`,
    bills: 'Stromabrechnungen',
    other: 'Sonstige Änderungen',
    closing: 'Endsaldo',
    note:
      'Ein Saldo enthält das für Aufträge gesperrte Geld, aber keine Schulden. Jede Zeile ' +
      'ist für sich gerundet.',
    otherNote:
      'Sonstige Änderungen sind, was die Zeilen darüber nicht erklären: im Voraus bezahlter ' +
      'Strom, noch offene oder verspätet bezahlte Abrechnungen, Zuschüsse oder eine Buchung, ' +
      'die hier fehlt. Können Sie den Betrag nicht zuordnen, fragen Sie Ihren Betreiber.',
  },
  zh: {
    title: '您的账户',
    opening: '期初余额',
    topUp: '充值',
    payout: '运营方办理的提现',
    ownPayout: '您申请的提现',
    sent: ({ account }) => `转账给 ${account}`,
    received: ({ account }) => `来自 ${account} 的转账`,
    bills: '电费结算',
    other: '其他变动',
    closing: '期末余额',
    note: '余额包括为订单锁定的资金，不包括欠款。每行金额单独四舍五入。',
    otherNote:
      '其他变动是以上各行未能解释的部分：预付的电费、尚未付清或延迟支付的电费、补助，' +
      '或此处缺少的一笔记账。如果您不清楚这笔金额的来由，请询问运营方。',
  },
};

/** `other` names the key `as-delivered`. */
export const KEY_NAMES: Readonly<
  Record<Language, Readonly<Record<'dynamic' | 'static' | 'priority' | 'other', string>>>
> = {
  en: {
    dynamic: 'By consumption',
    static: 'By fixed shares',
    priority: 'By rank',
    other: 'As the grid operator did',
  },
  de: {
    dynamic: 'Nach Verbrauch',
    static: 'Nach festen Anteilen',
    priority: 'Nach Rang',
    other: 'Wie der Netzbetreiber',
  },
  zh: {
    dynamic: '按用电量',
    static: '按固定份额',
    priority: '按优先级',
    other: '以电网公司为准',
  },
};

export const PLAN_WORDS: Readonly<Record<Language, PlanWords>> = {
  en: {
    nothing: 'There is nothing to pay.',
    statement: ({ date }) =>
      `Payments after ${date} are not counted yet. Please deduct what you have paid since.`,
    noStatement:
      'Your recent payments may not be counted yet. Please deduct what you have paid already.',
    labels: {
      youPay: 'You pay',
      youReceive: 'You receive',
      nothingDue: 'Nothing to pay',
      credit: 'Your credit',
      balance: 'Your balance',
    },
    parts: {
      orderedDebit: ({ date, amount, when }) =>
        when === 'past'
          ? `We have already sent the bank a direct debit of ${amount} for ${date}.`
          : `The direct debit of ${amount} on ${date} is already on its way.`,
      orderedPayout: ({ date, amount, when }) =>
        when === 'past'
          ? `We have already sent the bank a transfer of ${amount} to you for ${date}.`
          : `Our transfer of ${amount} to you on ${date} is already on its way.`,
      debit: ({ date, amount }) =>
        `We will collect ${amount} from your account on ${date} or shortly after.`,
      transfer: ({ date, amount }) =>
        `Please transfer ${amount} by ${date}, quoting the reference.`,
      payout: ({ date, amount }) => `We will transfer ${amount} to you by ${date}.`,
      requestedTransfer: ({ date, amount }) =>
        `An earlier amount of ${amount} is payable by transfer, due on ${date}. If you have ` +
        'paid it, that is settled.',
      otherPayout: ({ amount }) => `We will transfer ${amount} to you.`,
      waiting: ({ amount }) =>
        `We will pay out your credit of ${amount} once your invoices are paid.`,
      kept: ({ amount }) =>
        `Your credit is ${amount}. We set it off against your next invoices, or pay it out ` +
        'if you give us a valid IBAN.',
      unclear: ({ amount }) =>
        'We are still checking payments that may concern you. We will write to you before we ' +
        `give the bank a new order for ${amount}.`,
      difference: ({ amount, side }) =>
        side === 'credit'
          ? `Once the bank has booked that, we will pay you back ${amount}, and tell you the ` +
            'date.'
          : `Once the bank has booked that, we will collect the remaining ${amount}, and ` +
            'tell you the date.',
    },
  },
  de: {
    nothing: 'Es ist nichts zu zahlen.',
    statement: ({ date }) =>
      `Zahlungen nach dem ${date} sind noch nicht berücksichtigt. Bitte ziehen Sie ab, was ` +
      'Sie seither gezahlt haben.',
    noStatement:
      'Ihre letzten Zahlungen sind vielleicht noch nicht berücksichtigt. Bitte ziehen Sie ' +
      'ab, was Sie schon gezahlt haben.',
    labels: {
      youPay: 'Sie zahlen',
      youReceive: 'Sie erhalten',
      nothingDue: 'Nichts zu zahlen',
      credit: 'Ihr Guthaben',
      balance: 'Ihr Saldo',
    },
    parts: {
      orderedDebit: ({ date, amount, when }) =>
        when === 'past'
          ? `Eine Lastschrift über ${amount} zum ${date} haben wir der Bank bereits ` + 'übergeben.'
          : `Die Lastschrift über ${amount} am ${date} ist bereits unterwegs.`,
      orderedPayout: ({ date, amount, when }) =>
        when === 'past'
          ? `Eine Überweisung über ${amount} an Sie zum ${date} haben wir der Bank bereits ` +
            'übergeben.'
          : `Unsere Überweisung über ${amount} an Sie am ${date} ist bereits unterwegs.`,
      debit: ({ date, amount }) =>
        `Wir buchen ${amount} am ${date} oder kurz danach von Ihrem Konto ab.`,
      transfer: ({ date, amount }) =>
        `Bitte überweisen Sie ${amount} bis zum ${date} mit der Zahlungsreferenz.`,
      payout: ({ date, amount }) => `Wir überweisen Ihnen ${amount} bis zum ${date}.`,
      requestedTransfer: ({ date, amount }) =>
        `Ein früherer Betrag von ${amount} ist per Überweisung zu zahlen, fällig am ${date}. ` +
        'Falls Sie ihn gezahlt haben, ist das erledigt.',
      otherPayout: ({ amount }) => `Wir überweisen Ihnen ${amount}.`,
      waiting: ({ amount }) =>
        `Ihr Guthaben von ${amount} zahlen wir aus, sobald Ihre Rechnungen bezahlt sind.`,
      kept: ({ amount }) =>
        `Ihr Guthaben beträgt ${amount}. Wir verrechnen es mit Ihren nächsten Rechnungen ` +
        'oder zahlen es aus, wenn Sie uns eine gültige IBAN nennen.',
      unclear: ({ amount }) =>
        'Wir prüfen noch Zahlungen, die Sie betreffen könnten. Bevor wir der Bank einen ' +
        `neuen Auftrag über ${amount} geben, schreiben wir Ihnen.`,
      difference: ({ amount, side }) =>
        side === 'credit'
          ? `Sobald die Bank das gebucht hat, zahlen wir Ihnen ${amount} zurück und nennen ` +
            'Ihnen das Datum.'
          : `Sobald die Bank das gebucht hat, ziehen wir die restlichen ${amount} ein und ` +
            'nennen Ihnen das Datum.',
    },
  },
  zh: {
    nothing: '无需付款。',
    statement: ({ date }) => `${date}之后的付款尚未计入。如果您此后已付款，请自行扣除。`,
    noStatement: '您最近的付款可能尚未计入。如果您已付款，请自行扣除。',
    labels: {
      youPay: '您应付',
      youReceive: '您应收',
      nothingDue: '无需付款',
      credit: '您的结余',
      balance: '您的账户余额',
    },
    parts: {
      orderedDebit: ({ date, amount, when }) =>
        when === 'past'
          ? `我们已向银行提交${date}的扣款 ${amount}。`
          : `${date}的扣款 ${amount} 已在办理中。`,
      orderedPayout: ({ date, amount, when }) =>
        when === 'past'
          ? `我们已向银行提交${date}向您转账 ${amount} 的指令。`
          : `${date}向您的转账 ${amount} 已在办理中。`,
      debit: ({ date, amount }) => `我们将于 ${date}或稍后从您的账户扣款 ${amount}，您无需操作。`,
      transfer: ({ date, amount }) => `请于 ${date}前转账 ${amount}，并注明付款参考号。`,
      payout: ({ date, amount }) => `我们将于 ${date}前向您转账 ${amount}。`,
      requestedTransfer: ({ date, amount }) =>
        `此前的款项 ${amount} 应通过转账支付，到期日为${date}。如已支付，则无需再付。`,
      otherPayout: ({ amount }) => `我们将向您转账 ${amount}。`,
      waiting: ({ amount }) => `您的账单付清后，我们将支付您的结余 ${amount}。`,
      kept: ({ amount }) =>
        `您的结余为 ${amount}。我们将用它抵扣今后的账单；如果您提供有效的 IBAN，` +
        '我们也可以支付给您。',
      unclear: ({ amount }) =>
        `我们仍在核对可能与您有关的款项。在向银行提交 ${amount} 的新指令之前，我们会通知您。`,
      difference: ({ amount, side }) =>
        side === 'credit'
          ? `银行入账后，我们将退还您 ${amount}，并告知日期。`
          : `银行入账后，我们将扣取剩余的 ${amount}，并告知日期。`,
    },
  },
};
