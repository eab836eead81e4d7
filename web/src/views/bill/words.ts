// The bill, in each language.
import { wordsOf } from '../../show/language.js';
import { withoutTrading } from '../../show/withoutTrading.js';

interface BillWords {
  readonly toPay: (time: string) => string;
  readonly toGet: (time: string) => string;
  readonly soFar: (time: string) => string;
  readonly less: (amount: string) => string;
  readonly more: (amount: string) => string;
  readonly settledUntil: (time: string) => string;
  readonly proving: string;
  readonly nothing: string;
  /** No node answers, or none with a proof. */
  readonly unproved: string;
  readonly before: string;
  readonly after: string;
  readonly madeOf: string;
  readonly boughtNeighbours: string;
  readonly soldNeighbours: string;
  readonly boughtGrid: string;
  readonly soldGrid: string;
  readonly rewards: string;
  readonly penalties: string;
  readonly fees: string;
  readonly tieBought: (tie: string) => string;
  readonly tieSold: (tie: string) => string;
  readonly tieFee: (tie: string) => string;
  readonly sum: string;
  readonly gridOnly: string;
  readonly days: string;
  readonly hours: string;
  readonly periods: string;
  readonly used: (kWh: string) => string;
  readonly gave: (kWh: string) => string;
  readonly keep: string;
  readonly keepWhy: string;
  readonly keepTold: string;
  readonly page: string;
  readonly table: string;
  readonly data: string;
  readonly check: string;
  readonly checkWhy: string;
  readonly choose: string;
  readonly holds: (time: string, signers: number) => string;
  readonly changed: string;
  /** Of a bill of energy sharing. */
  readonly billValid: string;
  readonly billInvalid: string;
  readonly says: (where: string, says: string, proved: string) => string;
  readonly noStatement: string;
  /** Of a spreadsheet or a printed page. */
  readonly noProofs: string;
  readonly newerFile: string;
  readonly noPdf: string;
  readonly notNow: string;
}

