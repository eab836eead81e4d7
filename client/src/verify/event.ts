// Requests the event at a place, and verifies it under a verified header (light-clients 4.2).
import { fromHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Header } from '../../../core/src/header.js';
import { type ProvenEvent, verifyEventProof } from '../../../light/src/event.js';
import type { Asked } from '../../../rpc/src/client/given.js';

export interface FetchedEvent extends ProvenEvent {
  /** As `event_proof` returned it. */
  readonly proof: string;
}

/** `under` must be newer than the event's block. Throws BAD_PROOF, and the node's refusal. */
export async function fetchProvenEvent(
  node: Asked,
  place: string,
  under: Header,
): Promise<FetchedEvent> {
  const { proof } = await node.call('event_proof', { place, under: String(under.height) });
  const event = verifyEventProof(under, fromHex(String(proof)) ?? new Uint8Array());
  if (event.code !== 'ok')
    throw new ProtocolError(event.code, `${node.name} sent an invalid proof of event ${place}`);
  const found = `${event.header.height}:${event.receiptIndex}:${event.lineIndex}`;
  if (found === place) return { proof, ...event };
  throw new ProtocolError('BAD_PROOF', `${node.name} sent a proof of ${found} instead of ${place}`);
}
