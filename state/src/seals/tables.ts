// Kinds 235 to 237 and 239 of the state: seals, signed audits and fees (settlement 13).
import { bool, list, optional, record, u32, type ValueOf } from '../../../core/src/codec/codec.js';
import { feeRate, MAX_KEPT_FEE_RATES } from '../../../core/src/feeList.js';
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

const publishedRate = record('published rate', {
  rate: feeRate,
  publishedMs: chainMs,
  withdrawnMs: optional(chainMs),
  /** It was published before the first seal of this rules version. */
  isInitial: bool,
});
export type PublishedRate = ValueOf<typeof publishedRate>;

export const FEE_LIST = single(
  { kind: 239, broughtBy: 9, visibility: 'public' },
  'fee list',
  record('fee list', { hasSeal: bool, rates: list(publishedRate, MAX_KEPT_FEE_RATES) }),
  'The rates of fees, in force and withdrawn, oldest first (settlement 13.4).',
);

export const SEAL_TABLES = [SEALS, SEAL_COUNT, AUDITS, FEE_LIST] as const;
