// Open votes with their effect. The console votes only on markets and parked periods.
import type { JSX } from 'preact';
import { parseDecimal } from '../../../../../core/src/decimal.js';
import { Section } from '../../../kit/section.js';
import { wordsOf } from '../../../show/language.js';
import { unit } from '../../../show/numbers.js';
import { call, type ResultOf } from '../../kit/api.js';
import { formatTime } from '../../kit/format.js';
import { useAction, useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { BeforeAndAfter } from './effect.js';
import { formatRate } from './tariffTable.js';

export const voteWords = wordsOf({
  en: {
    title: 'Open votes',
    approve: 'Approve',
    reject: 'Vote against',
    perKwh: 'Per kWh',
    params: { retail: 'From the grid', feedIn: 'To the grid', price: 'Between neighbours' },
    terms: (market: string, time: string) =>
      `New prices or rules in the market ${market} from ${time}`,
    opens: (market: string, time: string) => `The market ${market} opens on ${time}`,
    closeMarket: (market: string, time: string) => `The market ${market} closes on ${time}`,
    kinds: {
      retry: 'Parked periods are settled again',
      unwind: 'Parked periods are settled without trading, at the grid’s prices',
      upgrade: 'The community changes to a new version of the rules',
      join: 'A validator joins',
      leave: 'A validator is removed',
      newKey: 'A validator changes its key',
      promote: 'Neighbours’ machines become validators',
      appoint: 'The regulator or the grid company gets a new key',
      election: 'The election of the first proposer begins, changes or ends',
      feeder: 'The branches of the feeder are defined',
      layout: 'The books switch to the compact layout “sheets”, for good',
      reinstate: 'A centre that signed twice may propose blocks again',
    },
    state: (who: string, missing: number, until: string) =>
      `Proposed by ${who}. Approvals still needed by ${until}: ${missing}.`,
    for: 'For',
    against: 'Against',
    nowhere: 'This machine is no validator and has no vote.',
    terminal:
      'This decides who keeps the books, or by which rules. So that a stolen sign-in ' +
      'cannot decide it, you vote in the terminal of this machine:',
  },
  de: {
    title: 'Offene Abstimmungen',
    approve: 'Zustimmen',
    reject: 'Ablehnen',
    perKwh: 'Je kWh',
    params: { retail: 'Aus dem Netz', feedIn: 'Ins Netz', price: 'Unter Nachbarn' },
    terms: (market, time) => `Neue Preise oder Regeln im Markt ${market} ab ${time}`,
    opens: (market, time) => `Der Markt ${market} öffnet am ${time}`,
    closeMarket: (market, time) => `Der Markt ${market} schließt am ${time}`,
    kinds: {
      retry: 'Zurückgestellte Perioden werden erneut abgerechnet',
      unwind: 'Zurückgestellte Perioden werden ohne Handel zu Netzpreisen abgerechnet',
      upgrade: 'Die Gemeinschaft wechselt auf neue Regeln',
      join: 'Ein Validator kommt hinzu',
      leave: 'Ein Validator wird entfernt',
      newKey: 'Ein Validator wechselt seinen Schlüssel',
      promote: 'Rechner von Nachbarn werden Validatoren',
      appoint: 'Die Aufsicht oder der Netzbetreiber erhält einen neuen Schlüssel',
      election: 'Die Wahl des Buchführers beginnt, ändert sich oder endet',
      feeder: 'Die Leitungen des Netzstrangs werden festgelegt',
      layout: 'Die Bücher wechseln dauerhaft auf das kompakte Format „sheets“',
      reinstate: 'Eine Zentrale, die doppelt signiert hat, darf wieder Blöcke vorschlagen',
    },
    state: (who, missing, until) =>
      `Vorgeschlagen von ${who}. Bis ${until} noch nötige Zustimmungen: ${missing}.`,
    for: 'Dafür',
    against: 'Dagegen',
    nowhere: 'Dieser Rechner ist kein Validator und hat keine Stimme.',
    terminal:
      'Hier geht es darum, wer die Bücher führt oder nach welchen Regeln. Damit eine ' +
      'gestohlene Anmeldung das nicht entscheiden kann, stimmen Sie im Terminal dieses ' +
      'Rechners ab:',
  },
  zh: {
    title: '进行中的表决',
    approve: '赞成',
    reject: '反对',
    perKwh: '每 kWh',
    params: { retail: '从电网购电', feedIn: '向电网售电', price: '邻里之间' },
    terms: (market, time) => `市场 ${market} 自 ${time} 起采用新价格或新规则`,
    opens: (market, time) => `市场 ${market} 于 ${time} 开放`,
    closeMarket: (market, time) => `市场 ${market} 于 ${time} 关闭`,
    kinds: {
      retry: '重新结算被搁置的时段',
      unwind: '被搁置的时段不计交易，按电网价格结算',
      upgrade: '社区改用新版规则',
      join: '新增一个验证节点',
      leave: '移除一个验证节点',
      newKey: '一个验证节点更换密钥',
      promote: '邻居的节点成为验证节点',
      appoint: '监管方或电网公司启用新密钥',
      election: '开始、修改或结束记账权选举',
      feeder: '定义馈线的各条线路',
      layout: '账本永久改用紧凑的 sheets 布局',
      reinstate: '曾重复签名的交易中心可重新提议区块',
    },
    state: (who, missing, until) => `由 ${who} 提出。在 ${until} 之前还需 ${missing} 票赞成。`,
    for: '赞成',
    against: '反对',
    nowhere: '本机不是验证节点，没有表决权。',
    terminal:
      '此事项决定由谁记账或采用何种规则。为防止被盗用的登录作出决定，请在本机的终端中表决：',
  },
});

type Vote = ResultOf<'votes_list'>[number];

/** Enough digits of an id for `busbar approve`. */
const ID_DIGITS = 12;

function formatPrice(text: string): string {
  const decimals = unit.value.priceDecimals;
  return formatRate(parseDecimal(text, { field: 'price', decimals, signed: true }), decimals);
}

export function Differences({ differences }: Pick<Vote, 'differences'>): JSX.Element {
  const labels: Readonly<Record<string, string>> = voteWords().params;
  const rows = differences.map(({ name, before, after }) => {
    const label = labels[name];
    const format = (text: string): string => (label === undefined ? text : formatPrice(text));
    return { key: name, label: label ?? name, before: format(before), after: format(after) };
  });
  return <BeforeAndAfter title={voteWords().perKwh} rows={rows} />;
}

function describe({ kind, market, fromMs, differences }: Vote): string {
  const words = voteWords();
  const kinds: Readonly<Record<string, string>> = words.kinds;
  if (fromMs === undefined) return kinds[kind] ?? kind;
  const terms = differences.length > 0 ? words.terms : words.opens;
  return (kind === 'terms' ? terms : words.closeMarket)(market, formatTime(fromMs));
}

function OpenVote({ vote }: { readonly vote: Vote }): JSX.Element {
  const words = voteWords();
  const action = useAction();
  const { id, differences, approvals, objections, place, ownVote } = vote;
  const cast = (isFor: boolean) => action.run(() => call('votes_cast', { id, isFor }));
  return (
    <li>
      <h3>{describe(vote)}</h3>
      {differences.length > 0 ? (
        <Differences differences={differences} />
      ) : (
        <p lang="en">{vote.about}</p>
      )}
      <p class="quiet small">
        {words.state(vote.proposer, vote.missing, formatTime(vote.untilMs))}
        {approvals.length > 0 && ` ${words.for}: ${approvals.join(', ')}.`}
        {objections.length > 0 && ` ${words.against}: ${objections.join(', ')}.`}
      </p>
      {place === 'nowhere' && <p class="note">{words.nowhere}</p>}
      {place === 'terminal' && (
        <div class="note">
          {words.terminal}
          <p class="command">
            <code>busbar approve {id.slice(0, ID_DIGITS)}</code>
          </p>
        </div>
      )}
      {place === 'console' && (
        <div class="actions">
          <button
            type="button"
            disabled={action.isBusy || ownVote === 'for'}
            onClick={() => cast(true)}
          >
            {words.approve}
          </button>
          <button
            type="button"
            class="soft"
            disabled={action.isBusy || ownVote === 'against'}
            onClick={() => cast(false)}
          >
            {words.reject}
          </button>
        </div>
      )}
      <Notice of={action} />
    </li>
  );
}

export function Votes(): JSX.Element | null {
  const query = useQuery('votes_list', {});
  if (query.failure) return <Notice of={query} />;
  if (!query.data?.length) return null;
  return (
    <Section title={voteWords().title}>
      <ul class="votes">
        {query.data.map((vote) => (
          <OpenVote key={vote.id} vote={vote} />
        ))}
      </ul>
    </Section>
  );
}
