// The text of a statement in template 2. It is released and never changes.
import type { Language } from '../v1/page.js';

type Correction = Readonly<
  Record<'from' | 'to' | 'imported' | 'exported' | 'estimated' | 'amount', string>
> & { readonly isCharge: boolean };

export type StatementWords = typeof en;

const en = {
  page: {
    title: 'Electricity statement',
    home: 'Household',
    get: 'You get',
    pay: 'You pay',
    even: 'Nothing to pay',
    better: 'That is {amount} better than with the grid alone.',
    worse: 'That is {amount} worse than with the grid alone.',
    same: 'With the grid alone it would have been the same.',
    soFar: 'So far: settled until {time}.',
    usedAll: 'Your home used {all} kWh from outside, {near} of them from neighbours.',
    soldAll: 'It sold {all} kWh, {near} of them to neighbours.',
    charged: 'The amount has been taken from your account at {community}.',
    credited: 'The amount is on your account at {community} already.',
    sold: 'Sold',
    traded: 'With neighbours',
    ofGrid: 'With the grid',
    fromNeighbours: 'From neighbours',
    fromGrid: 'From the grid',
    toNeighbours: 'To neighbours',
    toGrid: 'To the grid',
    plotted: 'Used above the line, sold below it, in kWh',
    amountIs: 'How the amount comes about',
    energy: 'Energy',
    price: 'Price per kWh',
    amount: 'Amount',
    boughtNeighbours: 'Bought from neighbours',
    boughtGrid: 'Bought from the grid',
    soldNeighbours: 'Sold to neighbours',
    soldGrid: 'Sold to the grid',
    rewards: 'Rewards and shares of penalties',
    fees: 'Fees',
    penalties: 'Penalties and forfeited bonds',
    sum: 'Sum',
    gridOnly: 'With the grid alone',
    saved: 'Difference',
    neighbours: 'Your neighbours',
    bought: 'Bought',
    paid: 'Paid',
    got: 'Got',
    others: 'Others',
    othersAndOwn: 'Others and your own feed-in',
    ownShare:
      'What is shown for neighbours is shared within the whole community, and can include a ' +
      'part of your own feed-in.',
    hours: 'Hour by hour',
    days: 'Day by day',
    months: 'Month by month',
    time: 'Time',
    whoSays: 'Who says so',
    signed:
      '{community} has one ledger of all meters and trades. Several parties keep it, and ' +
      'none can change it alone: {signers} of them signed it on {time}. Each figure on these ' +
      'pages, but for the split among neighbours, follows from it.',
    signedAlone:
      '{community} has one ledger of all meters and trades. A single validator keeps it, and ' +
      'signed it on {time}. Each figure on these pages, but for the split among neighbours, ' +
      'follows from it. Keep this file: it proves what was signed, should the ledger be ' +
      'rewritten.',
    unsigned:
      'The figures come from a node of {community} and were not checked when this page was ' +
      'made.',
    check:
      'Anybody can check it, without asking anyone: the file of this page carries the ' +
      'proofs, and {command} names any figure that was changed.',
    block: 'Block {height}: {hash}',
    zone: 'Times: {zone}',
  },
  parts: {
    explanation:
      'Contracts are settled first. Neighbours then share what is left, and only the rest ' +
      'goes to or comes from the grid.',
    resold:
      'Purchases and sales each exceed your meter by {energy}: contracted energy that you ' +
      'did not use was sold again, and what you did not deliver was bought in.',
    bought: {
      contract: 'Bought by contract',
      shared: 'Shared energy bought',
      grid: 'Bought from the grid',
    },
    sold: {
      contract: 'Sold by contract',
      shared: 'Shared energy sold',
      grid: 'Sold to the grid',
    },
    stages: {
      contract: 'By contract',
      shared: 'Shared',
      grid: 'Grid',
    },
    energies: {
      usedAll: 'Your home used {all} kWh from outside and bought {near} kWh from neighbours.',
      soldAll: 'It fed in {all} kWh and sold {near} kWh to neighbours.',
    },
  },
  ties: {
    title: 'Trade with other regions',
    tie: 'Tie',
    included: 'The totals for neighbours and fees include these amounts.',
  },
  corrections: {
    title: 'Corrections after a gap in the readings',
    sentence: ({ from, to, imported, exported, estimated, isCharge, amount }: Correction): string =>
      `The amounts include a correction at grid prices for ${from} to ${to}. The meter ` +
      `counted ${imported} kWh of import and ${exported} kWh of export; ${estimated} kWh had ` +
      'been billed as an estimate. ' +
      `${isCharge ? 'You pay' : 'You get'} ${amount}.`,
  },
};

