// A real Caddy and a real nginx on loopback, with the configurations that the console shows.
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { formatProxyConfigs } from '../../web/src/console/views/settings/proxyConfig.js';
import { until } from '../support/until.js';

export const hasCaddy = spawnSync('caddy', ['version']).status === 0;
export const hasNginx = spawnSync('nginx', ['-v']).status === 0;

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

/** Serves the origin `upstream` at `url`, whose host is localhost. */
export async function startCaddy(
  dir: string,
  url: string,
  upstream: string,
): Promise<ChildProcess> {
  const port = Number(new URL(url).port);
  const site = formatProxyConfigs(url, upstream)?.caddy.replace('{', '{\n  bind 127.0.0.1');
  writeFileSync(join(dir, 'Caddyfile'), LOCAL_OPTIONS + site);
  const env = { PATH: process.env.PATH, HOME: dir };
  const caddy = spawn('caddy', ['run'], { cwd: dir, env, stdio: 'ignore' });
  await until('the proxy has a certificate', () => hasCertificate(port));
  return caddy;
}

interface NginxSite {
  readonly port: number;
  /** A file with a key and its certificate. */
  readonly pem: string;
  readonly directives: string;
}

export async function startNginx(
  dir: string,
  { port, pem, directives }: NginxSite,
): Promise<ChildProcess> {
  const lines = [
    'daemon off; master_process off; pid nginx.pid; events {}',
    `http { access_log off; ssl_certificate ${pem}; ssl_certificate_key ${pem};`,
    ...['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((use) => `${use}_temp_path tmp;`),
    `server { listen 127.0.0.1:${port} ssl; ${directives} }`,
    '}',
  ];
  writeFileSync(join(dir, 'nginx.conf'), lines.join('\n'));
  const nginx = spawn('nginx', ['-p', dir, '-c', 'nginx.conf', '-e', 'stderr'], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  await until('nginx listens', () => hasCertificate(port));
  return nginx;
}
