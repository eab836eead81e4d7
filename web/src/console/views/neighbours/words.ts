// The texts of the view Machines.
import { wordsOf } from '../../../show/language.js';

const en = {
  title: 'Machines',
  refresh: 'Refresh',
  invite: 'Let a neighbour check the books',
  alone: 'Only this machine keeps the books.',
  checked: (count: number) =>
    count === 1
      ? 'One other machine checks the books.'
      : `${count} other machines check the books.`,
  ready: 'You have enough machines to decide together.',
  shared: (count: number) => `${count} machines confirm every block together.`,
  halted: 'Too few validators are online, so billing is paused.',
  fragile: 'With two or three validators, one that is switched off stops the billing.',
  members: ['Members check their own invoices', 'This works from the first day.'],
  copy: [
    'Somebody else has a copy of the books',
    'Needs a second machine. It checks every block, so the history cannot be rewritten unnoticed.',
  ],
  together: [
    'No machine decides alone',
    'Needs four validators, of which one neighbour’s may be off. With two or three, one ' +
      'switched-off laptop would stop the billing.',
  ],
  has: 'Yes',
  lacks: 'Not yet',
  stages: 'What your community has',
  promote:
    'Make them validators with this command on the community’s computer. A browser cannot, ' +
    'so that a stolen password never changes who decides.',
  seesAll:
    'Every machine sees all households’ meter readings, trades and balances, and keeps them. ' +
    'Invite only people whom the members trust.',
  seesSums: 'Other machines see prices and totals, but no names and no member’s meter values.',
  list: 'All machines',
  name: 'Name',
  state: 'State',
  height: 'Newest block',
  actions: 'Actions',
  own: 'This machine',
  roles: { centre: 'Trading centre', validator: 'Validator', full: 'Checks the books' },
  online: 'Online',
  offline: 'Offline',
  behind: 'Catching up',
  remove: 'Remove',
  removeText: 'It gets no new blocks, but keeps its copy of the earlier ones.',
  invitations: 'Open invitations',
  until: (time: string) => `valid until ${time}`,
  withdraw: 'Withdraw',
  machineName: 'Name of the machine',
  machineHint: 'For your own list; it stays on this computer.',
  host: 'Address of this computer',
  hostHint: 'A name or IP address at which the neighbour reaches it over the internet.',
  port: 'Port',
  open: (port: number) =>
    `In your router and firewall, forward TCP port ${port} to this computer. The neighbour’s ` +
    'router needs no change.',
  isPrivate: 'This address works only inside your own network.',
  create: 'Create invitation',
  send: 'Send this command to the neighbour privately. They install Busbar and run it.',
  once: (time: string) => `It admits one machine, is valid until ${time}, and is shown only now.`,
  copyCommand: 'Copy',
  copied: 'Copied',
};