const de: StatementWords = {
  page: {
    title: 'Stromabrechnung',
    home: 'Haushalt',
    get: 'Sie erhalten',
    pay: 'Sie zahlen',
    even: 'Nichts zu zahlen',
    better: 'Das ist {amount} besser als nur mit dem Netz.',
    worse: 'Das ist {amount} schlechter als nur mit dem Netz.',
    same: 'Nur mit dem Netz wäre es dasselbe gewesen.',
    soFar: 'Bisher: abgerechnet bis {time}.',
    usedAll: 'Ihr Haus hat {all} kWh von außen verbraucht, davon {near} von Nachbarn.',
    soldAll: 'Verkauft hat es {all} kWh, davon {near} an Nachbarn.',
    charged: 'Der Betrag ist schon von Ihrem Konto bei {community} abgebucht.',
    credited: 'Der Betrag ist schon auf Ihrem Konto bei {community}.',
    sold: 'Verkauft',
    traded: 'Mit Nachbarn',
    ofGrid: 'Mit dem Netz',
    fromNeighbours: 'Von Nachbarn',
    fromGrid: 'Aus dem Netz',
    toNeighbours: 'An Nachbarn',
    toGrid: 'Ins Netz',
    plotted: 'Über der Linie verbraucht, darunter verkauft, in kWh',
    amountIs: 'So entsteht der Betrag',
    energy: 'Energie',
    price: 'Preis je kWh',
    amount: 'Betrag',
    boughtNeighbours: 'Von Nachbarn gekauft',
    boughtGrid: 'Aus dem Netz gekauft',
    soldNeighbours: 'An Nachbarn verkauft',
    soldGrid: 'Ins Netz verkauft',
    rewards: 'Prämien und Anteile an Strafen',
    fees: 'Gebühren',
    penalties: 'Strafen und verfallene Sicherheiten',
    sum: 'Summe',
    gridOnly: 'Nur mit dem Netz',
    saved: 'Unterschied',
    neighbours: 'Ihre Nachbarn',
    bought: 'Gekauft',
    paid: 'Gezahlt',
    got: 'Erhalten',
    others: 'Andere',
    othersAndOwn: 'Andere und eigene Einspeisung',
    ownShare:
      'Was bei Nachbarn steht, wird in der ganzen Gemeinschaft geteilt und kann einen Teil ' +
      'Ihrer eigenen Einspeisung enthalten.',
    hours: 'Stunde für Stunde',
    days: 'Tag für Tag',
    months: 'Monat für Monat',
    time: 'Zeit',
    whoSays: 'Wer das sagt',
    signed:
      '{community} führt ein Buch über alle Zähler und Geschäfte. Mehrere führen es ' +
      'gemeinsam, und keiner kann es allein ändern: {signers} von ihnen haben es am {time} ' +
      'unterschrieben. Jede Zahl auf diesen Seiten, bis auf die Aufteilung nach Nachbarn, ' +
      'folgt daraus.',
    signedAlone:
      '{community} führt ein Buch über alle Zähler und Geschäfte. Ein einziger Validator ' +
      'führt es und hat es am {time} unterschrieben. Jede Zahl auf diesen Seiten, bis auf ' +
      'die Aufteilung nach Nachbarn, folgt daraus. Bewahren Sie diese Datei auf: Sie belegt, ' +
      'was unterschrieben wurde, falls das Buch später umgeschrieben wird.',
    unsigned:
      'Die Zahlen stammen von einem Knoten von {community} und wurden beim Erstellen nicht ' +
      'geprüft.',
    check:
      'Jeder kann das nachprüfen, ohne jemanden zu fragen: Die Datei dieser Seite enthält ' +
      'die Beweise, und {command} nennt jede Zahl, die verändert wurde.',
    block: 'Block {height}: {hash}',
    zone: 'Zeiten: {zone}',
  },
  parts: {
    explanation:
      'Zuerst werden Verträge abgerechnet. Was übrig bleibt, teilen die Nachbarn; nur der ' +
      'Rest geht ins Netz oder kommt aus dem Netz.',
    resold:
      'Käufe und Verkäufe liegen um je {energy} über Ihrem Zähler: Nicht verbrauchter Strom ' +
      'aus Verträgen wurde weiterverkauft, nicht gelieferter wurde zugekauft.',
    bought: {
      contract: 'Per Vertrag gekauft',
      shared: 'Geteilten Strom gekauft',
      grid: 'Aus dem Netz gekauft',
    },
    sold: {
      contract: 'Per Vertrag verkauft',
      shared: 'Geteilten Strom verkauft',
      grid: 'Ins Netz verkauft',
    },
    stages: {
      contract: 'Per Vertrag',
      shared: 'Geteilt',
      grid: 'Netz',
    },
    energies: {
      usedAll: 'Ihr Haus hat {all} kWh von außen verbraucht und {near} kWh von Nachbarn gekauft.',
      soldAll: 'Es hat {all} kWh eingespeist und {near} kWh an Nachbarn verkauft.',
    },
  },
  ties: {
    title: 'Handel mit anderen Regionen',
    tie: 'Kuppelleitung',
    included: 'Diese Beträge sind in den Summen für Nachbarn und Gebühren enthalten.',
  },
  corrections: {
    title: 'Korrekturen nach einer Lücke in den Zählerständen',
    sentence: ({ from, to, imported, exported, estimated, isCharge, amount }: Correction): string =>
      `Die Beträge enthalten eine Korrektur zu Netzpreisen für die Zeit von ${from} bis ` +
      `${to}. Der Zähler maß ${imported} kWh Bezug und ${exported} kWh Einspeisung; ` +
      `${estimated} kWh waren als Schätzung abgerechnet. ` +
      `${isCharge ? 'Sie zahlen' : 'Sie erhalten'} ${amount}.`,
  },
};

