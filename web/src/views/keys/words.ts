// What the view of the key says, in each language.
import type { WhyNot } from '../../keys/messages.js';
import { wordsOf } from '../../show/language.js';
import { withoutTrading } from '../../show/withoutTrading.js';

interface KeyWords {
  readonly title: string;
  readonly what: string;
  readonly openFile: string;
  readonly makeNew: string;
  readonly passphrase: string;
  readonly newPassphrase: string;
  readonly again: string;
  readonly ofFile: (name: string) => string;
  readonly unprotected: string;
  readonly choose: string;
  readonly back: string;
  readonly newName: string;
  readonly open: string;
  readonly make: string;
  readonly opening: string;
  readonly tooShort: string;
  readonly notSame: string;
  readonly locked: string;
  readonly ready: string;
  readonly readyTo: string;
  readonly toMarket: string;
  readonly save: string;
  readonly lock: string;
  readonly forget: string;
  readonly forgetTitle: string;
  readonly forgetWhat: string;
  /** Nobody has let it in yet: made here a moment ago, or brought as a file. */
  readonly made: string;
  readonly brought: string;
  readonly next: string;
  readonly nextWhat: string;
  readonly publicKey: string;
  readonly unsafe: string;
  readonly noTrade: string;
  readonly anotherTab: string;
  readonly damagedStore: string;
  readonly noStore: string;
  readonly onlyHere: string;
  readonly files: Readonly<Record<WhyNot, string>>;
}

