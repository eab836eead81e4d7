// What an operator reads, in each language. What a cause says in detail is told by the node.
import { wordsOf } from '../../show/language.js';

interface OperateWords {
  readonly well: string;
  readonly blocked: string;
  readonly needs: (count: number) => string;
  readonly lastBlock: (seconds: string, height: string) => string;
  readonly linked: (count: string, all: string) => string;
  readonly why: string;
  readonly cause: Readonly<Record<string, string>>;
  readonly other: string;
  readonly waiting: string;
  readonly nobody: string;
  readonly digits: string;
  readonly meterNumber: (number: string) => string;
  readonly letIn: string;
  /** In place of a name that only its reader knows. */
  readonly folder: string;
  readonly invite: string;
  readonly invited: (until: string) => string;
  readonly withdraw: string;
  readonly withdrawOf: (name: string) => string;
  readonly copy: string;
  readonly copied: string;
  readonly meters: string;
  readonly neverReported: string;
  readonly silentSince: (time: string) => string;
  readonly allRead: (count: string) => string;
  readonly notRead: (missing: string, count: string) => string;
  readonly nodes: string;
  readonly behind: (blocks: string) => string;
  readonly upToDate: string;
  readonly regulator: string;
  readonly blocks: string;
  readonly checkedBy: string;
  readonly tries: (count: number) => string;
}