export const words = wordsOf<typeof en>({
  en,
  de: {
    title: 'Rechner',
    refresh: 'Aktualisieren',
    invite: 'Nachbarn die Bücher prüfen lassen',
    alone: 'Nur dieser Rechner führt die Bücher.',
    checked: (count) =>
      count === 1
        ? 'Ein weiterer Rechner prüft die Bücher.'
        : `${count} weitere Rechner prüfen die Bücher.`,
    ready: 'Sie haben genug Rechner, um gemeinsam zu entscheiden.',
    shared: (count) => `${count} Rechner bestätigen jeden Block gemeinsam.`,
    halted: 'Zu wenige Validatoren sind online, deshalb ruht die Abrechnung.',
    fragile: 'Bei zwei oder drei Validatoren stoppt schon ein ausgeschalteter die Abrechnung.',
    members: ['Mitglieder prüfen ihre eigenen Rechnungen', 'Das geht vom ersten Tag an.'],
    copy: [
      'Jemand anderes hat eine Kopie der Bücher',
      'Braucht einen zweiten Rechner. Er prüft jeden Block, sodass niemand die Vergangenheit ' +
        'unbemerkt umschreiben kann.',
    ],
    together: [
      'Kein Rechner entscheidet allein',
      'Braucht vier Validatoren; der eines Nachbarn darf dann aus sein. Bei zwei oder drei würde ' +
        'ein ausgeschalteter Laptop die Abrechnung stoppen.',
    ],
    has: 'Ja',
    lacks: 'Noch nicht',
    stages: 'Was Ihre Gemeinschaft hat',
    promote:
      'Machen Sie sie mit diesem Befehl am Computer der Gemeinschaft zu Validatoren. Im ' +
      'Browser geht das nicht, damit ein gestohlenes Passwort nie ändert, wer entscheidet.',
    seesAll:
      'Jeder Rechner sieht und speichert Zählerstände, Handel und Guthaben aller Haushalte. ' +
      'Laden Sie nur Personen ein, denen die Mitglieder vertrauen.',
    seesSums:
      'Andere Rechner sehen Preise und Summen, aber keine Namen und keine Messwerte einzelner ' +
      'Mitglieder.',
    list: 'Alle Rechner',
    name: 'Name',
    state: 'Status',
    height: 'Neuester Block',
    actions: 'Aktionen',
    own: 'Dieser Rechner',
    roles: { centre: 'Handelszentrum', validator: 'Validator', full: 'Prüft die Bücher' },
    online: 'Online',
    offline: 'Offline',
    behind: 'Holt auf',
    remove: 'Entfernen',
    removeText: 'Er erhält keine neuen Blöcke mehr, behält aber seine Kopie der bisherigen.',
    invitations: 'Offene Einladungen',
    until: (time) => `gültig bis ${time}`,
    withdraw: 'Zurückziehen',
    machineName: 'Name des Rechners',
    machineHint: 'Für Ihre eigene Liste; er bleibt auf diesem Computer.',
    host: 'Adresse dieses Computers',
    hostHint: 'Name oder IP-Adresse, unter der er aus dem Internet erreichbar ist.',
    port: 'Port',
    open: (port) =>
      `Leiten Sie in Router und Firewall den TCP-Port ${port} an diesen Computer weiter. Am ` +
      'Router der Nachbarn ist nichts zu ändern.',
    isPrivate: 'Diese Adresse funktioniert nur in Ihrem eigenen Netzwerk.',
    create: 'Einladung erstellen',
    send:
      'Geben Sie diesen Befehl vertraulich weiter. ' +
      'Die Nachbarn installieren Busbar und führen ihn aus.',
    once: (time) => `Er gilt für einen Rechner bis ${time} und wird nur jetzt angezeigt.`,
    copyCommand: 'Kopieren',
    copied: 'Kopiert',
  },
  zh: {
    title: '节点',
    refresh: '刷新',
    invite: '请邻居核对账本',
    alone: '目前只有这台机器保存账本。',
    checked: (count) => `另有 ${count} 台机器在核对账本。`,
    ready: '机器数量已足够，可以共同决策。',
    shared: (count) => `${count} 台机器共同确认每个区块。`,
    halted: '在线的验证节点太少，结算已暂停。',
    fragile: '只有两三个验证节点时，任何一台关机都会使结算停止。',
    members: ['成员可核对自己的账单', '从第一天起即可使用。'],
    copy: ['他人持有账本副本', '需要第二台机器。它会核对每个区块，历史记录无法被悄悄改写。'],
    together: [
      '没有一台机器能单独决定',
      '需要四个验证节点，其中一位邻居的可以关机。若只有两三个，一台笔记本关机就会使结算停止。',
    ],
    has: '已具备',
    lacks: '尚未具备',
    stages: '社区现有的保障',
    promote:
      '请在社区的电脑上运行以下命令，将它们设为验证节点。此操作不能在浏览器中完成，因此即使密码被盗，也无法改变由谁决策。',
    seesAll: '每台机器都能看到并保存所有家庭的电表读数、交易和余额。请只邀请成员们信任的人。',
    seesSums: '其他机器能看到价格和总量，但看不到姓名或任何成员的电表数据。',
    list: '全部机器',
    name: '名称',
    state: '状态',
    height: '最新区块',
    actions: '操作',
    own: '本机',
    roles: { centre: '交易中心', validator: '验证节点', full: '核对账本' },
    online: '在线',
    offline: '离线',
    behind: '同步中',
    remove: '移除',
    removeText: '它将不再收到新区块，但会保留已有的副本。',
    invitations: '待使用的邀请',
    until: (time) => `有效期至 ${time}`,
    withdraw: '撤回',
    machineName: '机器名称',
    machineHint: '仅用于您的列表，只保存在这台电脑上。',
    host: '这台电脑的地址',
    hostHint: '邻居通过互联网访问它所用的域名或 IP 地址。',
    port: '端口',
    open: (port) =>
      `请在路由器和防火墙中将 TCP 端口 ${port} 转发到这台电脑。邻居的路由器无需改动。`,
    isPrivate: '此地址只在您自己的网络内有效。',
    create: '创建邀请',
    send: '请私下把这条命令发给邻居。对方安装 Busbar 后运行即可。',
    once: (time) => `它只能供一台机器使用，有效期至 ${time}，且只显示这一次。`,
    copyCommand: '复制',
    copied: '已复制',
  },
});
