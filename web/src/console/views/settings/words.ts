// The words of the console's settings.
import { wordsOf } from '../../../show/language.js';

const en = {
  ...{
    title: 'Settings',
    language: 'Language',
    signOut: 'Sign out',
    save: 'Save',
    saved: 'Saved.',
  },
  ...{ community: 'Your community', remove: 'Remove' },
  communityHint: 'These details appear on invoices that you close from now on.',
  fields: {
    ...{ name: 'Name', address: 'Address', country: 'Country', vatId: 'VAT number', iban: 'IBAN' },
    ...{ bic: 'BIC', creditorId: 'Creditor identifier', mail: 'Email address' },
    ...{ language: 'Language of invoices', dueDays: 'Days until payment is due' },
    footer: 'Text at the foot of invoices',
  },
  creditorHint: 'Needed for direct debits. Your bank tells you how to get one.',
  optional: 'Optional',
  ...{ logo: 'Logo', dropLogo: 'Drop a PNG or JPEG file here, or choose one' },
  terms: 'VAT and monthly fee',
  termFields: {
    vatPercent: 'VAT that the community charges, %',
    creditVatPercent: 'VAT for producers who are liable, %',
    monthlyFee: 'Monthly fee before VAT',
  },
  mailServer: 'Email',
  mailHint: 'Your email provider lists these settings under "SMTP".',
  mailFields: {
    ...{ host: 'Server', port: 'Port', security: 'Encryption', user: 'User name' },
    ...{ password: 'Mail password', from: "Sender's address" },
    allowSelfSigned: 'Accept a self-signed certificate',
  },
  securities: { starttls: 'STARTTLS (port 587)', tls: 'TLS (port 465)', none: 'None' },
  passwordKept: 'Leave empty to keep the stored one.',
  testMail: 'Send a test email',
  testSent: (address: string) => `A test email went to ${address}.`,
  backups: 'Backups',
  lastBackup: (age: string, time: string) => `Last backup: ${age} (${time}).`,
  noBackup: 'There is no backup yet.',
  backupHint: 'Busbar makes one when you close a month, and daily after changes, in this folder:',
  sameDisk:
    'This folder is on the same disk as the data. Copy it elsewhere after each month, or set ' +
    'console.backups in node.toml to another disk. A backup holds the key, so it cannot be ' +
    'downloaded here.',
  backUp: 'Back up now',
  pages: "Members' pages",
  reach: {
    local:
      'Only this computer can open the pages of members. Invoices work all the same. The ' +
      'manual\'s page "The console" shows how to publish them.',
    reachable: 'Members can reach their pages at:',
    unencrypted: 'The pages answer without encryption, so others in the network can read them:',
    other: 'Something other than this community answers at:',
    unreachable: 'This computer cannot reach the pages at:',
  },
  operators: 'Operators',
  addOperator: 'To add an operator, run this on the computer where Busbar is installed:',
  ...{ you: 'you', audit: 'Audit log', older: 'Older', newest: 'Newest', nothing: 'No entries.' },
  auditColumns: { time: 'Time', operator: 'Operator', action: 'Action', outcome: 'Result' },
  outcomes: { done: 'done', started: 'started' },
};

