// Ten everyday tasks as somebody does them who has only the program's own help: type the obvious
// word, follow its suggestion, and name no folder or key. firstStartSteps.long.test.ts runs them.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { PROGRAM } from '../../operator/src/installation.js';
import { until } from '../support/until.js';
import type { TestLauncher } from './launcher.js';

/** Runs a command, checks its exit status, and returns stdout followed by stderr. */
type Shell = (args: readonly string[], status?: number) => Promise<string>;

/** The shell of a user whose ~/busbar is the launcher's folder. */
function openShell({ dir }: TestLauncher): Shell {
  const HOME = `${dir}-user`;
  mkdirSync(HOME);
  symlinkSync(dir, join(HOME, 'busbar'));
  return async (args, status = 0) => {
    const [code, text] = await new Promise<[unknown, string]>((resolve) =>
      execFile(
        process.execPath,
        [PROGRAM, ...args],
        { cwd: HOME, env: { HOME } },
        (error, out, err) => resolve([error?.code ?? 0, out + err]),
      ),
    );
    assert.equal(code, status, `busbar ${args.join(' ')}\n${text}`);
    return text;
  };
}

const find = (pattern: RegExp, text: string): string =>
  pattern.exec(text)?.[1] ?? assert.fail(text);

/** Types a word that is no command, and then runs the first suggestion. */
async function follow(shell: Shell, word: string, ...args: readonly string[]): Promise<string> {
  const suggested = find(/^ {2}busbar (.+?) {2}/m, await shell([word, ...args], 2));
  return shell([...suggested.split(' '), ...args]);
}

/** The home is that of member M1, "Number 1". The neighbour is called Shed, and ends stopped. */
export async function tryEverydayTasks(
  computers: Readonly<Record<'centre' | 'home' | 'neighbour', TestLauncher>>,
): Promise<void> {
  const operator = openShell(computers.centre);
  const household = openShell(computers.home);
  const neighbour = openShell(computers.neighbour);
  assert.match(await follow(household, 'join', '--help'), /^Usage: busbar run .*Ctrl-C/s);
  const credited = await follow(operator, 'credit', 'number 1', '20', '--wait');
  const account = find(/^account (bb1\w+) \(Number 1\)$/m, credited);
  const balance = new RegExp(`^account +${account}\navailable +20 EUR$`, 'm');
  await until('the home shows the credit', async () => balance.test(await household(['balance'])));
  assert.ok((await household(['home', 'status'])).includes(account));
  assert.match(await follow(household, 'topup', '50'), /^Pay +50 EUR$.*^reference +RF/ms);
  assert.match(await follow(household, 'prices'), /EUR per kWh.* 0\.18 +0\.3 +0\.08 /s);
  const centre = find(/(bb1\w+)/, await follow(neighbour, 'validators'));
  const sent = await household(['send', centre, '2,50']);
  assert.match(sent, /^sum 2\.5 EUR$/m);
  assert.match(await household(['send', '5', centre], 2), /recipient comes first/);
  assert.match(await household(['withdraw', '5'], 2), /busbar home payout/);
  const [id, height] = [find(/^final +(\w+)/, sent), find(/in block (\d+)/, sent)];
  assert.match(await household(['send', 'Number 2', '1'], 1), /Ask .* busbar balance/);
  assert.match(await follow(household, 'payout', '5'), /^final /);
  assert.match(await operator(['balance', 'M1']), /\(Number 1\)\navailable +12\.5 EUR/);
  assert.match(await operator(['block', height]), new RegExp(`${id} +transfer .*Number 1`));
  assert.match(await household(['block', height]), new RegExp(`^block +${height}\n`));
  assert.match(await household(['tx', id]), /^status +final.* -2\.5 EUR/s);
  assert.match(await operator(['account', 'show', 'Shed']), / full .*\nmachine +Shed/);
  assert.match(await operator(['points', 'issue', 'Shed', '1'], 1), /not a member's name/);
  assert.match(await household(['points', 'issue', account, '1'], 2), /only the centre/);
  assert.match(await operator(['send', 'M1', '100'], 1), /busbar points issue/);
  assert.match(await operator(['rpc', 'ledger_setCash', 'cents=1.5'], 2), /cents: .* In cents/);
  assert.match(await neighbour(['stop'], 2), /press Ctrl-C/);
  assert.equal(await computers.neighbour.stop('SIGINT'), 0);
  assert.match(await neighbour(['block'], 1), /RPC_UNREACHABLE.*busbar run/s);
}
