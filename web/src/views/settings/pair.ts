// Trades the code that a home shows for a token of this phone alone. The home's door for phones
// answers at /pair (home/src/phones/door.ts).
import { Refused } from '../../source/call.js';
import { changeSession, phoneCode, type Session } from '../../source/session.js';
import { findOut, whoTrouble } from '../../source/who.js';

interface Answer {
  readonly result?: Session;
  readonly error?: { readonly code: string; readonly message: string };
}

async function post(code: string, name: string): Promise<Answer> {
  try {
    const response = await fetch('pair', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ code, name }),
    });
    return (await response.json()) as Answer;
  } catch {
    throw new Refused('AWAY', 'no response');
  }
}

/** Throws Refused: PHONE_CODE, AWAY. */
export async function pair(code: string, name: string): Promise<void> {
  const { result, error } = await post(code, name);
  if (result === undefined)
    throw new Refused(
      error?.code ?? 'RPC_FAULT',
      error?.message ?? 'the response did not come from a home program',
    );
  changeSession(result);
  phoneCode.value = '';
  whoTrouble.value = undefined;
  await findOut();
}
