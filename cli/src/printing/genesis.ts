// Prints how many validators and accounts a genesis file has.
import { listOf, readGenesisJson } from '../../../operator/src/genesis/genesisFile.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { formatCount } from '../../../core/src/plural.js';

/** What the file holds by now. */
export function say(file: string, { json }: { readonly json?: boolean }): void {
  const content = readGenesisJson(file);
  const validators = listOf(content, 'validators').length;
  const accounts = listOf(content, 'accounts').length;
  if (json === true) printJson({ file, validators, accounts });
  else
    printLine(
      `${file}: ${formatCount(validators, 'validator')}, ${formatCount(accounts, 'account')}`,
    );
}
