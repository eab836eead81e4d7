// What else is refused to who trades, or changes something, in the words of refusals.ts. The first
// view does not need it, so it is loaded with those that do.

const en = {
  EXECUTION_FAULT:
    'The network hit a bug with this request. Nothing was changed. Tell your operator.',
  PERIOD_PARKED:
    'This period is on hold because of a bug. No money is lost. Choose another time; your ' +
    'operator knows more.',
  MARKET_PAUSED:
    'The market is paused until a bug is fixed. Nothing was locked, and the grid supplies you. ' +
    'Your operator knows more.',
  PHONE_CODE: 'This code is wrong, already used or expired. Get a new one from your home.',
  WRONG_PHASE:
    'The market has already closed for this period. Nothing was locked. Choose a later time.',
  NOT_REVEALED:
    'The bid was not revealed in time, and its bond is lost. Nothing else was locked. Keep ' +
    'your home program running.',
  INSUFFICIENT_FUNDS:
    'There is too little money on your account for that. Nothing was locked. Choose less, or ' +
    'top up.',
  PRICE_BOUNDS:
    'At that price, the grid is the better deal for one side. Choose a price between what the ' +
    'grid pays and what it charges.',
  QUANTITY_LIMIT:
    'Your grid connection cannot carry that much energy in one period. Nothing was locked. ' +
    'Choose less.',
  DUST: 'That amount is too small to trade. Nothing was locked. Choose more.',
  WRONG_SOURCE:
    'The buyer takes only green energy, or another source than this one. Nothing was locked. ' +
    'Choose another offer.',
  SOURCE_LIMIT: 'You have changed this too often. The last choice stays. Try again tomorrow.',
  WRONG_SIDE:
    'You cannot both buy and sell in one period. Nothing was changed. Cancel your other order ' +
    'first, or choose another time.',
  WRONG_PERIOD: 'This period is over or too far ahead. Nothing was locked. Choose another time.',
  RIGHT_SOLD: 'This offer is already sold. Nothing was locked. Choose another offer.',
  OPEN_LIMIT:
    'You have as many open offers as one home may have. Nothing was changed. Wait until one ' +
    'ends.',
  BOOK_FULL: 'The market is full for this period. Nothing was locked. Choose another time.',
  NO_ORDER: 'This order no longer exists. Nothing was changed.',
  DUPLICATE_ORDER:
    'You already have an order for this period. Nothing was changed. Cancel it first, or ' +
    'choose another time.',
  AMOUNT_RANGE:
    'This amount is not allowed for a contract. Nothing was changed. Choose another amount.',
  BAD_TEXT:
    'This text contains a character that is not allowed. Nothing was changed. Type it again.',
  SUSPECT:
    'Your meter readings differ too much from your home’s forecasts, so it cannot trade for ' +
    'now. Nothing is lost. Check your meter, or ask your operator.',
  LINE_LIMIT:
    'The power lines of your street have no capacity for this trade. Nothing was locked. ' +
    'Choose less, or another time.',
  NO_MANDATE: 'You have no mandate to revoke.',
  GRID_LIMIT:
    'The grid operator accepts no new trades for now. Nothing was locked. Your operator knows ' +
    'more.',
  NO_NODE:
    'Your home’s connection point on the street’s power lines is not registered yet. Nothing ' +
    'was locked. Ask your operator.',
  NOT_ACTIVATED:
    'One party did not confirm this contract in time, so it is cancelled. Nothing is lost: the ' +
    'energy is traded with the grid.',
  NOT_APPROVED:
    'This contract failed its review, or took too long. Nothing is locked. You can agree again.',
  ALREADY_CONFIRMED:
    'You have already confirmed this contract. The other party must confirm it next.',
  NAME_TAKEN: 'A neighbour has this name already. Nothing was changed. Choose another one.',
};

type Sentences = Readonly<Record<keyof typeof en, string>>;

