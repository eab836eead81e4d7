// The books as files: a table for spreadsheets, JSON for programs. Figures have the names and units
// of a statement.
import { decimalsOf, FIGURE_NAMES, figureTexts } from '../../../bills/src/statement/figures.js';
import { figureTitles, listPartCells, listPartTitles } from '../../../bills/src/statement/table.js';
import { printTieRow } from '../../../bills/src/statement/ties.js';
import { TIE_WORDS } from '../../../bills/src/statement/tieWords.js';
import type { Language } from '../../../bills/src/statement/words.js';
import { printFixed } from '../../../core/src/decimal.js';
import { type Cell, csvText } from '../../../formats/src/files/csvOut.js';
import { QUALITIES, type Quality } from '../meterChecks/gaps.js';
import { type Books, listMemberTies } from './collect.js';
import { type Counterpart, COUNTERPARTS, type Reconciled } from './reconcile.js';

const BOOKS_FORM = 'busbar-books/1';

export function booksJson(books: Books, reconciled: Reconciled) {
  const { homes, counterparts, ties, residue, residueWh } = reconciled;
  const { community, span, isClosed, members } = books;
  const decimals = Number(community.moneyDecimals);
  const money = (units: bigint): string => printFixed(units, decimals);
  const others = Object.entries(counterparts).map(([name, units]) => [name, money(units)]);
  return {
    ...{ form: BOOKS_FORM, community, span, closed: isClosed },
    homes: members.map(({ account, name, number, arrears, quality, markets, sum, parts }) => ({
      ...{ account, name, meter: number, ...figureTexts(sum, decimals), arrears: money(arrears) },
      quality,
      lines: markets.map(({ market, places }) => ({ market, places })),
      ties: listMemberTies({ markets }).map((one) => printTieRow(one, decimals)),
      ...(parts && { parts }),
    })),
    sum: figureTexts(homes, decimals),
    counterparts: Object.fromEntries(others) as Readonly<Record<Counterpart, string>>,
    ties: ties.map((one) => ({
      ...printTieRow(one, decimals),
      ...{ account: one.account, total: money(one.income), balance: money(one.balance) },
    })),
    residue: money(residue),
    residueKwh: printFixed(residueWh, decimalsOf('soldKwh', decimals)),
  };
}
export type BooksJson = ReturnType<typeof booksJson>;

type Word =
  | Counterpart
  | keyof Quality
  | 'name'
  | 'account'
  | 'meter'
  | 'arrears'
  | 'homes'
  | 'residue';
const WORDS: Readonly<Record<Language, Readonly<Record<Word, string>>>> = {
  en: {
    ...{ measured: 'measured periods', substituted: 'substituted', corrected: 'corrected' },
    stalled: 'stalled',
    ...{ name: 'name', account: 'account', meter: 'meter', arrears: 'owes now' },
    ...{ homes: 'all homes', ...COUNTERPARTS, residue: 'residue' },
  },
  de: {
    ...{ measured: 'gemessene Perioden', substituted: 'geschätzt', corrected: 'berichtigt' },
    stalled: 'Zähler stand still',
    ...{ name: 'Name', account: 'Konto', meter: 'Zähler', arrears: 'Rückstand heute' },
    ...{ homes: 'alle Haushalte', grid: 'das Netz, für Energie', residue: 'Rest' },
    ...{ fees: 'Gebühren von Netz und Markt', reserve: 'die Rücklage' },
    rewards: 'Prämien, Bußen und verfallene Pfänder',
  },
  zh: {
    ...{ measured: '实测周期', substituted: '估算', corrected: '已更正' },
    stalled: '读数停滞',
    ...{ name: '名称', account: '账户', meter: '电表', arrears: '当前欠款', homes: '所有住户' },
    ...{ grid: '电网电费', fees: '电网和市场费用', rewards: '奖励、罚款和没收的保证金' },
    ...{ reserve: '储备金', residue: '差额' },
  },
};

/** The column `total` of all homes and of the rows below them adds up to the residue. */
export function booksCsv(books: BooksJson, language: Language): string {
  const words = WORDS[language];
  const figures = (texts: BooksJson['sum']): Cell[] =>
    FIGURE_NAMES.map((name) => ({ decimal: texts[name] }));
  const isSplit = books.homes.some(({ parts }) => parts !== undefined);
  const partTitles = isSplit ? listPartTitles(language, books.community.currency) : [];
  const noParts = partTitles.map(() => '');
  const rest = ['', ...QUALITIES.map(() => ''), ...noParts];
  const totalOnly = (title: string, decimal: string, account = ''): Cell[] => [
    ...[title, account, ''],
    ...FIGURE_NAMES.map((name) => (name === 'total' ? { decimal } : '')),
    ...rest,
  ];
  const titles = figureTitles(language, books.community.currency);
  const others = Object.entries(books.counterparts) as [Counterpart, string][];
  return csvText(
    [
      [
        words.name,
        words.account,
        words.meter,
        ...titles,
        words.arrears,
        ...QUALITIES.map((name) => words[name]),
        ...partTitles,
      ],
      ...books.homes.map((home) => [
        ...[home.name, home.account, home.meter],
        ...[...figures(home), { decimal: home.arrears }],
        ...QUALITIES.map((name) => String(home.quality[name])),
        ...(home.parts ? listPartCells(home.parts).map((decimal) => ({ decimal })) : noParts),
      ]),
      [words.homes, '', '', ...figures(books.sum), ...rest],
      ...others.map(([name, amount]) => totalOnly(words[name], amount)),
      ...books.ties.map(({ market, tie, total, account }) =>
        totalOnly(`${TIE_WORDS[language].tie} ${market}/${tie}`, total, account),
      ),
      totalOnly(words.residue, books.residue),
    ],
    language,
  );
}
