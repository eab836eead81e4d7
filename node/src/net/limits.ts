// Bounds and times of the network layer. Sizes shared with the encodings are in core/limits.
import { assert } from '../../../core/src/assert.js';
import { MAX_DIRECT_MESSAGE_BYTES, MAX_PEERS } from '../../../core/src/limits.js';

const KIB = 1024;
const MIB = 1024 * KIB;

/** Bytes queued on one stream to a peer; above this, bulk messages are dropped, then the link. */
export const MAX_OUTBOX_BYTES = 16 * MIB;
/**
 * Bytes per write: small messages are joined and large ones split. The peer sees nothing of a
 * slice until all of it has arrived, and urgent messages wait for the slice in flight: half a
 * second at 1 Mbit/s. A slice with its header fits one Noise packet.
 */
export const WRITE_SLICE_BYTES = 60 * KIB;
/** Flow control: on the stream for large messages, a peer acknowledges after this many bytes. */
export const RECEIPT_BYTES = 8 * KIB;
/** Flow control: bytes that may always be in flight, however slow the link. */
export const LEAST_CREDIT_BYTES = 4 * RECEIPT_BYTES;
/** Flow control: bytes that may be in flight before the link's speed is known. */
export const FIRST_CREDIT_BYTES = 256 * KIB;
/** Flow control: twice the bytes that a peer reads in a span of this length may be in flight. */
export const CREDIT_SPAN_MS = 200;
/** Flow control: spans that are remembered; the one with the highest throughput counts. */
export const CREDIT_SPANS = 32;
/** Payloads of this size or more use a separate stream, so that votes do not wait behind them. */
export const LARGE_PAYLOAD_BYTES = 16 * KIB;
/** Links of a node; full nodes get those that centres and validators do not need. */
export const MAX_LINKS = 2 * MAX_PEERS;
/**
 * Connections of a node, including those in a handshake, about to be refused, or being replaced.
 */
export const MAX_CONNECTIONS = 2 * MAX_LINKS;
/** Centres and validators that a full node stays connected to. */
export const FEW_LINKS = 4;
/** Size of one request from a peer. */
export const MAX_REQUEST_BYTES = 64 * KIB;
/** Concurrent requests from one peer. */
export const MAX_REQUESTS_PER_PEER = 4;
/** Concurrent requests from all peers together. */
export const MAX_REQUESTS = 32;
/** How long a peer may take to send its request, or the next slice of a response. */
export const ANSWER_TIMEOUT_MS = 20_000;
/** Time allowed for a request and its response; the largest response takes 110 s at 0.3 Mbit/s. */
export const LONGEST_EXCHANGE_MS = 180_000;

/** Length of a watchdog tick. */
export const HEARTBEAT_MS = 500;
/** Ticks without a message after which a link gets a ping; a block each second needs none. */
export const PING_AFTER_TICKS = 3;
/** Ticks without a byte after which a link is closed. */
export const DEAD_AFTER_TICKS = 10;
/**
 * Silent ticks after which a peer's second connection replaces the first. A second of silence is
 * normal on a slow link, and replacing too early would close the link that the peer keeps.
 */
export const DOUBTFUL_AFTER_TICKS = 6;
/** Ticks between two requests for the address of a centre or validator that is not connected. */
export const ASK_AFTER_TICKS = 4;
/** Size of a list with the keys and addresses of MAX_LINKS peers. */
export const MAX_ADDRESSES_BYTES = 128 * KIB;
/** Addresses of one peer learned from others, in addition to that in genesis or the options. */
export const MAX_TOLD_ADDRESSES = 3;
/** Addresses of other machines that a node passes on to its peers. */
export const MAX_ANNOUNCED = 16;
/** Machines and homes whose rules version a node keeps. All of them fit one direct message. */
export const MAX_RULES_REPORTS = 100_000;
/** Ticks between two attempts to reach a missing centre or validator through a relay. */
export const RELAY_EVERY_TICKS = 2;
/** Common peers that two nodes try as their relay. */
export const MAX_RELAYS = 3;
/** Life of a reservation at a relay; it is long, so that clocks that differ do not end it early. */
export const RESERVATION_MS = 7 * 86_400_000;
/** Ticks after which a node reserves again for a peer that still has not come. */
export const RESERVE_AGAIN_TICKS = 600;
/** Time allowed from the TCP connection until the direct stream is open. */
export const CONNECT_TIMEOUT_MS = 5000;
/** Shortest delay before a peer is dialled again. */
export const REDIAL_MIN_MS = 100;
/** Longest delay before a peer is dialled again. */
export const REDIAL_MAX_MS = 2000;
/** A peer whose links keep ending sooner than this is dialled with a growing delay. */
export const STEADY_LINK_MS = 5000;
/**
 * Redial delay of a full node that has some links but wants more; peers that refuse may be full.
 */
export const REDIAL_AT_EASE_MS = 20_000;
/** Longest random delay before a full node dials, so that full nodes choose different peers. */
export const CHOICE_MS = 200;
/** How long the peer with the higher key waits, so that the other peer dials first. */
export const SECOND_DIALLER_DELAY_MS = 150;
/** Batch ids that are remembered, so that each batch is processed once. */
export const SEEN_PER_GENERATION = 20_000;
/** Invalid gossip messages that a peer may send before it is disconnected. */
export const MAX_GOSSIP_REJECTS = 20;

assert(MAX_OUTBOX_BYTES >= 2 * MAX_DIRECT_MESSAGE_BYTES, 'the largest message fits an outbox');
