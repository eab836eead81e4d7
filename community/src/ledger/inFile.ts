// Which items a bank file is about to settle. Nothing else may settle them meanwhile.
import type { Register } from '../register/database.js';

/** SQL for the items of pending orders, among the items of the JSON array `?1`. */
const ITEMS_IN_FILE = `SELECT part.item FROM json_each(?1) AS wanted
  CROSS JOIN order_parts AS part INDEXED BY order_parts_by_item ON part.item = wanted.value
  CROSS JOIN bank_orders ON endToEndId = "order"
  CROSS JOIN bank_batches ON bank_batches.id = batch
  WHERE NOT isCancelled AND settledBy IS NULL AND returnedBy IS NULL`;

export function selectItemsInFile(register: Register, items: readonly string[]): Set<string> {
  const rows = register.all<{ item: string }>(ITEMS_IN_FILE, JSON.stringify(items));
  return new Set(rows.map(({ item }) => item));
}