const zh: Sentences = {
  EXECUTION_FAULT: '网络处理此请求时遇到程序错误。未作任何更改。请告知运营方。',
  PERIOD_PARKED: '该时段因程序错误已暂挂。资金不会损失。请选择其他时段，详情请咨询运营方。',
  MARKET_PAUSED: '市场已暂停，待程序错误修复后恢复。未锁定任何资金，由电网供电。详情请咨询运营方。',
  PHONE_CODE: '配对码有误、已使用或已过期。请让您的家显示新的配对码。',
  WRONG_PHASE: '来得太晚了：这个时段的市场已经关闭。没有锁定任何金额。请选择更晚的时段。',
  NOT_REVEALED: '出价没有及时公开，押金已失去，其他金额没有锁定。请让家庭程序保持运行。',
  INSUFFICIENT_FUNDS: '账户余额不够。没有锁定任何金额。请减少电量或充值。',
  PRICE_BOUNDS: '没有人需要这个价格：电网对其中一方更划算。请选择电网收购价与售价之间的价格。',
  QUANTITY_LIMIT: '您的线路在这么短的时间内送不了这么多电。没有锁定任何金额。请减少电量。',
  DUST: '电量太少，无法交易。没有锁定任何金额。请增加电量。',
  WRONG_SOURCE: '买方只接受绿色电力或其他能源类型。没有锁定任何金额。请选择其他供求。',
  SOURCE_LIMIT: '您更改得太频繁。上一次的选择仍然有效。请明天再试。',
  WRONG_SIDE: '您在这个时段已经在做相反的交易。没有任何改变。请先撤回，或选择其他时段。',
  WRONG_PERIOD: '市场不接受这个时段：已经过去，或者太远。没有锁定任何金额。请选择其他时段。',
  RIGHT_SOLD: '别人更快：这已经卖出。没有锁定任何金额。请选择其他供应。',
  OPEN_LIMIT: '您发布的供求已达上限。没有任何改变。请等其中一个结束。',
  BOOK_FULL: '这个时段的市场已满。没有锁定任何金额。请选择其他时段。',
  NO_ORDER: '这个订单已经不在了。没有任何改变。',
  DUPLICATE_ORDER: '您在这个时段已有订单。没有任何改变。请先撤回，或选择其他时段。',
  AMOUNT_RANGE: '合同不能是这个数量。没有任何改变。请换一个。',
  BAD_TEXT: '文字中有无法辨认的符号。没有任何改变。请重新输入。',
  SUSPECT: '电表读数与您家申报的相差太多，暂时不能交易。没有任何损失。请检查电表或询问运营者。',
  LINE_LIMIT: '街道线路送不了这么多电。没有锁定任何金额。请减少电量，或选择其他时段。',
  NO_MANDATE: '您没有可撤销的授权。',
  GRID_LIMIT: '电网公司暂时不接受新订单。没有锁定任何金额。详情请询问运营者。',
  NO_NODE: '还没有登记您的家接在哪条线路上。没有锁定任何金额。请联系运营者。',
  NOT_ACTIVATED: '有一方没有及时确认，合同不成立。没有任何损失，由电网代替。',
  NOT_APPROVED: '合同没有通过审核，或已过期。没有锁定任何金额。可以重新商定。',
  ALREADY_CONFIRMED: '您已经确认过了，现在轮到对方。',
  NAME_TAKEN: '已有邻居用了这个名字。没有任何改变。请换一个。',
};

