// The view "Prices": the tariffs of a `sharing` market, the prices of prepaid markets, and votes.
import { z } from 'zod';
import { ProtocolError } from '../../../../core/src/errors.js';
import { hasPool, hasTrait, takesMeters } from '../../../../core/src/mechanismTraits.js';
import { SHARING_KEYS } from '../../../../core/src/sharing.js';
import { MAX_ORDERS_PER_MARKET } from '../../../../core/src/limits.js';
import { hasParam, type MarketConfig } from '../../../../core/src/markets.js';
import { SHARING_PRICE_DECIMALS } from '../../../../core/src/sharingTariff.js';
import { toldBy } from '../../../../bills/src/statement/known.js';
import { HOUR_MS } from '../../../../core/src/time.js';
import { createLocalDay, formatDay, parseDay } from '../../../../bills/src/sharing/calendar.js';
import { configOf } from '../../../../client/src/marketConfig.js';
import { createTerms, createWithdrawal } from '../../../../operator/src/governance/terms.js';
import { listDifferences } from '../../../../state/src/changes/differences.js';
import { castVote, listOpenVotes, VOTE } from '../votes.js';
import { readCommunity } from '../../register/community.js';
import { findSettings, readSettings } from '../../register/settings.js';
import { hideFolder, readUpload } from '../../importing/uploads.js';
import { openBooks } from '../../sharing/books.js';
import { compareIndex, previewIndex } from '../../sharing/indexComparison.js';
import { holdBooks } from '../../sharing/lock.js';
import { questionPrice } from '../../sharing/priceDoubts.js';
import {
  createSimpleTariff,
  describeSharingPrices,
  previewKey,
  previewTariff,
  simpleTariffForm,
} from '../../sharing/priceForms.js';
import { inspectPriceFile, readPriceSeries } from '../../../../formats/src/prices/priceSeries.js';
import { publishIndex, publishTariff } from '../../sharing/publishPrices.js';
import { setUpSharing } from '../../sharing/setUp.js';
import { readTariffFile, tariffForm } from '../../../../formats/src/prices/tariffFile.js';
import { type Actor, finalTime, submitTx } from '../../../../operator/src/signing/submit.js';
import { defineAction, defineQuery, type OperatorContext } from '../route.js';
import { indexName, CHAIN_PRICE, SHARING_PRICE, TARIFF_UNITS, uploadId } from './fields.js';
import type { Office } from '../../register/office.js';
import { ExplainedError, explainError } from '../../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../../messages/src/explanation.js';

const short = z.string().max(64);

const tariffSource = z.strictObject({
  form: simpleTariffForm
    .optional()
    .describe('One price for buying, one for selling, and a monthly fee.'),
  tariff: tariffForm
    .optional()
    .describe('The keys of a tariff file, with its units: the currency, and percent.'),
  upload: uploadId.optional().describe('The `id` of an uploaded tariff file.'),
});

async function readTariff(context: OperatorContext, source: z.output<typeof tariffSource>) {
  const books = await openBooks(context.register, context.client);
  const { form, tariff, upload } = source;
  if (tariff !== undefined) {
    // The view edits the fee list by itself, so a form leaves the fees of earlier files in force.
    const { listedFees, ...published } = tariff;
    return { books, tariff: listedFees.length === 0 ? published : tariff };
  }
  if (form !== undefined) return { books, tariff: await createSimpleTariff(books, form) };
  if (upload === undefined) throw new ExplainedError('USAGE', explain('errors.prices.noSource'));
  return { books, tariff: readUpload(context.findUpload(upload), readTariffFile) };
}

const choice = z.string().max(200).optional();
const indexSource = z.strictObject({
  name: indexName,
  upload: uploadId,
  sheet: choice,
  column: choice.describe('The price column: its number from 1, or a part of its title.'),
  area: choice.describe('The bidding zone, where the file has several.'),
  unit: choice.describe("The file's unit, such as EUR/MWh or ct/kWh."),
  timezone: choice.describe('Of times without an offset.'),
  dates: z.enum(['dmy', 'mdy']).optional(),
  stamps: z.enum(['start', 'end']).optional().describe('What the time of a row marks.'),
  rate: choice.describe("What 1 of the file's currency is worth in the community's."),
});

function createPriceOptions({ register }: Office, source: z.output<typeof indexSource>) {
  const { currency, zone } = readSettings(register);
  return { ...source, currency, zone };
}

const defineIndexAction = (correct: boolean, summary: string) =>
  defineAction({
    summary,
    scope: 'billing',
    isStable: true,
    params: indexSource,
    isLong: true,
    needsPassword: true,
    describe: ({ name }) => `index ${name}`,
    async run(context, source) {
      const { parts } = readUpload(context.findUpload(source.upload), (path) =>
        readPriceSeries(path, source.name, createPriceOptions(context, source)),
      );
      return publishIndex(context.register, await context.openCentre(), parts, { correct });
    },
  });

const keyChoice = z.strictObject({ key: z.enum(SHARING_KEYS) });

