// What the view of a market of negotiated contracts says, in each language.
import { wordsOf } from '../../../show/language.js';

interface BilateralWords {
  readonly offers: string;
  readonly filter: string;
  readonly all: string;
  readonly toBuy: string;
  readonly wanted: string;
  readonly noOffers: string;
  readonly sells: (kWh: string, price: string | undefined) => string;
  readonly buys: (kWh: string, price: string | undefined) => string;
  readonly own: string;
  readonly until: (time: string) => string;
  readonly answer: string;
  readonly publish: string;
  readonly rights: string;
  readonly noRights: string;
  readonly right: (kWh: string, price: string) => string;
  readonly take: string;
  readonly takeSure: (cost: string) => string;
  readonly agreements: string;
  readonly noAgreements: string;
  readonly deal: (sell: boolean, kWh: string, price: string) => string;
  readonly asksYou: string;
  readonly agree: string;
  readonly agreeSure: (sell: boolean, most: string) => string;
  readonly review: (votes: string, of: string) => string;
  readonly confirmFirst: string;
  readonly confirmSecond: string;
  readonly confirmed: string;
  readonly confirm: string;
  readonly confirmSure: (sell: boolean, most: string) => string;
  readonly states: Readonly<Record<'REJECTED' | 'EXPIRED' | 'CONTRACT', string>>;
  readonly done: string;
}

