// What refusals mean for a household that any view can meet, as a neighbour would say it: what
// happened, that nothing is lost, what to do. By their codes of docs/reference/errors.md; AWAY:
// nobody answers the page. Those of trading stand in tradeRefusals.ts.
import { AWAY } from './away.js';

const en = {
  AWAY: AWAY.en,
  RPC_TOKEN:
    'This page needs the link that your home or your operator gave you. Open that link ' +
    'once in this browser.',
  NOT_READY: 'The program is starting. The page retries automatically.',
  PHONE_UNKNOWN:
    'This phone is no longer paired with your home. Open this page again, and connect it with ' +
    'a new code.',
  RPC_LIMIT: 'Too many requests at once. The page retries in a moment.',
  ARREARS: 'Your account owes money, so it cannot take part. Nothing is lost. Top it up first.',
  SUSPENDED:
    'Your community has suspended this account. What was agreed stays valid. Ask your operator.',
  NOT_SUPPORTED: 'Your home program does not support that yet. Nothing was changed.',
  RPC_UNREACHABLE:
    'Your home cannot reach any node. Nothing is lost; it keeps trying. If this continues, ' +
    'check your internet connection, then ask your operator.',
  HISTORY_PRUNED:
    'This node no longer stores data for that time. Nothing is lost: your bill still proves ' +
    'its totals.',
  STORE_WRITE:
    'The disk of your home computer is full or broken, so nothing was changed. Free some ' +
    'space, and try again.',
  NOT_ADMITTED: 'Your home is not a member yet. Nothing is lost. Ask your operator to admit it.',
  NOT_ALLOWED: 'This home is not allowed to do that. Nothing was changed. Ask your operator.',
  CHECK_FAILED: 'The test of these settings is no longer valid. Nothing was changed. Test again.',
  NOT_FOUND: 'This item has ended or was withdrawn. Nothing was changed.',
  EXPIRED: 'The request did not reach the chain in time. Nothing was locked. Try again.',
  NOT_YET_VALID:
    'Your home computer’s clock is ahead of the community’s. Nothing was locked. Correct it, ' +
    'and try again.',
  QUOTA:
    'You have sent too many requests in a short time. Nothing more was locked. Try again in ' +
    'a minute.',
  MEMPOOL_FULL: 'Your community’s network is busy. Nothing was locked. Try again in a minute.',
  NOT_ENROLLED:
    'Your meter does not take part at that time. Nothing was locked. Ask your ' + 'operator.',
};

type Sentences = Readonly<Record<keyof typeof en, string>>;

const zh: Sentences = {
  AWAY: AWAY.zh,
  RPC_TOKEN: '本页面需要您的家庭程序或运营者给您的链接。请在此浏览器中打开该链接一次。',
  NOT_READY: '程序正在启动，页面会自动继续。',
  PHONE_UNKNOWN: '您的家不再认识这部手机。请重新打开本页面，用新的配对码连接。',
  RPC_LIMIT: '一次提问过多，页面稍后会再次询问。',
  ARREARS: '账户有欠款，暂时不能参与。没有任何损失。请先充值。',
  SUSPENDED: '社区已暂停此账户。已有的约定继续有效。请联系运营者。',
  NOT_SUPPORTED: '您的家庭程序还不能这样做。没有任何改变。',
  RPC_UNREACHABLE:
    '您的家联系不上社区的任何节点。没有任何损失，会自动继续。如果一直这样，请检查网络，再询问运营者。',
  HISTORY_PRUNED: '此节点已不再保存那段时间。没有任何损失：账单仍能证明各项合计。',
  STORE_WRITE: '您家设备的磁盘已满或损坏，因此没有任何改变。请腾出空间后再试。',
  NOT_ADMITTED: '您的家还不是成员。没有任何损失。请让运营者接纳。',
  NOT_ALLOWED: '这个家不能做这件事。没有任何改变。请联系运营者。',
  CHECK_FAILED: '这些设置的测试已失效。没有任何改变。请重新测试。',
  NOT_FOUND: '这已经不在了：已结束或被撤回。没有任何改变。',
  EXPIRED: '没有及时送达。没有锁定任何金额。请再试一次。',
  NOT_YET_VALID: '您家设备的时钟比别人快。没有锁定任何金额。请校准后再试。',
  QUOTA: '您在短时间内发送得太多。没有再锁定金额。请一分钟后再试。',
  MEMPOOL_FULL: '社区现在太忙。没有锁定任何金额。请一分钟后再试。',
  NOT_ENROLLED: '您的电表在那个时段未参与。没有锁定任何金额。请联系运营者。',
};

