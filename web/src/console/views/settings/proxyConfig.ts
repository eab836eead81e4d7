// Writes the configuration with which a proxy publishes the console's server. It fixes the Host
// header, by which `busbar run` knows a request from the internet.

/** Nothing in such an address has a meaning in either format. */
const PLAIN_URL = /^https?:\/\/([\w.-]+|\[[\da-f:]+\])(:\d+)?(\/[\w.~-]+)*\/?$/i;
/** Below the number that `busbar run` accepts from one address. */
const MAX_CONNECTIONS = 40;

function formatCaddy({ host, pathname }: URL, upstream: URL): string {
  const transport = `
      transport http {
        tls_insecure_skip_verify
        max_conns_per_host ${MAX_CONNECTIONS}
      }`;
  const redirect = pathname === '/' ? '' : `\n  redir ${pathname.slice(0, -1)} ${pathname}`;
  return `${host} {${redirect}
  ${pathname === '/' ? 'handle' : `handle_path ${pathname}*`} {
    reverse_proxy ${upstream.origin} {
      header_up Host ${host}${upstream.protocol === 'https:' ? transport : ''}
    }
  }
}
`;
}

const formatNginx = ({ host, pathname }: URL, upstream: URL): string => `location ${pathname} {
  proxy_pass ${upstream.origin}/;
  proxy_set_header Host ${host};
  proxy_set_header X-Forwarded-For $remote_addr;
  proxy_set_header X-Forwarded-Proto $scheme;
  client_max_body_size 512m;
}
`;

export type ProxyConfigs = Readonly<Record<'caddy' | 'nginx', string>>;

/** `publicUrl` ends in a slash. Returns undefined unless both addresses are plain URLs. */
export function formatProxyConfigs(publicUrl: string, upstream: string): ProxyConfigs | undefined {
  if (!PLAIN_URL.test(publicUrl) || !PLAIN_URL.test(upstream)) return undefined;
  try {
    const [from, to] = [new URL(publicUrl), new URL(upstream)];
    return { caddy: formatCaddy(from, to), nginx: formatNginx(from, to) };
  } catch {
    // A port or an IP address is out of range.
    return undefined;
  }
}
