// A real vsftpd on loopback that serves one folder for reading. Like the Swiss data hub, it demands
// explicit TLS, and that each data connection reuses the TLS session of the control connection.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { connect } from 'node:net';
import { reservePort } from '../../operator/src/connection/tcpPorts.js';
import { HOST, ServerFolder } from './serverFolder.js';

const PROGRAM = ['vsftpd', '/usr/sbin/vsftpd'].find(
  (name) => spawnSync(name, ['-v']).error === undefined,
);
export const VSFTPD_SKIP: string | false = PROGRAM === undefined && 'vsftpd is not installed';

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

export async function startVsftpd(): Promise<Vsftpd> {
  assert.ok(PROGRAM, 'vsftpd is not installed: skip the test with VSFTPD_SKIP');
  const folder = new ServerFolder('vsftpd');
  const port = await reservePort();
  let password = '';
  const setPassword = (next: string): void => {
    folder.write('passwords', `${next}\n`);
    password = next;
  };
  setPassword(randomUUID());
  const settings = folder.write('vsftpd.conf', formatSettings(folder.path, port));
  return {
    host: HOST,
    port,
    user: 'ftp',
    get password() {
      return password;
    },
    certificate: await folder.createCertificate(),
    folder: folder.createFolder('files'),
    setPassword,
    stop: await folder.start([PROGRAM, settings], () => isGreeting(port)),
  };
}
