// The settings and mails with which the inbox's tests use real servers, and a register that fetches
// from them without a node.
import type { TestContext } from 'node:test';
import type { Dovecot } from '../../test/support/dovecot.js';
import { startVsftpd, type Vsftpd } from '../../test/support/vsftpd.js';
import { startDovecot } from '../../test/support/dovecot.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { fetchSource } from '../src/inbox/fetch.js';
import { listSources, rewindSource, saveSource, sourceSettings } from '../src/inbox/sources.js';
import type { Register } from '../src/register/database.js';
import type { Office } from '../src/register/office.js';
import { composeMail, type MailOptions } from './deliveries.js';

export const SENDER = 'data@grid.example';
export const AUTH_SERVER = 'mx.example.org';
export const VOUCHED = `Authentication-Results: ${AUTH_SERVER}; dkim=pass header.d=grid.example`;

export const describeMailbox = ({ host, port, user, certificate }: Dovecot) => ({
  kind: 'mailbox' as const,
  host,
  port,
  user,
  certificate,
  senders: [SENDER],
  authServer: AUTH_SERVER,
});

export const describeFtps = ({ host, port, user, certificate }: Vsftpd) => ({
  kind: 'ftps' as const,
  host,
  port,
  user,
  certificate,
});

export type Files = Readonly<Record<string, string | Uint8Array>>;

/** By default the grid operator sends them, and the server vouches for that. */
export function mailFiles(server: Dovecot, files: Files, given: Partial<MailOptions> = {}): void {
  const attachments = Object.entries(files).map(([name, content]) => ({
    name,
    bytes: Buffer.from(content),
  }));
  server.deliver(
    composeMail({ from: SENDER, subject: 'Data', headers: [VOUCHED], attachments, ...given }),
  );
}

const CHAIN_FACTS = { money: { currency: 'EUR' }, markets: [], ties: [] };
const client = { call: async () => CHAIN_FACTS } as unknown as Office['client'];

function createFetchers(register: Register, id: number) {
  /** Returns how many files were imported, and how many have begun to wait. */
  async function fetchNew(): Promise<[number, number]> {
    const [source] = listSources(register).filter((one) => one.id === id);
    const fetched = source && (await fetchSource({ register, client }, source, () => true));
    return [fetched?.imported ?? 0, fetched?.waiting ?? 0];
  }
  function fetchAll(): Promise<[number, number]> {
    rewindSource(register, id);
    return fetchNew();
  }
  return { id, fetchNew, fetchAll };
}

/** Makes a new folder the register's source. */
export async function connectFolder(register: Register) {
  const path = createTempFolder('incoming');
  const id = await saveSource(register, { settings: { kind: 'folder', path } });
  return { path, ...createFetchers(register, id) };
}

/** Starts an FTPS server, and makes its folder the register's source. */
export async function connectFtps(t: TestContext, register: Register) {
  const server = await startVsftpd();
  t.after(() => server.stop());
  const settings = sourceSettings.parse(describeFtps(server));
  const id = await saveSource(register, { settings, password: server.password });
  return { path: server.folder, ...createFetchers(register, id) };
}

/** Starts a mailbox, and makes it the register's source. */
export async function connectMailbox(t: TestContext, register: Register, serverSettings = '') {
  const server = await startDovecot(serverSettings);
  t.after(() => server.stop());
  const settings = sourceSettings.parse(describeMailbox(server));
  const id = await saveSource(register, { settings, password: server.password });
  const mail = (files: Files, given?: Partial<MailOptions>): void =>
    mailFiles(server, files, given);
  return { server, mail, ...createFetchers(register, id) };
}
