// A register with members and documents, and the statements that a bank would send about them.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { composeIBAN } from 'ibantools';
import { importStatement } from '../src/bank/importStatement.js';
import type { Homes } from '../src/bank/match.js';
import type { MappingDraft } from '../../formats/src/bank/mapping.js';
import { createReference } from '../../formats/src/bank/reference.js';
import { findDocument, saveDocument } from '../src/invoices/documents.js';
import type { BillingDocument } from '../../bills/src/document/model.js';
import { releaseHeld } from '../src/invoices/held.js';
import { writeCommunity } from '../src/register/community.js';
import type { Register } from '../src/register/database.js';
import { addMember, type Member, type MemberDetails } from '../src/register/members.js';
import { openRegister } from '../src/office/openRegister.js';
import { wrap } from './mockBank.js';
import { COMMUNITY, createDocument, createLine, MEMBER } from './printables.js';

export { listTexts } from './mockBank.js';

export const createIban = (n: number): string =>
  composeIBAN({ countryCode: 'AT', bban: `32000${String(n).padStart(11, '0')}` }) as string;

export interface Detail {
  readonly amount?: string;
  readonly endToEndId?: string;
  readonly text?: string;
  readonly name?: string;
  readonly iban?: string;
  readonly returnCode?: string;
}

export interface BankEntry extends Detail {
  /** With a minus for a debit entry. */
  readonly amount: string;
  readonly id?: string;
  readonly date?: string;
  readonly status?: string;
  readonly currency?: string;
  readonly batchId?: string;
  readonly isReversal?: boolean;
  readonly details?: readonly Detail[];
}

function writeAmount(amount: string | undefined, currency = 'EUR'): string {
  if (amount === undefined) return '';
  const direction = wrap('CdtDbtInd', amount.startsWith('-') ? 'DBIT' : 'CRDT');
  return `<Amt Ccy="${currency}">${amount.replace('-', '')}</Amt>${direction}`;
}

function writeDetail({ amount, endToEndId, text, name, iban, returnCode }: Detail): string {
  const escaped = name?.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return wrap(
    'TxDtls',
    wrap('Refs/EndToEndId', endToEndId ?? 'NOTPROVIDED') +
      writeAmount(amount) +
      wrap('RltdPties', wrap('Dbtr/Pty/Nm', escaped) + wrap('DbtrAcct/Id/IBAN', iban)) +
      wrap('RmtInf/Ustrd', text) +
      wrap('RtrInf/Rsn/Cd', returnCode),
  );
}

function writeEntry({ amount, details, ...entry }: BankEntry): string {
  return wrap(
    'Ntry',
    writeAmount(amount, entry.currency) +
      wrap('RvslInd', entry.isReversal ? 'true' : '') +
      wrap('Sts/Cd', entry.status ?? 'BOOK') +
      wrap('BookgDt/Dt', entry.date ?? '2025-05-19') +
      wrap('AcctSvcrRef', entry.id) +
      wrap(
        'NtryDtls',
        wrap('Btch/PmtInfId', entry.batchId) + (details ?? [entry]).map(writeDetail).join(''),
      ),
  );
}

export function writeCamt(
  entries: readonly BankEntry[],
  kind = '053',
  iban = COMMUNITY.iban,
): string {
  const path = kind === '053' ? 'BkToCstmrStmt/Stmt' : 'BkToCstmrDbtCdtNtfctn/Ntfctn';
  const body = wrap(path, wrap('Acct/Id/IBAN', iban) + entries.map(writeEntry).join('\n'));
  return `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.${kind}.001.08">${body}</Document>`;
}

export const addPayer = (register: Register, n: number, details: Partial<MemberDetails> = {}) =>
  addMember(register, {
    name: `Member ${n}`,
    iban: createIban(n),
    mandate: `MANDATE-${n}`,
    mandateDate: '2025-01-09',
    ...details,
  });

export function addDocument(
  register: Register,
  member: Member,
  { cents, ...changes }: Partial<BillingDocument> & { readonly number: string; cents: bigint },
): string {
  const { name, number, iban, mandate, mandateDate } = member;
  const reference = createReference(changes.number);
  const means = cents < 0n ? 'payout' : mandate && iban ? 'debit' : 'transfer';
  const document = createDocument({
    date: '2025-05-05',
    dueDate: '2025-05-19',
    side: cents < 0n ? 'credits' : 'charges',
    member: { ...MEMBER, name, number, iban },
    lines: [createLine({ netCents: cents, vatCategory: 'O', vatPpm: 0n })],
    payment: { means, reference, mandate, mandateDate },
    ...changes,
  });
  register.transact(() => saveDocument(register, member.id, document));
  releaseHeld(register);
  return reference;
}

export class BankAccount {
  readonly register: Register;
  nowMs = Date.parse('2025-05-05T10:00:00Z');
  homes: Homes = new Map();

  constructor(t: TestContext) {
    const dir = mkdtempSync(join(tmpdir(), 'busbar-bank-'));
    this.register = openRegister(dir, { create: true, now: () => this.nowMs });
    writeCommunity(this.register, { ...COMMUNITY, zone: 'Europe/Vienna' });
    t.after(() => {
      this.register.close();
      rmSync(dir, { recursive: true, force: true });
    });
  }

  /** A new member with the document 1-000N. */
  bill(n: number, cents: bigint, details: Partial<MemberDetails> = {}) {
    const member = addPayer(this.register, n, details);
    const number = `1-${String(n).padStart(4, '0')}`;
    return { member, number, reference: addDocument(this.register, member, { number, cents }) };
  }

  /** Returns the counts that are not zero. Statements are read in June. */
  readFile(content: string | Uint8Array, mapping?: MappingDraft): Record<string, number> {
    this.nowMs = Math.max(this.nowMs, Date.parse('2025-06-20T10:00:00Z'));
    const file = join(this.register.dir, 'statement');
    writeFileSync(file, content);
    const { counts } = importStatement(this.register, {
      file,
      mapping,
      currency: 'EUR',
      homes: this.homes,
    });
    return Object.fromEntries(Object.entries(counts).filter(([, count]) => count > 0));
  }

  read(entries: readonly BankEntry[], kind = '053'): Record<string, number> {
    return this.readFile(writeCamt(entries, kind));
  }

  /** What is open of each document. */
  listOpen(...numbers: readonly string[]): (bigint | undefined)[] {
    return numbers.map((number) => findDocument(this.register, number)?.openCents);
  }
}
