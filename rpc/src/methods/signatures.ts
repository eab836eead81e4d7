// listing_sign and listing_signed: two homes that agree on a contract need a signature of the other
// (market-bilateral L2). A node keeps it for them until the period begins; it is not on the chain,
// and says nothing that the listing will not say.
import { z } from 'zod';
import type { PeriodIndex, Price, WattHour } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { SIGNATURE_BYTES, verifyStrict } from '../../../core/src/ed25519.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { ZERO_HASH } from '../../../core/src/hash.js';
import { printAccount } from '../../../core/src/ids.js';
import {
  MAX_LISTING_SIGNATURES,
  MAX_OPEN_OF_ACCOUNT,
  MAX_PERIODS_AHEAD,
} from '../../../core/src/limits.js';
import { listingBytes, type ListingTerms } from '../../../core/src/listing.js';
import { periodTimes } from '../../../state/src/boundary/timing.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import { account, accountText, bytes, integer, list, marketId, stated } from './forms.js';
import { method } from './method.js';
import { atTip, keptFor, knownMarket } from './read.js';
import type { NodeView } from './view.js';

const agreed = {
  market: marketId,
  period: integer('delivery period'),
  energyWh: integer('energy of the contract'),
  price: integer('per kWh'),
  signature: bytes("the seller's or the buyer's signature over the listing", SIGNATURE_BYTES),
};
const question = z.strictObject({
  ...agreed,
  seller: account('the seller'),
  buyer: account('the buyer'),
});
type Agreed = z.output<typeof question>;

interface Kept extends Agreed {
  readonly signer: Agreed['seller'];
  /** Start of delivery, chain ms. */
  readonly startMs: bigint;
}

const signaturesOf = keptFor(() => new Map<string, Kept>());

export const signatureMethods = {
  listing_sign: method({
    scope: 'trade',
    household: true,
    summary:
      'Stores the signature of a listing (one period, no note) on this node for the other party.',
    params: question,
    result: stated({}),
    run(view, asked) {
      keep(view, asked);
      return { at: atTip(view) };
    },
    forHomes: 'same',
  }),
  listing_signed: method({
    scope: 'read',
    household: true,
    summary:
      'Lists the listing signatures that other parties have stored on this node for an account.',
    params: z.strictObject({
      market: marketId,
      period: integer('delivery period; default: all').optional(),
      account: account('the account that the signatures are meant for'),
    }),
    result: stated({
      signatures: list(
        z.object({ ...agreed, seller: accountText('the seller'), buyer: accountText('the buyer') }),
      ),
    }),
    run(view, { market, period, account: of }) {
      const found = [...signaturesOf(view).values()].filter(
        (one) =>
          one.market === market &&
          (period === undefined || one.period === period) &&
          !equalBytes(one.signer, of) &&
          (equalBytes(one.seller, of) || equalBytes(one.buyer, of)),
      );
      const signatures = found.map(({ seller, buyer, period: at, ...one }) => ({
        ...{ market, period: at, energyWh: one.energyWh, price: one.price },
        signature: one.signature,
        seller: printAccount(seller),
        buyer: printAccount(buyer),
      }));
      return { signatures, at: atTip(view) };
    },
    forHomes: 'same',
  }),
};

/** Throws UNKNOWN_MARKET, WRONG_PERIOD, BAD_SIGNATURE, OPEN_LIMIT. */
function keep(view: NodeView, asked: Agreed): void {
  const market = knownMarket(view, asked.market);
  const { timeMs } = view.tip();
  const startMs = periodTimes(market, asked.period as PeriodIndex).deliveryStart;
  if (startMs <= timeMs)
    throw new ProtocolError('WRONG_PERIOD', 'delivery of that period has already begun');
  // It would wait here for as long.
  if (startMs > timeMs + BigInt(MAX_PERIODS_AHEAD) * market.periodMs)
    throw new ProtocolError('WRONG_PERIOD', 'that period does not accept listings yet');
  const signer = signerOf(view, asked);
  if (signer === undefined)
    throw new ProtocolError('BAD_SIGNATURE', 'neither seller nor buyer has signed this listing');
  const all = signaturesOf(view);
  for (const [name, one] of all) if (one.startMs <= timeMs) all.delete(name);
  const own = [...all.values()].filter((one) => equalBytes(one.signer, signer));
  const parties = [asked.seller, asked.buyer].map(printAccount);
  const name = [asked.market, asked.period, ...parties, printAccount(signer)].join('/');
  const isFull = own.length >= MAX_OPEN_OF_ACCOUNT || all.size >= MAX_LISTING_SIGNATURES;
  if (isFull && !all.has(name))
    throw new ProtocolError(
      'OPEN_LIMIT',
      'too many listing signatures are waiting on this node: submit some of those listings first',
    );
  all.set(name, { ...asked, signer, startMs });
}

/** Which of the two has signed. */
function signerOf(view: NodeView, asked: Agreed): Agreed['seller'] | undefined {
  const terms: ListingTerms = {
    ...{ market: asked.market, seller: asked.seller, buyer: asked.buyer, count: 1 },
    period: asked.period as PeriodIndex,
    energyWh: asked.energyWh as WattHour,
    price: asked.price as Price,
    ...{ replaces: undefined, noteHash: ZERO_HASH },
  };
  const message = listingBytes(view.chain.chainId, terms);
  const world = view.world();
  return [asked.buyer, asked.seller].find((id) => {
    const key = world.get(ACCOUNTS, id)?.publicKey;
    return key !== undefined && verifyStrict(key, message, asked.signature);
  });
}