const proposal = z.strictObject({
  market: z.string().regex(/^[\x21-\x7e]{1,32}$/),
  from: z.iso.date().optional(),
  prices: z
    .partialRecord(z.enum(['retail', 'feedIn', 'price']), short)
    .describe('In the currency per kWh, such as "0.30". Those left out keep their values.'),
  maxOrders: z.int().optional().describe('A new limit of orders in a delivery period.'),
});

/** The chain's checks name the parameter that they refuse. The form has its own words for them. */
function explainPriceRefusal(error: unknown, decimals: number): unknown {
  if (!(error instanceof ProtocolError)) return error;
  const { code, data } = error;
  if (code === 'AMOUNT_GRAMMAR')
    return new ExplainedError(
      code,
      explain('errors.votes.notPrice', { text: String(data.value), decimals }),
      data,
    );
  if (String(data.name ?? data.field).endsWith('maxOrders'))
    return new ExplainedError(
      'PARAM_RANGE',
      explain('errors.votes.maxOrdersRange', { most: MAX_ORDERS_PER_MARKET }),
      data,
    );
  if (code !== 'PARAM_RANGE') return error;
  if (data.name === 'feedIn')
    return new ExplainedError(code, explain('errors.votes.feedInAboveRetail'), data);
  if (data.name === 'price' || data.name === 'wheeling')
    return new ExplainedError(code, explain('errors.votes.priceOutside'), data);
  return error;
}

async function createProposal(office: Office, given: z.output<typeof proposal>) {
  const { market, from, prices, maxOrders } = given;
  const actor = await office.openCentre();
  if (!actor.parameters.markets.some(({ id }) => id === market))
    throw new ExplainedError('NOT_FOUND', explain('errors.votes.noMarket', { market }));
  const { zone } = readCommunity(office.register);
  // A quarter of an hour divides every day, in any zone.
  const day = from === undefined ? undefined : createLocalDay(zone, parseDay(from), HOUR_MS / 4);
  const options = {
    param: Object.entries({
      ...prices,
      ...(maxOrders !== undefined && { maxOrders: String(maxOrders) }),
    }),
    from: day && new Date(day.startMs).toISOString(),
  };
  try {
    return { actor, ...(await createTerms(actor, market, options)) };
  } catch (error) {
    throw explainPriceRefusal(error, actor.scale.price);
  }
}

/** A prepaid market settles at once, so this is the only moment to question its prices. */
function questionProposal(actor: Actor, before: MarketConfig, after: MarketConfig): Explanation[] {
  const { currency } = toldBy(actor.parameters).community;
  const convert = (units: bigint): bigint =>
    (units * 10n ** BigInt(SHARING_PRICE_DECIMALS)) / 10n ** BigInt(actor.scale.price);
  return (['retail', 'feedIn'] as const)
    .filter((side) => after.params[side] !== before.params[side])
    .flatMap((side) => {
      const what = explain('errors.priceDoubts.grid', { side });
      const [price, previous] = [convert(after.params[side]), convert(before.params[side])];
      return questionPrice({ what, price, previous }, currency);
    });
}

async function listPrepaidMarkets({ client }: Office) {
  const { markets, notice } = await client.call('market_list', {});
  const nowMs = Number(await finalTime(client));
  return markets.filter(takesMeters).map((market) => {
    const all = market.terms ?? [{ from: '0', closed: false, params: market.params }];
    const terms = all.map(({ from, closed, params: shown }) => {
      const { retail, feedIn, price, fixedPrice, tariffs, maxOrders } = configOf({
        ...market,
        params: shown,
      }).params;
      const sharesEnergy = hasPool({ mechanism: market.mechanism, params: shown });
      const hasOnePrice = sharesEnergy && (fixedPrice || tariffs.length === 0);
      return {
        fromMs: Number(from),
        isClosed: closed,
        retail,
        feedIn,
        bands: tariffs,
        sharesEnergy,
        price: hasOnePrice ? price : undefined,
        maxOrders: hasParam(configOf(market).mechanism, 'maxOrders') ? maxOrders : undefined,
      };
    });
    const sharesByMeter = hasTrait(market.mechanism, 'sharesByMeter');
    return {
      id: market.id,
      isOpen: (terms[0]?.fromMs ?? 0) <= nowMs,
      sharesByMeter,
      terms,
      /** The least notice that new prices need; absent before rules version 9. */
      noticeDays: notice && (market.hasHadMeters ? Number(notice.days) : 0),
    };
  });
}

