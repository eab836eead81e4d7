// `busbar/client`: calls to a node and the events of its chain, for programs outside this
// repository. Methods, parameters and results: docs/reference/rpc.md.
export { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
export {
  type Answer,
  createClient,
  type Endpoint,
  type MethodName,
  type ParamsOf,
  type ResultOf,
  type RpcClient,
} from './typedClient.js';
export {
  type FollowedEvent,
  followEvents,
  type FollowOptions,
  type Socket,
  socketUrlOf,
} from './follow.js';