const tradingWords = wordsOf<BillWords>({
  en: {
    toPay: (time) => `{} to pay for ${time}`,
    toGet: (time) => `{} to receive for ${time}`,
    soFar: (time) => `${time} so far`,
    less: (amount) => `${amount} better than with the grid alone`,
    more: (amount) => `${amount} worse than with the grid alone`,
    settledUntil: (time) => `Settled until ${time}`,
    proving: 'Adding up and verifying each total …',
    nothing: 'Nothing is settled for these dates yet',
    unproved: 'This bill cannot be proved right now',
    before: 'Earlier',
    after: 'Later',
    madeOf: 'Breakdown',
    boughtNeighbours: 'Bought from neighbours',
    soldNeighbours: 'Sold to neighbours',
    boughtGrid: 'From the grid',
    soldGrid: 'To the grid',
    rewards: 'Rewards',
    penalties: 'Penalties',
    fees: 'Fees',
    tieBought: (tie) => `Bought over the tie ${tie}`,
    tieSold: (tie) => `Sold over the tie ${tie}`,
    tieFee: (tie) => `Fee of the tie ${tie}`,
    sum: 'Total',
    gridOnly: 'With the grid alone',
    days: 'Day by day',
    hours: 'Hour by hour',
    periods: 'Details by period',
    used: (kWh) => `${kWh} imported`,
    gave: (kWh) => `${kWh} exported`,
    keep: 'Save a copy',
    keepWhy:
      'The files to print and for programs contain all proofs, so anybody can verify them ' +
      'without this page. The spreadsheet has only the figures.',
    keepTold:
      'These totals come from your node and are not verified. Your community began with older ' +
      'rules, which can prove single entries but not totals.',
    page: 'To print',
    table: 'For a spreadsheet',
    data: 'For programs',
    check: 'Check a statement',
    checkWhy: 'Drop a statement or a bill here to verify it. Even one changed digit is detected.',
    choose: 'Choose a file',
    holds: (time, signers) =>
      `All figures are verified: ${time}, signed by ${signers} ` +
      `${signers === 1 ? 'validator' : 'validators'} of your community.`,
    changed: 'This file was changed.',
    billValid: 'This bill is valid.',
    billInvalid: 'This bill is not valid. Ask your community for an explanation.',
    says: (where, says, proved) =>
      `${where}: the file says ${says}, but the proof shows ${proved}.`,
    noStatement: 'This file is not a statement of your community, or it is damaged.',
    noProofs:
      'Spreadsheets and printed pages contain no proofs, so nobody can check them. Ask for the ' +
      'file that the page saves under “To print” or “For programs”.',
    newerFile: 'A newer release of Busbar made this file. Update Busbar to check it.',
    noPdf:
      'This page cannot check a PDF. Your personal page checks the community’s invoices, and so ' +
      'does “busbar verify FILE --genesis genesis.json”. A page printed to PDF has no proofs.',
    notNow: 'This cannot be checked right now. Try again in a moment.',
  },
  zh: {
    toPay: (time) => `${time}应付 {}`,
    toGet: (time) => `${time}应收 {}`,
    soFar: (time) => `${time}至今`,
    less: (amount) => `比只用电网划算 ${amount}`,
    more: (amount) => `比只用电网多花 ${amount}`,
    settledUntil: (time) => `已结算至 ${time}`,
    proving: '正在合计并核对每一笔……',
    nothing: '这段时间还没有结算',
    unproved: '这份账单目前无法证明',
    before: '更早',
    after: '更晚',
    madeOf: '构成',
    boughtNeighbours: '向邻居购买',
    soldNeighbours: '卖给邻居',
    boughtGrid: '来自电网',
    soldGrid: '送往电网',
    rewards: '奖励',
    penalties: '罚金',
    fees: '费用',
    tieBought: (tie) => `经联络线 ${tie} 购电`,
    tieSold: (tie) => `经联络线 ${tie} 售电`,
    tieFee: (tie) => `联络线 ${tie} 的费用`,
    sum: '合计',
    gridOnly: '只用电网',
    days: '逐日',
    hours: '逐时',
    periods: '经过',
    used: (kWh) => `外来 ${kWh}`,
    gave: (kWh) => `送出 ${kWh}`,
    keep: '保存',
    keepWhy: '打印和供程序使用的文件内含全部证明：任何人无需本页即可核对。电子表格只有数字。',
    keepTold: '按您的节点所述。您的社区沿用较早的规则，合计没有证明；每一行仍可单独证明。',
    page: '打印',
    table: '电子表格',
    data: '供程序使用',
    check: '核对账单',
    checkWhy: '把别人给您的文件拖到这里。改动一个数字也会被发现。',
    choose: '选择文件',
    holds: (time, signers) => `每个数字都正确：${time}，由社区的 ${signers} 位验证者签名。`,
    changed: '此文件被改动过。',
    billValid: '此账单有效。',
    billInvalid: '此账单无效，请向社区询问原因。',
    says: (where, says, proved) => `${where}：文件写的是 ${says}，证明的是 ${proved}。`,
    noStatement: '这不是您社区的账单，或文件已损坏。',
    noProofs:
      '电子表格和打印件里没有证明，所以无法核对。请索取本页用“打印”或“供程序使用”保存的文件。',
    newerFile: '此文件由较新版本的 Busbar 生成。请更新 Busbar 后再核对。',
    noPdf:
      '本页无法核对 PDF。社区开具的账单可在您的个人页面核验，也可用' +
      '“busbar verify FILE --genesis genesis.json”核验。打印成 PDF 的页面里没有证明。',
    notNow: '现在无法核对，请稍后再试。',
  },
  de: {
    toPay: (time) => `{} zu zahlen für ${time}`,
    toGet: (time) => `{} Guthaben für ${time}`,
    soFar: (time) => `${time} bis jetzt`,
    less: (amount) => `${amount} besser als nur mit dem Netz`,
    more: (amount) => `${amount} schlechter als nur mit dem Netz`,
    settledUntil: (time) => `Abgerechnet bis ${time}`,
    proving: 'Rechnet zusammen und prüft jede Summe …',
    nothing: 'In dieser Zeit ist noch nichts abgerechnet',
    unproved: 'Diese Rechnung ist gerade nicht zu beweisen',
    before: 'Früher',
    after: 'Später',
    madeOf: 'Woraus es besteht',
    boughtNeighbours: 'Von Nachbarn gekauft',
    soldNeighbours: 'An Nachbarn verkauft',
    boughtGrid: 'Aus dem Netz',
    soldGrid: 'Ins Netz',
    rewards: 'Prämien',
    penalties: 'Strafen',
    fees: 'Gebühren',
    tieBought: (tie) => `Über die Kuppelleitung ${tie} gekauft`,
    tieSold: (tie) => `Über die Kuppelleitung ${tie} verkauft`,
    tieFee: (tie) => `Gebühr der Kuppelleitung ${tie}`,
    sum: 'Zusammen',
    gridOnly: 'Nur mit dem Netz',
    days: 'Tag für Tag',
    hours: 'Stunde für Stunde',
    periods: 'Wie es dazu kam',
    used: (kWh) => `${kWh} von außen`,
    gave: (kWh) => `${kWh} an andere`,
    keep: 'Aufheben',
    keepWhy:
      'In den Dateien zum Drucken und für Programme stecken alle Beweise: Jeder kann sie prüfen, ' +
      'auch ohne diese Seite. Die Tabelle hat nur die Zahlen.',
    keepTold:
      'So sagt es Ihr Knoten. Ihre Gemeinschaft begann mit älteren Regeln, unter denen nichts ' +
      'eine Summe beweist; jede einzelne Zeile ist weiter beweisbar.',
    page: 'Zum Drucken',
    table: 'Für die Tabelle',
    data: 'Für Programme',
    check: 'Eine Rechnung prüfen',
    checkWhy:
      'Ziehen Sie eine Datei hierher, die Sie bekommen haben. Eine geänderte Ziffer wird gefunden.',
    choose: 'Datei wählen',
    holds: (time, signers) =>
      `Jede Zahl stimmt: ${time}, unterschrieben von ${signers} ` +
      `${signers === 1 ? 'Prüfer' : 'Prüfern'} Ihrer Gemeinschaft.`,
    changed: 'Diese Datei wurde geändert.',
    billValid: 'Diese Rechnung ist gültig.',
    billInvalid: 'Diese Rechnung ist nicht gültig. Bitten Sie Ihre Gemeinschaft um eine Erklärung.',
    says: (where, says, proved) => `${where}: Dort steht ${says}, bewiesen ist ${proved}.`,
    noStatement: 'Das ist keine Rechnung Ihrer Gemeinschaft, oder sie ist beschädigt.',
    noProofs:
      'In Tabellen und Ausdrucken stecken keine Beweise, darum kann sie niemand prüfen. Bitten ' +
      'Sie um die Datei, die diese Seite unter „Zum Drucken“ oder „Für Programme“ sichert.',
    newerFile:
      'Diese Datei stammt von einer neueren Busbar-Version. Aktualisieren Sie Busbar zum Prüfen.',
    noPdf:
      'Diese Seite kann kein PDF prüfen. Rechnungen der Gemeinschaft prüft Ihre persönliche ' +
      'Seite oder „busbar verify DATEI --genesis genesis.json“. Ein als PDF gedruckter Auszug ' +
      'enthält keine Beweise.',
    notNow: 'Das lässt sich gerade nicht prüfen. Versuchen Sie es gleich noch einmal.',
  },
});

export const billWords = withoutTrading(tradingWords, {
  en: {
    boughtNeighbours: 'From neighbours',
    soldNeighbours: 'To neighbours',
  },
  zh: {
    boughtNeighbours: '来自邻居',
    soldNeighbours: '给邻居',
  },
  de: {
    boughtNeighbours: 'Von Nachbarn',
    soldNeighbours: 'An Nachbarn',
  },
});
