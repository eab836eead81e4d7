// What the words of a title suggest, in the languages of many portals. A hint only shapes a
// proposal. names.ts cannot learn these words, because the audit reads old imports with it.
import { plain, readName, UNITS, type Unit } from './names.js';
import type { Kind } from './options.js';
import type { Part } from './vocabulary.js';

/** Patterns for lower case without accents, separated by spaces. `_` stands for a space. */
function compileStems(stems: TemplateStringsArray): (title: string) => boolean {
  const source = stems.raw.join('').trim().split(/\s+/).join('|');
  const pattern = new RegExp(source.replaceAll('_', ' '));
  return (title) => pattern.test(plain(title.replace(/([a-z]{2})([A-Z])/g, '$1 $2')).normalize());
}

const suggestsLoad = compileStems`verbrauch bezug bezogen entnahme consum consomm soutir prelev
  prelie afname verbruik offtake \bimport(ed|s)?\b usage \bload\b from_grid forbru kulutus tarbi
  paterin suvartot pobran pobor zuzyc spotreb odber fogyaszt vetelez potrosnj poraba prejet
  tuketim потреб спожив καταναλ 正向 用电 用電 耗电 负荷 下网 购电 使用量 消費 買電 사용량`;
const suggestsGeneration = compileStems`einspeis eingespeist erzeug rucklief ruckspeis feed_?in
  inje[ck]?[tc] inyec terug opwek genera[tc] produ[ckz] \bexport(ed|s)?\b to_grid \bpv\b solar yield
  immess immiss vertid excedent tuotanto tootmi oddan vyrob dodavk betapl visszatapl termel proizvod
  uretim генерац выработ παραγωγ 反向 上网 发电 發電 光伏 発電 売電 발전`;
const suggestsTariff = compileStems`[尖峰平谷](?!均|值) \b(ht|nt|vt|hp|hc|[tf][1-4])\b peak valley
  shoulder \bflat\b \bsharp\b punta llano \bvalle\b tari[ef]+_?[1-4] \b[12]_(8|9|29)_[1-4]\b`;
const suggestsPhase = compileStems`\bl[1-3]\b (ph|f)ase [abc]相`;

export const suggestsOtherQuantity = compileStems`rea[ckt]+[it] blind \bk?va(rh?|h)?\b indu[ck]t
  [ck]apa[cz]it biern jalov volt spannung tension \bamp(s|ere)?\b frequen \bhz\b \btemp(erat|\b)
  humid intensit sub_?meter irradia \bghi\b \bsoc\b power_factor \bpf\b \bcos
  pri[cxjs] preis precio prezzo \bcena kost(en|nad) \bcost[so]?\b \b(eur|chf|usd|gbp)\b
  [€$£%°元] \bspot\b co2 \bgas\b \bm3\b 无功 电压 电流 因数 温度 电价 电费 价格`;
export const suggestsGrid = compileStems`grid \bnetz(\b|bez|ein) (vom|ins)_netz reseau
  \brete\b \bred\b \bsiec \bimport(ed|s)?\b \bexport(ed|s)?\b bezug einspeis feed_?in purchas
  soutir prelie prelev inje[ck]?[tc] immess immiss vertid afname terug
  电网 上网 下网 购电 買電 売電`;
export const suggestsBattery = compileStems`bat+er \bbatt?\b akku \baccu\b accumulo
  speicher powerwall discharg charg(ed|ing) (be|ent)lad 储能 电池 充电 放电 蓄電`;
export const suggestsSharing = compileStems`eigendeckung gemeinschaft anteil \bshar(e|ed|ing)\b
  communit partag gedeeld condivis compartid sdil 共享`;
export const suggestsRest = compileStems`\brest(\b|verbr|netz|bezug|ubers|einsp|strom|menge)
  residual uberschuss surplus`;
export const suggestsPeak = compileStems`\w_max(imum|imal\w*)?\b
  \bmax(imum|imal\w*)?_(?!k?w$)\w 最大`;
export const suggestsEnergy = compileStems`energ ενεργ энерг енерг 电量`;
export const suggestsPower = compileStems`leistung puissance vermogen poten[czt] \bpower$ 功率`;
export const suggestsRatio = compileStems`倍率 变比 乗率 wandler multipl[iy] \b[cpv]t_ratio
  ^(ratio|fa[ck]tor)$ meter_constant`;
