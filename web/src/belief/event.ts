// Lines of receipts, however old, under the newest header that is believed (light-clients 4.2). A
// line never changes: each is asked for once.
import { showLine } from '../../../rpc/src/methods/leaves/line.js';
import { fetchProvenEvent } from '../../../client/src/verify/event.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { ProvenEvent } from '../../../light/src/event.js';
import { toJson } from '../../../rpc/src/protocol/encode.js';
import type { Checking } from './checks.js';
import type { Believed } from './headers.js';
import type { Answer, Verdict } from './messages.js';
import { givenBy } from './node.js';

interface Proven {
  readonly event: ProvenEvent;
  readonly under: Believed;
}

const known = new Map<string, Promise<Proven>>();
/** Lines of the bills of some years. */
const MAX_KNOWN = 1000;

async function prove(place: string, { headers, node }: Checking): Promise<Proven> {
  const height = BigInt(place.split(':')[0] ?? '');
  if (headers.newest.height <= height) await headers.look(node);
  if (headers.newest.height <= height)
    throw new ProtocolError(
      'NOT_READY',
      'the newest block can be verified only after the next block',
    );
  const under = await headers.at(node, headers.newest.height);
  return { event: await fetchProvenEvent(node, place, under.header), under };
}

export function provenLine(place: string, checking: Checking): Promise<Proven> {
  const asked = known.get(place) ?? givenBy(checking.node, prove(place, checking));
  if (known.size >= MAX_KNOWN) known.clear();
  known.set(place, asked);
  asked.catch(() => known.delete(place));
  return asked;
}

/** What stands at a place of the chain. */
export async function checkEvent(place: string, checking: Checking): Promise<Verdict> {
  const { event, under } = await provenLine(place, checking);
  const { header, line, txId, txCode } = event;
  const value = toJson({
    ...{ place, ...showLine(line), id: txId, code: txCode },
    ...{ height: header.height, time: header.time },
  });
  const { signers, validators } = under;
  const height = String(under.header.height);
  return { is: 'proved', value: value as Answer, height, signers, validators };
}
