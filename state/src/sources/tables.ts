// Kinds 155 and 156 of the state: the sources that the centre has vouched for, and what buyers
// want (energy-sources 1, 2). Both keep their changes, because a period is settled, and may be
// corrected, after the value has changed again.
import { type Field, list, optional, record } from '../../../core/src/codec/codec.js';
import { account, chainMs } from '../../../core/src/fields.js';
import { MAX_SOURCE_CHANGES } from '../../../core/src/limits.js';
import { energySource, greenPreference } from '../../../core/src/sources.js';
import { keyIs, table } from '../table.js';

const defineHistory = <T>(name: string, value: Field<T>) =>
  record(name, {
    /** What held before the oldest change that is kept. */
    before: value,
    /** Oldest first. */
    changes: list(record(`change of ${name}`, { atMs: chainMs, value }), MAX_SOURCE_CHANGES),
  });

export const SOURCES = table({
  kind: 155,
  broughtBy: 6,
  visibility: 'public',
  key: keyIs(account),
  value: defineHistory('energy source', energySource),
  about: "key: account id. The source of the household's energy, with its latest changes.",
});

export const GREEN_CHOICES = table({
  kind: 156,
  broughtBy: 6,
  visibility: 'home',
  key: keyIs(account),
  value: defineHistory('green preference', optional(greenPreference)),
  about:
    'key: account id. Whether the household prefers or requires green energy, with its latest ' +
    'changes.',
});

export const SOURCE_TABLES = [SOURCES, GREEN_CHOICES] as const;
