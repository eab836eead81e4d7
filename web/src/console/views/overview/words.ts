// The words of the console's first view.
import type { AttentionKind } from '../../../../../community/src/console/attention.js';
import { wordsOf } from '../../../show/language.js';

interface Words {
  readonly calm: string;
  readonly needs: (count: number) => string;
  readonly attention: string;
  readonly open: string;
  readonly next: string;
  readonly members: string;
  readonly receivable: string;
  readonly payable: string;
  readonly backup: string;
  readonly noBackup: string;
  readonly kinds: Readonly<Record<AttentionKind, (count: number) => string>>;
}

export const words = wordsOf<Words>({
  en: {
    calm: 'Nothing else needs you.',
    needs: (count) => (count === 1 ? 'One thing needs you' : `${count} things need you`),
    attention: 'Needs attention',
    open: 'Open',
    next: 'Continue',
    members: 'Members',
    receivable: 'Members owe',
    payable: 'Owed to members',
    backup: 'Last backup',
    noBackup: 'none yet',
    kinds: {
      halted: () => 'The chain makes no blocks, so no month can be closed',
      degraded: () => 'This computer reports a fault; busbar why explains it',
      parked: (n) => `Periods that a fault has parked: ${n}`,
      oldBackup: () => 'There is no backup from the last week',
      returned: (n) => `Payments that the bank returned: ${n}`,
      mails: (n) => `Invoices whose email may not have arrived: ${n}`,
      offline: (n) => `Machines that are offline: ${n}`,
      ties: (n) => `Ties to other regions that need you: ${n}`,
      noDetails: () => "Enter your community's address and bank account",
      noMembers: () => 'Add your members',
      joinRequests: (n) => `Households waiting to be admitted: ${n}`,
      votes: (n) => `Votes waiting for you: ${n}`,
      silent: (n) => `Meters without a current reading: ${n}`,
      gaps: (n) => `Members with missing or provisional values: ${n}`,
      unmatched: (n) => `Bank entries to assign: ${n}`,
      toIssue: (n) => `Top-ups not yet credited: ${n}`,
      overdue: (n) => `Overdue invoices: ${n}`,
      corrections: () => 'Replaced values will be corrected when you next close a month',
      sameDisk: () => 'The backups are on the same disk as the data',
    },
  },
  de: {
    calm: 'Sonst ist nichts zu tun.',
    needs: (count) => (count === 1 ? 'Eine Sache wartet auf Sie' : `${count} Dinge warten auf Sie`),
    attention: 'Zu erledigen',
    open: 'Öffnen',
    next: 'Weiter',
    members: 'Mitglieder',
    receivable: 'Offene Forderungen',
    payable: 'Offene Guthaben',
    backup: 'Letzte Sicherung',
    noBackup: 'noch keine',
    kinds: {
      halted: () => 'Die Blockchain steht still, daher lässt sich kein Monat abschließen',
      degraded: () => 'Dieser Rechner meldet eine Störung; busbar why erklärt sie',
      parked: (n) => `Wegen eines Fehlers zurückgestellte Perioden: ${n}`,
      oldBackup: () => 'Es gibt keine Sicherung aus der letzten Woche',
      returned: (n) => `Von der Bank zurückgegebene Zahlungen: ${n}`,
      mails: (n) => `Rechnungen, deren E-Mail vielleicht nicht ankam: ${n}`,
      offline: (n) => `Nicht erreichbare Rechner: ${n}`,
      ties: (n) => `Kuppelleitungen mit anderen Regionen, die Sie brauchen: ${n}`,
      noDetails: () => 'Tragen Sie Anschrift und Bankkonto Ihrer Gemeinschaft ein',
      noMembers: () => 'Legen Sie Ihre Mitglieder an',
      joinRequests: (n) => `Haushalte, die auf Aufnahme warten: ${n}`,
      votes: (n) => `Abstimmungen, die auf Sie warten: ${n}`,
      silent: (n) => `Zähler ohne aktuellen Stand: ${n}`,
      gaps: (n) => `Mitglieder mit fehlenden oder vorläufigen Werten: ${n}`,
      unmatched: (n) => `Zuzuordnende Bankumsätze: ${n}`,
      toIssue: (n) => `Noch nicht gutgeschriebene Einzahlungen: ${n}`,
      overdue: (n) => `Überfällige Rechnungen: ${n}`,
      corrections: () => 'Ersetzte Werte werden beim nächsten Abschluss korrigiert',
      sameDisk: () => 'Die Sicherungen liegen auf derselben Festplatte wie die Daten',
    },
  },
  zh: {
    calm: '没有其他需要处理的事项。',
    needs: (count) => `有 ${count} 件事需要您处理`,
    attention: '待处理',
    open: '打开',
    next: '继续',
    members: '成员',
    receivable: '成员应付',
    payable: '应付给成员',
    backup: '最近一次备份',
    noBackup: '尚无',
    kinds: {
      halted: () => '区块链已停止出块，因此无法结账',
      degraded: () => '这台电脑报告了故障，可用 busbar why 查看原因',
      parked: (n) => `因故障而搁置的时段：${n} 个`,
      oldBackup: () => '最近一周没有备份',
      returned: (n) => `被银行退回的款项：${n} 笔`,
      mails: (n) => `邮件可能未送达的账单：${n} 份`,
      offline: (n) => `离线的节点：${n} 个`,
      ties: (n) => `需要处理的联络线：${n} 条`,
      noDetails: () => '请填写社区的地址和银行账户',
      noMembers: () => '请添加成员',
      joinRequests: (n) => `等待加入的家庭：${n} 户`,
      votes: (n) => `等待您表决的提案：${n} 项`,
      silent: (n) => `没有最新读数的电表：${n} 块`,
      gaps: (n) => `数据缺失或为暂定值的成员：${n} 位`,
      unmatched: (n) => `待分配的银行流水：${n} 笔`,
      toIssue: (n) => `尚未入账的充值：${n} 笔`,
      overdue: (n) => `逾期账单：${n} 份`,
      corrections: () => '被替换的数据将在下次结账时更正',
      sameDisk: () => '备份与数据位于同一块磁盘',
    },
  },
});
