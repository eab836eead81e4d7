// Kinds 235 to 237 of the state: seals of documents, and signed audits (settlement 13).
import { list, record, u32, type ValueOf } from '../../../core/src/codec/codec.js';
import { account, chainMs, hash, role } from '../../../core/src/fields.js';
import { MAX_AUDITORS } from '../../../core/src/limits.js';
import { AUDIT_FIELDS } from '../../../core/src/seals.js';
import { keyOf, single, table } from '../table.js';

export const SEALS = table({
  kind: 235,
  broughtBy: 7,
  visibility: 'public',
  key: keyOf({ root: hash }),
  value: record('seal', { number: u32, count: u32, sealedMs: chainMs }),
  about: 'key: Merkle root. A seal of issued documents, and how many it holds (settlement 13.1).',
});

export const SEAL_COUNT = single(
  { kind: 236, broughtBy: 7, visibility: 'public' },
  'seal count',
  record('seal count', { seals: u32 }),
  'How many seals there are. They are numbered from 1.',
);

const audit = record('audit', { auditor: account, role, ...AUDIT_FIELDS, signedMs: chainMs });
export type SignedAudit = ValueOf<typeof audit>;

export const AUDITS = single(
  { kind: 237, broughtBy: 7, visibility: 'public' },
  'audits',
  record('audits', { audits: list(audit, MAX_AUDITORS) }),
  'The newest audit that each auditor has signed, oldest first (settlement 13.2).',
);

export const SEAL_TABLES = [SEALS, SEAL_COUNT, AUDITS] as const;
