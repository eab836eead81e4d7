// Noise learns that it has read all that came by throwing a new RangeError and catching it, after
// every piece from the socket. The stack trace of that error costs more than decrypting a vote, so
// it gets the same error each time.

interface NoiseDecoder {
  lengthDecoder?: (waiting: { readonly length: number }) => number;
}

const LENGTH_BYTES = 2;
const ALL_READ = new RangeError('the next length has not come');

/** A connection that is not built as those of Noise 17 is left as it is. */
export function saveStackTraces(connection: object): void {
  const { decoder } = connection as { readonly decoder?: NoiseDecoder };
  const read = decoder?.lengthDecoder;
  if (decoder === undefined || typeof read !== 'function') return;
  decoder.lengthDecoder = (waiting) => {
    if (waiting.length < LENGTH_BYTES) throw ALL_READ;
    return read(waiting);
  };
}
