// Which neighbours hold a recovery copy, by what each last told the centre.
import { loadOptions } from '../../../node/src/config.js';
import {
  type HolderRecord,
  type OwnCopy,
  openCopyFiles,
} from '../../../node/src/registerCopy/files.js';
import { listMachines } from '../neighbours/machines.js';
import { locateRegister } from '../register/database.js';
import { findErasures } from '../register/erasureList.js';
import type { Office } from '../register/office.js';
import { findRecoveryKey } from './code.js';

export interface Holder {
  readonly name: string;
  /** `older`: the centre has a newer copy. `none` includes nodes of earlier releases. */
  readonly state: 'current' | 'older' | 'none' | 'noRoom' | 'declined';
  /** When the copy that it holds was made. */
  readonly madeMs: number | undefined;
  /** Whether its copy still has a member who has been erased. */
  readonly hasErased: boolean;
  /** Copies from before a restore of the centre. */
  readonly formerCopies: number;
}

export interface RecoveryStatus {
  /** Undefined without a recovery code. */
  readonly codeMadeMs: number | undefined;
  readonly failure: OwnCopy['failure'];
  readonly holders: readonly Holder[];
}

function findState(record: HolderRecord | undefined, own: OwnCopy): Holder['state'] {
  if (record?.state === 'noRoom' || record?.state === 'declined') return record.state;
  if (!record?.held?.pieces || record.state === 'incomplete') return 'none';
  return record.held.id === own.id && own.failure === undefined ? 'current' : 'older';
}

export async function readRecoveryStatus(office: Office): Promise<RecoveryStatus> {
  const { register, client, config } = office;
  const files = openCopyFiles(loadOptions(config).dataDir);
  const [own, records] = [files.own.read(), files.holders.read()];
  const erasures = findErasures(locateRegister(register.dir).erasures).length;
  const holders: Holder[] = [];
  for (const { name, account, isOwn } of await listMachines(office)) {
    if (isOwn) continue;
    const record = records[(await client.call('account_get', { account })).publicKey ?? ''];
    const held = record?.held?.pieces ? record.held : undefined;
    holders.push({
      name,
      state: findState(record, own),
      madeMs: held?.madeMs,
      hasErased: held !== undefined && held.erasures < erasures,
      formerCopies: record?.formerCopies ?? 0,
    });
  }
  return { codeMadeMs: findRecoveryKey(register)?.madeMs, failure: own.failure, holders };
}

/** The whole copies that machines had when they were last heard. */
export function listHeldCopies(config: string): { readonly madeMs: number }[] {
  const records = Object.values(openCopyFiles(loadOptions(config).dataDir).holders.read());
  return records.flatMap(({ held, state }) => (held?.pieces && state !== 'incomplete' ? held : []));
}

/** The machines, removed ones included, that had any copy when they were last heard. */
export function countHolders(config: string): number {
  const records = Object.values(openCopyFiles(loadOptions(config).dataDir).holders.read());
  return records.filter(({ held, formerCopies }) => held?.pieces || formerCopies > 0).length;
}
