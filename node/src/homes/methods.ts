// What a home may ask over its link (joining 1.3): what it needs to trade, to check what it is
// told, and to keep its bill. What is for operators and for tools stays with JSON-RPC.
import { METHODS } from '../../../rpc/src/methods/table.js';
import type { Methods } from '../../../rpc/src/server/method.js';

export const householdOf = (methods: Methods): Methods =>
  Object.fromEntries(Object.entries(methods).filter(([name]) => METHODS[name]?.household === true));
