// What an import asks before it stores a file, and the answers (docs/operators/importing.md).
import type { Curve } from '../../../formats/src/intervals/curve.js';
import type { SeriesTotal } from '../../../formats/src/intervals/totals.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { MAX_LISTED_FINDINGS } from '../register/limits.js';

const DOUBT_KINDS = ['unit', 'direction', 'quantity', 'column', 'stamps', 'sheet'] as const;

/** Those that `accept` can settle. Accepted values from the future are left out. */
export const ACCEPTABLE_KINDS = [...DOUBT_KINDS, 'jump', 'night', 'pointNumber', 'future'] as const;
export const QUESTION_KINDS = [...ACCEPTABLE_KINDS, 'point', 'spread'] as const;

export type QuestionKind = (typeof QUESTION_KINDS)[number];

/** Whether it is the reader that is in doubt, so that a mapping settles the question. */
export const isDoubt = (kind: QuestionKind): boolean => DOUBT_KINDS.some((one) => one === kind);

export interface ImportQuestion {
  readonly kind: QuestionKind;
  readonly why: Explanation;
  /** Alternatives that would settle it, each ready for a shell. */
  readonly options: readonly string[];
}

export interface Finding extends ImportQuestion {
  /** It stops no import. */
  readonly isNote?: boolean;
}

export interface ImportAnswers {
  /** The kinds of question that the operator has seen and accepts. */
  readonly accept?: readonly QuestionKind[] | undefined;
  readonly future?: 'omit' | 'keep' | undefined;
  /** Either answer is remembered for the file's format or profile. */
  readonly spread?: boolean | undefined;
}

/** Nothing of it was stored. */
export interface QuestionedFile {
  readonly name: string;
  readonly format: string;
  readonly profile: string | undefined;
  /** Whether a mapping says how to read it. */
  readonly isTable: boolean;
  readonly questions: readonly ImportQuestion[];
  readonly totals: readonly SeriesTotal[];
  /** Only of a preview. `leftOut` names the columns and rows that are not read. */
  readonly preview?: {
    readonly curve: Curve | undefined;
    readonly leftOut: readonly Explanation[];
  };
}

/** A wrong unit affects every point of a file, and there may be thousands. */
function shortenList(findings: readonly Finding[]): Finding[] {
  return QUESTION_KINDS.flatMap((kind) => {
    const all = findings.filter((finding) => finding.kind === kind);
    const [next, count] = [all[MAX_LISTED_FINDINGS], all.length - MAX_LISTED_FINDINGS];
    if (next === undefined) return all;
    const why = explain('errors.meterImport.moreFindings', { count });
    return [...all.slice(0, MAX_LISTED_FINDINGS), { ...next, why }];
  });
}

export function sortFindings(
  findings: readonly Finding[],
  accept: readonly QuestionKind[] = [],
): { questions: ImportQuestion[]; notes: Explanation[] } {
  const accepted = ACCEPTABLE_KINDS.filter((kind) => accept.includes(kind));
  const isOpen = ({ kind, isNote }: Finding): boolean =>
    isNote !== true && !accepted.some((one) => one === kind);
  const open = shortenList(findings.filter(isOpen));
  return {
    questions: open.map(({ kind, why, options }) => ({ kind, why, options })),
    notes: shortenList(findings.filter((finding) => !isOpen(finding))).map(({ why }) => why),
  };
}