export const operateWords = wordsOf<OperateWords>({
  en: {
    well: 'All well',
    blocked: 'No new blocks',
    needs: (count) =>
      count === 1 ? 'One thing needs attention' : `${count} things need attention`,
    lastBlock: (seconds, height) => `Last block ${seconds} s ago, number ${height}`,
    linked: (count, all) => `${count} of ${all} validators reachable`,
    why: 'What is wrong',
    cause: {
      peers: 'This node cannot reach any peer.',
      behind: 'This node is behind and is catching up.',
      missing: 'Validators are missing.',
      still: 'No block has arrived for a while.',
      clock: 'A clock is wrong.',
      WRONG_CHAIN: 'A node has another genesis file.',
      NOT_ADMITTED: 'This node is not admitted.',
      CONFIG: 'This node’s configuration and key do not match.',
      KEY_IN_USE: 'The key of this node is used on another machine, too.',
      CONFLICT: 'A quorum has signed two blocks at the same height.',
      PERIOD_PARKED: 'A bug has parked delivery periods.',
      MARKET_PAUSED: 'A market takes no new orders.',
      OWN_FAULT: 'A bug keeps this node from making blocks. Delete nothing.',
      STEP_SUCCEEDS: 'The validators run different versions. Update them.',
      vote: 'A governance proposal is waiting for your vote.',
      expiry: 'An admission expires soon.',
      upgrade: 'The chain is about to upgrade to newer rules.',
    },
    other: 'Something does not work.',
    waiting: 'Homes that want to join',
    nobody: 'No home is waiting.',
    digits: 'The household reads out',
    meterNumber: (number) => `Meter ${number}`,
    letIn:
      'If the digits match, admit the home. To keep the centre’s key on its machine, run this ' +
      'there with the folder of its node',
    folder: 'FOLDER',
    invite: 'Invite a home',
    invited: (until) => `Invited, until ${until}`,
    withdraw: 'Withdraw',
    withdrawOf: (name) => `Withdraw the invitation of ${name}`,
    copy: 'Copy',
    copied: 'Copied',
    meters: 'Meters',
    neverReported: 'has never reported',
    silentSince: (time) => `silent since ${time}`,
    allRead: (count) => `All ${count} meters had a reading in the last settled period.`,
    notRead: (missing, count) =>
      `${missing} of ${count} meters had no reading in the last settled period and were estimated:`,
    nodes: 'Nodes',
    behind: (blocks) => `${blocks} blocks behind`,
    upToDate: 'up to date',
    regulator: 'The regulator’s overview',
    blocks: 'Newest blocks',
    checkedBy: 'checked by',
    tries: (count) => `took ${count} rounds`,
  },
  zh: {
    well: '一切正常',
    blocked: '没有新区块',
    needs: (count) => `有 ${count} 件事需要您处理`,
    lastBlock: (seconds, height) => `最新区块在 ${seconds} 秒前，编号 ${height}`,
    linked: (count, all) => `${all} 个验证者中可联系到 ${count} 个`,
    why: '哪里出了问题',
    cause: {
      peers: '此节点联系不上任何其他节点。',
      behind: '此节点落后，正在追赶。',
      missing: '缺少验证者。',
      still: '有一段时间没有新区块了。',
      clock: '有时钟不准。',
      WRONG_CHAIN: '有节点使用了另一个创世文件。',
      NOT_ADMITTED: '此节点尚未获准加入。',
      CONFIG: '此节点的选项与密钥不符。',
      KEY_IN_USE: '此节点的密钥也在另一台机器上使用。',
      CONFLICT: '法定多数为同一高度签了两个区块。',
      PERIOD_PARKED: '软件故障使一些时段暂缓结算。',
      MARKET_PAUSED: '有一个市场暂不接受新订单。',
      OWN_FAULT: '软件故障使本节点无法出块。请勿删除任何数据。',
      STEP_SUCCEEDS: '验证者运行的版本不一致，请更新。',
      vote: '验证者正在表决一项变更，需要您投票。',
      expiry: '有一项准入即将到期。',
      upgrade: '链将采用更新的规则。',
    },
    other: '有部分功能不正常。',
    waiting: '申请加入的家庭',
    nobody: '没有人在等待。',
    digits: '对方会读出',
    meterNumber: (number) => `电表 ${number}`,
    letIn: '数字一致就可以接纳。中心的密钥留在原处：请在中心的机器上输入，并写上其节点的文件夹',
    folder: '文件夹',
    invite: '邀请一户',
    invited: (until) => `已邀请，有效至 ${until}`,
    withdraw: '撤回',
    withdrawOf: (name) => `撤回给${name}的邀请`,
    copy: '复制',
    copied: '已复制',
    meters: '电表',
    neverReported: '从未上报',
    silentSince: (time) => `自 ${time} 起无读数`,
    allRead: (count) => `最近结算的周期中，${count} 块电表全部读取。`,
    notRead: (missing, count) =>
      `最近结算的周期中，${count} 块中有 ${missing} 块没有信号，按估计计算：`,
    nodes: '节点',
    behind: (blocks) => `落后 ${blocks} 个区块`,
    upToDate: '已同步',
    regulator: '监管概览',
    blocks: '最新区块',
    checkedBy: '核对者',
    tries: (count) => `用了 ${count} 次`,
  },
  de: {
    well: 'Alles in Ordnung',
    blocked: 'Keine neuen Blöcke',
    needs: (count) => (count === 1 ? 'Eines braucht Sie' : `${count} Dinge brauchen Sie`),
    lastBlock: (seconds, height) => `Letzter Block vor ${seconds} s, Nummer ${height}`,
    linked: (count, all) => `${count} von ${all} Prüfern erreichbar`,
    why: 'Was nicht stimmt',
    cause: {
      peers: 'Dieser Knoten erreicht keinen anderen.',
      behind: 'Dieser Knoten ist zurück und holt auf.',
      missing: 'Es fehlen Prüfer.',
      still: 'Seit einer Weile kam kein Block.',
      clock: 'Eine Uhr geht falsch.',
      WRONG_CHAIN: 'Ein Knoten hat eine andere Genesis-Datei.',
      NOT_ADMITTED: 'Dieser Knoten ist nicht zugelassen.',
      CONFIG: 'Einstellungen und Schlüssel dieses Knotens passen nicht zusammen.',
      KEY_IN_USE: 'Der Schlüssel dieses Knotens wird auch auf einem anderen Rechner benutzt.',
      CONFLICT: 'Eine Mehrheit hat zwei Blöcke einer Höhe unterschrieben.',
      PERIOD_PARKED: 'Ein Softwarefehler hat Lieferzeiträume zurückgestellt.',
      MARKET_PAUSED: 'Ein Markt nimmt keine neuen Gebote an.',
      OWN_FAULT: 'Wegen eines Softwarefehlers erzeugt dieser Knoten keine Blöcke. Nichts löschen.',
      STEP_SUCCEEDS: 'Die Validatoren nutzen verschiedene Versionen. Aktualisieren Sie sie.',
      vote: 'Die Prüfer stimmen über eine Änderung ab, und Ihre Stimme fehlt.',
      expiry: 'Eine Zulassung endet bald.',
      upgrade: 'Für die Chain gelten bald neuere Regeln.',
    },
    other: 'Etwas funktioniert nicht.',
    waiting: 'Häuser, die beitreten wollen',
    nobody: 'Niemand wartet.',
    digits: 'Der Haushalt liest vor',
    meterNumber: (number) => `Zähler ${number}`,
    letIn:
      'Sind die Ziffern gleich, lassen Sie ihn herein. Der Schlüssel der Zentrale bleibt, wo er ' +
      'ist: Tippen Sie dies auf ihrem Rechner, mit dem Ordner ihres Knotens',
    folder: 'ORDNER',
    invite: 'Ein Haus einladen',
    invited: (until) => `Eingeladen, bis ${until}`,
    withdraw: 'Zurückziehen',
    withdrawOf: (name) => `Die Einladung für ${name} zurückziehen`,
    copy: 'Kopieren',
    copied: 'Kopiert',
    meters: 'Zähler',
    neverReported: 'hat sich nie gemeldet',
    silentSince: (time) => `still seit ${time}`,
    allRead: (count) => `Alle ${count} wurden in der letzten abgerechneten Periode gelesen.`,
    notRead: (missing, count) =>
      `${missing} von ${count} schwiegen in der letzten abgerechneten Periode und sind geschätzt:`,
    nodes: 'Knoten',
    behind: (blocks) => `${blocks} Blöcke zurück`,
    upToDate: 'auf dem Stand',
    regulator: 'Übersicht der Aufsicht',
    blocks: 'Neueste Blöcke',
    checkedBy: 'geprüft von',
    tries: (count) => `brauchte ${count} Anläufe`,
  },
});
