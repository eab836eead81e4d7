// Calls functions of another process over a Unix socket. A node that has an IPC channel would not
// restart itself with the heap of a large community.
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';

type Commands = Readonly<Record<string, (argument: never) => unknown>>;

export type Control<T extends Commands> = <K extends keyof T>(
  name: K,
  ...argument: Parameters<T[K]>
) => Promise<Awaited<ReturnType<T[K]>>>;

/** A command that throws ends the process. */
export async function serveControl(path: string, commands: Commands): Promise<void> {
  rmSync(path, { force: true });
  const server = createServer(async (socket) => {
    const [line] = await once(createInterface(socket), 'line');
    const [name, argument] = JSON.parse(line);
    socket.end(JSON.stringify({ result: await commands[name]?.(argument as never) }));
  });
  await once(server.listen(path).unref(), 'listening');
}

export function createControl<T extends Commands>(path: string): Control<T> {
  return async (...call) => {
    const socket = connect(path);
    socket.write(`${JSON.stringify(call)}\n`);
    return JSON.parse(await text(socket)).result;
  };
}
