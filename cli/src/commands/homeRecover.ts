// `busbar home recover`: restores a home from its recovery file (home/src/recovery).
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { MAX_RECOVERY_FILE_BYTES } from '../../../core/src/limits.js';
import { readText } from '../../../formats/src/files/read.js';
import { hasKeys } from '../../../home/src/folder/keys.js';
import { needsPassphrase } from '../../../home/src/recovery/file.js';
import type { Recovered } from '../../../home/src/recovery/recover.js';
import {
  findHomePassword,
  firstLineOf,
  type KeyOptions,
} from '../../../operator/src/keys/keystore.js';
import { askSecret } from '../../../platform/src/askLine.js';
import { type JsonOption, printJson, printLine } from '../../../platform/src/print.js';
import { withPassword } from '../options/signing.js';
import { findChosenPassword, formatStartAdvice } from './homeJoin.js';

interface RecoverOptions extends KeyOptions, JsonOption {
  readonly dir: string;
  readonly passphraseFile?: string;
}

const SET_UP_AGAIN = 'set up your meter, devices and alerts again, in the web UI under Settings.';
const SETTINGS_LINES: Readonly<Record<Recovered['settings'], string>> = {
  restored:
    'Its settings were restored too. Pair your phones and create tokens for programs again.',
  absent: `The recovery file has no settings: ${SET_UP_AGAIN}`,
  damaged: `The settings in the recovery file cannot be read: ${SET_UP_AGAIN}`,
};

export function registerRecover(home: Command): void {
  withPassword(home.command('recover'))
    .description("restore a home's keys and settings from its recovery file")
    .argument('<file>', 'recovery file')
    .option('--dir <dir>', 'directory of the home', 'home')
    .option('--passphrase-file <file>', "file with the home's passphrase; default: ask for it")
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', '\nExample:\n  $ busbar home recover home-recovery-1a2b3c.txt')
    .action(recover);
}

async function findPassphrase(text: string, options: RecoverOptions): Promise<string | undefined> {
  if (options.passphraseFile !== undefined) return firstLineOf(options.passphraseFile);
  if (!needsPassphrase(text) || !process.stdin.isTTY) return undefined;
  return askSecret('Passphrase of the recovery file: ');
}

async function recover(file: string, options: RecoverOptions): Promise<void> {
  const dir = resolve(options.dir);
  const text = readText(file, MAX_RECOVERY_FILE_BYTES);
  const passphrase = await findPassphrase(text, options);
  const password = hasKeys(dir)
    ? findHomePassword(dir, options)
    : await findChosenPassword(options);
  const { recoverHome } = await import('../../../home/src/recovery/recover.js');
  const { account, settings } = await recoverHome({ dir, text, file, passphrase, password });
  if (options.json === true) return printJson({ account, dir, settings });
  printLine(`The keys of account ${account} were restored.`);
  printLine(SETTINGS_LINES[settings]);
  printLine('Run this home on one computer only: two programs with the same key lose their bonds.');
  printLine(
    'Stop the old home program first, and make sure that it cannot restart after a power cut.',
  );
  printLine(formatStartAdvice(options.dir));
}
