// What the server asks of a node beside its methods: whether it is fit, its metrics, its events.
import type { Session } from './access.js';
import type { Pace } from './budget.js';
import type { ChainEvent, EventsOfBlock, Topic } from '../protocol/events.js';

export interface NodePort {
  /** Why the node is not fit to serve: cut off, behind, halted; undefined where it is. */
  unready(): string | undefined;
  /** Text for Prometheus. */
  metrics(): Promise<string>;
  /** Everything that a final block tells, in its one order; undefined where it is not kept. */
  events(height: bigint): EventsOfBlock | undefined;
  /** Makes the events up to a topic ready; a promise where their block has to be unpacked. */
  unpackEvents?(height: bigint, last: Topic, pace: Pace): undefined | Promise<undefined>;
  /** Which events are for a caller, as things stand now; undefined: all of them. */
  eventsFor(session: Session): ((event: ChainEvent) => boolean) | undefined;
  finalHeight(): bigint;
  /** Calls back after each block that becomes final; gives the way to stop. */
  onFinal(listener: () => void): () => void;
}

/** For a server that has methods, but no chain of its own. */
export const WITHOUT_CHAIN: NodePort = {
  unready: () => undefined,
  metrics: async () => '',
  events: () => undefined,
  eventsFor: () => undefined,
  finalHeight: () => 0n,
  onFinal: () => () => undefined,
};
