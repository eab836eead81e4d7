// Which node a command talks to: --rpc URL and --token, the node.toml of one on this machine, a
// node of an endpoints.json (as `dev` and `demo` write it), or the running home of a household. The
// token may also come from the environment, where `ps` does not show it.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import {
  createClient,
  type ResultOf,
  type RpcClient,
} from '../../../rpc/src/client/typedClient.js';
import { loadOptions } from '../../../node/src/config.js';
import { readTokens } from '../../../node/src/query/tokens.js';
import { chooseFetch } from './localFetch.js';
import { clientOfHome, isHome } from './ownHome.js';
import { refuseOutdated } from './refuseOutdated.js';
import { retryWhenBusy } from './retryWhenBusy.js';
import { readText } from '../../../formats/src/files/read.js';
import { networkPaths, readJson } from './networkPaths.js';
import { printMinimal } from '../../../core/src/decimal.js';

export interface NodeOptions {
  readonly rpc?: string;
  readonly token?: string;
  readonly config?: string;
  readonly dir?: string;
  readonly node?: string;
}

const endpointsForm = z.array(
  z.looseObject({ name: z.string(), rpc: z.string(), token: z.string().optional() }),
);
const MAX_ENDPOINTS_BYTES = 1 << 20;
const FILE = 'endpoints.json';
const OWN_CONFIG = 'node.toml';

function readEndpoints(dir: string): z.infer<typeof endpointsForm> {
  const path = join(dir, FILE);
  let json: unknown;
  try {
    json = JSON.parse(readText(path, MAX_ENDPOINTS_BYTES));
  } catch (error) {
    if (error instanceof ProtocolError) throw error;
    throw new ProtocolError('FILE_FORMAT', `${path}: invalid JSON`, { path });
  }
  const parsed = endpointsForm.safeParse(json);
  if (!parsed.success)
    throw new ProtocolError('FILE_FORMAT', `${path} does not contain a list of endpoints`);
  return parsed.data;
}

/** The file with the endpoints is there while all nodes run. */
function notRunning(dir: string): string {
  const paths = networkPaths(dir);
  if (!existsSync(paths.plan))
    return `${dir} is not the directory of a node or of a running network`;
  const { kind } = (readJson(paths.plan) ?? {}) as { readonly kind?: unknown };
  if (kind === 'demo')
    return (
      `the demo in ${dir} is not running, so there is no node to ask; run the demo on a ` +
      'terminal, where it stays open until Ctrl-C, and repeat this command in a second terminal'
    );
  const command = `busbar dev --dir ${dir}`;
  const isStopped = `the network in ${dir} is not running`;
  return `${isStopped}; start it with: ${command} (if you just started it, wait a moment)`;
}

/** Where a node answers, and what it wants to hear. */
export interface NodeAddress {
  readonly url: string;
  readonly token: string;
}

/** The folder of a home, where the options name one. */
export function homeOf({ rpc, config, dir }: NodeOptions): string | undefined {
  if (rpc !== undefined || config !== undefined || dir === undefined) return undefined;
  const isNode = existsSync(join(dir, FILE)) || existsSync(join(dir, OWN_CONFIG));
  return !isNode && isHome(dir) ? dir : undefined;
}

/** A client of the node or home that the options name. Throws USAGE, NOT_FOUND, FILE_FORMAT. */
export function openClient(options: NodeOptions): RpcClient {
  const home = homeOf(options);
  return home === undefined
    ? connectTo(addressOf(options))
    : retryWhenBusy(clientOfHome(home, options));
}

/** A client that waits while the node is busy. */
export const connectTo = (address: NodeAddress): RpcClient =>
  refuseOutdated(retryWhenBusy(createClient(address, chooseFetch(address.url))));

/** The node that the options name. Throws USAGE, NOT_FOUND, FILE_FORMAT. */
export function addressOf(options: NodeOptions): NodeAddress {
  const { rpc, token, config, dir, node } = options;
  if (rpc !== undefined) return { url: urlOf(rpc), token: token ?? '' };
  if (config !== undefined) return addressIn(config, token);
  if (dir === undefined)
    throw new ProtocolError(
      'USAGE',
      "no node was named: give --dir DIR, --config node.toml on the node's machine, or --rpc " +
        'URL with --token',
    );
  if (homeOf(options) !== undefined)
    throw new ProtocolError(
      'USAGE',
      `${dir} is the directory of a home, but this command needs a node; to see what the home ` +
        'program did, run busbar home log',
    );
  const ownConfig = join(dir, OWN_CONFIG);
  if (!existsSync(join(dir, FILE)) && existsSync(ownConfig)) return addressIn(ownConfig, token);
  if (!existsSync(join(dir, FILE))) throw new ProtocolError('NOT_FOUND', notRunning(dir));
  const endpoints = readEndpoints(dir);
  const found = node === undefined ? endpoints[0] : endpoints.find((e) => e.name === node);
  if (found === undefined) {
    const names = endpoints.map(({ name }) => name).join(', ');
    const message = `unknown node ${node ?? ''} in ${join(dir, FILE)}; give --node one of ${names}`;
    throw new ProtocolError('NOT_FOUND', message);
  }
  return { url: urlOf(found.rpc), token: token ?? found.token ?? '' };
}

/** Addresses on which a server listens everywhere: here it is called on loopback. */
const EVERYWHERE: Readonly<Record<string, string>> = { '0.0.0.0': '127.0.0.1', '::': '::1' };

/** The token that may do most; one of a home sees only its own accounts. Throws CONFIG. */
export function addressIn(config: string, given: string | undefined): NodeAddress {
  const { host, port, tokens } = loadOptions(config).rpc;
  if (port === 0)
    throw new ProtocolError(
      'CONFIG',
      `${config}: rpc.port is 0, so the port is not known: give --rpc URL`,
    );
  const name = EVERYWHERE[host] ?? host;
  const url = `http://${name.includes(':') ? `[${name}]` : name}:${port}`;
  if (given !== undefined) return { url, token: given };
  const [best] = readTokens(tokens)
    .filter(({ accounts }) => accounts === undefined)
    .sort((a, b) => b.scopes.length - a.scopes.length);
  if (best === undefined)
    throw new ProtocolError('CONFIG', `${config}: rpc.tokens has no token with the scope operate`);
  return { url, token: best.token };
}

function urlOf(text: string): string {
  if (URL.canParse(text) && /^https?:/.test(text)) return text;
  throw new ProtocolError('USAGE', `--rpc: expected an http URL, not ${text.slice(0, 80)}`);
}

export type Parameters = ResultOf<'chain_parameters'>;

/** How amounts of this chain are written. */
export interface Scale {
  readonly price: number;
  readonly money: number;
  readonly currency: string;
}
export const ENERGY_DECIMALS = 3;

/** Amounts in JSON are in base units: with this they can be read as money. */
export const moneyOf = (parameters: Parameters) => ({
  currency: parameters.money.currency,
  moneyDecimals: String(scaleOf(parameters).money),
});

export function computeScale(chain: {
  readonly priceDecimals: number | string;
  readonly currency: string;
}): Scale {
  const price = Number(chain.priceDecimals);
  return { price, money: price + ENERGY_DECIMALS, currency: chain.currency };
}

export const scaleOf = ({ money }: Parameters): Scale => computeScale(money);

/** An amount in base units as "12.5 EUR". */
export const formatMoney = (amount: bigint | string, { money, currency }: Scale): string =>
  `${printMinimal(BigInt(amount), money)} ${currency}`;
