// `busbar market notice`: shows the least notice for new prices and fees, or proposes another
// (consensus 8.5q).
import { ProtocolError } from '../../../core/src/errors.js';
import { SETUP_NOTICE_DAYS } from '../../../core/src/leastNotice.js';
import { CONSENSUS_RANGES } from '../../../core/src/params.js';
import { formatCount } from '../../../core/src/plural.js';
import { openClient } from '../../../operator/src/connection/client.js';
import { needKind } from '../../../operator/src/connection/rulesOfChain.js';
import { timeText } from '../../../operator/src/governance/changeList.js';
import type { SubmitOptions } from '../../../operator/src/signing/submit.js';
import { printJson, printLine } from '../../../platform/src/print.js';
import { openNode, propose } from './proposal.js';

const describeDays = (days: string): string =>
  days === '0' ? 'no notice' : `${formatCount(days, 'day')} of notice`;

async function showNotice(options: SubmitOptions): Promise<void> {
  const { notice } = await openClient(options).call('market_list', {});
  const { days = '0', next } = notice ?? {};
  if (options.json === true) return printJson({ days, next: next ?? null });
  printLine(`New prices and fees need ${describeDays(days)}.`);
  if (next) printLine(`From ${timeText(next.from)} on, they need ${describeDays(next.days)}.`);
  if (days === '0') printLine(`To require one: busbar market notice ${SETUP_NOTICE_DAYS}`);
}

export async function showOrProposeNotice(
  text: string | undefined,
  options: SubmitOptions,
): Promise<void> {
  if (text === undefined) return showNotice(options);
  const { max } = CONSENSUS_RANGES.noticeDays;
  if (!/^\d{1,3}$/.test(text) || Number(text) > max)
    throw new ProtocolError('USAGE', `days: give a whole number from 0 to ${max}`);
  const actor = await openNode(options);
  needKind(actor, 'leastNotice');
  const body = { market: '', days: Number(text) };
  await propose(actor, { kind: 'leastNotice', body, about: { days: `${body.days}` } }, options);
}
