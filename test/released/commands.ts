// What commands print with --json, as a release printed it: about its own examples, and about a
// stored network at its tip. The program of the release is asked once (keep.ts), today's commands
// at every test, in this process.
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as account from '../../cli/src/commands/account.js';
import * as certificate from '../../cli/src/commands/certificate.js';
import * as contract from '../../cli/src/commands/contract.js';
import * as genesis from '../../cli/src/commands/genesis.js';
import * as keys from '../../cli/src/commands/keys.js';
import * as market from '../../cli/src/commands/market.js';
import * as meter from '../../cli/src/commands/meter.js';
import * as order from '../../cli/src/commands/order.js';
import * as points from '../../cli/src/commands/points.js';
import * as rpc from '../../cli/src/commands/rpc.js';
import * as status from '../../cli/src/commands/status.js';
import { runCommand } from '../../cli/test/run.js';
import type { Opened, StoredNetwork } from './opened.js';
import { missing } from './questions.js';

const MODULES = [
  ...[account, certificate, contract, genesis, keys, market],
  ...[meter, order, points, rpc, status],
];

/** Words of a command line; `DIR/` stands for the folder with its files. */
export interface Printed {
  readonly args: readonly string[];
  /** The document, or the code of the refusal. */
  readonly printed: unknown;
}

export interface Commands {
  /** Text of each file that is named, by its path below DIR. */
  readonly files: Readonly<Record<string, string>>;
  readonly offline: readonly Printed[];
  /** About a stored network, whose folder is DIR. */
  readonly online: Readonly<Record<string, readonly Printed[]>>;
}

type Ask = (args: readonly string[]) => Promise<unknown>;

/** These read files alone, and take no address of a node. */
const WITHOUT_NODE = new Set(['market', 'genesis', 'keys']);

/** The whole command line: where DIR is, and which node answers. */
function fullArgs(args: readonly string[], dir: string, node?: Opened): readonly string[] {
  const own = [...args.map((word) => word.replace(/^DIR(?=\/)/, dir)), '--json'];
  if (node === undefined || WITHOUT_NODE.has(args[0] ?? '')) return own;
  const { url, token } = node.client.endpoint;
  return [...own, '--rpc', url, '--token', token];
}

/** By the program of a release. */
export const byProgram =
  (program: string, dir: string, node?: Opened): Ask =>
  (args) =>
    new Promise((resolve) => {
      const all = [program, ...fullArgs(args, dir, node)];
      execFile(process.execPath, all, { maxBuffer: 1 << 26 }, (_, out) => {
        const printed = JSON.parse(out) as { readonly error?: { readonly code: string } };
        resolve(printed.error?.code ?? printed);
      });
    });

/** By the commands of today. */
export const byCommands =
  (dir: string, node?: Opened): Ask =>
  async (args) => {
    const { code, out } = await runCommand(MODULES, fullArgs(args, dir, node));
    // One node of a network makes no blocks, which these two also say by their exit status.
    const isDiagnosis = args[0] === 'status' || args[0] === 'why';
    return code === undefined || isDiagnosis ? (JSON.parse(out) as unknown) : code;
  };

export const offlineLines = (examples: readonly string[]): readonly (readonly string[])[] =>
  examples.flatMap((name) =>
    ['clear', 'settle', 'compare'].map((verb) => ['market', verb, `DIR/${name}`]),
  );

export const onlineLines = ({ summary }: StoredNetwork): readonly (readonly string[])[] => {
  const [, { account: home } = { account: '' }] = summary.homes;
  return [
    ['status'],
    ['why'],
    ['rpc', 'chain_supply'],
    ...[
      ['account', 'show'],
      ['account', 'journal'],
      ['order', 'list'],
    ].map((c) => [...c, home]),
    ...[
      ['contract', 'list'],
      ['certificate', 'list'],
      ['meter', 'show'],
    ].map((c) => [...c, home]),
    ...[
      ['points', 'audit'],
      ['points', 'offers'],
      ['account', 'show', 'bb1'],
    ],
  ];
};

/** About files of the network alone: no node is asked. */
export const folderLines: readonly (readonly string[])[] = [
  ['genesis', 'check', 'DIR/genesis.json'],
  ['genesis', 'hash', 'DIR/genesis.json'],
  ['keys', 'show', 'DIR/centre/node.json'],
];

export async function printedBy(
  ask: Ask,
  lines: readonly (readonly string[])[],
): Promise<readonly Printed[]> {
  const out: Printed[] = [];
  for (const args of lines) out.push({ args, printed: await ask(args) });
  return out;
}

/** Answers of these tell of a moment and of a process; only their form is a promise. */
const OF_THE_MOMENT = new Set(['status', 'why']);

/** What of the old documents the new ones lack. */
export async function lacking(ask: Ask, before: readonly Printed[]): Promise<readonly string[]> {
  const out: string[] = [];
  for (const { args, printed } of before) {
    const gone = missing(printed, await ask(args), OF_THE_MOMENT.has(args[0] ?? ''));
    out.push(...gone.map((what) => `${args.join(' ')} ${what}`));
  }
  return out;
}

export function writeFiles(dir: string, files: Commands['files']): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), text);
  }
}
