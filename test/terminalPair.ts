// Two serial devices with a cable between them: a pair of pseudo-terminals, made by Python.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';

/** It ends with its standard input. What nobody reads is lost, as on a wire. */
const CABLE = `
import os, pty, select, tty
(a, at_a), (b, at_b) = pty.openpty(), pty.openpty()
for end, device in (a, at_a), (b, at_b):
    tty.setraw(device)
    os.set_blocking(end, False)
print(os.ttyname(at_a), os.ttyname(at_b), flush=True)
while True:
    for ready in select.select([0, a, b], [], [])[0]:
        if ready == 0:
            raise SystemExit
        try:
            os.write(b if ready == a else a, os.read(ready, 4096))
        except BlockingIOError:
            pass
`;

/** For `skip` of a test. */
export const noTerminals: string | false =
  spawnSync('python3', ['-c', 'import pty; pty.openpty()']).status === 0
    ? false
    : 'python3 makes no pseudo-terminal here';

export interface TerminalPair {
  readonly ends: readonly [string, string];
  close(): Promise<void>;
}

export async function terminalPair(): Promise<TerminalPair> {
  const child = spawn('python3', ['-c', CABLE], { stdio: ['pipe', 'pipe', 'inherit'] });
  const ended = once(child, 'exit');
  const [line] = (await once(createInterface({ input: child.stdout }), 'line')) as [string];
  const [one = '', other = ''] = line.split(' ');
  return {
    ends: [one, other],
    async close() {
      child.stdin.end();
      await ended;
    },
  };
}
