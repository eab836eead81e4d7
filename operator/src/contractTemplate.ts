// Contract templates: named files with a source and a price rule, from which `contract propose`
// takes its energy, price and source (energy-sources 6). The chain sees only the resulting terms.
import { join } from 'node:path';
import { z } from 'zod';
import { largest, least, PPM, type Price } from '../../core/src/amount.js';
import { parseDecimal, printMinimal } from '../../core/src/decimal.js';
import { ProtocolError } from '../../core/src/errors.js';
import { printAccount } from '../../core/src/ids.js';
import { MAX_LISTING_PERIODS } from '../../core/src/limits.js';
import type { ListingTerms } from '../../core/src/listing.js';
import type { MarketParams } from '../../core/src/markets.js';
import { supports } from '../../core/src/rules.js';
import {
  CONTRACT_SOURCES,
  type ContractSource,
  deriveSource,
  meetsSource,
} from '../../core/src/sources.js';
import { energyIn, priceIn } from './arguments.js';
import type { Scale } from './connection/client.js';
import { configOf } from '../../client/src/marketConfig.js';
import { fetchMarketFor } from './participant/marketNow.js';
import { readText } from '../../formats/src/files/read.js';
import type { Actor } from './signing/submit.js';

const MAX_TEMPLATE_BYTES = 1 << 16;
const PRICE_RULES = 'expected {"fixed": "0.2"} or {"between": "0.5"} with an optional "cap"';

const form = z.strictObject({
  description: z.string().optional(),
  source: z.enum(CONTRACT_SOURCES).optional(),
  /** kWh in each period. */
  energy: z.string().optional(),
  price: z.union(
    [
      z.strictObject({ fixed: z.string() }),
      z.strictObject({ between: z.string(), cap: z.string().optional() }),
    ],
    PRICE_RULES,
  ),
});
type Template = z.output<typeof form>;

/** Throws NOT_FOUND, TOO_LARGE or FILE_FORMAT. */
function readTemplate(name: string): Template {
  const path = /[./\\]/.test(name) ? name : join('templates', `${name}.json`);
  const text = readText(path, MAX_TEMPLATE_BYTES);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new ProtocolError('FILE_FORMAT', `${path}: a contract template must be JSON`, { path });
  }
  const parsed = form.safeParse(json);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const field = issue?.path.join('.') || 'template';
  throw new ProtocolError('FILE_FORMAT', `${path}: ${field}: ${issue?.message}`, { path, field });
}

/** `between` is 0 at the feed-in price and 1 at the retail price, which may lie off the tick. */
function computePrice(
  rule: Template['price'],
  { feedIn, retail, tick }: MarketParams,
  scale: Scale,
): bigint {
  if ('fixed' in rule) return priceIn(rule.fixed, scale, 'price.fixed');
  const pointPpm = parseDecimal(rule.between, { decimals: 6, field: 'price.between' });
  if (pointPpm > PPM)
    throw new ProtocolError('AMOUNT_RANGE', 'price.between: expected a number from 0 to 1');
  const lowest = ((feedIn + tick - 1n) / tick) * tick;
  const point = largest(lowest, feedIn + ((retail - feedIn) * pointPpm) / PPM);
  const cap = rule.cap === undefined ? point : priceIn(rule.cap, scale, 'price.cap');
  return (least(point, cap) / tick) * tick;
}

type Deal = Pick<ListingTerms, 'market' | 'period' | 'count' | 'seller'>;

/** A listing has one price, so its periods must not differ in what the rule gives. */
async function fetchPrice(actor: Actor, deal: Deal, rule: Template['price']): Promise<Price> {
  const priceAt = async (period: bigint): Promise<bigint> => {
    const market = await fetchMarketFor(actor, { market: deal.market, period });
    return computePrice(rule, configOf(market).params, actor.scale);
  };
  const first = await priceAt(deal.period);
  const count = 'fixed' in rule ? 1 : Math.min(deal.count, MAX_LISTING_PERIODS);
  for (let i = 1; i < count; i++) {
    const period = deal.period + BigInt(i);
    const price = await priceAt(period);
    if (price === first) continue;
    const [from, to] = [first, price].map((one) => printMinimal(one, actor.scale.price));
    throw new ProtocolError(
      'USAGE',
      `the template's price changes from ${from} to ${to} in period ${period}: use --count ${i}, ` +
        `and propose another contract with --period ${period}`,
    );
  }
  return first as Price;
}

async function checkSource(actor: Actor, deal: Deal, wanted: ContractSource): Promise<void> {
  const seller = await actor.client.call('account_get', { account: printAccount(deal.seller) });
  const source = seller.source ?? deriveSource(seller.green === true);
  if (meetsSource(source, wanted)) return;
  throw new ProtocolError(
    'WRONG_SOURCE',
    `the contract is for ${wanted} energy, but the seller's source is ${source}: choose another ` +
      'source or seller, or ask the trading centre to correct the source',
  );
}

/** Before rules version 7, a template's source is checked here but is no part of the terms. */
async function resolveSource(
  actor: Actor,
  deal: Deal,
  { named, ofTemplate }: Record<'named' | 'ofTemplate', ContractSource | undefined>,
): Promise<Pick<ListingTerms, 'source'>> {
  const source = named ?? ofTemplate;
  if (source === undefined) return {};
  await checkSource(actor, deal, source);
  if (supports(Number(actor.parameters.version), 'listWithSource')) return { source };
  if (named === undefined) return {};
  throw new ProtocolError('USAGE', '--source needs rules version 7: upgrade the chain, or omit it');
}

export interface AmountOptions {
  readonly source?: ContractSource;
  readonly template?: string;
  readonly energy?: string;
  readonly price?: string;
}

/** Energy, price and source of a proposal. Options take precedence over the template. */
export async function resolveAmounts(
  actor: Actor,
  deal: Deal,
  options: AmountOptions,
): Promise<Pick<ListingTerms, 'energyWh' | 'price' | 'source'>> {
  const template = options.template === undefined ? undefined : readTemplate(options.template);
  const energy = options.energy ?? template?.energy;
  if (energy === undefined)
    throw new ProtocolError('USAGE', 'give --energy, or a --template that has "energy"');
  const energyWh = energyIn(energy);
  const source = await resolveSource(actor, deal, {
    named: options.source,
    ofTemplate: template?.source,
  });
  if (options.price !== undefined)
    return { energyWh, price: priceIn(options.price, actor.scale), ...source };
  if (template === undefined) throw new ProtocolError('USAGE', 'give --price or --template');
  return { energyWh, price: await fetchPrice(actor, deal, template.price), ...source };
}
