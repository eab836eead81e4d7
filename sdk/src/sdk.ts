// `busbar/sdk`: the client for programs outside this repository (docs/developers/programs.md).
// It runs in Node.js and browsers. Every name here is public and must keep working.
export { type Amount, compareAmounts, formatUnits, parseUnits } from './amounts.js';
export {
  type ConsoleCallOptions,
  type ConsoleClient,
  connectConsole,
  type Progress,
} from './console.js';
export type { ConsoleMethods, FileLink } from './consoleMethods.generated.js';
export { type ErrorCode, hasCode, ProtocolError } from './errors.js';
export {
  connectHome,
  type HomeClient,
  type HomeEvent,
  type HomePeriod,
  type Pool,
} from './home.js';
export { openKeyFile } from './keyFile.js';
export { connectNode } from './node.js';
export type { NodeClient, NodeOptions, NodeReader } from './node/types.js';
export type { CallOptions, ConnectOptions } from './transport.js';
export type {
  Balance,
  BalanceEvent,
  BookedOrder,
  EventRequest,
  HistoryOptions,
  Order,
  OrderRequest,
  Period,
  PlacedOrder,
  Price,
  Receipt,
  Signer,
  Store,
  Trade,
  Trader,
  Transfer,
  VerifiedEvent,
  WatchOptions,
  WriteOptions,
} from './types.js';
