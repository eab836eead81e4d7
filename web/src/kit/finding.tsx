// What a home's finding proves, for the verifier, the web UI and the console.
import type { JSX } from 'preact';
import { written } from '../../../bills/src/statement/numbers.js';
import { SUBJECTS } from '../../../client/src/audit/difference.js';
import type {
  FindingVerdict,
  ShownDifference,
  ShownDifferences,
} from '../../../client/src/verify/findingVerdict.js';
import { magnitude } from '../../../core/src/amount.js';
import { MONEY_MORE, printMinimal } from '../../../core/src/decimal.js';
import { findingPart } from '../../../messages/generated/finding.js';
import { recoveryPart } from '../../../messages/generated/recovery.js';
import { bindPart, language, selectWords } from '../show/language.js';
import { time, WH_DECIMALS } from '../show/numbers.js';

export const findingWords = bindPart(findingPart);
const subjects = selectWords(recoveryPart, 'subjects');

const MAX_LISTED = 10;
/** A date holds no later time, and a file may name any. */
const MAX_DATE_MS = 8.64e15;
const WHEN = {
  year: 'numeric',
  month: 'short',
  day: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
  timeZoneName: 'short',
} as const;

/** With every digit, because a bill can be wrong by less than a cent. */
function formatFigure(figure: bigint, { subject }: ShownDifference, all: ShownDifferences): string {
  const { currency, priceDecimals } = all;
  const [decimals, least, unit] = (
    {
      count: [0, 0, ''],
      energy: [WH_DECIMALS, 0, '\u00a0kWh'],
      money: [priceDecimals + MONEY_MORE, 2, `\u00a0${currency}`],
      price: [priceDecimals, 2, `\u00a0${currency}/kWh`],
    } as const
  )[SUBJECTS[subject]];
  const text = printMinimal(figure, decimals);
  return written(text, Math.max(least, text.split('.')[1]?.length ?? 0), language.value) + unit;
}

function describeDifference(one: ShownDifference, all: ShownDifferences): string {
  const { startMs = Number.NaN } = one;
  const [expected, found] = [BigInt(one.expected), BigInt(one.found)];
  const name = subjects()[one.subject];
  return findingWords()[one.isLimit ? 'beyondLimit' : 'differs']({
    what:
      Math.abs(startMs) <= MAX_DATE_MS
        ? findingWords().inPeriod({ name, start: time(startMs, WHEN) })
        : name,
    found: formatFigure(found, one, all),
    expected: formatFigure(expected, one, all),
    gap: formatFigure(magnitude(found - expected), one, all),
  });
}

export function DifferenceList({ shown }: { readonly shown: ShownDifferences }): JSX.Element {
  const { differences } = shown;
  return (
    <ul>
      {differences.slice(0, MAX_LISTED).map((one) => (
        <li key={JSON.stringify(one)} class="field">
          {describeDifference(one, shown)} {one.isByOwnNotes && findingWords().byOwnNotes}
        </li>
      ))}
      {differences.length > MAX_LISTED && (
        <li class="field">{findingWords().more({ count: differences.length - MAX_LISTED })}</li>
      )}
    </ul>
  );
}

/** What follows the verdict's title, `findingWords().titles[verdict.status]`. */
export function FindingDetails({ verdict }: { readonly verdict: FindingVerdict }): JSX.Element {
  const say = findingWords();
  if (!('height' in verdict)) return <p class="field">{say.refused[verdict.status]}</p>;
  const { status, height, account = '', hasFormerValidators } = verdict;
  return (
    <>
      <p class="field">{say.proved[status]({ height })}</p>
      {account !== '' && <p class="small quiet">{say.account({ account })}</p>}
      <DifferenceList shown={verdict} />
      {hasFormerValidators && <p class="field">{say.formerValidators}</p>}
    </>
  );
}
