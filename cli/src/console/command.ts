// `busbar console`: a one-time link with which an operator chooses a password, or with which a
// neighbour opens the voting page.
import { dirname, join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { loadOptions } from '../../../node/src/config.js';
import { addressOf, type NodeOptions } from '../../../operator/src/connection/client.js';
import { networkPaths, readJson } from '../../../operator/src/connection/networkPaths.js';
import { linkTo, showPage } from '../../../operator/src/connection/showPage.js';
import {
  findCentreConfig,
  formatLocalUrl,
  openOffice,
} from '../../../community/src/office/open.js';
import { type JsonOption, printJson, printLine } from '../../../platform/src/print.js';
import { createSignUpLink } from '../../../community/src/access/operators.js';
import { createVotingLink } from '../../../community/src/access/votingLink.js';
import { describeStart } from '../../../operator/src/startAdvice.js';

type Options = NodeOptions & JsonOption & { readonly open: boolean };

export async function runConsole(options: Options): Promise<void> {
  if (isDemo(options)) return openDemoExplorer(options);
  const config = findCentreConfig(options);
  const node = loadOptions(config);
  if (node.console === undefined && node.votes !== undefined)
    return openVotingPage(config, options);
  if (node.console === undefined) {
    const advice =
      'add the line [console] at its end, or [votes] if this is no centre, and restart the node';
    throw new ProtocolError('CONFIG', `${config} does not turn the console on: ${advice}`);
  }
  const localUrl = formatLocalUrl(node);
  const { url, remoteUrl } = await openOffice({ config, create: true }, (office) => {
    const link = createSignUpLink(office.register, localUrl);
    const isEncrypted = office.publicUrl.startsWith('https:');
    const remote = isEncrypted ? office.publicUrl + link.slice(localUrl.length) : undefined;
    return { url: link, remoteUrl: remote };
  });
  if (options.json === true) return printJson({ url, remoteUrl });
  printLine('Open this link once, within a day, and choose a name and a password:');
  printLine(`  ${url}`);
  if (remoteUrl !== undefined) printLine(`  or, from another computer: ${remoteUrl}`);
  await showIfRunning(url, { localUrl, config, open: options.open });
}

function isDemo({ config, dir }: Options): boolean {
  if (config !== undefined || dir === undefined) return false;
  return (readJson(networkPaths(dir).plan) as { kind?: unknown } | undefined)?.kind === 'demo';
}

/** Throws NOT_FOUND once the demo has ended. */
async function openDemoExplorer(options: Options): Promise<void> {
  const url = linkTo({ ...addressOf(options), view: 'explorer' });
  if (options.json === true) return printJson({ url });
  printLine('A demo has no member register, so of the console it has only the explorer:');
  printLine(`  ${url}`);
  await showPage(url, { open: options.open, file: join(options.dir ?? '', 'page.html') });
}

async function openVotingPage(config: string, { json, open }: Options): Promise<void> {
  const { dataDir, votes } = loadOptions(config);
  const localUrl = `http://127.0.0.1:${votes?.port}/`;
  const url = createVotingLink(dataDir, `${localUrl}votes/`);
  if (json === true) return printJson({ url });
  printLine('To vote and to browse the chain, open this link on this machine, within a day:');
  printLine(`  ${url}`);
  await showIfRunning(url, { localUrl, config, open });
}

async function showIfRunning(
  url: string,
  { localUrl, config, open }: { localUrl: string; config: string; open: boolean },
): Promise<void> {
  if (!(await fetch(`${localUrl}api/ping`).catch(() => undefined))?.ok) {
    const start = describeStart(dirname(config), `busbar start --dir ${dirname(config)}`);
    printLine(`The node is not running. Start it: ${start}`);
    return printLine('If it is, its log says why the console is not, such as a port in use.');
  }
  await showPage(url, { open, file: join(dirname(config), 'console.html') });
}
