// A market of reputation: the board of its bidding round, and what one's own grade is good for: the
// better somebody kept contracts, the more partners it may have (market-reputation 1.5, 1.6).
import { Section } from '../../kit/section.js';
import { wordsOf } from '../../show/language.js';
import { clock, energy, money, price } from '../../show/numbers.js';
import { Side } from './book.js';
import type { OfPeriod, Period } from './props.js';

interface ReputationWords {
  readonly title: string;
  readonly grade: (grade: string) => string;
  readonly range: (partners: string) => string;
  readonly noQuote: string;
  readonly found: string;
  readonly sellers: string;
  readonly buyers: string;
  readonly contracts: string;
  readonly deal: (sell: boolean, kWh: string) => string;
  readonly states: Readonly<Record<string, string>>;
  readonly until: (time: string) => string;
  readonly busy: string;
}

const words = wordsOf<ReputationWords>({
  en: {
    title: 'Who may trade with whom',
    grade: (grade) => `You are among the most reliable ${grade} % here.`,
    range: (partners) => `So you may trade with ${partners} of your neighbours in this round.`,
    noQuote:
      'You have no bid in this round. Homes that fulfil their contracts can choose among ' +
      'more partners.',
    found: 'Your bid is fully matched.',
    sellers: 'Sellers',
    buyers: 'Buyers',
    contracts: 'My contracts',
    deal: (sell, kWh) => `${sell ? 'Sells' : 'Buys'} ${kWh}`,
    states: {
      PROPOSED: 'waiting for signatures',
      ACTIVE: 'signed by seller, buyer and grid operator',
      CANCELLED: 'cancelled because a signature was missing. The locked money was released',
      DELIVERED: 'delivered',
      SETTLED: 'paid',
      REFUNDED: 'refunded',
      DISPUTED: 'in dispute: the regulator decides',
    },
    until: (time) => `until ${time}`,
    busy: 'Some lines are nearly full. Trades across them cost a little more.',
  },
  zh: {
    title: '谁可以和谁交易',
    grade: (grade) => `您属于这里最可靠的 ${grade}%。`,
    range: (partners) => `因此本轮您可以与 ${partners} 位邻居交易。`,
    noQuote: '此榜上没有您的出价。信守合同的人可以选择更多伙伴。',
    found: '您的出价已全部找到伙伴。',
    sellers: '卖方',
    buyers: '买方',
    contracts: '我的合同',
    deal: (sell, kWh) => `${sell ? '出售' : '购买'} ${kWh}`,
    states: {
      PROPOSED: '等待签名',
      ACTIVE: '三方已签',
      CANCELLED: '已取消：缺少签名。锁定的金额已释放',
      DELIVERED: '已交付',
      SETTLED: '已付款',
      REFUNDED: '已退款',
      DISPUTED: '有争议，由监管者决定',
    },
    until: (time) => `至 ${time}`,
    busy: '有些线路快满了，经过它们的交易会稍贵。',
  },
  de: {
    title: 'Wer mit wem handeln darf',
    grade: (grade) => `Sie gehören zu den zuverlässigsten ${grade} % hier.`,
    range: (partners) => `Darum dürfen Sie in dieser Runde mit ${partners} Nachbarn handeln.`,
    noQuote:
      'Auf dieser Tafel steht kein Gebot von Ihnen. Wer Verträge hält, hat mehr Partner zur Wahl.',
    found: 'Ihr Gebot hat ganz Partner gefunden.',
    sellers: 'Verkäufer',
    buyers: 'Käufer',
    contracts: 'Meine Verträge',
    deal: (sell, kWh) => `${sell ? 'Verkauft' : 'Kauft'} ${kWh}`,
    states: {
      PROPOSED: 'wartet auf Unterschriften',
      ACTIVE: 'von allen dreien unterschrieben',
      CANCELLED: 'aufgehoben: Eine Unterschrift fehlte. Was gebunden war, ist wieder frei',
      DELIVERED: 'geliefert',
      SETTLED: 'bezahlt',
      REFUNDED: 'zurückgezahlt',
      DISPUTED: 'im Streit: Die Aufsicht entscheidet',
    },
    until: (time) => `bis ${time}`,
    busy: 'Einige Leitungen sind fast voll. Handel über sie kostet etwas mehr.',
  },
});

/** How far a contract is that three sign. */
export const stateOfDeal = (state: string): string => words().states[state] ?? state;

type Reputation = NonNullable<Period['reputation']>;

export function Reputed({ period, account }: OfPeriod) {
  const told = period.reputation;
  if (told === undefined) return null;
  const { sellers, buyers } = told.board;
  const own = [...sellers, ...buyers].find((quote) => quote.account === account);
  const say = words();
  const without = told.contracts.length > 0 ? say.found : say.noQuote;
  // Grades come with the board, once all bids are open.
  const standing =
    own?.grade === '0' ? '' : own && `${say.grade(own.grade)} ${say.range(own.range)}`;
  return (
    <Section title={say.title}>
      <p>{standing ?? without}</p>
      {told.rounds.some(({ flags }) => flags.length > 0) && <p class="quiet">{say.busy}</p>}
      <div class="pair field">
        <Side title={say.sellers} orders={sellers} account={account} />
        <Side title={say.buyers} orders={buyers} account={account} />
      </div>
      {account !== undefined && <Deals contracts={told.contracts} account={account} />}
    </Section>
  );
}

interface DealsProps {
  readonly contracts: Reputation['contracts'];
  readonly account: string;
}

function Deals({ contracts, account }: DealsProps) {
  const { contracts: title, deal, until } = words();
  if (contracts.length === 0) return null;
  return (
    <>
      <h3 class="small quiet field">{title}</h3>
      <ul class="rows">
        {contracts.map((one) => (
          <li key={one.id}>
            <span>
              {deal(one.seller === account, energy(one.energyWh, 2))}
              <span class="small quiet why">
                {stateOfDeal(one.state)}
                {one.deadline !== null && one.waits !== null && `, ${until(clock(one.deadline))}`}
              </span>
            </span>
            {/* Of both quotes the mean. */}
            <b title={money((BigInt(one.priceSum) * BigInt(one.energyWh)) / 2n)}>
              {price(BigInt(one.priceSum) / 2n)}
            </b>
          </li>
        ))}
      </ul>
    </>
  );
}
