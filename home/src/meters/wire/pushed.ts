// Meters that send telegrams without being asked. The wire stays open, and is opened anew when it
// breaks or brings no value for long: a converter that lost power says no goodbye.
import type { Meter, MeterContext, WireCounts } from '../meter.js';
import type { WiredSettings } from '../settings.js';
import { type Line, openLine, speedOf } from './line.js';
import { type Told, Witness } from './witness.js';

export interface PushedKind {
  readonly name: string;
  /** What to look at where no byte comes. */
  readonly look: string;
  /** For one opening of the wire: takes bytes, gives what the telegrams say that end in them. */
  readonly reader: (counts: WireCounts) => (bytes: Buffer) => readonly Told[];
}

const REOPEN_MS = 2000;

export function openPushed(
  settings: WiredSettings,
  context: MeterContext,
  kind: PushedKind,
): Meter {
  const witness = new Witness(settings, context);
  let line: Line | undefined;
  let timer: NodeJS.Timeout | undefined;
  let isClosed = false;
  const listen = async (): Promise<void> => {
    let why: string;
    try {
      line = await openLine(settings);
      why = isClosed ? '' : await whileItSpeaks(line, { settings, context, kind, witness });
    } catch (error) {
      why = (error as Error).message;
    }
    await line?.close();
    if (isClosed) return;
    timer = setTimeout(listen, REOPEN_MS);
    context.trouble(why);
  };
  void listen();
  return {
    about: `${kind.name} at ${settings.port}`,
    counts: witness.counts,
    close() {
      isClosed = true;
      clearTimeout(timer);
      void line?.close();
    },
  };
}

interface Listening {
  readonly settings: WiredSettings;
  readonly context: MeterContext;
  readonly kind: PushedKind;
  readonly witness: Witness;
}

/** Resolves with why it has stopped, for people. */
function whileItSpeaks({ stream }: Line, listening: Listening): Promise<string> {
  const { settings, context, kind, witness } = listening;
  const { port, waitMs } = settings;
  const read = kind.reader(witness.counts);
  witness.forget();
  return new Promise((done) => {
    const nothing = `no data arrives at ${speedOf(settings)}: ${kind.look}`;
    const garbled = `data arrives, but no ${kind.name} telegram: check kind, baud and bits`;
    let why = nothing;
    const silence = setTimeout(() => done(`${port}: ${why}`), waitMs);
    stream.on('data', (bytes: Buffer) => {
      if (why === nothing) why = garbled;
      for (const told of read(bytes)) {
        why = 'too few telegrams arrive intact: check the cable';
        try {
          if (!witness.hear(told)) continue;
        } catch (error) {
          context.trouble((error as Error).message);
        }
        why = nothing;
        silence.refresh();
      }
    });
    stream.once('close', () => {
      clearTimeout(silence);
      done(`${port}: the connection was closed: check the cable`);
    });
  });
}