export const bilateralWords = wordsOf<BilateralWords>({
  en: {
    offers: 'What neighbours offer',
    filter: 'Show',
    all: 'All',
    toBuy: 'For sale',
    wanted: 'Wanted',
    noOffers: 'There are no offers at the moment. Be the first: an offer is not binding.',
    sells: (kWh, at) => (at ? `Sells ${kWh} at ${at}` : `Sells ${kWh}, price to be agreed`),
    buys: (kWh, at) => (at ? `Wants ${kWh} at ${at}` : `Wants ${kWh}, price to be agreed`),
    own: 'Your offer',
    until: (time) => `until ${time}`,
    answer: 'Answer',
    publish: 'Offer something',
    rights: 'Resale offers',
    noRights: 'No neighbour is reselling energy at the moment.',
    right: (kWh, at) => `${kWh} at ${at}`,
    take: 'Take it',
    takeSure: (cost) => `This costs ${cost}. The contract is yours at once, and cannot be undone.`,
    agreements: 'My agreements',
    noAgreements: 'None yet. Answer an offer, and the other side sees it here.',
    deal: (sell, kWh, at) => `${sell ? 'You sell' : 'You buy'} ${kWh} at ${at}`,
    asksYou: 'Your neighbour has signed this proposal and is waiting for you.',
    agree: 'Agree',
    agreeSure: (sell, most) =>
      `${sell ? `You earn up to ${most}.` : `This costs ${most} at most.`} Validators review ` +
      'the contract first; then both of you confirm. Until then nothing is locked.',
    review: (votes, of) =>
      `Validators are reviewing the contract: ${votes} of ${of} have approved.`,
    confirmFirst: 'The validators approved the contract. Both of you must confirm it now.',
    confirmSecond:
      'Your neighbour has confirmed. The contract is binding as soon as you confirm too.',
    confirmed: 'You have confirmed. Your neighbour can confirm until delivery begins.',
    confirm: 'Confirm',
    confirmSure: (sell, most) =>
      sell
        ? `You earn up to ${most}. Energy that you do not deliver can cost you a penalty.`
        : `${most} will be locked now. You pay for the energy delivered; the rest is released.`,
    states: {
      REJECTED: 'The validators rejected the contract. Nothing was locked. Agree on other terms.',
      EXPIRED:
        'The contract was not confirmed by both in time. Nothing is lost: the locked money ' +
        'was released.',
      CONTRACT: 'The contract is binding.',
    },
    done: 'Sent. It will appear here in a moment.',
  },
  zh: {
    offers: '邻居的供求',
    filter: '显示',
    all: '全部',
    toBuy: '出售',
    wanted: '求购',
    noOffers: '目前没有人发布供求。您可以做第一个，没有任何约束。',
    sells: (kWh, at) => (at ? `出售 ${kWh}，单价 ${at}` : `出售 ${kWh}，价格面议`),
    buys: (kWh, at) => (at ? `求购 ${kWh}，单价 ${at}` : `求购 ${kWh}，价格面议`),
    own: '您发布的',
    until: (time) => `至 ${time}`,
    answer: '回应',
    publish: '发布供求',
    rights: '转让',
    noRights: '没有人转让已购买而不需要的电。',
    right: (kWh, at) => `${kWh}，单价 ${at}`,
    take: '接手',
    takeSure: (cost) => `花费 ${cost}。合同立即归您，不能撤销。`,
    agreements: '我的协议',
    noAgreements: '还没有。回应一个供求，对方就会在这里看到。',
    deal: (sell, kWh, at) => `${sell ? '您出售' : '您购买'} ${kWh}，单价 ${at}`,
    asksYou: '邻居已签名，正在等您。',
    agree: '同意',
    agreeSure: (sell, most) =>
      `${sell ? `最多收入 ${most}。` : `最多花费 ${most}。`}先由验证者审核，然后双方确认。在此之前不锁定任何金额。`,
    review: (votes, of) => `验证者正在审核：${of} 位中已有 ${votes} 位同意。`,
    confirmFirst: '验证者已通过。现在请双方确认。',
    confirmSecond: '邻居已确认。您确认后立即生效。',
    confirmed: '您已确认。邻居在供电开始前都可以确认。',
    confirm: '确认',
    confirmSure: (sell, most) =>
      sell
        ? `最多收入 ${most}。没有送出的电可能会有罚金。`
        : `现在锁定 ${most}。您只为送到的电付款，其余退回。`,
    states: {
      REJECTED: '验证者没有通过。没有锁定任何金额。请商定其他条件。',
      EXPIRED: '双方没有及时确认。没有任何损失，锁定的金额已释放。',
      CONTRACT: '合同已成立。',
    },
    done: '已发送，稍后会显示在这里。',
  },
  de: {
    offers: 'Was Nachbarn anbieten',
    filter: 'Zeigen',
    all: 'Alles',
    toBuy: 'Zu kaufen',
    wanted: 'Gesucht',
    noOffers: 'Gerade bietet niemand etwas an. Fangen Sie an: Es bindet Sie an nichts.',
    sells: (kWh, at) => (at ? `Verkauft ${kWh} zu ${at}` : `Verkauft ${kWh}, Preis nach Absprache`),
    buys: (kWh, at) => (at ? `Sucht ${kWh} zu ${at}` : `Sucht ${kWh}, Preis nach Absprache`),
    own: 'Ihr Angebot',
    until: (time) => `bis ${time}`,
    answer: 'Antworten',
    publish: 'Etwas anbieten',
    rights: 'Aus zweiter Hand',
    noRights: 'Niemand verkauft Strom weiter, den er gekauft hat und nicht braucht.',
    right: (kWh, at) => `${kWh} zu ${at}`,
    take: 'Nehmen',
    takeSure: (cost) => `Das kostet ${cost}. Der Vertrag gehört sofort Ihnen, ohne Rückweg.`,
    agreements: 'Meine Absprachen',
    noAgreements: 'Noch keine. Antworten Sie auf ein Angebot, dann sieht es der andere hier.',
    deal: (sell, kWh, at) => `${sell ? 'Sie verkaufen' : 'Sie kaufen'} ${kWh} zu ${at}`,
    asksYou: 'Ihr Nachbar hat unterschrieben und wartet auf Sie.',
    agree: 'Einverstanden',
    agreeSure: (sell, most) =>
      `${sell ? `Das bringt bis zu ${most}.` : `Das kostet höchstens ${most}.`} Erst sehen es ` +
      'sich Prüfer an, dann bestätigen Sie beide. Bis dahin ist nichts gebunden.',
    review: (votes, of) => `Prüfer sehen es sich an: ${votes} von ${of} haben zugestimmt.`,
    confirmFirst: 'Die Prüfer lassen es zu. Jetzt bestätigen Sie es beide.',
    confirmSecond: 'Ihr Nachbar hat bestätigt. Es gilt, sobald Sie es auch tun.',
    confirmed: 'Sie haben bestätigt. Ihr Nachbar hat Zeit, bis die Lieferung beginnt.',
    confirm: 'Bestätigen',
    confirmSure: (sell, most) =>
      sell
        ? `Das bringt bis zu ${most}. Was Sie nicht liefern, kann eine Strafe kosten.`
        : `${most} sind jetzt gebunden. Sie zahlen, was geliefert wird; der Rest kommt zurück.`,
    states: {
      REJECTED: 'Die Prüfer ließen es nicht zu. Nichts wurde gebunden. Vereinbaren Sie es anders.',
      EXPIRED: 'Es haben nicht beide rechtzeitig bestätigt. Nichts ging verloren.',
      CONTRACT: 'Es ist ein Vertrag.',
    },
    done: 'Gesendet. Es steht gleich hier.',
  },
});
