// The words of the Ties view.
import { wordsOf } from '../../../show/language.js';

export const words = wordsOf({
  en: {
    title: 'Ties',
    status: { open: 'open', closed: 'closed', paused: 'paused', frozen: 'frozen' },
    advice: {
      closed: 'The validators have closed this tie. Square what is left of its balance.',
      paused:
        'The other chain has newer rules, so no contracts are made. Update Busbar and upgrade ' +
        "this chain's rules; the tie then opens by itself.",
      frozen:
        'The other chain has signed two histories, so nothing from it is accepted. Trade in this ' +
        'region goes on. Pay nothing until its operators have explained it. The validators can ' +
        'then reopen the tie, or write off its undecided purchases.',
    },
    overdue: (n: number) =>
      `Purchases still undecided after their deadline: ${n}. The relay is down, or the other ` +
      'chain has halted. Start the relay. The money stays locked until then; nothing is lost.',
    nearLimit: 'At the limit, trade stops in this direction until the tie is squared.',
    interrupted: 'Squaring was interrupted. Finish it; nothing is paid twice.',
    owes: 'This region owes',
    owed: 'This region is owed',
    even: 'Nobody owes anything',
    limitOwed: (limit: string) => `is owed up to ${limit}`,
    limitOwes: (limit: string) => `owes up to ${limit}`,
    locked: (sum: string) => `Undecided purchases would add ${sum}.`,
    square: 'Square the tie',
    finish: 'Finish squaring',
    createFile: 'Create transfer file',
    byBank: (sum: string, name: string) =>
      `About ${sum} is redeemed from the tie's account and becomes a transfer to ${name}. ` +
      'This cannot be undone.',
    inChain: (sum: string, market: string) =>
      `About ${sum} moves to the tie's account in the market ${market}. No bank is needed.`,
    details: 'Bank details of the other centre',
    name: 'Account holder',
    save: 'Save',
    detailsHint: 'They stay on this computer, and never reach the chain.',
    receive: 'Book a payment by hand',
    amount: 'Amount',
    day: 'Booking date',
    book: 'Book',
    receiveHint: 'Use the amount and date that the bank shows, so that it is booked only once.',
    incoming: 'A bank statement books the payment of the other centre by this reference:',
    payout: {
      inFile: 'waits at the bank. Upload its file once; the statement then settles it.',
      returned: 'was returned. Check the bank details, and create a new file.',
      ready: 'is still to be transferred.',
      byHand: 'fits no file. Transfer it yourself with this reference:',
    },
    today: 'Today',
    yesterday: 'Yesterday',
    time: 'Time',
    capacity: 'capacity',
    sold: 'Sold',
    bought: 'Bought',
    pending: 'Undecided',
    flow: 'Flow and capacity',
  },
  de: {
    title: 'Kuppelleitungen',
    status: { open: 'offen', closed: 'geschlossen', paused: 'pausiert', frozen: 'eingefroren' },
    advice: {
      closed:
        'Die Validatoren haben diese Kuppelleitung geschlossen. Gleichen Sie den Restsaldo aus.',
      paused:
        'Die andere Blockchain hat neuere Regeln, daher entstehen keine Verträge. Aktualisieren ' +
        'Sie Busbar und die Regeln dieser Blockchain; dann geht der Handel von selbst weiter.',
      frozen:
        'Die andere Blockchain hat zwei Verläufe signiert, daher wird nichts mehr von ihr ' +
        'angenommen. Der Handel in dieser Region läuft weiter. Zahlen Sie nichts, bis die ' +
        'Betreiber das erklärt haben. Danach können die Validatoren die Leitung wieder öffnen ' +
        'oder die offenen Käufe abschreiben.',
    },
    overdue: (n) =>
      `Käufe, die nach ihrer Frist noch offen sind: ${n}. Das Relay läuft nicht, oder die ` +
      'andere Blockchain steht still. Starten Sie das Relay. Bis dahin bleibt das Geld ' +
      'gesperrt; nichts geht verloren.',
    nearLimit: 'Am Limit ruht der Handel in dieser Richtung, bis der Saldo ausgeglichen ist.',
    interrupted: 'Der Ausgleich wurde unterbrochen. Schließen Sie ihn ab; nichts fließt doppelt.',
    owes: 'Diese Region schuldet',
    owed: 'Diese Region erhält',
    even: 'Alles ausgeglichen',
    limitOwed: (limit) => `erhält bis zu ${limit}`,
    limitOwes: (limit) => `schuldet bis zu ${limit}`,
    locked: (sum) => `Offene Käufe kämen mit ${sum} hinzu.`,
    square: 'Saldo ausgleichen',
    finish: 'Ausgleich abschließen',
    createFile: 'Überweisungsdatei erstellen',
    byBank: (sum, name) =>
      `Rund ${sum} werden vom Konto der Kuppelleitung eingelöst und an ${name} überwiesen. ` +
      'Das lässt sich nicht zurücknehmen.',
    inChain: (sum, market) =>
      `Rund ${sum} gehen auf das Konto der Kuppelleitung im Markt ${market}, ganz ohne Bank.`,
    details: 'Bankverbindung der anderen Zentrale',
    name: 'Kontoinhaber',
    save: 'Speichern',
    detailsHint: 'Sie bleibt auf diesem Rechner und gelangt nie in die Blockchain.',
    receive: 'Zahlung von Hand buchen',
    amount: 'Betrag',
    day: 'Buchungstag',
    book: 'Buchen',
    receiveHint: 'Übernehmen Sie Betrag und Tag von der Bank, damit nur einmal gebucht wird.',
    incoming: 'Ein Kontoauszug bucht die Zahlung der anderen Zentrale anhand dieser Referenz:',
    payout: {
      inFile: 'warten bei der Bank. Laden Sie die Datei einmal hoch; der Auszug schließt sie ab.',
      returned: 'kamen zurück. Prüfen Sie die Bankverbindung und erstellen Sie eine neue Datei.',
      ready: 'sind noch zu überweisen.',
      byHand: 'passen in keine Datei. Überweisen Sie selbst mit dieser Referenz:',
    },
    today: 'Heute',
    yesterday: 'Gestern',
    time: 'Zeit',
    capacity: 'Kapazität',
    sold: 'Verkauft',
    bought: 'Gekauft',
    pending: 'Offen',
    flow: 'Fluss und Kapazität',
  },
  zh: {
    title: '联络线',
    status: { open: '开放', closed: '已关闭', paused: '已暂停', frozen: '已冻结' },
    advice: {
      closed: '验证节点已关闭这条联络线。请结清剩余的余额。',
      paused:
        '对方的链使用了更新的规则，因此不再签订合同。请更新 Busbar 并升级本链规则，之后会自动恢复。',
      frozen:
        '对方的链签署了两份不同的历史，因此不再接受它的任何内容。本区域内的交易照常进行。' +
        '对方运营者作出解释之前请勿付款。之后验证节点可以重新开放联络线，或核销未决的购电。',
    },
    overdue: (n) =>
      `有 ${n} 笔购电过了期限仍未确定。可能是中继程序未运行，或对方的链已停止出块。` +
      '请启动中继程序。在此之前资金保持锁定，没有任何损失。',
    nearLimit: '达到限额后，这个方向的交易将停止，直到余额结清。',
    interrupted: '结清过程被中断，请继续完成。不会重复付款。',
    owes: '本区域应付',
    owed: '本区域应收',
    even: '双方互不相欠',
    limitOwed: (limit) => `应收上限 ${limit}`,
    limitOwes: (limit) => `应付上限 ${limit}`,
    locked: (sum) => `未决的购电还将增加 ${sum}。`,
    square: '结清余额',
    finish: '完成结清',
    createFile: '生成转账文件',
    byBank: (sum, name) => `将从联络线账户赎回约 ${sum}，并转账给 ${name}。此操作无法撤销。`,
    inChain: (sum, market) => `约 ${sum} 将转入市场 ${market} 的联络线账户，无需通过银行。`,
    details: '对方交易中心的银行信息',
    name: '户名',
    save: '保存',
    detailsHint: '这些信息只保存在这台电脑上，不会上链。',
    receive: '手动登记收款',
    amount: '金额',
    day: '记账日期',
    book: '登记',
    receiveHint: '请按银行显示的金额和日期填写，以免重复入账。',
    incoming: '导入银行对账单后，对方的付款将按以下附言入账：',
    payout: {
      inFile: '等待银行处理。请上传一次文件，之后导入对账单即可结清。',
      returned: '已被退回。请核对银行信息后重新生成文件。',
      ready: '尚待转账。',
      byHand: '无法写入文件。请使用以下附言自行转账：',
    },
    today: '今天',
    yesterday: '昨天',
    time: '时间',
    capacity: '容量',
    sold: '售出',
    bought: '购入',
    pending: '未决',
    flow: '潮流与容量',
  },
});
