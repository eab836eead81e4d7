// Tells a member how to give their consent, by mail and on their personal page.
import { type Explanation, explain, formatExplanation } from '../../../messages/src/explanation.js';
import { selectLanguage } from '../invoices/issue.js';
import { type NewMail, queueMail } from '../invoices/mailQueue.js';
import { composeBody } from '../mail/body.js';
import type { Attempt } from '../mail/queue.js';
import { fillMailTexts } from '../mail/texts.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findEdaSettings } from '../register/edaTables.js';
import { showMailSettings } from '../register/mailSettings.js';
import { findMember } from '../register/members.js';
import { findHolder, readHolds } from './holds.js';
import { findOpenStep, findStage } from './stage.js';
import { type PointSurvey, surveyPoints } from './survey.js';

export interface ConsentHelp {
  readonly point: string;
  readonly text: Explanation;
  /** The grid operator's page for it, if its answer names one. */
  readonly url: string | undefined;
}

/** Undefined unless the point waits for this member's consent. */
export function findConsentHelp(
  register: Register,
  survey: PointSurvey,
  member: number | undefined,
): ConsentHelp | undefined {
  const [{ point, holds }, step] = [survey, findOpenStep(survey)];
  if (findStage(survey).name !== 'waiting' || findHolder(holds) !== member) return undefined;
  const { partnerId = '' } = findEdaSettings(register) ?? {};
  const values = { point, partnerId, request: step?.requestId ?? 'none' };
  return { point, text: explain('errors.eda.howToConsent', values), url: step?.portalUrl };
}

export const listConsentHelp = (register: Register, member: number): ConsentHelp[] =>
  surveyPoints(register, member).flatMap((one) => findConsentHelp(register, one, member) ?? []);

/** Inside a transaction. Without a mail server, the operator passes the text on. */
export function queueConsentMail(register: Register, point: string): void {
  const member = findHolder(readHolds(register, point));
  if (member !== undefined && showMailSettings(register) !== undefined)
    queueMail(register, { kind: 'consent', member, item: point, isForced: 0 });
}

/** Undefined if the member has consented meanwhile. */
export async function prepareConsentMail(
  register: Register,
  { member: id, item }: NewMail,
): Promise<Attempt | undefined> {
  const [member, community] = [findMember(register, id), readCommunity(register)];
  const help = listConsentHelp(register, id).find(({ point }) => point === item);
  if (!member?.mail || help === undefined) return undefined;
  // The console's server does not need the catalogues of all languages.
  const { errorsMessages } = await import('../../../messages/generated/all/errors.js');
  const { mailMessages } = await import('../../../messages/generated/all/mail.js');
  const [language, { name }] = [selectLanguage(community, member), member];
  const [words, values] = [mailMessages[language], { name, community: community.name, period: '' }];
  const body = composeBody(language, [
    words.greeting({ name }),
    formatExplanation(help.text, errorsMessages[language], 'page'),
    help.url === undefined ? '' : { text: words.consentLink, link: help.url },
    fillMailTexts(register, language, values).closing,
  ]);
  const to = { name, address: member.mail };
  const mail = { to, subject: words.consentSubject(values), pdfs: [], ...body };
  return { begin: () => mail, end: () => undefined };
}
