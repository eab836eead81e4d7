// The limits of the inbox (docs/operators/inbox.md).
const MIB = 1 << 20;

export const MAX_SOURCES = 20;
export const MAX_SENDERS = 50;
/** Of a mail, and of a file at a source. */
export const MAX_DELIVERY_BYTES = 64 * MIB;
export const MAX_ATTACHMENTS = 1000;
/** Mails of one mailbox that its server does not hand out. Each fetch asks for them again. */
export const MAX_WITHHELD_MAILS = 100;
/** Forwarded mails and signed envelopes inside each other. */
export const MAX_MAIL_DEPTH = 10;
/** Of an archive, with the archives inside it. */
export const UNPACKED_LIMITS = { entries: 20_000, bytes: 256 * MIB } as const;
/** Files and subfolders of a folder. */
export const MAX_FOLDER_ENTRIES = 200_000;
/** Beyond either, a waiting file is listed without a copy. */
export const MAX_COPIES = 20_000;
export const MAX_COPIES_BYTES = 1024 * MIB;
/** Senders that are not allowed, of whom the newest are listed. */
export const MAX_STRANGERS = 50;
/** How long a server may stay silent. The operator's long work waits meanwhile. */
export const SERVER_TIMEOUT_MS = 20_000;
/** A file in a folder is taken once it has not changed for this long. */
export const SETTLE_MS = 2000;
