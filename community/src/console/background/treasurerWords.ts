// Words the mail that tells the treasurer what needs them, in the community's language.
import { spanWritten } from '../../../../bills/src/statement/dates.js';
import { errorsMessages } from '../../../../messages/generated/all/errors.js';
import { mailMessages } from '../../../../messages/generated/all/mail.js';
import type { Language } from '../../../../messages/generated/languages.js';
import {
  type Explanation,
  explain,
  formatExplanation,
} from '../../../../messages/src/explanation.js';
import { fillMessage } from '../../../../messages/src/lookup.js';
import type { ApprovalPreview } from '../../approval/preview.js';
import type { BillingPreview } from '../../billing/preview.js';
import { formatMoney } from '../../invoices/words.js';
import { readCommunity } from '../../register/community.js';
import { readMailSettings } from '../../register/mailSettings.js';
import type { Office } from '../../register/office.js';
import { composeBody } from '../../mail/body.js';
import { isLoopback } from '../../mail/send.js';
import type { Mail } from '../../mail/smtp.js';

type Words = (typeof mailMessages)[Language]['treasurer'];

export interface MonthNews {
  readonly from: string;
  readonly to: string;
  /** Undefined if the run cannot even be computed. */
  readonly preview?: ApprovalPreview;
  /** Why it is not ready. */
  readonly wait?: Explanation;
}

export interface TreasurerNews {
  readonly month: MonthNews | undefined;
  readonly matters: readonly {
    readonly kind: keyof Words['matters'];
    readonly count: number;
    readonly names: readonly string[];
  }[];
  readonly failures: readonly {
    readonly name: string;
    readonly kind: string;
    readonly label: string;
    readonly why: Explanation;
  }[];
}

const MAX_FINDINGS = 10;
const MAX_NAMES = 10;

function toSentence(text: Explanation, language: Language): string {
  const sentence = formatExplanation(text, errorsMessages[language], 'page');
  return sentence.charAt(0).toUpperCase() + sentence.slice(1);
}

function listFindings(billing: BillingPreview, language: Language): string[] {
  const words = mailMessages[language].treasurer;
  const format = (cents: bigint): string => formatMoney(language, cents, billing.currency);
  const { prices = [], amounts = [] } = billing.previous ?? {};
  const kinds: Partial<Record<string, string>> = words.findings;
  return [
    ...billing.questions.map(({ text }) => toSentence(text, language)),
    ...billing.findings.flatMap(({ text }) => (text ? toSentence(text, language) : [])),
    ...prices.map(({ side }) => words.unusualPrice({ side })),
    ...amounts.map(({ name, side, beforeCents, nowCents }) => {
      const change = { side, before: format(beforeCents), now: format(nowCents) };
      return `${name}: ${words.unusualAmount(change)}`;
    }),
    ...billing.findings.flatMap(({ kind, name, point, from, to }) =>
      kinds[kind] ? `${name || point}: ${kinds[kind]} (${spanWritten(language, from, to)})` : [],
    ),
    ...billing.rows.flatMap(({ name, number, warnings }) =>
      warnings.map((warning) => `${name || number}: ${words.warnings[warning]}`),
    ),
    ...(billing.vatQuestions.untaxedProducers.length > 0 || billing.vatQuestions.asksSmallBusiness
      ? [words.vatQuestion]
      : []),
    ...(billing.differences.length > 0 ? [words.differences] : []),
    ...(billing.statement.isDue ? [words.statementDue] : []),
  ];
}

const formatList = (lines: readonly string[]): string =>
  lines.map((line) => `- ${line}`).join('\n');

function describePreview({ billing, statements }: ApprovalPreview, language: Language): string[] {
  const words = mailMessages[language].treasurer;
  const { previous, sums, currency } = billing;
  const describeTotals = (run: Pick<BillingPreview, 'from' | 'to'>, totals: typeof previous) =>
    words.totals({
      span: spanWritten(language, run.from, run.to),
      charges: formatMoney(language, totals?.chargesCents ?? sums.chargesCents, currency),
      credits: formatMoney(language, -(totals?.creditsCents ?? sums.creditsCents), currency),
    });
  const corrections = formatMoney(language, sums.correctionCents, currency);
  const senders = [...new Set(statements.map(({ sender }) => sender))].join(', ');
  const findings = listFindings(billing, language);
  const count = findings.length - MAX_FINDINGS;
  const shown = [...findings.slice(0, MAX_FINDINGS), ...(count > 0 ? [words.more({ count })] : [])];
  return [
    [
      describeTotals(billing, undefined),
      ...(previous ? [describeTotals(previous, previous)] : []),
      ...(sums.correctionCents === 0n ? [] : [words.corrections({ amount: corrections })]),
    ].join('\n'),
    statements.length > 0 ? words.statements({ count: statements.length, senders }) : '',
    findings.length > 0 ? `${words.findingsTitle}\n${formatList(shown)}` : words.noFindings,
  ];
}

/** A whole calendar month goes by its name. */
function nameSpan({ from, to }: MonthNews, language: Language): string {
  const isMonth = from === `${to.slice(0, -2)}01`;
  const format = new Intl.DateTimeFormat(language, {
    month: 'long',
    year: 'numeric',
    timeZone: 'UTC',
  });
  return isMonth ? format.format(new Date(to)) : spanWritten(language, from, to);
}

export function composeTreasurerMail(
  { register, publicUrl }: Pick<Office, 'register' | 'publicUrl'>,
  { month, matters, failures }: TreasurerNews,
): Mail {
  const { language, name: community } = readCommunity(register);
  const { treasurer: address = '', consoleUrl } = readMailSettings(register);
  const words = mailMessages[language].treasurer;
  const url = (isLoopback(publicUrl) && consoleUrl) || `${publicUrl}console/`;
  const span = month && nameSpan(month, language);
  const headline = span && (month.wait ? words.late({ span }) : words.ready({ span }));
  const lines = [
    ...failures.map(({ kind, label, why }) =>
      toSentence(
        explain('errors.jobs.failing', {
          title: explain('errors.jobs.title', { kind, label }),
          why,
        }),
        language,
      ),
    ),
    ...matters.map(({ kind, count, names }) => {
      const text = fillMessage(words.matters[kind], { n: count });
      return names.length > 0 ? `${text} (${names.slice(0, MAX_NAMES).join(', ')})` : text;
    }),
  ];
  const body = composeBody(language, [
    headline ? { strong: headline } : '',
    month?.wait ? toSentence(month.wait, language) : '',
    ...(month?.preview ? describePreview(month.preview, language) : []),
    month ? { text: words.approve, link: `${url}#/billing/approve` } : '',
    lines.length > 0 ? `${words.mattersTitle}\n${formatList(lines)}` : '',
    lines.length > 0 ? { text: words.open, link: url } : '',
  ]);
  const subject = `${community}: ${headline ?? words.subject}`;
  return { to: { name: '', address }, subject, pdfs: [], ...body };
}
