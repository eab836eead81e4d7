// Connects a long-running program, such as a relay, to the terminal.
import { timeText } from '../../../client/src/events.js';
import type { ServiceOptions } from '../../../operator/src/participant/service.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import { type JsonOption, printJson, printLine } from '../../../platform/src/print.js';
import { untilSignal } from '../../../operator/src/signals.js';

/** For a command: it prints each event, and stops on SIGINT or SIGTERM. */
export function attachTerminal({ json }: JsonOption): Pick<ServiceOptions, 'signal' | 'report'> {
  const stop = new AbortController();
  void untilSignal().then(() => stop.abort());
  return {
    signal: stop.signal,
    report(event, text) {
      if (json === true) printJson(toJson(event));
      else printLine(`${timeText(Date.now())}  ${text}`);
    },
  };
}
