// The parts of golden/reputation.json about prices and contracts: equilibrium price, advice, final
// price, the run of a contract.
import type { Price } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { equilibriumRatio } from '../../../market/src/cep.js';
import { printRatio, type Ratio } from '../../../market/src/ratio.js';
import { adviceOf, equilibriumOf } from '../../../market/src/reputation/cep.js';
import {
  advance,
  type ContractEvent,
  type ContractProgress,
  PROPOSAL,
} from '../../../market/src/reputation/contract.js';
import { wheelingPrice } from '../../../market/src/reputation/invoice.js';
import { meanPrice } from '../../../market/src/settle/rules.js';
import { type Invoice, settleContract } from './oneContract.js';
import type { ReputationVectors } from './reputationForm.js';
import type { Tally } from './tally.js';

export function checkPrices(tally: Tally, vectors: ReputationVectors): void {
  checkCep(tally, vectors.cep);
  for (const [i, { next, e_p, ...input }] of vectors.quote_advice.entries()) {
    const { side, limit, previous } = input;
    const advice = adviceOf({
      side,
      limit: limit as Price,
      previous: previous as Price,
      equilibrium: e_p as Price,
    });
    tally.check(`quote_advice ${i}`, next, advice);
  }
  checkFinalPrice(tally, vectors.final_price);
  checkContract(tally, vectors);
}

const BETAS = {
  beta_10_9: { num: 10n, den: 9n },
  beta_1_1: { num: 1n, den: 1n },
  beta_9_10: { num: 9n, den: 10n },
} as const;
const CEP_DEALS = 30;
const CEP_DECIMALS = 6;

function checkCep(tally: Tally, vectors: ReputationVectors['cep']): void {
  const prices = vectors.prices_oldest_first;
  for (const name of ['beta_10_9', 'beta_1_1', 'beta_9_10'] as const) {
    const options = { deals: CEP_DEALS, beta: BETAS[name] };
    const sums = prices.map((price) => 2n * price);
    const rounded = equilibriumOf(sums, { ...options, tick: 1n });
    const exact = equilibriumRatio(prices, options) as Ratio;
    const form = { exponent: 0, decimals: CEP_DECIMALS, rounding: 'half-away' } as const;
    const want = vectors[name];
    tally.check(`cep ${name} rounded`, want.rounded, rounded);
    tally.check(`cep ${name} exact`, want.exact, lowest(exact));
    tally.check(`cep ${name} decimal`, want.decimal, printRatio(exact, form));
  }
}

/** A quotient in lowest terms. */
function lowest({ num, den }: Ratio): string {
  let [a, b] = [num, den];
  while (b > 0n) [a, b] = [b, a % b];
  return `${num / a}/${den / a}`;
}

/** What the file does not name: the odd price is one mill more, with a congestion fee of 700. */
const ODD_MILL = 1n;
const ODD_CONGESTION = 700n;

type Final = ReputationVectors['final_price'];

/** Delivered in full. */
function invoiceOf({ p_u, p_s, c1, c2, c3 }: Final, energyWh: bigint, more = 0n): Invoice {
  const wheeling = wheelingPrice({ c1: c1 as Price, c2: c2 as Price, c3: c3 as Price });
  const price = meanPrice(p_u + p_s + more);
  return settleContract({ energyWh, meteredWh: energyWh, price, wheeling });
}

type Invoiced = Readonly<Record<'seller' | 'grid' | 'buyer', bigint>>;

function checkInvoice(tally: Tally, name: string, want: Invoiced, got: Invoiced): void {
  for (const part of ['seller', 'grid', 'buyer'] as const)
    tally.check(`${name} ${part}`, want[part], got[part]);
}

/** Mill per kWh of a whole number of kWh, in the four decimals that 10 kWh leave. */
const TEN_KWH = 10_000n;
const TEN_KWH_DECIMALS = 4;

function checkFinalPrice(tally: Tally, vectors: Final): void {
  const { grid, buyer } = invoiceOf(vectors, TEN_KWH);
  tally.check('final_price P_T', vectors.P_T, printMinimal(grid, TEN_KWH_DECIMALS));
  tally.check('final_price P_F', vectors.P_F, printMinimal(buyer, TEN_KWH_DECIMALS));
  checkInvoice(tally, 'final_price 1500 Wh', vectors.invoice_1500_wh, invoiceOf(vectors, 1500n));
  const odd = invoiceOf(vectors, 1501n, ODD_MILL);
  // The fee of the file is of the whole deal, and no whole number per Wh as on the chain.
  const charged = { grid: odd.grid + ODD_CONGESTION, buyer: odd.buyer + ODD_CONGESTION };
  checkInvoice(tally, 'final_price odd price', vectors.odd_price_1501_wh, { ...odd, ...charged });
}

const EVENTS: readonly ContractEvent[] = [
  { kind: 'sign', party: 'buyer' },
  { kind: 'sign', party: 'seller' },
  { kind: 'sign', party: 'grid' },
  { kind: 'deposit' },
  { kind: 'meter', delivered: true },
  { kind: 'confirm' },
];

/** The run of a contract with the invoice of final_price, delivered in full. */
function checkContract(tally: Tally, { contract, final_price }: ReputationVectors): void {
  let progress: ContractProgress = PROPOSAL;
  for (const [i, event] of EVENTS.entries()) {
    const next = advance(progress, event);
    const state = typeof next === 'string' ? next : next.state;
    if (typeof next !== 'string') progress = next;
    tally.check(`contract state ${i}`, contract.states[i] ?? 'nothing', state);
  }
  tally.check('contract events', contract.states.length, EVENTS.length);
  const { seller, grid, buyer } = invoiceOf(final_price, 1500n);
  tally.check('contract end U2', contract.end.U2, contract.start.U2 - buyer);
  tally.check('contract end D2', contract.end.D2, seller);
  tally.check('contract end GRID', contract.end.GRID, grid);
}
