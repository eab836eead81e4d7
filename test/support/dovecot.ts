// A real Dovecot on loopback, with one user whose inbox is a Maildir that the test writes.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { chmodSync, readdirSync, readFileSync, rmSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { HOST, ServerFolder } from './serverFolder.js';
import { until } from './until.js';

const PROGRAM = ['dovecot', '/usr/sbin/dovecot'].find(
  (name) => spawnSync(name, ['--version']).error === undefined,
);
export const DOVECOT_SKIP: string | false = PROGRAM === undefined && 'dovecot is not installed';

const USER = 'inbox@example.org';
/** UIDs differ from sequence numbers, so that a client which confuses them fails. */
const FIRST_UID = 1000;
/** Dovecot numbers new files in the order of the time with which their names begin. */
const FIRST_STAMP = 1_000_000_000;

export interface Dovecot {
  readonly host: string;
  /** For implicit TLS. */
  readonly port: number;
  readonly starttlsPort: number;
  readonly user: string;
  /** The current one. */
  readonly password: string;
  /** PEM, self-signed for 127.0.0.1 and localhost. */
  readonly certificate: string;
  /** PEM, for another server of the same provider. */
  readonly key: string;
  deliver(raw: string | Uint8Array): void;
  /** Resolves when the server accepts it, which can take a second. Open sessions continue. */
  setPassword(next: string): Promise<void>;
  /**
   * Changes UIDVALIDITY and halves the first UID, so that a client which keeps its last UID misses
   * mail. Call it while no client has the inbox open.
   */
  resetIds(): void;
  /** File names in the order of delivery. The flags follow `:2,`: S is seen, and T is deleted. */
  listMails(): string[];
  /** Whether the server may open the file of a mail, counted in the order of delivery. */
  setReadable(index: number, isReadable: boolean): void;
  stop(): Promise<void>;
}

/** Version 2.4 has renamed these settings. */
function formatVersionSettings({ path }: ServerFolder, version: string): string {
  if (version.startsWith('2.3.'))
    return `listen = ${HOST}
ssl_cert = <${path}/certificate.pem
ssl_key = <${path}/key.pem
mail_location = maildir:${path}/mail:INDEX=${path}/index
passdb {
  driver = passwd-file
  args = ${path}/users
}
userdb {
  driver = passwd-file
  args = ${path}/users
}`;
  return `dovecot_config_version = 2.4.0
dovecot_storage_version = 2.4.0
listen = ${HOST}
ssl_server_cert_file = ${path}/certificate.pem
ssl_server_key_file = ${path}/key.pem
mail_driver = maildir
mail_path = ${path}/mail
mail_index_path = ${path}/index
passdb passwd-file {
  passwd_file_path = ${path}/users
}
userdb passwd-file {
  passwd_file_path = ${path}/users
}`;
}

/** Without its penalty socket, Dovecot does not delay an address after a failed login. */
const formatSettings = ({ path, account }: ServerFolder, port: number, starttlsPort: number) => `
protocols = imap
base_dir = ${path}/run
state_dir = ${path}/state
log_path = /dev/stderr
ssl = required
auth_mechanisms = plain login
auth_failure_delay = 0
mail_fsync = never
mail_max_userip_connections = 0
first_valid_uid = 1
default_login_user = ${account.user}
default_internal_user = ${account.user}
default_internal_group = ${account.group}
service anvil {
  chroot =
  unix_listener anvil-auth-penalty {
    mode = 0
  }
}
service imap-login {
  chroot =
  inet_listener imap {
    port = ${starttlsPort}
  }
  inet_listener imaps {
    port = ${port}
    ssl = yes
  }
}
`;

function tryLogin(port: number, ca: string, password: string): Promise<boolean> {
  const credentials = Buffer.from(`\0${USER}\0${password}`).toString('base64');
  return new Promise((resolve) => {
    let answer = '';
    const socket = connect({ host: HOST, port, ca });
    socket.write(`a AUTHENTICATE PLAIN ${credentials}\r\n`);
    socket.on('data', (chunk) => {
      answer += chunk;
      if (/^a .*\r\n/m.test(answer)) socket.destroy();
    });
    socket.on('error', () => resolve(false));
    socket.on('close', () => resolve(/^a OK/m.test(answer)));
  });
}

function createMaildir(folder: ServerFolder): Pick<Dovecot, 'deliver' | 'resetIds' | 'listMails'> {
  for (const name of ['mail', 'mail/cur', 'mail/new', 'mail/tmp']) folder.createFolder(name);
  let mailCount = 0;
  let resetCount = 0;
  const resetIds = (): void => {
    rmSync(join(folder.path, 'index'), { recursive: true, force: true, maxRetries: 3 });
    const firstUid = Math.ceil(FIRST_UID / 2 ** resetCount);
    folder.write('mail/dovecot-uidlist', `3 V${FIRST_STAMP + resetCount++} N${firstUid}\n`);
  };
  resetIds();
  return {
    // In `cur` a file keeps its name until a client changes its flags.
    deliver: (raw) => void folder.write(`mail/cur/${FIRST_STAMP + mailCount++}.mail:2,`, raw),
    resetIds,
    listMails: () => readdirSync(join(folder.path, 'mail/cur')).sort(),
  };
}

export async function startDovecot(moreSettings = ''): Promise<Dovecot> {
  assert.ok(PROGRAM, 'dovecot is not installed: skip the test with DOVECOT_SKIP');
  const folder = new ServerFolder('dovecot');
  const [port, starttlsPort] = [await reservePort(), await reservePort()];
  const certificate = await folder.createCertificate();
  const maildir = createMaildir(folder);
  let password = '';
  let changeCount = 0;
  const writePassword = (next: string): void => {
    const { uid, gid } = folder.account;
    const secret = `{PLAIN.BASE64}${Buffer.from(next).toString('base64')}`;
    const fields = [USER, secret, uid, gid, '', folder.path, '', 'nodelay=yes'];
    const path = folder.write('users', `${fields.join(':')}\n`);
    // Dovecot notices a change only by the file's size, or its time in whole seconds.
    utimesSync(path, FIRST_STAMP, FIRST_STAMP + changeCount++);
    password = next;
  };
  writePassword(randomUUID());
  const version = spawnSync(PROGRAM, ['--version'], { encoding: 'utf8' }).stdout;
  const settings = folder.write(
    'dovecot.conf',
    formatVersionSettings(folder, version) +
      formatSettings(folder, port, starttlsPort) +
      moreSettings,
  );
  const isAccepted = (): Promise<boolean> => tryLogin(port, certificate, password);
  return {
    host: HOST,
    port,
    starttlsPort,
    user: USER,
    get password() {
      return password;
    },
    certificate,
    key: readFileSync(join(folder.path, 'key.pem'), 'utf8'),
    ...maildir,
    setReadable: (index, isReadable) =>
      chmodSync(
        join(folder.path, 'mail/cur', maildir.listMails()[index] ?? ''),
        isReadable ? 0o644 : 0,
      ),
    async setPassword(next) {
      writePassword(next);
      await until('Dovecot accepts the new password', isAccepted);
    },
    stop: await folder.start([PROGRAM, '-F', '-c', settings], isAccepted),
  };
}
