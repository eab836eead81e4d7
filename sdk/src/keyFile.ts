// Opens a key file with the code that the web UI uses for it.
import { signerOf } from '../../client/src/sending/transactions.js';
import { openForm, readForm } from '../../client/src/keyFile.js';
import { ProtocolError } from './errors.js';
import type { Signer } from './types.js';

/** `content` is that of a home's or a command's key file. Throws KEY_FILE. */
export async function openKeyFile(
  content: string | Uint8Array,
  { password }: { readonly password?: string | undefined } = {},
): Promise<Signer> {
  const text = typeof content === 'string' ? content : new TextDecoder().decode(content);
  if (!text.trimStart().startsWith('{'))
    throw new ProtocolError('KEY_FILE', "not a key file: pass the file's content, not its path");
  const form = readForm(text);
  if (form.version !== 'plain' && password === undefined)
    throw new ProtocolError('KEY_FILE', 'the key is encrypted: pass { password }');
  return signerOf(await openForm(form, password ?? ''));
}