export const tariffsRoutes = {
  tariffs_list: defineQuery({
    summary: 'Lists the tariffs and price series of sharing, or the prices of prepaid markets.',
    scope: 'billing',
    isStable: true,
    units: { ...TARIFF_UNITS, retail: CHAIN_PRICE, feedIn: CHAIN_PRICE, price: CHAIN_PRICE },
    params: z.strictObject({}),
    async run(office) {
      const { register, client } = office;
      const sharing =
        findSettings(register) && (await describeSharingPrices(await openBooks(register, client)));
      const markets = await listPrepaidMarkets(office);
      return { sharing, markets, hasTariff: sharing?.hasTariff ?? markets.length > 0 };
    },
  }),
  tariffs_preview: defineQuery({
    summary: 'Shows a new tariff, its doubts, and its effect on recent values.',
    scope: 'billing',
    units: TARIFF_UNITS,
    params: tariffSource,
    isLong: true,
    async run(context, source) {
      const { books, tariff } = await readTariff(context, source);
      return previewTariff(books, tariff, context.onProgress);
    },
  }),
  tariffs_publish: defineAction({
    summary: 'Publishes a tariff for sharing, from `form`, `tariff` or `upload`.',
    scope: 'billing',
    isStable: true,
    params: tariffSource,
    needsPassword: true,
    describe: ({ form, tariff }) =>
      `from ${tariff ? formatDay(tariff.fromDay) : (form?.from ?? 'a file')}`,
    async run(context, source) {
      const { tariff } = await readTariff(context, source);
      return publishTariff(context.register, await context.openCentre(), tariff);
    },
  }),
  tariffs_previewIndex: defineQuery({
    summary: 'Shows how a file of market prices is read, and what it would publish.',
    scope: 'billing',
    units: {
      lowest: SHARING_PRICE,
      mean: SHARING_PRICE,
      highest: SHARING_PRICE,
      price: SHARING_PRICE,
    },
    params: indexSource,
    isLong: true,
    async run(context, source) {
      const upload = context.findUpload(source.upload);
      const read = inspectPriceFile(upload.path, source.name, createPriceOptions(context, source));
      const { found } = read;
      if (read.error !== undefined)
        return { found, error: hideFolder(upload, explainError(read.error)), preview: undefined };
      const books = await openBooks(context.register, context.client);
      const preview = previewIndex(books, read, await compareIndex(books, read.parts));
      return { found, error: undefined, preview };
    },
  }),
  tariffs_publishIndex: defineIndexAction(
    false,
    'Publishes the market prices of a file as a series that tariffs can follow.',
  ),
  tariffs_correctIndex: defineIndexAction(
    true,
    'Publishes market prices, and replaces published ones of days that are not closed.',
  ),
  tariffs_previewKey: defineQuery({
    summary: 'Shows the effect of another allocation key on recent values.',
    scope: 'billing',
    params: keyChoice,
    isLong: true,
    run: async ({ register, client, onProgress }, { key }) =>
      previewKey(await openBooks(register, client), key, onProgress),
  }),
  tariffs_setKey: defineAction({
    summary: 'Sets the allocation key of sharing.',
    scope: 'billing',
    params: keyChoice.extend({ from: z.iso.date().optional() }),
    needsPassword: true,
    describe: ({ key }) => key,
    run: ({ register, client }, { key, from }) =>
      holdBooks(register, async () => ({
        key: (await setUpSharing(register, client, { key, keyFrom: from })).key,
      })),
  }),
  tariffs_previewProposal: defineQuery({
    summary: 'Shows what new prices of a prepaid market would change.',
    scope: 'billing',
    params: proposal,
    async run(office, given) {
      const { actor, tx, before } = await createProposal(office, given);
      const { config, period } = tx.body;
      const differences = listDifferences(before ?? config, config, actor.scale.price);
      const doubts = questionProposal(actor, before ?? config, config);
      return { fromMs: Number(period * config.periodMs), differences, doubts };
    },
  }),
  tariffs_propose: defineAction({
    summary: 'Proposes new prices of a prepaid market to the validators.',
    scope: 'billing',
    params: proposal,
    needsPassword: true,
    describe: ({ market, from }) => `market ${market} from ${from ?? 'the default day'}`,
    async run(office, given) {
      const { actor, tx } = await createProposal(office, given);
      const { id } = await submitTx(actor, tx, { wait: true });
      return { isOpen: (await listOpenVotes(office)).some((vote) => vote.id === id) };
    },
  }),
  tariffs_withdraw: defineAction({
    summary:
      'Proposes to take back the last approved prices of a prepaid market before they begin.',
    scope: 'billing',
    params: proposal.pick({ market: true }),
    needsPassword: true,
    describe: ({ market }) => `market ${market}`,
    async run(office, { market }) {
      const actor = await office.openCentre();
      const tx = await createWithdrawal(actor, market, {});
      const { id } = await submitTx(actor, tx, { wait: true });
      return { isOpen: (await listOpenVotes(office)).some((vote) => vote.id === id) };
    },
  }),
  votes_list: defineQuery({
    summary: 'Lists the open proposals and their votes.',
    scope: 'settings',
    params: z.strictObject({}),
    run: listOpenVotes,
  }),
  votes_cast: defineAction({
    summary: "Casts the centre's vote on a proposal.",
    scope: 'settings',
    params: VOTE,
    needsPassword: true,
    describe: ({ id, isFor }) => `${isFor ? 'for' : 'against'} ${id}`,
    run: async (office, { id, isFor }) => castVote(await office.openCentre(), id, isFor),
  }),
};
