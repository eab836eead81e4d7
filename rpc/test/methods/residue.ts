// What is left over when the life of a household (household.ts) is settled: between what it used
// and what its statements say, between those and its account, and in the books of the chain.
import { sumOf } from '../../../core/src/amount.js';
import { parseDecimal } from '../../../core/src/decimal.js';
import { printAccount } from '../../../core/src/ids.js';
import { BALANCES, CORRECTIONS, SUPPLY } from '../../../state/src/schema.js';
import { person } from '../../../state/test/harness.js';
import { buildStatement } from '../../../bills/src/statement/build.js';
import { checkStatement } from '../../../bills/src/statement/check.js';
import type { Statement } from '../../../bills/src/statement/form.js';
import { knownGenesis } from '../../../bills/src/statement/known.js';
import type { Span } from '../../../bills/src/statement/span.js';
import type { Household } from './household.js';
import { clientOf } from './statements.js';

/** As a file has it, checked with nothing but the genesis file. Throws where it is not proved. */
export async function verifiedStatement({ view }: Household, span: Span): Promise<Statement> {
  const account = printAccount(view.test.id(person('ann')));
  const built = await buildStatement(clientOf(view), { account, span, withNeighbours: false });
  const known = knownGenesis(view.genesis, view.chainNowMs());
  const { faults, statement } = checkStatement(JSON.parse(JSON.stringify(built)), known);
  if (faults.length > 0) throw new Error(`${span.from} to ${span.to}: ${JSON.stringify(faults)}`);
  return statement;
}

/** Each has to be 0. `statements`: of spans that make up all of its time. */
export function residueOf({ view, used }: Household, statements: readonly Statement[]) {
  const total = (field: keyof Statement['sum'], decimals: number): bigint =>
    sumOf(statements.map(({ sum }) => parseDecimal(sum[field], { field, decimals, signed: true })));
  const moneyDecimals = Number(statements[0]?.community.moneyDecimals);
  const began = view.genesis.accounts[0]?.balance ?? 0n;
  const world = view.world();
  const balances = world.entries(BALANCES).map(({ value }) => value);
  const { issued = 0n, redeemed = 0n } = world.get(SUPPLY, '') ?? {};
  return {
    periods: total('periods', 0) - BigInt(used.length - 1),
    importWh: total('importKwh', 3) - (used.at(-1)?.imp ?? 0n),
    exportWh: total('exportKwh', 3) - (used.at(-1)?.exp ?? 0n),
    account: total('total', moneyDecimals) - (view.test.balance(person('ann')).available - began),
    books: sumOf(balances.map(({ available }) => available)) - (issued - redeemed),
    locked: sumOf(balances.map(({ locked }) => locked)),
    owed: sumOf(balances.map(({ arrears }) => arrears)),
    waiting: BigInt(world.entries(CORRECTIONS).length),
  };
}
