// Fetches what is new at one source, and imports it (docs/operators/inbox.md).
import { readChainFacts } from '../bank/prepaid.js';
import { Importer } from '../importing/importer.js';
import type { Office } from '../register/office.js';
import { findSettings } from '../register/settings.js';
import type { MessageReader } from './importDelivered.js';
import { Intake } from './intake.js';
import { UNPACKED_LIMITS } from './limits.js';
import { openDeliveries, type Source } from './sources.js';

export interface Fetched {
  readonly imported: number;
  readonly waiting: number;
  /** `hasTime` has ended it early. */
  readonly hasMore: boolean;
}

/** A file that is interrupted is delivered again. Throws NOT_READY, NOT_FOUND, STORE_WRITE. */
export async function fetchSource(
  { register, client, onProgress }: Pick<Office, 'register' | 'client' | 'onProgress'>,
  source: Source,
  hasTime: () => boolean,
  messages?: MessageReader,
): Promise<Fetched> {
  const importer = findSettings(register) && new Importer(register, [], { isWatched: true });
  const intake = new Intake(register, {
    source: source.id,
    origin: source.label,
    limits: UNPACKED_LIMITS,
    messages,
    readMeters: importer && ((file, answers) => importer.attempt(file, answers)),
    chain: await readChainFacts(client),
  });
  if (!intake.retry(hasTime)) return { ...intake.counts, hasMore: true };
  let count = 0;
  for await (const { files, mark, needsRetry } of openDeliveries(register, source)) {
    for (const file of files) intake.take(file);
    if (needsRetry) continue;
    const sql =
      'INSERT OR REPLACE INTO inbox_marks SELECT id, ?, ? FROM inbox_sources WHERE id = ?';
    register.transact(() => register.run(sql, mark.key, mark.value, source.id));
    onProgress?.('files', ++count, count + 1);
    if (!hasTime()) return { ...intake.counts, hasMore: true };
  }
  intake.dropFixedEntries();
  return { ...intake.counts, hasMore: false };
}
