// The proxy of docs/operators/console.md: a real Caddy with the manual's Caddyfile, on loopback and
// with a certificate of its own.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { until } from '../support/until.js';

export const hasCaddy = spawnSync('caddy', ['version']).status === 0;

/** HTTP/3 is off, because it needs the UDP port that `reservePort` holds. */
const LOCAL_OPTIONS = `{
  admin off
  local_certs
  skip_install_trust
  auto_https disable_redirects
  servers {
    protocols h1 h2
  }
}
`;

const hasCertificate = (port: number): Promise<true | undefined> =>
  new Promise((resolve) => {
    const options = { host: '127.0.0.1', servername: 'localhost', rejectUnauthorized: false };
    const socket = connect(port, options, () => {
      socket.destroy();
      resolve(true);
    }).on('error', () => resolve(undefined));
  });

/** Serves the console's port `to` at https://localhost:PORT/busbar/. */
export async function startProxy(dir: string, port: number, to: string): Promise<ChildProcess> {
  const manual = /```caddyfile\n(.*?)```/s.exec(readFileSync('docs/operators/console.md', 'utf8'));
  assert.ok(manual?.[1]);
  const site = manual[1]
    .replace('energy.example.org {', `localhost:${port} {\n  bind 127.0.0.1`)
    .replace(':9300', `:${to}`);
  writeFileSync(join(dir, 'Caddyfile'), LOCAL_OPTIONS + site);
  const env = { PATH: process.env.PATH, HOME: dir };
  const caddy = spawn('caddy', ['run'], { cwd: dir, env, stdio: 'ignore' });
  await until('the proxy has a certificate', () => hasCertificate(port));
  return caddy;
}
