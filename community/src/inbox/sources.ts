// The sources that the operator has set up, and the kinds that exist (docs/operators/inbox.md).
import { z } from 'zod';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import { rewindSources } from '../register/inboxTables.js';
import { findPassword, storePassword } from '../register/passwords.js';
import { FTPS_FOLDER, ftpsFolderSettings } from './ftpsFolder.js';
import { MAX_SOURCES } from './limits.js';
import { LOCAL_FOLDER, localFolderSettings } from './localFolder.js';
import { MAILBOX, mailboxSettings } from './mailbox.js';
import type { Access, Delivery, SourceKind } from './source.js';

export const sourceSettings = z.discriminatedUnion('kind', [
  mailboxSettings,
  ftpsFolderSettings,
  localFolderSettings,
]);
export type SourceSettings = z.output<typeof sourceSettings>;

const KINDS = { mailbox: MAILBOX, ftps: FTPS_FOLDER, folder: LOCAL_FOLDER };

const findKind = ({ kind }: SourceSettings): SourceKind<SourceSettings> => KINDS[kind];

export interface Source {
  readonly id: number;
  readonly label: string;
  readonly settings: SourceSettings;
}

export const listSources = (register: Register): Source[] =>
  register
    .all<{ id: number; settings: string }>('SELECT * FROM inbox_sources ORDER BY id')
    .map(({ id, settings: json }) => {
      const settings: SourceSettings = JSON.parse(json);
      return { id, label: findKind(settings).describe(settings), settings };
    });

/** Throws NOT_FOUND. */
function requireSource(register: Register, id: number): Source {
  const source = listSources(register).find((one) => one.id === id);
  if (source !== undefined) return source;
  throw new ExplainedError('NOT_FOUND', explain('errors.inbox.noSource'));
}

/** Names its background job, and the owner of its password. */
export const nameSource = (id: number): string => `source ${id}`;

const readPassword = (register: Register, { id, settings }: Omit<Source, 'label'>): string =>
  'user' in settings ? findPassword(register, nameSource(id), settings) : '';

/** For sending through a mailbox. Throws NOT_FOUND, and NOT_READY without the password. */
export function readLogin(
  register: Register,
  id: number,
): Readonly<Record<'user' | 'password' | 'certificate', string>> {
  const source = requireSource(register, id);
  const { user = '', certificate = '' } = 'user' in source.settings ? source.settings : {};
  return { user, certificate, password: openAccess(register, source).password };
}

/** As after the restore of a backup that was not encrypted. */
export const lacksPassword = (register: Register, source: Source): boolean =>
  'user' in source.settings && readPassword(register, source) === '';

/** Throws NOT_READY without the password. */
function openAccess(register: Register, source: Omit<Source, 'label'>, given?: string): Access {
  const password = given ?? readPassword(register, source);
  if ('user' in source.settings && password === '')
    throw new ExplainedError('NOT_READY', explain('errors.inbox.noPassword'));
  const sql = 'SELECT value FROM inbox_marks WHERE source = ? AND key = ?';
  const readMark = (key: string): string | undefined =>
    register.get<{ value: string }>(sql, source.id, key)?.value;
  return { dir: register.dir, password, readMark };
}

export const openDeliveries = (register: Register, source: Source): AsyncIterable<Delivery> =>
  findKind(source.settings).deliver(source.settings, openAccess(register, source));

/** When the source's server allows the next login; undefined if it does so now. */
export function findNextLoginMs(register: Register, { settings }: Source): number | undefined {
  const waitMs = findKind(settings).findWaitMs?.(settings, register.dir) ?? 0;
  return waitMs > 0 ? register.now() + waitMs : undefined;
}

export interface SourceForm {
  /** Undefined for a new source. */
  readonly id?: number | undefined;
  readonly settings: SourceSettings;
  /** Without it, the stored one is used for the same host and user only. */
  readonly password?: string | undefined;
}

/** Connects, and says what is there. Throws NOT_READY, NOT_FOUND, USAGE. */
export async function probeSource(register: Register, form: SourceForm): Promise<Explanation[]> {
  const { id = 0, settings, password } = form;
  return findKind(settings).probe(settings, openAccess(register, { id, settings }, password));
}

/**
 * Saves a source that works, and returns its id. With other settings than before, it delivers all
 * its files again. Throws as `probeSource`, and TOO_LARGE.
 */
export async function saveSource(register: Register, form: SourceForm): Promise<number> {
  await probeSource(register, form);
  return register.transact(() => {
    const [{ settings }, json] = [form, JSON.stringify(form.settings)];
    const before = form.id === undefined ? undefined : requireSource(register, form.id);
    if (before === undefined && listSources(register).length >= MAX_SOURCES) {
      const why = explain('errors.inbox.tooManySources', { max: MAX_SOURCES });
      throw new ExplainedError('TOO_LARGE', why);
    }
    const id = before?.id ?? register.run('INSERT INTO inbox_sources VALUES (NULL, ?)', json).id;
    if (before !== undefined && JSON.stringify(before.settings) !== json) {
      register.run('UPDATE inbox_sources SET settings = ? WHERE id = ?', json, id);
      rewindSource(register, id);
    }
    const password = form.password ?? readPassword(register, { id, settings });
    const login = 'user' in settings ? { ...settings, password } : NO_LOGIN;
    storePassword(register, nameSource(id), login);
    return id;
  });
}

const NO_LOGIN = { host: '', user: '', password: '' };

/** Its senders are judged anew, and files that are known count no second time. */
export function rewindSource(register: Register, id: number): void {
  register.transact(() => {
    rewindSources(register, requireSource(register, id).id);
    register.run("DELETE FROM inbox_files WHERE source = ? AND kind = 'sender'", id);
  });
}

/** What it has delivered stays. Throws NOT_FOUND. */
export function removeSource(register: Register, id: number): void {
  register.transact(() => {
    rewindSource(register, id);
    register.run('DELETE FROM inbox_sources WHERE id = ?', id);
    storePassword(register, nameSource(id), NO_LOGIN);
  });
}

export interface SourceField {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'boolean' | 'array';
  readonly isRequired: boolean;
  readonly default?: string | number | boolean | undefined;
  readonly options?: readonly string[] | undefined;
}

/** The console draws each kind's form from these. */
export const listSourceFields = (): { kind: string; fields: SourceField[] }[] =>
  sourceSettings.options.map((schema) => {
    const { properties = {}, required = [] } = z.toJSONSchema(schema, { io: 'input' });
    const { kind: _, ...own } = properties as Record<
      string,
      Pick<SourceField, 'type' | 'default'> & { enum?: string[] }
    >;
    const fields = Object.entries(own).map(([name, field]) => ({
      name,
      type: field.type,
      isRequired: required.includes(name),
      default: field.default,
      options: field.enum,
    }));
    return { kind: schema.shape.kind.value, fields };
  });
