// A real vsftpd on loopback that serves one folder for reading. Like the Swiss data hub, it demands
// explicit TLS, and that each data connection reuses the TLS session of the control connection. It
// also drops a connection after ten idle seconds, and refuses a second login within a minute.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { HOST, ServerFolder } from './serverFolder.js';

const PROGRAM = ['vsftpd', '/usr/sbin/vsftpd'].find(
  (name) => spawnSync(name, ['-v']).error === undefined,
);
export const VSFTPD_SKIP: string | false = PROGRAM === undefined && 'vsftpd is not installed';

const LOGIN_GAP_MS = 60_000;

export interface Vsftpd {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  /** The current one. */
  readonly password: string;
  /** PEM, self-signed for 127.0.0.1 and localhost. */
  readonly certificate: string;
  /**
   * The local folder in which a session begins. Only root could confine the server to it, so an
   * absolute path on the server is that of this machine, and `/` is not this folder.
   */
  readonly folder: string;
  /** Applies to every later connection. */
  setPassword(next: string): void;
  countLogins(): { accepted: number; refused: number };
  stop(): Promise<void>;
}

/**
 * The anonymous user with a list of passwords needs no system account. The sandbox options need
 * privileges, or refuse system calls of newer libraries.
 */
const formatSettings = (path: string, port: number): string => `listen=YES
listen_address=${HOST}
listen_port=${port}
background=NO
run_as_launching_user=YES
seccomp_sandbox=NO
isolate=NO
isolate_network=NO
max_per_ip=0
port_enable=NO
pasv_enable=YES
anonymous_enable=YES
anon_root=${path}/files
anon_world_readable_only=NO
secure_email_list_enable=YES
email_password_file=${path}/passwords
delay_failed_login=0
idle_session_timeout=10
xferlog_enable=YES
vsftpd_log_file=${path}/log
ssl_enable=YES
allow_anon_ssl=YES
force_anon_logins_ssl=YES
force_anon_data_ssl=YES
require_ssl_reuse=YES
ssl_ciphers=HIGH
rsa_cert_file=${path}/certificate.pem
rsa_private_key_file=${path}/key.pem
`;

const isGreeting = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, HOST);
    socket.once('data', (chunk) => {
      resolve(String(chunk).startsWith('220'));
      socket.destroy();
    });
    socket.on('error', () => resolve(false));
    socket.on('close', () => resolve(false));
  });

/** The minute between logins passes by `Date.now`, so a test can skip it. */
export async function startVsftpd(): Promise<Vsftpd> {
  assert.ok(PROGRAM, 'vsftpd is not installed: skip the test with VSFTPD_SKIP');
  const folder = new ServerFolder('vsftpd');
  const port = await reservePort();
  let password: string = randomUUID();
  folder.write('passwords', '');
  const log = folder.write('log', '');
  const settings = folder.write('vsftpd.conf', formatSettings(folder.path, port));
  const [certificate, files] = [await folder.createCertificate(), folder.createFolder('files')];
  const stopServer = await folder.start([PROGRAM, settings], () => isGreeting(port));
  const count = (text: string): number => readFileSync(log, 'utf8').split(text).length - 1;
  let [accepted, connectedMs, loginMs] = [0, 0, Number.NEGATIVE_INFINITY];
  // vsftpd has no rule about logins, so a relay takes the password away during the minute.
  const relay = createServer((client) => {
    if (count('OK LOGIN') > accepted) [accepted, loginMs] = [count('OK LOGIN'), connectedMs];
    connectedMs = Date.now();
    const isEarly = connectedMs - loginMs < LOGIN_GAP_MS;
    folder.write('passwords', `${isEarly ? randomUUID() : password}\n`);
    const server = connect(port, HOST);
    client.pipe(server).pipe(client);
    for (const socket of [client, server])
      socket.unref().on('error', () => [client.destroy(), server.destroy()]);
  });
  await once(relay.listen(0, HOST).unref(), 'listening');
  return {
    host: HOST,
    port: (relay.address() as AddressInfo).port,
    user: 'ftp',
    get password() {
      return password;
    },
    certificate,
    folder: files,
    setPassword(next) {
      password = next;
    },
    countLogins: () => ({ accepted: count('OK LOGIN'), refused: count('FAIL LOGIN') }),
    stop() {
      relay.close();
      return stopServer();
    },
  };
}
