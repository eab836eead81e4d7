// The ten options that many commands share. They are described here once; the help of a command
// only names those that it takes.
import type { Help, Option } from 'commander';

interface SharedOption {
  readonly flags: string;
  /**
   * The description with which commands declare the option. An option with the same flags and
   * another description has a meaning of its own, and its command's help describes it.
   */
  readonly declared: string;
  readonly description: string;
}

const SHARED_OPTIONS: readonly SharedOption[] = [
  {
    flags: '--dir <dir>',
    declared: 'directory of a node, a home, or a dev or demo network',
    description:
      'connect to the node, home program, or dev or demo network that runs in this directory ' +
      '(env: BUSBAR_DIR); default: the folder of "busbar run"',
  },
  {
    flags: '--node <name>',
    declared: 'name of a node in the --dir network; default: the first',
    description: 'which node of the --dir network to connect to; default: the first',
  },
  {
    flags: '--config <file>',
    declared: 'node.toml of a node on this machine; contains address and token',
    description: 'connect to a node on this machine, with the address and token in its node.toml',
  },
  {
    flags: '--rpc <url>',
    declared: 'URL of the node',
    description: 'connect to the node at this URL (env: BUSBAR_RPC)',
  },
  {
    flags: '--token <token>',
    declared: 'access token of the node',
    description: "access token for the node's RPC interface (env: BUSBAR_TOKEN)",
  },
  {
    flags: '--key <file>',
    declared: 'key file used to sign',
    description:
      "sign with the key in this file (env: BUSBAR_KEY); default: the node's or home's own",
  },
  {
    flags: '--password-file <file>',
    declared: 'file whose first line is the password of the key file',
    description:
      "read the key file's password from the first line of this file; without this option, " +
      'from BUSBAR_PASSWORD or from the file that BUSBAR_PASSWORD_FILE names',
  },
  {
    flags: '--wait',
    declared: 'wait until it is in a final block',
    description: 'wait until the transaction is in a final block',
  },
  {
    flags: '--json',
    declared: 'one JSON document on stdout',
    description: 'print the result as one JSON document on stdout; diagnostics go to stderr',
  },
  {
    flags: '-h, --help',
    declared: 'display help for command',
    description: "show the command's examples and options",
  },
];

export function isSharedOption({ flags, description }: Option): boolean {
  return SHARED_OPTIONS.some((shared) => shared.flags === flags && shared.declared === description);
}

/** Formats the text of `busbar help options`, which is also a section of the reference. */
export function formatSharedOptions(helper: Help): string {
  const termWidth = Math.max(...SHARED_OPTIONS.map(({ flags }) => flags.length));
  const items = SHARED_OPTIONS.map(({ flags, description }) =>
    helper.formatItem(flags, termWidth, description, helper),
  );
  const note =
    'The help of each command names the shared options that it takes. If you name the node in ' +
    'several ways, --rpc overrides --config, which overrides --dir. If you type --dir or ' +
    '--config, BUSBAR_RPC and BUSBAR_TOKEN are ignored. If you name none, a command uses the ' +
    'node in ~/busbar-community, or else the folder of "busbar run": ~/busbar, /var/lib/busbar ' +
    'for the user of the Debian package, or /data in the container. A home in ./home comes ' +
    'before the home in that folder.';
  const wrapped = helper.boxWrap(note, helper.helpWidth ?? 80);
  return ['Shared options:', ...items, '', wrapped, ''].join('\n');
}
