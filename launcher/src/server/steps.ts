// What the launcher and the first start know of each other. The launcher authenticates requests
// and runs the role; the first start asks the questions and creates the role's folder.
import type { Readable } from 'node:stream';
import type { z } from 'zod';
import type { Folders, Role } from './folders.js';

export interface Launcher {
  readonly folders: Folders;
  /** As given to the command: the IPv4 address to listen on, and 0 for any free ports. */
  readonly host: string;
  readonly port: number;
  /** From the usual variables; undefined if none is set. */
  readonly password: string | undefined;
  /** Then other machines cannot reach this one's own IP addresses. */
  readonly isInContainer: boolean;
  /** What the folder holds at present. */
  findRole(): Role | null;
  isRunning(): boolean;
  /** Starts what the folder holds, and resolves once its page answers. Throws why it did not. */
  startRole(): Promise<void>;
  /** Renames the folder of a role that has failed or retired. Throws CONFLICT for any other. */
  setRoleAside(): Promise<void>;
  /** Writes a line of English to the log. */
  log(text: string): void;
}

export interface StepContext extends Launcher {
  /** The name or IP address at which the browser reached this machine, without a port. */
  readonly hostName: string;
  /** False for a public name of Home Assistant, which need not lead to this machine's ports. */
  readonly isHostKnown: boolean;
  /** The bytes of an upload. Empty for a JSON request. */
  readonly body: Readable;
}

/** One request of the first-start page: `POST /start/api/NAME`, from a signed-in browser. */
export interface Step<Form extends z.ZodType = z.ZodType, Result = unknown> {
  readonly params: Form;
  /** The body is a file, and the parameters are in the query. The step limits the file's size. */
  readonly isUpload?: boolean;
  /** By default a step is refused once a role exists and `folders.draft` does not. */
  readonly appliesLater?: boolean;
  run(context: StepContext, params: z.output<Form>): Result | Promise<Result>;
}

/** Loaded only when it is needed, so that a running role does not pay for it. */
export interface FirstStart {
  readonly steps: Readonly<Record<string, Step>>;
  /** Called at a start that finds `folders.draft`, instead of starting the role. */
  resume(launcher: Launcher): Promise<void>;
}
