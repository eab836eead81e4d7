// The words of the billing checklist.
import { wordsOf } from '../../../show/language.js';

const en = {
  title: 'Invoices',
  month: 'Month',
  begin: 'First month to bill',
  openMonth: (month: string) => `${month} (open)`,
  firstMonth: 'Your first month',
  steps: {
    ...{ data: 'Meter data', preview: 'Preview', close: 'Close the month' },
    ...{ send: 'Send', collect: 'Collect and pay out', match: 'Match payments' },
  },
  stepStates: { done: 'done', now: 'to do', later: 'later' },
  noData: 'No meter values have been imported yet.',
  days: (complete: number, due: number) => `${complete} of ${due} days are complete.`,
  dataClosed: 'The values of this month are billed.',
  liveMeters: 'The meters report by themselves.',
  silent: (count: number) => `Meters without a current reading: ${count}.`,
  toData: 'Go to the meter data',
  previewHint: 'See each amount before anything is issued.',
  totals: (charges: string, credits: string) => `Members pay ${charges}; producers get ${credits}.`,
  notOver: (day: string) => `The month can be closed after ${day}.`,
  closeHint: 'Closed invoices never change. Later values lead to a correction next month.',
  closed: (count: number, date: string) => `${count} documents issued on ${date}.`,
  sent: (done: number, all: number) => `${done} of ${all} sent or handed over.`,
  toCollect: (debits: string, payouts: string) => `${debits} to collect, ${payouts} to pay out.`,
  collected: 'Nothing is waiting for a bank file.',
  stillOpen: (count: number) => `Documents not yet paid: ${count}.`,
  settled: 'Everything is paid.',
  showPreview: 'Show the preview',
  previewSpan: (from: string, to: string) => `${from} to ${to}`,
  ...{ charges: 'Members pay', credits: 'Producers get', corrections: 'Corrections' },
  ...{ shared: 'Shared', member: 'Member', bought: 'Bought', sold: 'Sold', total: 'Amount' },
  ...{ due: 'To pay', pdf: 'PDF', search: 'Search by name or number', nobody: 'Nobody matches.' },
  ...{ number: 'Number', kind: 'Kind', state: 'Payment', delivery: 'Delivery' },
  negative: 'A minus sign means that the member gets money.',
  kinds: { charges: 'Invoice', credits: 'Self-billing note', correction: 'Correction' },
  findings: {
    gap: 'Values are missing',
    provisional: 'Values are provisional',
    partial: "The grid operator's shares for closed days are incomplete; import the missing ones",
    exposed:
      'At times fewer than three members fed in, or drew power, so the totals show their values',
    unreconciled: "The grid operator's shares do not add up and were adjusted",
    recomputed: "The grid operator's shares differ from our own calculation",
    estimated: 'Some values are estimated',
  },
  warnings: {
    noName: 'No name, so the month cannot be closed',
    notRegistered: 'Will be added to the members',
    noAddress: 'No address',
    noIban: 'No IBAN for the payout',
    noVatId: 'No VAT number',
  },
  lacks: { noAddress: 'address', noCountry: 'country', noIban: 'IBAN', noVatId: 'VAT number' },
  communityLacks: (what: string) => `The invoices would lack your community's ${what}.`,
  defects: {
    invalidEInvoice:
      'Accounting software will refuse some e-invoices, because the country or a VAT number is ' +
      'missing.',
    qrIban:
      'Your IBAN is a QR-IBAN, to which these invoices cannot be paid. Enter the ordinary IBAN ' +
      'of the account in the settings.',
    swissAddress:
      'The invoices get no QR bill. It needs your name and address in Latin letters, with a ' +
      'line such as “8000 Zürich”.',
  },
  toSettings: 'Go to the settings',
  more: (count: number) => `and ${count} more`,
  allowGaps: 'Count missing values as 0 and correct them later',
  allowProvisional: 'Bill provisional values and correct them later',
  allowDifferences: "Bill these amounts although they differ from the grid operator's",
  differences: {
    title: 'The invoices have other shares than the grid operator booked',
    why:
      'Suppliers bill whatever the grid operator did not book as shared, so members would pay ' +
      'for the difference twice, or not at all.',
    otherKey: 'To bill the booked shares, choose “As the grid operator did” as the key.',
    adjusted:
      'The booked shares of consumers and producers do not add up. Check that every metering ' +
      'point is entered, and ask the grid operator for complete values.',
    incomplete:
      'The booked shares are incomplete, so those days are billed by our own calculation. Import ' +
      'the shares of every consumer and interval, or accept the differences below.',
    closedKey:
      'Closed days keep their key. If the booked shares are wrong, import corrected ones. ' +
      'Otherwise accept the differences below, and settle them with the members.',
    closed: (from: string, to: string) => `Already closed: ${from} to ${to}`,
    toKey: 'Go to the prices',
    billed: 'On the invoice',
    booked: 'Grid operator',
  },
  close: (month: string) => `Close ${month}`,
  interrupted: 'The close was interrupted. Nothing is lost.',
  held: 'The month is closed, but its backup failed. Nothing can be sent until a backup succeeds.',
  resume: 'Finish now',
  sendMails: (count: number) => `Send ${count} by email`,
  sendUncertain: (count: number) => `Send ${count} uncertain ones again`,
  uncertainHint: 'After an interruption or a restore, these emails may already have arrived.',
  noMailServer: 'To send by email, enter your mail server in the settings.',
  downloadAll: 'Download all PDFs',
  downloadPrint: (count: number) => `Download ${count} for printing`,
  markAll: 'Mark the rest as handed over',
  mailed: (count: number) => `Emails sent: ${count}.`,
  notMailed: (count: number) => `Not sent: ${count}. The mail server said:`,
  again: 'Send again',
  documents: 'Documents',
  states: {
    ...{ closed: 'open', sent: 'open', overdue: 'overdue' },
    ...{ paid: 'paid', corrected: 'corrected' },
  },
  mails: {
    ...{ waiting: 'not sent', print: 'to print', failed: 'refused', uncertain: 'uncertain' },
    ...{ mailed: 'emailed', handedOver: 'handed over' },
  },
  corrects: (numbers: string) => `corrects ${numbers}`,
};

