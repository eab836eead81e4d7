// What a command does that only sends a transaction. Its schema (`BODIES`) says which fields there
// are; each is typed as the argument or option of its name, less the unit: `importWh` is --import
// in kWh. Commands that ask the chain or judge their input before they sign are written by hand.
import type { Command } from 'commander';
import { BODIES, type BodyOf, type TxKind } from '../../core/src/tx.js';
import { energyIn, idOf, moneyIn, wholeOf } from '../../operator/src/arguments.js';
import {
  type Actor,
  type NewTx,
  openActor,
  type SubmitOptions,
} from '../../operator/src/signing/submit.js';
import { resolveAccount, resolveMeterAccount } from './accounts/resolve.js';
import { submitAndPrint } from './printing/submit.js';

/** Arguments and options by their names. */
export type Typed = Readonly<Record<string, string>>;
type Reader<T> = (typed: Typed, actor: Actor) => T | Promise<T>;

interface Sending<K extends TxKind> {
  /** Finds who signs. */
  readonly open?: typeof openActor;
  /** Fields that are not typed as their names say. */
  readonly read?: { readonly [F in keyof BodyOf<K>]?: Reader<BodyOf<K>[F]> };
  /** Sends and prints in place of `submitAndPrint`. */
  readonly submit?: (actor: Actor, tx: NewTx<K>, options: SubmitOptions) => Promise<unknown>;
  /** What is printed beside the id. */
  readonly about?: (typed: Typed, body: BodyOf<K>) => Typed;
}

function byName(field: string, typed: Typed, { scale }: Actor): unknown {
  const name = field.replace(/(Wh|Ms)$/, '');
  // So a command without --market sends what belongs to no market.
  const text = typed[name] ?? '';
  if (field.endsWith('Wh')) return energyIn(text, name);
  if (field.endsWith('Ms') || field === 'period' || field === 'serial') return wholeOf(text, name);
  if (field === 'amount') return moneyIn(text, scale, name);
  if (field === 'account') return resolveAccount(text, typed);
  if (field === 'meter') return resolveMeterAccount(text, typed);
  return field === 'offer' ? idOf(text) : text;
}

/** The action of a command. Of several mistakes it tells that of the first field. */
export function sends<K extends TxKind>(kind: K, sending: Sending<K> = {}) {
  const { open = openActor, submit = submitAndPrint, about } = sending;
  const read = (sending.read ?? {}) as Readonly<Record<string, Reader<unknown>>>;
  return async function (this: Command): Promise<void> {
    const options = this.opts();
    const named = this.registeredArguments.map((one, i) => [one.name(), this.args[i]]);
    const typed: Typed = { ...options, ...Object.fromEntries(named) };
    const actor = await open(options);
    const fields: Record<string, unknown> = {};
    for (const field of Object.keys(BODIES[kind].parts ?? {}))
      fields[field] = await (read[field] ? read[field](typed, actor) : byName(field, typed, actor));
    const body = fields as BodyOf<K>;
    await submit(actor, { kind, body, about: about?.(typed, body) }, options);
  };
}
