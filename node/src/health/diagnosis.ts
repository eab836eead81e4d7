// Reduces what `why` has found to one state with one cause. A fault that can stop blocks comes
// first, then the lack of peers or validators, then any other fault. What only follows from the
// cause is left out, so that one outage is one message.
import { formatCount } from '../../../core/src/plural.js';
import { quorumOf } from '../../../core/src/validators.js';
import type { Cause, Diagnosis } from '../../../rpc/src/methods/diagnosisForm.js';
import { explainAbsentees } from './absentees.js';
import type { Absentee, Trouble } from './standing.js';

export interface Findings {
  readonly trouble: Trouble | undefined;
  readonly validators: readonly Pick<Absentee, 'name' | 'isOwn'>[];
  readonly absent: readonly Absentee[];
  /** Of this node, its configuration and the markets. */
  readonly faults: readonly Cause[];
  /** How the lack of blocks shows: `peers`, `behind`, `still` and `centre`. */
  readonly symptoms: readonly Cause[];
  readonly notices: readonly Cause[];
  readonly blockTime: bigint;
}

const STOPS_BLOCKS: ReadonlySet<string> = new Set([
  ...['WRONG_CHAIN', 'NOT_ADMITTED', 'SIGN_STATE', 'KEY_IN_USE', 'STORE_DAMAGED', 'SAFETY_ALARM'],
  ...['CLOCK_OFF', 'CLOCK_UNCONFIRMED', 'CHAIN_AHEAD', 'UNKNOWN_VERSION', 'OWN_FAULT'],
  ...['STEP_SUCCEEDS', 'HISTORY_PRUNED'],
]);

const STILL_REMEDY = 'No validator is known to be missing: run busbar why on the other machines';

/** A peer's wrong clock is no second fault if a validator gives it as its reason not to vote. */
const isExplainedBy = (absent: readonly Absentee[], { code }: Cause): boolean =>
  code === 'clock' && absent.some(({ reason }) => reason === 'CLOCK_OFF');

function describeMissing({ validators, absent }: Findings, tolerated: number): Cause {
  const needed = `${quorumOf(validators.length)} of ${formatCount(validators.length, 'validator')}`;
  const margin = `A block needs ${needed}, and ${validators.length - absent.length} can vote`;
  const remedies = explainAbsentees(absent, tolerated < 0).map(({ detail }) => detail);
  return { code: 'missing', detail: [...remedies, margin].join('. ') };
}

function chooseCause(findings: Findings, tolerated: number): Cause | undefined {
  const { trouble, absent, faults, symptoms } = findings;
  const findSymptom = (...codes: string[]) => symptoms.find(({ code }) => codes.includes(code));
  const still = trouble === 'halted' ? findSymptom('still') : undefined;
  return (
    faults.find(({ code }) => STOPS_BLOCKS.has(code)) ??
    findSymptom('peers', 'behind') ??
    (absent.length > 0 ? describeMissing(findings, tolerated) : undefined) ??
    findSymptom('centre') ??
    (still && { ...still, detail: `${still.detail}. ${STILL_REMEDY}` }) ??
    faults[0]
  );
}

function summarise({ trouble, absent }: Findings, tolerated: number): string {
  if (trouble === 'cut off') return 'no block arrives: this node is cut off from the others';
  if (trouble === 'behind') return 'this node is catching up';
  if (trouble === 'halted') return 'no block is being made';
  if (absent.length === 0) return 'blocks are being made';
  const failures = tolerated <= 0 ? 'one more failure' : `${tolerated + 1} more failures`;
  return `blocks are being made, but ${failures} would halt the chain`;
}

const { compare } = new Intl.Collator('en', { numeric: true });
const sortByName = <Named extends { readonly name: string }>(all: readonly Named[]): Named[] =>
  [...all].sort((a, b) => compare(a.name, b.name));

export function diagnose(given: Findings): Diagnosis {
  const findings = {
    ...given,
    validators: sortByName(given.validators),
    absent: sortByName(given.absent),
  };
  const { trouble, validators, faults, notices, blockTime } = findings;
  const isCutOff = trouble === 'cut off';
  const absent = isCutOff ? findings.absent.filter(({ isOwn }) => isOwn) : findings.absent;
  const quorum = quorumOf(validators.length);
  const tolerated = validators.length - absent.length - quorum;
  const cause = chooseCause(findings, tolerated);
  // A fault of this machine must not hide that other validators are missing too.
  const hasHidden = cause?.code !== 'missing' && absent.some(({ isOwn }) => !isOwn);
  const others = [
    ...(hasHidden ? [describeMissing(findings, tolerated)] : []),
    ...faults.filter((fault) => fault !== cause && !isExplainedBy(absent, fault)),
  ];
  return {
    state: trouble ?? (cause === undefined ? 'healthy' : 'degraded'),
    summary: summarise(findings, tolerated),
    cause: cause ?? null,
    others,
    notices: [...notices],
    validators: validators.map(({ name, isOwn }) => {
      const found = absent.find((one) => one.name === name);
      const reason = found?.reason ?? (isCutOff && !isOwn ? 'unknown' : null);
      return { name, isOwn, reason, since: found?.sinceMs ?? null };
    }),
    quorum,
    tolerated: isCutOff ? null : BigInt(tolerated),
    blockTime,
  };
}
