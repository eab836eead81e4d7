// Puts the response codes of EDA's customer processes (ebutilities.at) into words.
import type { Step } from '../../../formats/src/eda/answers.js';
import type { Request } from '../../../formats/src/eda/requests.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';

const CAUSES = {
  unknownPoint: [56],
  notSupplied: [57, 159],
  invalid: [76, 179],
  date: [82],
  concurrent: [86],
  noValues: [94],
  direction: [104],
  registered: [156, 178],
  otherCommunity: [157, 196, 208],
  outside: [158, 185],
  model: [160, 183],
  declined: [172, 203],
  timeout: [173],
  meter: [90, 174, 182, 204],
  communityId: [181],
  optedOut: [184],
  overFull: [188],
  notActive: [55, 177, 180, 187, 189, 197],
} as const;

/** In the receipt of a registration, these warn of an obstacle, and the process goes on. */
const HINTS = { meter: 182, shares: 183 } as const;
const CONSENT_GIVEN = 175;

const findCause = (code: number): keyof typeof CAUSES | undefined =>
  (Object.keys(CAUSES) as (keyof typeof CAUSES)[]).find((cause) =>
    CAUSES[cause].some((one) => one === code),
  );

export const isAlreadyRegistered = (codes: readonly number[]): boolean =>
  codes.some((code) => findCause(code) === 'registered');

/** The message for a consent also reports that the member has declined (172) or is silent (173). */
export const isFalseConsent = (step: Step, codes: readonly number[]): boolean =>
  step === 'consented' && codes.length > 0 && !codes.includes(CONSENT_GIVEN);

export const explainHints = (codes: readonly number[]): Explanation[] =>
  (Object.keys(HINTS) as (keyof typeof HINTS)[])
    .filter((hint) => codes.includes(HINTS[hint]))
    .map((hint) => explain('errors.eda.hint', { hint, code: String(HINTS[hint]) }));

/** Each cause says what to do. */
export function explainRefusal(codes: readonly number[], kind: Request['kind']): Explanation {
  const causes = [...new Set(codes.flatMap((code) => findCause(code) ?? []))];
  const why = (causes.length > 0 ? causes : (['other'] as const)).map((cause) =>
    cause === 'date' && kind !== 'list' && kind !== 'values'
      ? explain('errors.edaRefusals.comingDate', { kind })
      : explain(`errors.edaRefusals.${cause}`),
  );
  return explain('errors.eda.refusal', { why, codes: codes.join(', ') || '–' });
}
