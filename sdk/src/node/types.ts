// What a connection to a node takes and offers.
import type { BodyOf, TxKind } from '../../../core/src/tx.js';
import type { Plain } from '../../../client/src/sending/plain.js';
import type { MethodName, ParamsOf, ResultOf } from '../../../rpc/src/client/typedClient.js';
import type { CallOptions, ConnectOptions } from '../transport.js';
import type {
  BalanceEvent,
  Markets,
  Receipt,
  Signer,
  Store,
  Trader,
  WatchOptions,
  WriteOptions,
} from '../types.js';

export interface NodeOptions extends ConnectOptions {
  readonly signer: Signer;
  /** Keeps orders and signed transactions across a crash; by default they are in memory. */
  readonly store?: Store | undefined;
}

export interface NodeReader extends Markets {
  /** Calls any method of the node. Its integers are in base units. */
  call<M extends MethodName>(
    method: M,
    params: ParamsOf<M>,
    options?: CallOptions,
  ): Promise<ResultOf<M>>;
}

export interface NodeClient extends NodeReader, Trader {
  /** Signs any transaction and waits until it is final. Its body has `bigint` in base units. */
  send<K extends TxKind>(
    tx: { readonly kind: K; readonly body: Plain<BodyOf<K>> },
    options?: WriteOptions,
  ): Promise<Receipt>;
  /** Yields every change of the account's balance from this call on, once and in order. */
  watchEvents(options?: WatchOptions): AsyncIterableIterator<BalanceEvent>;
  /** Stops working on open orders. A sealed bid that is not revealed in time loses its bond. */
  close(): Promise<void>;
}
