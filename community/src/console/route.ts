// How a subject offers its work to the console and to members' pages. An operator's route is also a
// public JSON-RPC method, unless its scope is `page`. The routes of members are private.
import type { z } from 'zod';
import type { Explanation } from '../../../messages/src/explanation.js';
import type { Scope } from '../access/scopes.js';
import type { MemberContext, Office } from '../register/office.js';
import type { Upload } from '../importing/uploads.js';

export interface OperatorContext extends Office {
  /** Who signed in, or who made the token. Empty for a script on the machine itself. */
  readonly operator: string;
  /** Whether the call came through JSON-RPC, where no page has asked its questions. */
  readonly isScript?: boolean | undefined;
  /** The file that `uploadFile` of the page sent. Throws NOT_FOUND once it has expired. */
  findUpload(id: string): Upload;
}

/** A result that the page saves as a file. */
export class Download {
  readonly name: string;
  readonly type: string;
  readonly bytes: Uint8Array;

  constructor(name: string, type: string, bytes: Uint8Array) {
    this.name = name;
    this.type = type;
    this.bytes = bytes;
  }
}

/** A download of long work too large for memory. The server streams and deletes the file. */
export class FileDownload {
  readonly name: string;
  readonly type: string;
  readonly path: string;

  constructor(name: string, type: string, path: string) {
    this.name = name;
    this.type = type;
    this.path = path;
  }
}

interface Definition<Context, Params extends z.ZodType, Result> {
  readonly params: Params;
  /** Results may hold `bigint`, but no bytes, maps or sets. */
  run(context: Context, params: z.output<Params>): Result | Promise<Result>;
  /** For work that can take over a second: it gets a thread of its own and reports progress. */
  readonly isLong?: boolean;
  /** For long work that changes or closes many days' values or points: see prepareViews.ts. */
  readonly changesValues?: boolean;
  /** For an action whose result can say that nothing was done: the code for the audit log. */
  findRefusal?(result: NoInfer<Result>): string | undefined;
}

/** No token can call a route of `page`. Only queries and exports may have `read`. */
export type RouteScope = Exclude<Scope, 'sensitive'> | 'page';

interface Method {
  /** One sentence for the reference page and `rpc.discover`. */
  readonly summary: string;
  /** The subject that a token needs. */
  readonly scope: RouteScope;
  /** For a query without personal data, which every valid token may call. */
  readonly needsNoScope?: true;
  /** For a query that an auditor may not make. */
  readonly needsTreasurer?: true;
  /** Promises that its parameters and result keep working. Otherwise a release may change them. */
  readonly isStable?: true;
  /** The units of the result's fields whose names have none, by those names. */
  readonly units?: Readonly<Record<string, string>>;
}

/** How JSON-RPC returns a download. `url` is relative to the server, and needs the same token. */
export interface FileLink {
  readonly name: string;
  readonly type: string;
  readonly size: number;
  readonly url: string;
}

/** How a route's result looks in JSON-RPC. */
export type JsonResult<Result> = Result extends Download | FileDownload
  ? FileLink
  : // biome-ignore lint/suspicious/noConfusingVoidType: many actions return void
    Result extends undefined | void
    ? null
    : JsonValue<Result>;

type JsonValue<Value> = Value extends bigint | Explanation
  ? string
  : Value extends string | number | boolean | null | undefined
    ? Value
    : { readonly [Key in keyof Value]: JsonValue<Value[Key]> };

interface Change<Params extends z.ZodType> {
  /** The details for the audit log: numbers and ids, never a name, address or bank detail. */
  describe(params: z.output<Params>): string;
  /** For what redirects money or cannot be undone: the page asks for the password again. */
  readonly needsPassword?: boolean | ((params: z.output<Params>) => boolean);
  /** For a download that changes nothing, which an auditor may ask for. */
  readonly isExport?: boolean;
}

export interface Route<Params extends z.ZodType = z.ZodType, Result = unknown>
  extends Definition<never, Params, Result>,
    Method,
    Partial<Change<Params>> {
  readonly access: 'operator' | 'member';
}

/** An operator's request that changes nothing. */
export const defineQuery = <Params extends z.ZodType, Result>(
  definition: Definition<OperatorContext, Params, Result> & Method,
): Route<Params, Result> => ({ ...definition, access: 'operator' });

/** An operator's request that changes something or exports data. It enters the audit log. */
export const defineAction = <Params extends z.ZodType, Result>(
  definition: Definition<OperatorContext, Params, Result> & Method & Change<Params>,
): Route<Params, Result> => ({ ...definition, access: 'operator' });

/** A request from a member's own page. */
export const defineMemberQuery = <Params extends z.ZodType, Result>(
  definition: Omit<Definition<MemberContext, Params, Result>, 'isLong' | 'changesValues'>,
): Route<Params, Result> => ({ ...definition, access: 'member', summary: '', scope: 'page' });
