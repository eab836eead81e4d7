// A shared test process. It runs the files that the runner names, one after another, so that they
// load and warm up the program only once. Each file is a suite, which keeps its hooks to itself.
// A file is over when the event loop is empty, which is when a process of its own would end.
import { AsyncResource } from 'node:async_hooks';
import { once } from 'node:events';
import { readSync } from 'node:fs';
import { mock, suite } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { installBls } from '../core/src/beaconKey.js';
import { openCrypto } from '../platform/src/crypto/backend.js';
import { nativeBls } from '../node/src/crypto/bls.js';
import { listChangedState, readProcessState } from './testIsolation.js';
import { CHANNEL_FD, sendMessage } from './testReporter.js';

type Listener = (code: number) => void;

/** Blocks until the runner names a file. An empty line, or the end of the channel, means none. */
function readNextFile(): string {
  const bytes: number[] = [];
  const byte = Buffer.alloc(1);
  while (readSync(CHANNEL_FD, byte) === 1 && byte.toString() !== '\n') bytes.push(byte.readUint8());
  return Buffer.from(bytes).toString();
}

/** Bound here, because node:test would otherwise take the suite for a part of the previous one. */
const startFile = AsyncResource.bind((file: string): void => {
  void suite(file, async () => {
    await import(pathToFileURL(file).href);
  });
});

/** node:test closes its report when the event loop is first empty. Returns what would close it. */
function postponeClosing(): readonly Listener[] {
  const listeners = process.listeners('beforeExit');
  process.removeAllListeners('beforeExit');
  return listeners;
}

async function runFiles(): Promise<void> {
  let closers: readonly Listener[] | undefined;
  for (let file = readNextFile(); file !== ''; file = readNextFile()) {
    startFile(file);
    closers ??= postponeClosing();
    const before = readProcessState();
    await nextTurn();
    await once(process, 'beforeExit');
    mock.reset();
    sendMessage({ type: 'idle', changed: listChangedState(before) });
  }
  for (const listener of closers ?? []) process.on('beforeExit', listener);
  await nextTurn();
}

// Any file that starts a node installs these. Here they do not depend on which files came before.
openCrypto(() => undefined);
installBls(nativeBls());
void runFiles();
