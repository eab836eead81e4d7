// Checks the supplier's bill against the chain's books, and says where to look for a difference.
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { type Parameters, scaleOf } from '../../../operator/src/connection/client.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { readCommunity } from '../register/community.js';
import type { Office } from '../register/office.js';
import { type Books, collectBooks } from './collect.js';
import {
  BILL_ITEMS,
  type Compared,
  compareBill,
  parseGridBill,
  type TypedBill,
} from './gridBill.js';
import { listNettedMarkets } from './netting.js';
import { countForgotten } from './proofs.js';

export interface BillCheck {
  readonly rows: readonly Compared[];
  /** `unknown`: the money differs, and the bill's energy was not given. */
  readonly cause: 'none' | 'meters' | 'prices' | 'unknown';
  /** The markets whose netting may explain the difference. */
  readonly netted: readonly string[];
}

interface OpenBooks {
  readonly client: RpcClient;
  readonly parameters: Parameters;
  readonly books: Books;
}

/** `ppm` is the tolerance. Throws as `parseGridBill`. */
export async function checkGridBill(
  { client, parameters, books }: OpenBooks,
  typed: TypedBill,
  ppm: bigint,
): Promise<BillCheck> {
  const scale = scaleOf(parameters);
  const cent = 10n ** BigInt(scale.money - 2);
  const rows = compareBill(books.members, parseGridBill(typed, scale), { ppm, cent });
  const wrong = rows.filter(({ differs }) => differs).map(({ item }) => item);
  if (wrong.length === 0) return { rows, cause: 'none', netted: [] };
  const isFeesOnly = wrong.every((item) => item === 'fees');
  const netted = isFeesOnly ? [] : await listNettedMarkets(client, books, parameters);
  if (wrong.some((item) => BILL_ITEMS[item].isEnergy)) return { rows, cause: 'meters', netted };
  const hasEnergy = typed.import !== undefined && typed.export !== undefined;
  return { rows, cause: hasEnergy ? 'prices' : 'unknown', netted };
}

const USUAL_TOLERANCE_PPM = 10_000n;

/** Both days are included. Throws USAGE, NOT_FOUND, NOT_SUPPORTED. */
export async function checkSupplierBill(
  { register, client, onProgress }: Pick<Office, 'register' | 'client' | 'onProgress'>,
  { from, to, ...typed }: TypedBill & { readonly from: string; readonly to: string },
): Promise<BillCheck & Pick<Books, 'isClosed'> & { readonly forgotten: number }> {
  if (parseDay(from) > parseDay(to))
    throw new ExplainedError('USAGE', explain('errors.bank.daysReversed'));
  const parameters = await client.call('chain_parameters', {});
  const books = await collectBooks(client, {
    parameters,
    span: { from, to, zone: readCommunity(register).zone },
    onProgress: (done, total) => onProgress?.('reading the books', done, total),
  });
  const check = await checkGridBill({ client, parameters, books }, typed, USUAL_TOLERANCE_PPM);
  return { ...check, isClosed: books.isClosed, forgotten: countForgotten(register, books) };
}
