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
  readonly cep: (price: string) => string;
  readonly rounds: (count: number) => string;
  readonly adapts: string;
  readonly inRound: (round: string) => string;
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
    cep: (cep) =>
      `The equilibrium price, a mean of recent trades, is ${cep} per kWh. Home programs start ` +
      'near it, and improve their price in later rounds if they find no partner.',
    rounds: (count) => `Bidding rounds for this delivery: ${count}.`,
    adapts: 'The number follows how many rounds recent periods needed.',
    inRound: (round) => `in round ${round}`,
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
    cep: (cep) =>
      `均衡价格（近期成交价的平均值）为每千瓦时 ${cep}。家庭程序从它附近开始报价，` +
      '未找到伙伴时在后几轮改进报价。',
    rounds: (count) => `本次交付的报价轮数：${count}。`,
    adapts: '轮数随最近几个时段所需的轮数调整。',
    inRound: (round) => `（第 ${round} 轮）`,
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
    cep: (cep) =>
      `Der Gleichgewichtspreis, ein Mittel der letzten Abschlüsse, beträgt ${cep} je kWh. ` +
      'Hausprogramme beginnen in seiner Nähe und bessern ohne Partner in späteren Runden nach.',
    rounds: (count) => `Gebotsrunden für diese Lieferung: ${count}.`,
    adapts: 'Die Zahl richtet sich danach, wie viele Runden zuletzt nötig waren.',
    inRound: (round) => `in Runde ${round}`,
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
  const { energyWh, tradedWh = energyWh } = period.order ?? {};
  // After the close, a quote has left the board even if only a part of it traded.
  const matched = tradedWh === energyWh ? say.found : '';
  const without = told.contracts.length > 0 ? matched : say.noQuote;
  // Grades come with the board, once all bids are open.
  const standing =
    own?.grade === '0' ? '' : own && `${say.grade(own.grade)} ${say.range(own.range)}`;
  return (
    <Section title={say.title}>
      <p>{standing ?? without}</p>
      {told.cep !== null && <p>{say.cep(price(told.cep))}</p>}
      <p class="quiet">
        {say.rounds(period.phases.filter(({ name }) => name === 'reveal').length)}
        {period.parameters.params.adaptiveRounds === true && ` ${say.adapts}`}
      </p>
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
  const { contracts: title, deal, until, inRound } = words();
  if (contracts.length === 0) return null;
  return (
    <>
      <h3 class="small quiet field">{title}</h3>
      <ul class="rows">
        {contracts.map((one) => (
          <li key={one.id}>
            <span>
              {deal(one.seller === account, energy(one.energyWh, 2))} {inRound(one.biddingRound)}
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
