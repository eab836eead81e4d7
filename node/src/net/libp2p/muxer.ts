// Yamux announces a new stream from a microtask. If the connection has just closed, that write
// throws where no caller can catch it, which ends the process. Here it only aborts the stream.
// Yamux also answers every message with a frame that makes room, which doubles the packets of a
// stream of small messages. Such a stream can ask for fewer of those frames.
import { type YamuxMuxerInit, yamux } from '@libp2p/yamux';

interface OpeningStream {
  readonly recvWindow: number;
  readonly recvWindowCapacity: number;
  sendWindowUpdate(): void;
  abort(error: Error): void;
}

/** Well below yamux's smallest window of 256 KiB, so a sender never waits for it. */
const LAZY_BYTES = 64 * 1024;

function guardStream(stream: OpeningStream, isLazy: boolean): OpeningStream {
  const send = stream.sendWindowUpdate.bind(stream);
  let isAnnounced = false;
  stream.sendWindowUpdate = (): void => {
    if (isLazy && isAnnounced && stream.recvWindow - stream.recvWindowCapacity < LAZY_BYTES) return;
    isAnnounced = true;
    try {
      send();
    } catch (error) {
      stream.abort(error as Error);
    }
  };
  return stream;
}

export const createMuxers =
  (options: YamuxMuxerInit, { isLazy = false } = {}): ReturnType<typeof yamux> =>
  () => {
    const factory = yamux(options)();
    const create = factory.createStreamMuxer.bind(factory);
    factory.createStreamMuxer = (connection) => {
      const muxer = create(connection);
      const hooks = muxer as unknown as { onCreateStream(): OpeningStream };
      const open = hooks.onCreateStream.bind(hooks);
      hooks.onCreateStream = (): OpeningStream => guardStream(open(), isLazy);
      return muxer;
    };
    return factory;
  };
