// The folder of a home:
//   home.json     chain, nodes, checkpoint, meter (settings.ts); no secrets
//   genesis.json  of the chain, checked by its hash
//   meter-number.json  a number that the chain knows only by its hash, and the salt
//   terms.json    on which terms the home trades
//   keys/         owner.json, meter.json: encrypted; their password and accounts (keys.ts)
//   state/        what the program keeps: believed header, openings, history of the meter
//   statements/   the statement of each finished month, where the chain's data expire
//   balance.json  the newest proved balance, for busbar verify
//   home.log[.1]  what it did, for people
//   page.html     leads a browser to the page of the running home
import { join } from 'node:path';

export const homePaths = (dir: string) => ({
  settings: join(dir, 'home.json'),
  genesis: join(dir, 'genesis.json'),
  terms: join(dir, 'terms.json'),
  meterNumber: join(dir, 'meter-number.json'),
  keys: join(dir, 'keys'),
  ownerKey: join(dir, 'keys', 'owner.json'),
  meterKey: join(dir, 'keys', 'meter.json'),
  /** Of both; not there where the owner types it. */
  password: join(dir, 'keys', 'password'),
  /** For which accounts they sign; not there where their ids are made of them. */
  accounts: join(dir, 'keys', 'accounts.json'),
  /** Functions of its owner (own.ts); not there: the built-in ones. */
  strategy: join(dir, 'strategy.mjs'),
  forecast: join(dir, 'forecast.mjs'),
  statements: join(dir, 'statements'),
  balance: join(dir, 'balance.json'),
  log: join(dir, 'home.log'),
  page: join(dir, 'page.html'),
  state: join(dir, 'state'),
  /** The newest header that was believed. */
  trusted: join(dir, 'state', 'trusted.json'),
  /** Two headers of one height that were both believed. */
  conflict: join(dir, 'state', 'conflict.json'),
  /** The evidence of a chain that is shorter than the home remembers. */
  shorter: join(dir, 'state', 'shorter.json'),
  /** Exists while the owner has not dismissed the alarm about a wrong bill. */
  alarm: join(dir, 'state', 'alarm.json'),
  /** The notices and warnings that the owner has not acknowledged. */
  notices: join(dir, 'state', 'notices.json'),
  findings: join(dir, 'state', 'findings'),
  /** Nodes that were named after the home had joined (link/knownNodes.ts). */
  nodes: join(dir, 'state', 'nodes.json'),
  /** What the agent must not forget: openings, signed transactions. */
  kept: join(dir, 'state', 'kept.jsonl'),
  /** What the agent did, for pages and programs. */
  news: join(dir, 'state', 'news.jsonl'),
  /** Market terms that were approved after genesis (marketTerms.ts). */
  marketTerms: join(dir, 'state', 'market-terms.hex'),
  /** Who was told of what (alerts). */
  alerts: join(dir, 'state', 'alerts.json'),
  /** When the last recovery file was made, and a digest of its settings. */
  recovery: join(dir, 'state', 'recovery.json'),
  /** The newest payouts that the web UI requested. */
  payouts: join(dir, 'state', 'payouts.json'),
  /** There from the first step of moving out. */
  moveOut: join(dir, 'state', 'move-out.json'),
  /** For programs on this machine that ask the home. */
  token: join(dir, 'state', 'token'),
  /** For meters and devices: it only posts their values. */
  meterToken: join(dir, 'state', 'meter-token'),
  /** The hashed tokens of the member's programs, and their orders, spending and events. */
  programs: join(dir, 'state', 'programs.json'),
  programRecords: join(dir, 'state', 'programs.jsonl'),
  /** Phones that may open the page, and the certificate and key by which they know the home. */
  phones: join(dir, 'state', 'phones.json'),
  phonesKey: join(dir, 'state', 'phones.pem'),
  /** Where the running program answers commands; one program at a time has it. */
  socket: join(dir, 'state', 'running.sock'),
});
export type HomePaths = ReturnType<typeof homePaths>;