const zh: StatementWords = {
  page: {
    title: '电费账单',
    home: '住户',
    get: '您应收',
    pay: '您应付',
    even: '无需付款',
    better: '比只用电网划算 {amount}。',
    worse: '比只用电网亏 {amount}。',
    same: '与只用电网相同。',
    soFar: '截至 {time} 已结算。',
    usedAll: '您家从外部用电 {all} kWh，其中 {near} kWh 来自邻居。',
    soldAll: '售出 {all} kWh，其中 {near} kWh 卖给邻居。',
    charged: '此金额已从您在 {community} 的账户扣除。',
    credited: '此金额已记入您在 {community} 的账户。',
    sold: '售电',
    traded: '与邻居',
    ofGrid: '与电网',
    fromNeighbours: '来自邻居',
    fromGrid: '来自电网',
    toNeighbours: '卖给邻居',
    toGrid: '卖给电网',
    plotted: '线上为用电，线下为售电，单位 kWh',
    amountIs: '金额的由来',
    energy: '电量',
    price: '每千瓦时价格',
    amount: '金额',
    boughtNeighbours: '从邻居购电',
    boughtGrid: '从电网购电',
    soldNeighbours: '卖给邻居',
    soldGrid: '卖给电网',
    rewards: '奖励与违约金分成',
    fees: '费用',
    penalties: '罚款、违约金与没收的保证金',
    sum: '合计',
    gridOnly: '只用电网',
    saved: '差额',
    neighbours: '您的邻居',
    bought: '购电',
    paid: '付款',
    got: '收款',
    others: '其他',
    othersAndOwn: '其他及自家上网电量',
    ownShare: '与邻居的电量在整个社区内分配，其中可能包含您自家的部分上网电量。',
    hours: '每小时明细',
    days: '每日明细',
    months: '每月明细',
    time: '时间',
    whoSays: '谁来证明',
    signed:
      '{community} 有一本账，记录所有电表和交易。它由多方共同保管，任何一方都不能单独改动：' +
      '其中 {signers} 方于 {time} 签了名。除按邻居的拆分外，本账单的每个数字都由它得出。',
    signedAlone:
      '{community} 有一本账，记录所有电表和交易。它由唯一的验证者保管，该验证者于 {time} ' +
      '签了名。除按邻居的拆分外，本账单的每个数字都由它得出。请保存此文件：若账本日后被改写，' +
      '它可以证明当时签名的内容。',
    unsigned: '这些数字来自 {community} 的一个节点，生成时未经核对。',
    check: '任何人都可以自行核对，无需询问：本页的文件自带证明，{command} 会指出任何被改动的数字。',
    block: '区块 {height}：{hash}',
    zone: '时间：{zone}',
  },
  parts: {
    explanation: '先结算合同电量，剩余电量由邻居共享，其余部分才与电网结算。',
    resold: '购电量和售电量均比电表多 {energy}：未用完的合同电量已转售，未交付的合同电量已补购。',
    bought: {
      contract: '按合同购电',
      shared: '共享购电',
      grid: '从电网购电',
    },
    sold: {
      contract: '按合同售电',
      shared: '共享售电',
      grid: '卖给电网',
    },
    stages: {
      contract: '按合同',
      shared: '共享',
      grid: '电网',
    },
    energies: {
      usedAll: '您家从外部用电 {all} kWh，向邻居购电 {near} kWh。',
      soldAll: '上网电量 {all} kWh，卖给邻居 {near} kWh。',
    },
  },
  ties: {
    title: '与其他区域的交易',
    tie: '联络线',
    included: '这些金额已计入邻居和费用的合计。',
  },
  corrections: {
    title: '读数中断后的更正',
    sentence: ({ from, to, imported, exported, estimated, isCharge, amount }: Correction): string =>
      `金额包含对 ${from} 至 ${to} 按电网价格所作的更正。电表计得用电 ${imported} kWh，上网 ` +
      `${exported} kWh；此前按估计值结算了 ${estimated} kWh。` +
      `${isCharge ? '您支付' : '您获得'} ${amount}。`,
  },
};

export const STATEMENT_WORDS: Readonly<Record<Language, StatementWords>> = { en, de, zh };
