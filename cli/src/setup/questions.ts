// Asks at the terminal for the answers to `busbar setup` that no flag gave.
import { ProtocolError } from '../../../core/src/errors.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { usesFeeder } from '../../../operator/src/genesis/newMarket.js';
import { readFeederFile } from '../../../operator/src/grid/feederFile.js';
import { shipped } from '../../../operator/src/installation.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { askLine } from '../../../platform/src/askLine.js';
import * as answers from '../../../launcher/src/setup/answers.js';
import type { NewCommunity } from '../../../launcher/src/setup/create.js';

type Answers = Pick<
  NewCommunity,
  'name' | 'country' | 'zone' | 'market' | 'price' | 'feedIn' | 'retail' | 'feeder'
>;
export type GivenAnswers = Partial<Answers> & Pick<NewCommunity, 'currency'>;

interface Question<Value> {
  readonly flag: string;
  readonly text: string;
  readonly parse: (text: string) => Value;
  /** Lines that are shown before the question. */
  readonly explanation?: readonly string[];
  /** What the Enter key answers. */
  readonly offer?: string | undefined;
}

export const canAsk = (): boolean => process.stdin.isTTY === true;

/** Repeats the question until the answer is sound. Throws USAGE. */
async function ask<Value>(given: string | undefined, question: Question<Value>): Promise<Value> {
  const { flag, text, parse, explanation = [], offer } = question;
  if (given !== undefined) return parse(given);
  if (!canAsk())
    throw new ProtocolError('USAGE', `${flag} is missing, and there is no terminal to ask at`);
  for (const line of explanation) printDiagnostic(line);
  for (;;) {
    const typed = await askLine(`${text}${offer === undefined ? '' : ` [${offer}]`}: `);
    if (typed === undefined) throw new ProtocolError('USAGE', 'setup was cancelled');
    try {
      return parse(typed || (offer ?? ''));
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      printDiagnostic(`  ${error.message.replace(`${flag}: `, '')}`);
    }
  }
}

export function askYesOrNo(flag: string, text: string, offer: 'yes' | 'no'): Promise<boolean> {
  const parse = (typed: string): boolean => {
    if (/^(y|yes|n|no)$/i.test(typed)) return /^y/i.test(typed);
    throw new ProtocolError('USAGE', 'expected yes or no');
  };
  return ask(undefined, { flag, text, parse, offer });
}

const KINDS: Readonly<Record<string, string>> = { 1: 'sharing', 2: 'metered', 3: 'uniform' };
const KINDS_EXPLAINED = [
  'What kind of community is it? This cannot be changed in the console.',
  "  1  public grid: shared energy is billed from the grid operator's files (sharing)",
  '  2  private grid with live meters: members prepay, at a fixed price (metered)',
  '  3  private grid with live meters: members prepay, and an auction sets the price (uniform)',
];

const FEEDER_QUESTION: Question<string> = {
  flag: '--feeder',
  text: 'Feeder file',
  explanation: [
    "This market needs your grid's cables in a JSON file, which cannot be changed later.",
    `For an example, see ${shipped('examples/feeder/hill.json')}`,
  ],
  parse(path) {
    readFeederFile(path);
    return path;
  },
};

/** Throws USAGE, which names the flag, for an answer that is unsound or cannot be asked for. */
export async function askAnswers(given: GivenAnswers): Promise<Answers> {
  const name = await ask(given.name, {
    flag: '--name',
    text: 'Name of the community',
    parse: answers.parseName,
  });
  const country = await ask(given.country, {
    flag: '--country',
    text: 'Country (two letters)',
    parse: answers.parseCountry,
    offer: given.country ?? answers.findMachineCountry(),
  });
  const zone = await ask(given.zone ?? (canAsk() ? undefined : answers.findMainZone(country)), {
    flag: '--zone',
    text: 'Time zone',
    parse: answers.parseZone,
    offer: answers.findMachineZone(country) ?? answers.findMainZone(country),
  });
  const market = await ask(given.market, {
    flag: '--market',
    text: 'Kind',
    explanation: KINDS_EXPLAINED,
    offer: '1',
    parse: (text) => answers.parseMarket(Object.hasOwn(KINDS, text) ? `${KINDS[text]}` : text),
  });
  const currency = answers.parseCurrency(given.currency ?? answers.findCurrency(country));
  const askPrice = (text: string | undefined, flag: string, what: string): Promise<string> =>
    ask(text, {
      flag,
      text: `${what}, in ${currency} per kWh`,
      parse: (typed) => answers.parsePrice(flag, typed, currency),
    });
  const isSharing = hasTrait(market, 'publishesBooks');
  let { price, feedIn, retail } = given;
  if (!isSharing) {
    retail = await askPrice(retail, '--retail', 'Price of energy from the grid');
    feedIn = await askPrice(feedIn, '--feed-in', 'Price that the grid pays for feed-in');
  }
  if (isSharing || answers.hasFixedPrice(market))
    price = await askPrice(price, '--price', 'Price of shared energy');
  const feeder = usesFeeder(market) ? await ask(given.feeder, FEEDER_QUESTION) : given.feeder;
  return { name, country, zone, market, price, feedIn, retail, feeder };
}