const tradingWords = wordsOf<KeyWords>({
  en: {
    title: 'Your key in this browser',
    what:
      'No program at home? Use this page instead. Your key stays in this browser, locked with a ' +
      'passphrase, and is never sent anywhere.',
    openFile: 'Open a key file',
    makeNew: 'Make a new key',
    passphrase: 'Passphrase',
    newPassphrase: 'New passphrase',
    again: 'Repeat the passphrase',
    ofFile: (name) => `Type the passphrase of ${name}.`,
    back: 'Back',
    unprotected: 'This file has no passphrase yet. Choose one to protect the key in this browser.',
    choose: 'Choose a few words that only you know. Nobody can recover them if you forget them.',
    newName: 'my-key',
    open: 'Open',
    make: 'Make the key',
    opening: 'Opening the key. This is slow on purpose, to hinder guessing.',
    tooShort: 'Use 8 characters or more.',
    notSame: 'The two passphrases do not match. Type them again.',
    locked: 'Your key is locked',
    ready: 'You can trade from here',
    readyTo:
      'Buy and sell under Market. This browser never trades automatically. While an order is ' +
      'sealed, leave this page open so that it can reveal the order in time.',
    toMarket: 'To the market',
    save: 'Save as a file',
    lock: 'Lock',
    forget: 'Forget this key',
    forgetTitle: 'Forget this key?',
    forgetWhat:
      'The key will be deleted from this browser. Without the key file and its passphrase, ' +
      'nobody can restore it or reach your money. Save the file first. An order that is still ' +
      'sealed loses its bond.',
    made: 'Your key is ready',
    brought: 'Your key is in this browser',
    next: 'Next, your operator admits the key',
    nextWhat:
      'Send your operator the line below; it is not secret. You get a link in return: open it ' +
      'in this browser, then open your key.',
    publicKey: 'Key',
    unsafe:
      'This page was loaded over an unencrypted connection, so the browser cannot store a key. ' +
      'Ask your operator for a link that begins with https.',
    noTrade:
      'This link lets you view data, but not use this key. Nothing is lost. Ask your ' +
      'operator for a link for your account.',
    anotherTab:
      'Another tab of this browser is using your key. Nothing is lost. Continue there, ' +
      'or close it and try again here.',
    damagedStore:
      'This browser’s own records are damaged. Your key and your money are safe. Save ' +
      'the key as a file, forget it here, then open that file again.',
    noStore:
      'This browser cannot store data, which it needs to continue after an ' +
      'interruption. Nothing is lost. Leave the private window, or free some space on this ' +
      'device, and try again.',
    onlyHere:
      'Your key exists only in this browser. It is lost when the browser’s data is cleared, ' +
      'which some browsers do after a week without a visit. Save it as a file now.',
    files: {
      passphrase:
        'This passphrase does not open the key. Nothing is lost. Check capital letters, then ' +
        'type it again.',
      damaged:
        'This key file is damaged or incomplete. Your account is safe. Use another copy of the ' +
        'file.',
      other:
        'This is not the key of a home. Nothing was changed. Choose the file that busbar keys ' +
        'new made, or that you saved here.',
      memory:
        'This device has too little memory to open the file. Nothing is lost. Open it on a ' +
        'computer and save it from there.',
    },
  },
  zh: {
    title: '此浏览器中的密钥',
    what: '家里没有运行程序？可以直接使用本页。密钥用口令锁好，留在此浏览器中，不会发送到任何地方。',
    openFile: '打开密钥文件',
    makeNew: '新建密钥',
    passphrase: '口令',
    newPassphrase: '新口令',
    again: '再输入一次',
    ofFile: (name) => `请输入 ${name} 的口令。`,
    back: '返回',
    unprotected: '此文件还没有口令。请设置一个，密钥将用它锁好。',
    choose: '选几个只有您知道的词。忘记后没有人能帮您找回。',
    newName: '我的密钥',
    open: '打开',
    make: '新建密钥',
    opening: '正在打开。需要片刻，这样别人就无法反复试口令。',
    tooShort: '请至少用 8 个字符。',
    notSame: '两次输入不一样，请重新输入。',
    locked: '密钥已锁定',
    ready: '您可以在这里交易了',
    readyTo:
      '请在“市场”中买卖。此浏览器只做您吩咐的事，不会自行交易。订单密封期间请不要关闭本页：它会按时公开订单。',
    toMarket: '去市场',
    save: '保存为文件',
    lock: '锁定',
    forget: '忘记此密钥',
    forgetTitle: '忘记此密钥？',
    forgetWhat:
      '此浏览器将不再保留它。没有文件和口令，谁也无法恢复，您的钱也就取不出来。请先保存文件。仍在密封中的订单会失去押金。',
    made: '密钥已建好',
    brought: '密钥已在此浏览器中',
    next: '接下来，由运营者接纳它',
    nextWhat:
      '请把下面这一行发给运营者，它不是秘密。您会收到一个链接：在此浏览器中打开它，再打开密钥即可。',
    publicKey: '密钥',
    unsafe:
      '本页经由他人可读的线路传来，浏览器不会在此保存密钥。请向运营者索取以 https 开头的链接。',
    noTrade: '用此链接可以查看，但不能使用此密钥。没有任何损失。请向运营者索取您账户的链接。',
    anotherTab:
      '此浏览器的另一个标签页正在使用您的密钥。没有任何损失。请在那里继续，或关闭它后在这里重试。',
    damagedStore:
      '此浏览器保存的记录已损坏。您的密钥和钱都安全。请先把密钥保存为文件，在这里忘记它，再重新打开该文件。',
    noStore:
      '此浏览器在这里不保存任何内容，中断后就无法继续。没有任何损失。请离开无痕窗口或清理设备空间，然后重试。',
    onlyHere:
      '您的密钥只在此浏览器中。清理浏览器后它就没有了，有些浏览器还会自动清理一周未用的网页。请现在保存为文件。',
    files: {
      passphrase: '此口令打不开密钥。没有任何损失。请检查大小写后重新输入。',
      damaged: '密钥文件已损坏或不完整。您的账户是安全的。请换用文件的另一份副本。',
      other:
        '这不是家庭的密钥。没有任何改变。请选择 busbar keys new 生成的文件，或您在这里保存的文件。',
      memory: '本设备内存不足，无法打开此文件。没有任何损失。请在电脑上打开，再从那里保存。',
    },
  },
  de: {
    title: 'Ihr Schlüssel in diesem Browser',
    what:
      'Kein Programm zu Hause? Nutzen Sie einfach diese Seite. Ihr Schlüssel bleibt in diesem ' +
      'Browser, mit einem Kennwort verschlossen, und wird nirgendwohin geschickt.',
    openFile: 'Schlüsseldatei öffnen',
    makeNew: 'Neuen Schlüssel machen',
    passphrase: 'Kennwort',
    newPassphrase: 'Neues Kennwort',
    again: 'Noch einmal dasselbe',
    ofFile: (name) => `Tippen Sie das Kennwort von ${name}.`,
    back: 'Zurück',
    unprotected:
      'Diese Datei hat noch kein Kennwort. Wählen Sie eines, das den Schlüssel verschließt.',
    choose: 'Nehmen Sie ein paar Wörter, die nur Sie kennen. Niemand kann sie Ihnen wiedergeben.',
    newName: 'mein-schluessel',
    open: 'Öffnen',
    make: 'Schlüssel machen',
    opening: 'Wird geöffnet. Das dauert einen Moment, damit niemand viele durchprobieren kann.',
    tooShort: 'Nehmen Sie mindestens 8 Zeichen.',
    notSame: 'Die beiden sind nicht gleich. Tippen Sie sie noch einmal.',
    locked: 'Ihr Schlüssel ist verschlossen',
    ready: 'Sie können von hier aus handeln',
    readyTo:
      'Kaufen und verkaufen Sie unter Markt. Dieser Browser tut, was Sie ihm sagen, und nichts ' +
      'von selbst. Solange ein Gebot verschlossen ist, lassen Sie diese Seite offen: Sie öffnet ' +
      'es rechtzeitig.',
    toMarket: 'Zum Markt',
    save: 'Als Datei sichern',
    lock: 'Verschließen',
    forget: 'Diesen Schlüssel vergessen',
    forgetTitle: 'Diesen Schlüssel vergessen?',
    forgetWhat:
      'Dieser Browser hat ihn dann nicht mehr. Ohne die Datei und ihr Kennwort holt ihn niemand ' +
      'zurück, und an Ihr Geld kommt keiner mehr. Sichern Sie zuerst die Datei. Ein Gebot, das ' +
      'noch verschlossen ist, verliert sein Pfand.',
    made: 'Ihr Schlüssel ist gemacht',
    brought: 'Ihr Schlüssel ist in diesem Browser',
    next: 'Als Nächstes lässt Ihr Betreiber ihn ein',
    nextWhat:
      'Schicken Sie Ihrem Betreiber die Zeile hier unten. Sie ist kein Geheimnis. Sie bekommen ' +
      'dafür einen Link: Öffnen Sie ihn in diesem Browser, danach Ihren Schlüssel.',
    publicKey: 'Schlüssel',
    unsafe:
      'Diese Seite kam über eine Leitung, die andere mitlesen können; hier bewahren Browser ' +
      'keine Schlüssel auf. Bitten Sie Ihren Betreiber um einen Link, der mit https beginnt.',
    noTrade:
      'Mit diesem Link können Sie zusehen, aber diesen Schlüssel nicht benutzen. Nichts ging ' +
      'verloren. Bitten Sie Ihren Betreiber um einen Link für Ihr Konto.',
    anotherTab:
      'Ein anderer Tab dieses Browsers benutzt gerade Ihren Schlüssel. Nichts ging verloren. ' +
      'Machen Sie dort weiter, oder schließen Sie ihn und versuchen Sie es hier noch einmal.',
    damagedStore:
      'Was sich dieser Browser gemerkt hat, ist beschädigt. Schlüssel und Geld ' +
      'sind sicher. Sichern Sie den Schlüssel als Datei, vergessen Sie ihn hier und öffnen Sie ' +
      'die Datei neu.',
    noStore:
      'Dieser Browser bewahrt hier nichts auf und könnte nach einer Unterbrechung nicht ' +
      'weitermachen. Nichts ging verloren. Verlassen Sie das private Fenster, oder machen ' +
      'Sie Platz auf dem Gerät, und versuchen Sie es noch einmal.',
    onlyHere:
      'Ihr Schlüssel ist nur in diesem Browser. Wird der Browser geleert, ist er weg, und manche ' +
      'räumen Seiten auf, die eine Woche nicht benutzt wurden. Sichern Sie ihn jetzt als Datei.',
    files: {
      passphrase:
        'Dieses Kennwort öffnet den Schlüssel nicht. Nichts ging verloren. Achten Sie auf Groß- ' +
        'und Kleinschreibung und tippen Sie es noch einmal.',
      damaged:
        'Diese Schlüsseldatei ist beschädigt oder unvollständig. Ihr Konto ist sicher. Nehmen ' +
        'Sie eine andere Kopie der Datei.',
      other:
        'Das ist nicht der Schlüssel eines Hauses. Nichts wurde geändert. Wählen Sie die Datei, ' +
        'die busbar keys new gemacht hat oder die Sie hier gesichert haben.',
      memory:
        'Dieses Gerät hat zu wenig Speicher, um die Datei zu öffnen. Nichts ging verloren. ' +
        'Öffnen Sie sie an einem Computer und sichern Sie sie von dort.',
    },
  },
});

export const keyWords = withoutTrading(tradingWords, {
  en: {
    ready: 'Your key is open',
    readyTo: 'Under Today you see your energy, and can pause sharing.',
    toMarket: 'To the prices',
    forgetWhat:
      'The key will be deleted from this browser. Without the key file and its passphrase, ' +
      'nobody can restore it or reach your money. Save the file first.',
  },
  zh: {
    ready: '密钥已打开',
    readyTo: '在“今天”中可以查看电量，也可以暂停共享。',
    toMarket: '查看价格',
    forgetWhat:
      '此浏览器将不再保留它。没有文件和口令，谁也无法恢复，您的钱也就取不出来。请先保存文件。',
  },
  de: {
    ready: 'Ihr Schlüssel ist geöffnet',
    readyTo: 'Unter Heute sehen Sie Ihre Energie und können das Teilen pausieren.',
    toMarket: 'Zu den Preisen',
    forgetWhat:
      'Der Schlüssel wird aus diesem Browser gelöscht. Ohne die Datei und ihr Kennwort kommt ' +
      'niemand mehr an ihn oder an Ihr Geld. Sichern Sie zuerst die Datei.',
  },
});