export const words = wordsOf<typeof en>({
  en,
  de: {
    ...{ title: 'Einstellungen', language: 'Sprache', signOut: 'Abmelden', save: 'Speichern' },
    ...{ saved: 'Gespeichert.', community: 'Ihre Gemeinschaft', remove: 'Entfernen' },
    communityHint: 'Diese Angaben stehen auf den Rechnungen, die Sie künftig abschließen.',
    fields: {
      ...{ name: 'Name', address: 'Anschrift', country: 'Land', vatId: 'USt-IdNr.', iban: 'IBAN' },
      ...{ bic: 'BIC', creditorId: 'Gläubiger-ID', mail: 'E-Mail-Adresse' },
      ...{ language: 'Sprache der Rechnungen', dueDays: 'Zahlungsziel in Tagen' },
      footer: 'Text am Fuß der Rechnungen',
    },
    creditorHint: 'Für Lastschriften nötig. Ihre Bank sagt Ihnen, wie Sie eine erhalten.',
    optional: 'Optional',
    ...{ logo: 'Logo', dropLogo: 'PNG- oder JPEG-Datei hier ablegen oder auswählen' },
    terms: 'Umsatzsteuer und Monatsbeitrag',
    termFields: {
      vatPercent: 'Umsatzsteuer der Gemeinschaft, %',
      creditVatPercent: 'Umsatzsteuer steuerpflichtiger Erzeuger, %',
      monthlyFee: 'Monatsbeitrag ohne Umsatzsteuer',
    },
    mailServer: 'E-Mail',
    mailHint: 'Ihr E-Mail-Anbieter nennt diese Angaben unter „SMTP“.',
    mailFields: {
      ...{ host: 'Server', port: 'Port', security: 'Verschlüsselung', user: 'Benutzername' },
      ...{ password: 'E-Mail-Passwort', from: 'Absenderadresse' },
      allowSelfSigned: 'Selbstsigniertes Zertifikat annehmen',
    },
    securities: { starttls: 'STARTTLS (Port 587)', tls: 'TLS (Port 465)', none: 'Keine' },
    passwordKept: 'Leer lassen, um das gespeicherte zu behalten.',
    testMail: 'Test-E-Mail senden',
    testSent: (address) => `Eine Test-E-Mail ging an ${address}.`,
    backups: 'Sicherungen',
    lastBackup: (age, time) => `Letzte Sicherung: ${age} (${time}).`,
    noBackup: 'Es gibt noch keine Sicherung.',
    backupHint: 'Busbar sichert bei jedem Abschluss und täglich nach Änderungen in diesen Ordner:',
    sameDisk:
      'Der Ordner liegt auf derselben Festplatte wie die Daten. Kopieren Sie ihn nach jedem ' +
      'Monat, oder stellen Sie console.backups in node.toml auf eine andere Platte. Eine ' +
      'Sicherung enthält den Schlüssel und lässt sich deshalb hier nicht herunterladen.',
    backUp: 'Jetzt sichern',
    pages: 'Seiten der Mitglieder',
    reach: {
      local:
        'Nur dieser Rechner kann die Seiten der Mitglieder öffnen. Rechnungen funktionieren ' +
        'trotzdem. Die Seite „The console“ im Handbuch zeigt, wie Sie sie veröffentlichen.',
      reachable: 'Mitglieder erreichen ihre Seiten unter:',
      unencrypted: 'Die Seiten antworten unverschlüsselt; andere im Netz können mitlesen:',
      other: 'Unter dieser Adresse antwortet nicht diese Gemeinschaft:',
      unreachable: 'Dieser Rechner erreicht die Seiten nicht unter:',
    },
    operators: 'Betreiber',
    addOperator: 'Für einen weiteren Betreiber führen Sie auf dem Rechner mit Busbar aus:',
    ...{ you: 'Sie', audit: 'Protokoll', older: 'Ältere', newest: 'Neueste' },
    nothing: 'Keine Einträge.',
    auditColumns: { time: 'Zeit', operator: 'Betreiber', action: 'Aktion', outcome: 'Ergebnis' },
    outcomes: { done: 'erledigt', started: 'begonnen' },
  },
  zh: {
    ...{ title: '设置', language: '语言', signOut: '退出登录', save: '保存', saved: '已保存。' },
    ...{ community: '您的社区', remove: '移除' },
    communityHint: '这些信息会出现在今后结算的账单上。',
    fields: {
      ...{ name: '名称', address: '地址', country: '国家', vatId: '税号', iban: 'IBAN' },
      ...{ bic: 'BIC', creditorId: '收款方识别码', mail: '电子邮箱' },
      ...{ language: '账单语言', dueDays: '付款期限（天）', footer: '账单页脚文字' },
    },
    creditorHint: '直接扣款需要此识别码，请向银行咨询如何申请。',
    optional: '可选',
    ...{ logo: '标志', dropLogo: '将 PNG 或 JPEG 文件拖到此处，或点击选择' },
    terms: '增值税与月费',
    termFields: {
      vatPercent: '社区收取的增值税（%）',
      creditVatPercent: '应税发电成员的增值税（%）',
      monthlyFee: '月费（不含税）',
    },
    mailServer: '电子邮件',
    mailHint: '邮箱服务商会在“SMTP”一栏列出这些设置。',
    mailFields: {
      ...{ host: '服务器', port: '端口', security: '加密方式', user: '用户名' },
      ...{ password: '邮箱密码', from: '发件地址', allowSelfSigned: '接受自签名证书' },
    },
    securities: { starttls: 'STARTTLS（端口 587）', tls: 'TLS（端口 465）', none: '不加密' },
    passwordKept: '留空则保留已保存的密码。',
    testMail: '发送测试邮件',
    testSent: (address) => `测试邮件已发往 ${address}。`,
    backups: '备份',
    lastBackup: (age, time) => `最近一次备份：${age}（${time}）。`,
    noBackup: '尚无备份。',
    backupHint: 'Busbar 会在每次结账时以及有改动后每天备份到此文件夹：',
    sameDisk:
      '此文件夹与数据位于同一块磁盘。请每月将其复制到别处，或在 node.toml 中把 console.backups 设到另一块磁盘。备份含有密钥，因此不能在此下载。',
    backUp: '立即备份',
    pages: '成员页面',
    reach: {
      local:
        '只有这台电脑能打开成员页面，账单不受影响。手册的“The console”一页说明了如何对外发布。',
      reachable: '成员可通过以下地址访问自己的页面：',
      unencrypted: '页面未加密，同一网络中的其他人可以看到内容：',
      other: '以下地址上响应的不是本社区：',
      unreachable: '这台电脑无法访问以下地址：',
    },
    operators: '运营者',
    addOperator: '如需添加运营者，请在安装了 Busbar 的电脑上运行：',
    ...{ you: '您', audit: '审计日志', older: '更早', newest: '最新', nothing: '没有记录。' },
    auditColumns: { time: '时间', operator: '运营者', action: '操作', outcome: '结果' },
    outcomes: { done: '完成', started: '已开始' },
  },
});
