// What a kind of source provides. It only delivers files, and changes nothing where they lie. A
// further kind is one file like `localFolder.ts`, its line in `sources.ts`, and its texts.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { cleanReply } from '../register/passwords.js';

export type DeliveredFile = {
  readonly name: string;
  /** Of a mail. */
  readonly sender?: string;
  /** Tells it from other arrivals of that name and content, and is the same if it is read again. */
  readonly id?: string;
} & (
  | { readonly bytes: Uint8Array }
  /** It was not loaded, or only its `start`. */
  | { readonly error: ProtocolError; readonly start?: Uint8Array }
  /** It holds nothing to import. */
  | { readonly unneeded: Explanation }
  /** The mail was not read. A stranger's needs no decision. */
  | { readonly distrust: Explanation; readonly isStranger: boolean }
);

export interface Delivery {
  readonly files: readonly DeliveredFile[];
  /** Stored once the files are, so that they are not fetched again. */
  readonly mark: { readonly key: string; readonly value: string };
  /** It could not be read, which may pass without a change that its mark would show. */
  readonly needsRetry?: boolean;
}

export interface Access {
  /** The folder of the community. */
  readonly dir: string;
  readonly password: string;
  readMark(key: string): string | undefined;
}

/** Its methods throw NOT_READY or USAGE. */
export interface SourceKind<Settings> {
  /** Names the source in lists and approvals. */
  describe(settings: Settings): string;
  /** How long a new connection would have to wait. `dir` is the community's folder. */
  findWaitMs?(settings: Settings, dir: string): number;
  /** Connects, and says what is there. */
  probe(settings: Settings, access: Access): Promise<Explanation[]>;
  /** What has no mark yet, oldest first. The caller may stop at any point. */
  deliver(settings: Settings, access: Access): AsyncIterable<Delivery>;
}

export const MAX_SETTING_CHARS = 1000;
const MAX_CERTIFICATE_CHARS = 20_000;
const MAX_PORT = 65_535;

/** A source with these fields has a password. */
export const createServerFields = (port: number) => ({
  host: z
    .string()
    .trim()
    .toLowerCase()
    .max(MAX_SETTING_CHARS)
    .regex(/^[a-z0-9._:-]+$/),
  port: z.int().min(1).max(MAX_PORT).default(port),
  user: z.string().trim().min(1).max(MAX_SETTING_CHARS),
  certificate: z
    .string()
    .trim()
    .max(MAX_CERTIFICATE_CHARS)
    .default('')
    .describe("In PEM form. It is trusted in place of the system's authorities."),
});

interface Failure {
  readonly text: string;
  readonly isLogin: boolean;
}

/** `read` takes a library's error apart. One of ours passes as it is. */
export function explainServerFailure(
  error: unknown,
  { host, port, password }: { host: string; port: number; password: string },
  read: (error: Error) => Failure,
): ProtocolError {
  if (error instanceof ProtocolError) return error;
  const { text, isLogin } = read(error as Error);
  const isUntrusted = /certificate|altnames/i.test(text);
  const cause = isLogin ? 'login' : isUntrusted ? 'certificate' : 'other';
  // Node.js appends advice about its own flags.
  const reply = cleanReply(text.replace(/; if the root CA.*/s, ''), password);
  return new ExplainedError(
    cause === 'other' ? 'NOT_READY' : 'USAGE',
    explain('errors.inbox.serverUnusable', { host, port: String(port), cause, reply }),
  );
}