export const suggestsQuality = compileStems`qualit kvalit kwalit calidad gute$ status \bflag 质量`;
export const suggestsRegister = compileStems`stand\b register cumul kumul \bindex\b 示值 示数 表码 读数`;
export const suggestsPoint = compileStems`户号 [户表]编号 计量点 表号 (zahl|mess)punkt marktlokation
  \b(mpan|mprn|nmi|icp|ean|pod|ppe|cups|prm|malo|esiid|lclid)\b ^(id|customer|meter)$
  (meter|mp|point|customer|cons|user|house(hold)?|site)_?(id|no|number|point)\b`;
export const suggestsIdentifier = compileStems`nummer\b number\b numero\b 编号 序号
  \b(id|no|nr|ean|code|year|jahr|week|woche|month|monat|version|serial|plz|zip|postcode)\b`;
export const suggestsSummary = compileStems`^(max|min|sum|gesamt|mittel|durchschn|average|avg|mean)
  tota+l ^(moyenne|media|promedio|gemiddeld|ossze|atlag|razem|celkem|spolu|skupaj|ukupno|yhteensa)
  ^(kokku|i_alt|toplam|итого|всего) [合总小累][计計] 最[大小] 平均 합계`;
export const suggestsEnd = compileStems`\b(end(e|ed|ing)?|until|bis|tot|fin|hasta|slut+|till?)\b
  ^(to|do)\b 结束 截止`;

/** An Energy Identification Code of a metering point. */
export const isPointCode = (cell: string): boolean => /^\d\dZ[A-Z\d-]{13}$/.test(cell);

const OBIS_IN_TEXT = /(?<![\d.:])(1-\d+:)?([12])\.(?:[5-9]|29)\.\d(?![\d.]| [GP]\.0[2-9])/g;

/** The direction of the texts' OBIS codes, if they agree. "Version 2.8.0" has no such code. */
export function findObisDirection(texts: readonly string[]): 'load' | 'pv' | undefined {
  const channels = texts.flatMap((text) =>
    [...text.matchAll(OBIS_IN_TEXT)].flatMap(([, medium, channel]) =>
      medium !== undefined || /obis|kennz|k?wh|\bkw\b|\*255/i.test(text) ? [channel] : [],
    ),
  );
  if (new Set(channels).size !== 1) return undefined;
  return channels[0] === '1' ? 'load' : 'pv';
}

/** As in "Active energy+", which is the A+ of a meter. */
const SIGNED_WORD = /(?:\bactive (?:energy|power)|wirk(?:energie|leistung)) ?([+-])\s*(?:$|[([])/i;

export function suggestDirection(title: string): Kind | undefined {
  const { role } = readName(title);
  if (role === 'load' || role === 'pv' || role === 'net') return role;
  const sign = SIGNED_WORD.exec(title)?.[1];
  const isLoad =
    sign === '+' || suggestsLoad(title) || /(^|[\s(])(\+[AP]|[AP]\+)(?![\w+-])/.test(title);
  const isPv =
    sign === '-' || suggestsGeneration(title) || /(^|[\s(])(-[AP]|[AP]-)(?![\w+-])/.test(title);
  if (isLoad === isPv) return findObisDirection([title]);
  return isLoad ? 'load' : 'pv';
}

export function suggestPart(title: string): Part | undefined {
  if (suggestsPhase(title)) return 'phase';
  return suggestsTariff(title) ? 'tariff' : readName(title).part;
}

export function suggestUnit(title: string): Unit | undefined {
  const text = title
    .normalize('NFKC')
    .replace(/(?<=[a-z]{2})Kwh\b|kilowatt[ -]?hours?/gi, ' kWh ')
    .replace(/kW[·.* ]h\b|千瓦时|\(度\)|кВт[·.* ]?(ч|год)/i, ' kWh ')
    .replace(/千瓦|кВт/, ' kW ');
  // A lone small w is a word in Polish, and mW is a milliwatt.
  return UNITS.find((unit) =>
    new RegExp(`(?<![a-zA-Z])${unit}(?![a-zA-Z])`, /^M?W$/.test(unit) ? '' : 'i').test(text),
  );
}
