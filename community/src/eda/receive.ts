// Takes a grid operator's messages from the inbox, and matches them with requests and points.
import { findLocalDay } from '../../../bills/src/calendar.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { DAY_MS } from '../../../core/src/time.js';
import {
  type Answer,
  type Head,
  type NamedPoint,
  readAnswer,
  readHead,
  readSendError,
  SEND_ERROR,
} from '../../../formats/src/eda/answers.js';
import { EDA_ZONE, isKnownMessage, VERSIONS } from '../../../formats/src/eda/versions.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { MessageReader } from '../inbox/importDelivered.js';
import type { Register } from '../register/database.js';
import { computeTag, type EdaSettings, LISTS_META, readLists } from '../register/edaTables.js';
import { namesErasedPoint } from '../register/inboxTables.js';
import { recordFact } from './applyAnswers.js';
import { queueConsentMail } from './consentMail.js';
import { createPeriod, type Fact } from './facts.js';
import { readHolds } from './holds.js';
import { MAX_END_DAYS } from './limits.js';
import { explainRefusal, isFalseConsent } from './refusals.js';
import { findConversation, parseConversationId, settleRequest } from './requestTable.js';
import { PPM_PER_PERCENT } from './spans.js';
import { readEdaSettings } from './survey.js';

type Asked = ReturnType<typeof parseConversationId>;
type Received = Answer & { readonly createdMs: number };

const refuse = (why: Explanation): ExplainedError => new ExplainedError('CHECK_FAILED', why);

const isErased = (register: Register, point: string): boolean =>
  namesErasedPoint(register, point) && readHolds(register, point).length === 0;

/** Undefined if the answer changes nothing about the point. */
function createFact(
  answer: Received,
  named: NamedPoint | undefined,
  asked: Asked,
): Fact | undefined {
  const { kind, step, requestId, portalUrl, createdMs } = answer;
  const base = { message: answer.messageId, createdMs };
  if (kind === 'register' && step !== 'accepted' && step !== 'revoked')
    return { ...base, type: step, codes: named?.codes ?? answer.codes, requestId, portalUrl };
  if (step === 'refused') return undefined;
  if (kind === 'factor' && asked !== undefined)
    return { ...base, type: 'factor', day: asked.day, factorPpm: asked.percent * PPM_PER_PERCENT };
  const day = answer.lastDay ?? asked?.day;
  if (kind === 'end' && day !== undefined)
    return { ...base, type: 'ended', day, consent: named?.consent, isRevoked: step === 'revoked' };
  const listed = named?.periods.toSorted((a, b) => a.firstDay - b.firstDay).at(-1);
  if (kind !== 'register' || named === undefined || listed === undefined) return undefined;
  const period = createPeriod(listed, named.consent);
  return { ...base, type: 'registered', point: named.point, period };
}

function recordList(register: Register, operator: string, answer: Received, asked: Asked): void {
  const { createdMs, communityType, model } = answer;
  const lists = readLists(register);
  if (createdMs < (lists[operator]?.createdMs ?? 0)) return;
  const day = asked?.day ?? findLocalDay(EDA_ZONE, createdMs);
  // An erased member's point is kept only while it still has to be ended.
  const points = answer.points.filter(
    ({ point, periods }) =>
      periods.some(({ lastDay }) => lastDay === undefined) || !isErased(register, point),
  );
  const list = { createdMs, day, communityType, model, points };
  register.writeMeta(LISTS_META, { ...lists, [operator]: list });
}

function recordAnswer(
  register: Register,
  { partnerId }: EdaSettings,
  sender: string,
  answer: Received,
): void {
  const { kind, step, codes, points } = answer;
  const asked = parseConversationId(partnerId, answer.conversation);
  const about = asked?.tag ?? (points[0] && computeTag(points[0].point));
  const conversation = findConversation(register, answer, about);
  if (step === 'refused' || isFalseConsent(step, codes)) {
    const reason = explainRefusal(codes, kind);
    settleRequest(register, conversation, { state: 'refused', reason });
  } else if (step !== 'revoked') settleRequest(register, conversation, { state: 'answered' });
  if (kind === 'list' && step === 'accepted') recordList(register, sender, answer, asked);
  if (kind === 'list') return;
  for (const named of points.length > 0 ? points : [undefined]) {
    const tag = named ? computeTag(named.point) : asked?.tag;
    const fact = createFact(answer, named, asked);
    if (tag === undefined || fact === undefined) continue;
    // An erased member's point may still have to be ended, and that fact does not hold its number.
    if (named && fact.type !== 'ended' && isErased(register, named.point)) continue;
    const point = recordFact(register, tag, fact);
    if (point !== undefined && fact.type === 'received') queueConsentMail(register, point);
  }
}

/** Throws for a document that the operator should see. */
function readDocument(
  register: Register,
  settings: EdaSettings,
  { bytes, head }: { readonly bytes: Uint8Array; readonly head: Head },
): ReturnType<MessageReader['read']> {
  const { schema, code, sender, receiver, createdMs } = head;
  if (schema === SEND_ERROR) {
    const { messageId, text } = readSendError(bytes);
    const reason = explain('errors.eda.undelivered', { text });
    if (settleRequest(register, messageId, { state: 'failed', reason })) return 'imported';
    throw refuse(reason);
  }
  const isValues = schema.startsWith('ConsumptionRecord ');
  // Earlier answers were meant for another program, and the list says what came of them.
  if (!isValues && (createdMs ?? settings.sinceMs) < settings.sinceMs - DAY_MS) return 'ignored';
  if (!isKnownMessage(code, schema)) throw refuse(explain('errors.eda.unknown', { code, schema }));
  if (isValues) return undefined;
  const answer = readAnswer(bytes, head);
  if (answer === undefined) return 'ignored';
  if (createdMs === undefined)
    throw refuse(explain('errors.eda.badField', { field: 'DocumentCreationDateTime', text: '' }));
  const { lastDay } = answer;
  if (lastDay !== undefined && Math.abs(lastDay - createdMs / DAY_MS) > MAX_END_DAYS)
    throw refuse(explain('errors.eda.badField', { field: 'ConsentEnd', text: formatDay(lastDay) }));
  const { partnerId, communityId } = settings;
  if (receiver !== partnerId || (answer.communityId ?? communityId) !== communityId) {
    const id = (receiver === partnerId && answer.communityId) || receiver;
    throw refuse(explain('errors.eda.otherCommunity', { id }));
  }
  if (!settings.gridOperators.includes(sender))
    throw refuse(explain('errors.eda.otherOperator', { sender }));
  // A list changes nothing by itself, and real ones have carried the mark of a test.
  if (head.isTest && answer.kind !== 'list') throw refuse(explain('errors.eda.test', { code }));
  recordAnswer(register, settings, sender, { ...answer, createdMs });
  return 'imported';
}

/** Only EDA's own mailbox may change the register's points. */
export function openMessageReader(register: Register): MessageReader {
  const settings = readEdaSettings(register);
  return {
    source: settings.source,
    stamp: JSON.stringify([settings, VERSIONS]),
    read({ bytes }) {
      const head = readHead(bytes);
      return head && readDocument(register, settings, { bytes, head });
    },
  };
}
