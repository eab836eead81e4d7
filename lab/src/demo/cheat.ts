// The centre of `busbar demo --cheat`. In one period it overcharges one home and misstates the sum
// of the pool, and signs all that follows as usual. The demo names the home in its nodes'
// environment. A node of any other chain than a demo's ignores that.
import { equalBytes } from '../../../core/src/bytes.js';
import { parseAccount } from '../../../core/src/ids.js';
import { readOwnGenesis } from '../../../node/src/process/genesisFile.js';
import { loadOptions } from '../../../node/src/config.js';
import { printDiagnostic } from '../../../platform/src/print.js';
import { TALLIES, type Tally } from '../../../state/src/confirmation/tables.js';
import { type OrderKey, type Settlement, SETTLEMENTS } from '../../../state/src/schema.js';
import type { AnyTable, Table } from '../../../state/src/table.js';
import { World } from '../../../state/src/world.js';

/** Five cents, with the demo's four decimals of a price. */
const OVERCHARGE = 500_000n;

const isDemoNode = (config: string): boolean => readOwnGenesis(loadOptions(config)).demo;

/**
 * `text` is the victim's account and the period, with a slash between them. `configs` are the files
 * of all nodes in this process, which share the altered state machine.
 */
export function installCheat(text: string, configs: readonly string[]): void {
  if (!configs.every(isDemoNode)) {
    printDiagnostic("BUSBAR_DEMO_CHEAT is ignored, because it works only on a demo's chain.");
    return;
  }
  const [name = '', number = ''] = text.split('/');
  const [account, period] = [parseAccount(name), BigInt(number)];
  const { set } = World.prototype;
  const falsify = (world: World, table: unknown, key: OrderKey, value: unknown): unknown => {
    if ((table !== SETTLEMENTS && table !== TALLIES) || key.period !== period) return value;
    const own = world.get(SETTLEMENTS, { market: key.market, period: key.period, account });
    if (table === SETTLEMENTS) {
      const record = value as Settlement;
      const isFirst = own === undefined && equalBytes(key.account, account);
      return isFirst ? { ...record, gridCharge: record.gridCharge + OVERCHARGE } : value;
    }
    const { pool, number: settled } = value as Tally;
    const isFirst = settled !== undefined && world.get(TALLIES, key)?.number === undefined;
    return own && pool && isFirst
      ? { ...(value as Tally), pool: { ...pool, buy: pool.buy + 1n } }
      : value;
  };
  World.prototype.set = function <K, V>(this: World, table: Table<K, V>, key: K, value: V): void {
    set.call(this, table as AnyTable, key, falsify(this, table, key as OrderKey, value));
  };
}
