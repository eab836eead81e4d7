// What needs a person, once and on every view: what it is, and what to do.
import type { ConditionName } from '../../../home/src/events.js';
import type { MyHomeAnswer } from '../../../home/src/my/my.js';
import { wordsOf } from '../show/language.js';
import { useMy, useTold } from '../source/live.js';
import { hrefOf } from '../source/route.js';

const words = wordsOf<Readonly<Record<ConditionName, readonly [string, string]>>>({
  en: {
    meterSilent: [
      'Your meter is not sending readings.',
      'Check the meter and its connection to the home program.',
    ],
    balanceLow: ['Your balance is running low.', 'Top up your account soon.'],
    bondAtRisk: [
      'A sealed bid must be revealed, but no node can be reached.',
      'Check your internet connection now, or you lose the bid’s bond.',
    ],
    noNode: [
      'No node of your community responds.',
      'Check your internet connection, then ask your operator. Nothing is lost.',
    ],
    twoHeaders: [
      'There are two versions of the chain.',
      'Ask your operator which one is valid. Your home waits until then.',
    ],
    shorterChain: [
      'Your community’s chain is shorter than your home remembers.',
      'Blocks are missing, perhaps after a restore from a backup. Ask your operator.',
    ],
    suspended: ['Your community has suspended this account.', 'Ask your operator.'],
  },
  zh: {
    meterSilent: ['您的电表没有信号。', '请检查电表及其与家中的连接。'],
    balanceLow: ['您的余额即将用完。', '请尽快充值。'],
    bondAtRisk: ['一个密封报价需要开启，但联系不上任何节点。', '请立即检查网络：押金有风险。'],
    noNode: ['社区的节点都没有应答。', '请检查网络，然后询问运营者。没有任何损失。'],
    twoHeaders: ['链出现了两个版本。', '请询问运营者哪个有效。在此之前您的家会暂停。'],
    shorterChain: ['社区的链比您家记得的短。', '有区块缺失，可能是从备份恢复所致。请询问运营者。'],
    suspended: ['社区已暂停此账户。', '请联系您的运营者。'],
  },
  de: {
    meterSilent: ['Ihr Zähler schweigt.', 'Sehen Sie nach dem Zähler und seiner Verbindung.'],
    balanceLow: ['Ihr Geld reicht nicht mehr lange.', 'Laden Sie Ihr Konto bald auf.'],
    bondAtRisk: [
      'Ein verschlossenes Gebot muss geöffnet werden, und kein Knoten ist erreichbar.',
      'Sehen Sie jetzt nach Ihrem Internet: Es geht um das Pfand.',
    ],
    noNode: [
      'Kein Knoten Ihrer Gemeinschaft antwortet.',
      'Sehen Sie nach Ihrem Internet, dann fragen Sie Ihren Betreiber. Nichts ging verloren.',
    ],
    twoHeaders: [
      'Es gibt zwei Fassungen der Kette.',
      'Fragen Sie Ihren Betreiber, welche gilt. Bis dahin wartet Ihr Haus.',
    ],
    shorterChain: [
      'Die Kette Ihrer Gemeinschaft ist kürzer, als Ihr Haus sie kennt.',
      'Es fehlen Blöcke, vielleicht weil eine Sicherung eingespielt wurde. ' +
        'Fragen Sie Ihren Betreiber.',
    ],
    suspended: ['Ihre Gemeinschaft hat dieses Konto gesperrt.', 'Fragen Sie Ihren Betreiber.'],
  },
});

interface MoneyWords {
  readonly owes: readonly [string, string];
  readonly empty: readonly [string, string];
  readonly topUp: string;
}

const moneyWords = wordsOf<MoneyWords>({
  en: {
    owes: ['Your account owes money.', 'Top it up to take part again.'],
    empty: ['There is no money on your account.', 'Top it up to get energy from neighbours.'],
    topUp: 'Top up',
  },
  zh: {
    owes: ['您的账户有欠款。', '请尽快充值。'],
    empty: ['您的账户里没有钱。', '充值后才能使用邻居的电。'],
    topUp: '充值',
  },
  de: {
    owes: ['Ihr Konto ist im Minus.', 'Laden Sie es auf, um wieder mitzumachen.'],
    empty: [
      'Auf Ihrem Konto ist kein Geld.',
      'Laden Sie es auf, um Strom von Nachbarn zu beziehen.',
    ],
    topUp: 'Aufladen',
  },
});

/** What is wrong with the money: the home says that something is, the account says what. */
function Money({ home: { account } }: { readonly home: MyHomeAnswer }) {
  const { value } = useTold('account_get', { account }, MONEY_EVERY_MS).value ?? {};
  const { owes, empty, topUp } = moneyWords();
  const has = BigInt(value?.available ?? 0) + BigInt(value?.locked ?? 0);
  const isEmpty = value !== undefined && has <= 0n;
  const owed = BigInt(value?.arrears ?? 0) > 0n;
  const [what, todo] = owed ? owes : isEmpty ? empty : words().balanceLow;
  return (
    <p class="note alarm">
      <b>{what}</b> {todo} <a href={hrefOf('topup')}>{topUp}</a>
    </p>
  );
}

const MONEY_EVERY_MS = 5000;

export function Attention() {
  const home = useMy('my_home', {}).value;
  return (
    <div role="status">
      {home?.attention.map(({ about }) => {
        if (about === 'balanceLow') return <Money key={about} home={home} />;
        // Today says that it has never reported.
        if (about === 'meterSilent' && !home.meterReported) return null;
        const [what, todo] = words()[about];
        return (
          <p key={about} class="note alarm">
            <b>{what}</b> {todo}
          </p>
        );
      })}
    </div>
  );
}