const de: Sentences = {
  AWAY: AWAY.de,
  RPC_TOKEN:
    'Diese Seite braucht den Link, den Sie von Ihrem Heimprogramm oder Betreiber haben. ' +
    'Öffnen Sie ihn einmal in diesem Browser.',
  NOT_READY: 'Das Programm startet gerade. Die Seite macht von selbst weiter.',
  PHONE_UNKNOWN:
    'Ihr Haus kennt dieses Handy nicht mehr. Öffnen Sie die Seite neu und verbinden Sie es mit ' +
    'einem neuen Code.',
  RPC_LIMIT: 'Zu viele Fragen auf einmal. Die Seite fragt gleich noch einmal.',
  ARREARS:
    'Ihr Konto schuldet Geld und kann nicht mitmachen. Nichts ging verloren. Laden Sie es ' +
    'zuerst auf.',
  SUSPENDED:
    'Ihre Gemeinschaft hat dieses Konto gesperrt. Vereinbartes gilt weiter. Fragen Sie ' +
    'Ihren Betreiber.',
  NOT_SUPPORTED: 'Das kann das Programm Ihres Hauses noch nicht. Nichts wurde geändert.',
  RPC_UNREACHABLE:
    'Ihr Haus erreicht keinen Knoten Ihrer Gemeinschaft. Nichts ging verloren; es macht ' +
    'von selbst weiter. Bleibt es so, sehen Sie nach dem Internet und fragen dann Ihren ' +
    'Betreiber.',
  HISTORY_PRUNED:
    'Diese Zeit hat der Knoten nicht mehr. Nichts ging verloren: Ihre Rechnung beweist ' +
    'ihre Summen weiterhin.',
  STORE_WRITE:
    'Die Platte Ihres Hauses ist voll oder kaputt, darum wurde nichts geändert. Schaffen ' +
    'Sie Platz und versuchen Sie es noch einmal.',
  NOT_ADMITTED:
    'Ihr Haus ist noch kein Mitglied. Nichts ging verloren. Bitten Sie Ihren Betreiber, es ' +
    'aufzunehmen.',
  NOT_ALLOWED: 'Das darf dieses Haus nicht. Nichts wurde geändert. Fragen Sie Ihren Betreiber.',
  CHECK_FAILED: 'Der Test dieser Einstellungen gilt nicht mehr. Testen Sie noch einmal.',
  NOT_FOUND:
    'Das gibt es nicht mehr: Es ist vorbei oder wurde zurückgenommen. Nichts wurde geändert.',
  EXPIRED: 'Das kam nicht rechtzeitig an. Nichts wurde gebunden. Versuchen Sie es noch einmal.',
  NOT_YET_VALID:
    'Die Uhr Ihres Hauses geht vor. Nichts wurde gebunden. Stellen Sie sie richtig und ' +
    'versuchen Sie es noch einmal.',
  QUOTA:
    'Sie haben in kurzer Zeit viel abgeschickt. Mehr wurde nicht gebunden. Versuchen Sie ' +
    'es in einer Minute wieder.',
  MEMPOOL_FULL:
    'Ihre Gemeinschaft hat gerade zu viel zu tun. Nichts wurde gebunden. Versuchen Sie es ' +
    'in einer Minute wieder.',
  NOT_ENROLLED:
    'Ihr Zähler nimmt in dieser Zeit nicht teil. Nichts wurde gebunden. Fragen Sie ' +
    'Ihren Betreiber.',
};

export const REFUSALS = { en, zh, de };
