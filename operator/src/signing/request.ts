// One attempt of a user to do something: a whole command, or a single transaction of the console.
// It holds the records of its transactions until it has succeeded. If it fails or is killed, they
// stay, and the next equal request resumes them (docs/developers/programs.md).
import { ProtocolError } from '../../../core/src/errors.js';
import { explain } from '../../../messages/src/explanation.js';
import { explainError } from '../../../messages/src/explainedError.js';
import { UnknownOutcome } from '../../../client/src/sending/delivery.js';
import {
  assignPendingFile,
  createPendingFile,
  isAbandoned,
  listPendingFiles,
  NOBODY,
  type PendingFile,
  type PendingTx,
  removePendingFile,
} from './pendingFiles.js';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

interface Sent {
  readonly id: string;
  readonly isRepeatable: boolean;
}

export class SigningRequest {
  readonly #onInterrupt: ((error: UnknownOutcome) => void) | undefined;
  readonly #earlier = new Map<string, Set<PendingFile>>();
  readonly #own = new Set<PendingFile>();
  readonly #obsolete = new Set<PendingFile>();
  readonly #underWay = new Set<Sent>();
  #last: Sent | undefined;

  /** `onInterrupt` is called before a signal ends the process while a transaction is under way. */
  constructor(onInterrupt?: (error: UnknownOutcome) => void) {
    this.#onInterrupt = onInterrupt;
  }

  /** Takes over the record of a failed attempt. What is valid from before `sinceMs` has expired. */
  claim(
    keyFolder: string,
    { sender, intent }: Pick<PendingTx, 'sender' | 'intent'>,
    sinceMs: bigint,
  ): PendingFile | undefined {
    const files = this.#earlier.get(keyFolder) ?? new Set(listPendingFiles(keyFolder));
    this.#earlier.set(keyFolder, files);
    for (const file of files) {
      if (file.sender !== sender || !isAbandoned(file)) continue;
      const isExpired = file.lifetime !== 'payment' && file.validFrom < sinceMs;
      if (isExpired || file.lifetime === 'step') this.#obsolete.add(file);
      if (isExpired || file.intent !== intent) continue;
      files.delete(file);
      this.#obsolete.delete(file);
      const claimed = assignPendingFile(file, process.pid);
      if (claimed === undefined) continue;
      this.#own.add(claimed);
      return claimed;
    }
    return undefined;
  }

  /** Call it before the transaction is sent. Throws STORE_WRITE. */
  record(keyFolder: string, tx: PendingTx): PendingFile | undefined {
    const file = createPendingFile(keyFolder, tx);
    if (file !== undefined) this.#own.add(file);
    return file;
  }

  /** For a transaction that is in no block and never will be. */
  forget(file: PendingFile): void {
    this.#own.delete(file);
    removePendingFile(file);
  }

  /** Runs `deliver`, during which a signal leaves the transaction's outcome unknown. */
  async watch<Result>(sent: Sent, deliver: () => Promise<Result>): Promise<Result> {
    if (this.#onInterrupt !== undefined && this.#underWay.size === 0)
      for (const signal of SIGNALS) process.prependListener(signal, this.#onSignal);
    this.#underWay.add(sent);
    try {
      const result = await deliver();
      this.#last = sent;
      return result;
    } finally {
      this.#underWay.delete(sent);
      if (this.#underWay.size === 0) this.#stopListening();
    }
  }

  async run<Result>(work: () => Promise<Result>): Promise<Result> {
    try {
      const result = await work();
      for (const file of [...this.#own, ...this.#obsolete]) this.forget(file);
      return result;
    } catch (error) {
      for (const file of this.#own) assignPendingFile(file, NOBODY);
      // The connection was lost after a transaction had been sent, so part of the work is done.
      if (this.#last && error instanceof ProtocolError && error.code === 'RPC_UNREACHABLE')
        throw new UnknownOutcome({ ...this.#last, cause: error.code, why: explainError(error) });
      throw error;
    }
  }

  #stopListening(): void {
    for (const signal of SIGNALS) process.off(signal, this.#onSignal);
  }

  readonly #onSignal = (signal: NodeJS.Signals): void => {
    // A program that handles the signal itself also ends by itself.
    if (process.listenerCount(signal) > 1) return;
    const [sent] = this.#underWay;
    const why = explain('errors.chain.interrupted');
    if (sent) this.#onInterrupt?.(new UnknownOutcome({ ...sent, cause: signal, why }));
    this.#stopListening();
    process.kill(process.pid, signal);
  };
}

let command: SigningRequest | undefined;

/** Makes all transactions that this thread signs during `work` parts of one request. */
export async function runAsCommand(
  work: () => Promise<unknown>,
  onInterrupt: (error: UnknownOutcome) => void,
): Promise<void> {
  command = new SigningRequest(onInterrupt);
  try {
    await command.run(work);
  } finally {
    command = undefined;
  }
}

/** Runs `work` within the command's request, or else in one of its own. */
export function joinRequest<Result>(
  work: (request: SigningRequest) => Promise<Result>,
): Promise<Result> {
  if (command !== undefined) return work(command);
  const request = new SigningRequest();
  return request.run(() => work(request));
}