const de: Sentences = {
  EXECUTION_FAULT:
    'Bei dieser Anfrage ist ein Programmfehler aufgetreten. Nichts wurde geändert. Bitte dem ' +
    'Betreiber melden.',
  PERIOD_PARKED:
    'Dieser Zeitraum ist wegen eines Programmfehlers angehalten. Es geht kein Geld verloren. ' +
    'Bitte eine andere Zeit wählen; der Betreiber weiß mehr.',
  MARKET_PAUSED:
    'Der Markt pausiert, bis ein Programmfehler behoben ist. Nichts wurde gesperrt, das Netz ' +
    'liefert weiter. Der Betreiber weiß mehr.',
  PHONE_CODE:
    'Der Code ist falsch, verbraucht oder abgelaufen. Lassen Sie sich einen neuen zeigen.',
  WRONG_PHASE:
    'Das kam zu spät: Der Markt ist für diese Zeit geschlossen. Nichts wurde gebunden. Wählen ' +
    'Sie eine spätere Zeit.',
  NOT_REVEALED:
    'Das Gebot wurde nicht rechtzeitig geöffnet, sein Pfand ist verloren. Sonst wurde nichts ' +
    'gebunden. Lassen Sie das Programm Ihres Hauses laufen.',
  INSUFFICIENT_FUNDS:
    'Dafür ist zu wenig Geld auf Ihrem Konto. Nichts wurde gebunden. Nehmen Sie weniger, oder ' +
    'laden Sie auf.',
  PRICE_BOUNDS:
    'Diesen Preis braucht niemand: Für einen von beiden ist das Netz besser. Wählen Sie einen ' +
    'zwischen dem, was das Netz zahlt, und dem, was es verlangt.',
  QUANTITY_LIMIT:
    'So viel trägt Ihr Anschluss in so kurzer Zeit nicht. Nichts wurde gebunden. Wählen Sie ' +
    'weniger.',
  DUST: 'Das ist zu wenig, um es zu handeln. Nichts wurde gebunden. Wählen Sie mehr.',
  WRONG_SOURCE:
    'Der Käufer nimmt nur grünen Strom oder eine andere Quelle als diese. Nichts wurde ' +
    'gebunden. Wählen Sie ein anderes Angebot.',
  SOURCE_LIMIT:
    'Sie haben das zu oft geändert. Die letzte Wahl bleibt. Versuchen Sie es morgen wieder.',
  WRONG_SIDE:
    'In dieser Zeit handeln Sie schon andersherum. Nichts wurde geändert. Nehmen Sie das ' +
    'zuerst zurück, oder wählen Sie eine andere Zeit.',
  WRONG_PERIOD:
    'Für diese Zeit nimmt der Markt nichts an: Sie ist vorbei oder zu weit weg. Nichts wurde ' +
    'gebunden. Wählen Sie eine andere Zeit.',
  RIGHT_SOLD:
    'Jemand war schneller: Das ist schon verkauft. Nichts wurde gebunden. Wählen Sie ein ' +
    'anderes Angebot.',
  OPEN_LIMIT:
    'Mehr offene Angebote darf ein Haus nicht haben. Nichts wurde geändert. Warten Sie, bis ' +
    'eines endet.',
  BOOK_FULL:
    'Der Markt ist für diese Zeit voll. Nichts wurde gebunden. Wählen Sie eine andere Zeit.',
  NO_ORDER: 'Diesen Auftrag gibt es nicht mehr. Nichts wurde geändert.',
  DUPLICATE_ORDER:
    'Für diese Zeit haben Sie schon einen Auftrag. Nichts wurde geändert. Nehmen Sie ihn ' +
    'zuerst zurück, oder wählen Sie eine andere Zeit.',
  AMOUNT_RANGE:
    'Über diese Menge geht kein Vertrag. Nichts wurde geändert. Wählen Sie eine andere.',
  BAD_TEXT:
    'In diesem Text steht ein Zeichen, das niemand lesen kann. Nichts wurde geändert. ' +
    'Tippen Sie ihn neu.',
  SUSPECT:
    'Ihr Zähler zählt zu oft anderes, als Ihr Haus ankündigt; darum kann es gerade nicht ' +
    'handeln. Nichts ging verloren. Sehen Sie nach dem Zähler, oder fragen Sie Ihren ' +
    'Betreiber.',
  LINE_LIMIT:
    'Das tragen die Leitungen Ihrer Straße nicht auch noch. Nichts wurde gebunden. Wählen ' +
    'Sie weniger oder eine andere Zeit.',
  NO_MANDATE: 'Sie haben keine Vollmacht, die Sie widerrufen könnten.',
  GRID_LIMIT:
    'Der Netzbetreiber nimmt gerade nichts Neues an. Nichts wurde gebunden. Mehr weiß Ihr ' +
    'Betreiber.',
  NO_NODE:
    'Noch hat niemand eingetragen, an welcher Leitung Ihr Haus hängt. Nichts wurde ' +
    'gebunden. Fragen Sie Ihren Betreiber.',
  NOT_ACTIVATED:
    'Einer von Ihnen hat den Vertrag nicht rechtzeitig bestätigt, darum gilt er nicht. ' +
    'Nichts ging verloren: Das Netz springt ein.',
  NOT_APPROVED:
    'Dieser Vertrag wurde nicht genehmigt, oder es dauerte zu lange. Nichts ist gebunden. ' +
    'Sie können sich neu einigen.',
  ALREADY_CONFIRMED: 'Das haben Sie schon bestätigt. Jetzt ist der andere dran.',
  NAME_TAKEN: 'So heißt schon ein Nachbar. Nichts wurde geändert. Wählen Sie einen anderen Namen.',
};

export const TRADE_REFUSALS = { en, zh, de };
