// A stream to a node as the follower of events wants it: a socket that is still being opened.
import type { Socket } from '../../../rpc/src/client/follow.js';
import type { TextStream } from '../../../rpc/src/server/textStream.js';

/** What a node says, if it is an object: no home stops over the nonsense of one. */
export function objectIn(text: string): object | undefined {
  try {
    const json: unknown = JSON.parse(text);
    return typeof json === 'object' && json !== null ? json : undefined;
  } catch {
    return undefined;
  }
}

export class StreamSocket implements Socket {
  onopen: Socket['onopen'] = null;
  onmessage: Socket['onmessage'] = null;
  onclose: Socket['onclose'] = null;
  onerror: Socket['onerror'] = null;
  #stream: TextStream | undefined;
  #isClosed = false;

  constructor(opening: Promise<TextStream>) {
    opening.then(
      (stream) => this.#take(stream),
      () => this.#end(),
    );
  }

  #take(stream: TextStream): void {
    this.#stream = stream;
    if (this.#isClosed) return stream.close();
    stream.on('message', (data: string) => {
      if (objectIn(data) !== undefined) this.onmessage?.({ data } as never);
    });
    stream.on('close', () => this.#end());
    this.onopen?.(undefined as never);
  }

  #end(): void {
    this.#isClosed = true;
    this.onclose?.(undefined as never);
  }

  send(text: string): void {
    this.#stream?.send(text);
  }

  close(): void {
    this.#isClosed = true;
    this.#stream?.close();
  }
}