export const words = wordsOf<typeof en>({
  en,
  de: {
    title: 'Rechnungen',
    month: 'Monat',
    begin: 'Erster abzurechnender Monat',
    openMonth: (month) => `${month} (offen)`,
    firstMonth: 'Ihr erster Monat',
    steps: {
      ...{ data: 'Messdaten', preview: 'Vorschau', close: 'Monat abschließen' },
      ...{ send: 'Versenden', collect: 'Einziehen und auszahlen', match: 'Zahlungen zuordnen' },
    },
    stepStates: { done: 'erledigt', now: 'zu tun', later: 'später' },
    noData: 'Es wurden noch keine Messwerte eingelesen.',
    days: (complete, due) => `${complete} von ${due} Tagen sind vollständig.`,
    dataClosed: 'Die Werte dieses Monats sind abgerechnet.',
    liveMeters: 'Die Zähler melden sich von selbst.',
    silent: (count) => `Zähler ohne aktuellen Stand: ${count}.`,
    toData: 'Zu den Messdaten',
    previewHint: 'Sehen Sie jeden Betrag, bevor etwas ausgestellt wird.',
    totals: (charges, credits) => `Mitglieder zahlen ${charges}; Erzeuger erhalten ${credits}.`,
    notOver: (day) => `Der Monat lässt sich nach dem ${day} abschließen.`,
    closeHint:
      'Abgeschlossene Rechnungen ändern sich nie. Spätere Werte führen im Folgemonat zu einer ' +
      'Korrektur.',
    closed: (count, date) => `${count} Belege am ${date} ausgestellt.`,
    sent: (done, all) => `${done} von ${all} versandt oder übergeben.`,
    toCollect: (debits, payouts) => `${debits} einzuziehen, ${payouts} auszuzahlen.`,
    collected: 'Nichts wartet auf eine Bankdatei.',
    stillOpen: (count) => `Noch nicht bezahlte Belege: ${count}.`,
    settled: 'Alles ist bezahlt.',
    showPreview: 'Vorschau anzeigen',
    previewSpan: (from, to) => `${from} bis ${to}`,
    ...{ charges: 'Mitglieder zahlen', credits: 'Erzeuger erhalten', corrections: 'Korrekturen' },
    ...{ shared: 'Geteilt', member: 'Mitglied', bought: 'Bezogen', sold: 'Geliefert' },
    ...{ total: 'Betrag', due: 'Zu zahlen', pdf: 'PDF', search: 'Name oder Nummer suchen' },
    ...{ nobody: 'Kein Treffer.', number: 'Nummer', kind: 'Art', state: 'Zahlung' },
    delivery: 'Zustellung',
    negative: 'Ein Minus bedeutet, dass das Mitglied Geld erhält.',
    kinds: { charges: 'Rechnung', credits: 'Gutschrift', correction: 'Korrektur' },
    findings: {
      gap: 'Werte fehlen',
      provisional: 'Werte sind vorläufig',
      partial:
        'Die Anteile des Netzbetreibers für abgeschlossene Tage sind unvollständig; importieren ' +
        'Sie die fehlenden',
      exposed:
        'Zeitweise gab es weniger als drei Einspeiser oder Verbraucher; die Summen zeigen ihre' +
        ' Werte',
      unreconciled: 'Die Anteile des Netzbetreibers gehen nicht auf und wurden angepasst',
      recomputed: 'Die Anteile des Netzbetreibers weichen von unserer Berechnung ab',
      estimated: 'Einige Werte sind geschätzt',
    },
    warnings: {
      noName: 'Kein Name, daher lässt sich der Monat nicht abschließen',
      notRegistered: 'Wird zu den Mitgliedern hinzugefügt',
      noAddress: 'Keine Anschrift',
      noIban: 'Keine IBAN für die Auszahlung',
      noVatId: 'Keine USt-IdNr.',
    },
    lacks: { noAddress: 'Anschrift', noCountry: 'Land', noIban: 'IBAN', noVatId: 'USt-IdNr.' },
    communityLacks: (what) => `Auf den Rechnungen fehlen Angaben Ihrer Gemeinschaft: ${what}.`,
    defects: {
      invalidEInvoice:
        'Buchhaltungsprogramme werden einige E-Rechnungen ablehnen, weil das Land oder eine ' +
        'USt-IdNr. fehlt.',
      qrIban:
        'Ihre IBAN ist eine QR-IBAN, auf die sich diese Rechnungen nicht bezahlen lassen. Tragen ' +
        'Sie in den Einstellungen die normale IBAN des Kontos ein.',
      swissAddress:
        'Die Rechnungen erhalten keinen QR-Zahlteil. Er braucht Ihren Namen und Ihre Anschrift ' +
        'in lateinischer Schrift, mit einer Zeile wie „8000 Zürich“.',
    },
    toSettings: 'Zu den Einstellungen',
    more: (count) => `und ${count} weitere`,
    allowGaps: 'Fehlende Werte als 0 zählen und später korrigieren',
    allowProvisional: 'Vorläufige Werte abrechnen und später korrigieren',
    allowDifferences: 'Diese Mengen abrechnen, obwohl sie von denen des Netzbetreibers abweichen',
    differences: {
      title: 'Die Rechnungen enthalten andere Anteile, als der Netzbetreiber gebucht hat',
      why:
        'Was der Netzbetreiber nicht als geteilt gebucht hat, verrechnet der Lieferant. ' +
        'Mitglieder würden die Differenz doppelt oder gar nicht bezahlen.',
      otherKey: 'Für die gebuchten Anteile wählen Sie den Schlüssel „Wie der Netzbetreiber“.',
      adjusted:
        'Die gebuchten Anteile von Verbrauchern und Erzeugern gehen nicht auf. Prüfen Sie, ob ' +
        'alle Zählpunkte eingetragen sind, und bitten Sie den Netzbetreiber um vollständige Werte.',
      incomplete:
        'Die gebuchten Anteile sind unvollständig, daher gilt für diese Tage unsere Berechnung. ' +
        'Importieren Sie die Anteile aller Verbraucher und Intervalle, oder akzeptieren Sie ' +
        'unten die Abweichungen.',
      closedKey:
        'Abgeschlossene Tage behalten ihren Schlüssel. Sind die gebuchten Anteile falsch, ' +
        'importieren Sie korrigierte. Andernfalls akzeptieren Sie unten die Abweichungen und ' +
        'gleichen sie mit den Mitgliedern aus.',
      closed: (from, to) => `Bereits abgeschlossen: ${from} bis ${to}`,
      toKey: 'Zu den Preisen',
      billed: 'Auf der Rechnung',
      booked: 'Netzbetreiber',
    },
    close: (month) => `${month} abschließen`,
    interrupted: 'Der Abschluss wurde unterbrochen. Nichts ging verloren.',
    held:
      'Der Monat ist abgeschlossen, aber die Sicherung schlug fehl. Bis eine gelingt, wird ' +
      'nichts versandt.',
    resume: 'Jetzt fertigstellen',
    sendMails: (count) => `${count} per E-Mail senden`,
    sendUncertain: (count) => `${count} ungewisse erneut senden`,
    uncertainHint:
      'Nach einem Abbruch oder einer Wiederherstellung sind diese E-Mails vielleicht schon da.',
    noMailServer:
      'Für den Versand per E-Mail tragen Sie in den Einstellungen Ihren Mailserver ein.',
    downloadAll: 'Alle PDFs herunterladen',
    downloadPrint: (count) => `${count} zum Drucken herunterladen`,
    markAll: 'Die übrigen als übergeben markieren',
    mailed: (count) => `Gesendete E-Mails: ${count}.`,
    notMailed: (count) => `Nicht gesendet: ${count}. Der Mailserver meldete:`,
    again: 'Erneut senden',
    documents: 'Belege',
    states: {
      ...{ closed: 'offen', sent: 'offen', overdue: 'überfällig' },
      ...{ paid: 'bezahlt', corrected: 'korrigiert' },
    },
    mails: {
      ...{ waiting: 'nicht versandt', print: 'zu drucken', failed: 'abgewiesen' },
      ...{ uncertain: 'ungewiss', mailed: 'per E-Mail', handedOver: 'übergeben' },
    },
    corrects: (numbers) => `korrigiert ${numbers}`,
  },
  zh: {
    title: '账单',
    month: '月份',
    begin: '首个结算月份',
    openMonth: (month) => `${month}（未结）`,
    firstMonth: '您的第一个月',
    steps: {
      ...{ data: '电表数据', preview: '预览', close: '月度结账' },
      ...{ send: '发送', collect: '收款与付款', match: '核对款项' },
    },
    stepStates: { done: '已完成', now: '待办', later: '稍后' },
    noData: '尚未导入电表数据。',
    days: (complete, due) => `${due} 天中有 ${complete} 天数据完整。`,
    dataClosed: '本月数据已结算。',
    liveMeters: '电表会自动上报。',
    silent: (count) => `${count} 块电表没有最新读数。`,
    toData: '前往电表数据',
    previewHint: '开具之前先查看每一笔金额。',
    totals: (charges, credits) => `成员应付 ${charges}；发电成员应得 ${credits}。`,
    notOver: (day) => `${day}之后可以结账。`,
    closeHint: '结账后的账单不再更改。之后到达的数据会在下个月更正。',
    closed: (count, date) => `${date}已开具 ${count} 份单据。`,
    sent: (done, all) => `${all} 份中已发送或交付 ${done} 份。`,
    toCollect: (debits, payouts) => `待收 ${debits}，待付 ${payouts}。`,
    collected: '没有需要生成银行文件的款项。',
    stillOpen: (count) => `${count} 份单据尚未结清。`,
    settled: '已全部结清。',
    showPreview: '显示预览',
    previewSpan: (from, to) => `${from}至${to}`,
    ...{ charges: '成员应付', credits: '发电成员应得', corrections: '更正', shared: '共享电量' },
    ...{ member: '成员', bought: '购入', sold: '售出', total: '金额', due: '应付', pdf: 'PDF' },
    ...{ search: '按姓名或编号搜索', nobody: '没有匹配的结果。', number: '编号', kind: '类型' },
    ...{ state: '付款', delivery: '送达' },
    negative: '负号表示成员应得的款项。',
    kinds: { charges: '账单', credits: '售电结算单', correction: '更正单' },
    findings: {
      gap: '数据缺失',
      provisional: '数据为暂定值',
      partial: '电网公司给出的已结账日期的份额不完整，请导入缺少的部分',
      exposed: '部分时段发电或用电的成员少于三位，公开的合计会显示他们的数值',
      unreconciled: '电网公司给出的份额合计不符，已作调整',
      recomputed: '电网公司给出的份额与我们的计算不同',
      estimated: '部分数据为估算值',
    },
    warnings: {
      noName: '没有姓名，因此无法结账',
      notRegistered: '将被加入成员名册',
      noAddress: '没有地址',
      noIban: '没有用于付款的 IBAN',
      noVatId: '没有税号',
    },
    lacks: { noAddress: '地址', noCountry: '国家', noIban: 'IBAN', noVatId: '税号' },
    communityLacks: (what) => `账单上将缺少社区的：${what}。`,
    defects: {
      invalidEInvoice: '缺少国家或税号，财务软件会拒收部分电子发票。',
      qrIban: '您的 IBAN 是 QR-IBAN，这些账单无法向它付款。请在设置中填写该账户的普通 IBAN。',
      swissAddress:
        '账单不会附带瑞士二维码付款单。名称和地址须用拉丁字母，并有一行形如“8000 Zürich”。',
    },
    toSettings: '前往设置',
    more: (count) => `另有 ${count} 位`,
    allowGaps: '将缺失数据按 0 计算，之后再更正',
    allowProvisional: '按暂定值结算，之后再更正',
    allowDifferences: '即使与电网公司的数据不同，仍按这些电量结算',
    differences: {
      title: '账单中的份额与电网公司登记的不同',
      why: '电网公司未登记为共享的电量由售电公司收费，因此成员会为差额重复付费或漏付。',
      otherKey: '如需按登记的份额结算，请将分配方式改为“以电网公司为准”。',
      adjusted:
        '用电方与发电方的登记份额合计不符。请检查是否已录入所有计量点，并向电网公司索取完整数据。',
      incomplete:
        '登记的份额不完整，因此这些日期按我们的计算结算。请导入所有用电方各时段的份额，或在下方接受差异。',
      closedKey:
        '已结账的日期保留原分配方式。如登记的份额有误，请导入更正后的数据；否则请在下方接受差异，并与成员另行结清。',
      closed: (from, to) => `已结账：${from} 至 ${to}`,
      toKey: '前往价格',
      billed: '账单电量',
      booked: '电网公司',
    },
    close: (month) => `结算${month}`,
    interrupted: '结账被中断，没有任何损失。',
    held: '本月已结账，但备份失败。备份成功之前无法发送。',
    resume: '立即完成',
    sendMails: (count) => `通过邮件发送 ${count} 份`,
    sendUncertain: (count) => `重新发送 ${count} 份状态不明的邮件`,
    uncertainHint: '因发送中断或从备份恢复，这些邮件可能已经送达。',
    noMailServer: '如需通过邮件发送，请在设置中填写邮件服务器。',
    downloadAll: '下载全部 PDF',
    downloadPrint: (count) => `下载 ${count} 份以供打印`,
    markAll: '将其余标记为已交付',
    mailed: (count) => `已发送 ${count} 封邮件。`,
    notMailed: (count) => `${count} 封未发送。邮件服务器的回复：`,
    again: '重新发送',
    documents: '单据',
    states: { closed: '未付', sent: '未付', overdue: '已逾期', paid: '已付', corrected: '已更正' },
    mails: {
      ...{ waiting: '未发送', print: '待打印', failed: '被拒收', uncertain: '状态不明' },
      ...{ mailed: '已发邮件', handedOver: '已交付' },
    },
    corrects: (numbers) => `更正 ${numbers}`,
  },
});
