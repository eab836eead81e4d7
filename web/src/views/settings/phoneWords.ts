// What the settings say about phones.
import { wordsOf } from '../../show/language.js';

interface PhoneWords {
  readonly title: string;
  readonly none: string;
  readonly add: string;
  readonly remove: string;
  readonly removeNamed: (name: string) => string;
  readonly removed: (name: string) => string;
  readonly thisOne: string;
  readonly used: (day: string) => string;
  readonly wait: string;
  readonly noNetwork: string;
  readonly noPort: string;
  readonly scan: string;
  readonly orType: (address: string) => string;
  readonly warning: string;
  readonly warns: string;
  readonly over: string;
  readonly anew: string;
  readonly added: (name: string) => string;
}

export const phoneWords = wordsOf<PhoneWords>({
  en: {
    title: 'Phones',
    none: 'Add your phone to open this page anywhere in your home network.',
    add: 'Add a phone',
    remove: 'Remove',
    removeNamed: (name) => `Remove ${name}`,
    removed: (name) => `${name} no longer has access to your home.`,
    thisOne: 'this phone',
    used: (day) => `last used ${day}`,
    wait: 'Your home is creating a code …',
    noNetwork:
      'Your home computer is not on a network that a phone can reach. Connect it to your ' +
      'router, then try again.',
    noPort: 'Your home computer cannot accept phones at the moment. Try again.',
    scan: 'Scan this code with the phone’s camera. The phone must be on your home network.',
    orType: (address) => `Or open ${address} there and type:`,
    warning: 'Does the phone show a warning?',
    warns:
      'The phone shows a warning at first, and perhaps again after some days, because no ' +
      'certificate authority has signed your home’s certificate. The page is your home’s if ' +
      'the certificate’s SHA-256 fingerprint, as the phone shows it, begins with',
    over: 'This code has expired, and no phone was added.',
    anew: 'New code',
    added: (name) => `${name} is connected.`,
  },
  zh: {
    title: '手机',
    none: '添加您的手机，就能在家庭网络中随处打开本页面。',
    add: '添加手机',
    remove: '移除',
    removeNamed: (name) => `移除 ${name}`,
    removed: (name) => `${name} 不再能从您的家获取任何信息。`,
    thisOne: '本手机',
    used: (day) => `上次使用：${day}`,
    wait: '您的家正在生成配对码……',
    noNetwork: '您家的电脑没有连入手机能到达的网络。请把它连接到路由器，然后重试。',
    noPort: '您家的电脑暂时无法让手机连接。请重试。',
    scan: '用手机相机扫描。手机须连接您的家庭网络。',
    orType: (address) => `或在手机上打开 ${address} 并输入：`,
    warning: '手机对本页面发出警告？',
    warns:
      '手机会发出警告（首次，也可能几天后再次），因为没有机构认识您的家。' +
      '如果手机显示的证书 SHA-256 指纹以下列字符开头，那就是您的家：',
    over: '配对码已失效，没有添加手机。',
    anew: '新的配对码',
    added: (name) => `${name} 已连接。`,
  },
  de: {
    title: 'Handys',
    none: 'Fügen Sie Ihr Handy hinzu: Es öffnet diese Seite überall in Ihrem Heimnetz.',
    add: 'Handy hinzufügen',
    remove: 'Entfernen',
    removeNamed: (name) => `${name} entfernen`,
    removed: (name) => `${name} erfährt von Ihrem Haus nichts mehr.`,
    thisOne: 'dieses Handy',
    used: (day) => `zuletzt benutzt: ${day}`,
    wait: 'Ihr Haus macht einen Code …',
    noNetwork:
      'Der Computer Ihres Hauses ist in keinem Netz, in dem ein Handy ihn findet. Verbinden Sie ' +
      'ihn mit Ihrem Router, dann versuchen Sie es noch einmal.',
    noPort:
      'Der Computer Ihres Hauses lässt gerade kein Handy herein. Versuchen Sie es noch einmal.',
    scan: 'Scannen Sie das mit der Kamera des Handys. Es muss in Ihrem Heimnetz sein.',
    orType: (address) => `Oder öffnen Sie dort ${address} und geben Sie ein:`,
    warning: 'Ein Handy warnt vor dieser Seite?',
    warns:
      'Das Handy warnt, zuerst und vielleicht nach einigen Tagen wieder, weil keine Prüfstelle ' +
      'Ihr Haus kennt. Es ist Ihr Haus, wenn der SHA-256-Fingerabdruck des Zertifikats, das das ' +
      'Handy zeigt, so beginnt:',
    over: 'Der Code ist abgelaufen, und kein Handy kam dazu.',
    anew: 'Neuer Code',
    added: (name) => `${name} ist verbunden.`,
  },
});
