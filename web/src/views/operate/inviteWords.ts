// What an operator reads while inviting a home.
import { wordsOf } from '../../show/language.js';

interface InviteWords {
  readonly title: string;
  readonly fields: Readonly<Record<'name' | 'maxImport' | 'maxExport' | 'money', string>>;
  readonly numbers: string;
  readonly invite: string;
  readonly ready: (name: string) => string;
  readonly only: (until: string) => string;
  readonly scan: string;
  readonly run: string;
  readonly save: string;
}

export const inviteWords = wordsOf<InviteWords>({
  en: {
    title: 'Invite a home',
    fields: {
      name: 'Name of the household',
      maxImport: 'Maximum import, kW',
      maxExport: 'Maximum export, kW (0: no roof)',
      money: 'Opening balance',
    },
    numbers: 'One of the numbers is not valid. Nobody was invited yet. Type it as 17 or 17.5.',
    invite: 'Invite',
    ready: (name) => `Invitation for ${name}`,
    only: (until) =>
      'Give this invitation only to that household: anybody who has it can join in the ' +
      `household’s name until ${until}.`,
    scan: 'Code of the invitation',
    run: 'The household runs this on its computer, with busbar installed',
    save: 'Save the file',
  },
  zh: {
    title: '邀请一户',
    fields: {
      name: '住户名称',
      maxImport: '最大用电功率（千瓦）',
      maxExport: '最大送电功率（千瓦，0 表示没有光伏）',
      money: '账户的起始金额',
    },
    numbers: '有一个数字无法识别，尚未邀请任何人。请写成 17 或 17.5。',
    invite: '邀请',
    ready: (name) => `给${name}的邀请`,
    only: (until) => `只交给这一户：在 ${until} 之前，谁拿到它都能以其名义加入。`,
    scan: '邀请码',
    run: '在装有 busbar 的家用电脑上运行',
    save: '保存文件',
  },
  de: {
    title: 'Ein Haus einladen',
    fields: {
      name: 'Name des Haushalts',
      maxImport: 'Höchster Bezug, kW',
      maxExport: 'Höchste Einspeisung, kW (0: kein Dach)',
      money: 'Geld, mit dem sein Konto beginnt',
    },
    numbers:
      'Eine der Zahlen ist keine. Es wurde noch niemand eingeladen. Schreiben Sie 17 oder 17,5.',
    invite: 'Einladen',
    ready: (name) => `Einladung für ${name}`,
    only: (until) =>
      `Nur für diesen Haushalt: Wer sie hat, kann bis ${until} in seinem Namen beitreten.`,
    scan: 'Code der Einladung',
    run: 'Auf dem Rechner zu Hause, auf dem busbar installiert ist, tippt er',
    save: 'Datei speichern',
  },
});
